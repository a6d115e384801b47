#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Writes a seeded cluster as a JSON List: make_cluster.py NODES PODS > cluster.json

It has many different workloads (about one for 9 pods), with Services, anti-affinity, topology spread,
PodDisruptionBudgets, claims, priorities, two DaemonSets and pending pods. Running pods respect resources,
taints, selectors and required anti-affinity.
"""
import argparse
import datetime
import json
import math
import random
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

Object = dict[str, Any]

HOST = "kubernetes.io/hostname"
ZONE = "topology.kubernetes.io/zone"
DRIVER = "ebs.csi.aws.com"
INSTANCE_TYPES = [("m5.2xlarge", 8, 32), ("m5.4xlarge", 16, 64), ("c5.4xlarge", 16, 32), ("r5.8xlarge", 32, 256)]
PRIORITIES = {"low": -10, "normal": 0, "high": 1000, "critical": 100000}
FEATURES = ["services", "affinity", "spread", "budgets", "claims", "priorities"]
START = datetime.datetime(2026, 11, 1)


@dataclass
class Node:
    name: str
    zone: str
    pool: str
    cpu: int  # free millicores
    memory: int  # free MiB
    volumes: float = math.inf  # that it can still attach
    pods: int = 110

    def take(self, cpu: int, memory: int, volumes: int = 0) -> bool:
        if cpu > self.cpu or memory > self.memory or volumes > self.volumes or self.pods == 0:
            return False
        self.volumes -= volumes
        self.cpu, self.memory, self.pods = self.cpu - cpu, self.memory - memory, self.pods - 1
        return True


def api_object(version: str, kind: str, name: str, namespace: str | None = None, metadata: Object | None = None,
               **fields: Any) -> Object:
    metadata = {"name": name, **({"namespace": namespace} if namespace else {}), **(metadata or {})}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}


def owned_by(kind: str, name: str) -> list[Object]:
    return [{"apiVersion": "apps/v1", "kind": kind, "name": name, "uid": f"{kind}-{name}", "controller": True}]


def containers(app: str, cpu: int, memory: int) -> list[Object]:
    requests = {"cpu": f"{cpu}m", "memory": f"{memory}Mi"}
    return [{"name": "main", "image": f"registry.example/{app}:1", "resources": {"requests": requests}}]


class Cluster:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.random = random.Random(options.seed)
        self.pools: dict[str, list[Node]] = {"general": [], "batch": []}
        self.pods = 0
        self.priorities = {f"level-{i}": 10 * i for i in range(options.priorities)} or PRIORITIES

    def has(self, feature: str, share: float) -> bool:
        return self.random.random() < share and feature not in self.options.without

    def objects(self) -> Iterator[Object]:
        for name, value in self.priorities.items():
            yield api_object("scheduling.k8s.io/v1", "PriorityClass", name, value=value)
        yield api_object(
            "storage.k8s.io/v1", "StorageClass", "gp3", provisioner=DRIVER, volumeBindingMode="WaitForFirstConsumer"
        )
        namespaces = [f"team-{i}" for i in range(self.options.namespaces or max(1, self.options.nodes // 10))]
        for name in namespaces:
            yield api_object("v1", "Namespace", name)
        for i in range(self.options.nodes):
            yield from self.node(i)
        index = 0
        while self.pods < self.options.pods:
            yield from self.workload(f"app-{index}", namespaces[index % len(namespaces)])
            index += 1

    def node(self, index: int) -> Iterator[Object]:
        instance, cores, gib = self.random.choice(INSTANCE_TYPES)
        pool = "batch" if index % 10 == 1 else "general"
        node = Node(
            f"node-{index}",
            "eu-1" + "abc"[index % 3],
            pool,
            cores * 1000 - 110,
            gib * 960,
            self.options.volume_limit or math.inf,
        )
        self.pools[pool].append(node)
        labels = {HOST: node.name, ZONE: node.zone, "pool": pool, "node.kubernetes.io/instance-type": instance}
        spec: Object = {"taints": [{"key": "pool", "value": pool, "effect": "NoSchedule"}]} if pool == "batch" else {}
        allocatable = {"cpu": f"{node.cpu}m", "memory": f"{node.memory}Mi", "pods": "110"}
        yield api_object(
            "v1", "Node", node.name, metadata={"labels": labels}, spec=spec, status={"allocatable": allocatable}
        )
        drivers = [{"name": DRIVER, "nodeID": node.name, "allocatable": {"count": self.options.volume_limit or 25}}]
        yield api_object("storage.k8s.io/v1", "CSINode", node.name, spec={"drivers": drivers})
        for app in ("proxy", "logs"):
            node.take(100, 128)
            spec = {
                "containers": containers(app, 100, 128),
                "priority": 2000001000,
                "tolerations": [{"operator": "Exists"}],
            }
            yield self.pod(f"{app}-{index}", "kube-system", {"app": app}, owned_by("DaemonSet", app), spec, node)

    def pod(
        self, name: str, namespace: str, labels: Object, owners: list[Object], spec: Object, node: Node | None
    ) -> Object:
        self.pods += 1
        time = (START + datetime.timedelta(seconds=self.random.randrange(2_000_000))).isoformat() + "Z"
        metadata = {"uid": f"pod-{self.pods}", "labels": labels, "ownerReferences": owners, "creationTimestamp": time}
        if node is None:
            return api_object("v1", "Pod", name, namespace, metadata, spec=spec, status={"phase": "Pending"})
        status = {"phase": "Running", "startTime": time, "conditions": [{"type": "Ready", "status": "True"}]}
        return api_object("v1", "Pod", name, namespace, metadata, spec={**spec, "nodeName": node.name}, status=status)

    def constraints(self, selector: Object, pool: str, alone: bool) -> Object:
        priority = self.random.choices(list(self.priorities), None if self.options.priorities else [2, 6, 2, 0.3])[0]
        spec: Object = (
            {"priorityClassName": priority, "priority": self.priorities[priority]} if self.has("priorities", 1) else {}
        )
        term = {"labelSelector": selector, "topologyKey": HOST}
        if self.has("affinity", 0.25):
            preferred = [{"weight": 100, "podAffinityTerm": term}]
            spec["affinity"] = {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": preferred}}
        if alone:
            spec["affinity"] = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
        when = self.random.choice(["DoNotSchedule", "ScheduleAnyway"])
        if self.has("spread", 0.25):
            spec["topologySpreadConstraints"] = [
                {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": when, "labelSelector": selector}
            ]
        if pool == "batch":
            spec.update(nodeSelector={"pool": pool}, tolerations=[{"key": "pool", "operator": "Exists"}])
        return spec

    def workload(self, app: str, namespace: str) -> Iterator[Object]:
        draw = self.random
        replicas = min(
            draw.choices([1, 2, 3, 6, 12, 40, 150], [20, 20, 25, 15, 12, 6, 2])[0], self.options.pods - self.pods
        )
        cpu, memory = draw.randrange(50, 750, 10), draw.randrange(64, 2560, 32)
        pending = draw.random() < self.options.pending
        if pending and draw.random() < 0.5:  # waits because it is large
            cpu = draw.randrange(8000, 36000, 500)
        pool = "batch" if draw.random() < 0.08 and self.pools["batch"] else "general"
        alone, stateful = self.has("affinity", 0.1), self.has("claims", self.options.stateful)
        labels = {"app": app} if stateful else {"app": app, "pod-template-hash": "5d9f7"}
        selector = {"matchLabels": {"app": app}}
        spec = {"containers": containers(app, cpu, memory), **self.constraints(selector, pool, alone)}
        kind, owner = ("StatefulSet", app) if stateful else ("ReplicaSet", f"{app}-5d9f7")
        metadata = {"uid": f"{kind}-{owner}", **({} if stateful else {"ownerReferences": owned_by("Deployment", app)})}
        template = {"metadata": {"labels": labels}, "spec": spec}
        yield api_object("apps/v1", kind, owner, namespace, metadata,
                         spec={"replicas": replicas, "selector": {"matchLabels": labels}, "template": template})
        if self.has("services", 0.7):
            yield api_object("v1", "Service", app, namespace, spec={"selector": {"app": app}})
        if self.has("budgets", 0.3):
            yield api_object(
                "policy/v1",
                "PodDisruptionBudget",
                app,
                namespace,
                spec={"selector": selector, "maxUnavailable": 1},
                status={"disruptionsAllowed": int(not pending)},
            )
        used: set[str] = set()
        for i in range(replicas):
            node = (
                None
                if pending
                else self.place(pool, "eu-1" + "abc"[i % 3] if replicas > 2 else None, cpu, memory, int(stateful), used)
            )
            if node and alone:
                used.add(node.name)
            volumes = {}
            if stateful:
                volumes = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": f"data-{app}-{i}"}}]}
                yield from claim(f"data-{app}-{i}", namespace, node)
            yield self.pod(f"{owner}-{i}", namespace, labels, owned_by(kind, owner), {**spec, **volumes}, node)

    def place(
        self, pool: str, zone: str | None, cpu: int, memory: int, volumes: int, excluded: set[str]
    ) -> Node | None:
        for _ in range(100):
            node = self.random.choice(self.pools[pool])
            if zone in (None, node.zone) and node.name not in excluded and node.take(cpu, memory, volumes):
                return node
        return None


def claim(name: str, namespace: str, node: Node | None) -> Iterator[Object]:
    common = {"accessModes": ["ReadWriteOnce"], "storageClassName": "gp3"}
    spec = {**common, "resources": {"requests": {"storage": "10Gi"}}}
    if node is None:
        yield api_object("v1", "PersistentVolumeClaim", name, namespace, spec=spec, status={"phase": "Pending"})
        return
    bound = {"annotations": {"pv.kubernetes.io/bind-completed": "yes"}}
    yield api_object(
        "v1",
        "PersistentVolumeClaim",
        name,
        namespace,
        bound,
        spec={**spec, "volumeName": f"pv-{name}"},
        status={"phase": "Bound"},
    )
    terms = [{"matchExpressions": [{"key": ZONE, "operator": "In", "values": [node.zone]}]}]
    yield api_object("v1", "PersistentVolume", f"pv-{name}", status={"phase": "Bound"}, spec={
        **common, "capacity": {"storage": "10Gi"}, "csi": {"driver": DRIVER, "volumeHandle": f"vol-{name}"},
        "claimRef": {"name": name, "namespace": namespace}, "nodeAffinity": {"required": {"nodeSelectorTerms": terms}}})


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("nodes", type=int)
    parser.add_argument("pods", type=int)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--pending", type=float, default=0.04, help="share of workloads that wait")
    parser.add_argument("--stateful", type=float, default=0.08, help="share of workloads with a claim for each pod")
    parser.add_argument("--volume-limit", type=int, help="of each node, which running pods then respect")
    parser.add_argument("--priorities", type=int, default=0, help="so many equally common ones in place of four")
    parser.add_argument("--namespaces", type=int, help="default: one for 10 nodes")
    parser.add_argument("--without", nargs="*", default=[], choices=FEATURES)
    separator = '{"apiVersion":"v1","kind":"List","items":[\n'
    for item in Cluster(parser.parse_args()).objects():
        sys.stdout.write(separator + json.dumps(item, separators=(",", ":")))
        separator = ",\n"
    sys.stdout.write("\n]}\n")


if __name__ == "__main__":
    main()
