#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Repeats a part of the runs behind the tables in docs/results.md."""
import pathlib
import re
import sys
import unittest

from launcher import main, program
from small_cluster import document

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "bench"))
import policies
import public_data
from packing import workloads

GPU = "alibabacloud.com/gpu-milli"
PAGE = (ROOT / "docs/results.md").read_text()


def measure(workload, seeds=workloads.REPORTED_SEEDS):
    return policies.measure(program().parents[1] / "packing_replay", workload, seeds)


def sample(name, step):
    heading, *rows = public_data.read_text(f"openb/openb_{name}.csv").splitlines(keepends=True)
    return heading + "".join(rows[::step])


class Deployments(unittest.TestCase):
    def test_the_published_rows_of_small_clusters(self):
        for name in "inference, 16 nodes", "inference, 18 nodes in 3 zones", "services, 20 nodes":
            outcomes = measure(workloads.DEPLOYMENTS[name])
            self.assertIn(policies.deployment_row(name, outcomes) + "\n", PAGE)
            self.assertEqual(list(policies.deployment_misses(name, outcomes)), [])
            self.assertTrue(list(policies.deployment_misses(name, {**outcomes, "pack-gpus": outcomes["pack-gpus-0.2"]})))

    def test_the_readme_repeats_a_published_row(self):
        rows = re.findall(r"\| ([0-9.]+) \| ([0-9.]+) \| ([0-9.]+) % \|", (ROOT / "README.md").read_text().replace("*", ""))
        self.assertEqual(len(rows), 4)
        for cells in rows:
            self.assertRegex(PAGE, "inference, 18 nodes in 3 zones .* " + " / ".join(cells))


@unittest.skipIf(public_data.folder() is None, f"TIGHTFIT_DATA is not set; {public_data.HELP}")
class PublicTraces(unittest.TestCase):
    def test_simulate_places_a_sample_of_openb(self):
        tables = {"nodes.csv": sample("node_list_gpu_node", 6), "pods.csv": sample("pod_list_default", 16)}
        answer = document([], "simulate", "-f", "nodes.csv", "-f", "pods.csv", "--assume-complete", **tables)
        self.assertEqual(answer["then"], {
            "nodesUsed": 199, "nodesEmpty": 4, "podsPlaced": 509, "podsWaiting": 1, "podsLost": 0, "podsMoved": 0,
            "requested": {"cpu": 30.6, "memory": 22.8, GPU: 38.8}, "stranded": {"cpu": 20.5, "memory": 25, GPU: 2.4},
            "largestPod": {"cpu": {"value": 84100, "quantity": "84100m"}, "memory": {"value": 312437899264, "quantity": "297964Mi"}}})
        self.assertEqual(answer["fill"], {"not used": 4, "0-20%": 23, "20-40%": 156, "40-60%": 15, "60-80%": 4, "80-100%": 1})
        self.assertEqual(answer["ties"], {"pods": 403, "median": 4, "most": 78})

    def test_pack_gpus_beats_the_default(self):
        for name in "OpenB, models required", "Philly":
            outcomes = measure(workloads.FULL_CLUSTERS[name], workloads.REPORTED_SEEDS[:1])
            self.assertGreaterEqual(outcomes["pack-gpus"].gpu_percent, outcomes["default"].gpu_percent + 3, name)


if __name__ == "__main__":
    main()
