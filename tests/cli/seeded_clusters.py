# SPDX-License-Identifier: Apache-2.0
"""Clusters with GPUs, zones, node autoscalers and our chart, whose pods have owners."""
import random
from collections.abc import Sequence
from typing import Any

from launcher import ROOT
from small_cluster import NOW, Object, meta, node, owned, pdb, pod, thing, workload

ZONE = "topology.kubernetes.io/zone"
GROUP = "eks.amazonaws.com/nodegroup"
POOL = "karpenter.sh/nodepool"
INITIALIZED = "karpenter.sh/initialized"
GPU = "nvidia.com/gpu"
OLD = "2026-11-01T12:00:00Z"

# It serves the file `cluster` of the working folder.
KUBECTL = """#!/bin/sh
case "$*" in
  *--raw*) echo "Error from server (NotFound): the server could not find the requested resource" >&2; exit 1 ;;
  *nodes,pods*) cat cluster ;;
  *) echo '{"apiVersion": "v1", "kind": "List", "items": []}' ;;
esac
"""


def deployment(name: str, nodes: Sequence[str], scheduler: str = "default-scheduler", **spec: Any) -> list[Object]:
    """A Deployment, its ReplicaSet, and a pod for each node; "" is a Pending pod. Only the pods name the scheduler."""
    top = meta(workload(name, len(nodes), **spec), creationTimestamp=OLD)
    labels = {"app": name, "pod-template-hash": "5c8d7"}
    replicas = meta(workload(f"{name}-5c8d7", len(nodes), "ReplicaSet", labels, **spec), creationTimestamp=OLD)
    pods = [pod(f"{name}-5c8d7-{i}", on, since=OLD, schedulerName=scheduler, **spec) for i, on in enumerate(nodes)]
    return [top, owned(replicas, "Deployment", name), *(meta(each, labels=labels) for each in pods)]


def system_pod(name: str, on: str, *command: str) -> Object:
    made = meta(pod(name, on, owner="Node", since=OLD, cpu="0"), namespace="kube-system")
    made["spec"]["containers"][0].update(name=name, image=f"{name}:v1.37.0", command=[name, *command])
    return made


def chart(on: str, **routing: str) -> list[Object]:
    """A release with pack-nodes. Without `routing` its ConfigMap does not tell the routing."""
    labels = {"app.kubernetes.io/name": "tightfit", "tightfit.dev/scheduler": "default-scheduler"}
    config = (
        (ROOT / "configs/policies/pack-nodes.yaml")
        .read_text()
        .replace("- plugins:", "- schedulerName: tightfit\n    plugins:")
    )
    keys = (
        {f"routing.{key}": value for key, value in {"schedulerName": "tightfit", **routing}.items()} if routing else {}
    )
    return [meta(system_pod("tightfit-scheduler", on), labels=labels),
            thing("v1", "ConfigMap", "tightfit-config", "kube-system", data={"scheduler-config.yaml": config, **keys})]


def node_pool(**status: Any) -> Object:
    spec = {"disruption": {"consolidateAfter": "0s", "budgets": [{"nodes": "100%"}]}}
    return thing("karpenter.sh/v1", "NodePool", "main", "", spec=spec, status=status)


def pool_node(name: str, labels: Object | None = None, **rest: Any) -> Object:
    return node(name, {POOL: "main", INITIALIZED: "true", **(labels or {})}, **rest)


def seeded_cluster(seed: int) -> list[Object]:
    """Every third cluster has only cluster-autoscaler, only Karpenter, or both. Every second one has the chart."""
    rng = random.Random(seed)
    items = [node("cp", {"node-role.kubernetes.io/control-plane": ""},
                  taints=[{"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}]),
             thing("v1", "Service", "any", spec={})]
    free = {}
    for i in range(rng.randint(4, 7)):
        name, gpus = f"n{i}", 2 if i < 2 else 0
        free[name] = [rng.choice((4000, 8000)), gpus]
        labels, has = {ZONE: "abc"[i % 3]}, {"cpu": f"{free[name][0]}m", **({GPU: gpus} if gpus else {})}
        if seed % 3 == 1 or (seed % 3 == 2 and i % 2):
            items.append(pool_node(name, labels, has=has))
            if i > 1 and rng.random() < 0.2:
                del items[-1]["metadata"]["labels"][INITIALIZED]
        else:
            items.append(node(name, {GROUP: "gpu" if gpus else "cpu", **labels}, has))
    if seed % 3 != 0:
        items.append(node_pool())
    if seed % 3 != 1:
        items.append(
            system_pod(
                "cluster-autoscaler", "cp", f"--nodes={rng.randint(0, 3)}:9:cpu", f"--nodes={rng.randint(0, 2)}:2:gpu"
            )
        )
    scheduler = "tightfit" if seed % 2 else "default-scheduler"
    if seed % 2:
        items += chart("cp", **({"pods": "all"} if seed % 4 == 1 else {}))
    for i in range(rng.randint(3, 7)):
        cpu, gpus = rng.choice((250, 500, 1100, 2300)), int(i == 0)
        hosts = []
        for replica in range(2 if gpus else rng.randint(2, 3)):
            fitting = [name for name, (cores, _) in free.items() if cores >= cpu]
            if fitting:
                hosts.append(f"n{replica}" if gpus else rng.choice(fitting))
                free[hosts[-1]][0] -= cpu
        items += deployment(
            f"w{i}", hosts, scheduler, cpu=f"{cpu}m", **({"more": {GPU: 1}, "limits": {GPU: 1}} if gpus else {})
        )
        allowed = int(rng.random() > 0.15)
        items.append(
            meta(
                pdb(f"w{i}", allowed, {"currentHealthy": len(hosts), "desiredHealthy": len(hosts) - allowed}),
                creationTimestamp=NOW,
            )
        )
    if rng.random() < 0.3:
        items += deployment("train", [""], scheduler, cpu="100m", more={GPU: 2}, limits={GPU: 2})
    return items
