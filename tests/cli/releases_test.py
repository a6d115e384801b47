# SPDX-License-Identifier: Apache-2.0
"""Answers that differ between Kubernetes 1.37.3 and 1.38.0-rc.0. Usage: releases_test.py BIN

The expected answers were read from the source of both releases.
"""
import copy
import json
import unittest

import small_cluster as build
from devices_test import API, GPU, RESOURCE, cel, cluster, gpu_class, gpus, template, wants
from launcher import launch
from small_cluster import NOW, document, meta, node, pod, run, said, thing, workload

NOT_SURE, SURE = "not sure", "sure"


def of_release(items, minor):
    items = copy.deepcopy(items)
    for each in items:
        if each["kind"] == "Node":
            each["status"]["nodeInfo"] = {"kubeletVersion": f"v1.{minor}.0"}
    return items


def with_status(made, **status):
    made["status"].update(status)
    return made


def container(name, requests=None, limits=None, **rest):
    return {"name": name, "image": "app:1", "resources": {"requests": requests or {}, "limits": limits or {}}, **rest}


def extra(name, requests, limits=None):
    return {"containerName": name, "requests": {"cpu": requests}, "limits": {"cpu": limits or requests}}


def last_pod(items):
    """The name of the last pod or Deployment, also after redaction."""
    last = [each for each in items if each["kind"] in ("Pod", "Deployment")][-1]
    return ("deployment/" if last["kind"] == "Deployment" else "") + last["metadata"]["name"]


def fits(items):
    return document(items, "explain", last_pod(items))["node"] is not None


def certainty(items):
    return NOT_SURE if "Not sure" in said(items, "explain", last_pod(items)) else SURE


class Releases(unittest.TestCase):
    def check(self, items, ask, before, after):
        """The cluster's own release decides, also in a snapshot and in a redacted one."""
        for minor, want in (37, before), (38, after):
            own = of_release(items, minor)
            self.assertEqual(ask(own), want, f"1.{minor}")
            for flags in [], ["--redact"]:
                stored = json.loads(said(own, "snapshot", *flags))["items"]
                self.assertEqual(ask(stored), want, f"snapshot {flags} of 1.{minor}")


class Requests(Releases):
    def test_overhead_in_the_status_counts_once(self):
        reported = {"cpu": "2500m", "memory": "1Gi"}
        for own in {}, {"resources": {"requests": {"cpu": "2"}}}:
            kata = with_status(pod("kata-1", "a", cpu="2", overhead={"cpu": "500m"}, **own),
                               allocatedResources=reported, resources={"requests": reported})
            self.check([node("a"), kata, pod("next-1", cpu="1500m")], fits, False, True)
            self.check([node("a"), kata, pod("next-1", cpu="1501m")], fits, False, False)

    def test_cpu_of_devices(self):
        pinned = with_status(
            pod("pinned-1", "a", cpu="100m"), extraNodeAllocatableResources=[extra("", "3"), extra("main", "3")]
        )
        self.check([node("a"), pinned, pod("next-1", cpu="901m")], fits, True, False)
        self.check([node("a"), pinned, pod("next-1", cpu="900m")], fits, True, True)
        items = of_release([node("a"), pinned], 38)
        self.assertRegex(said(items, "requests", "pinned-1"), r"uses cpu 3.1,.* devices added \(spec\) 3 ")
        on_node = document(items, "requests", "pinned-1")["items"][0]["onNode"]["requested"]
        self.assertEqual(on_node["candidates"][0]["extraNodeAllocatableResources"]["cpu"]["value"], 3000)

    def test_cpu_of_devices_is_stale_without_a_node(self):
        waiting = with_status(pod("next-1", cpu="2"), extraNodeAllocatableResources=[extra("", "3")])
        self.check([node("a"), waiting], fits, True, True)

    def test_pod_level_status_with_only_the_allocated_amounts(self):
        shrinks = with_status(pod("big-1", "a", resources={"requests": {"cpu": "1"}}), allocatedResources={"cpu": "3"})
        self.check([node("a"), shrinks, pod("next-1", cpu="2")], fits, True, False)

    def test_container_that_is_only_in_the_status(self):
        for state, room in ("running", False), ("terminated", True):
            gone = {"name": "gone", "allocatedResources": {"cpu": "2"}, "state": {state: {}}}
            old = with_status(pod("old-1", "a"), containerStatuses=[gone])
            self.check([node("a"), old, pod("next-1", cpu="2")], fits, True, room)

    def test_limit_on_swap_is_no_request(self):
        items = of_release([node("a"), workload("new", limits={"swap": "1Gi"})], 38)
        self.assertEqual(
            set(document(items, "requests", "deployment/new")["items"][0]["filtered"]["total"]), {"cpu", "memory"}
        )


class Admission(Releases):
    def test_pod_level_resources_excuse_only_what_they_state(self):
        for entry, created in ("limits.memory", False), ("limits.cpu", False), ("requests.cpu", True):
            quota = build.quota_of("share", {entry: "10Gi"})
            new = workload("new", containers=[container("main")], resources={"requests": {"cpu": "1"}})
            self.check([node("a"), quota, new], fits, True, created)

    def test_limit_range_adds_up_partial_limits(self):
        for most, created in ("1", True), ("999m", False):
            bounds = build.limit_range("bounds", "Pod", max={"cpu": most})
            containers = [container("main", {"cpu": "500m"}, {"cpu": "1"}), container("log", {"cpu": "100m"})]
            self.check([node("a"), bounds, workload("new", containers=containers)], fits, created, created)

    def test_ratio_at_its_bound(self):
        # In floating point 2007 / 1000 * 1000 is more than 2007.
        item = {"type": "Container", "maxLimitRequestRatio": {"cpu": "2007m"}}
        bounds = build.limit_range("bounds", **item)
        for limit, before, after in ("2006m", True, True), ("2007m", False, True), ("2008m", False, False):
            self.check([node("a"), bounds, workload("new", limits={"cpu": limit})], fits, before, after)

    def test_quota_counts_the_cpu_of_devices(self):
        pinned = with_status(pod("pinned-1", "a", cpu="100m"), extraNodeAllocatableResources=[extra("", "1")])
        quota = build.quota_of("share", {"requests.cpu": "2"})
        self.check([node("a"), pinned, quota, workload("new")], fits, True, False)


class Decisions(Releases):
    def test_budgets_in_preemption(self):
        def victim_priority(items):
            answer = said(items, "explain", last_pod(items))
            return [each["spec"]["priority"] for each in items
                    if each["kind"] == "Pod" and f"/{each['metadata']['name']} on " in answer]

        unlabelled = {"matchExpressions": [{"key": "tier", "operator": "DoesNotExist"}]}
        for selector, labels, before, after in (
            ({}, {"app": "db"}, 1, 5),
            (unlabelled, {}, 1, 5),
            (unlabelled, {"app": "db"}, 5, 5),
            (None, {}, 1, 1),
        ):
            budget = meta(build.pdb("all", 0, selector=selector), namespace="db")
            guarded = meta(pod("guarded-1", "a", cpu="4", priority=1), namespace="db", labels=labels)
            items = [
                node("a"),
                node("b"),
                budget,
                guarded,
                pod("plain-1", "b", cpu="4", priority=5),
                pod("urgent-1", cpu="4", priority=9),
            ]
            self.check(items, victim_priority, [before], [after])

    def test_deferred_resize_may_preempt(self):
        def resizing(priority):
            grows = pod("grows-1", "a", cpu="2", priority=priority)
            grows["status"]["conditions"].append({"type": "PodResizePending", "status": "True", "reason": "Deferred"})
            return [node("a"), grows, pod("other-1", "a", cpu="3"), pod("next-1")]

        def is_named(items):
            return "preemption for the resize of" in said(items, "explain", last_pod(items))

        self.check(resizing(5), is_named, False, True)
        self.check(resizing(0), is_named, False, False)
        self.assertIn("Nothing is evicted for a resize", said(of_release(resizing(5), 37), "explain", "grows-1"))
        self.assertIn("may be preempted for it", said(of_release(resizing(5), 38), "explain", "grows-1"))

    def test_declared_features(self):
        oci = {"securityContext": {"seccompProfile": {"type": "OCI"}}}
        sources = [{"serviceAccountToken": {"path": "token"}}, {"podCertificate": {"keyType": "MLDSA65"}}]
        for feature, spec in [
            ("PodCertificateMLDSA", {"volumes": [{"name": "v", "projected": {"sources": sources}}]}),
            ("SecurityProfileOCI", oci),
            ("SecurityProfileOCI", {"initContainers": [container("init", **oci)]}),
            (
                "CgroupOptions",
                {"containers": [container("main", securityContext={"cgroupOptions": {"mountMode": "Writable"}})]},
            ),
            ("CgroupNamespacesSupport", {"containers": [container("main", hostCgroupNamespace=False)]}),
            ("NetworkIsolatedPods", {"podNetwork": "Isolated"}),
            ("PerPodPIDLimit", {"resources": {"limits": {"pids": "500"}}}),
        ]:
            with self.subTest(spec=spec):
                self.check([node("a"), pod("new-1", **spec)], fits, True, False)
                self.check([with_status(node("a"), declaredFeatures=[feature]), pod("new-1", **spec)], fits, True, True)

    def test_snapshot_leaves_out_what_needs_no_feature(self):
        usual = {"securityContext": {"cgroupOptions": {}, "runAsUser": 1000, "runAsGroup": 1000}}
        volumes = [{"name": "v", "projected": {"sources": [{"podCertificate": {"keyType": "ED25519"}}]}}]
        running = with_status(pod("old-1", "a", containers=[container("main", **usual)], volumes=volumes, **usual),
                              containerStatuses=[{"name": "main", "state": {"running": {}}}])
        self.assertNotRegex(said([node("a"), running], "snapshot"), 'cgroupOptions|runAs|"sources"|"state"')


class Devices(Releases):
    def test_capacity_with_the_domain_of_the_driver(self):
        full = f"{GPU}/memory"
        for has, asked, before, after in [
            ({"memory": "80Gi"}, full, False, True),
            ({full: "80Gi"}, "memory", False, True),
            ({"memory": "80Gi"}, "memory", True, True),
            ({"memory": "80Gi"}, "example.com/memory", False, False),
            ({"memory": "80Gi", full: "1Gi"}, "memory", True, False),
        ]:
            capacity = {"capacity": {name: {"value": value} for name, value in has.items()}}
            items = cluster(wants(capacity={"requests": {asked: "40Gi"}}), each=lambda i, capacity=capacity: capacity)
            self.check(items, fits, before, after)
        twice = wants(capacity={"requests": {"memory": "1Gi", full: "1Gi"}})
        self.check(
            cluster(twice, each=lambda i: {"capacity": {"memory": {"value": "80Gi"}}}), certainty, SURE, NOT_SURE
        )

    def test_admin_access_in_another_claim(self):
        def with_claims(*names):
            claims = [{"name": f"c{i}", "resourceClaimTemplateName": name} for i, name in enumerate(names)]
            return [
                node("a"),
                gpu_class(),
                gpus("a", 1),
                template(wants(adminAccess=True), "watch"),
                template(wants(), "work"),
                pod("new-1", resourceClaims=claims),
            ]

        self.check(with_claims("watch", "work"), fits, False, True)
        self.check(with_claims("work", "watch"), fits, True, True)
        self.check(with_claims("work", "work"), fits, False, False)
        self.assertEqual(
            [fits(of_release(with_claims("watch", "work"), minor)) for minor in (34, 35, 36)], [False, True, True]
        )
        both = wants(adminAccess=True)
        both["devices"]["requests"].append({"name": "s", "exactly": {"deviceClassName": GPU}})
        self.check(cluster(both, a=1, b=1), fits, False, False)

    def test_pool_that_is_being_updated_refuses_only_its_node(self):
        items = cluster(
            {"devices": {"requests": [{"name": "r", "exactly": {"deviceClassName": GPU, "allocationMode": "All"}}]}}
        )
        next(each for each in items if each["kind"] == "ResourceSlice")["spec"]["pool"]["resourceSliceCount"] = 2
        self.check(items, fits, False, True)
        self.assertIn(
            "is being updated",
            said(of_release([each for each in items if each["metadata"]["name"] != "b"], 38), "explain", "new-1"),
        )

    def test_list_attribute_is_a_doubt_only_where_it_is_used(self):
        def with_lists(spec):
            return cluster(spec, each=lambda i: {"attributes": {"cores": {"ints": [1, 2]}, "numa": {"int": 0}}})

        self.check(with_lists(wants(2, [{"matchAttribute": f"{GPU}/numa"}])), certainty, NOT_SURE, SURE)
        self.check(with_lists(wants(2, [{"matchAttribute": f"{GPU}/cores"}])), certainty, NOT_SURE, NOT_SURE)
        self.check(
            with_lists(wants(selectors=cel(f"device.attributes['{GPU}'].cores == 1"))), certainty, NOT_SURE, NOT_SURE
        )

    def test_what_is_not_simulated(self):
        self.check(
            cluster(wants(), each=lambda i: {"nodeAllocatableResources": {"cpu": {}}}), certainty, NOT_SURE, NOT_SURE
        )
        mapping = thing(API, "DeviceClass", GPU, spec={"extendedResourceName": RESOURCE, "extendedResourceRequest": {}})
        self.check(
            [node("a"), mapping, gpus("a", 1), pod("new-1", more={RESOURCE: "1"})], certainty, NOT_SURE, NOT_SURE
        )


class StatefulSets(unittest.TestCase):
    def update(self, minor, strategy, unready=(), missing=(), stored=None, more=(), replicas=4, parallel=True):
        """The first sentence about an update of db, whose pods run on one large node."""
        def stateful_set(cpu, count, own):
            made = workload("db", count, "StatefulSet", cpu=cpu)
            made["spec"].update(updateStrategy=own, podManagementPolicy="Parallel" if parallel else "OrderedReady")
            return made

        pods = [
            pod(f"db-{i}", "a", "StatefulSet", "False" if i in unready else "True")
            for i in range(4)
            if i not in missing
        ]
        for each in pods:
            each["metadata"]["ownerReferences"][0]["name"] = "db"
        old = meta(stateful_set("1", 4, stored or strategy), uid="db", creationTimestamp=NOW, resourceVersion="1")
        items = of_release([node("a", has={"cpu": "16"}), old, *pods, *more], minor)
        new = stateful_set("2", replicas, strategy)
        return document(items, "simulate", "--pods", "new", "--orders", "3", new=json.dumps(new))["forecast"][
            "summary"
        ][0]

    def test_recreate(self):
        recreate, rolling = {"type": "Recreate"}, {"type": "RollingUpdate"}
        for parallel in True, False:
            self.assertIn("finishes", self.update(38, recreate, unready=[0], parallel=parallel))
        self.assertIn("finishes", self.update(38, recreate, stored=rolling))
        # Only an API server with the gate stores the strategy in 1.37.
        self.assertIn("finishes", self.update(37, recreate))
        self.assertIn("stalls", self.update(37, recreate, stored=rolling))

    def test_pods_below_the_partition(self):
        strategy = {"rollingUpdate": {"partition": 2}}
        self.assertIn("stalls at 0 of 2", self.update(37, strategy, unready=[0]))
        # Both pods are replaced. `kubectl rollout status` still waits until all pods are Ready.
        self.assertIn("stalls at 2 of 2 pods: it waits for pod db-0", self.update(38, strategy, unready=[0]))

    def test_surplus_pods_free_their_quota_first(self):
        quota = build.quota_of("share", {"pods": "3"})
        for minor, outcome in (37, "stalls"), (38, "finishes"):
            self.assertIn(outcome, self.update(minor, {}, missing=[1], more=[quota], replicas=3))


class Configuration(unittest.TestCase):
    def test_extension_points(self):
        for point, plugin, before, after in [
            ("preFilter", "TaintToleration", True, False),
            ("preFilter", "NodeUnschedulable", True, False),
            ("preFilter", "NodeName", True, True),
            ("permit", "DeferredPodScheduling", True, False),
            ("bind", "DeferredPodScheduling", False, True),
        ]:
            text = build.scheduler_config(profiles=[{"plugins": {point: {"enabled": [{"name": plugin}]}}}])
            for minor, valid in (37, before), (38, after):
                done = launch("validate", "--target", f"upstream-1.{minor}", "-", input=text)
                self.assertEqual(done.returncode, 0 if valid else 4, (point, plugin, minor, done.stdout))


class Autoscaler(unittest.TestCase):
    def replicas(self, minor, running, name=None):
        """What an autoscaler with a target of 100 % wants for one pod whose container main uses 4 cpu."""
        target = {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 100}}
        metric = (
            {"type": "ContainerResource", "containerResource": {**target, "container": name}}
            if name
            else {"type": "Resource", "resource": target}
        )
        scaler = build.hpa(maxReplicas=9, metrics=[metric])
        usage = build.pod_metrics("web-1", "15s", main={"cpu": "4"})
        items = [scaler, workload("web"), running, meta(usage, labels={"app": "web"})]
        done = run(items, "hpa", "explain", "--semantics", f"k8s-1.{minor}", "-o", "json")
        return "fails" if "FailedGet" in done.stdout + done.stderr else json.loads(done.stdout)["autoscalers"][0]["to"]

    def check(self, before, after, entries=(), name=None, **spec):
        running = with_status(
            pod("web-1", "a", since="2026-12-01T00:00:00Z", **spec), extraNodeAllocatableResources=list(entries)
        )
        self.assertEqual([self.replicas(minor, running, name) for minor in (37, 38)], [before, after])

    def test_cpu_of_devices(self):
        entries = [extra("", "1"), extra("main", "0", "1")]
        self.check(4, 2, entries)
        self.check(4, 2, entries, name="main")
        self.check("fails", 4, entries, containers=[container("main")])

    def test_shared_device_counts_once(self):
        containers = [container("main", {"cpu": "1"}), container("log")]
        self.check("fails", 2, [extra("", "1"), extra("main", "0", "1"), extra("log", "0", "1")], containers=containers)

    def test_device_that_no_running_container_uses(self):
        self.check(4, 4, [extra("", "1"), extra("init", "0", "1")], initContainers=[container("init")])
