# SPDX-License-Identifier: Apache-2.0
"""Rules that several commands share: checks of losses, node autoscalers, schedulers, and the causes of a placement."""
import json
import unittest

from seeded_clusters import GPU, GROUP, OLD, ZONE, chart, deployment, node_pool, pool_node, system_pod
from small_cluster import document, meta, node, pod, run, said, scheduler_config, thing, workload

PERIOD = ("simulate", "--runs=1", "--rollout-interval=0", "--assume-complete")


def config(*profiles):
    return scheduler_config(profiles=profiles)


def packing(*resources, **more):
    strategy = {
        "type": "MostAllocated",
        "resources": [{"name": name, "weight": 1} for name in ("cpu", "memory", *resources)],
    }
    return {"pluginConfig": [{"name": "NodeResourcesFit", "args": {"scoringStrategy": strategy}}], **more}


class Checks(unittest.TestCase):
    def test_every_zone_and_node_is_judged(self):
        items = [
            node("a", {ZONE: "one"}, {"cpu": "8"}),
            node("b", {ZONE: "two"}),
            *deployment("web", "aaaaab"),
            *deployment("pay", "bb", cpu="0"),
        ]
        for worst, name in ("worst-zone", "two"), ("worst-node", "b"):
            done = run(items, "simulate", "--remove-nodes", worst, "--fail-on=workloadsDown>0", "-o", "json")
            self.assertEqual((done.returncode, json.loads(done.stdout)["failingLosses"]), (1, [name]))
            self.assertEqual(
                document(items, "simulate", "--remove-nodes", worst)["outcome"]["loss"]["mostWorkloadsDown"],
                {"name": name, "workloads": ["team/deployment/pay"]},
            )

    def test_a_stall_names_the_autoscaler_only_if_that_would_end_it(self):
        for most, is_named in (9, True), (1, False):
            items = [
                node("a", {GROUP: "main"}),
                system_pod("cluster-autoscaler", "a", f"--nodes=1:{most}:main"),
                *deployment("web", "a", cpu="3"),
            ]
            answer = said(
                items, "simulate", "--manifests=new", "--assume-complete", new=json.dumps(workload("web", cpu="3100m"))
            )
            self.assertIn("stalls", answer)
            self.assertEqual(
                answer.startswith("Not sure: this forecast leaves out cluster-autoscaler"), is_named, answer
            )
            self.assertEqual("leaves out cluster-autoscaler" in said(items, "simulate", "--rollouts=1"), is_named)


class Autoscalers(unittest.TestCase):
    def test_unready_nodes_stop_all_scaling(self):
        items = [
            node("a", {GROUP: "main"}),
            system_pod("cluster-autoscaler", "a"),
            *deployment("web", ["a", ""], cpu="3"),
            *(node(f"m{i}", {GROUP: "mig", "k8s.amazonaws.com/accelerator": "a100"}, {"cpu": "1"}) for i in range(4)),
        ]
        self.assertEqual(document(items, *PERIOD, "--duration=1h")["outcome"]["nodesByGroup"], {"main": 1, "mig": 4})
        self.assertIn("4 of 5 nodes as unready", said(items, "explain"))
        lenient = document(items, *PERIOD, "--duration=1h", "--autoscaler-flag=ok-total-unready-count=4")
        self.assertEqual(lenient["outcome"]["nodesByGroup"]["main"], 2)

    def test_a_protected_pod_lasts_until_the_termination_grace_period_is_over(self):
        guarded = meta(pod("job-0", "a"), annotations={"karpenter.sh/do-not-disrupt": "true"})
        for spec, drifted in ({}, "True"), ({"expireAfter": "720h10m"}, "False"):
            status = {"nodeName": "a", "conditions": [{"type": "Drifted", "status": drifted}]}
            for grace, gone in ({}, []), ({"terminationGracePeriod": "2h"}, ["a"]):
                claim = meta(
                    thing("karpenter.sh/v1", "NodeClaim", "a", "", spec=spec | grace, status=status),
                    creationTimestamp=OLD,
                )
                answer = document([pool_node("a"), node_pool(), guarded, claim], *PERIOD, "--duration=3h")
                self.assertEqual(answer["outcome"]["removedNodes"], gone, (spec, grace))
                if grace and not spec:  # The replacement runs beside the drifted node for two hours.
                    self.assertEqual(answer["outcome"]["median"]["nodeHours"], 5)

    def test_a_node_pool_that_is_not_ready_does_not_grow(self):
        for ready, nodes in ("True", 2), ("False", 1):
            items = [
                pool_node("a"),
                node_pool(conditions=[{"type": "Ready", "status": ready}]),
                *deployment("web", ["a", ""], cpu="3"),
            ]
            self.assertEqual(document(items, *PERIOD, "--duration=1h")["outcome"]["median"]["nodes"], nodes)

    def test_drain_stops_at_the_minimum_and_warns_for_named_nodes(self):
        items = [
            *(node(name, {GROUP: "main"}) for name in "abcd"),
            system_pod("cluster-autoscaler", "a", "--nodes=3:6:main"),
        ]
        self.assertEqual(sum(each["drained"] for each in document(items, "drain")["nodes"]), 1)
        self.assertIn("below its minimum", run(items, "drain", "b", "c").stderr)


class Schedulers(unittest.TestCase):
    def test_new_pods_follow_the_routing(self):
        routed = deployment("old", "a", "tightfit")
        labelled = meta(thing("v1", "Namespace", "team", ""), labels={"tightfit.dev/scheduler": "tightfit"})
        for items, is_routed in (
            (chart("a", pods="all"), True),
            (chart("a"), False),
            (chart("a") + routed, True),
            (routed, False),
            ([*chart("a"), *routed, pod("later", "b")], False),
            (chart("a", pods="all", exceptNamespaces="lab team"), False),
            (chart("a", pods="resources", resources=GPU), False),
            (chart("a", pods="namespaces"), False),
            ([*chart("a", pods="namespaces"), labelled], True),
        ):
            cluster = [node("a"), node("b"), *items]
            answer = said(cluster, "explain", "deployment/new", "-f", "new", new=json.dumps(workload("new")))
            self.assertEqual("The profile tightfit" in answer, is_routed, answer)

    def test_the_flag_config_is_compared_with_the_given_file(self):
        def items(*flags):
            return [node("a"), node("b"), pod("new"), system_pod("kube-scheduler", "a", *flags)]
        for flags in ("--config=/etc/own.yaml",), ("--config", "/etc/own.yaml"):
            self.assertRegex(said(items(*flags), "explain"), "^Not sure: .*--config=/etc/own.yaml")
            self.assertNotIn("--config", said(items(*flags), "explain", "-c", "own", own=config(packing())))
            self.assertNotIn("/etc/own", said(items(*flags), "snapshot", "--redact"))
        self.assertNotIn("--config", said(items(), "explain"))
        for command in "explain", "validate":
            self.assertIn("runs without --config", said(items(), command, "-c", "own", own=config(packing())))

    def test_a_profile_without_the_resource_filter(self):
        own = config({"plugins": {"filter": {"disabled": [{"name": "NodeResourcesFit"}]}}})
        items = [node("a"), pod("new")]
        self.assertIn("[no-resource-filter]", said(items, "validate", "own", own=own))
        self.assertIn("no pod gets a node", said(items, "validate", "own", own=own.replace("filter", "preFilter")))
        self.assertRegex(said(items, "capacity", "new", "-c", "own", own=own), "^Not sure: .*lacks the filter")


class Causes(unittest.TestCase):
    def test_the_lead_is_traced_to_a_profile_and_a_resource(self):
        items = [
            node("a", has={GPU: 8}),
            node("b", has={GPU: 8}),
            pod("big", "a", cpu="3"),
            pod("other", "b", cpu="0", more={GPU: 2}),
            pod("new", more={GPU: 1}),
        ]
        self.assertRegex(" ".join(document(items, "explain", "-c", "own", own=config(packing(GPU)))["lead"]),
                         f"MostAllocated.* cpu adds most.* 100% on a.* {GPU} favours b")
        two = config({"schedulerName": "default-scheduler"}, packing(schedulerName="packer"))
        self.assertRegex(said(items, "explain", "-c", "own", own=two), "LeastAllocated.*schedulerName packer")

    def test_a_missing_gpu_is_traced_to_what_the_node_offers(self):
        broken = node("a", has={GPU: 1})
        broken["status"]["capacity"] = {GPU: "2"}
        for own, cause in ((node("a", has={GPU + ".shared": 4}), "shared GPUs"), (broken, "capacity of 2"),
                           (node("a", has={GPU: 0, "nvidia.com/mig-1g.10gb": 7}), "MIG slices")):
            answer = said([own, pod("new", more={GPU: 2})], "explain")
            self.assertIn(cause, answer)
            self.assertNotIn("may be down", answer)

    def test_a_pod_that_does_not_run_says_so_first(self):
        waiting = {
            "phase": "Pending",
            "containerStatuses": [{"name": "main", "state": {"waiting": {"reason": "ImagePullBackOff"}}}],
        }
        for status, words in (waiting, "has not started (ImagePullBackOff)"), (
            {"phase": "Failed", "reason": "OutOfcpu"},
            "has failed (OutOfcpu)",
        ):
            self.assertIn(
                "team/p " + words, document([node("a"), pod("p", "a") | {"status": status}], "explain", "p")["answer"]
            )
