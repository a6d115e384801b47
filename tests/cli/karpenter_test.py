# SPDX-License-Identifier: Apache-2.0
"""Karpenter's new nodes, its replacements and its forecasts, and tightfit against the real one: see
data/karpenter/README.md.
"""

import collections
import json
import pathlib
import statistics
import tempfile
import unittest

import pytest
import recordings
from launcher import launch
from small_cluster import document, meta, node, pdb, pod, run, said, thing, workload

pytestmark = pytest.mark.long

ZONE = "topology.kubernetes.io/zone"
TYPE = "node.kubernetes.io/instance-type"
CAPACITY = "karpenter.sh/capacity-type"
EARLY = "2026-12-01T10:00:00Z"
CORES = {"m.large": 2, "m.xlarge": 4, "m.2xlarge": 8, "m.4xlarge": 16}
PRICES = "".join(f"{name},{cores * 0.05:.2f}\n" for name, cores in CORES.items())
APART = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
    {"labelSelector": {"matchLabels": {"app": "web"}}, "topologyKey": "kubernetes.io/hostname"}]}}
UNUSED_BUDGET = pdb("other", 1)


def among(key, *values):
    return {"key": key, "operator": "In", "values": list(values)}


def pool(types=("m.xlarge",), zones=("a",), capacity="on-demand", more=(), spec=None, **disruption):
    requirements = [among(ZONE, *zones), among(CAPACITY, capacity), *([among(TYPE, *types)] if types else []), *more]
    return thing(
        "karpenter.sh/v1",
        "NodePool",
        "general",
        spec={
            "template": {"spec": {"requirements": requirements}},
            "disruption": {"consolidateAfter": "0s", **disruption},
            **(spec or {}),
        },
    )


def machine(name, kind="m.xlarge", zone="a", capacity="on-demand", **labels):
    own = {
        "karpenter.sh/nodepool": "general",
        "karpenter.sh/initialized": "true",
        TYPE: kind,
        ZONE: zone,
        CAPACITY: capacity,
    }
    return node(name, {**own, **labels}, {"cpu": str(CORES[kind]), "memory": f"{4 * CORES[kind]}Gi"})


def claim(on, *conditions, last=EARLY):
    return thing(
        "karpenter.sh/v1",
        "NodeClaim",
        "claim-" + on,
        status={
            "nodeName": on,
            "lastPodEventTime": last,
            "conditions": [{"type": each, "status": "True"} for each in conditions],
        },
    )


def web(count, **spec):
    return [pod(f"web-{i}", f"n{i}", since=EARLY, **spec) for i in range(count)]


def machines(count, *shape, **labels):
    return [machine(f"n{i}", *shape, **labels) for i in range(count)]


def rules(answer):
    return [each["rule"] for each in answer["blockers"]]


def ask(items, *words, **files):
    return document([*items, UNUSED_BUDGET], *words, "--assume-complete", **files)


def after(items, *words, duration="6h", **files):
    """The medians at the end of a period without rollouts."""
    return ask(items, "simulate", "--duration", duration, "--rollout-interval=0", *words, **files)["outcome"]["median"]


class OneNode(unittest.TestCase):
    def explain(self, items, *flags, **files):
        """The answer for n0, which is the same from a snapshot."""
        answer = ask(items, "explain", "node/n0", *flags, **files)
        for how in [], ["--redact"]:
            copy = json.loads(said([*items, UNUSED_BUDGET], "snapshot", *how))["items"]
            again = document(copy, "explain", "node/" + copy[0]["metadata"]["name"], *flags, **files)
            if not files or not how:  # a price list does not have the redacted names
                self.assertEqual((rules(again), bool(again["replacement"]), again["drifted"]),
                                 (rules(answer), bool(answer["replacement"]), answer["drifted"]))
        return answer

    def test_a_zone_without_nodes_counts_for_spreading(self):
        for when, rule in ("DoNotSchedule", "NoPlaceToMovePods"), ("ScheduleAnyway", "Preference"):
            spread = [
                {
                    "maxSkew": 1,
                    "topologyKey": ZONE,
                    "whenUnsatisfiable": when,
                    "labelSelector": {"matchLabels": {"app": "web"}},
                }
            ]
            items = [machine("n0"), machine("n1"), machine("n2", zone="b"), *web(3, topologySpreadConstraints=spread)]
            self.assertEqual(rules(self.explain([*items, pool(zones="abc")])), [rule])
            self.assertEqual(rules(self.explain([*items, pool(zones="ab")])), [])

    def test_the_first_term_holds_while_a_new_node_can_meet_it(self):
        def cluster(order, zones):
            terms = [{"matchExpressions": [among(ZONE, zone)]} for zone in order]
            affinity = {
                "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}
            }
            return [machine("n0"), machine("n1", zone="b"), *web(1, affinity=affinity), pool(zones=zones)]
        self.assertIn("holds to an earlier term", self.explain(cluster("ab", "ab"))["answer"])
        self.assertEqual(rules(self.explain(cluster("ba", "ab"))), [])
        self.assertEqual(rules(self.explain(cluster("ab", "b"))), [])

    def test_a_node_claim_settles_consolidate_after(self):
        items = [*machines(2), *web(1), pool(consolidateAfter="1h")]
        self.assertFalse(self.explain(items)["certain"])
        settled = self.explain([*items, claim("n0", "Consolidatable"), claim("n1", "Consolidatable")])
        self.assertEqual((settled["removable"], settled["certain"]), (True, True))
        self.assertEqual(rules(self.explain([*items, claim("n0", last="2026-12-01T11:30:00Z")])), ["ConsolidateAfter"])
        self.assertEqual(rules(self.explain([*items, claim("n0")])), [])  # the condition lags behind the time

    def test_drift_overrules_the_policy_but_not_a_budget(self):
        items = [*machines(2), *web(2), claim("n0", "Drifted")]
        self.assertRegex(
            self.explain([*items, pool(consolidationPolicy="WhenEmpty")])["answer"],
            "^Karpenter will replace n0, because",
        )
        closed = pool(consolidationPolicy="WhenEmpty", budgets=[{"nodes": "0", "reasons": ["Drifted"]}])
        self.assertFalse(self.explain([*items, closed])["drifted"])

    def test_the_cheapest_known_type_replaces_a_node(self):
        items = [machine("n0", "m.4xlarge"), machine("n1", "m.xlarge"), *web(2, affinity=APART)]
        answer = self.explain([*items, pool(["m.xlarge", "m.4xlarge"])], "--prices=prices", prices=PRICES)
        self.assertEqual(
            (answer["replacement"]["type"], answer["replacement"]["monthlySaving"], answer["certain"]),
            ("m.xlarge", 438, True),
        )
        self.assertFalse(
            self.explain([*items, pool(["m.xlarge", "m.4xlarge"])])["certain"]
        )  # sizes stand in for prices
        by_name = self.explain([*items, pool(CORES)], "--prices=prices", prices=PRICES)
        self.assertEqual((by_name["replacement"]["type"], by_name["certain"]), ("m.large", False))
        alone = self.explain([*items, pool(["m.4xlarge"])])
        self.assertEqual((alone["replacement"], alone["certain"]), (None, True))

    def test_bounds_of_requirements(self):
        cpu = "karpenter.k8s.aws/instance-cpu"
        items = [machine("n0", "m.4xlarge", **{cpu: "16"}), *web(1)]
        for operator, kind in ("Gt", "m.2xlarge"), ("Gte", "m.xlarge"):
            own = pool((), more=[{"key": cpu, "operator": operator, "values": ["4"]}])
            self.assertEqual(
                ask([*items, own], "explain", "node/n0", "--prices=prices", prices=PRICES)["replacement"]["type"], kind
            )
        misspelt = run([*items, pool(more=[{"key": cpu, "operator": "in", "values": ["4"]}])], "explain", "node/n0")
        self.assertIn("requirements[3].operator", misspelt.stderr)

    def test_a_type_without_the_labels_of_a_requirement_is_not_known_to_be_allowed(self):
        size = "karpenter.k8s.aws/instance-size"
        managed = node(
            "system",
            {TYPE: "m.large", ZONE: "a"},
            {"cpu": "2", "memory": "8Gi"},
            taints=[{"key": "system", "effect": "NoSchedule"}],
        )
        items = [machine("n0", "m.4xlarge", **{size: "4xlarge"}), managed, *web(1)]
        self.assertEqual(ask([*items, pool(())], "explain", "node/n0")["replacement"]["type"], "m.large")
        own = pool((), more=[{"key": size, "operator": "NotIn", "values": ["large"]}])
        self.assertIsNone(ask([*items, own], "explain", "node/n0")["replacement"])

    def test_drain_replaces_only_what_is_left_after_the_removals(self):
        items = [*machines(7, "m.2xlarge"), *web(7, cpu="1900m"), pool(CORES)]
        answer = ask(items, "drain", "--prices=prices", prices=PRICES)["nodeAutoscaling"]
        self.assertEqual((len(answer["removable"]["nodes"]), answer["replaced"]), (5, []))

    def test_a_spot_node_is_not_replaced_by_a_spot_node(self):
        items = [machine("n0", "m.4xlarge", capacity="spot"), *web(1), pool((), capacity="spot")]
        answer = self.explain(items, "--prices=prices", prices=PRICES)
        self.assertEqual(
            (rules(answer), answer["replacement"]), (["NoPlaceToMovePods", "SpotToSpotConsolidation"], None)
        )
        gated = self.explain(
            items, "--prices=prices", "--autoscaler-flag=feature-gates=SpotToSpotConsolidation=true", prices=PRICES
        )
        self.assertIn("only if 15 cheaper types", gated["blockers"][1]["message"])
        self.assertIn("1 oversized spot node: n0 (6% needed)", said([*items, UNUSED_BUDGET], "drain"))

    def test_drain_names_what_is_replaced_and_what_it_leaves_out(self):
        items = [*machines(3, "m.2xlarge"), *web(3, affinity=APART), pool(CORES)]
        unknown = ask(items, "drain")["nodeAutoscaling"]
        self.assertEqual(
            (unknown["oversized"], unknown["replaced"], unknown["certain"]), (["n0", "n1", "n2"], [], False)
        )
        known = ask(items, "drain", "--prices=prices", prices=PRICES)["nodeAutoscaling"]
        self.assertEqual(([each["type"] for each in known["replaced"]], known["oversized"]), (["m.large"] * 3, []))
        self.assertFalse(any(each["alsoBlocked"] for each in known["replaced"]))

    def test_drain_says_when_a_node_is_both_blocked_and_replaced(self):
        term = APART["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"][0]
        rather_apart = {
            "podAntiAffinity": {
                "preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "podAffinityTerm": term}]
            }
        }
        items = [*machines(2, "m.2xlarge"), *web(2, affinity=rather_apart), pool(CORES), UNUSED_BUDGET]
        answer = ask(items, "drain", "--prices=prices", prices=PRICES)["nodeAutoscaling"]
        both = [each["node"] for each in answer["replaced"] if each["alsoBlocked"]]
        self.assertEqual((len(both), both), (1, answer["blocked"]["nodes"]))
        self.assertIn(
            f"include {both[0]}, so the savings of removing and of replacing do not add up",
            said(items, "drain", "--prices=prices", prices=PRICES),
        )


class OverTime(unittest.TestCase):
    IDLE = (*machines(4), *web(4, cpu="500m"))

    def test_the_node_pool_decides(self):
        self.assertEqual(after([*self.IDLE, pool()])["nodes"], 1)
        for kept in (
            {"consolidationPolicy": "WhenEmpty"},
            {"consolidateAfter": "Never"},
            {"budgets": [{"nodes": "0"}]},
            {"consolidateAfter": "9h"},
        ):
            outcome = after([*self.IDLE, pool(**kept)])
            self.assertEqual((outcome["nodes"], outcome["evictions"]), (4, 0), kept)
        self.assertEqual(after([*self.IDLE, machine("empty"), pool(consolidationPolicy="WhenEmpty")])["nodes"], 4)

    def test_its_own_rules_for_pods_apply(self):
        scratch = web(4, cpu="500m", volumes=[{"name": "tmp", "emptyDir": {}}])
        self.assertEqual(after([*machines(4), *scratch, pool()])["nodes"], 1)
        for value, nodes in ("true", 4), ("24h", 4), ("3h", 1):
            pinned = [meta(each, annotations={"karpenter.sh/do-not-disrupt": value}) for each in web(4, cpu="500m")]
            self.assertEqual(after([*machines(4), *pinned, pool()], duration="18h")["nodes"], nodes, value)

    def test_the_successors_of_a_terminating_pod_keep_their_nodes(self):
        pods = [meta(each, annotations={"karpenter.sh/do-not-disrupt": "true"}) for each in web(3, cpu="3")]
        meta(pods[0], deletionTimestamp=EARLY)
        outcome = ask([*machines(3), *pods, pool()], "simulate", "--duration=12h", "--rollout-interval=2h")["outcome"][
            "median"
        ]
        self.assertEqual((outcome["evictions"], outcome["podsWaiting"]), (0, 0))

    def test_a_pending_pod_gets_the_cheapest_type_that_holds_it(self):
        full = [
            machine("n0", "m.large"),
            machine("n1", "m.large"),
            machine("n2", "m.2xlarge"),
            machine("n3", "m.4xlarge"),
            *[pod(f"db-{i}", f"n{i}", cpu=cpu) for i, cpu in enumerate(["2", "2", "8", "16"])],
            pod("index-1", cpu="6"),
        ]
        kinds = ["m.large", "m.2xlarge", "m.4xlarge"]
        outcome = after([*full, pool(kinds, consolidationPolicy="WhenEmpty")], "--prices=prices", prices=PRICES)
        self.assertEqual((outcome["podsWaiting"], outcome["monthlyPrice"]), (0, f"{36 * 0.05 * 730:.2f}"))
        added = ask([*full, pool(kinds)], "simulate", "--add-nodes=auto")["outcome"]["addedNodes"]
        self.assertEqual([(each["instanceType"], each["nodes"]) for each in added], [("m.2xlarge", 1)])
        limited = ask(
            [*full, pool(kinds, spec={"limits": {"cpu": "30"}})], "simulate", "--duration=1h", "--rollout-interval=0"
        )["outcome"]
        self.assertEqual((limited["median"]["podsWaiting"], limited["exceededLimits"][0]["resource"]), (1, "cpu"))

    def test_suggest_names_the_limit_for_which_pods_stay_pending(self):
        items = [machine("n0"), *web(1, cpu="4"), pod("index-1", cpu="3"), pool(spec={"limits": {"cpu": "4"}})]
        self.assertRegex(
            ask(items, "suggest", "--no-files")["verdict"],
            r"Pods stay Pending because of a limit\. NodePool general would need",
        )

    def test_an_unknown_type_may_help(self):
        items = [machine("n0"), *web(1), pod("index-1", cpu="6"), UNUSED_BUDGET]
        for flag in "--add-nodes=auto", "--duration=1h":
            text = said([*items, pool(())], "simulate", flag)
            self.assertRegex(text, "^Not sure: no known instance type fits team/")
            self.assertNotIn("would help", text)
            self.assertNotIn("Not sure", said([*items, pool()], "simulate", flag))

    def test_a_node_is_not_empty_while_a_pod_of_a_stateful_set_terminates(self):
        items = [machine("n0"), pod("db-0", "n0", "StatefulSet"), pool(consolidationPolicy="WhenEmpty")]
        outcome = ask(items, "simulate", "--duration=1d", "--rollout-interval=1h", "--pod-stop=30s")["outcome"][
            "highest"
        ]
        self.assertEqual(outcome["longestWaitSeconds"], 0)

    def test_nodes_are_replaced(self):
        items = [*machines(3, "m.2xlarge"), *web(3, affinity=APART)]
        outcome = after([*items, pool(CORES)], "--prices=prices", prices=PRICES)
        self.assertEqual((outcome["nodes"], outcome["evictions"], outcome["monthlyPrice"]), (3, 3, "219.00"))
        drifted = after([*items, claim("n0", "Drifted"), pool(["m.2xlarge"], consolidationPolicy="WhenEmpty")])
        self.assertEqual((drifted["nodes"], drifted["evictions"]), (3, 1))

    def test_each_autoscaler_has_its_own_nodes(self):
        group = [node(f"g{i}", {"eks.amazonaws.com/nodegroup": "system"}) for i in range(3)]
        items = [*self.IDLE, *group, pod("dns-1", "g0", cpu="3"), pool(consolidationPolicy="WhenEmpty")]
        self.assertEqual(after(items)["nodes"], 7)
        self.assertEqual(after(items, "--autoscaler-flag=scale-down-enabled=true")["nodes"], 5)
        booting = [*items, pod("index-1", cpu="4")]  # when the period ends
        self.assertEqual(after(booting, "--autoscaler-flag=scale-down-enabled=true", duration="1m")["podsWaiting"], 0)

    def test_a_node_is_tried_again_when_another_one_has_settled(self):
        pinned = meta(pod("db-1", "n1"), annotations={"karpenter.sh/do-not-disrupt": "true"})
        self.assertEqual(after([*machines(2), *web(1), pinned, pool(consolidateAfter="1h")])["nodes"], 1)

    def test_a_history_of_jobs(self):
        jobs = "name,start,duration,cpu,memory,count\n"
        jobs += "build,2026-12-01T12:00:00Z,1h,3,1Gi,5\nlint,2026-12-01T18:00:00Z,10m,1,1Gi,1\n"
        outcome = ask(
            [
                machine("n0"),
                meta(pod("db-1", "n0", cpu="2"), annotations={"karpenter.sh/do-not-disrupt": "true"}),
                pool(),
            ],
            "simulate",
            "--trace=jobs",
            jobs=jobs,
        )["outcome"]["median"]
        self.assertEqual((outcome["nodes"], outcome["evictions"], outcome["podsWaiting"]), (1, 0, 0))
        self.assertAlmostEqual(outcome["nodeHours"], 6.2 + 5 * 1.06, delta=1)

    def test_only_what_is_not_modelled_is_doubted(self):
        def caveats(*pools):
            answer = ask([*self.IDLE, *pools], "compare", "default", "pack-nodes", "--duration=1d")
            return " ".join(each["message"] for each in answer.get("caveatDetails", []) if each["changesVerdict"])
        self.assertEqual(caveats(pool()), "")
        self.assertIn("NodePools are missing", caveats())
        self.assertIn("the policy Balanced", caveats(pool(consolidationPolicy="Balanced")))
        self.assertIn(
            "a budget with a schedule", caveats(pool(budgets=[{"nodes": "0", "schedule": "@daily", "duration": "1h"}]))
        )

    def test_the_patch_gives_the_saving_that_was_promised(self):
        for before in {"consolidationPolicy": "WhenEmpty"}, {"consolidateAfter": "Never"}:
            items = [*self.IDLE, workload("web", 4, cpu="500m"), pool(**before)]
            answer = ask(items, "suggest", "--no-files")
            self.assertEqual(
                (answer["outcome"], answer["consolidationPolicy"], answer["threshold"]),
                ("Change", "WhenEmptyOrUnderutilized", None),
            )
            patch = next(
                each for each in answer["next"] if each.startswith("kubectl patch nodepools.karpenter.sh general")
            )
            items[-1]["spec"]["disruption"].update(json.loads(patch.split("'")[1])["spec"]["disruption"])
            again = ask(items, "suggest", "--no-files")
            self.assertIsNone(again["consolidationPolicy"])
            self.assertEqual(
                again["options"][0]["nodes"], next(each["nodes"] for each in answer["options"] if each["recommended"])
            )


class Recordings(unittest.TestCase):
    # A part of Karpenter's message, and our rules that mean the same.
    REASONS = (
        ("isn't managed", {"NotAutoscaled"}),
        ("do-not-disrupt", {"DoNotDisrupt"}),
        ("pdb", {"NotEnoughPdb", "MultiplePdbs"}),
        ("whenempty", {"ConsolidationPolicy"}),
        ("consolidation disabled", {"ConsolidationDisabled"}),
        ("not consolidatable yet", {"ConsolidateAfter"}),
        ("spottospot", {"SpotToSpotConsolidation"}),
        ("", {"NoPlaceToMovePods", "Preference"}),
    )
    PRICED = "--price-label=eks-node-viewer/instance-price"

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.data = pathlib.Path(folder.name)
        recordings.unpack(cls.data, recordings.ARCHIVE.parent.parent / "karpenter/recordings.tar.xz")

    def ask(self, name, *words):
        return json.loads(launch(*words, "-f", self.data / name / "cluster.json", "-o", "json", check=True).stdout)

    def recorded(self, name, file):
        return json.loads((self.data / name / file).read_text())

    def agrees(self, real, ours):
        verdicts = {real["verdict"], *real.get("also", [])}
        if ours["removable"] or ours["replacement"]:
            return ("Delete" if ours["removable"] else "Replace") in verdicts
        same = {"NodePoolBudget"} if real["verdict"] == "Budget" else next(
            same for text, same in self.REASONS if text in real.get("message", "").lower())
        return not verdicts <= {"Delete", "Replace"} and bool(same & set(rules(ours)))

    def test_verdicts(self):
        counts = collections.Counter()
        for folder in sorted(self.data.iterdir()):
            kind = "by hand" if folder.name.startswith("rules") else "seeded"
            for name, real in self.recorded(folder.name, "verdicts.json").items():
                ours = self.ask(folder.name, "explain", "node/" + name, self.PRICED)
                counts[kind, "agrees" if self.agrees(real, ours) else "wrong" if ours["certain"] else "not sure"] += 1
        self.assertEqual(
            dict(counts), {("seeded", "agrees"): 183, ("by hand", "agrees"): 104, ("by hand", "not sure"): 9}
        )

    def test_the_saving_of_drain(self):
        for name in "peak-empty-4", "peak-flex-1", "peak-two-10":
            real = self.recorded(name, "run-default.json")
            before = real["before"]["pricePerHour"]
            ours = self.ask(name, "drain", self.PRICED)["nodeAutoscaling"]["removable"]["monthlyPrice"] / 730
            self.assertAlmostEqual(
                100 * ours / before, 100 - 100 * real["after"]["pricePerHour"] / before, delta=3, msg=name
            )

    def test_the_options_for_a_pool_that_removes_only_empty_nodes(self):
        answer = self.ask("rest-empty-4", "suggest", "--no-files", self.PRICED)
        self.assertLess(answer["steps"][0]["saving"]["percent"], 3)
        savings = {
            (bool(each["configuration"]), bool(each["consolidationPolicy"])): each["saving"]["percent"]
            for each in answer["options"]
        }
        packed = self.recorded("rest-empty-4", "week-pack-nodes.json")
        switched = self.recorded("rest-empty-4", "run-default-switched.json")
        before = packed["before"]["pricePerHour"]
        self.assertAlmostEqual(
            savings[True, False],
            100 - 100 * statistics.mean(each["pricePerHour"] for each in packed["steps"]) / before,
            delta=8,
        )
        self.assertAlmostEqual(savings[False, True], 100 - 100 * switched["after"]["pricePerHour"] / before, delta=8)

    def test_packing_spares_evictions_and_compare_agrees(self):
        answer = self.ask("rest-one-8", "suggest", "--no-files", self.PRICED)
        self.assertEqual(answer["outcome"], "Change")
        self.assertIn("The bill stays the same, but Karpenter evicts about", answer["verdict"])
        compared = self.ask(
            "rest-one-8",
            "compare",
            "default",
            answer["configuration"],
            "--duration=7d",
            "--autoscaler=karpenter",
            self.PRICED,
        )
        self.assertIn("the bill stays the same, but Karpenter evicts about", json.dumps(compared))
