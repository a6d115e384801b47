# SPDX-License-Identifier: Apache-2.0
"""The strongest configurations that we know for the stock kube-scheduler. All but the default score every node."""
from typing import Any

from packing.workloads import DOMAIN

Json = dict[str, Any]
GPU, COUNT, MODEL = "nvidia.com/gpu", "nvidia.com/gpu.count", "nvidia.com/gpu.product"
DEFAULT = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration"}


def weighted(weights: dict[str, int]) -> list[Json]:
    return [{"name": name, "weight": weight} for name, weight in weights.items()]


def stock(*plugins: tuple[str, int, Json]) -> Json:
    """Each plugin is given by its name, weight and arguments. A weight of 0 disables its score."""
    score = {"enabled": weighted({name: weight for name, weight, _ in plugins if weight}),
             "disabled": [{"name": name} for name, weight, _ in plugins if not weight]}
    return {**DEFAULT, "percentageOfNodesToScore": 100,
            "profiles": [{"plugins": {"score": score}, "pluginConfig": [{"name": name, "args": args} for name, _, args in plugins]}]}


def fit(weight: int, resources: dict[str, int], shape: dict[int, int] | None = None) -> tuple[str, int, Json]:
    strategy: Json = {"type": "RequestedToCapacityRatio" if shape else "MostAllocated", "resources": weighted(resources)}
    if shape:
        strategy["requestedToCapacityRatio"] = {"shape": [{"utilization": x, "score": y} for x, y in shape.items()]}
    return "NodeResourcesFit", weight, {"scoringStrategy": strategy}


def balance(weight: int, *resources: str) -> tuple[str, int, Json]:
    return "NodeResourcesBalancedAllocation", weight, {"resources": weighted(dict.fromkeys(resources, 1))}


def spread(weight: int, *keys: str) -> tuple[str, int, Json]:
    constraints = [{"maxSkew": 1, "topologyKey": key, "whenUnsatisfiable": "ScheduleAnyway"} for key in keys]
    return "PodTopologySpread", weight, {"defaultingType": "List", "defaultConstraints": constraints}


def prefer(weight: int, *terms: tuple[int, str, str]) -> tuple[str, int, Json]:
    """Each term is given by its weight, its label, and its operator with the values."""
    preferred = [{"weight": points, "preference": {"matchExpressions": [{"key": key, "operator": test.split()[0], "values": test.split()[1:]}]}}
                 for points, key, test in terms]
    return "NodeAffinity", weight, {"addedAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": preferred}}


ALL = {"cpu": 1, "memory": 1, GPU: 10}
SMALL_FIRST = (fit(1, {"cpu": 1, GPU: 10}), balance(2, "cpu", GPU),
               prefer(2, (100, COUNT, "DoesNotExist"), (60, COUNT, "In 1 2"), (30, COUNT, "In 3 4")))
UNSPREAD = "no spreading"
RIVALS = {
    "default": DEFAULT,
    **{f"MostAllocated, weight {weight}": stock(fit(weight, ALL)) for weight in (1, 2, 5, 20)},
    UNSPREAD: stock(fit(10, ALL), balance(0), spread(2)),
    "no spreading, balanced": stock(fit(1, ALL), spread(2)),
    "zones only": stock(fit(1, ALL), spread(2, DOMAIN)),
    "zones only, weight 2": stock(fit(2, ALL), spread(2, DOMAIN)),
    "zones only, weight 4": stock(fit(4, ALL), spread(2, DOMAIN)),
    "balance-gpus": stock(fit(7, ALL), balance(7, "cpu", GPU), prefer(7, (100, COUNT, "DoesNotExist")), spread(7, DOMAIN)),
    "small nodes first": stock(*SMALL_FIRST, spread(2)),
    "small nodes first, zones only": stock(*SMALL_FIRST, spread(2, DOMAIN)),
    "balanced GPUs": stock(fit(1, {GPU: 1}), balance(50, "cpu", GPU)),
    "balanced GPUs, small nodes first": stock(fit(1, {GPU: 1}), balance(20, "cpu", GPU), prefer(2, (100, COUNT, "NotIn 4 8"))),
    "balanced GPUs and memory": stock(fit(1, {GPU: 1}), balance(5, "cpu", "memory", GPU),
                                      prefer(2, (100, COUNT, "DoesNotExist"), (30, COUNT, "In 1"), (100, COUNT, "In 2"))),
    "preferred models": stock(fit(1, {"cpu": 3, "memory": 1}, {0: 2, 50: 10, 88: 2, 100: 3}), balance(100, "cpu", GPU),
                              prefer(20, (60, COUNT, "DoesNotExist"), (60, COUNT, "In 1"), (60, MODEL, "DoesNotExist"), (10, MODEL, "In m1 m2 m7"))),
}
