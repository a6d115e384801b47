#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Compares the results that tests/golden/data has for Kubernetes 1.38 with a folder from
`generate.sh --kubernetes 1.38`. Exit status 1: they differ."""
import argparse
import json
import pathlib
import sys

from compare import DATA, Row

RELEASE = "v1.38.0-rc.0"
CALCULATOR = "hpa/replica_calc.jsonl"
# Not quantity.jsonl, whose results are of 1.38.0-beta.0: with rc.0 its generator did not end.
FILES = ("scorer_raw.jsonl", "scores.jsonl", "fit_filter.jsonl", "balanced.jsonl",
         "pod_requests.jsonl", CALCULATOR)


def with_result(row: Row, generated: Row) -> Row:
    """`want138` has the members of `want` that differ, and null for those that are gone."""
    result = {name: value for name, value in row.items() if name != "want138"}
    old, new = row["want"], generated["want"]
    if isinstance(old, dict) and old != new:
        result["want138"] = {name: new.get(name) for name in sorted(old | new) if old.get(name) != new.get(name)}
    elif old != new:
        result["want138"] = new
    return result


def with_calculation(row: Row, generated: Row) -> Row:
    """`expectOther` has the whole result of each release that differs."""
    result = {name: value for name, value in row.items() if name != "expectOther"}
    others = {name: value for name, value in row.get("expectOther", {}).items() if not name.startswith("v1.38.")}
    if generated["expect"] != row["expect"]:
        others[RELEASE] = generated["expect"]
    return result | {"expectOther": others} if others else result


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--record", action="store_true", help="write the folder's results into tests/golden/data")
    options = parser.parse_args()
    failed = False
    for name in FILES:
        lines = (DATA / name).read_bytes().splitlines()
        generated = (options.folder / name).read_bytes().splitlines()
        merge = with_calculation if name == CALCULATOR else with_result
        changed = []
        for index, (line, other) in enumerate(zip(lines, generated, strict=True)):
            row = json.loads(line)
            merged = merge(row, json.loads(other))
            if merged != row:
                changed.append(index + 1)
                lines[index] = json.dumps(merged, separators=(",", ":")).encode()
        print(f"{name}: {len(lines)} rows, {len(changed)} differences", *changed[:20])
        if options.record:
            (DATA / name).write_bytes(b"".join(line + b"\n" for line in lines))
        else:
            failed |= bool(changed)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
