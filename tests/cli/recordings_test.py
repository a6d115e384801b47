# SPDX-License-Identifier: Apache-2.0
"""tightfit against what the real cluster-autoscaler did: see data/cluster-autoscaler/README.md."""
import json
import pathlib
import tempfile
import unittest

import pytest
import recordings
from launcher import program

pytestmark = [pytest.mark.long, pytest.mark.huge]

# The real one calls such a node unneeded, and then cannot delete it.
NEVER_DELETED = {"MultiplePdbs", "NotEnoughPdb", "OnCompletion"}


class Recordings(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.data = pathlib.Path(folder.name)
        cls.program = str(program())
        recordings.unpack(cls.data)

    def answers(self, pattern):
        for path in sorted(self.data.glob(pattern + "/verdicts.json")):
            for recording in json.loads(path.read_text()):
                for node in recording["alone"]:
                    answer = recordings.ask(self.program, path.parent, recording, "explain", f"node/{node}")
                    yield (path.parent.name, recording["flags"], node), recording, answer

    def agree(self, where, real, answer):
        rules = {each["rule"] for each in answer["blockers"]}
        if real["verdict"] == "Unneeded":
            self.assertLessEqual(rules, NEVER_DELETED, where)
        elif real["verdict"] == "NoCandidate":
            self.assertTrue(rules & {"NotAutoscaled", "NodeGroupMinSizeReached"}, where)
        else:
            named = [(each["rule"], each["pod"] if "pod" in real else None) for each in answer["blockers"]]
            self.assertIn((real["verdict"], real.get("pod")), named, where)
        if "utilization" in real:
            self.assertAlmostEqual(answer["utilization"]["value"], real["utilization"], delta=1e-6, msg=where)
        return real["verdict"] == "Unneeded" and bool(rules)

    def check_alone(self, pattern, verdicts, never_deleted):
        kept = [
            self.agree(where, recording["alone"][where[2]], answer)
            for where, recording, answer in self.answers(pattern)
        ]
        self.assertEqual((len(kept), sum(kept)), (verdicts, never_deleted))

    def test_made_up_cases(self):
        self.check_alone("case-*", 19, 3)

    def test_clusters_at_rest(self):
        self.check_alone("rest-*", 349, 0)

    def test_still_clusters_alone_and_together(self):
        kept, named = [], []
        for where, recording, answer in self.answers("still-*"):
            kept.append(self.agree(where, recording["alone"][where[2]], answer))
            together = recording["together"][where[2]]
            if answer["removable"] and together != "Unneeded":
                named.append(together in [each["rule"] for each in answer["competition"]])
        self.assertEqual((len(kept), sum(kept), len(named), sum(named)), (645, 2, 103, 76))

    def run_of(self, folder, name="default-0.5"):
        return self.data / folder, json.loads((self.data / folder / f"run-{name}.json").read_text())

    def check_nodes(self, folder, *names):
        """The range has the count of each of these runs, which had the same settings, and is narrow."""
        low, _, high = recordings.forecast(self.program, *self.run_of(folder, names[0]))
        for name in names:
            run = self.run_of(folder, name)[1]
            self.assertTrue(low <= run["nodes"] <= high, (folder, name, run["nodes"], low, high))
            self.assertLessEqual(high - low, max(run["nodes"], run["nodesBefore"]) / 5)

    def test_least_waste_is_of_the_capacity(self):
        self.assertEqual(recordings.forecast(self.program, *self.run_of("case-least-waste")), (5, 5, 5))

    def test_pods_of_a_second_scheduler_move(self):
        self.check_nodes("case-second-scheduler", "default-0.5")

    def test_budgets_slow_the_scale_down(self):
        self.check_nodes("down-1", "default-0.5-realtime")

    def test_repeats_of_a_burst_differ(self):
        self.check_nodes("up-1", "default-0.5", "default-0.5-second", "default-0.5-third")

    def test_drain_counts_what_went(self):
        for folder in "down-1", "down-2":
            path, run = self.run_of(folder)
            found = recordings.ask(self.program, path, run, "drain")["nodeAutoscaling"]
            went = len(found["removable"]["nodes"])
            self.assertAlmostEqual(went, run["nodesBefore"] - run["nodes"], delta=1)
            at_higher = run["nodesBefore"] - self.run_of(folder, "default-0.7")[1]["nodes"]
            self.assertAlmostEqual(went + len(found["higherThreshold"]["nodes"]), at_higher, delta=2)
