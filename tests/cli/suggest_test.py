#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""validate --suggest, and what validate and compare say of nodes that pods require."""
import json
import pathlib
import random
import re
import unittest

from small_cluster import document, main, node, pod, run, said, thing

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / "configs/examples"
SSD = json.loads((EXAMPLES / "compare/cluster.json").read_text())["items"]
MIXED = json.loads((EXAMPLES / "policies/mixed.json").read_text())["items"]
TARGETS = [], ["--target", "upstream-1.34"], ["--target", "aks"], ["--target", "eks"]


def suggest(items, *words):
    done = run(items, "validate", "--suggest", *words)
    assert done.returncode == 0, done.stderr
    return done.stdout


def chosen(text):
    """The name of the candidate, from the comments."""
    return re.search(r"^# ((?:default|pack-|best-|Most)[-\w +]*): ", text, re.MULTILINE)[1]


def random_cluster(seed):
    chance = random.Random(seed)
    gpus = {"amd.com/gpu": "4"} if seed % 2 else {}
    items = [node(f"n{i}", {"disk": "ssd" if i < 2 else "true", "rack": str(i % 3)}, gpus if i % 2 else {}) for i in range(6)]
    selectors = [{}, {}, {}, {"disk": "ssd"}, {"disk": "true", "rack": "1"}]
    return items + [pod(f"app{i}-0", cpu=chance.choice(["500m", "1", "2"]), nodeSelector=chance.choice(selectors)) for i in range(14)]


def dra_cluster(name, resource=None):
    spec = {"selectors": [{"cel": {"expression": f"device.driver == '{name}'"}}]}
    if resource:
        spec["extendedResourceName"] = resource
    devices = {"driver": name, "nodeName": "gpu", "pool": {"name": "gpu", "generation": 1, "resourceSliceCount": 1},
               "devices": [{"name": f"g{i}"} for i in range(6)]}
    return [node("gpu"), node("cpu"), pod("web-1", "cpu"), pod("web-2", "gpu"), thing("resource.k8s.io/v1", "DeviceClass", name, "", spec=spec),
            thing("resource.k8s.io/v1", "ResourceSlice", "slice", "", spec=devices)]


class Suggest(unittest.TestCase):
    def check(self, items, target=()):
        """The suggestion passes validate, and compare finds it no worse than the default."""
        text = suggest(items, *target)
        done = run(items, "validate", "config", *target, config=text)
        self.assertEqual(done.returncode, 0, done.stdout + text)
        for measure in "podsWaiting", "podsLost":
            done = run(items, "compare", "default", "config", "--orders", "11", "--assume-complete",
                       "--fail-on", f"{measure} > default", *(["--semantics", "1.34"] if "upstream-1.34" in target else []), config=text)
            self.assertEqual(done.returncode, 0, done.stderr + text)
        return text

    def test_keeps_the_default_if_packing_loses_a_pod(self):
        items = [node("ash"), node("oak")] + [
            pod(f"{name}-1", on, cpu=cpu, since=f"2026-01-01T00:00:0{i}Z")
            for i, (name, on, cpu) in enumerate([("a", "ash", "1"), ("b", "oak", "1"), ("c", "ash", "3"), ("d", "oak", "3")])]
        for target in TARGETS:
            text = self.check(items, target)
            self.assertEqual(chosen(text), "default")
            self.assertIn("loses pods", text)
            self.assertNotIn("profiles", text)

    def test_writes_terms_that_keep_required_nodes_free(self):
        for target in TARGETS[:3]:
            text = self.check(SSD, target)
            self.assertEqual(chosen(text), "pack-nodes + addedAffinity")
            self.assertIn('key: "disk" operator: NotIn values: ["ssd"]', " ".join(text.split()))
        self.assertRegex(said(SSD, "compare", "config", "--orders", "11", config=suggest(SSD)), "pods without a node 0 0 pods")

    def test_every_target_accepts_its_suggestion(self):
        for target in TARGETS:
            self.assertEqual("TightFit" in self.check(MIXED, target), not target)
        self.check(SSD, TARGETS[3])
        names = {chosen(self.check(random_cluster(seed), TARGETS[seed // 2 % 4])) for seed in range(16)}
        self.assertGreater(len(names), 2, names)

    def test_says_first_what_it_could_not_try(self):
        self.assertRegex(suggest([node("a")]), r"(?s)^# Not sure: .*\n# Not simulated: the input has no pods to place\..*\n# pack-nodes: ")
        claim = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
        self.assertRegex(suggest([node("a"), pod("db-0", "a", volumes=claim)]), r"^# Not sure: .*volumes")
        self.assertEqual(run([pod("a-1")], "validate", "--suggest").returncode, 3)

    def test_counts_devices_of_dra(self):
        for name, resource, counted_as in (("gpu.nvidia.com", "nvidia.com/gpu", "nvidia.com/gpu"), ("gpu.nvidia.com", None, "nvidia.com/gpu"),
                                           ("tpu.example.com", None, "tpu.example.com/device")):
            items = dra_cluster(name, resource)
            text = self.check(items)
            self.assertEqual(chosen(text), "pack-gpus-spread-cpu")
            self.assertIn(f'deviceClasses: - name: "{name}" resource: {counted_as}', " ".join(text.split()))
            self.assertEqual(text.count("deviceClasses"), 1)
            self.assertNotIn("resource-not-on-nodes", said(items, "validate", "config", config=text))
        self.assertIn("largestNode: 6\n", suggest(dra_cluster("gpu.nvidia.com")[2:] + [node("gpu")]))
        self.assertNotIn("tpu.example.com/device", suggest(dra_cluster("tpu.example.com"), "--target", "eks"))


class Cause(unittest.TestCase):
    PACK = (EXAMPLES.parent / "policies/pack-nodes.yaml").read_text()
    OWN = "apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\nscoringStrategy: {type: MostAllocated}\n"

    def test_validate_warns_until_the_nodes_are_kept_free(self):
        self.assertIn("the 3 nodes with disk=ssd", said(SSD, "validate", "config", config=self.PACK))
        self.assertIn("[packing-crowds-out]", said(SSD, "validate", "config", config=self.OWN))
        for text in suggest(SSD), self.OWN + "scarceNodeLabels: [disk]", self.OWN.replace("Most", "Least"):
            self.assertNotIn("packing-crowds-out", said(SSD, "validate", "config", config=text))
        self.assertIn("[label-not-on-nodes]", said(SSD, "validate", "config", config=self.OWN + "scarceNodeLabels: [disks]"))

    def test_compare_names_the_nodes(self):
        self.assertRegex(said(SSD, "compare", "default", "pack-nodes"),
                         r"pack-nodes puts \d+ other pods on the 3 nodes with disk=ssd, where 3 pods that require them lack room")
        self.assertNotIn("lack room", said(SSD, "compare", "pack-nodes", "default"))

    def test_explain_and_score_show_the_pressure(self):
        items = [node("a", {"disk": "ssd"}), node("b"), pod("db-0", "a", nodeSelector={"disk": "ssd"}), pod("web-0", "b"), pod("new-0")]
        config = self.OWN + "scarceNodeLabels: [disk]"
        answer = said(items, "explain", "new-0", "-c", "config", "-o", "wide", config=config)
        self.assertIn("= 31 Pods that require a scarce node label put a pressure of 100 on this node: 31 x (200 - 100) / 200 = 15", answer)
        self.assertEqual(document(items, "explain", "new-0", "-c", "config", config=config)["node"], "b")


if __name__ == "__main__":
    main()
