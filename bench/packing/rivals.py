# SPDX-License-Identifier: Apache-2.0
"""The strongest configurations that we know for the stock kube-scheduler. All but the default score every node."""
from typing import Any

from packing.workloads import CPU_20, CPU_60, DOMAIN, GPU_18, HOST, ZONE

Json = dict[str, Any]
GPU, COUNT, MODEL = "nvidia.com/gpu", "nvidia.com/gpu.count", "nvidia.com/gpu.product"
DEFAULT: Json = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration"}


def weighted(weights: dict[str, int]) -> list[Json]:
    return [{"name": name, "weight": weight} for name, weight in weights.items()]


def stock(*plugins: tuple[str, int, Json]) -> Json:
    """Each plugin is given by its name, weight and arguments. A weight of 0 disables its score."""
    score = {"enabled": weighted({name: weight for name, weight, _ in plugins if weight}),
             "disabled": [{"name": name} for name, weight, _ in plugins if not weight]}
    return {
        **DEFAULT,
        "percentageOfNodesToScore": 100,
        "profiles": [
            {"plugins": {"score": score}, "pluginConfig": [{"name": name, "args": args} for name, _, args in plugins]}
        ],
    }


def fit(weight: int, resources: dict[str, int], shape: dict[int, int] | None = None) -> tuple[str, int, Json]:
    strategy: Json = {
        "type": "RequestedToCapacityRatio" if shape else "MostAllocated",
        "resources": weighted(resources),
    }
    if shape:
        strategy["requestedToCapacityRatio"] = {"shape": [{"utilization": x, "score": y} for x, y in shape.items()]}
    return "NodeResourcesFit", weight, {"scoringStrategy": strategy}


def balance(weight: int, *resources: str) -> tuple[str, int, Json]:
    return "NodeResourcesBalancedAllocation", weight, {"resources": weighted(dict.fromkeys(resources, 1))}


def spread(weight: int, *keys: str) -> tuple[str, int, Json]:
    return skew(weight, dict.fromkeys(keys, 1))


def skew(weight: int, max_skews: dict[str, int]) -> tuple[str, int, Json]:
    constraints = [{"maxSkew": most, "topologyKey": key, "whenUnsatisfiable": "ScheduleAnyway"}
                   for key, most in max_skews.items()]
    return "PodTopologySpread", weight, {"defaultingType": "List", "defaultConstraints": constraints}


def prefer(weight: int, *terms: tuple[int, str, str]) -> tuple[str, int, Json]:
    """Each term is given by its weight, its label, and its operator with the values."""
    preferred = [
        {
            "weight": points,
            "preference": {"matchExpressions": [{"key": key, "operator": test.split()[0], "values": test.split()[1:]}]},
        }
        for points, key, test in terms
    ]
    return "NodeAffinity", weight, {"addedAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": preferred}}


def pool(weight: int, *sizes: int) -> tuple[str, int, Json]:
    """Prefers the first nodes, in a step for each size. That needs an operator who knows the load in advance."""
    return prefer(weight, *((10, "index", f"Lt {size}") for size in sizes))


def tuned(*plugins: tuple[str, int, Json], balanced: int = 0, pod_affinity: int = 0) -> Json:
    """Without a weight for pod affinity, the rival ignores soft anti-affinity."""
    return stock(*plugins, balance(balanced, "cpu", GPU), ("InterPodAffinity", pod_affinity, {}))


ALL = {"cpu": 1, "memory": 1, GPU: 10}
SMALL_FIRST = (fit(1, {"cpu": 1, GPU: 10}), balance(2, "cpu", GPU),
               prefer(2, (100, COUNT, "DoesNotExist"), (60, COUNT, "In 1 2"), (30, COUNT, "In 3 4")))
RIVALS = {
    "default": DEFAULT,
    **{f"MostAllocated, weight {weight}": stock(fit(weight, ALL)) for weight in (1, 2, 5, 20)},
    "no spreading": stock(fit(10, ALL), balance(0), spread(2)),
    "no spreading, balanced": stock(fit(1, ALL), spread(2)),
    "zones only": stock(fit(1, ALL), spread(2, DOMAIN)),
    "zones only, weight 2": stock(fit(2, ALL), spread(2, DOMAIN)),
    "zones only, weight 4": stock(fit(4, ALL), spread(2, DOMAIN)),
    "balance-gpus": stock(
        fit(7, ALL), balance(7, "cpu", GPU), prefer(7, (100, COUNT, "DoesNotExist")), spread(7, DOMAIN)
    ),
    "small nodes first": stock(*SMALL_FIRST, spread(2)),
    "small nodes first, zones only": stock(*SMALL_FIRST, spread(2, DOMAIN)),
    "balanced GPUs": stock(fit(1, {GPU: 1}), balance(50, "cpu", GPU)),
    "balanced GPUs, small nodes first": stock(
        fit(1, {GPU: 1}), balance(20, "cpu", GPU), prefer(2, (100, COUNT, "NotIn 4 8"))
    ),
    "balanced GPUs and memory": stock(
        fit(1, {GPU: 1}),
        balance(5, "cpu", "memory", GPU),
        prefer(2, (100, COUNT, "DoesNotExist"), (30, COUNT, "In 1"), (100, COUNT, "In 2")),
    ),
    "preferred models": stock(
        fit(1, {"cpu": 3, "memory": 1}, {0: 2, 50: 10, 88: 2, 100: 3}),
        balance(100, "cpu", GPU),
        prefer(
            20,
            (60, COUNT, "DoesNotExist"),
            (60, COUNT, "In 1"),
            (60, MODEL, "DoesNotExist"),
            (10, MODEL, "In m1 m2 m7"),
        ),
    ),
}

SAFE, LESS_SAFE = "stock, safe", "stock, less safe"
SAFE_POOL, LESS_SAFE_POOL = "stock, safe, sized pool", "stock, less safe, sized pool"
# This rival spreads over zones, and avoids one zone almost as strongly. A replica in that zone is therefore alone on
# its node, so a ReplicaSet that scales in deletes it last.
OTHER_ZONES = (100, ZONE, "NotIn 2")
SPARING_A_ZONE = tuned(fit(3, ALL), skew(100, {ZONE: 1}), prefer(95, OTHER_ZONES))
# For each cluster, the configurations with the fewest nodes that the searches of README.md found.
# The percentages of workloads with all replicas, a majority or a quorum on one node had to be at most 0.1, 1.5 and 0.5
# for a safe rival, and at most 1, 3 and 3 for a less safe one.
TUNED = {
    GPU_18: {
        SAFE: SPARING_A_ZONE,
        SAFE_POOL: tuned(fit(60, ALL, {13: 1, 25: 6, 37: 9, 62: 10, 100: 9}), skew(1000, {ZONE: 1}),
                         prefer(954, *[OTHER_ZONES] * 3, *((1, "index", f"Lt {size}") for size in (6, 9, 12, 15)))),
        LESS_SAFE: tuned(fit(8, ALL, {0: 1, 13: 1, 25: 7, 100: 10}), skew(10, {ZONE: 1})),
        LESS_SAFE_POOL: tuned(fit(25, ALL, {0: 1, 13: 2, 25: 7, 38: 10, 50: 8, 75: 9, 100: 10}),
                              skew(45, {ZONE: 2, DOMAIN: 1, "third": 1, HOST: 1}), pool(37, *range(6, 18))),
    },
    CPU_20: {
        SAFE: tuned(fit(49, ALL), skew(48, {"first-third": 1, HOST: 1})),
        SAFE_POOL: tuned(fit(28, ALL, {0: 2, 5: 1, 20: 9, 100: 9}), skew(34, {"first-third": 2, HOST: 1}),
                         pool(74, 11), pod_affinity=12),
        LESS_SAFE: tuned(fit(8, ALL), skew(10, {"third": 1})),
        LESS_SAFE_POOL: tuned(fit(2, ALL, {0: 1, 13: 1, 25: 7, 100: 10}), skew(10, {"third": 1, HOST: 3}),
                              pool(20, 9, 10, 11, 12), balanced=5, pod_affinity=3),
    },
    CPU_60: {
        SAFE: SPARING_A_ZONE,
        SAFE_POOL: tuned(fit(43, ALL, {0: 1, 13: 1, 30: 9, 100: 8}), skew(50, {"quarter": 1, HOST: 1}),
                         pool(46, 22, 31, 40, 49)),
        LESS_SAFE: tuned(fit(7, ALL), skew(10, {ZONE: 1}), balanced=5),
        LESS_SAFE_POOL: tuned(fit(12, ALL), skew(10, {"quarter": 2, HOST: 2}),
                              pool(40, 26, 29, 32, 35), pod_affinity=1),
    },
}
