#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the tables of docs/results.md: our policies against the stock rivals of packing/rivals.py.

The simulator's scheduler places the pods: cmake --build --preset release --target packing_replay
The public traces are read from the folder that TIGHTFIT_DATA names; see docs/results.md.
It names each goal of that page that a policy misses. It exits with 1 unless the page publishes that miss.
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from typing import NamedTuple

import public_data
from packing import workloads
from packing.rivals import RIVALS, UNSPREAD

POLICIES = pathlib.Path(__file__).resolve().parents[1] / "configs/policies"
OURS = ("pack-gpus", "pack-gpus-spread-cpu", "best-fit", "pack-gpus-0.2")
SAFE_PERCENT = 0.5
# How many percent more nodes than without spreading: the goal, and the bound where the page publishes a miss.
NODES_GOAL = 5
NODES_BOUNDS = {"inference, 18 nodes in 3 zones": 7}


class Outcome(NamedTuple):
    gpu_percent: float
    nodes: float
    large_pods_pending: float
    percent_on_one_node: float


Outcomes = dict[str, Outcome]  # by configuration


def measure(program: pathlib.Path, workload: workloads.Workload, seeds: range) -> Outcomes:
    """Returns the means of all seeds. Every configuration gets the same pods."""
    with tempfile.TemporaryDirectory() as folder:
        files = {name: pathlib.Path(folder, name) for name in RIVALS}
        for name, file in files.items():
            file.write_text(json.dumps(RIVALS[name]))
        files |= {name: POLICIES / f"{name}.yaml" for name in OURS}

        def replay(seed: int) -> list[Outcome]:
            script = workload.script(seed)
            answer = subprocess.run([program, *files.values()], input="\n".join(script.lines), stdout=subprocess.PIPE, text=True, check=True)
            rows = [[float(word) for word in line.split()] for line in answer.stdout.splitlines()]
            return [Outcome(100 * gpus / max(script.gpus, 1), *rest) for gpus, *rest in rows]

        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            runs = list(pool.map(replay, seeds))
    return {name: Outcome(*map(statistics.fmean, zip(*(run[i] for run in runs), strict=True))) for i, name in enumerate(files)}


def fullest_rival(outcomes: Outcomes) -> str:
    return max(RIVALS, key=lambda name: outcomes[name].gpu_percent)


def smallest_safe_rival(outcomes: Outcomes) -> str:
    return min((name for name in RIVALS if outcomes[name].percent_on_one_node < SAFE_PERCENT), key=lambda name: outcomes[name].nodes)


def row(*cells: str) -> str:
    return f"| {' | '.join(cells)} |"


def deployment_row(name: str, outcomes: Outcomes) -> str:
    def cell(config: str) -> str:
        return "{0.nodes:.1f} / {0.large_pods_pending:.1f} / {0.percent_on_one_node:.2f}".format(outcomes[config])

    rival = smallest_safe_rival(outcomes)
    return row(name, cell("default"), cell(UNSPREAD), f"{cell(rival)} ({rival})", cell("pack-gpus"), cell("best-fit"))


def full_cluster_row(name: str, outcomes: Outcomes) -> str:
    def cell(config: str) -> str:
        return f"{outcomes[config].gpu_percent:.1f}"

    rival = fullest_rival(outcomes)
    return row(name, cell("default"), f"{cell(rival)} ({rival})", *map(cell, OURS[:3]))


def deployment_misses(workload: str, outcomes: Outcomes) -> Iterator[str]:
    for policy in "pack-gpus", "best-fit":
        ours = outcomes[policy]
        more = 100 * (ours.nodes / min(outcomes[name].nodes for name in RIVALS) - 1)
        miss = f"{policy} uses {more:.1f} % more nodes than packing without spreading, and the goal is {NODES_GOAL} %"
        if more > NODES_BOUNDS.get(workload, NODES_GOAL):
            yield miss
        elif more > NODES_GOAL:
            print(f"goal missed: {workload}: {miss}", file=sys.stderr)
        if ours.percent_on_one_node >= SAFE_PERCENT:
            yield f"{policy} has {ours.percent_on_one_node:.2f} % of the workloads on one node"
        for name in RIVALS:
            if outcomes[name].nodes < ours.nodes and outcomes[name].percent_on_one_node <= ours.percent_on_one_node:
                yield f"{policy} uses more nodes than the rival {name!r}, and is no safer"


def full_cluster_misses(_workload: str, outcomes: Outcomes) -> Iterator[str]:
    for rival, points in ("default", 0), (fullest_rival(outcomes), 2):
        if outcomes["pack-gpus"].gpu_percent < outcomes[rival].gpu_percent - points:
            yield f"pack-gpus is more than {points} points behind the rival {rival!r}"


class Table(NamedTuple):
    heading: tuple[str, ...]
    listed: dict[str, workloads.Workload]
    row_of: Callable[[str, Outcomes], str]
    misses_of: Callable[[str, Outcomes], Iterator[str]]


TABLES = (
    Table(("Deployments", "default", UNSPREAD, "best safe stock rival", "pack-gpus", "best-fit"),
          workloads.DEPLOYMENTS, deployment_row, deployment_misses),
    Table(("% of GPUs allocated", "default", "best stock rival", *OURS[:3]), workloads.FULL_CLUSTERS, full_cluster_row, full_cluster_misses),
)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=pathlib.Path, help="packing_replay")
    parser.add_argument("--tuning", action="store_true", help="use the half of the seeds and of Philly that is for tuning")
    parser.add_argument("--all", action="store_true", help="print all figures of every configuration to stderr")
    options = parser.parse_args()
    seeds = workloads.TUNING_SEEDS if options.tuning else workloads.REPORTED_SEEDS
    has_data = not public_data.skips("the policies on OpenB and Philly")
    missed: list[str] = []
    for heading, listed, row_of, misses_of in TABLES:
        print(row(*heading), "|---" * len(heading) + "|", sep="\n")
        for name, workload in listed.items():
            if workload.needs_data and not has_data:
                continue
            outcomes = measure(options.program.resolve(), workload, seeds)
            print(row_of(name, outcomes), flush=True)
            missed += (f"{name}: {miss}" for miss in misses_of(name, outcomes))
            for config, outcome in outcomes.items() if options.all else ():
                print(f"{name}: {config}:", *(f"{field} {value:.2f}" for field, value in outcome._asdict().items()), file=sys.stderr)
        print()
    for miss in missed:
        print("error:", miss, file=sys.stderr)
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
