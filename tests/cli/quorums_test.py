# SPDX-License-Identifier: Apache-2.0
"""What packing risks although every pod has a node: quorums, and the worst node's memory limits."""
import json
import re
import unittest
from typing import Any

from small_cluster import Object, document, node, owned, pod, run, said, scheduler_config

ZONE = "topology.kubernetes.io/zone"
# Packs, and keeps no replicas apart.
PACK = scheduler_config(profiles=[{
    "plugins": {"score": {"disabled": [{"name": "*"}], "enabled": [{"name": "NodeResourcesFit"}]}},
    "pluginConfig": [{"name": "NodeResourcesFit", "args": {"scoringStrategy": {"type": "MostAllocated"}}}]}])
COMPARE = ("compare", "default", "pack", "--assume-complete")
ROLLOUTS = ("--rollouts", "1", "--runs", "3")
MODES = ((), ROLLOUTS)
SUGGEST = ("suggest", "--assume-complete", "--no-files", "--fixed-nodes", "--target", "upstream-1.37")


def cluster(hosts: str, kind: str = "StatefulSet", zones: str = "", **spec: Any) -> list[Object]:
    """Four nodes, and a member of one workload on each of `hosts`. A dash stands for a Pending member."""
    nodes = [node(name, {ZONE: zones[i]} if zones else {}) for i, name in enumerate("abcd")]
    version = {"Job": "batch/v1", "Cluster": "db.test/v1"}.get(kind, "apps/v1")
    return nodes + [
        owned(pod(f"db-{i}", host.strip("-"), cpu="500m", **spec), kind, "db", version) for i, host in enumerate(hosts)
    ]


def limited(memory: str) -> list[Object]:
    return (
        cluster("")
        + [pod(f"{host}-0", host, cpu="500m", limits={"memory": memory}) for host in "abc"]
        + [pod("big-0", "a")]
    )


class Measures(unittest.TestCase):
    def now(self, items, measure):
        placed, forecast = (document(items, *COMPARE, *mode, pack=PACK)["now"][measure] for mode in MODES)
        self.assertEqual(placed, forecast)
        return placed

    def test_half_of_three_or_more_members(self):
        for hosts, count in {
            "aa": 0,
            "abc": 0,
            "aab": 1,
            "aabc": 1,
            "aabbc": 0,
            "aaabc": 1,
            "ab-": 1,
            "abcd-": 0,
        }.items():
            with self.subTest(hosts):
                self.assertEqual(self.now(cluster(hosts), "quorumsOnOneNode"), count)

    def test_only_stateful_workloads(self):
        for kind, count in {
            "Cluster": 1,
            "ReplicaSet": 0,
            "ReplicationController": 0,
            "DaemonSet": 0,
            "Job": 0,
        }.items():
            with self.subTest(kind):
                self.assertEqual(self.now(cluster("aab", kind), "quorumsOnOneNode"), count)
        self.assertEqual(self.now(cluster("aab", "Workflow", restartPolicy="Never"), "quorumsOnOneNode"), 0)

    def test_zones(self):
        self.assertEqual(self.now(cluster("abc", zones="xxyz"), "quorumsInOneZone"), 1)
        self.assertEqual(self.now(cluster("bcd", zones="xxyz"), "quorumsInOneZone"), 0)
        self.assertNotIn("quorumsInOneZone", document(cluster("abc", zones="xxxx"), *COMPARE, pack=PACK)["now"])

    def test_memory_counts_daemons_and_the_requests_of_pods_without_a_limit(self):
        items = [*limited("8Gi"), pod("agent-0", "a", "DaemonSet", limits={"memory": "3Gi"})]
        self.assertEqual(self.now(items, "memoryLimits"), 75)

    def test_memory_is_unknown_without_limits(self):
        self.assertIsNone(self.now(cluster("abc"), "memoryLimits"))
        self.assertIn("memory limits of worst node unknown", said(cluster("abc"), *COMPARE, "-o", "wide", pack=PACK))


class Loss(unittest.TestCase):
    def told(self, items, lost):
        return said(items, "simulate", "--assume-complete", "--runs", "3", "--remove-nodes", lost)

    def test_a_lost_majority_is_the_verdict(self):
        text = self.told(cluster("aab"), "a")
        self.assertIn("The loss of node a leaves a workload without a quorum.", text)
        self.assertIn("Risk The loss of a leaves team/statefulset/db without a quorum.", text)

    def test_a_member_that_is_not_ready_has_no_vote(self):
        self.assertNotIn("quorum", self.told(cluster("abc"), "a"))
        items = [*cluster("ab"), owned(pod("db-2", "c", ready="False"), "StatefulSet", "db")]
        self.assertIn("without a quorum", self.told(items, "a"))

    def test_the_last_ready_pod_counts_in_any_workload(self):
        items = [*cluster(""), pod("web-0", "a"), pod("web-1", "b", ready="False")]
        self.assertIn("The loss of node a leaves a workload without a Ready pod.", self.told(items, "a"))

    def test_the_worst_node_hides_no_quorum_on_another(self):
        text = self.told([*cluster("aab"), pod("web-0", "c")], "worst-node")
        self.assertIn("The loss of a leaves team/statefulset/db without a quorum.", text)

    def test_a_quorum_outweighs_pods_that_only_move(self):
        web = [pod(f"web-{i}", host, cpu="10m") for i, host in enumerate("bcccc")]
        self.assertIn("The worst node to lose is a.", self.told([*cluster("aab"), *web], "worst-node"))

    def test_the_worst_node_is_not_blamed_for_the_quorum_of_another(self):
        pinned = [pod(f"web-{host}", host, nodeSelector={"kubernetes.io/hostname": host}) for host in "cd"]
        text = self.told([*cluster("aab"), *pinned], "worst-node")
        self.assertRegex(text, r"^The loss of node a leaves a workload without a quorum\.")
        self.assertIn("The loss of node c leaves the most pods without a node.", text)
        self.assertIn("Risk In the end 1 fewer pod runs than now.", text)

    def test_a_quorum_that_stays_lost_comes_before_a_brief_outage(self):
        items = [*cluster("aab"), pod("web-0", "c")]
        for member in items[4:6]:
            member["spec"]["nodeSelector"] = {"kubernetes.io/hostname": "a"}
        text = self.told(items, "worst-node")
        self.assertRegex(text, "^The loss of node a leaves a workload without a quorum, which does not come back")
        self.assertIn("The loss of node c takes down 1 workload", text)

    def test_a_quorum_that_stays_lost_has_its_own_cause_and_fix(self):
        host = "kubernetes.io/hostname"
        web = [pod(f"web-{i}", on, cpu="10m", nodeSelector={host: on}) for i, on in enumerate("ccccd")]
        items = [*cluster("aab"), *web]
        for member in items[4:6]:
            member["spec"]["nodeSelector"] = {host: "a"}
        text = self.told(items, "worst-node")
        self.assertRegex(
            text, r"^The loss of node a .* Why Without a, a pod of team/statefulset/db waits: .*hostname=a")
        self.assertIn("2. team/statefulset/db: Change its nodeSelector.", text)
        self.assertIn("The loss of node c leaves the most pods without a node.", text)

    def test_a_workload_that_stays_down_has_its_own_cause(self):
        host = "kubernetes.io/hostname"
        web = [pod(f"web-{i}", on, cpu="10m", nodeSelector={host: on}) for i, on in enumerate("ccccd")]
        text = self.told([*cluster("aaa", nodeSelector={host: "a"}), *web], "worst-node")
        self.assertRegex(text, r"^The loss of node a takes down .* Why Without a, a pod of team/statefulset/db waits")
        self.assertIn("Risk These workloads stay down: team/statefulset/db if a fails.", text)

    def test_a_lasting_outage_comes_before_a_brief_one_of_more_workloads(self):
        brief = [pod(f"{name}-0", "a") for name in ("web", "api")]
        text = self.told([*cluster("b", nodeSelector={"kubernetes.io/hostname": "b"}), *brief], "worst-node")
        self.assertRegex(text, "^The loss of node b leaves 1 workload down: too few pods of team/statefulset/db come")
        self.assertRegex(text, "Risk The loss of node a takes down 2 workloads.* That ends when the pods are replaced")

    def test_an_outage_that_lasts_in_some_runs_never_reads_as_brief(self):
        # Without b, api and three workers compete for two cores.
        sizes = {"a": "8", "b": "4", "c": "2"}
        items = [node(name, {ZONE: name}, {"cpu": cpu}) for name, cpu in sizes.items()]
        items += [pod(f"worker-{i}", on) for i, on in enumerate("aaaaaaabbb")]
        items += [pod("api-0", "b", cpu="250m"), pod("api-1", "b", cpu="250m"), pod("db-0", "c")]
        for lost, lasts in {
            "worst-node": "stay down: team/deployment/api if b fails",
            "worst-zone": "cannot fail without a lasting outage: b",
            "b": "team/deployment/api 2 0 0|too few pods of team/deployment/api come back",
        }.items():
            for seed in range(20, 140, 20):
                with self.subTest(lost=lost, seed=seed):
                    text = said(items, "simulate", "--assume-complete", "--runs=11", f"--seed={seed}", "-o", "wide",
                                "--remove-nodes", lost)
                    self.assertRegex(text, lasts)
                    self.assertNotIn("That ends", text)

    def test_a_named_node_names_each_workload_that_can_lose_the_last_room(self):
        items = [node("a"), node("b", has={"cpu": "1"}), pod("api-0", "a"), pod("web-0", "a")]
        text = said(items, "simulate", "--assume-complete", "--runs=11", "--remove-nodes", "a")
        in_table = re.findall(r"team/deployment/(\w+) 1 0 0", text)
        in_others = re.findall(r"In other runs than the table's, too few pods of team/deployment/(\w+) come back", text)
        self.assertEqual((len(in_table), sorted(in_table + in_others)), (1, ["api", "web"]), text)

    def test_a_workload_whose_last_pod_is_preempted_is_down(self):
        items = [node(name, has={"cpu": "2"}) for name in "ab"]
        items += [pod(f"api-{on}", on, priority=1000) for on in "ab"] + [pod("report-0", "b")]
        # The replacement of api does not tolerate c, but that of report does.
        elsewhere = items[:-1] + [node("c", taints=[{"key": "batch", "effect": "NoSchedule"}]),
                                  pod("report-0", "b", tolerations=[{"key": "batch", "operator": "Exists"}])]
        for in_the_end, objects in enumerate((items, elsewhere)):
            with self.subTest(in_the_end=in_the_end):
                words = ("simulate", "--assume-complete", "--remove-nodes", "a")
                text = said(objects, *words)
                self.assertRegex(text, "^The loss of node a takes down 1 workload")
                self.assertIn(f"team/deployment/report 1 0 {in_the_end}", text)
                self.assertIn("Without a, 1 pod needs a new node.", text)
                self.assertEqual(run(objects, *words, "--fail-on", "workloadsDown > 0").returncode, 1)

    def test_a_preempted_member_counts_against_the_quorum(self):
        def answer(priority):
            items = [node(name, has={"cpu": "1"}) for name in "bc"] + [node("a"), pod("api-0", "a", priority=1000)]
            items += [owned(pod(f"db-{i}", on, priority=priority), "StatefulSet", "db") for i, on in enumerate("abc")]
            return said(items, "simulate", "--assume-complete", "--remove-nodes", "a")

        text = answer(0)
        self.assertIn("Risk The loss of a leaves team/statefulset/db without a quorum.", text)
        self.assertIn("team/statefulset/db 3 1 1", text)
        self.assertIn("Raise the priority of team/statefulset/db", text)
        self.assertNotIn("Move members", text)
        raised = answer(1000)
        self.assertIn("team/statefulset/db 3 2 2", raised)
        self.assertNotIn("quorum", raised)

    def test_a_preempted_replacement_was_no_survivor(self):
        # web-0's replacement takes c before the second member of db is created, which preempts it.
        items = [node("a"), node("b", has={"cpu": "500m"}), node("c", has={"cpu": "1"})]
        items += [pod("web-0", "a"), pod("web-1", "b", cpu="500m")]
        items += [owned(pod(f"db-{i}", "a", cpu=cpu, priority=1000), "StatefulSet", "db")
                  for i, cpu in enumerate(("0", "1"))]
        text = said(items, "simulate", "--assume-complete", "--remove-nodes", "a")
        self.assertIn("1 pod is preempted.", text)
        self.assertIn("team/deployment/web 2 1 1", text)

    def test_a_second_quorum_that_stays_lost_does_not_read_as_brief(self):
        def members(name, hosts):
            return [owned(pod(f"{name}-{i}", on, cpu="10m", nodeSelector={"kubernetes.io/hostname": on}),
                          "StatefulSet", name) for i, on in enumerate(hosts)]

        text = self.told([*cluster(""), *members("db", "aab"), *members("zk", "ccd")], "worst-node")
        self.assertIn("stay down: team/statefulset/db if a fails, team/statefulset/zk if c fails.", text)
        self.assertNotIn("stay down", self.told([*cluster(""), *members("db", "aab")], "worst-node"))

    def test_the_first_fix_of_a_lost_quorum_keeps_it(self):
        def pinned(hosts):
            items = cluster(hosts, zones="abcd")
            for member, host in zip(items[4:], hosts):
                member["spec"]["nodeSelector"] = {"kubernetes.io/hostname": host}
            return items

        for lost in "a", "worst-node", "worst-zone":
            with self.subTest(lost):
                self.assertIn("Fix 1. Move members of team/statefulset/db away from a, until a majority is Ready",
                              self.told(pinned("aab"), lost))
                self.assertNotIn("quorum", self.told(pinned("acb"), lost))

    def test_three_nodes_with_quorums_are_named_and_no_workload_is_left_out(self):
        members = [owned(pod(f"db{host}-{i}", on, cpu="10m"), "StatefulSet", f"db{host}")
                   for host, other in ("ab", "bc", "cd", "da") for i, on in enumerate(host + host + other)]
        text = self.told([*cluster(""), *members], "worst-node")
        for host in "abc":
            self.assertIn(f"The loss of {host} leaves team/statefulset/db{host} without a quorum.", text)
        self.assertIn("The loss of another node leaves team/statefulset/dbd without a quorum.", text)

    def test_a_deployment_needs_no_majority(self):
        self.assertNotIn("quorum", self.told(cluster("aab", "ReplicaSet"), "a"))

    def test_a_zone_is_a_lasting_outage_only_if_the_members_cannot_come_back(self):
        text = self.told(cluster("abc", zones="xxyz"), "worst-zone")
        self.assertIn("some workloads are down until then", text)
        self.assertIn("PODS LOST x 2 - 1 0", text)
        self.assertIn("The loss of x leaves team/statefulset/db without a quorum", text)
        items = cluster("abc", zones="xxyz")
        for member in items[4:6]:
            member["spec"]["nodeSelector"] = {ZONE: "x"}
        self.assertIn("1 of 3 zones cannot fail without a lasting outage: x.", self.told(items, "worst-zone"))


class Compare(unittest.TestCase):
    def test_a_placement_names_the_quorum(self):
        self.assertRegex(
            said(cluster("abc"), *COMPARE, pack=PACK),
            "pack uses 1 of 4 nodes but risks a quorum; .* With pack, 1 more workload can lose its quorum with one"
            " node",
        )

    def test_replicas_that_come_together_are_named_also_without_a_saving(self):
        pinned = [pod(f"{host}-0", host, cpu="100m", nodeSelector={"kubernetes.io/hostname": host}) for host in "abcd"]
        self.assertRegex(said(cluster("abc", "ReplicaSet") + pinned, *COMPARE, pack=PACK),
                         r"pack uses 4 of 4 nodes;.* With pack, one node has all replicas of \S+/db\.")
        self.assertNotIn("all replicas", said(cluster("abc", "Job") + pinned, *COMPARE, pack=PACK))

    def test_the_advised_constraint_works_beside_a_tainted_node(self):
        tainted = node("control") | {"spec": {"taints": [{"key": "control", "effect": "NoSchedule"}]}}
        answer = said([*cluster("abcda"), tainted], *COMPARE, *ROLLOUTS, pack=PACK)
        self.assertIn("add the same constraint over zones", answer)
        advice = re.search(r"constraint over nodes, with DoNotSchedule,([^.]*)", answer)[1]
        spread = {name: int(value) if value.isdigit() else value for name, value in re.findall(r"(\w+): (\w+)", advice)}
        spread |= {"topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule",
                   "labelSelector": {"matchLabels": {"app": "db"}}}
        gate = "--fail-on", "podsWaiting > 0", "--fail-on", "quorumsOnOneNode > 0"
        done = run(
            [*cluster("abcda", topologySpreadConstraints=[spread]), tainted], *COMPARE, *ROLLOUTS, *gate, pack=PACK
        )
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_a_quorum_outweighs_a_saving(self):
        self.assertRegex(said(cluster("abc", "ReplicaSet"), *COMPARE, pack=PACK), "pack uses 1 of 4 nodes;")
        for mode in ROLLOUTS, ("--duration", "3d", "--autoscaler-flag", "scale-down-utilization-threshold=0.1"):
            answer = said(cluster("abc"), *COMPARE, *mode, pack=PACK)
            self.assertIn("Keep default", answer)
            self.assertEqual(answer.count("1 more workload can lose its quorum with one node"), 1)

    def test_a_workload_that_no_forecast_restarts(self):
        items = [*cluster("abc", "Cluster"), pod("web-0", "d", cpu="100m")]
        self.assertRegex(
            said(items, *COMPARE, "--rollouts", "2", pack=PACK),
            "Choose pack.* If pack places all pods again, 1 more workload can lose",
        )

    def test_memory_is_a_risk_but_no_harm(self):
        for mode in MODES:
            self.assertRegex(
                said(limited("8Gi"), *COMPARE, *mode, pack=PACK),
                r"With pack, the worst node's memory limits rise from \d+% to 156%",
            )
        self.assertIn("Choose pack", said(limited("8Gi"), *COMPARE, *ROLLOUTS, pack=PACK))

    def test_nothing_is_said_without_an_added_risk(self):
        overcommitted = [*limited("1Gi"), pod("huge-0", "a", limits={"memory": "64Gi"})]
        for items in limited("5Gi"), overcommitted, cluster("abc", "ReplicaSet"):
            for mode in MODES:
                self.assertNotRegex(said(items, *COMPARE, *mode, pack=PACK), "quorum|limits")

    def test_only_a_condition_on_a_risk_fails(self):
        items = cluster("abc", limits={"memory": "8Gi"})
        for mode in MODES:
            for condition, status in {
                "": 0,
                "podsLost > 0": 0,
                "podsWaiting > default in any run": 0,
                "nodesUsed > now": 0,
                "quorumsOnOneNode > default": 1,
                "memoryLimits > 100%": 1,
                "memoryLimits > 150%": 0,
            }.items():
                with self.subTest(condition, mode=mode):
                    gate = ("--fail-on", condition) if condition else ()
                    self.assertEqual(run(items, *COMPARE, *mode, *gate, pack=PACK).returncode, status)

    def test_parts_with_and_without_the_risks(self):
        for items, mode in (cluster("abc"), ("--runs", "3")), (cluster("abc", limits={"memory": "8Gi"}), ROLLOUTS):
            part = json.loads(said(items, *COMPARE, *mode, "--shard", "0/1", pack=PACK))
            merge = (*COMPARE, *mode, "--merge", "part")
            self.assertEqual(
                document(items, *merge, pack=PACK, part=json.dumps(part)), document(items, *COMPARE, *mode, pack=PACK)
            )

            part["runs"][1]["risks"].pop()
            self.assertEqual(run(items, *merge, pack=PACK, part=json.dumps(part)).returncode, 3)

            for each in part["runs"]:
                del each["risks"]
            files = {"pack": PACK, "part": json.dumps(part)}
            self.assertIsNone(document(items, *merge, **files)["configurations"][1]["runs"][1]["quorumsOnOneNode"])
            self.assertRegex(
                said(items, *merge, "--fail-on", "podsLost > 0", "-owide", **files),
                "(?=.*are not judged).* on one node 0 unknown unknown",
            )
            done = run(items, *merge, "--fail-on", "quorumsOnOneNode > 5", **files)
            self.assertEqual(done.returncode, 1)
            self.assertIn("quorumsOnOneNode is unknown", done.stderr)


class Suggest(unittest.TestCase):
    def test_a_quorum_rules_an_option_out(self):
        answer = document(cluster("abcd", zones="xxyz"), *SUGGEST)
        self.assertEqual(answer["outcome"], "ChangeNothing")
        details = [each["detail"] for each in answer["options"] if each["standing"] == "Harmful"]
        self.assertRegex(
            details[0], "can lose its quorum with one node.* Give team/statefulset/db a topology spread constraint"
        )

    def test_a_workload_that_no_forecast_restarts(self):
        answer = document([*cluster("abc", "Cluster"), pod("web-0", "d", cpu="100m")], *SUGGEST)
        self.assertIn("If all pods are placed again, 1 more workload can lose its quorum", " ".join(answer["risks"]))

    def test_memory_is_a_risk_of_the_chosen_option(self):
        answer = document(limited("8Gi"), *SUGGEST)
        self.assertEqual(answer["outcome"], "Change")
        self.assertIn("memory limits rise from 56% to 156%", " ".join(answer["risks"]))
