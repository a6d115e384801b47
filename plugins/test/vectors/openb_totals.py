#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints tests/golden/data/openb_totals.json anew, for the runs that it lists. Shares no code with the library.

The trace is read from the folder that TIGHTFIT_DATA names; see docs/results.md.
"""

import argparse
import difflib
import functools
import json
import sys
from pathlib import Path
from typing import Any, NamedTuple

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT))
from bench import public_data

TOTALS = ROOT / "tests/golden/data/openb_totals.json"
# The simulator that published the trace measures every node against these, in thousandths.
MOST_CPU, MOST_GPU = 128000, 8000


class Pod(NamedTuple):
    request: tuple[int, ...]  # milli-CPU, MiB, thousandths of GPUs
    gpus: int
    share: int  # thousandths of each of them

    @property
    def kind(self) -> int:
        return self.gpus if self.share == 1000 else 0


class Node(NamedTuple):
    size: tuple[int, ...]
    free: tuple[int, ...]
    devices: tuple[int, ...]  # free thousandths, ascending
    kinds: frozenset[int]  # of its pods with GPUs


def table(name: str, *columns: str) -> list[tuple[int, ...]]:
    return [tuple(int(row[column]) for column in columns) for row in public_data.read_table(f"openb/{name}")]


def numbers(seed: int, what: str) -> list[int]:
    return [int(line) for line in public_data.read_text(f"openb-fgd-results/default_seed{seed}_{what}.txt").split()]


def tightest(node: Node, pod: Pod) -> list[int]:
    return [free for free in node.devices if free >= pod.share][: pod.gpus]


def gpu_score(policy: str, node: Node, pod: Pod) -> int:
    if not pod.gpus:
        return 0
    if policy == "GpuClustering":
        company = 75 if node.kinds == {pod.kind} else 50 if pod.kind in node.kinds else 0 if node.kinds else 25
        return company + 25 * (MOST_GPU - node.free[2]) // MOST_GPU
    if node.free[2] == node.size[2]:
        return max(33 - len(node.devices), len(node.devices))
    taken = tightest(node, pod)
    return max(50 - taken.count(1000), 33) if 1000 in taken else max(100 - sum(f // 10 for f in taken) // 10, 50)


def score(run: dict[str, Any], node: Node, pod: Pod) -> int:
    """-1 if the pod does not fit."""
    left = [free - request for free, request in zip(node.free, pod.request, strict=True)]
    if min(left) < 0 or (run["per_device_gpu"] and len(tightest(node, pod)) < pod.gpus):
        return -1
    if run["policy"] == "BestFit":
        return int(100 * (1 - (left[0] / MOST_CPU * 0.5 + left[2] / MOST_GPU * 0.5)))
    if run["policy"] == "DotProd":
        product = sum(node.free[i] / most * (pod.request[i] / most) for i, most in ((0, MOST_CPU), (2, MOST_GPU)))
        return int(100 * (1 - product / 2))
    if "weights" not in run:
        return gpu_score(run["policy"], node, pod)
    total = weights = 0
    for i, name in enumerate(("cpu", "memory", "gpu-milli")[: 3 if pod.gpus else 2]):
        amount = left[i] if run["policy"] == "LeastAllocated" else node.size[i] - left[i]
        weight = run["weights"].get(name, 0)
        total += weight * (100 * amount // node.size[i])
        weights += weight
    return total // weights if weights else 0


def bind(node: Node, pod: Pod) -> Node:
    devices = list(node.devices)
    for taken in tightest(node, pod):
        devices[devices.index(taken)] -= pod.share
    free = tuple(free - request for free, request in zip(node.free, pod.request, strict=True))
    return Node(node.size, free, tuple(sorted(devices)), node.kinds | {pod.kind} if pod.gpus else node.kinds)


def totals(run: dict[str, Any]) -> dict[str, int]:
    nodes = []
    listed = table("openb_node_list_gpu_node.csv", "cpu_milli", "memory_mib", "gpu")
    for _, (cpu, memory, gpus) in sorted(zip(numbers(run["seed"], "node_rank"), listed, strict=True)):
        size = (cpu, memory, 1000 * gpus)
        nodes.append(Node(size, size, (1000,) * gpus, frozenset()))
    listed = table("openb_pod_list_default.csv", "cpu_milli", "memory_mib", "num_gpu", "gpu_milli")
    pods = [Pod((cpu, memory, gpus * share), gpus, share) for cpu, memory, gpus, share in listed]
    order = numbers(run["seed"], "pod_order")
    cached = functools.cache(functools.partial(score, run))
    refused = []
    for index, number in enumerate(order):
        pod = pods[number]
        scores = [cached(node, pod) for node in nodes]
        best = scores.index(max(scores))
        if scores[best] < 0:
            refused.append(index)
        else:
            nodes[best] = bind(nodes[best], pod)
    names = ("alloc_cpu_milli", "alloc_mem_mib", "alloc_gpu_milli")
    used = {name: sum(node.size[i] - node.free[i] for node in nodes) for i, name in enumerate(names)}
    return used | {"placed": len(order) - len(refused), "first_fail_index": refused[0]}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="print only differences from the file")
    options = parser.parse_args()
    if public_data.skips("the totals on the OpenB trace"):
        return
    recorded = TOTALS.read_text()
    text = "[\n" + ",\n".join(json.dumps(run | totals(run)) for run in json.loads(recorded)) + "\n]\n"
    if not options.check:
        print(text, end="")
        return
    if text != recorded:
        raise SystemExit(
            "".join(difflib.unified_diff(recorded.splitlines(True), text.splitlines(True), str(TOTALS), "computed"))
        )


if __name__ == "__main__":
    main()
