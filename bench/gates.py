#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""usage: gates.py BENCHMARK

Prints a benchmark's goals from gates.json, and the bounds beyond which it fails.
"""
import json
import pathlib
import sys
from typing import Any

FILE = pathlib.Path(__file__).resolve().with_name("gates.json")


def read_gates(name: str, file: str | pathlib.Path = FILE) -> Any:
    """Prints the goals and the bounds of a benchmark, and returns the bounds."""
    text = pathlib.Path(file).read_text(encoding="utf-8")
    goals = json.loads(text, object_hook=lambda each: each.get("goal", each))[name]
    bounds = json.loads(text, object_hook=lambda each: each.get("bound", each))[name]
    print(f"Goals ({name}): {json.dumps(goals)}")
    print(f"Bounds for regressions: {'the same' if bounds == goals else json.dumps(bounds)}\n", flush=True)
    return bounds


if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1] not in json.loads(FILE.read_text()):
        sys.exit(__doc__)
    read_gates(sys.argv[1])
