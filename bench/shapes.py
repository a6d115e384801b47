#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures how CPU time grows with ten times the input, for shapes in which each pod looks at all nodes.

Also measures the refusal of a dump with a million and one pods, and three pairs of answers of which one should cost
little more than the other. Each answer is checked first. Exits with 1 when a gate of gates.json is missed.
"""
import argparse
import collections
import json
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Callable
from typing import Any, NamedTuple

from cpu_time import run
from gates import read_gates

HERE = pathlib.Path(__file__).resolve().parent
HOST = "kubernetes.io/hostname"
GPU_DRIVER = "gpu.nvidia.com"
GPUS, GPU_PODS = 8, 5  # of a node
VOLUME_LIMIT = 12
Object = dict[str, Any]


class Job(NamedTuple):
    words: list[str]
    check: Callable[[Object], bool]  # gets the answer as JSON


def api_object(version: str, kind: str, name: str, metadata: Object | None = None, **fields: Any) -> Object:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, **(metadata or {})}, **fields}


def node(name: str) -> Object:
    labels = {HOST: name, "node.kubernetes.io/instance-type": "large"}
    return api_object(
        "v1", "Node", name, {"labels": labels}, status={"allocatable": {"cpu": "64", "memory": "512Gi", "pods": "110"}}
    )


def write_list(path: pathlib.Path, items: list[Object]) -> str:
    path.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    return str(path)


def drain_with_claims(folder: pathlib.Path, nodes: int) -> Job:
    """Each pod has a claim for one GPU."""
    dra, space = "resource.k8s.io/v1", {"namespace": "ml"}
    wanted = {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": GPU_DRIVER}}]}}
    items = [
        api_object(
            dra,
            "DeviceClass",
            GPU_DRIVER,
            spec={"selectors": [{"cel": {"expression": f"device.driver == '{GPU_DRIVER}'"}}]},
        ),
        api_object(dra, "ResourceClaimTemplate", "one", space, spec={"spec": wanted}),
    ]
    for i in range(nodes):
        name = f"n{i}"
        pool = {"name": name, "generation": 1, "resourceSliceCount": 1}
        items += [node(name), api_object(dra, "ResourceSlice", name, spec={
            "driver": GPU_DRIVER, "nodeName": name, "pool": pool, "devices": [{"name": f"g{j}"} for j in range(GPUS)]})]
        for j in range(GPU_PODS):
            pod = f"{name}-{j}"
            owner = {
                "apiVersion": "apps/v1",
                "kind": "ReplicaSet",
                "name": f"r{(i * GPU_PODS + j) % (nodes // 2)}",
                "controller": True,
            }
            allocation = {
                "devices": {"results": [{"request": "gpu", "driver": GPU_DRIVER, "pool": name, "device": f"g{j}"}]},
                "nodeSelector": {
                    "nodeSelectorTerms": [
                        {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [name]}]}
                    ]
                },
            }
            items.append(
                api_object(
                    dra,
                    "ResourceClaim",
                    pod,
                    space,
                    spec=wanted,
                    status={"reservedFor": [{"resource": "pods", "name": pod}], "allocation": allocation},
                )
            )
            items.append(
                api_object(
                    "v1",
                    "Pod",
                    pod,
                    {**space, "ownerReferences": [owner]},
                    spec={
                        "nodeName": name,
                        "containers": [{"name": "main", "resources": {"requests": {"cpu": "4", "memory": "16Gi"}}}],
                        "resourceClaims": [{"name": "gpu", "resourceClaimTemplateName": "one"}],
                    },
                    status={"phase": "Running", "resourceClaimStatuses": [{"name": "gpu", "resourceClaimName": pod}]},
                )
            )
    return Job(
        ["drain", "-f", write_list(folder / "cluster.json", items)],
        lambda answer: bool(sum(each["drained"] for each in answer["nodes"]) == nodes * (GPUS - GPU_PODS) // GPUS),
    )


def add_nodes_with_anti_affinity(folder: pathlib.Path, replicas: int) -> Job:
    """Each pod needs a node of its own."""
    labels = {"app": "web"}
    repels = {
        "requiredDuringSchedulingIgnoredDuringExecution": [
            {"topologyKey": HOST, "labelSelector": {"matchLabels": labels}}
        ]
    }
    spec = {
        "affinity": {"podAntiAffinity": repels},
        "containers": [{"name": "main", "image": "web", "resources": {"requests": {"cpu": "1"}}}],
    }
    web = api_object(
        "apps/v1",
        "Deployment",
        "web",
        spec={
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": spec},
        },
    )
    words = [
        "simulate",
        "-f",
        write_list(folder / "cluster.json", [node("n0")]),
        "--pods",
        write_list(folder / "web.json", [web]),
        "--add-nodes",
        "auto",
        "--orders",
        "1",
    ]
    return Job(words, lambda answer: (answer["then"]["nodesAdded"], answer["then"]["podsWaiting"]) == (replicas - 1, 0))


def preempting(folder: pathlib.Path, nodes: int, pods: int, *flags: str) -> Job:
    """Places the Pending pods of a cluster that has no room for them."""
    cluster = folder / "cluster.json"
    with cluster.open("w") as out:
        subprocess.run(
            [sys.executable, HERE / "make_cluster.py", str(nodes), str(pods), *flags], stdout=out, check=True
        )

    def check(answer: Object) -> bool:
        (folder / "answer.json").write_text(json.dumps(answer))
        subprocess.run(
            [sys.executable, HERE / "growth.py", "-", "--full", "--check", cluster, folder / "answer.json"], check=True
        )
        items = json.loads(cluster.read_text())["items"]
        pods = {
            f"{each['metadata']['namespace']}/{each['metadata']['name']}": each["spec"]
            for each in items
            if each["kind"] == "Pod"
        }
        limits = {
            each["metadata"]["name"]: each["spec"]["drivers"][0]["allocatable"]["count"]
            for each in items
            if each["kind"] == "CSINode"
        }
        placed = {each["pod"]: each["node"] for each in answer["pods"]}
        volumes = collections.Counter(
            placed.get(title, spec.get("nodeName")) for title, spec in pods.items() if "volumes" in spec
        )
        return (len(answer["preempted"]) > nodes and all(volumes[name] <= most for name, most in limits.items())
                and all(pods[each["pod"]]["priority"] < pods[each["by"]]["priority"] for each in answer["preempted"]))

    return Job(["simulate", "-f", str(cluster)], check)


def volume_limits(folder: pathlib.Path, nodes: int) -> Job:
    return preempting(folder, nodes, 30 * nodes, "--stateful", "0.5", "--volume-limit", str(VOLUME_LIMIT))


def forty_priorities(folder: pathlib.Path, nodes: int) -> Job:
    return preempting(folder, nodes, 48 * nodes, "--priorities", "40", "--pending", "0.1")


SHAPES = {
    each.__name__: each for each in (drain_with_claims, add_nodes_with_anti_affinity, volume_limits, forty_priorities)
}


def least_seconds(program: str, job: Job, rounds: int) -> float:
    if not job.check(json.loads(run(program, *job.words, "-o", "json").output)):
        raise SystemExit(f"{' '.join(job.words)}: wrong answer")
    # Other programs only ever add to the CPU time.
    return min(run(program, *job.words).seconds for _ in range(rounds))


def refuse_million(program: str, folder: pathlib.Path, gates: Object) -> bool:
    """The baseline is reading a tenth of the pods. Call it first: a child inherits the peak memory of this process."""
    pod = json.dumps(
        api_object(
            "v1",
            "Pod",
            "p%d",
            {"namespace": "shop"},
            status={"phase": "Running"},
            spec={"nodeName": "n0", "containers": [{"name": "main", "resources": {"requests": {"cpu": "1m"}}}]},
        )
    )
    runs = []
    for pods in (100_000, 1_000_001):
        with (folder / "dump.json").open("w") as out:
            out.write('{"apiVersion": "v1", "kind": "List", "items": [\n' + json.dumps(node("n0")))
            out.writelines(",\n" + pod % i for i in range(pods))
            out.write("\n]}\n")
        runs.append(run(program, "nodes", "-f", str(folder / "dump.json"), check=False))
    tenth, refusal = runs
    if tenth.status != 0 or refusal.status == 0 or "more than 1000000 nodes and pods" not in refusal.errors:
        raise SystemExit(f"only the larger dump should be refused: {tenth.errors}{refusal.errors}")
    ratio = refusal.seconds / tenth.seconds
    met: bool = ratio <= gates["refusal_of_tenth"] and refusal.megabytes <= gates["refusal_megabytes"]
    print(
        f"a million and one pods are refused in {refusal.seconds:.2f} s, {ratio:.1f} times reading a tenth of them, and"
        f" {refusal.megabytes:.0f} MB"
        + ("" if met else "  MISSED"),
        flush=True,
    )
    return met


def plain_pod(name: str, kind: str, owner: str, cpu: str, on: str = "") -> Object:
    reference = {"apiVersion": "batch/v1" if kind == "Job" else "apps/v1", "kind": kind, "name": owner}
    metadata = {"namespace": "shop", "labels": {"app": owner}, "ownerReferences": [reference | {"controller": True}]}
    spec = {"nodeName": on, "containers": [{"name": "main", "resources": {"requests": {"cpu": cpu}}}]}
    return api_object("v1", "Pod", name, metadata, spec=spec, status={"phase": "Running" if on else "Pending"})


def json_memory(program: str, folder: pathlib.Path, _rounds: int) -> tuple[float, float]:
    """the peak MB of score on 1,000 nodes, as JSON and as a table"""
    cluster = folder / "cluster.json"
    with cluster.open("w") as out:
        subprocess.run([sys.executable, HERE / "make_cluster.py", "1000", "30000"], stdout=out, check=True)
    table = run(program, "score", "-f", str(cluster))
    document = run(program, "score", "-f", str(cluster), "-o", "json")
    if sum(len(each["nodes"]) for each in json.loads(document.output)["items"]) < 10_000:
        raise SystemExit("score lists too few nodes")
    return document.megabytes, table.megabytes


def job_queue(program: str, folder: pathlib.Path, rounds: int) -> tuple[float, float]:
    """the seconds of drain on 40 nodes, with 500 and with 125 equal Pending Jobs"""
    def seconds(jobs: int) -> float:
        items = [node(f"n{i}") for i in range(40)]
        items += [plain_pod(f"web-{i}", "ReplicaSet", f"web{i // 4}", "8", f"n{i % 40}") for i in range(160)]
        items += [plain_pod(f"run-{i}", "Job", f"run{i}", "48") for i in range(jobs)]
        words = ["drain", "-f", write_list(folder / "cluster.json", items), "--assume-complete"]
        return least_seconds(program, Job(words, lambda answer: len(answer["pendingAnyway"]) == jobs), rounds)

    return seconds(500), seconds(125)


def worst_node(program: str, folder: pathlib.Path, rounds: int) -> tuple[float, float]:
    """the seconds of a gate on 400 nodes, for worst-node and for one named node"""
    items = [node(f"n{i}") for i in range(400)]
    items += [plain_pod(f"web-{i}", "ReplicaSet", f"web{i // 6}", "1200m", f"n{i % 400}") for i in range(12000)]
    gate = ["simulate", "-f", write_list(folder / "cluster.json", items), "--assume-complete", "--runs", "1",
            "--fail-on", "workloadsDown > 0", "--remove-nodes"]
    worst, named = (
        least_seconds(program, Job([*gate, lost], lambda answer: bool(answer["then"]["podsPlaced"] == 30)), rounds)
        for lost in ("worst-node", "n0")
    )
    return worst, named


# Memory comes first, because a child inherits the peak of this process.
PAIRS = {"json_memory": json_memory, "job_queue": job_queue, "worst_node": worst_node}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tightfit", help="an optimized build")
    parser.add_argument("--size", type=int, default=100, help="the smaller number of nodes")
    parser.add_argument("--rounds", type=int, default=3)
    everything = [*SHAPES, *PAIRS, "refusal"]
    parser.add_argument("--only", nargs="+", choices=everything, default=everything)
    options = parser.parse_args()
    gates = read_gates("shapes")
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        met = "refusal" not in options.only or refuse_million(options.tightfit, folder, gates)
        for pair, measure in PAIRS.items():
            if pair in options.only:
                more, less = measure(options.tightfit, folder, options.rounds)
                passes = more / less <= gates[pair]
                met = met and passes
                print(f"{measure.__doc__}: {more:.2f} and {less:.2f}, {more / less:.1f} times"
                      + ("" if passes else "  MISSED"), flush=True)
        for shape, make in SHAPES.items():
            if shape not in options.only:
                continue
            small, large = (
                least_seconds(options.tightfit, make(folder, size), options.rounds)
                for size in (options.size, 10 * options.size)
            )
            passes = large / small <= gates["growth"]
            met = met and passes
            print(
                f"{shape:29} {options.size} nodes {small:5.2f} s, {10 * options.size} nodes {large:6.2f} s:"
                f" {large / small:4.1f} times"
                + ("" if passes else "  MISSED"),
                flush=True,
            )
    if not met:
        raise SystemExit("a gate is missed")


if __name__ == "__main__":
    main()
