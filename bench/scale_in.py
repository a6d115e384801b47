#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints a table of docs/results.md: pack-nodes-scale-in beside pack-nodes, on invented clusters.

Exits with 1 unless it saves 3 % in one case, and in none loses 1 % or doubles the workloads that a node takes down.
"""
import argparse
import collections
import json
import math
import pathlib
import random
import statistics
import subprocess
import tempfile
from collections.abc import Iterator
from typing import Any, NamedTuple

from make_cluster import HOST, ZONE, Node, Object, api_object, containers, owned_by

DAYS = 5
SETTLING_DAYS = 2  # until every workload has rolled out, and so has costs
STEPS_A_DAY = 288
BEGIN = 1795996800  # a midnight
TARGET = 0.6
NAMESPACE = "shop"
TYPES = {
    "m5.2xlarge": (8, 32, 0.384),
    "m5.4xlarge": (16, 64, 0.768),
    "c5.4xlarge": (16, 32, 0.68),
    "r5.2xlarge": (8, 64, 0.504),
}
CASES = [(types, pinned) for types in (1, len(TYPES)) for pinned in (0, 40)]


class Workload(NamedTuple):
    name: str
    cpu: int  # millicores
    memory: int  # MiB
    peak: int  # replicas
    rank: float  # 0 to 100; the lowest ones cannot be evicted
    load: list[float]  # millicores in each step; empty without an HPA

    @property
    def replicas(self) -> int:
        return max(2, math.ceil(self.load[0] / self.cpu / TARGET)) if self.load else self.peak

    def spec(self, pinned: int = 0) -> Object:
        labels = {"app": self.name, "pod-template-hash": "h"}
        notes = {"cluster-autoscaler.kubernetes.io/safe-to-evict": "false"} if self.rank < pinned else {}
        template = {
            "metadata": {"labels": labels, "annotations": notes},
            "spec": {"containers": containers(self.name, self.cpu, self.memory)},
        }
        return {"replicas": self.replicas, "selector": {"matchLabels": labels}, "template": template}


class Run(NamedTuple):
    price: float  # in proportion to that of the days that count
    down: int  # at the end: the most workloads that one node takes down
    on_one_node: int  # at the end: Deployments with several replicas
    down_in_zone: int
    evictions: int
    wait_minutes: int


def shares_of_peak(draw: random.Random, is_wave: bool) -> Iterator[float]:
    """A daily wave, or three bursts a day of up to two hours; both with noise."""
    low, phase, noise, burst = draw.uniform(0.2, 0.6), draw.gauss(14, 2), 0.0, 0
    for step in range(DAYS * STEPS_A_DAY + 1):
        noise = 0.9 * noise + draw.gauss(0, 0.03)
        if burst:
            burst -= 1
        elif draw.random() < 3 / STEPS_A_DAY:
            burst = draw.randrange(3, 24)
        wave = (1 + math.cos((step * 24 / STEPS_A_DAY - phase) * math.pi / 12)) / 2
        yield (low + (1 - low) * (wave if is_wave else burst > 0)) * math.exp(noise)


def make_workloads(seed: int) -> Iterator[Workload]:
    draw = random.Random(seed)
    for i in range(100):
        kind = draw.choices(["wave", "bursts", "fixed"], [5, 2, 3])[0]
        cpu = draw.choice([100, 250, 250, 500, 500, 1000, 2000])
        memory = cpu * draw.choice([1, 2, 2, 4, 4, 8])
        peak = (
            draw.choices([1, 2, 3, 6], [3, 4, 2, 1]) if kind == "fixed" else draw.choices([4, 8, 16, 40], [4, 4, 3, 1])
        )[0]
        rank = 100 * draw.random()
        load = (
            [] if kind == "fixed" else [share * peak * cpu * TARGET for share in shares_of_peak(draw, kind == "wave")]
        )
        yield Workload(f"app-{i}", cpu, memory, peak, rank, load)


def autoscalers(workloads: list[Workload]) -> Iterator[Object]:
    metric = {
        "type": "Resource",
        "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": round(100 * TARGET)}},
    }
    for each in workloads:
        yield api_object("apps/v1", "Deployment", each.name, NAMESPACE, spec=each.spec())
        yield api_object("autoscaling/v2", "HorizontalPodAutoscaler", each.name, NAMESPACE, spec={
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": each.name},
            "minReplicas": 2, "maxReplicas": 2 * each.peak, "metrics": [metric]})


def running_pod(name: str, namespace: str, owners: list[Object], template: Object, node: Node) -> Object:
    metadata = {
        **template.get("metadata", {}),
        "uid": name,
        "ownerReferences": owners,
        "creationTimestamp": "2026-11-29T00:00:00Z",
    }
    return api_object("v1", "Pod", name, namespace, metadata, spec={**template["spec"], "nodeName": node.name},
                      status={"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]})


def cluster(seed: int, workloads: list[Workload], types: int, pinned: int) -> Iterator[Object]:
    """Three zones, three quarters full, with the pods at random places."""
    draw = random.Random(seed)
    nodes: list[Node] = []
    cpu, memory = sum(each.cpu * each.replicas for each in workloads), sum(
        each.memory * each.replicas for each in workloads
    )
    while (
        len(nodes) < 12
        or 0.75 * sum(node.cpu for node in nodes) < cpu
        or 0.75 * sum(node.memory for node in nodes) < memory
    ):
        instance = list(TYPES)[len(nodes) % types]
        cores, gib, _ = TYPES[instance]
        node = Node(f"node-{len(nodes)}", "abc"[len(nodes) % 3], instance, cores * 1000 - 110, gib * 960)
        nodes.append(node)
        labels = {HOST: node.name, ZONE: node.zone, "node.kubernetes.io/instance-type": instance}
        yield api_object("v1", "Node", node.name, metadata={"labels": labels},
                         status={"allocatable": {"cpu": f"{node.cpu}m", "memory": f"{node.memory}Mi", "pods": "110"}})
        node.take(200, 256)
        yield running_pod(
            f"agent-{node.name}",
            "kube-system",
            owned_by("DaemonSet", "agent"),
            {"spec": {"containers": containers("agent", 200, 256)}},
            node,
        )
    for each in sorted(workloads, key=lambda each: -each.memory - 4 * each.cpu):
        name, spec = f"{each.name}-h", each.spec(pinned)
        yield api_object(
            "apps/v1",
            "ReplicaSet",
            name,
            NAMESPACE,
            {"uid": f"ReplicaSet-{name}", "ownerReferences": owned_by("Deployment", each.name)},
            spec=spec,
        )
        yield api_object("v1", "Service", each.name, NAMESPACE, spec={"selector": {"app": each.name}})
        for i in range(each.replicas):
            node = draw.choice([node for node in nodes if node.cpu >= each.cpu and node.memory >= each.memory])
            node.take(each.cpu, each.memory)
            yield running_pod(f"{name}-{i}", NAMESPACE, owned_by("ReplicaSet", name), spec["template"], node)


class Trial:
    def __init__(self, program: str, folder: pathlib.Path) -> None:
        self.program, self.folder = program, folder

    def write(self, name: str, text: str) -> str:
        (self.folder / name).write_text(text)
        return str(self.folder / name)

    def write_list(self, name: str, objects: Iterator[Object]) -> str:
        return self.write(name, json.dumps({"apiVersion": "v1", "kind": "List", "items": list(objects)}))

    def ask(self, *words: str) -> Any:
        done = subprocess.run([self.program, *words, "-o", "json"], capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise SystemExit(f"tightfit {' '.join(words)} fails: {done.stderr}")
        return json.loads(done.stdout)

    def trace(self, workloads: list[Workload]) -> str:
        scaled = [each for each in workloads if each.load]
        rows = [["time", *(f"{NAMESPACE}/{each.name}:cpu" for each in scaled)]]
        rows += [
            [str(BEGIN + step * 86400 // STEPS_A_DAY), *(f"{each.load[step]:.0f}m" for each in scaled)]
            for step in range(DAYS * STEPS_A_DAY + 1)
        ]
        replay = self.ask(
            "hpa",
            "replay",
            "-f",
            self.write_list("hpa.json", autoscalers(scaled)),
            "--sync-period",
            "150s",
            "--scrape-period",
            "150s",
            "--series",
            self.write("load.csv", "".join(",".join(row) + "\n" for row in rows)),
        )
        changes = sorted(
            (scaling["time"], each["autoscaler"], scaling["to"])
            for each in replay["autoscalers"]
            for scaling in each["scalings"]
        )
        return self.write(
            "trace.csv",
            "time,workload,replicas\n" + "".join(f"{time},{name},{replicas}\n" for time, name, replicas in changes),
        )

    def run(self, seed: int, dump: str, trace: str, policy: str) -> Run:
        prices = self.write("prices.csv", "".join(f"{name},{price}\n" for name, (_, _, price) in TYPES.items()))
        answer = self.ask(
            "simulate",
            "-f",
            dump,
            "--assume-complete",
            "-c",
            policy,
            "--trace",
            trace,
            "--duration",
            f"{DAYS}d",
            "--autoscaler",
            "cluster-autoscaler",
            "--prices",
            prices,
            "--orders",
            "1",
            "--seed",
            str(seed),
        )
        then, samples = answer["then"], answer["outcome"]["samples"]
        if then["podsWaiting"] > 0 or then["rolloutsStalled"] > 0:
            raise SystemExit(f"seed {seed}, {policy}: a saving with pods that do not run is none: {then}")
        nodes = collections.defaultdict(list)
        for pod in answer["pods"]:
            nodes[pod["pod"]].append(pod["node"])
        several = [each for name, each in nodes.items() if name.startswith(NAMESPACE) and len(each) > 1]
        counted = samples[len(samples) * SETTLING_DAYS // DAYS:]
        return Run(
            sum(float(sample["monthlyPrice"]) for sample in counted),
            then["downIfNodeFails"],
            sum(len(set(each)) == 1 for each in several),
            then["downIfZoneFails"],
            then["evictions"],
            then["waitMinutes"],
        )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tightfit", help="an optimized build")
    parser.add_argument("--first", type=int, default=101, help="the first seed; the rule was chosen on 1 to 8")
    parser.add_argument("--seeds", type=int, default=20)
    options = parser.parse_args()
    pairs: dict[tuple[int, int], list[tuple[Run, Run]]] = {case: [] for case in CASES}
    with tempfile.TemporaryDirectory() as folder:
        trial = Trial(options.tightfit, pathlib.Path(folder))
        for seed in range(options.first, options.first + options.seeds):
            workloads = list(make_workloads(seed))
            trace = trial.trace(workloads)
            for case, runs in pairs.items():
                dump = trial.write_list("cluster.json", cluster(seed, workloads, *case))
                runs.append(
                    (trial.run(seed, dump, trace, "pack-nodes"), trial.run(seed, dump, trace, "pack-nodes-scale-in"))
                )

    print(
        "| node types | not evictable | policy | % saved | down if a node fails | on one node | down if a zone fails"
        " | evictions | minutes Pending |"
    )
    print("|---|---|---|---|---|---|---|---|---|")
    savings, risks = [], []
    for (types, pinned), runs in pairs.items():
        saved = [100 - 100 * ours.price / plain.price for plain, ours in runs]
        means = {
            name: [statistics.mean(getattr(pair[side], name) for pair in runs) for side in (0, 1)]
            for name in Run._fields[1:]
        }
        saving = f"{statistics.mean(saved):.1f} ({min(saved):.1f} to {max(saved):.1f})"
        for side, policy in enumerate(("pack-nodes", "pack-nodes-scale-in")):
            cells = [
                f"{both[side]:.{0 if name in ('evictions', 'wait_minutes') else 1}f}" for name, both in means.items()
            ]
            print(f"| {types} | {pinned} % | {policy} | {saving if side else ''} | {' | '.join(cells)} |")
        savings.append(statistics.mean(saved))
        risks += [means["down"], means["on_one_node"]]
    if max(savings) < 3 or min(savings) < -1 or any(ours > 2 * plain for plain, ours in risks):
        raise SystemExit("pack-nodes-scale-in is not worth it")


if __name__ == "__main__":
    main()
