# SPDX-License-Identifier: Apache-2.0
"""Runs the command line while allocations fail: each one alone, and all from one on.

Each run ends with exit status 3, one line of error on stderr and nothing on stdout, or, where something else
could do without the memory, as if nothing had failed.
"""
import concurrent.futures
import os
import pathlib
import subprocess
import tempfile

import pytest
from launcher import launch

pytestmark = [pytest.mark.long, pytest.mark.huge]

HERE = pathlib.Path(__file__).resolve().parent
EXAMPLES = HERE.parents[1] / "configs/examples"
COMMANDS = [
    "version",
    "score -f cluster.json -o yaml",
    "explain web-7f -f cluster.json -c broken.yaml",
    "explain web-7f -f cluster.json",
    "validate broken.yaml -o sarif",
    "migrate -",
    "hpa lint -f hpa/web.yaml -o json",
    "hpa explain web -f hpa -o yaml",
    "simulate -f cluster.json",
    "plot -o svg",
]


def run(library, command, at=0, all_after=False):
    environment = {**os.environ, "LD_PRELOAD": str(library), "LC_ALL": "C.UTF-8"}
    if at > 0:
        environment["FAIL_AT"] = str(at)
    if all_after:
        environment["FAIL_ALL"] = "1"
    process = launch(*command.split(), cwd=EXAMPLES, env=environment, text=False,
                     stdin=(EXAMPLES / "resource-bin-packing.yaml").open("rb"), timeout=120)
    return process.returncode, process.stdout, process.stderr


def allocations(library, command, fine):
    """About how many allocations a run makes; after them nothing fails."""
    low, high = 0, 1
    while run(library, command, high, True) != fine:
        low, high = high, high * 2
    while high - low > max(1, high // 20):
        middle = (low + high) // 2
        if run(library, command, middle, True) == fine:
            high = middle
        else:
            low = middle
    return high


def test_failed_allocations_end_cleanly():
    wrong = []
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor(2) as pool:
        library = pathlib.Path(scratch) / "failing_malloc.so"
        subprocess.run(["cc", "-O1", "-shared", "-fPIC", "-o", library, HERE / "failing_malloc.c"], check=True)
        for command in COMMANDS:
            fine = run(library, command)
            many = allocations(library, command, fine)
            # The first ones, in which libraries initialise, and a sample of the rest.
            places = sorted({*range(1, 20), *range(20, many, max(1, many // 60))})
            cases = [(at, all_after) for at in places for all_after in (False, True)]
            for case, got in zip(cases, pool.map(lambda case, c=command: run(library, c, *case), cases)):
                status, stdout, stderr = got
                said = [line for line in stderr.splitlines() if line not in fine[2].splitlines()]
                if got != fine and not (status == 3 and stdout == b"" and len(said) == 1):
                    wrong.append(f"{command}, allocation {case[0]}{' and all later' * case[1]}: {status} {stderr[:200]}")
    assert not wrong, "\n".join(wrong[:40])
