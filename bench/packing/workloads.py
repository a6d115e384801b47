# SPDX-License-Identifier: Apache-2.0
"""Writes the clusters and the pods of the benchmark, as the lines that replay.cpp reads.

The policies were tuned on TUNING_SEEDS, which use the first half of Philly's time. REPORTED_SEEDS use the second half.
"""
import dataclasses
import datetime
import functools
import random
from collections.abc import Callable, Iterator
from typing import NamedTuple

import public_data

TUNING_SEEDS, REPORTED_SEEDS = range(1, 11), range(11, 21)
# The node's zone. In a cluster without zones, it marks two halves, so that stock spreading has something to go by.
DOMAIN = "example.com/domain"
HOUR = 3600


class Size(NamedTuple):
    milli_cpu: int
    mebibytes: int
    gpus: int


def size(cores: float, gibibytes: float, gpus: int = 0) -> Size:
    return Size(int(cores * 1000), int(gibibytes * 1024), gpus)


GPU_NODE, CPU_NODE = size(96, 768, 8), size(32, 128)


class Script:
    def __init__(self, nodes: list[tuple[Size, str]], zones: int = 0) -> None:
        """Each node is given by its size and its GPU model."""
        self.lines: list[str] = []
        self.gpus = sum(node.gpus for node, _ in nodes)
        self.workloads: dict[object, int] = {}
        for i, (node, model) in enumerate(nodes):
            self.add("node", *node, DOMAIN, i % (zones or 2), f"topology.kubernetes.io/zone {i % zones}" if zones else "",
                     f"nvidia.com/gpu.count {node.gpus} nvidia.com/gpu.product {model}" if node.gpus else "")

    def add(self, *words: object) -> None:
        self.lines.append(" ".join(map(str, words)))

    def workload(self, request: Size, kind: str = "Job", models: str = "", name: int = 0) -> int:
        key = request, kind, models, name
        if key not in self.workloads:
            self.workloads[key] = len(self.workloads)
            self.add("workload", *request, kind, models)
        return self.workloads[key]

    def run(self, pods: list[tuple[int, float]]) -> "Script":
        """Each pod is given by its workload and its seconds. The first quarter only fills the cluster."""
        for i, (workload, seconds) in enumerate(pods):
            if i == len(pods) // 4:
                self.add("measure 0 0")
            self.add("run", workload, max(1, round(seconds)))
        return self


def openb(seed: int, variant: str) -> Script:
    """A sixth of the trace's nodes. A share of a GPU becomes a whole GPU, and latency-sensitive pods are replicas."""
    draw = random.Random(seed)
    rows = public_data.read_table("openb/openb_node_list_all_node.csv")
    models = sorted({row["model"] for row in rows})
    nodes = [(Size(int(row["cpu_milli"]), int(row["memory_mib"]), int(row["gpu"])), f"m{models.index(row['model'])}")
             for row in draw.sample(rows, len(rows) // 6)]
    script, kinds_of_nodes, workloads = Script(nodes), set(nodes), []
    for row in public_data.read_table(f"openb/openb_pod_list_{variant}.csv"):
        request = Size(int(row["cpu_milli"]), int(row["memory_mib"]), int(row["num_gpu"]))
        wanted = [f"m{models.index(model)}" for model in row["gpu_spec"].split("|") if model]
        if any(all(map(int.__le__, request, node)) and (not wanted or model in wanted) for node, model in kinds_of_nodes):
            workloads.append(script.workload(request, "ReplicaSet" if row["qos"] == "LS" else "Job", " ".join(wanted)))
    return script.run([(workload, draw.expovariate(1 / HOUR)) for workload in draw.choices(workloads, k=12_000)])


@functools.cache
def philly_jobs(first_half: bool) -> list[dict[str, str]]:
    jobs = sorted(public_data.read_table("philly/philly.csv"), key=lambda job: job["timestamp"])
    begin, end = (datetime.datetime.fromisoformat(job["timestamp"]) for job in (jobs[0], jobs[-1]))
    middle = str(begin + (end - begin) / 2)
    return [job for job in jobs if (job["timestamp"] < middle) == first_half]


def philly(seed: int, nodes: list[tuple[Size, str]], requires_models: bool = False) -> Script:
    """The trace has only GPUs and times. Each team gets a template for each size and hour, with drawn cpu and memory."""
    draw, script = random.Random(seed), Script(nodes)
    templates: dict[tuple[str, int, str], int] = {}
    pods = []
    for job in philly_jobs(seed in TUNING_SEEDS):
        for left in range(int(job["num_gpus"]), 0, -8):
            gpus = min(left, 8)
            key = job["cluster"], gpus, job["timestamp"][:13]
            if key not in templates:
                request = size(min(96, gpus * draw.choice([2, 4, 6, 8, 12, 16, 24])),
                               min(768, gpus * draw.choice([16, 32, 48, 64, 96, 160])), gpus)
                model = draw.choice(nodes)[1] if requires_models and draw.randrange(3) == 0 else ""
                templates[key] = script.workload(request, models=model)
            pods.append((templates[key], min(float(job["duration"]), 7 * 24 * HOUR)))
    return script.run(pods)


def large_cpu_pods(seed: int) -> Script:
    """Jobs without GPUs request about as many cores as the CPU nodes have, and no taint keeps them off the GPU nodes."""
    draw, script = random.Random(seed), Script([(GPU_NODE, "m1")] * 48 + [(size(64, 256), "")] * 24)
    requests = [size(cores * gpus, 64 * gpus, gpus) for cores in (4, 8, 11) for gpus in (1, 1, 2, 4, 8)]
    requests += [size(cores, 3 * cores) for cores in (8, 8, 16, 16, 32, 32, 48, 48)]
    return script.run([(script.workload(request), draw.expovariate(1 / HOUR)) for request in draw.choices(requests, k=8000)])


def changing_deployments(script: Script, draw: random.Random, requests: list[Size], room: Size) -> Iterator[None]:
    """Creates Deployments for 45 % of the room. Then it scales or updates one of them before each item."""
    usual: dict[int, int] = {}
    used = 0.0
    while used < 0.45:
        request, replicas = draw.choice(requests), draw.choice([1, 2, 2, 2, 3, 3, 4, 6, 8, 16])
        workload = script.workload(request, "ReplicaSet", name=len(usual))
        usual[workload] = replicas
        script.add("scale", workload, replicas)
        used += replicas * (request.gpus / room.gpus if room.gpus else request.milli_cpu / room.milli_cpu)
    for workload, replicas in draw.choices(list(usual.items()), k=30 * len(usual)):
        if draw.randrange(4) == 0:
            script.add("roll", workload, 0)
        elif replicas > 2:
            script.add("scale", workload, max(2, replicas // 2 + draw.randint(0, replicas)))
        yield


INFERENCE = [size(cores * gpus, memory * gpus, gpus) for cores in (4, 8, 12) for memory in (32, 64, 96) for gpus in (1, 1, 1, 2)]
SERVICES = [size(cores, cores * memory) for cores in (0.5, 0.5, 1, 2, 4) for memory in (2, 4, 6)]


def deployments(seed: int, node: Size, count: int, zones: int, idle_gpu_nodes: int = 0) -> Script:
    """After every tenth change, a third as many pods as there are nodes ask for a whole node each."""
    script = Script([(node, "m1")] * count + [(GPU_NODE, "m1")] * idle_gpu_nodes, zones)
    changes = changing_deployments(script, random.Random(seed), INFERENCE if node.gpus else SERVICES, Size(*(count * each for each in node)))
    for step, _ in enumerate(changes):
        if step % 10 == 0:
            script.add("probe", script.workload(node), count // 3)
    return script


def inference_and_training(seed: int) -> Script:
    """Jobs with 4 or 8 GPUs ask for all GPUs that the Deployments leave."""
    draw, script = random.Random(seed), Script([(GPU_NODE, "m1")] * 48, zones=3)
    for _ in changing_deployments(script, draw, INFERENCE, Size(0, 0, script.gpus)):
        gpus = draw.choice([4, 8, 8])
        script.add("run", script.workload(size(10 * gpus, 80 * gpus, gpus)), 1 + int(draw.expovariate(1 / HOUR)))
    return script


@dataclasses.dataclass
class Workload:
    script: Callable[[int], Script]  # takes a seed
    needs_data: bool = False


MIXED_NODES = [(GPU_NODE, "m1")] * 40 + [(size(48, 384, 4), "m1")] * 32 + [(size(16, 128, 1), "m1")] * 64
FULL_CLUSTERS = {
    "OpenB": Workload(lambda seed: openb(seed, "default"), True),
    "OpenB, models required": Workload(lambda seed: openb(seed, "gpuspec33"), True),
    "Philly": Workload(lambda seed: philly(seed, [(GPU_NODE, "m1")] * 64), True),
    "Philly, mixed nodes": Workload(lambda seed: philly(seed, MIXED_NODES), True),
    "Philly, models required": Workload(lambda seed: philly(seed, [(GPU_NODE, f"m{model}") for model in "11112234" * 8], True), True),
    "large CPU pods": Workload(large_cpu_pods),
    "inference and training": Workload(inference_and_training),
}
DEPLOYMENTS = {
    "inference, 16 nodes": Workload(lambda seed: deployments(seed, GPU_NODE, 16, 0)),
    "inference, 18 nodes in 3 zones": Workload(lambda seed: deployments(seed, GPU_NODE, 18, 3)),
    "inference, 64 nodes": Workload(lambda seed: deployments(seed, GPU_NODE, 64, 0)),
    "services, 20 nodes": Workload(lambda seed: deployments(seed, CPU_NODE, 20, 0)),
    "services, 60 nodes in 3 zones": Workload(lambda seed: deployments(seed, CPU_NODE, 60, 3)),
    "services, 60 small nodes beside 3 with GPUs": Workload(lambda seed: deployments(seed, size(8, 32), 60, 3, 3)),
}
