#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures `tightfit simulate` on clusters of make_cluster.py, as multiples of the CPU time of reading them.

Placements are checked first, against the nodes' room, taints and the zones of volumes. Exits with 1
when a gate of gates.json is missed.
"""
import argparse
import collections
import json
import pathlib
import random
import subprocess
import sys
import tempfile
from typing import Any

from cpu_time import run
from gates import read_gates

HERE = pathlib.Path(__file__).resolve().parent
STEPS = 288  # a day, every five minutes
Objects = list[dict[str, Any]]


def objects(cluster: pathlib.Path, kind: str) -> Objects:
    """Of one kind only: a child process inherits the peak memory of this one."""
    with cluster.open() as lines:
        return [json.loads(line.rstrip(",\n")) for line in lines if f'"kind":"{kind}","metadata"' in line]


def write_trace(cluster: pathlib.Path, trace: pathlib.Path) -> None:
    """Twenty Deployments gain or lose a replica at each step."""
    draw = random.Random(1)
    sizes = {
        f"{each['metadata']['namespace']}/{each['metadata']['ownerReferences'][0]['name']}": each["spec"]["replicas"]
        for each in objects(cluster, "ReplicaSet")[:20]
    }
    rows = [
        f"{1796112000 + 300 * step},{name},{size + draw.randrange(2)}"
        for step in range(STEPS)
        for name, size in sizes.items()
    ]
    trace.write_text("\n".join(["time,workload,replicas", *rows, ""]))


def check_placement(cluster: pathlib.Path, answer: pathlib.Path, is_full: bool) -> None:
    placed = {each["pod"]: each["node"] for each in json.loads(answer.read_text())["pods"]}
    nodes = {node["metadata"]["name"]: node for node in objects(cluster, "Node")}
    zones = {
        volume["spec"]["claimRef"]["name"]: volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"][0][
            "matchExpressions"
        ][0]
        for volume in objects(cluster, "PersistentVolume")
    }
    used: collections.Counter[tuple[str, str]] = collections.Counter()
    for pod in objects(cluster, "Pod"):
        spec = pod["spec"]
        title = f"{pod['metadata']['namespace']}/{pod['metadata']['name']}"
        name = placed.get(title, spec.get("nodeName"))
        if not name:
            continue
        node = nodes[name]
        for resource, amount in {**spec["containers"][0]["resources"]["requests"], "pods": "1"}.items():
            used[name, resource] += int(amount.rstrip("mMi"))
            if used[name, resource] > int(node["status"]["allocatable"][resource].rstrip("mMi")):
                raise SystemExit(f"{name} has too little {resource} for its pods")
        zone = next(
            (zones.get(volume["persistentVolumeClaim"]["claimName"]) for volume in spec.get("volumes", [])), None
        )
        if (node["spec"] and "tolerations" not in spec) or (
            zone and node["metadata"]["labels"][zone["key"]] not in zone["values"]
        ):
            raise SystemExit(f"{title} cannot run on {name}")
    if not is_full and 2 * sum(map(bool, placed.values())) < len(placed):
        raise SystemExit("most pods have no node")


def check(program: str, cluster: pathlib.Path, *flags: str) -> None:
    answer = cluster.with_name("answer.json")
    with answer.open("w") as out:
        subprocess.run([program, "simulate", "-f", str(cluster), "-o", "json", *flags], stdout=out, check=True)
    subprocess.run([sys.executable, __file__, program, "--check", str(cluster), str(answer)], check=True)


def measure_size(program: str, folder: pathlib.Path, gates: dict[str, int], rounds: int) -> bool:
    cluster, trace = folder / "cluster.json", folder / "trace.csv"
    with cluster.open("w") as out:
        subprocess.run(
            [sys.executable, HERE / "make_cluster.py", str(gates["nodes"]), str(gates["pods"])], stdout=out, check=True
        )
    write_trace(cluster, trace)
    check(program, cluster)
    check(program, cluster, "--from-empty")
    commands = {
        "reading": ["nodes", "-o", "name"],
        "simulate": ["simulate"],
        "from_empty": ["simulate", "--from-empty"],
        "trace": ["simulate", "--trace", str(trace), "-o", "csv"],
    }
    runs = [{name: run(program, *words, "-f", str(cluster)) for name, words in commands.items()} for _ in range(rounds)]
    if runs[0]["trace"].output.count("\n") <= STEPS // 2:
        raise SystemExit("the answer for the trace lacks steps")
    met = True
    # Other programs only ever add to the CPU time.
    least = {name: min(each[name].seconds for each in runs) for name in commands}
    for name, seconds in least.items():
        ratio, megabytes = seconds / least["reading"], runs[0][name].megabytes
        passes = ratio <= gates.get(name, 1) and megabytes <= gates["megabytes"]
        met = met and passes
        print(f"{gates['nodes']} nodes, {name:10} {seconds:6.2f} s {ratio:5.1f} times reading {megabytes:5.0f} MB"
              + ("" if passes else "  MISSED"), flush=True)
    return met


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tightfit", help="an optimized build")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--most-nodes", type=int, default=5000, help="leave out larger clusters")
    parser.add_argument(
        "--check", nargs=2, type=pathlib.Path, metavar=("CLUSTER", "ANSWER"), help="only check this placement"
    )
    parser.add_argument("--full", action="store_true", help="with --check: most pods may have no node")
    options = parser.parse_args()
    if options.check:
        check_placement(options.check[0], options.check[1], options.full)
        return
    sizes = [each for each in read_gates("growth") if each["nodes"] <= options.most_nodes]
    with tempfile.TemporaryDirectory() as folder:
        met = [measure_size(options.tightfit, pathlib.Path(folder), each, options.rounds) for each in sizes]
    if not all(met):
        raise SystemExit("a gate is missed")


if __name__ == "__main__":
    main()
