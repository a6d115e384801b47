#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints a benchmark's goals from gates.json, and the bounds beyond which it fails."""
import argparse
import functools
import json
import pathlib
import re
import sys
from typing import Any

FILE = pathlib.Path(__file__).resolve().with_name("gates.json")
PAIR = {"goal", "bound"}


@functools.cache
def known_names() -> set[str]:
    """Returns the words in quotes in the benchmarks' sources. No benchmark can read a gate with another name."""
    sources = [*FILE.parent.glob("*.py"), *FILE.parents[1].glob("plugins/test/*/*.go")]
    return {word for path in sources for word in re.findall(r"""["'](\w+)["']""", path.read_text(encoding="utf-8"))}


def read_side(file: str | pathlib.Path, side: str) -> Any:
    """Reads the file with the "goal" or the "bound" in place of each pair. Exits if the file is wrong."""
    def choose(entry: dict[str, Any]) -> Any:
        is_pair = entry.keys() == PAIR and all(isinstance(value, int | float) for value in entry.values())
        if PAIR & {key.lower() for key in entry} and not is_pair:
            raise ValueError(f'{json.dumps(entry)} needs exactly the numbers "goal" and "bound"')
        if unknown := [key for key in entry if key not in known_names() and not key.isdigit()]:
            raise ValueError(f'no benchmark has a gate "{unknown[0]}"')
        return entry.get(side, entry)

    try:
        return json.loads(pathlib.Path(file).read_text(encoding="utf-8"), object_hook=choose)
    except (OSError, ValueError) as error:
        sys.exit(f"error: {file}: {error}")


def read_gates(name: str, file: str | pathlib.Path = FILE) -> Any:
    """Prints the goals and the bounds of a benchmark, and returns the bounds."""
    goals = read_side(file, "goal")[name]
    bounds = read_side(file, "bound")[name]
    print(f"Goals ({name}): {json.dumps(goals)}")
    print(f"Bounds for regressions: {'the same' if bounds == goals else json.dumps(bounds)}\n", flush=True)
    return bounds


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("benchmark", metavar="BENCHMARK", choices=list(read_side(FILE, "goal")), help="%(choices)s")
    read_gates(parser.parse_args().benchmark)
