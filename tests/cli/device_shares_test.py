# SPDX-License-Identifier: Apache-2.0
"""Devices that several claims share, in all commands. Usage: device_shares_test.py BIN"""
import unittest

from devices_test import (
    RESOURCE,
    causes,
    cluster,
    drained,
    gpu_class,
    gpus,
    holder,
    share_holder,
    shared,
    wants,
    wants_share,
)
from small_cluster import document, pod, said


class Shares(unittest.TestCase):
    @staticmethod
    def scored(items, name="new-1", policy="pack-gpus"):
        """By node: what is used of the GPUs, and what the pod adds."""
        candidates = document(items, "explain", name, "-c", policy)["candidates"]
        return {
            each["node"]: next(
                (part["used"]["quantity"], part["podRequest"]["quantity"])
                for part in each["resources"]
                if part["name"] == RESOURCE
            )
            for each in candidates
            if each["node"] != "c"
        }

    def test_capacity(self):
        held = share_holder("train-0", "a", 0, "15Gi")
        for spec, each, expected in (
            (wants_share("10Gi"), shared(), 14),
            (wants(), shared(), 3),
            (wants_share("20Gi", 2), shared(), 3),
            (wants_share("11Gi"), shared(requestPolicy={"default": "5Gi", "validValues": ["5Gi", "20Gi"]}), 7),
        ):
            self.assertRegex(
                said(cluster(spec, *held, each=each), "capacity", "new-1", "--assume-complete"), f"^{expected} more"
            )

    def test_too_little_is_left(self):
        items = cluster(
            wants_share("20Gi"),
            *share_holder("train-0", "a", 0, "30Gi"),
            *share_holder("train-1", "a", 1, "25Gi"),
            b=0,
            each=shared(),
        )
        self.assertEqual(
            causes(items)["a"],
            "2 match, 2 are in use by team/train-0 and team/train-1 (memory: 15Gi left, 20Gi requested), 1 is needed",
        )
        self.assertIn("Request less memory in r", said(items, "explain", "new-1"))
        self.assertNotIn("Not sure", said(items, "explain", "new-1", "--assume-complete"))

    def test_admin_access_needs_no_capacity_from_138_on(self):
        items = cluster(wants(adminAccess=True), *share_holder("train-0", "a", 0, "1Gi"), a=1, b=0, each=shared())
        self.assertEqual(
            [document(items, "explain", "new-1", "--semantics", f"k8s-{each}")["node"] for each in ("1.37", "1.38")],
            [None, "a"],
        )

    def test_drain(self):
        for memory, expected in (("20Gi", True), ("21Gi", False)):
            items = cluster(
                wants(),
                *share_holder("train-0", "a", 0, "20Gi"),
                *share_holder("other-0", "b", 0, memory),
                b=1,
                each=shared(),
            )
            del items[7]
            self.assertEqual(drained(items), expected)

    def test_parts_in_scores(self):
        """plugins/internal/devices/shares_test.go expects the same parts of the scheduler."""
        values = {"requestPolicy": {"default": "10Gi", "validValues": ["10Gi", "20Gi"]}}
        steps = {"requestPolicy": {"default": "4Gi", "validRange": {"min": "4Gi", "step": "8Gi", "max": "20Gi"}}}
        for policy, requests, part in (
            ({}, {}, "1"),
            ({}, {"memory": "1G"}, "24m"),
            ({}, {"memory": "0"}, "1m"),
            (values, {}, "250m"),
            ({}, {"memory": "10Gi", "cores": "60"}, "600m"),
            (values, {"memory": "11Gi"}, "500m"),
            (steps, {"memory": "1Gi"}, "100m"),
            (steps, {"memory": "5Gi"}, "300m"),
        ):
            self.assertEqual(
                self.scored(cluster(wants(capacity={"requests": requests}), each=shared(**policy)))["a"], ("0", part)
            )

    def test_a_part_depends_on_the_node(self):
        items = cluster(wants_share("10Gi"), *share_holder("train-0", "a", 1, "20Gi"), each=shared())
        items[5] = gpus("b", 2, shared("80Gi"))
        self.assertEqual(self.scored(items), {"a": ("500m", "250m"), "b": ("0", "125m")})
        self.assertRegex(
            said(items, "explain", "new-1", "-c", "pack-gpus", "-o", "wide"), f"{RESOURCE} 0.5 - 0.25 0.75 2 37%"
        )
        self.assertIn(
            f"{RESOURCE},0.5,0,0.25,0.75,2,37,", said(items, "explain", "new-1", "-c", "pack-gpus", "-o", "csv")
        )

    def test_nodes_and_measures(self):
        items = cluster(
            wants_share("10Gi"),
            *share_holder("train-0", "a", 1, "20Gi"),
            *share_holder("train-1", "b", 0, "30Gi"),
            each=shared(),
        )
        items[3] = gpu_class(extendedResourceName=RESOURCE)
        self.assertRegex(
            said(items, "nodes", "--assume-complete"), r"^NODE .* GPU a .* 0.5/2 b .* 0.75/2 c .* - TOTAL .* 1.25/4$"
        )
        total = document(items, "nodes")["total"]["resources"][RESOURCE]
        self.assertEqual(
            (total["requested"], total["free"]), ({"value": 2, "quantity": "1250m"}, {"value": 2, "quantity": "2750m"})
        )
        self.assertRegex(
            said(items, "simulate", "--assume-complete", "-owide"), f"{RESOURCE} requested on used nodes 31.2% 37.5%"
        )

    def test_a_share_of_nothing_is_a_device_in_use(self):
        items = cluster(wants(), *share_holder("train-0", "a", 1, "0"), each=shared())
        items[3] = gpu_class(extendedResourceName=RESOURCE)
        self.assertRegex(said(items, "nodes", "--assume-complete"), r" a .* 1/2 b .* 0/2 c ")

    def test_whole_requests_score_as_without_shares(self):
        for policy in ("pack-gpus", "pack-gpus-spread-cpu"):
            whole, with_shares = ([cluster(wants(2), *more, pod("web-1"), a=8, b=4, each=each) for more, each in (
                (holder("train-0", "a", [0]), lambda i: {}), (share_holder("train-0", "a", 0, "40Gi"), shared()))])
            for name in ("new-1", "web-1"):
                self.assertEqual(
                    *(
                        [each.get("score") for each in document(items, "explain", name, "-c", policy)["nodes"]]
                        for items in (whole, with_shares)
                    )
                )
