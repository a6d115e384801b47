#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What simulate, compare and their forecasts share: --fail-on, and what prices count."""
import json
import unittest

from small_cluster import main, node, pod, run, workload

TYPE = "node.kubernetes.io/instance-type"
# Three nodes of 4 cores at 146 a month, two of them empty.
MOSTLY_EMPTY = [*(node(name, {TYPE: "m4"}) for name in "abc"), pod("x-0", "a"), pod("x-1", "a")]
PRICE = ("--price", "0.2")


class PriceGate(unittest.TestCase):
    def status(self, *words, **files):
        return run(MOSTLY_EMPTY, *words, *PRICE, "--assume-complete", "--fail-on", "monthlyPrice > now", **files).returncode

    def test_fails_if_more_nodes_are_used_than_now(self):
        self.assertEqual(self.status("compare", "default"), 1)
        self.assertEqual(self.status("compare", "default", "--rollouts", "1"), 1)
        self.assertEqual(self.status("simulate", "--pods", "new", new=json.dumps(workload("web", 2))), 1)

    def test_passes_if_as_many_are(self):
        self.assertEqual(self.status("compare", "MostAllocated"), 0)


if __name__ == "__main__":
    main()
