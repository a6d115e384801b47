# SPDX-License-Identifier: Apache-2.0
"""On seeded clusters, all commands tell the same story. TIGHTFIT_CLUSTERS sets how many are tried."""
import csv
import json
import os
import pathlib
import tempfile
import unittest

from launcher import launch
from seeded_clusters import GPU, KUBECTL, ZONE, deployment, seeded_cluster
from small_cluster import listing, meta, workload

# These rules keep a node whatever happens to the other nodes.
LASTING = {"NotAutoscaled", "NotInitialized", "NotEnoughPdb", "NodeGroupMinSizeReached"}


class OneStory(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "kubectl").write_text(KUBECTL)
        (self.folder / "kubectl").chmod(0o755)

    def on_all(self, check, step=1):
        # In cluster 107 a group at its minimum grows, and then loses a node.
        for seed in sorted({*range(0, int(os.environ.get("TIGHTFIT_CLUSTERS", "36")), step), 107}):
            self.items = seeded_cluster(seed)
            self.nodes = {each["metadata"]["name"]: each for each in self.items if each["kind"] == "Node"}
            (self.folder / "cluster").write_text(listing(self.items))
            with self.subTest(seed=seed):
                check(seed)

    def call(self, line, *more, source=("-f", "cluster")):
        done = launch(*line.split(), *more, *source, "--assume-complete", cwd=self.folder,
                      env={**os.environ, "PATH": f"{self.folder}:{os.environ['PATH']}"})
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return done

    def ask(self, line, **options):
        return json.loads(self.call(line + " -o json", **options).stdout)

    def test_a_live_read_a_dump_and_a_snapshot_give_the_same_answers(self):
        def check(_):
            (self.folder / "snapshot").write_text(self.call("snapshot", source=()).stdout)
            for line in ("explain deployment/w1", "explain node/n2", "drain", "simulate --duration 1h --runs 2",
                         "suggest --fixed-nodes --no-files --runs 3"):
                dump, live, stored = (
                    self.ask(line, source=source) for source in (("-f", "cluster"), (), ("-f", "snapshot"))
                )
                # These members repeat the flags of the question.
                for key in dump.keys() - {"cluster", "next", "steps", "routes"}:
                    self.assertEqual((line, key, live[key], stored[key]), (line, key, dump[key], dump[key]))
        self.on_all(check)

    def test_explain_score_and_simulate_name_the_same_node(self):
        def nodes_of(manifest):
            (self.folder / "new").write_text(json.dumps(manifest))
            placed = csv.DictReader(self.call("simulate --manifests new -o csv").stdout.splitlines())
            return {self.ask("explain deployment/new -f new")["node"] or "",
                    self.call("score deployment/new -f new --top 1 -o name").stdout.strip().removeprefix("node/"),
                    *[row["NODE"] for row in placed if "new" in row["POD"]][:1]}

        def check(seed):
            named = nodes_of(workload("new", cpu="700m"))
            named |= nodes_of(
                workload("new", cpu="700m", schedulerName="tightfit" if seed % 2 else "default-scheduler")
            )
            self.assertEqual(len(named), 1, named)
        self.on_all(check)

    def test_drain_explain_node_and_the_forecast_agree_on_each_node(self):
        def check(_):
            explained = {name: self.ask("explain node/" + name) for name in self.nodes}
            kept = {
                name for name, each in explained.items() if LASTING & {blocker["rule"] for blocker in each["blockers"]}
            }
            can_go = {name for name, each in explained.items() if each["removable"]}
            drain = self.ask("drain")
            by_drain = set(drain["nodeAutoscaling"]["removable"]["nodes"])
            for name in by_drain & kept:  # New nodes lift a group above its minimum.
                self.assertEqual(
                    LASTING & {blocker["rule"] for blocker in explained[name]["blockers"]}, {"NodeGroupMinSizeReached"}
                )
                self.assertIn("also adds", " ".join(drain["nodeAutoscaling"]["caveats"]))
            # What drain holds and the autoscaler removes has a reason of its own, and the reverse has a rule.
            for each in drain["nodes"]:
                self.assertNotEqual(each["drained"], bool(each["holds"]))
                rules = {blocker["rule"] for blocker in explained[each["name"]]["blockers"]}
                self.assertEqual(
                    "NotEnoughPdb" in rules, "DisruptionBudget" in {hold["reason"] for hold in each["holds"]}
                )
                if each["name"] in can_go and "PendingPod" in {hold["reason"] for hold in each["holds"]}:
                    self.assertIn("Pending pod", " ".join(explained[each["name"]]["caveats"]))
            # A Pending pod brings new nodes, after which the question is another one.
            if any(each["metadata"]["name"] == "train" for each in self.items):
                return
            outcome = self.ask("simulate --duration 2h --rollout-interval 0 --runs 1")["outcome"]
            gone = set(outcome.get("removedNodes", ()))
            self.assertFalse(gone & kept)
            self.assertEqual(bool(by_drain), bool(can_go))
            if not any(each["replacement"] for each in explained.values()):
                median = outcome["median"]
                self.assertEqual(bool(gone) or median["nodes"] < len(self.nodes), bool(can_go))
        self.on_all(check)

    def test_no_command_advertises_a_change_without_the_harm_that_another_finds(self):
        def check(_):
            plan = self.ask("drain")
            drained = [each["name"] for each in plan["nodes"] if each["drained"]]
            if (plan["nodeAutoscaling"]["higherThreshold"] or {}).get("nodes"):
                self.assertIn("rollouts stall", self.call("drain").stdout)
            for name in drained:
                self.assertNotIn("NodeGroupMinSizeReached", self.call("explain node/" + name).stdout)
            if any(each["metadata"]["name"] == "train" for each in self.items):
                self.assertIn("Insufficient " + GPU, self.ask("explain")["message"])
                self.assertEqual(plan["pendingAnyway"], ["team/train-5c8d7-0"])
            if drained:
                self.assertEqual(
                    self.ask("simulate --runs 5 --remove-nodes " + ",".join(drained))["outcome"]["median"]["podsLost"],
                    0,
                )
        self.on_all(check)

    def test_the_check_of_the_worst_zone_fails_exactly_if_that_of_a_named_zone_does(self):
        def check(_):
            zones = {each["metadata"]["labels"].get(ZONE) for each in self.nodes.values()} - {None}
            for condition in ("workloadsDown > 0", "podsLost > 1", "nodesUsed < 3"):
                fails = {
                    zone: self.call("simulate --runs 5 --remove-nodes", zone, "--fail-on", condition).returncode == 1
                    for zone in (*zones, "worst-zone")
                }
                self.assertEqual(fails.pop("worst-zone"), any(fails.values()), (condition, fails))
        self.on_all(check)

    def test_the_check_of_the_worst_node_names_the_nodes_whose_own_check_fails(self):
        def check(_):
            for condition in ("workloadsDown>0", "podsWaiting>now"):
                gate = f"simulate --runs 3 --fail-on {condition} --remove-nodes "
                failing = [name for name in sorted(self.nodes) if self.call(gate + name).returncode]
                self.assertEqual(self.ask(gate + "worst-node").get("failingLosses", []), failing[:4], condition)
        self.on_all(check, 5)

    def test_an_unrelated_pending_pod_changes_no_gate(self):
        statuses = set()

        def check(seed):
            stuck = deployment("stuck", [""], nodeSelector={"pool": "none"})
            (self.folder / "more").write_text(listing(self.items + stuck))
            (self.folder / "release").write_text(json.dumps(workload("w1", 2, cpu="9" if seed % 2 else "100m")))
            for change in ("--manifests release", "--manifests release --duration 3d", "--remove-nodes n2",
                           "--manifests release --rollouts 1", "--remove-nodes worst-zone"):
                for bound in ("rolloutsStalled>0", "podsWaiting>now", "podsWaiting>0"):
                    line = f"simulate --runs 3 {change} --fail-on {bound}"
                    status = self.call(line).returncode
                    self.assertEqual(self.call(line, source=("-f", "more")).returncode, status, line)
                    statuses.add(status)
        self.on_all(check, 5)
        self.assertEqual(statuses, {0, 1})

    def test_a_redacted_snapshot_gives_the_same_verdicts(self):
        taints = ["startup-taint.cluster-autoscaler.kubernetes.io/warm", "efs.csi.aws.com/agent-not-ready",
                  "node-role.kubernetes.io/infra", "example.com/own"]

        def verdicts(file):
            drain, suggestion, *forecasts = (self.ask(line, source=("-f", file)) for line in (
                "drain", "suggest --fixed-nodes --no-files --runs 3", "simulate --duration 2h --runs 2",
                "simulate --add-nodes auto --remove-nodes worst-zone --runs 2"))
            return ([[hold["reason"] for hold in each["holds"]] for each in drain["nodes"]],
                    [suggestion[key] for key in ("outcome", "configuration", "saving")],
                    len(suggestion["notRestarted"]),
                    [(each["then"], len(each.get("caveatDetails", ()))) for each in forecasts])

        def check(seed):
            self.nodes["n3"]["spec"]["taints"] = [{"key": taints[seed % 4], "effect": "NoSchedule"}]
            add_on = [meta(each, namespace="openshift-dns") for each in deployment("dns", ["n2", "n0"], cpu="10m")]
            text = listing(self.items + add_on).replace(":9:cpu", ":9:eksctl-prod-nodegroup-cpu-NodeGroup-1X2Y")
            (self.folder / "cluster").write_text(text)
            (self.folder / "redacted").write_text(self.call("snapshot --redact").stdout)
            self.assertNotRegex((self.folder / "redacted").read_text(), r"\b(warm|efs|prod|example|dns)\b")
            self.assertEqual(verdicts("redacted"), verdicts("cluster"))
        self.on_all(check, 5)

    def test_suggest_agrees_with_compare_and_drain_or_says_why_not(self):
        def check(seed):
            # With the chart, today's configuration has no name that compare takes.
            if seed % 2:
                return
            answer = self.ask("suggest --fixed-nodes --no-files")
            drained = self.call("drain -o name").stdout.replace("node/", "").split()
            self.assertEqual(answer["drainableNodes"], drained)
            changes_nothing = answer["outcome"] == "ChangeNothing"
            if changes_nothing and drained:
                self.assertRegex(answer["verdict"], f"drain` can free {len(drained)} of .*{drained[0]}")
            for option in answer["options"]:
                if not option["configuration"]:
                    continue
                compared = self.call("compare default --rollouts 3 -o json", option["configuration"]).stdout
                chooses = json.loads(compared)["forecast"]["summary"][0].startswith("Choose " + option["name"])
                if chooses and changes_nothing:
                    self.assertIn("compare` moves all workloads", answer["verdict"])
                if option["recommended"] and not chooses and not answer["notRestarted"]:
                    self.assertRegex(answer["verdict"], "Pending pods go|usable .* go")
        self.on_all(check, 2)
