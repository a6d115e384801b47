# SPDX-License-Identifier: Apache-2.0
"""Forecasts with the plugin TightFitDeletionCost."""
import unittest

from small_cluster import document, meta, node, pod, said, workload

COST = "controller.kubernetes.io/pod-deletion-cost"
POLICY = "pack-nodes-scale-in"


def nodes(young=None, **cores):
    """Each one is a day younger than the one before."""
    made = [
        meta(node(name, has={"cpu": str(cpu)}), creationTimestamp=f"2026-11-{day + 10}T00:00:00Z")
        for day, (name, cpu) in enumerate(cores.items())
    ]
    made[-1]["metadata"]["labels"].update(young or {})
    return made


def used(items, *replicas, policy=POLICY):
    """The nodes in use after the last step."""
    trace = "time,workload,replicas\n" + "".join(f"{60 * i},team/web,{count}\n" for i, count in enumerate(replicas))
    return document(items, "simulate", "--assume-complete", "-c", policy, "--trace", "t", t=trace)["steps"][-1][
        "measures"
    ]["nodesUsed"]


def running(cost, **pods):
    notes = {} if cost is None else {COST: str(cost)}
    return [
        meta(pod(f"web-{host}{i}", host, since="2026-11-20T00:00:00Z"), annotations=notes)
        for host, count in pods.items()
        for i in range(count)
    ]


class ScaleIn(unittest.TestCase):
    def test_the_youngest_node_is_emptied(self):
        items = [*nodes(a=4, b=4, c=2), *running(None, a=4, b=4)]
        self.assertEqual(used(items, 10, 8, policy="pack-nodes"), 3)
        self.assertEqual(used(items, 10, 8), 2)

    def test_a_replica_set_without_a_deployment_deletes_its_newest_pods(self):
        pods = running(None, a=4, b=4)
        for each in pods:
            each["metadata"]["ownerReferences"][0]["name"] = "web"
        self.assertEqual(used([*nodes(a=4, b=4, c=2), *pods], 10, 8, policy="pack-nodes"), 2)

    def test_the_age_comes_from_the_creation_timestamp(self):
        for cores, want in (({"a": 4, "b": 4, "c": 2, "d": 1}, 3), ({"d": 1, "a": 4, "b": 4, "c": 2}, 4)):
            self.assertEqual(used([*nodes(**cores), *running(None, a=4, b=4)], 11, 10), want)

    def test_the_last_two_replicas_are_apart(self):
        self.assertEqual(used([*nodes(a=4, b=4), meta(workload("web", 0), uid="u")], 8, 2), 2)

    def test_a_cost_of_the_template_stays(self):
        self.assertEqual(used([*nodes(a=4, b=4, c=2), *running(0, a=4, b=4)], 10, 8), 3)
        self.assertEqual(used([*nodes(a=4, b=4, c=2), *running(None, a=4, b=4)], 10, 8), 2)

    def test_earlier_costs_of_the_plugin_are_not_the_templates(self):
        self.assertEqual(used([*nodes(a=4, b=4, c=2), *running(-50_000_000, a=4, b=4)], 10, 8), 2)

    def test_it_is_off_with_karpenter(self):
        self.assertEqual(
            used([*nodes({"karpenter.sh/nodepool": "default"}, a=4, b=4, c=2), *running(None, a=4, b=4)], 10, 8), 3
        )

    def test_the_plugin_is_no_reason_for_doubt(self):
        self.assertNotIn(
            "TightFitDeletionCost", said([*nodes(a=4), pod("p")], "simulate", "--assume-complete", "-c", POLICY)
        )
