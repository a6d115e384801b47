# SPDX-License-Identifier: Apache-2.0
"""The settings of managed clusters, as input and as the output of validate --suggest."""
import json
import unittest

from small_cluster import document, node, pod, run, said

SPREAD_OUT = [node("a"), node("b"), node("c"), pod("x-0", "a"), pod("y-0", "b"), pod("z-0", "c")]
RESOURCES = [{"name": "cpu", "weight": 1}, {"name": "memory", "weight": 1}]


def setting(kind="MostAllocated", resources=RESOURCES, **more):
    return {"nodeResourcesFit": {"scoringStrategy": {"type": kind, "resources": resources, **more}}}


def forms(value):
    """With the path of the value: alone, in a request, and in the answer of describe-cluster."""
    return [
        ("", json.dumps(value, indent=1)),
        ("kubeSchedulerConfig.", "name: shop\nkubeSchedulerConfig: " + json.dumps(value)),
        (
            "cluster.kubeSchedulerConfig.",
            json.dumps({"cluster": {"name": "shop", "kubeSchedulerConfig": value}}, indent=1),
        ),
    ]


def problems(text, *words):
    done = run(SPREAD_OUT, "validate", "config", "-o", "json", *words, config=text)
    return done.returncode, [(each["rule"], each["field"]) for each in json.loads(done.stdout)["files"][0]["problems"]]


class Eks(unittest.TestCase):
    def test_its_setting_is_valid_and_places_as_the_strategy_does(self):
        for _, text in forms(setting()):
            self.assertEqual(problems(text), (0, []))
            self.assertEqual(problems(text, "--target", "eks"), (0, []))
            compared = document(SPREAD_OUT, "compare", "default", "MostAllocated", "config", config=text)[
                "configurations"
            ]
            self.assertEqual([each["runs"][0]["nodesUsed"] for each in compared], [3, 1, 1])
            self.assertIn(
                "1 of 3 nodes would be used", said(SPREAD_OUT, "simulate", "--from-empty", "-c", "config", config=text)
            )

    def test_problems_name_the_fields_of_the_file(self):
        strategy = "nodeResourcesFit.scoringStrategy"
        shape = {"shape": [{"utilization": 0, "score": 0}, {"utilization": 100, "score": 10}]}
        for value, rule, field in (
            (setting("MostAlocated"), "not-supported", strategy + ".type"),
            (setting("RequestedToCapacityRatio", requestedToCapacityRatio=shape), "target-eks", strategy + ".type"),
            (setting(resources=[{"name": "cpu", "weight": 0}]), "target-eks", strategy + ".resources[0].weight"),
            ({"nodeResourcesFit": {"ignoredResources": ["a.io/b"]}}, "target-eks", "nodeResourcesFit.ignoredResources"),
            ({"nodeResourceFit": {}}, "unknown-field", "nodeResourceFit"),
        ):
            for path, text in forms(value):
                with self.subTest(text):
                    status, found = problems(text)
                    self.assertEqual(status, 4)
                    self.assertIn((rule, path + field), found)

    def test_problems_have_their_place_in_the_file(self):
        text = "nodeResourcesFit:\n  scoringStrategy:\n    type: Most\n"
        self.assertRegex(run(SPREAD_OUT, "validate", "config", config=text).stdout, "^config:3:11: error: ")

    def test_other_commands_warn_of_what_eks_refuses(self):
        text = json.dumps({"nodeResourcesFit": {"ignoredResources": ["a.io/b"]}})
        self.assertIn("[target-eks]", run(SPREAD_OUT, "compare", "config", config=text).stderr)

    def test_a_whole_configuration_under_the_same_key_is_not_of_eks(self):
        text = (
            "kubeSchedulerConfig:\n  apiVersion: kubescheduler.config.k8s.io/v1\n  kind: KubeSchedulerConfiguration\n "
            " parallelism: 4\n"
        )
        self.assertEqual(problems(text)[0], 0)

    def test_the_last_line_of_a_suggestion_is_the_setting(self):
        gpus = [node("a", has={"nvidia.com/gpu": "4"})]
        for items, expected in ((SPREAD_OUT, setting()), ([node("a"), pod("x-0", "a")], setting("LeastAllocated")),
                                (gpus, setting(resources=[*RESOURCES, {"name": "nvidia.com/gpu", "weight": 1}]))):
            text = run(items, "validate", "--suggest", "--target", "eks").stdout
            self.assertEqual(json.loads(text.splitlines()[-1]), expected)
            self.assertEqual(run(items, "validate", "config", config=text).returncode, 0)


class Others(unittest.TestCase):
    def test_gke_gets_the_two_ways(self):
        for words in ("--suggest", "pack-nodes"):
            done = run(SPREAD_OUT, "validate", words, "--target", "gke")
            self.assertEqual((done.returncode, done.stdout), (2, ""))
            self.assertRegex(done.stderr, "optimize-utilization.*second scheduler")

    def test_validate_takes_built_in_names(self):
        for name, target, status in (("default", "eks", 0), ("MostAllocated", "eks", 0), ("pack-nodes", "eks", 4),
                                     ("pack-nodes", "aks", 0), ("best-fit", "aks", 4), ("pack-nods", "aks", 3)):
            self.assertEqual(run(SPREAD_OUT, "validate", name, "--target", target).returncode, status, (name, target))

    def test_a_file_wins_over_a_name_and_fix_needs_one(self):
        self.assertEqual(run(SPREAD_OUT, "validate", "default", default="kind: Other").returncode, 4)
        self.assertEqual(run(SPREAD_OUT, "validate", "--fix", "pack-nodes").returncode, 3)
