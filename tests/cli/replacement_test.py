# SPDX-License-Identifier: Apache-2.0
"""Whether the pod that replaces another is admitted and starts, in every command that counts on it."""
import json
import os
import pathlib
import tempfile
import unittest

import small_cluster as build
from launcher import launch
from small_cluster import NOW, meta, node, pod, run, said, thing, workload

BARE = [{"name": "main", "image": "app:1"}]
GPU = "nvidia.com/gpu"
SECURED = {
    "securityContext": {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}},
    "containers": [
        {**BARE[0], "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}}
    ],
}


def answer(items, *words, **files):
    return json.loads(run(items, *words, "-o", "json", **files).stdout)


def with_snapshots(items):
    return [items, *(json.loads(said(items, "snapshot", *flags))["items"] for flags in ([], ["--redact"]))]


def first_node(items):
    return next(each["metadata"]["name"] for each in items if each["kind"] == "Node")


def drain_reasons(items):
    drained = answer(items, "drain", first_node(items), "--max-utilization=100")["nodes"][0]
    # These clusters are too small for a later rollout, which is another question.
    return [hold["reason"] for hold in drained["holds"] + drained["warnings"] if hold["reason"] != "RolloutStalls"]


def pods_lost(items):
    return answer(items, "simulate", "--remove-nodes", first_node(items), "--orders=3")["outcome"]["highest"][
        "podsLost"
    ]


def update(items, manifest):
    return said(items, "simulate", "--pods", "new", "--orders=5", new=json.dumps(manifest))


def defaults(**amounts):
    return build.limit_range("defaults", **amounts)


def priority_class(name):
    return thing("scheduling.k8s.io/v1", "PriorityClass", name, "", value=1000)


def namespace(level, version=None, **fields):
    labels = {
        "pod-security.kubernetes.io/enforce": level,
        **({"pod-security.kubernetes.io/enforce-version": version} if version else {}),
    }
    return meta(thing("v1", "Namespace", "team", ""), labels=labels, **fields)


def replica_set(app, status=None, **spec):
    made = workload(f"{app}-5c8d7", kind="ReplicaSet", **spec)
    made["spec"]["template"]["metadata"]["labels"]["pod-template-hash"] = "5c8d7"
    return build.owned(meta({**made, "status": status or {}}, uid="1"), "Deployment", app)


def explained(items, manifest, *more):
    return said(
        [node("a"), *items], "explain", "deployment/web", "-f", "new", new="\n".join(map(json.dumps, [manifest, *more]))
    )


class Replacing(unittest.TestCase):
    def check(self, reasons, *items):
        """Node a has these holds and warnings in a drain, and loses a pod if there is any."""
        items = [node("a"), node("b"), *items]
        for each in with_snapshots(items):
            self.assertEqual((drain_reasons(each), pods_lost(each)), (reasons, len(reasons)))


class Admission(Replacing):
    def test_a_priority_class_must_exist_if_the_input_lists_them(self):
        web = pod("web-1", "a", priorityClassName="high", priority=1000)
        listed = priority_class("system-node-critical")
        self.check(["NotRecreated"], web, listed)
        self.check([], web, listed, priority_class("high"))
        self.check([], web, priority_class("other"))
        text = update([node("a"), pod("web-1", "a"), listed], workload("web", priorityClassName="hihg"))
        self.assertIn("Why team/deployment/web stalls: not created: PriorityClass hihg does not exist", text)
        self.assertNotIn("hihg, which is not in the input", text)

    def test_a_replacement_requests_the_defaults_of_a_newer_limit_range(self):
        items = pod("old-1", "a", containers=BARE), pod("db-1", "b", cpu="3")
        self.check(["NoNode"], *items, defaults(defaultRequest={"cpu": "2"}))
        self.check([], *items, defaults(defaultRequest={"cpu": "1"}))

    def test_a_pod_frees_only_the_quota_that_it_uses(self):
        items = (
            pod("old-1", "a", containers=BARE),
            pod("db-1", "b", limits={"cpu": "2"}),
            defaults(default={"cpu": "1"}),
        )
        for hard, reasons in ("2", ["NotRecreated"]), ("3", []):
            self.check(reasons, *items, build.quota_of("team", {"limits.cpu": hard}, {"used": {"limits.cpu": "2"}}))

    def test_a_node_selector_must_not_contradict_the_runtime_class(self):
        items = [
            node("a", {"pool": "web"}),
            node("b", {"pool": "sandbox"}),
            thing(
                "node.k8s.io/v1",
                "RuntimeClass",
                "gvisor",
                "",
                handler="runsc",
                scheduling={"nodeSelector": {"pool": "sandbox"}},
            ),
        ]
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

    def test_a_manifest_must_not_contradict_its_classes(self):
        listed = [priority_class("system-node-critical"), priority_class("high")]
        for spec, field in (
            ({"priority": 5}, "priority"),
            ({"preemptionPolicy": "Never"}, "preemptionPolicy"),
            ({"priorityClassName": "high", "priority": 5}, "priority"),
            ({"priorityClassName": "high", "priority": 1000}, None),
        ):
            text = explained(listed, workload("web", **spec))
            self.assertEqual(f"not be created: it sets {field}," in text, "not be created" in text, text)
            self.assertEqual("not be created" in text, field is not None, text)
            self.assertNotIn("not be created", explained([], workload("web", **spec)))

    def test_a_runtime_class_must_exist_if_the_input_is_complete(self):
        complete = [
            priority_class("system-node-critical"),
            namespace("privileged"),
            thing("storage.k8s.io/v1", "CSINode", "a", "", spec={}),
        ]
        web = pod("web-1", "a", runtimeClassName="gvisor")
        self.check(["NotRecreated"], web, *complete)
        self.check([], web, *complete, thing("node.k8s.io/v1", "RuntimeClass", "gvisor", "", handler="runsc"))
        self.check([], web)
        self.assertIn(
            "it sets overhead, and has no RuntimeClass", explained(complete, workload("web", overhead={"cpu": "1"}))
        )

    def test_a_namespace_that_is_being_deleted_takes_no_pods(self):
        self.assertIn(
            "namespace team is being deleted",
            explained([namespace("privileged", deletionTimestamp=NOW)], workload("web")),
        )

    def test_a_pod_level_request_raises_the_limit_that_a_quota_counts(self):
        quota = build.quota_of("team", {"limits.cpu": "1500m"})
        new = json.dumps(workload("web", limits={"cpu": "1"}, resources={"requests": {"cpu": "2"}}))
        for release, refused in ("k8s-1.36", False), ("k8s-1.37", True):
            text = said([node("a"), quota], "explain", "deployment/web", "-f", "new", "--semantics", release, new=new)
            self.assertEqual("limits.cpu in use, and the pod needs 2" in text, refused, text)

    def test_a_custom_kind_named_quota_hides_no_quota(self):
        """kubectl takes `quota` for that kind, so this one lists ResourceQuotas only by their full name."""
        items = [node("a"), pod("web-1", "a")]
        quota = build.quota_of("team", {"pods": "1"}, {"used": {"pods": "1"}})
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            for file, listed in ("all", [*items, quota]), ("some", items), ("new", [workload("web", cpu="2")]):
                (folder / file).write_text(build.listing(listed))
            (folder / "kubectl").write_text(
                '#!/bin/sh\ncase "$*" in *nodes,*,resourcequotas,*) cat all;; *nodes,*) cat some;; *) exit 1;; esac\n'
            )
            (folder / "kubectl").chmod(0o755)
            done = launch("simulate", "--pods", "new", "--fail-on", "rolloutsStalled > 0",
                          cwd=folder, env={"PATH": name + os.pathsep + os.defpath})
        self.assertEqual(done.returncode, 1, done)
        self.assertIn("ResourceQuota team has 1 of 1 pods in use", " ".join(done.stdout.split()))


class PodSecurity(Replacing):
    def test_a_pod_that_is_older_than_the_level_is_not_replaced(self):
        self.check(["NotRecreated"], pod("web-1", "a"), namespace("restricted"))
        self.check([], pod("web-1", "a"), namespace("baseline"))
        self.check([], pod("web-1", "a", **SECURED), namespace("restricted"))

    def test_the_version_decides(self):
        web = pod("web-1", "a", securityContext={"sysctls": [{"name": "net.ipv4.tcp_rmem", "value": "1"}]})
        self.check(["NotRecreated"], web, namespace("baseline", "v1.31"))
        self.check([], web, namespace("baseline", "v1.32"))

    def test_every_command_refuses_a_manifest(self):
        items = [node("a"), pod("web-1", "a"), namespace("baseline")]
        new = json.dumps(workload("web", hostPID=True))
        for words in (
            ("explain", "deployment/web", "-f"),
            ("capacity", "deployment/web", "-f"),
            ("simulate", "--pods"),
            ("simulate", "--replicas=1", "--pods"),
        ):
            self.assertIn(
                'it violates PodSecurity "baseline:latest" of namespace team: host namespaces',
                said(items, *words, "new", new=new),
                words,
            )

    def test_a_stored_pod_without_its_security_context_is_judged_by_the_rest(self):
        stored = {"schedulerName": "default-scheduler", "terminationGracePeriodSeconds": 30}
        self.check([], pod("web-1", "a", **stored), namespace("restricted"))
        self.check(["NotRecreated"], pod("web-1", "a", hostNetwork=True, **stored), namespace("restricted"))
        self.check(["NotRecreated"], pod("web-1", "a", securityContext={}, **stored), namespace("restricted"))
        self.assertIn("violates PodSecurity", explained([namespace("restricted")], workload("web", **stored)))

    def test_what_a_webhook_fills_in_is_no_violation(self):
        for template, refused in ({}, False), (SECURED, True):
            items = [namespace("restricted"), pod("api-1", "a", **SECURED), replica_set("api", **template)]
            self.assertEqual("violates PodSecurity" in explained(items, workload("web")), refused)


class Caveats(unittest.TestCase):
    def test_of_a_manifest(self):
        gates = [{"conditionType": "example.com/registered"}]
        running = [pod("api-1", "a", serviceAccountName="api", readinessGates=gates)]
        self.assertNotIn(
            "Not sure", explained(running, workload("web", serviceAccountName="api", readinessGates=gates))
        )
        own = workload("web", serviceAccountName="web")
        self.assertRegex(explained(running, own), "^Not sure: .*whether ServiceAccount web exists")
        self.assertNotIn("Not sure", explained(running, own, thing("v1", "ServiceAccount", "web")))
        gated = workload("web", readinessGates=[{"conditionType": "example.com/other"}])
        self.assertRegex(explained(running, gated), "^Not sure: .*readiness gate example.com/other")

    def test_of_a_replacement(self):
        failure = {
            "conditions": [{"type": "ReplicaFailure", "status": "True", "reason": "FailedCreate", "message": "denied"}]
        }
        by_zone = {"maxSkew": 9, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule",
                   "labelSelector": {"matchLabels": {"topology.kubernetes.io/zone": "one"}}}
        linux, windows = {"kubernetes.io/os": "linux"}, {"kubernetes.io/os": "windows"}
        cases = {
            "reports FailedCreate": [pod("web-1", "a"), replica_set("web", failure)],
            "unsafe sysctls": [
                pod("web-1", "a", securityContext={"sysctls": [{"name": "net.core.somaxconn", "value": "1"}]})
            ],
            "another spec.os": [pod("web-1", "a", os={"name": "linux"})],
            "topology labels": [pod("web-1", "a", topologySpreadConstraints=[by_zone])],
            None: [pod("web-1", "a", os={"name": "linux"}, nodeSelector=linux), replica_set("web")],
        }
        for words, items in cases.items():
            for each in with_snapshots([node("a", linux), node("b", linux), node("c", windows), *items]):
                text = said(each, "simulate", "--remove-nodes", first_node(each), "--orders=1")
                self.assertRegex(
                    text, f"^Not sure: this does not consider [^:]*{words}" if words else "^The loss of node"
                )


class Start(unittest.TestCase):
    def outcome(self, mode="ReadWriteOnce", attached=True, others="bc", **spec):
        volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
        claim, volume, attachment = build.attached_volume(mode)
        items = [
            *map(node, "a" + others),
            pod("chat-1", "a", volumes=volumes),
            claim,
            volume,
            *([attachment] if attached else []),
        ]
        manifest = workload("chat", cpu="2", volumes=volumes)
        manifest["spec"].update(spec)
        return update(items, manifest)

    def test_a_volume_on_another_node_stalls_an_update_that_surges(self):
        self.assertIn(
            "stalls at 0 of 1 pod. Why team/deployment/chat stalls: "
            "the volume of claim data is ReadWriteOnce, and attached to another node",
            self.outcome(),
        )

    def test_otherwise_it_finishes(self):
        for change in (
            {"mode": "ReadWriteMany"},
            {"attached": False},
            {"others": ""},
            {"strategy": {"type": "Recreate"}},
            {"strategy": {"rollingUpdate": {"maxUnavailable": 1}}},
        ):
            self.assertIn("deployment/chat finishes", self.outcome(**change), change)


class Loss(unittest.TestCase):
    def down(self, *items):
        outcome = answer([node("a"), node("b"), *items], "simulate", "--remove-nodes=a", "--orders=3")["outcome"]
        return outcome["lowest"]["workloadsDown"], outcome["highest"]["workloadsDown"]

    def test_a_pod_that_is_pending_now_is_neither_lost_nor_a_survivor(self):
        self.assertEqual(
            self.down(pod("web-1", "a"), pod("new-1", nodeSelector={"kubernetes.io/hostname": "a"})), (1, 1)
        )
        self.assertEqual(self.down(pod("web-1", "a", cpu="3"), pod("web-2", cpu="3")), (1, 1))
