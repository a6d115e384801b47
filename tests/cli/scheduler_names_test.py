# SPDX-License-Identifier: Apache-2.0
"""Who places a pod whose schedulerName has no profile, in every command."""
import json
import unittest

from small_cluster import document, node, pdb, pod, run, said, scheduler_config, workload

GKE = "gke.io/optimize-utilization-scheduler"
ASSUMED = "is assumed to filter and score by kube-scheduler's defaults"
BUDGET = pdb("none")


def packing(name):
    fit = {"name": "NodeResourcesFit", "args": {"scoringStrategy": {"type": "MostAllocated"}}}
    score = {"disabled": [{"name": "*"}], "enabled": [{"name": "NodeResourcesFit"}]}
    profile = {"schedulerName": name, "pluginConfig": [fit], "plugins": {"score": score}}
    return scheduler_config(profiles=[profile])


def cluster(*schedulers):
    """A nearly empty node for each name, with one pod of that scheduler."""
    pods = [pod(f"app{i}-1", f"n{i}", cpu="500m", schedulerName=name) for i, name in enumerate(schedulers)]
    return [*(node(f"n{i}") for i in range(len(schedulers))), *pods, BUDGET]


def highest(items, *words, **files):
    return document(items, "simulate", *words, "--orders=3", **files)["outcome"]["highest"]


def caveats(items, *words, **files):
    return [
        (each["message"], each["changesVerdict"])
        for each in document(items, *words, **files).get("caveatDetails", [])
        if each["kind"] == "Assumption"
    ]


class Served(unittest.TestCase):
    def test_its_pods_move_as_those_of_the_default_scheduler(self):
        plain = cluster(*["default-scheduler"] * 4)
        for items in cluster(*[GKE] * 4), cluster("default-scheduler", GKE, GKE, "tightfit"):
            self.assertEqual(said(items, "drain", "-o", "name"), said(plain, "drain", "-o", "name"))
            self.assertEqual(highest(items, "--remove-nodes=n1")["podsLost"], 0)
            self.assertEqual(highest(items, "--duration=3h", "--rollout-interval=0")["nodes"], 1)

    def test_the_assumed_scores_stand_above_the_verdicts_that_rest_on_them(self):
        items = [*cluster(GKE, GKE), pod("small-1", schedulerName=GKE), pod("large-1", cpu="9", schedulerName=GKE)]
        asked = {
            ("explain", "small-1"): True,
            ("score", "small-1"): True,
            ("simulate", "--rollouts=1"): True,
            ("explain", "large-1"): False,
            ("simulate", "--remove-nodes=n0"): False,
            ("capacity", "small-1"): False,
            ("drain", "n0"): False,
        }
        for words, decides in asked.items():
            self.assertEqual(caveats(items, *words), [(f"{GKE} {ASSUMED}; -c takes its configuration", decides)], words)
            self.assertEqual(caveats(items, *words, "-c", "own", own=packing(GKE)), [], words)
        self.assertIn("Insufficient cpu", said(items, "explain", "large-1"))

    def test_an_attempt_shows_a_scheduler_too(self):
        tried = pod("job-1", schedulerName="volcano")
        tried["status"]["conditions"] = [
            {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "no room"}
        ]
        self.assertEqual(said([node("a"), tried], "explain", "-o", "name"), "node/a")

    def test_one_that_ignores_a_pod_for_minutes_may_be_down(self):
        for since, doubted in ("2026-12-01T11:00:00Z", True), ("2026-12-01T11:59:00Z", False):
            items = [*cluster("tightfit", "tightfit"), pod("job-1", since=since, schedulerName="tightfit")]
            self.assertEqual(said(items, "drain", "n0").startswith("Not sure: tightfit may not be running"), doubted)


class Compare(unittest.TestCase):
    def used(self, items, *names, **files):
        return [
            each["outcome"]["highest"]["nodesUsed"]
            for each in document(items, "compare", *names, "--rollouts=3", **files)["configurations"]
        ]

    def test_a_file_with_one_profile_places_all_pods(self):
        before = self.used(cluster(*["default-scheduler"] * 4), "default", "own", own=packing("tightfit"))
        self.assertLess(before[1], before[0])
        trial = cluster("tightfit", *["default-scheduler"] * 3)
        self.assertEqual(self.used(trial, "default", "own", own=packing("tightfit")), before)
        self.assertEqual(caveats(trial, "compare", "default", "own", own=packing("tightfit")), [])

    def test_it_says_that_no_column_is_the_scheduler_of_today(self):
        self.assertIn(
            f"note: the scores of {GKE} are not known", said(cluster(GKE, GKE), "compare", "default", "pack-nodes")
        )


class Unserved(unittest.TestCase):
    def test_its_pods_stay_pending(self):
        items = [*cluster("default-scheduler"), pod("web-1", schedulerName="binpacking")]
        for flags in [], ["-c", "own"]:
            self.assertIn(
                "team/web-1,,,no profile for schedulerName binpacking",
                said(items, "simulate", "-o", "csv", *flags, own=packing("bin-packing")),
            )
        self.assertIn("(did you mean bin-packing?)", said(items, "simulate", "-c", "own", own=packing("bin-packing")))
        self.assertIn("team/web-1,,n0,", said(items, "simulate", "-o", "csv", "-c", "own", own=packing("binpacking")))
        self.assertIn("team/web-1,,n0,", said(items, "simulate", "-o", "csv", "--profile", "default-scheduler"))

    def test_explain_names_the_cause(self):
        items = [*cluster("tightfit"), pod("web-1", schedulerName="tightfti")]
        self.assertRegex(
            said(items, "explain"),
            '^team/web-1 waits for the scheduler "tightfti", .* No scheduler has tried it. Fix Did you mean tightfit',
        )
        answer = document(items, "explain")
        self.assertEqual((answer["node"], answer["message"]), (None, "no profile for schedulerName tightfti"))
        self.assertEqual(said(items, "explain", "-o", "name"), "")

    def test_an_update_to_it_stalls(self):
        for name, status in ("tightfti", 1), ("tightfit", 0):
            new = json.dumps(workload("app0", schedulerName=name))
            done = run(
                cluster("default-scheduler", "tightfit"),
                "simulate",
                "--pods",
                "new",
                "--fail-on",
                "rolloutsStalled > 0",
                new=new,
            )
            self.assertEqual(
                (done.returncode, "did you mean tightfit?" in " ".join(done.stdout.split())),
                (status, status == 1),
                done,
            )


class SeveralFiles(unittest.TestCase):
    def test_each_adds_its_profiles(self):
        items = [
            *cluster("one", "two"),
            node("spare"),
            pod("first-1", schedulerName="one"),
            pod("second-1", schedulerName="two"),
        ]
        for words in ("explain", "first-1"), ("score",), ("simulate",), ("drain", "n0", "n1"):
            self.assertEqual(
                caveats(items, *words, "-c", "one", "-c", "two", one=packing("one"), two=packing("two")), [], words
            )
            self.assertEqual(len(caveats(items, *words, "-c", "two", two=packing("two"))), 1, words)

    def test_none_is_dropped_in_silence(self):
        items = [*cluster("default-scheduler"), node("spare"), pod("web-1")]
        for last in packing("default-scheduler"), "scoringStrategy: {type: MostAllocated}":
            done = run(items, "explain", "-o", "name", "-c", "default", "-c", "last", last=last)
            self.assertRegex(done.stderr, "^warning: -c last replaces ")
            self.assertEqual(done.stdout, run(items, "explain", "-o", "name", "-c", "last", last=last).stdout)
