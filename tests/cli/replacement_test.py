#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Whether the pod that replaces another is admitted and starts, in every command that counts on it."""
import json
import unittest

from small_cluster import main, meta, node, pod, run, said, thing, workload

BARE = [{"name": "main", "image": "app:1"}]
GPU = "nvidia.com/gpu"


def answer(items, *words, **files):
    return json.loads(run(items, *words, "-o", "json", **files).stdout)


def drain_reasons(items):
    drained = answer(items, "drain", "a", "--max-utilization=100")["nodes"][0]
    # These clusters are too small for a later rollout, which is another question.
    return [hold["reason"] for hold in drained["holds"] + drained["warnings"] if hold["reason"] != "RolloutStalls"]


def pods_lost(items):
    return answer(items, "simulate", "--remove-nodes=a", "--orders=3")["outcome"]["highest"]["podsLost"]


def update(items, manifest):
    return said(items, "simulate", "--pods", "new", "--orders=5", new=json.dumps(manifest))


def defaults(**amounts):
    return thing("v1", "LimitRange", "defaults", spec={"limits": [{"type": "Container", **amounts}]})


def priority_class(name):
    return thing("scheduling.k8s.io/v1", "PriorityClass", name, "", value=1000)


class Admission(unittest.TestCase):
    def check(self, reasons, *items):
        """Node a has these holds and warnings in a drain, and loses a pod if there is any."""
        items = [node("a"), node("b"), *items]
        for each in items, json.loads(said(items, "snapshot"))["items"]:
            self.assertEqual((drain_reasons(each), pods_lost(each)), (reasons, len(reasons)))

    def test_a_priority_class_must_exist_if_the_input_lists_them(self):
        web = pod("web-1", "a", priorityClassName="high", priority=1000)
        listed = priority_class("system-node-critical")
        self.check(["NotRecreated"], web, listed)
        self.check([], web, listed, priority_class("high"))
        self.check([], web, priority_class("other"))
        text = update([node("a"), pod("web-1", "a"), listed], workload("web", priorityClassName="hihg"))
        self.assertIn("stalls at 0 of 1 pod: not created: PriorityClass hihg does not exist", text)
        self.assertNotIn("hihg, which is not in the input", text)

    def test_a_replacement_requests_the_defaults_of_a_newer_limit_range(self):
        items = pod("old-1", "a", containers=BARE), pod("db-1", "b", cpu="3")
        self.check(["NoNode"], *items, defaults(defaultRequest={"cpu": "2"}))
        self.check([], *items, defaults(defaultRequest={"cpu": "1"}))

    def test_a_pod_frees_only_the_quota_that_it_uses(self):
        items = pod("old-1", "a", containers=BARE), pod("db-1", "b", limits={"cpu": "2"}), defaults(default={"cpu": "1"})
        for hard, reasons in ("2", ["NotRecreated"]), ("3", []):
            self.check(reasons, *items, thing("v1", "ResourceQuota", "team", spec={"hard": {"limits.cpu": hard}}, status={"used": {"limits.cpu": "2"}}))

    def test_a_node_selector_must_not_contradict_the_runtime_class(self):
        items = [node("a", {"pool": "web"}), node("b", {"pool": "sandbox"}),
                 thing("node.k8s.io/v1", "RuntimeClass", "gvisor", "", handler="runsc", scheduling={"nodeSelector": {"pool": "sandbox"}})]
        for pool, refused in ("web", True), ("sandbox", False):
            new = json.dumps(workload("web", runtimeClassName="gvisor", nodeSelector={"pool": pool}))
            text = said(items, "explain", "deployment/web", "-f", "new", new=new)
            self.assertEqual("RuntimeClass gvisor selects pool=sandbox, but the pod pool=web" in text, refused, text)

    def test_eks_and_gke_add_the_toleration_for_a_gpu(self):
        for version, places in ("v1.34.1-eks-113cf36", True), ("v1.34.1-gke.1200", True), ("v1.34.1", False):
            gpus = node("a", has={GPU: "1"}, taints=[{"key": GPU, "value": "present", "effect": "NoSchedule"}])
            gpus["status"]["nodeInfo"] = {"kubeletVersion": version}
            for manifest, fits in (workload("infer", limits={GPU: "1"}), places), (workload("infer"), False):
                text = said([gpus], "explain", "deployment/infer", "-f", "new", new=json.dumps(manifest))
                self.assertEqual("untolerated taint" not in text, fits, text)


class Start(unittest.TestCase):
    def outcome(self, mode="ReadWriteOnce", attached=True, others="bc", **spec):
        volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
        claim = thing("v1", "PersistentVolumeClaim", "data", spec={"volumeName": "disk", "accessModes": [mode]}, status={"phase": "Bound"})
        items = [*map(node, "a" + others), pod("chat-1", "a", volumes=volumes),
                 meta(claim, annotations={"pv.kubernetes.io/bind-completed": "yes"}),
                 thing("v1", "PersistentVolume", "disk", "", spec={"accessModes": [mode], "csi": {"driver": "block.test", "volumeHandle": "1"}})]
        if attached:
            source = {"attacher": "block.test", "nodeName": "a", "source": {"persistentVolumeName": "disk"}}
            items.append(thing("storage.k8s.io/v1", "VolumeAttachment", "disk", "", spec=source))
        manifest = workload("chat", cpu="2", volumes=volumes)
        manifest["spec"].update(spec)
        return update(items, manifest)

    def test_a_volume_on_another_node_stalls_an_update_that_surges(self):
        self.assertIn("stalls at 0 of 1 pod: the volume of claim data is ReadWriteOnce, and attached to another node", self.outcome())

    def test_otherwise_it_finishes(self):
        for change in ({"mode": "ReadWriteMany"}, {"attached": False}, {"others": ""}, {"strategy": {"type": "Recreate"}},
                       {"strategy": {"rollingUpdate": {"maxUnavailable": 1}}}):
            self.assertIn("deployment/chat finishes", self.outcome(**change), change)


if __name__ == "__main__":
    main()
