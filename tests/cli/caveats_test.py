# SPDX-License-Identifier: Apache-2.0
"""Which caveats stand above an answer, which ones below it, and that normal input gets none.
"""
import contextlib
import json
import os
import pathlib
import pty
import subprocess
import tempfile
import termios
import unittest

import small_cluster as build
from launcher import launch
from small_cluster import document, meta, node, pod, run, said, thing, workload

BUDGET = build.pdb("other")
LOGS = [{"name": "logs", "hostPath": {"path": "/var/log"}}]
CLAIM = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]


def cluster(version="v1.37.0"):
    nodes = [node("a"), node("b")]
    for each in nodes:
        each["status"]["nodeInfo"] = {"kubeletVersion": version}
    return [*nodes, meta(pod("dns-1", "a", cpu="100m"), namespace="dns"), pod("web-1", "a"), pod("web-2", "b")]


def details(items, *words, **files):
    return {
        (each["kind"], each["changesVerdict"]) for each in document(items, *words, **files).get("caveatDetails", [])
    }


class Places(unittest.TestCase):
    def test_normal_input_gets_none(self):
        items = [*cluster(), BUDGET, pod("web-3"), node("c"), pod("api-1", "c")]
        for command in ("nodes", "requests", "score", "explain", "capacity web-3", "drain c", "simulate",
                        "compare default pack-nodes", "simulate --rollouts 1 --orders 1"):
            done = run(items, *command.split())
            self.assertNotRegex(done.stdout, "Not sure|note:", command)
            self.assertEqual((done.returncode, done.stderr, details(items, *command.split())), (0, "", set()), command)

    def test_an_older_release_is_one_note_at_the_end(self):
        items = cluster("v1.33.5")
        for command in "nodes", "explain web-1", "explain node/b", "compare default pack-nodes":
            text = run(items, *command.split()).stdout
            note = r"note: rules of Kubernetes 1.34; the cluster runs 1.33 \(by its kubelet\)"
            self.assertRegex(text, rf"\n\n{note}\n(-o wide adds .*\n)?\Z")
            self.assertEqual((text.count("1.33"), "Not sure" in text), (1, "node/" in command), text)
        answer = document(items, "explain", "web-1")
        self.assertEqual((answer["certain"], answer["input"]["unsupportedRelease"]), (True, "1.33"))
        done = run(items, "nodes", "-o", "name")
        self.assertEqual(done.stdout, "node/a\nnode/b\n")
        self.assertRegex(done.stderr, "^note: rules of")

    def test_it_decides_only_a_verdict_that_it_can_change(self):
        for cpu, decides in ("1", True), ("9", False):
            items = [*cluster(), pod("db-0", cpu=cpu, volumes=CLAIM)]
            answer = document(items, "explain")
            self.assertEqual(
                (answer["certain"], answer["notConsidered"]), (not decides, ["persistentVolumeClaim data"])
            )
            lines = run(items, "explain").stdout.splitlines()
            self.assertEqual(
                lines[0 if decides else -1],
                ("Not sure: {}." if decides else "note: {}").format(
                    "this does not consider persistentVolumeClaim data"
                ),
            )
            self.assertEqual(sum("does not consider" in line for line in lines), 1)

    def test_every_format_has_them_in_order(self):
        items = [*cluster("v1.33.5"), pod("db-0", "b", volumes=CLAIM)]
        for form, verdict in ("table", "After 1"), ("html", "<h1"), ("svg", "nodes used"):
            done = run(items, "simulate", "--rollouts", "1", "--orders", "1", "-o", form)
            self.assertRegex(
                done.stdout, f"(?s)Not sure: this does not consider the volumes.*{verdict}.*note: rules of"
            )
            self.assertEqual("warning: not sure" in done.stderr, form != "table")
        for flags in "-o csv", "-o name", "--no-headers":
            done = run(items, "simulate", "--from-empty", *flags.split())
            self.assertNotRegex(done.stdout, "ot sure|note:")
            self.assertRegex(done.stderr, "^warning: not sure: .*volumes.*\nnote: rules of")

    def test_a_page_has_no_paragraph_for_an_empty_line(self):
        page = run([*cluster(), pod("big-1", cpu="9")], "simulate", "-o", "html").stdout
        self.assertRegex(page, "Pods without a node</h2>\n<div")

    def test_unknown_flags_cannot_lift_an_annotation(self):
        keep = {"cluster-autoscaler.kubernetes.io/safe-to-evict": "false"}
        for blocker, decides in (meta(pod("db-0", "b", cpu="0"), annotations=keep), False), (
            pod("db-0", "b", cpu="0", volumes=LOGS),
            True,
        ):
            self.assertEqual(details([*cluster(), blocker], "explain", "node/b"), {("NodeAutoscaler", decides)})

    def test_budgets_matter_only_if_pods_are_evicted(self):
        items = [*cluster(), node("c")]
        self.assertEqual(details(items, "drain", "b"), {("NotInInput", True)})
        self.assertEqual(details(items, "drain", "c"), {("NotInInput", False)})


class Gates(unittest.TestCase):
    def test_a_gate_passes_unless_a_caveat_could_make_it_fail(self):
        items = [*cluster("v1.33.5"), pod("db-0", volumes=CLAIM)]
        for flags, status in (
            ("podsWaiting>0", 3),
            ("podsWaiting>0 --assume-complete", 0),
            ("nodesUsed>2", 0),
            ("podsPlaced>0", 1),
        ):
            done = run(items, "simulate", "--fail-on", *flags.split())
            self.assertEqual(done.returncode, status, flags)
            self.assertEqual("cannot pass: this does not consider the volumes" in done.stderr, status == 3)
        self.assertEqual(
            run([*cluster("v1.33.5"), pod("db-0")], "simulate", "--fail-on", "podsWaiting>0").returncode, 0
        )


class Noise(unittest.TestCase):
    def test_events_operators_and_equal_copies(self):
        owner = {"apiVersion": "example.com/v1", "kind": "Shop", "name": "shop", "controller": True}
        items = [*cluster(), thing("v1", "Event", "e"), meta(workload("managed"), ownerReferences=[owner])]
        done = run(items, "snapshot", "-f", "more", more=build.listing([items[0], pod("web-1", "a")]))
        saved = json.loads(done.stdout)["items"]
        names = [each["metadata"]["name"] for each in saved]
        self.assertEqual((done.stderr, names.count("web-1"), names.count("a")), ("", 1, 1))
        self.assertEqual(run(saved, "nodes").stderr, "")
        for copy in pod("web-1", "b"), pod("web-1", "a", cpu="2"), node("a", unschedulable=True):
            self.assertIn("is also at", run(items, "nodes", "-f", "more", more=build.listing([copy])).stderr)

    def test_replicas_block_once(self):
        items = [
            *cluster(),
            *(pod(f"worker-{i}", "b", cpu="10m", volumes=LOGS) for i in range(10)),
            pod("zz", "b", owner="", cpu="0"),
        ]
        items[1]["status"]["allocatable"]["memory"] = "64Gi"
        text = said(items, "explain", "node/b")
        self.assertRegex(
            text,
            "10 pods of team/replicaset/worker-5c8d7 has the hostPath volume logs.*team/zz has no"
            " controller.*pod template",
        )
        self.assertEqual(text.count("hostPath"), 1)
        self.assertEqual(len(document(items, "explain", "node/b")["blockers"]), 11)

    def test_an_update_keeps_its_claims(self):
        def stateful_set(replicas, cpu):
            made = workload("db", replicas, "StatefulSet", cpu=cpu)
            made["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}}]
            return made

        member = pod(
            "db-0", "b", "StatefulSet", volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data-db-0"}}]
        )
        member["metadata"]["ownerReferences"][0]["name"] = "db"
        items = [*cluster(), member, meta(stateful_set(1, "1"), uid="u"), build.bound_claim("data-db-0", "disk"),
                 build.persistent_volume("disk", csi={"driver": "disk.example.com", "volumeHandle": "v"}),
                 thing("storage.k8s.io/v1", "CSINode", "b", spec={"drivers": []})]
        for replicas, expected in (1, []), (2, ["the volumes of 1 pod"]):
            answer = document(items, "simulate", "--pods", "new", new=json.dumps(stateful_set(replicas, "2")))
            self.assertEqual(answer["notConsidered"], expected)

    def test_names_are_names(self):
        words = "compare", "default", "pack-nodes", "-o", "name"
        self.assertRegex(run(cluster(), *words).stdout, r"\Anode/[ab]\n\Z")
        trace = "time,workload,replicas\n2026-12-01T12:00:00Z,team/replicaset/web-5c8d7,1\n"
        for done in run(cluster(), *words, "--rollouts", "1"), run(
            cluster(), "simulate", "--trace", "t", "-o", "name", t=trace
        ):
            self.assertEqual((done.returncode, done.stdout), (0, ""), done.stderr)
            self.assertIn("-o name lists nothing", done.stderr)


class Forecasts(unittest.TestCase):
    def test_the_autoscaler_needs_budgets(self):
        self.assertIn(("NotInInput", True), details(cluster(), "simulate", "--duration", "1h"))
        self.assertNotIn(("NotInInput", True), details([*cluster(), BUDGET], "simulate", "--duration", "1h"))


class Terminal(unittest.TestCase):
    def test_warnings_and_findings_wrap(self):
        config = build.scheduler_config(percentageOfNodesToScore=101)
        for words, text in (["nodes", "-o", "name", "-f"], build.listing([node("a"), node("b")])), (
            ["validate"],
            config,
        ):
            with tempfile.TemporaryDirectory() as folder:
                pathlib.Path(folder, "in").write_text(text)
                command = ["--color", "never", *words, "in"]
                piped = launch(*command, cwd=folder, stderr=subprocess.STDOUT).stdout
                screen, terminal = pty.openpty()
                termios.tcsetwinsize(terminal, (24, 50))
                launch(*command, cwd=folder, stdout=terminal, stderr=terminal, env={"TERM": "dumb"})
            os.close(terminal)
            shown = ""
            with contextlib.suppress(OSError):  # a closed terminal ends so
                while part := os.read(screen, 4096):
                    shown += part.decode()
            os.close(screen)
            self.assertGreater(max(map(len, piped.splitlines())), 50)
            self.assertLessEqual(max(map(len, shown.splitlines())), 50, shown)
            self.assertIn(" ".join(piped.split()), " ".join(shown.split()))
