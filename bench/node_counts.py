#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Compares the nodes at the end of simulate --duration, and those that drain expects to go, with runs of
the real cluster-autoscaler.
"""

import argparse
import json
import pathlib
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "tests/cli"))
import recordings  # type: ignore[import-not-found]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tightfit")
    parser.add_argument("--seed", default="1", help="of the first of a forecast's runs")
    options = parser.parse_args()
    inside = narrow = runs = distance = 0
    with tempfile.TemporaryDirectory() as name:
        recordings.unpack(pathlib.Path(name))
        for path in sorted(pathlib.Path(name).glob("[du]*/run-*.json")):
            run = json.loads(path.read_text())
            low, median, high = recordings.forecast(options.tightfit, path.parent, run, "--seed", options.seed)
            line = (
                f"{path.parent.name} {path.stem}: from {run['nodesBefore']} nodes to {run['nodes']}; forecast {median}"
                f" ({low} to {high})"
            )
            if path.match("down-*/run-default-0.?.json"):
                found = recordings.ask(options.tightfit, path.parent, run, "drain")["nodeAutoscaling"]
                line += f"; {run['nodesBefore'] - run['nodes']} went, drain says {len(found['removable']['nodes'])}"
            print(line)
            runs += 1
            inside += low <= run["nodes"] <= high
            narrow += low <= run["nodes"] <= high and high - low <= max(run["nodesBefore"], run["nodes"]) / 5
            distance += abs(run["nodes"] - median)
    print(
        f"{inside} of {runs} real counts are inside the range, {narrow} inside one of at most a fifth of the cluster; "
        f"the median is {distance / runs:.1f} nodes off on average"
    )
    if narrow < 0.8 * runs:
        raise SystemExit("fewer than four fifths are inside a narrow range")


if __name__ == "__main__":
    main()
