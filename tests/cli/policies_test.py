#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Repeats a part of the runs behind the tables in docs/policies.md."""
import pathlib
import re
import sys
import unittest

from small_cluster import main

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "bench"))
import policies

PAGE = (ROOT / "docs/policies.md").read_text()


def simulate(workload, config, orders):
    return policies.simulate(str(pathlib.Path(sys.argv[1], "tightfit").resolve()), workload, config, range(orders))


class Policies(unittest.TestCase):
    def test_policies_without_gpus(self):
        for line in policies.table("nodes used, Pending pods", policies.cpu_workloads(), policies.cpu_configs(),
                                   lambda workload, config: policies.cpu_cell(simulate(workload, config, 3))):
            self.assertIn(line + "\n", PAGE)

    def test_scarce_node_labels_beat_the_default(self):
        workloads, configs = policies.gpu_workloads(), policies.gpu_configs()
        for name in "gpuspec20", "gpuspec33":
            percents = []
            for row in "default", "pack-gpus + scarceNodeLabels":
                cells = re.search(rf"^\| {re.escape(row)} \| (.*) \|$", PAGE, re.MULTILINE)[1].split(" | ")
                lowest, highest = re.search(r"\[(.*) to (.*)\]", cells[list(workloads).index(name)]).groups()
                percents.append(round(simulate(workloads[name], configs[row], 1)[0].gpu_percent, 1))
                self.assertTrue(float(lowest) <= percents[-1] <= float(highest), (name, row, percents))
            self.assertGreaterEqual(percents[1], percents[0] + 3)


if __name__ == "__main__":
    main()
