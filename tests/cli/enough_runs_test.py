# SPDX-License-Identifier: Apache-2.0
"""A forecast ends early only if its harm shows in every run and its numbers are steady.
"""
import json
import unittest

from small_cluster import node, pod, run, said

ZONE = "topology.kubernetes.io/zone"
PACK = ["compare", "default", "pack-nodes", "--remove-nodes", "a"]


def cluster(cpu):
    """2,000 pods on 20 nodes in two zones."""
    nodes = [node(f"n{i}", {ZONE: "ab"[i % 2]}, {"cpu": cpu, "memory": "300Gi", "pods": "300"}) for i in range(20)]
    return nodes + [pod(f"app{i % 7}-{i}", f"n{i % 20}") for i in range(2000)]


FULL, ROOMY = cluster("150"), cluster("200")


def runs(items, *words):
    return json.loads(said(items, "simulate", "--remove-nodes", "a", *words, "-o", "json"))["forecast"]["runs"]


class EnoughRuns(unittest.TestCase):
    def test_the_same_harm_in_three_runs_is_enough(self):
        self.assertEqual(runs(FULL), 3)
        self.assertIn(
            "--runs 101 may give wider ranges", said(FULL, "simulate", "--remove-nodes", "a", "-owide")
        )
        self.assertEqual(said(FULL, *PACK), said(FULL, *PACK, "--orders", "3"))

    def test_runs_without_harm_are_never_enough(self):
        self.assertEqual(runs(ROOMY), 101)

    def test_orders_and_conditions_get_all_runs(self):
        self.assertEqual(runs(FULL, "--orders", "7"), 7)
        self.assertEqual(runs(FULL, "--fail-on", "podsLost > 500"), 101)

    def test_merged_shards_end_as_one_command_does(self):
        parts = "".join(run(FULL, *PACK, "--shard", f"{i}/50").stdout for i in range(2))
        self.assertEqual(parts.count('"order"'), 10)
        self.assertEqual(said(FULL, *PACK, "--merge", "parts", parts=parts), said(FULL, *PACK))
