#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Small clusters that are meant to break the replica rule of pack-gpus, each with its right outcome.

The situations shaped the rule, so they guard against regressions and are no fair comparison.
Run as a script, this prints the outcomes of all our policies and of the default.
"""
import collections
import sys
import unittest
from collections.abc import Callable, Sequence
from typing import NamedTuple

from launcher import ROOT, built

sys.path.insert(0, str(ROOT / "bench"))
from packing import rivals, runs
from packing.workloads import ZONE, Script, Size, size

ORDERS_OF_TIES = 12
ROLL = "roll"


class Node(NamedTuple):
    size: Size
    zone: int
    label: str
    model: str


def nodes(count: int, cores: int = 16, gpus: int = 0, zone: int = 0, label: str = "", model: str = "m1") -> list[Node]:
    return [Node(size(cores, 4 * cores, gpus), zone, label, model)] * count


def zoned(count: int, cores: int = 16, gpus: int = 0, zones: int = 3, label: str = "") -> list[Node]:
    """The zones take turns."""
    return [node._replace(zone=i % zones) for i, node in enumerate(nodes(count, cores, gpus, label=label))]


class App(NamedTuple):
    """The workload whose placement is judged. bench/packing/script.hpp lists the traits and the nodes' labels."""

    steps: int | list[int | str]  # numbers of replicas, and ROLL
    traits: str = ""
    kind: str = "ReplicaSet"
    cores: float = 1
    gpus: int = 0
    starts_on: Sequence[int] = ()


class Running(NamedTuple):
    """Other pods, which are on these nodes before the app comes."""

    on: Sequence[int]
    cores: float = 4
    gpus: int = 0
    kind: str = "Job"
    model: str = ""
    ends: bool = False  # after the app has come


class Jobs(NamedTuple):
    """Pods that come last, and must find room."""

    pods: int
    cores: float = 30
    gpus: int = 4
    model: str = ""


class Placement:
    """Where the app's replicas are at the end, and how many pods of any workload are Pending."""

    def __init__(self, cluster: list[Node], pods: list[tuple[int, int]], app: int) -> None:
        self.pending = sum(node == runs.PENDING for _, node in pods)
        self.by_node = collections.Counter(node for workload, node in pods if workload == app and node != runs.PENDING)
        by_zone = collections.Counter(cluster[node].zone for node in self.by_node.elements())
        self.nodes, self.most_on_node = len(self.by_node), max(self.by_node.values(), default=0)
        self.zones, self.most_in_zone = len(by_zone), max(by_zone.values(), default=0)

    def on_first(self, count: int) -> int:
        return sum(self.by_node[node] for node in range(count))

    def __str__(self) -> str:
        counts = "+".join(str(count) for _, count in self.by_node.most_common())
        return f"{counts}, zones: {self.zones}, Pending: {self.pending}"


class Situation(NamedTuple):
    name: str
    cluster: list[Node]
    app: App
    is_right: Callable[[Placement], bool] = lambda _: True  # Besides, no pod may be Pending.
    before: Sequence[Running] = ()
    then: Jobs | None = None

    def script(self) -> Script:
        script = Script([])

        def add_workload(pods: App | Running | Jobs, kind: str, model: str = "", traits: str = "") -> int:
            request = size(pods.cores, 2 * pods.cores, pods.gpus)
            return script.workload(request, kind, model, len(script.workloads), traits.split())

        for node in self.cluster:
            script.node(node.size, node.model, {ZONE: node.zone, **({node.label: "true"} if node.label else {})})
        for running in self.before:
            workload = add_workload(running, running.kind, running.model)
            for number in running.on:
                script.add("put", workload, number)
        app = add_workload(self.app, self.app.kind, traits=self.app.traits)
        for number in self.app.starts_on:
            script.add("put", app, number)
        for step in self.app.steps if isinstance(self.app.steps, list) else [self.app.steps]:
            script.add(*(("roll", app, 0) if step == ROLL else ("scale", app, step)))
        for workload, running in enumerate(self.before):
            if running.ends:
                script.add("scale", workload, 0)
        if self.then:
            script.add("scale", add_workload(self.then, "Job", self.then.model), self.then.pods)
        return script

    def wrong_placement(self, config: runs.Config) -> Placement | None:
        """Returns None if the outcome is right for all orders of ties."""
        for pods in runs.placements(built("packing_replay", "packing_replay"), self.script(), config, ORDERS_OF_TIES):
            placement = Placement(self.cluster, pods, app=len(self.before))
            if placement.pending or not self.is_right(placement):
                return placement
        return None


SITUATIONS = [
    # Quorums and majorities
    Situation("quorum of 3", zoned(6), App(3, kind="StatefulSet"), before=[Running(range(6))],
              is_right=lambda p: p.most_on_node == 1 and p.most_in_zone == 1),
    Situation("quorum of 5", zoned(6), App(5, kind="StatefulSet"), before=[Running(range(6))],
              is_right=lambda p: p.most_on_node <= 2 and p.most_in_zone == 2),
    Situation("two zones, StatefulSet", zoned(8, zones=2), App(6, kind="StatefulSet"),
              is_right=lambda p: p.most_in_zone == 3 and p.most_on_node <= 2),
    Situation("two nodes", nodes(2), App(8), is_right=lambda p: p.most_on_node == 4),
    Situation("two nodes, StatefulSet", nodes(2), App(6, kind="StatefulSet"), is_right=lambda p: p.most_on_node == 3),
    Situation("zonal volumes, all in one zone", zoned(9), App([ROLL], kind="StatefulSet", starts_on=[0, 0, 0]),
              is_right=lambda p: p.most_on_node == 1),
    Situation("zonal volumes, third zone empty", zoned(9), App([3, ROLL], "anti-affinity", kind="StatefulSet"),
              before=[Running([0, 1, 3, 4])], is_right=lambda p: p.zones == 3),
    Situation("six brokers, no wish", zoned(9), App(6, kind="StatefulSet"), is_right=lambda p: p.most_on_node == 1),
    Situation("only the new node has room", zoned(4), App(4), before=[Running([0, 1, 2], cores=16)],
              is_right=lambda p: p.nodes == 1),
    Situation("StatefulSet, zones with only GPUs",
              nodes(3, cores=32) + nodes(1, cores=32, gpus=4, zone=1) + nodes(1, cores=32, gpus=4, zone=2),
              App(3, kind="StatefulSet"), is_right=lambda p: p.zones == 3),

    # Scale-in
    Situation("scale 2-5-2", zoned(9), App([2, 5, 2]), is_right=lambda p: p.nodes > 1),
    Situation("scale 2-7-2", zoned(9), App([2, 7, 2]), is_right=lambda p: p.nodes > 1),
    Situation("scale 2-9-2", zoned(9), App([2, 9, 2]), is_right=lambda p: p.nodes > 1),
    Situation("scale 3-7-3", zoned(9), App([3, 7, 3]), is_right=lambda p: p.nodes > 1),
    Situation("scale 8-2, three fit a node", nodes(9), App([8, 2], cores=5), is_right=lambda p: p.nodes > 1),
    Situation("scale 11-2", zoned(9), App([11, ROLL, 2], cores=4), is_right=lambda p: p.nodes > 1),
    Situation("two CPU nodes, scale 5-2", nodes(2, cores=32) + nodes(3, cores=32, gpus=4), App([5, 2]),
              is_right=lambda p: p.nodes == 2),

    # Which pods are replicas
    Situation("Service per pod", zoned(6), App(4, "service-per-pod", kind="StatefulSet"),
              is_right=lambda p: p.most_on_node == 1),
    Situation("ReplicaSet seen late", zoned(6), App(4, "owner-unseen"), is_right=lambda p: p.most_on_node <= 2),
    Situation("Job with a Service", zoned(6, cores=96, gpus=8), App(8, "service", kind="Job", cores=8, gpus=1),
              is_right=lambda p: p.nodes == 1),
    Situation("LeaderWorkerSet group", zoned(6, cores=96, gpus=8),
              App(4, "service group-member", kind="StatefulSet", cores=8, gpus=2), is_right=lambda p: p.nodes == 1),
    Situation("a Deployment each, anti-affinity", zoned(6), App(3, "owner-per-pod anti-affinity"),
              before=[Running([0])], is_right=lambda p: p.most_on_node == 1),
    Situation("a Deployment each, anti-affinity, one CPU node", nodes(1, cores=32) + nodes(3, cores=32, gpus=4),
              App(3, "owner-per-pod anti-affinity"), is_right=lambda p: p.most_on_node == 1),
    Situation("a StatefulSet each, soft spread", zoned(6),
              App(3, "owner-per-pod spreads-by-zone spreads-by-host", kind="StatefulSet"), before=[Running([0])],
              is_right=lambda p: p.most_in_zone == 1),
    Situation("a Deployment each, no wish", zoned(6), App(3, "owner-per-pod service"),
              is_right=lambda p: p.most_on_node == 1),
    Situation("Strimzi, Service per pod", zoned(6), App(3, "service service-per-pod", kind="StrimziPodSet"),
              before=[Running([0, 1, 3, 4])], is_right=lambda p: p.most_in_zone == 1),
    Situation("CloudNativePG, anti-affinity", zoned(6), App(3, "anti-affinity service", kind="Cluster"),
              before=[Running([0, 1, 3, 4])], is_right=lambda p: p.most_in_zone == 1),
    Situation("bare pods behind a Service", zoned(6), App(4, "service", kind="none"),
              is_right=lambda p: p.most_on_node <= 2),
    Situation("Spark executors", zoned(6), App(8, "runs-to-completion", kind="Pod"), is_right=lambda p: p.nodes == 1),
    Situation("PyTorchJob", zoned(6, cores=96, gpus=8),
              App(8, "runs-to-completion service-per-pod", kind="PyTorchJob", cores=8, gpus=1),
              is_right=lambda p: p.nodes == 1),
    Situation("Ray workers", zoned(6, cores=96, gpus=8), App(8, kind="RayCluster", cores=8, gpus=1),
              is_right=lambda p: p.nodes == 1),
    Situation("training in a plain StatefulSet", zoned(6, cores=96, gpus=8),
              App(8, "service", kind="StatefulSet", cores=8, gpus=1), is_right=lambda p: p.nodes == 1),
    Situation("training in a StatefulSet with pod affinity", zoned(6, cores=96, gpus=8),
              App(8, "service self-affinity", kind="StatefulSet", cores=8, gpus=1), is_right=lambda p: p.nodes == 1),
    Situation("load-test Job, anti-affinity", zoned(6), App(4, "anti-affinity", kind="Job"), before=[Running([0])],
              is_right=lambda p: p.most_on_node == 1),

    # The wishes of pods, and soft taints
    Situation("own constraint, one zone", nodes(6), App(4, "spreads-by-zone"), is_right=lambda p: p.most_on_node <= 2),
    Situation("spot pool preferred", nodes(2, label="preferred") + zoned(6), App(8, "prefers-nodes"),
              is_right=lambda p: p.on_first(2) == 8 and p.most_on_node == 4),
    Situation("one spot node preferred", nodes(1, label="preferred") + zoned(5), App(4, "prefers-nodes"),
              is_right=lambda p: p.on_first(1) == 3),
    Situation("spot preferred, anti-affinity", zoned(9, label="preferred") + zoned(3),
              App(9, "prefers-nodes anti-affinity"), before=[Running([9, 10, 11])],
              is_right=lambda p: p.on_first(9) == 9 and p.nodes <= 4),
    Situation("StatefulSet prefers one zone", nodes(3, label="preferred") + zoned(6),
              App(3, "prefers-nodes", kind="StatefulSet"),
              is_right=lambda p: p.on_first(3) == 3 and p.most_on_node == 1),
    Situation("deletion candidates", nodes(2) + zoned(4, label="soft-taint"), App(6, "anti-affinity"),
              before=[Running(range(2, 6))], is_right=lambda p: p.on_first(2) == 6 and p.most_on_node == 3),
    Situation("all but one are deletion candidates", nodes(1) + nodes(5, label="soft-taint"), App(4),
              is_right=lambda p: p.on_first(1) == 3),
    Situation("prefers GPU nodes", nodes(3, cores=32, gpus=4, label="preferred") + nodes(3, cores=32),
              App(4, "prefers-nodes"), is_right=lambda p: p.on_first(3) == 4),
    Situation("beside a GPU pod", nodes(3, cores=32, gpus=4) + nodes(3, cores=32), App(2, "prefers-neighbour"),
              before=[Running([0, 1], cores=8, gpus=1)], is_right=lambda p: p.on_first(2) == 2 and p.most_on_node == 1),
    Situation("near its database's zone", zoned(9), App(6, "prefers-neighbour-zone"), before=[Running([0])],
              is_right=lambda p: p.zones == 1 and p.most_on_node <= 3),
    Situation("replicas ask to share a node", zoned(6), App(3, "self-affinity"), is_right=lambda p: p.nodes == 1),
    Situation("avoids a noisy neighbour", zoned(6), App(4, "anti-affinity avoids-neighbour"),
              before=[Running([0, 1, 2])], is_right=lambda p: p.on_first(3) == 0),
    Situation("asks for zones, third empty", zoned(9), App(6, "spreads-by-zone"), before=[Running([0, 1, 3, 4])],
              is_right=lambda p: p.most_in_zone == 2),
    Situation("asks for zones and hosts", zoned(9), App(3, "spreads-by-zone spreads-by-host"),
              before=[Running([0, 1, 3, 4])], is_right=lambda p: p.most_in_zone == 1),
    Situation("six brokers, anti-affinity", zoned(9), App(6, "anti-affinity", kind="StatefulSet"),
              is_right=lambda p: p.most_on_node == 1),
    Situation("one spot node, anti-affinity", nodes(1, label="preferred") + zoned(5),
              App(6, "prefers-nodes anti-affinity"), before=[Running(range(6))],
              is_right=lambda p: p.most_on_node <= 3),
    Situation("spot in one zone, asks for zones", nodes(3, label="preferred") + zoned(6),
              App(6, "prefers-nodes spreads-by-zone spreads-by-host"), before=[Running(range(9))],
              is_right=lambda p: p.zones > 1),
    Situation("one CPU node, anti-affinity", nodes(1, cores=64) + nodes(4, cores=32, gpus=4), App(6, "anti-affinity"),
              is_right=lambda p: p.most_on_node <= 3),
    Situation("asks for zones, one has only GPUs", nodes(3, cores=32) + nodes(2, cores=32, gpus=4, zone=1),
              App(4, "spreads-by-zone spreads-by-host"), is_right=lambda p: p.most_in_zone == 2),

    # Room for GPU pods and large pods
    Situation("anti-affinity, DaemonSets", zoned(9, cores=96, gpus=8),
              App([9, ROLL], "anti-affinity", cores=8, gpus=1),
              before=[Running(range(9), cores=0.2, kind="DaemonSet")], then=Jobs(3, cores=64, gpus=8),
              is_right=lambda p: 1 < p.nodes <= 4),
    Situation("anti-affinity beside GPU nodes", nodes(3, cores=32) + nodes(4, cores=32, gpus=4),
              App([8, ROLL], "anti-affinity", cores=4), then=Jobs(4), is_right=lambda p: p.nodes == 3),
    Situation("last GPU", nodes(3, cores=64) + nodes(3, cores=64, gpus=8), App(6, cores=4),
              before=[Running([3, 4, 5], cores=56, gpus=7)], then=Jobs(3, cores=8, gpus=1),
              is_right=lambda p: p.nodes > 1),
    Situation("a zone has only GPU nodes", nodes(3, cores=32) + nodes(2, cores=32, gpus=4, zone=1), App(8, cores=4),
              then=Jobs(2), is_right=lambda p: p.nodes > 1),
    Situation("one CPU node", nodes(1, cores=64) + nodes(4, gpus=1), App(12, cores=4), then=Jobs(4, cores=12, gpus=1),
              is_right=lambda p: p.nodes > 1),
    Situation("two CPU nodes", nodes(2, cores=32) + nodes(3, cores=32, gpus=4), App(9), then=Jobs(3),
              is_right=lambda p: p.on_first(2) == 9 and p.most_on_node == 5),
    Situation("all nodes have GPUs", zoned(6, cores=32, gpus=4), App(6), before=[Running([0, 1, 2], cores=8, gpus=2)],
              then=Jobs(3, cores=32), is_right=lambda p: p.most_on_node <= 3),
    Situation("all have GPUs, one has none free", zoned(6, cores=32, gpus=4), App(8),
              before=[Running([0], cores=8, gpus=4), Running([1, 2], cores=8, gpus=2)], then=Jobs(3, cores=32),
              is_right=lambda p: p.most_on_node <= 4),
    Situation("CPU nodes are deletion candidates", nodes(3, label="soft-taint") + nodes(3, cores=32, gpus=4),
              App(4, cores=4), then=Jobs(3)),
    Situation("new node for a large pod", zoned(4), App(6, "anti-affinity"),
              before=[Running(range(4), cores=0.2, kind="DaemonSet"), Running([0, 1, 2], cores=8)],
              then=Jobs(1, cores=15, gpus=0), is_right=lambda p: p.most_on_node <= 3),
    Situation("new node for a large pod, two nodes in use", zoned(3), App(3), before=[Running([0, 1], cores=8)],
              then=Jobs(1, cores=16, gpus=0)),
    Situation("24 replicas fill three nodes", zoned(4, cores=96, gpus=8), App(24, cores=8, gpus=1),
              then=Jobs(1, cores=64, gpus=8)),
    Situation("GPU pods need more than a share", nodes(3, cores=64) + nodes(3, cores=64, gpus=8), App(9, cores=4),
              before=[Running([3, 4, 5], cores=40, gpus=7)], then=Jobs(3, cores=20, gpus=1)),
    Situation("GPU job ends beside replicas", nodes(3, cores=32) + nodes(1, cores=32, gpus=4, zone=1), App(6),
              before=[Running([3], cores=8, gpus=4, ends=True)], then=Jobs(1, cores=32)),
    Situation("spare cores on full GPU nodes", zoned(3, cores=32, gpus=4) + zoned(3), App(6),
              before=[Running([0, 1, 2], cores=8, gpus=4)], then=Jobs(3, cores=16, gpus=0)),
    Situation("last GPU, all nodes have GPUs", nodes(5, cores=64, gpus=8), App(6, cores=4),
              before=[Running([0, 1], cores=32, gpus=8), Running([2, 3, 4], cores=56, gpus=7)],
              then=Jobs(3, cores=8, gpus=1)),
    Situation("a zone has only a rare model",
              nodes(3, cores=32, gpus=4, model="common") + nodes(2, cores=32, gpus=4, model="rare", zone=1),
              App(4, cores=4, gpus=1), before=[Running([3], cores=30, gpus=4, model="rare")],
              then=Jobs(1, model="rare")),
]

# The rule accepts these wrong outcomes as the price of the right ones.
KNOWN_LOSSES = {
    "spot preferred, anti-affinity": "With preferred node affinity, the wish to spread counts in full.",
    "CPU nodes are deletion candidates": "Soft taints count before the avoidance of GPU nodes.",
    "six brokers, no wish": "A node may have any minority.",
    "a Deployment each, no wish": "Pods with different controllers are not replicas of each other.",
    "training in a plain StatefulSet": "Nothing tells the workers from the members of a quorum.",
    "new node for a large pod, two nodes in use": "The third replica takes the new node, to avoid a majority.",
    "24 replicas fill three nodes": "One replica stays alone on a fourth node.",
    "last GPU, all nodes have GPUs": "The replica that stays alone takes the cores that a last GPU needs.",
    "two CPU nodes, scale 5-2": "No replica stays alone, because that would take a GPU node.",
    "a zone has only a rare model": "The limit for zones counts before the scarcity of a model.",
}


class Situations(unittest.TestCase):
    def test_pack_gpus_has_exactly_the_known_losses(self) -> None:
        for situation in SITUATIONS:
            with self.subTest(situation.name):
                wrong = situation.wrong_placement(runs.OURS["pack-gpus"])
                if situation.name in KNOWN_LOSSES:
                    self.assertTrue(wrong, "the outcome is right, so remove it from KNOWN_LOSSES and from the manual")
                elif wrong:
                    self.fail(f"the replicas by node are {wrong}")

    def test_at_least_sixty_are_right(self) -> None:
        names = {situation.name for situation in SITUATIONS}
        self.assertEqual(len(names), len(SITUATIONS))
        self.assertLessEqual(set(KNOWN_LOSSES), names)
        self.assertGreaterEqual(len(names) - len(KNOWN_LOSSES), 60)


def print_table() -> None:
    for name, config in {**runs.OURS, "default": rivals.DEFAULT}.items():
        losses = [f"  {each.name}: {wrong}" for each in SITUATIONS if (wrong := each.wrong_placement(config))]
        print(f"{name}: {len(SITUATIONS) - len(losses)} of {len(SITUATIONS)} are right", *losses, sep="\n")


if __name__ == "__main__":
    print_table()
