#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures whether the lists of `tightfit drain` hold, what they save, and how long a plan takes.

Lists are checked without drain's own replay: `tightfit simulate` places the evicted pods, shuffled,
on a cluster whose listed nodes are cordoned. Exits with 1 when a gate of gates.json is missed.
"""
import argparse
import csv
import gzip
import io
import json
import pathlib
import random
import resource
import statistics
import subprocess
import sys
from typing import Any

from gates import read_gates

HERE = pathlib.Path(__file__).resolve().parent
Objects = list[dict[str, Any]]


def ask(program: str, items: Objects, *words: str) -> tuple[str, float]:
    """The output of a command, and its CPU seconds."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    result = subprocess.run(
        [program, *words, "-f", "-", "--assume-complete"],
        text=True,
        capture_output=True,
        check=True,
        input=json.dumps({"apiVersion": "v1", "kind": "List", "items": items}),
    )
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return result.stdout, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def plan(program: str, items: Objects, *flags: str) -> tuple[list[str], float]:
    names, seconds = ask(program, items, "drain", *flags, "-o", "name")
    if not names:
        raise SystemExit("drain lists no node")
    return [name.removeprefix("node/") for name in names.split()], seconds


def holds(program: str, items: Objects, listed: list[str], seed: int) -> bool:
    staying: Objects = []
    evicted: dict[str, Objects] = {name: [] for name in listed}
    for item in items:
        spec = item.get("spec", {})
        if item["kind"] == "Node" and item["metadata"]["name"] in evicted:
            staying.append({**item, "spec": {**spec, "unschedulable": True}})
        elif item["kind"] != "Pod":
            staying.append(item)
        elif spec.get("nodeName") in evicted and item["metadata"]["ownerReferences"][0]["kind"] != "DaemonSet":
            # With the lowest priority, pods keep their order and preempt none.
            again = {**spec, "nodeName": "", "priority": -1000}
            evicted[spec["nodeName"]].append({**item, "spec": again, "status": {"phase": "Pending"}})
        elif "nodeName" in spec:
            staying.append(item)
    shuffler = random.Random(seed)
    waiting = [pod for pods in evicted.values() for pod in shuffler.sample(pods, len(pods))]
    rows = csv.DictReader(io.StringIO(ask(program, staying + waiting, "simulate", "-o", "csv")[0]))
    return sum(bool(row["NODE"]) for row in rows) == len(waiting)


def quality(program: str, replays: int, rollouts: bool) -> tuple[float, float]:
    """Percent of the replays that hold, and of the solver's bound, which keeps no room for rollouts."""
    print(f"{'With' if rollouts else 'Without'} room for the next rollouts:")
    held, shares = [], []
    for name, bound in json.loads((HERE / "data/drain/bounds.json").read_text()).items():
        items = json.loads(gzip.decompress((HERE / f"data/drain/{name}.json.gz").read_bytes()))["items"]
        for item in items:
            if rollouts and item["kind"] == "ReplicaSet":  # As Deployments they also need room for their next rollout.
                owner = item["metadata"]["name"].rpartition("-")[0]
                item["metadata"]["ownerReferences"] = [
                    {"apiVersion": "apps/v1", "kind": "Deployment", "name": owner, "controller": True}
                ]
        listed, seconds = plan(program, items, "--max-utilization", "100", "--price-label", "price")
        nodes = [item["metadata"] for item in items if item["kind"] == "Node"]
        shares.append(100 * sum(float(node["labels"]["price"]) for node in nodes if node["name"] in listed) / bound)
        held.append(sum(holds(program, items, listed, seed) for seed in range(replays)))
        print(f"{name}: {held[-1]} of {replays} replays hold, {shares[-1]:.0f} % of the bound, {seconds:.1f} s")
    return 100 * statistics.mean(held) / replays, statistics.mean(shares)


def speed(program: str, nodes: int, pods: int) -> float:
    """The CPU time of a plan as a multiple of simulate --from-empty."""
    items = json.loads(subprocess.check_output([sys.executable, HERE / "make_cluster.py", str(nodes), str(pods)]))[
        "items"
    ]
    baseline = ask(program, items, "simulate", "--from-empty")[1]
    listed, seconds = plan(program, items)
    if not all(holds(program, items, listed, seed) for seed in range(3)):
        raise SystemExit(f"the list for {nodes} nodes leaves pods Pending")
    print(
        f"{nodes} nodes, {pods} pods: {len(listed)} listed in {seconds:.1f} s; simulate --from-empty takes"
        f" {baseline:.1f} s"
    )
    return seconds / baseline


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tightfit", help="an optimized build")
    parser.add_argument("--nodes", type=int, default=500)
    parser.add_argument("--pods", type=int, default=15000)
    parser.add_argument("--replays", type=int, default=50)
    options = parser.parse_args()
    gates = read_gates("drain")
    met = True
    for rollouts, gate in (False, "saving_percent"), (True, "saving_percent_with_rollouts"):
        held, share = quality(options.tightfit, options.replays, rollouts)
        print(f"{held:.1f} % of the replays hold, and the lists save {share:.1f} % of the bound\n")
        met = met and held >= gates["held_percent"] and share >= gates[gate]
    ratio = speed(options.tightfit, options.nodes, options.pods)
    print(f"A plan takes {ratio:.1f} times simulate's CPU time")
    if not met or ratio > gates["of_simulate"]:
        raise SystemExit(f"a gate is missed: {gates}")


if __name__ == "__main__":
    main()
