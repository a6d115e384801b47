# SPDX-License-Identifier: Apache-2.0
"""A profile that asks for the native cycle in its pluginConfig."""
import unittest

from small_cluster import document, node, pod, run

# The fullest node is beyond the sample of the first pod.
CLUSTER = [*(node(f"n-{i:03}") for i in range(300)), pod("old-1", on="n-299", cpu="2"), pod("new-1")]


def config(entry):
    return f"""apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- pluginConfig:
  - {{name: NodeResourcesFit, args: {{scoringStrategy: {{type: MostAllocated}}}}}}
  - {{name: TightFitCycle{entry}}}
"""


def findings(entry, *words):
    done = run(CLUSTER, "validate", "c", *words, c=config(entry))
    return done.stdout + done.stderr


class NativeCycle(unittest.TestCase):
    def test_all_nodes_are_scored(self):
        for entry, is_native in [
            (", args: {mode: native}", True),
            ("", True),
            (", args: {mode: shadow}", False),
            (", args: {mode: 'off'}", False),
        ]:
            with self.subTest(entry):
                answer = document(CLUSTER, "explain", "team/new-1", "--assume-complete", "-c", "c", c=config(entry))
                self.assertEqual(answer["node"] == "n-299", is_native)
                self.assertEqual("sampling-defeats-packing" in findings(entry), not is_native)
                self.assertNotIn("no effect", findings(entry))

    def test_an_unknown_mode_is_named(self):
        for mode in ("nativ", "false"):
            self.assertIn("its mode must be native", findings(f", args: {{mode: {mode}}}"))

    def test_an_unknown_field_is_named(self):
        self.assertIn('"mdoe" is not the field mode, which is native', findings(", args: {mdoe: shadow}"))

    def test_kube_scheduler_has_no_such_plugin(self):
        self.assertIn('there is no plugin "TightFitCycle"', findings("", "--target", "upstream-1.37"))
