# SPDX-License-Identifier: Apache-2.0
"""Why a node stays.

The expected answers were read from the sources that the classes name; recordings_test.py has those of real runs.
"""

import json
import unittest

from small_cluster import document, meta, node, pdb, pod, resource_slice, run, said, thing, workload

CA = "cluster-autoscaler.kubernetes.io/"
SAFE = CA + "safe-to-evict"
KEEP = "karpenter.sh/do-not-disrupt"
POOL = {"karpenter.sh/nodepool": "general", "karpenter.sh/initialized": "true"}
ZONE = "topology.kubernetes.io/zone"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
EARLY = "2026-12-01T10:00:00Z"
SCRATCH = [{"name": "tmp", "emptyDir": {}}, {"name": "logs", "hostPath": {"path": "/var/log"}}]


def web(notes=None, name="web-1", on="a", **fields):
    return meta(pod(name, on, **fields), annotations=notes or {})


def budget(allowed, name="web", namespace="team", **spec):
    return meta(pdb("web", allowed, **spec), name=name, namespace=namespace)


def autoscaler(version, *args):
    return pod(
        "scaler-1", "b", containers=[{"name": "c", "image": f"autoscaling/cluster-autoscaler:v{version}", "args": args}]
    )


def pool(spec=None, **disruption):
    return thing("karpenter.sh/v1", "NodePool", "general", spec={"disruption": disruption, **(spec or {})})


def created(item, **fields):
    return meta(item, uid=item["metadata"]["name"], creationTimestamp=EARLY, **fields)


class Rules(unittest.TestCase):
    labels = None

    def check(self, rules, *items, flag=None, own=None):
        """Node a has these blockers: in the dump, in its snapshot, and in the redacted one."""
        items = [own or node("a", self.labels), node("b", self.labels), *items]
        flags = ["--autoscaler-flag", flag] if flag else []
        copies = [json.loads(said(items, "snapshot", *how))["items"] for how in (["--redact"], [])]
        for each in [*copies, items]:
            answer = document(each, "explain", "node/" + each[0]["metadata"]["name"], *flags)
            self.assertEqual([blocker["rule"] for blocker in answer["blockers"]], rules.split(), each)
        return answer


class ClusterAutoscaler137At33c3f97(Rules):
    """kubernetes-sigs/cluster-autoscaler at 33c3f97, which is built for Kubernetes 1.37."""

    def test_threshold_includes_its_value_from_1_33_4_and_1_34_3(self):
        self.check("", web(cpu="2"))
        self.check("NotUnderutilized", web(cpu="2001m"))
        self.check("NotUnderutilized", web(more={"memory": "9Gi"}))
        for version in "1.33.3", "1.34.2":
            self.check("NotUnderutilized", web(cpu="2"), autoscaler(version))
        for version in "1.33.4", "1.34.3", "1.35.0":
            self.check("", web(cpu="2"), autoscaler(version))

    def test_ignored_pods_make_the_node_smaller(self):
        for owner, flag in ("DaemonSet", "ignore-daemonsets-utilization"), ("Node", "ignore-mirror-pods-utilization"):
            items = web(), pod("agent-1", "a", owner, cpu="2", volumes=SCRATCH)
            self.check("NotUnderutilized", *items)
            self.assertEqual(self.check("", *items, flag=flag)["utilization"]["value"], 0.5)

    def test_only_gpus_count_on_a_gpu_node(self):
        own = node("a", has={"nvidia.com/gpu": "1"})
        self.check("", web(cpu="4"), own=own)
        self.check("NotUnderutilized NoPlaceToMovePods", web(more={"nvidia.com/gpu": "1"}), own=own)

    def test_gpus_of_other_vendors(self):
        for resource in "amd.com/gpu", "habana.ai/gaudi", "gpu.intel.com/xe", "microsoft.com/directx":
            self.check("", web(cpu="4"), own=node("a", has={resource: "1"}))
        self.check("NotUnderutilized", web(cpu="3"), autoscaler("1.34.2"), own=node("a", has={"amd.com/gpu": "1"}))

    def test_only_the_fullest_pool_of_devices_counts_from_1_35(self):
        def devices(driver, count):
            return resource_slice(driver, driver, "a", [{"name": f"d{number}"} for number in range(count)])

        results = [
            {"request": "gpu", "driver": "gpu.example", "pool": "a", "device": f"d{number}"} for number in range(3)
        ]
        claim = thing(
            "resource.k8s.io/v1",
            "ResourceClaim",
            "gpus",
            status={"allocation": {"devices": {"results": results}}},
            spec={"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "any", "count": 3}}]}},
        )
        have = (
            devices("gpu.example", 4),
            devices("nic.example", 8),
            thing("resource.k8s.io/v1", "DeviceClass", "any", spec={}),
        )
        user = pod("train-1", "a", "DaemonSet", resourceClaims=[{"name": "gpus", "resourceClaimName": "gpus"}])
        self.assertEqual(self.check("NotUnderutilized", user, claim, *have)["utilization"]["value"], 0.75)
        self.check("", web(cpu="3"), *have)
        self.check("NotUnderutilized", web(cpu="3"), *have, autoscaler("1.34.5"))

    def test_a_terminating_pod_needs_a_place(self):
        self.check(
            "NoPlaceToMovePods", meta(web(), deletionTimestamp="2026-12-01T12:00:00Z"), pod("db-1", "b", cpu="4")
        )

    def test_all_blockers_of_a_pod_are_named(self):
        self.check("NotReplicated NotSafeToEvictAnnotation LocalStorageRequested NotEnoughPdb",
                   web({SAFE: "false"}, owner="Database", volumes=SCRATCH), budget(0))

    def test_a_job_or_daemon_set_is_missed_only_among_others(self):
        for kind in "Job", "DaemonSet":
            other = created(workload("other", kind=kind))
            owner = [{"apiVersion": "batch/v1", "kind": "CronJob", "name": "nightly", "controller": True}]
            self.check("ControllerNotFound", web(owner=kind), other)
            self.check("", web(owner=kind), other, created(workload("web-5c8d7", kind=kind), ownerReferences=owner))
            self.check("", web(owner=kind), workload("manifest", kind=kind))

    def test_other_nodes_use_up_budgets_and_room(self):
        def competition(*items):
            return [each["rule"] for each in self.check("", web(), node("c"), *items)["competition"]]

        self.assertEqual(competition(web(name="web-2", on="c"), budget(1)), ["NotEnoughPdb"])
        self.assertEqual(
            competition(web(name="web-2", on="c"), pod("db-1", "b", cpu="2001m"), budget(2)), ["NoPlaceToMovePods"]
        )
        self.assertEqual(competition(pod("db-1", "b", cpu="3"), budget(1)), [])

    def test_rules_of_the_node(self):
        self.check(
            "ScaleDownDisabledAnnotation", web(), own=meta(node("a"), annotations={CA + "scale-down-disabled": "true"})
        )
        self.check("ScaleDownDisabled", web(), flag="scale-down-enabled=false")
        self.check(
            "ScaleDownUnreadyDisabled", web(), own=node("a", ready="Unknown"), flag="scale-down-unready-enabled=false"
        )
        self.check("NotAutoscaled", web(), own=node("a", {"node-role.kubernetes.io/control-plane": ""}))
        for least, rules in (1, "NodeGroupMinSizeReached"), (0, ""):
            self.check(
                rules, web(), autoscaler("1.37.0", f"--nodes={least}:9:blue"), own=node("a", {"agentpool": "blue"})
            )

    def test_long_terminating_and_expendable_pods_do_not_count(self):
        self.check("", meta(web(owner="", cpu="4"), deletionTimestamp="2026-12-01T11:58:59Z"))
        self.check("NotReplicated", meta(web(owner=""), deletionTimestamp="2026-12-01T11:59:00Z"))
        self.check("", web(owner="", cpu="4", priority=-11))
        self.check("NotReplicated", web(owner="", priority=-10))

    def test_a_minimum_for_the_cluster_is_a_doubt(self):
        answer = self.check("", web(), autoscaler("1.37.0", "--cores-total=8:100"))
        self.assertIn("--cores-total", " ".join(answer["caveats"]))

    def test_controller(self):
        self.check("ControllerNotFound", web({SAFE: "true"}), workload("other", kind="ReplicaSet"))
        self.check("MinReplicasReached", web(), workload("web-5c8d7", kind="ReplicaSet"), flag="min-replica-count=2")
        self.check("NotReplicated", web(owner="Database"))
        self.check("", web(owner="Database"), flag="skip-nodes-with-custom-controller-pods=false")

    def test_safe_to_evict(self):
        self.check("NotSafeToEvictAnnotation", web({SAFE: "false"}))
        self.check("", web({SAFE: "false"}, owner="DaemonSet"))
        self.check("", web({SAFE: "true", KEEP: "true"}, owner="", volumes=SCRATCH))

    def test_on_completion_from_1_36(self):
        self.check("OnCompletion", web({SAFE: "on-completion"}), autoscaler("1.36.0"))
        self.check("", web({SAFE: "on-completion"}), autoscaler("1.35.0"))

    def test_system_pod_blocks_for_an_hour(self):
        young = meta(web(), namespace="kube-system")
        self.check("UnmovableKubeSystemPod", young)
        self.check("", young, budget(1, namespace="kube-system"))
        self.check("", young, flag="skip-nodes-with-system-pods=false")
        self.check("", meta(web(since=EARLY), namespace="kube-system"))

    def test_local_storage(self):
        for named, rules in ("tmp", "LocalStorageRequested"), ("logs", "LocalStorageRequested"), ("tmp,logs", ""):
            self.check(rules, web({SAFE + "-local-volumes": named}, volumes=SCRATCH))
        self.check("", web(volumes=[{"name": "shm", "emptyDir": {"medium": "Memory"}}]))
        self.check("", web(volumes=SCRATCH), flag="skip-nodes-with-local-storage=false")

    def test_budgets(self):
        self.check("NotEnoughPdb", web(ready="False"), budget(0, unhealthyPodEvictionPolicy="AlwaysAllow"))
        self.check("NotEnoughPdb", web({SAFE: "true"}), budget(0))
        self.check("MultiplePdbs", web(), budget(1), budget(1, "second"))
        self.check("", web(), web(name="web-2"), budget(1))

    def test_moved_pods_add_up(self):
        self.check("NoPlaceToMovePods", web(), web(name="web-2"), pod("db-1", "b", cpu="3"))

    def test_flags_come_from_its_pod_and_no_other_argument_is_kept(self):
        scaler = autoscaler("1.37.0", "--token=secret", "--scale-down-utilization-threshold", "0.8", "secret")
        self.assertEqual(self.check("", web(cpu="3"), scaler)["flagsFrom"], "team/scaler-1")
        self.check("NotUnderutilized", web(cpu="3"), scaler, flag="scale-down-utilization-threshold=0.6")
        self.assertNotIn("secret", said([node("b"), scaler], "snapshot"))


class KarpenterV1At2266468(Rules):
    """kubernetes-sigs/karpenter at 2266468, with the API karpenter.sh/v1."""

    labels = POOL

    def test_has_no_threshold_and_evicts_bare_pods_with_local_storage(self):
        self.assertTrue(
            self.check("", web({SAFE: "false"}, owner="", cpu="4", volumes=SCRATCH), pool(), budget(1))["certain"]
        )

    def test_do_not_disrupt(self):
        self.check("DoNotDisrupt", web(), own=meta(node("a", POOL), annotations={KEEP: "true"}))
        self.check("DoNotDisrupt", web({KEEP: "true"}, owner="DaemonSet"))
        self.check("DoNotDisrupt", web({KEEP: "3h"}, since=EARLY))
        self.check("", web({KEEP: "1h"}, since=EARLY))
        self.check("", meta(web({KEEP: "true"}), deletionTimestamp=EARLY))

    def test_budgets_of_pods(self):
        self.check("NotEnoughPdb", web(), budget(0))
        self.check("MultiplePdbs", web(), budget(1), budget(1, "second"))
        self.check("", web(ready="False"), budget(0, unhealthyPodEvictionPolicy="AlwaysAllow"))
        self.check("", web(tolerations=[{"operator": "Exists"}]), budget(0))

    def test_rules_of_the_node(self):
        self.check("NotAutoscaled", web(), own=node("a"))
        self.check("NotInitialized", web(), own=node("a", {"karpenter.sh/nodepool": "general"}))
        self.check(
            "NotInitialized",
            web(),
            own=node("a", {"karpenter.sh/nodepool": "general", "karpenter.sh/registered": "true"}),
        )

    def test_rules_of_the_pool(self):
        self.check("StaticNodePool", web(), {**pool(), "spec": {"replicas": 2}})
        self.check("ConsolidationDisabled", web(), pool(consolidateAfter="Never"))
        self.check("ConsolidateAfter", web(since=EARLY), pool(consolidateAfter="3h"))
        self.check("ConsolidationPolicy", web(), pool(consolidationPolicy="WhenEmpty"))
        self.check("", web(owner="DaemonSet"), pool(consolidationPolicy="WhenEmpty"))

    def test_budgets_of_the_pool(self):
        self.check(
            "NodePoolBudget", web(), pool(budgets=[{"nodes": "50%"}, {"nodes": "0", "reasons": ["Underutilized"]}])
        )
        self.check("NodePoolBudget", web(), pool(), node("c", POOL, ready="False"))
        self.check("", web(), pool(budgets=[{"nodes": "0", "reasons": ["Drifted"]}]))
        self.assertFalse(
            self.check("", web(), budget(1), pool(budgets=[{"nodes": "0", "schedule": "@daily"}]))["certain"]
        )

    def test_an_empty_list_of_budgets_is_no_limit(self):
        self.check("", web(), pool(budgets=[]), node("c", POOL, ready="False"))

    def test_its_pool_must_exist(self):
        self.check("NodePoolNotFound", web(), meta(pool(), name="other"))

    def test_a_node_with_pods_needs_the_labels_of_its_price(self):
        whole = {
            **POOL,
            "node.kubernetes.io/instance-type": "m5.large",
            "karpenter.sh/capacity-type": "spot",
            ZONE: "a",
        }
        own = node("a", {key: value for key, value in whole.items() if key != ZONE})
        self.check("MissingLabel", web(), pool(), node("c", whole), own=own)
        self.check("", pool(), node("c", whole), own=own)

    def test_a_pod_with_a_claim_is_not_moved(self):
        user = web(resourceClaims=[{"name": "gpu", "resourceClaimName": "gpu"}])
        self.check("ResourceClaim", user, pool())
        self.check("", user, pool(), flag="ignore-dra-requests=false")

    def test_pods_that_cost_nothing_leave_a_node_empty(self):
        rest = pod("db-1", "b", cpu="4"), pool(consolidationPolicy="WhenEmpty")
        self.check("", web({"controller.kubernetes.io/pod-deletion-cost": str(-2**27)}), *rest)
        self.check("", web(priority=-2**25), *rest)
        self.check("ConsolidationPolicy NoPlaceToMovePods", web(priority=1 - 2**25), *rest)

    def test_a_node_within_consolidate_after_takes_no_pods(self):
        self.check("NoPlaceToMovePods", web(since=EARLY), pod("db-1", "b"), pool(consolidateAfter="1h"))
        self.check("", web(since=EARLY), pod("db-1", "b", since=EARLY), pool(consolidateAfter="1h"))

    def test_a_soft_taint_is_hard_unless_a_pool_has_one(self):
        taints = [{"key": "old", "effect": "PreferNoSchedule"}]
        rest = pod("db-1", "b", cpu="4"), node("c", POOL, taints=taints)
        self.check("NoPlaceToMovePods", web(), pool(), *rest)
        self.check("", web(tolerations=[{"key": "old", "operator": "Exists"}]), pool(), *rest)
        self.check("", web(), pool({"template": {"spec": {"taints": taints}}}), *rest)

    def test_a_preference_holds_while_a_new_node_meets_it(self):
        term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}
        apart = {"affinity": {"podAntiAffinity": {PREFERRED: [{"weight": 1, "podAffinityTerm": term}]}}}
        spread = {"topologySpreadConstraints": [{**term, "maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway"}]}
        for wish in apart, spread:
            items = web(**wish), web(name="web-2", on="b", **wish), pool()
            self.check("Preference", *items)
            self.check("", *items, node("c", POOL))
            self.check("", *items, flag="preference-policy=Ignore")
            found = document([node("a", POOL), node("b", POOL), *items], "drain")["nodeAutoscaling"]
            self.assertEqual(
                (found["removable"]["nodes"], found["workloads"][0]["workload"]), ([], "team/deployment/web")
            )
        fast = {"weight": 1, "preference": {"matchExpressions": [{"key": "fast", "operator": "Exists"}]}}
        choosy = web(affinity={"nodeAffinity": {PREFERRED: [fast]}})
        self.check("Preference", choosy, pool(), own=node("a", {**POOL, "fast": "true"}))
        self.assertIn("another kind", " ".join(self.check("", choosy, pool())["caveats"]))

    def test_a_node_whose_pods_fit_nowhere_may_be_replaced(self):
        self.assertIn(
            "cheaper", self.check("NoPlaceToMovePods", web(), pod("db-1", "b", cpu="4"), pool())["caveats"][0]
        )


class Limits(unittest.TestCase):
    """A full node, and a Pending pod that another one of its group would take."""

    def check(self, sentence, labels, *more):
        items = [node("a", labels), pod("db-1", "a", cpu="3"), pod("web-1", cpu="3"), *more]
        self.assertIn("No new node comes for it. " + sentence, said(items, "explain", "web-1"))
        self.assertEqual(
            [each["message"] for each in document(items, "explain", "web-1")["exceededLimits"]], [sentence]
        )
        for words, waiting in (["--add-nodes", "auto"], 0), (["--duration", "1h", "--rollout-interval", "0"], 1):
            self.assertIn(sentence, said(items, "simulate", *words))
            outcome = document(items, "simulate", *words)["outcome"]
            self.assertEqual((outcome["highest"]["podsWaiting"], len(outcome["exceededLimits"])), (waiting, 1))
            self.assertEqual(outcome["nodesByGroup"]["general"], 2 - waiting)

    def test_the_maximum_of_a_group(self):
        own = node("b", {"node-role.kubernetes.io/control-plane": ""}, {"cpu": "1"})
        self.check("Node group general would need 2 nodes, but its maximum is 1: raise it.", {"agentpool": "general"},
                   own, autoscaler("1.37.0", "--nodes=0:1:general"))

    def test_the_limits_of_a_pool(self):
        self.check("NodePool general would need cpu 8, but its limit is 7: raise spec.limits.cpu.", POOL,
                   pool({"limits": {"cpu": 7, "memory": "32Gi"}}))

    def test_a_limit_is_no_reason_if_another_group_helps_or_none_would(self):
        items = [node("a", {"agentpool": "general"}), pod("db-1", "a", cpu="3")]
        other = node("b", {"agentpool": "other"}), pod("db-2", "b", cpu="3")
        for more, is_reason in (
            ([pod("web-1", cpu="3")], True),
            ([pod("web-1", cpu="3"), *other], False),
            ([pod("web-1", cpu="5")], False),
        ):
            answer = document([*items, *more], "explain", "web-1", "--autoscaler-flag", "nodes=0:1:general")
            self.assertEqual("exceededLimits" in answer, is_reason)


class Commands(unittest.TestCase):
    def test_drain_counts_nodes_and_money(self):
        items = [node("big", has={"cpu": "64", "memory": "64Gi"}), pod("db-1", "big", cpu="48"), *map(node, "abcd"),
                 web({SAFE: "false"}), web({SAFE: "false"}, "web-2", "b"), pod("debug", "b", ""),
                 pod("api-1", "c"), pod("api-2", "d", cpu="2400m")]
        found = document(items, "drain", "--price", "1")["nodeAutoscaling"]
        self.assertEqual(found["removable"], {"nodes": ["c"], "monthlyPrice": 730})
        self.assertEqual(
            [(each["workload"], each["nodes"], each["alone"], each["monthlyPrice"]) for each in found["workloads"]],
            [("team/deployment/web", ["a", "b"], 1, 1460), ("team/debug", ["b"], 0, 730)],
        )
        self.assertEqual(found["higherThreshold"]["nodes"], ["d"])
        self.assertEqual(found["others"], {"NotUnderutilized": 2})

    def test_two_nodes_cannot_both_go_to_each_other(self):
        items = [node("a", POOL), node("b", POOL), web({KEEP: "true"}), web({KEEP: "true"}, "web-2", "b")]
        self.assertIn(
            "Karpenter can remove 0 of 2 nodes. Workloads block 1 more (146.00 a month).",
            said(items, "drain", "--price", "0.2"),
        )

    def test_an_assumed_autoscaler_is_said_first(self):
        items = [node("a"), node("b"), web()]
        self.assertRegex(
            said(items, "explain", "node", "a", "--assume-complete"), "^Not sure: no node autoscaler found"
        )
        for form in "csv", "name":
            self.assertIn("not sure: no node autoscaler", run(items, "explain", "no/a", "-o", form).stderr)

    def test_bad_flags_are_refused(self):
        for flag in (
            "threshold=1",
            "scale-down-utilization-threshold=70",
            "scale-down-utilization-threshold=nan",
            "nodes=1",
            "nodes=1:2:x",
            "preference-policy=x",
        ):
            self.assertEqual(
                run([node("a"), web()], "explain", "node/a", "--autoscaler-flag", flag).returncode, 2, flag
            )

    def test_a_namespace_may_be_called_node(self):
        self.assertEqual(
            document([node("a"), meta(web(), namespace="node")], "explain", "node/web-1")["kind"], "Explanation"
        )
