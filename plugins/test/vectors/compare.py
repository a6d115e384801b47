#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Compares a folder that generate.sh wrote with tests/golden/data. Exit status 1: they differ."""
import argparse
import json
import pathlib
import platform
import re
import sys
from collections.abc import Iterator
from typing import Any

Row = dict[str, Any]
DATA = pathlib.Path(__file__).resolve().parents[3] / "tests/golden/data"
OTHER_RELEASES = ("want138", "expectOther")
NEVER_RANDOM = ("args_validation.jsonl", "validation.jsonl")
RESOURCE = re.compile(r"cpu|memory|.*[-/].*")


def read(path: pathlib.Path) -> list[Row]:
    text = path.read_bytes()
    rows = map(json.loads, text.splitlines())
    return [{name: value for name, value in row.items() if name not in OTHER_RELEASES} for row in rows]


def differences(want: object, got: object, path: str = "") -> Iterator[str]:
    if want == got:
        return
    if isinstance(want, dict) and isinstance(got, dict):
        for name in want | got:
            yield from differences(want.get(name, "absent"), got.get(name, "absent"), f"{path}.{name}")
    elif isinstance(want, list) and isinstance(got, list) and len(want) == len(got):
        for index, item in enumerate(want):
            yield from differences(item, got[index], f"{path}[{index}]")
    else:
        yield f"{path} is {got}, recorded: {want}"


def other_results(recorded: list[Row], generated: list[Row]) -> Iterator[tuple[int, str]]:
    if len(recorded) != len(generated):
        yield len(generated), f"{len(recorded)} rows are recorded"
    for number, (want, got) in enumerate(zip(recorded, generated, strict=False), 1):
        if platform.machine() == "x86_64" or "platformDependent" not in want:
            for difference in differences(want, got):
                yield number, difference


def members(value: object, path: str = "") -> Iterator[str]:
    """The path and type of everything in a value. All names of resources count as one."""
    yield f"{path} ({type(value).__name__})"
    if isinstance(value, dict):
        for name, member in value.items():
            yield from members(member, f"{path}.{'RESOURCE' if RESOURCE.fullmatch(name) else name}")
    elif isinstance(value, list):
        for item in value:
            yield from members(item, f"{path}[]")


def other_forms(recorded: list[Row], generated: list[Row]) -> Iterator[tuple[int, str]]:
    forms = [set(members(row)) for row in recorded]
    known = set.union(*forms)
    # Deeper members, such as the resources of a list, may be in all rows by chance.
    required = {member for member in set.intersection(*forms) if member.count(".") <= 2}
    for number, row in enumerate(generated, 1):
        form = set(members(row))
        for member in sorted(form - known):
            yield number, f"no recorded row has {member}"
        for member in sorted(required - form):
            yield number, f"{member} is missing"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--form", action="store_true", help="for random inputs: compare names and types of members")
    options = parser.parse_args()
    compare = other_forms if options.form else other_results
    failed = False
    for path in sorted(DATA.rglob("*.jsonl")):
        if options.form and path.name in NEVER_RANDOM:
            continue
        name = path.relative_to(DATA)
        generated = read(options.folder / name) if (options.folder / name).is_file() else []
        problems = list(compare(read(path), generated)) if generated else [(0, "nothing was generated")]
        for number, problem in problems:
            print(f"{name}:{number}: {problem}")
        print(f"{name}: {len(generated)} rows, {len(problems)} differences")
        failed |= bool(problems)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
