# SPDX-License-Identifier: Apache-2.0
"""Pods that are never created or never scheduled, and answers that name the object at fault."""
import json
import pathlib
import unittest

import small_cluster as build
from small_cluster import document, meta, node, pod, run, said, thing, workload

ZONE = "topology.kubernetes.io/zone"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
BASE = [node("a", {ZONE: "east"}), node("b", {ZONE: "west"}), pod("old-1", "a")]  # 7 cpu are free


def quota(hard, used=None, **spec):
    return build.quota_of("share", hard, {"used": used}, **spec)


def bounds(kind="Container", **item):
    return build.limit_range("bounds", kind, **item)


def in_zone(zone):
    return {"nodeSelectorTerms": [{"matchExpressions": [{"key": ZONE, "operator": "In", "values": [zone]}]}]}


class Creation(unittest.TestCase):
    """By the admission plugins and the kubelet of Kubernetes 1.37.2."""

    def check(self, count, why, *items, new=None, **spec):
        """explain, capacity and simulate agree that `count` pods would run."""
        new = new or workload("new", **spec)
        items, name = [*BASE, *items], new["kind"] + "/new"
        capacity = document(json.loads(said([*items, new], "snapshot"))["items"], "capacity", name)
        self.assertEqual(capacity["pods"], count)
        self.assertIn(why, capacity["message"])
        pods = document(items, "simulate", "--pods", "new", "--replicas", "9", new=json.dumps(new))["pods"]
        self.assertEqual(sum(each["node"] is not None for each in pods), count)
        self.assertIn(why, pods[-1]["reason"])
        answer = document([*items, new], "explain", name)
        self.assertEqual(answer["node"] is None, count == 0)
        if count == 0:
            self.assertIn(why, answer["answer"])
        return {each["node"] for each in pods} | {answer["node"]}

    def test_quota(self):
        self.check(0, "share has 2 of 2 requests.cpu in use", quota({"requests.cpu": "2"}, {"requests.cpu": "2"}))
        self.check(2, "3Gi of 3Gi memory", quota({"memory": "3Gi"}))
        self.check(3, "count/pods", quota({"count/pods": "4"}))
        self.check(2, "limits.cpu", quota({"limits.cpu": "5"}), limits={"cpu": "2"})
        self.check(0, "container main does not set", quota({"limits.cpu": "5"}))
        self.check(7, "Insufficient cpu", quota({"requests.nvidia.com/gpu": "0"}, {"requests.nvidia.com/gpu": "1"}))
        self.check(7, "Insufficient cpu", meta(quota({"pods": "0"}), namespace="other"))

    def test_quota_for_part_of_a_daemon_set(self):
        items = [node("a"), node("b"), quota({"pods": "1"}), workload("agent", kind="DaemonSet")]
        self.assertIn("only 1 of 2 pods", document(items, "explain", "daemonset/agent")["answer"])

    def test_scopes(self):
        for scope, count in (
            ("BestEffort", 7),
            ("NotBestEffort", 0),
            ("Terminating", 7),
            ("NotTerminating", 0),
            ("CrossNamespacePodAffinity", 7),
        ):
            self.check(count, "", quota({"pods": "0"}, scopes=[scope]))
        usual = thing("scheduling.k8s.io/v1", "PriorityClass", "usual", value=0, globalDefault=True)
        for operator, count in ("In", 0), ("NotIn", 7):
            scope = {"scopeName": "PriorityClass", "operator": operator, "values": ["usual"]}
            self.check(count, "", usual, quota({"pods": "0"}, scopeSelector={"matchExpressions": [scope]}))

    def test_limit_range(self):
        self.check(0, "bounds sets a maximum cpu of 500m", bounds(max={"cpu": "500m"}))
        self.check(0, "minimum memory of 2Gi", bounds(min={"memory": "2Gi"}))
        self.check(0, "the pod has no limit", bounds("Pod", max={"cpu": "2"}))
        self.check(0, "maxLimitRequestRatio", bounds(maxLimitRequestRatio={"cpu": "2"}), limits={"cpu": "2001m"})
        self.check(0, "default cpu limit of 500m", bounds(default={"cpu": "500m"}))
        self.check(7, "Insufficient cpu", bounds(min={"cpu": "1"}, max={"cpu": "1"}))

    def test_suspended_job(self):
        job = workload("new", kind="Job")
        job["spec"]["suspend"] = True
        self.check(0, "Job new is suspended", new=job)

    def test_node_name(self):
        self.assertEqual(self.check(3, "OutOfcpu", nodeName="a"), {"a", None})
        self.check(0, "there is no node z", nodeName="z")
        self.check(0, "NodeAffinity", nodeName="a", nodeSelector={ZONE: "west"})
        for effect, count in ("NoSchedule", 4), ("NoExecute", 0):
            self.check(
                count,
                "kubelet of c",
                node("c", unschedulable=True, taints=[{"key": "k", "effect": effect}]),
                nodeName="c",
            )

    def test_a_trace_frees_quota(self):
        trace = "time,workload,replicas\n2026-12-01T00:00:00Z,team/new,3\n2026-12-01T01:00:00Z,team/old,0\n"
        steps = document([*BASE, quota({"pods": "3"})], "simulate", "--pods", "new", "--trace", "trace",
                         new=json.dumps(workload("new")), trace=trace)["steps"]
        self.assertEqual([step["measures"]["podsWaiting"] for step in steps], [1, 0])

    def test_a_pending_pod_has_its_quota(self):
        self.assertEqual(document([*BASE, pod("p"), quota({"pods": "0"})], "explain", "p")["node"], "b")

    def test_a_pod_group_is_not_sure_in_every_format(self):
        items = [*BASE, pod("p", schedulingGroup={"podGroupName": "ring"})]
        for command in ["explain", "p"], ["capacity", "p"], ["simulate"]:
            self.assertRegex(said(items, *command), "^Not sure: ")
            for form in "json", "yaml", "csv", "name":
                self.assertIn("not sure", run(items, *command, "-o", form).stderr, (command, form))
        self.assertIn("Not sure: ", said(items, "simulate", "-o", "html"))


class Causes(unittest.TestCase):
    def check(self, cause, change, *items, claims=(), **spec):
        volumes = [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in claims]
        items = [*BASE, *items, pod("p", volumes=volumes, **spec)]
        first = document(items, "explain", "p")["causes"][0]
        for text in (
            f"{first['message']} {first['change']}",
            said(items, "explain", "p"),
            said(items, "explain", "p", "--node", "a"),
        ):
            self.assertIn(cause, text)
            self.assertIn(change, text)

    @staticmethod
    def bound(name, labels=None, **spec):
        return build.bound_claim(name, name), meta(build.persistent_volume(name, **spec), labels=labels)

    def test_bound_volumes(self):
        self.check(f"claim log needs {ZONE}=west, but claim data needs {ZONE}=east", "Move the data",
                   *self.bound("data", nodeAffinity={"required": in_zone("east")}),
                   *self.bound("log", nodeAffinity={"required": in_zone("west")}), claims=["data", "log"])
        self.check(f"claim log needs {ZONE}=north, which no node has", "Provide a node",
                   *self.bound("data"), *self.bound("log", {ZONE: "north"}), claims=["data", "log"])
        full = [
            thing(
                "storage.k8s.io/v1", "CSINode", name, spec={"drivers": [{"name": "disk", "allocatable": {"count": 0}}]}
            )
            for name in "ab"
        ]
        self.check("claim data: the limit of disk is 0", "Provide a node", *full,
                   *self.bound("data", csi={"driver": "disk", "volumeHandle": "1"}), claims=["data"])

    def test_waiting_claims(self):
        claim = thing(
            "v1",
            "PersistentVolumeClaim",
            "data",
            spec={"storageClassName": "fast", "resources": {"requests": {"storage": "5Gi"}}},
        )
        fast = thing("storage.k8s.io/v1", "StorageClass", "fast", volumeBindingMode="WaitForFirstConsumer")
        self.check("no free volume of class fast with 5Gi", "Create a PersistentVolume", claim,
                   {**fast, "provisioner": "kubernetes.io/no-provisioner"}, claims=["data"])
        north = [{"matchLabelExpressions": [{"key": ZONE, "values": ["north"]}]}]
        self.check(f"class fast of claim data needs {ZONE}=north", "allowedTopologies", claim,
                   {**fast, "provisioner": "disk", "allowedTopologies": north}, claims=["data"])

    def test_labels_and_features(self):
        self.check(
            f"wants {ZONE}=north, has east", "nodeAffinity", affinity={"nodeAffinity": {REQUIRED: in_zone("north")}}
        )
        term = {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": "cache"}}}
        self.check("no pod with app=cache", "Start a pod", affinity={"podAffinity": {REQUIRED: [term]}})
        self.check(
            "has no label rack", "topologyKey", affinity={"podAffinity": {REQUIRED: [{**term, "topologyKey": "rack"}]}}
        )
        self.check("does not declare UserNamespacesHostNetworkSupport", "kubelet", hostNetwork=True, hostUsers=False)

    def test_gate(self):
        items = [*BASE, pod("p", schedulingGates=[{"name": "example.test/review"}])]
        self.assertEqual(document(items, "explain")["schedulingGates"], ["example.test/review"])
        for command in "explain", "simulate":
            self.assertIn("example.test/review", said(items, command))

    def test_deferred_resize(self):
        grown = pod("p", "a", cpu="4", priority=9)
        grown["status"].update(conditions=[{"type": "PodResizePending", "reason": "Deferred"}],
                               containerStatuses=[{"name": "main", "allocatedResources": {"cpu": "1"}}])
        items = [node("a"), pod("old-1", "a"), grown]
        self.assertIn("resize from cpu 1 to 4 is deferred", said(items, "explain", "p"))
        self.assertIsNone(document(items, "explain", "p")["preemption"])
        self.assertIn("team/p on a", run(items, "nodes").stderr)

    def test_topology_key_on_no_node(self):
        args = {
            "defaultingType": "List",
            "defaultConstraints": [
                {"maxSkew": 1, "topologyKey": "kubernetes.io/zone", "whenUnsatisfiable": "ScheduleAnyway"}
            ],
        }
        config = build.scheduler_config(profiles=[{"pluginConfig": [{"name": "PodTopologySpread", "args": args}]}])
        self.assertIn(
            "No node has the label kubernetes.io/zone", said(BASE, "explain", "old-1", "-c", "config", config=config)
        )
        self.assertIn(f'did you mean "{ZONE}"? [label-not-on-nodes]', said(BASE, "validate", "config", config=config))
        self.assertNotIn(
            "label-not", said(BASE, "validate", "config", config=config.replace("kubernetes.io/zone", ZONE))
        )

    def test_sentences_have_whole_names(self):
        first, second = "basement-rack-worker-001", "basement-rack-worker-002"
        self.assertIn("more than " + first, said([node(first), node(second), pod("old-1", first), pod("p")], "explain"))


class Advice(unittest.TestCase):
    """A node may have more obstacles than the first one, which kube-scheduler names."""
    PLANE = node("cp", taints=[{"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}])
    CORDONED = node(
        "w-1", unschedulable=True, taints=[{"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}]
    )

    def fixes(self, *items):
        return [
            (fix["nodes"], [change.split()[0] for change in fix["changes"]])
            for fix in document(list(items), "explain", "p")["fixes"]
        ]

    def test_a_misspelt_label_is_corrected_beside_other_obstacles(self):
        gpu = node("gpu-1", {"pool": "gpu"}, taints=[{"key": "dedicated", "effect": "NoSchedule"}])
        for selector in {"pool": "gpuu"}, {"pooll": "gpu"}:
            text = said([gpu, node("w-2", {"pool": "batch"}), pod("p", nodeSelector=selector)], "explain", "p")
            self.assertRegex(
                text,
                r"Fix For gpu-1, all of these: Tolerate the taint dedicated.* Correct pooll?=gpuu? to"
                r" pool=gpu in the pod's nodeSelector",
            )
            self.assertNotRegex(text, "label a node")

    def test_the_reason_of_all_nodes_comes_first(self):
        waiting = pod("p", nodeSelector={"storage": "fast"})
        waiting["status"]["conditions"] = [{
            "type": "PodScheduled",
            "status": "False",
            "message": (
                "0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node"
                " affinity/selector."
            ),
        }]
        items = [self.PLANE, self.CORDONED, node("w-2"), waiting]
        text = said(items, "explain", "p", "--assume-complete")
        self.assertIn("fits nowhere: no node has the label storage=fast.", text)
        self.assertIn("Fix For w-2: Change the pod's nodeSelector, or label a node with storage=fast. NODES", text)
        self.assertNotIn("no longer", text)
        self.assertEqual(
            [each["node"] for each in document(items, "explain", "p")["causes"] if each["change"]], ["w-2"]
        )

    def test_other_reasons_of_all_nodes(self):
        items = [
            self.PLANE,
            self.CORDONED,
            node("w-2"),
            pod("p", affinity={"nodeAffinity": {REQUIRED: in_zone("north")}}),
        ]
        self.assertIn("its node affinity rules out every node", said(items, "explain", "p"))
        self.assertEqual(self.fixes(*items), [(["w-2"], ["Change"])])
        self.assertEqual(
            self.fixes(self.PLANE, self.CORDONED, node("w-2"), pod("p", cpu="20")), [(["w-2"], ["Request"])]
        )

    def test_changes_that_work_only_together(self):
        self.assertEqual(
            self.fixes(self.PLANE, self.CORDONED, pod("p", cpu="20")), [(["w-1"], ["Uncordon", "Request"])]
        )
        twice = node("a", taints=[{"key": key, "effect": "NoSchedule"} for key in "xy"])
        self.assertEqual(
            self.fixes(twice, node("b"), pod("old-1", "b", cpu="4"), pod("p")),
            [(["b"], ["Stop"]), (["a"], ["Tolerate"] * 2)],
        )
        picky = pod("p", nodeSelector={"x": "1", "y": "1"}, affinity={"nodeAffinity": {REQUIRED: in_zone("east")}})
        self.assertEqual(self.fixes(node("a"), picky), [(["a"], ["Change"] * 3)])
        self.assertIn("For a, all of these:", said([node("a"), picky], "explain", "p"))

    def test_only_the_control_plane(self):
        self.assertEqual(self.fixes(self.PLANE, pod("p")), [(["cp"], ["Add"])])


class NoSilentCaps(unittest.TestCase):
    def test_every_requested_resource_has_its_rows(self):
        has = {
            "pods": "200",
            "memory": "1Ti",
            "nvidia.com/gpu": "8",
            "example.test/nic": "4",
            "ephemeral-storage": "10Gi",
        }
        items = [
            node("a", has=has),
            *(pod(f"w{i}-{j}", "a", cpu="1m") for i in range(70) for j in range(2)),
            pod("train-1", "a", more={"nvidia.com/gpu": "4"}),
            pod("agent-1", "a", "DaemonSet", more={"example.test/nic": "1"}),
        ]
        new = json.dumps(workload("new", more={"ephemeral-storage": "1Gi"}))
        then = document(items, "simulate", "--from-empty", "--pods", "new", new=new)["then"]["requested"]
        self.assertEqual(
            [then[name] for name in ("nvidia.com/gpu", "example.test/nic", "ephemeral-storage")], [50, 25, 10]
        )

    def test_a_part_that_002764be_wrote_without_such_a_row_merges(self):
        items = [node("a", has={"ephemeral-storage": "10Gi"}), pod("old-1", "a", more={"ephemeral-storage": "1Gi"})]
        config = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
        command, files = ["compare", "one", "two", "--orders", "2"], {"one": config, "two": config}
        part = pathlib.Path(__file__).resolve().parent / "data/shard-with-fewer-measures.json"
        self.assertEqual(said(items, *command, "--merge", str(part), **files), said(items, *command, **files))

    def test_all_pending_pods_compete(self):
        items = [node("a", has={"memory": "1Ti"}), *(pod(f"w-{i}", cpu="100m") for i in range(41))]
        self.assertIn("40 other pods wait", said(items, "explain", "w-0"))
