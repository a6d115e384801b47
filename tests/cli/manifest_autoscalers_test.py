# SPDX-License-Identifier: Apache-2.0
"""Autoscalers among manifests, in dumps and in snapshots. Usage: manifest_autoscalers_test.py BIN"""
import json
import os
import pathlib
import tempfile

from launcher import launch
from manifests_test import CLUSTER, GATE, Case, changed, text, unnamed
from small_cluster import document, hpa, listing, meta, pod, run, thing, workload


def autoscaler(least, most, name="web"):
    return hpa(name, name, minReplicas=least, maxReplicas=most)


def scaled(name="web", replicas=None):
    """An update with smaller pods, without a count unless one is given."""
    return changed(workload(name, cpu="900m"), "spec.replicas", replicas)


def scaled_object(**spec):
    triggers = [{"type": "cpu", "metricType": "Utilization", "metadata": {"value": "60"}}]
    return thing(
        "keda.sh/v1alpha1",
        "ScaledObject",
        "web",
        spec={"scaleTargetRef": {"name": "web"}, "triggers": triggers, **spec},
    )


def ask_live(words, **lists):
    """With a kubectl that has these lists, and fails for the others."""
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for file, items in lists.items():
            (folder / file).write_text(listing(items))
        (folder / "kubectl").write_text(
            '#!/bin/sh\ncase "$*" in *nodes,*) cat all;; *horizontalpod*) cat hpa;; *rollouts*) cat argo;; *) exit 1;;'
            ' esac\n'
        )
        (folder / "kubectl").chmod(0o755)
        return launch(*words, cwd=folder, env={"PATH": name + os.pathsep + os.defpath})


class Autoscalers(Case):
    def update(self, manifests, items=CLUSTER):
        [update] = document(items, "simulate", "--pods", "new", "--orders", "1", new=text(*manifests))["outcome"][
            "updates"
        ]
        return update

    def test_bounds_of_an_update(self):
        for written, least, most, pods in (
            (None, 5, 9, 5),
            (None, 1, 9, 2),
            (None, 1, 1, 1),
            (1, 3, 9, 3),
            (4, 3, 9, 4),
            (7, 1, 3, 3),
            (0, 3, 9, 0),
        ):
            with self.subTest(written=written, least=least, most=most):
                new, own = scaled(replicas=written), autoscaler(least, most)
                stored = meta(autoscaler(least, most), uid="u")
                self.assertEqual(self.update([new, own])["pods"], pods)
                self.assertEqual(self.update([new], [*CLUSTER, stored])["pods"], pods)
                self.assertEqual(self.update([own, new], [*CLUSTER, meta(autoscaler(6, 6), uid="u")])["pods"], pods)

    def test_a_gate_counts_the_minimum(self):
        note = "HorizontalPodAutoscaler {0} scales team/deployment/{0} from {1} to its minimum of 20"
        self.assertIn(note.format("web", 2), self.apply([scaled(), autoscaler(20, 30)], *GATE, status=1))
        self.assertIn(note.format("web", 2), self.apply([autoscaler(20, 30)], *GATE, status=1))
        self.assertIn(
            note.format("cart", 1), self.apply([scaled("cart"), autoscaler(20, 30, "cart")], *GATE[:3], status=1)
        )
        self.assertEqual(
            run(
                CLUSTER, "compare", "default", "--pods", "new", *GATE[:3], new=text(scaled(), autoscaler(20, 30))
            ).returncode,
            1,
        )
        self.assertIn(
            "its target runs in team; pass -n team",
            self.apply([workload("cart"), unnamed(autoscaler(20, 30))], *GATE[:3], status=3),
        )
        self.apply([workload("cart")], *GATE[:3], items=[*CLUSTER, meta(autoscaler(20, 30), uid="u")])
        self.assertNotIn("minimum", self.apply([scaled(), autoscaler(20, 30)], "--replicas", "1", *GATE[:3]))

    def test_a_misspelt_target_fails_a_gate(self):
        for field, value, status in (
            ("kind", "Deploymnt", 3),
            ("apiVersion", "app/v1", 3),
            ("name", "wbe", 3),
            ("kind", "deployment", 1),
        ):
            answer = self.apply(
                [scaled(), changed(autoscaler(20, 30), f"spec.scaleTargetRef.{field}", value)], *GATE, status=status
            )
            self.assertIn("scaleTargetRef" if status == 3 else "minimum of 20", answer)

    def test_a_written_count_drops_pods_first(self):
        manifests = [scaled(replicas=1), autoscaler(2, 9)]
        self.assertEqual(self.update(manifests)["leastAvailable"], 1)
        self.assertIn(
            "scales down team/deployment/web from 2 to 1 until its autoscaler raises it to 2.", self.apply(manifests)
        )

    def test_scaled_object(self):
        keda = scaled_object(minReplicaCount=4)
        for written in None, 0:
            self.assertEqual(self.update([scaled(replicas=written), keda])["pods"], 4)
        self.assertEqual(
            self.update([scaled(), meta(keda, annotations={"autoscaling.keda.sh/paused": "true"})])["pods"], 2
        )

    def test_mistakes(self):
        slip = changed(autoscaler(1, 9), "spec.minReplica", 5)
        self.assertIn(
            "spec.minReplica: unknown field; did you mean minReplicas?", self.apply([scaled(), slip], *GATE, status=3)
        )
        self.assertIn("did you mean minReplicas?", run([scaled()], "hpa", "lint", "-f", "new", new=text(slip)).stderr)
        # The server has taken this one, by the rules of its day.
        old = meta(changed(autoscaler(3, 9), "spec.scaleTargetRef.apiVersion", None), uid="u")
        self.assertNotIn("warning", self.apply([scaled()], *GATE, items=[*CLUSTER, old]))
        self.apply([scaled(), changed(old, "metadata.uid", None)], *GATE, items=[*CLUSTER, old])

    def test_mistakes_in_a_scaled_object(self):
        for spec, words in (
            ({"minReplicas": 20}, "did you mean minReplicaCount?"),
            ({"maxReplicas": 1}, "did you mean maxReplicaCount?"),
            ({"minReplicaCount": "20"}, "expected a number"),
            ({"pollingInterval": "30s"}, "expected a number"),
            ({"minReplicaCount": 200}, "above maxReplicaCount"),
            ({"minReplicaCount": 1, "idleReplicaCount": 1}, "below minReplicaCount"),
            ({"behavior": {}}, "belongs in spec.advanced.horizontalPodAutoscalerConfig"),
        ):
            self.assertIn(words, self.apply([scaled(), scaled_object(**spec)], *GATE, status=3))
            done = run([scaled()], "hpa", "lint", "--strict", "-f", "new", new=text(scaled_object(**spec)))
            self.assertEqual((done.returncode != 0, words in done.stderr), (True, True), done)
        for key, value, words in ("pause-replicas", "20", "did you mean"), (
            "paused-replicas",
            "all",
            "must be a number",
        ):
            self.assertIn(
                words,
                self.apply(
                    [scaled(), meta(scaled_object(), annotations={"autoscaling.keda.sh/" + key: value})],
                    *GATE,
                    status=3,
                ),
            )
        kafka = scaled_object(triggers=[{"type": "kafka", "metadata": {"topic": "a", "lagThreshhold": "500"}}])
        self.assertIn("it has no lagThreshold", run([scaled()], "hpa", "lint", "-f", "new", new=text(kafka)).stderr)

    def test_a_field_of_a_later_keda(self):
        new = [workload("cart"), scaled_object(teleport=True)]
        self.assertIn(
            "spec.teleport: unknown field (if it is new, --assume-complete accepts it)",
            self.apply(new, *GATE[:2], status=3),
        )
        self.assertIn("spec.teleport: unknown field", self.apply(new, *GATE[:3]))

    def test_bounds_need_no_known_trigger(self):
        self.apply(
            [scaled(), scaled_object(minReplicaCount=20, triggers=[{"type": "datadog", "metadata": {}}])],
            *GATE,
            status=1,
        )

    def test_a_target_that_is_nowhere_fails_a_gate(self):
        elsewhere = meta(workload("cart"), namespace="default")
        for manifests in (
            [scaled(), autoscaler(20, 30, "backend")],
            [scaled(), scaled_object(scaleTargetRef={"name": "backend"})],
            [workload("cart", kind="StatefulSet"), autoscaler(20, 30, "cart")],
            [scaled(), meta(autoscaler(20, 30), namespace="default")],
            [elsewhere, autoscaler(20, 30, "cart")],
            [autoscaler(20, 30, "backend")],
        ):
            self.assertIn(
                "neither the input nor the manifests have a Deployment", self.apply(manifests, *GATE[:3], status=3)
            )
        self.assertIn(
            "pass -n team", self.apply([workload("cart"), unnamed(autoscaler(20, 30, "cart"))], *GATE[:3], status=3)
        )
        self.apply([scaled(), autoscaler(1, 30, "idle")], *GATE, items=[*CLUSTER, meta(workload("idle", 0), uid="u")])
        unread = changed(
            autoscaler(1, 30), "spec.scaleTargetRef", {"apiVersion": "example.com/v1", "kind": "Shop", "name": "s"}
        )
        self.apply([scaled(), unread], *GATE)

    def test_patches_are_refused(self):
        for each in autoscaler(20, 30), scaled_object():
            patch = changed(each, "spec", {"minReplicas" if "minReplicas" in each["spec"] else "minReplicaCount": 20})
            for manifests in [patch], [scaled(), patch]:
                self.assertRegex(
                    self.apply(manifests, status=3),
                    "error: new:.* team/web: spec.scaleTargetRef: required; if this is a patch",
                )

    def test_a_strict_lint_does_not_pass_on_a_guessed_namespace(self):
        for manifests in (
            [unnamed(scaled()), unnamed(autoscaler(2, 6))],
            [unnamed(autoscaler(2, 6))],
            [unnamed(scaled_object())],
        ):
            for words, status in ([], 0), (["--strict"], 1), (["--strict", "-n", "team"], 0):
                done = run(CLUSTER, "hpa", "lint", "-f", "new", *words, new=text(*manifests))
                self.assertEqual(
                    (done.returncode, "pass -n team" in " ".join((done.stderr + done.stdout).split())),
                    (status, "-n" not in words),
                    done,
                )
        self.assertEqual(run(CLUSTER, "validate", "default", "--strict").returncode, 0)
        self.assertEqual(
            run(CLUSTER, "validate", "default", "--strict", "-f", "new", new=text(unnamed(scaled()))).returncode, 1
        )

    def test_a_strict_lint_does_not_pass_without_an_autoscaler_that_it_left_out(self):
        done = run([scaled(), autoscaler(2, 6), autoscaler(7, 6, "cart")], "hpa", "lint", "--strict")
        self.assertEqual((done.returncode, "--strict cannot pass" in done.stderr), (1, True), done)

    def test_the_maximum_that_counts_is_named(self):
        for most, words in (20, "which is 20 "), (None, "which is 100 by default"):
            wrong = changed(scaled_object(minReplicaCount=124, maxReplicaCount=20), "spec.maxReplicaCount", most)
            self.assertIn(words, self.apply([scaled(), wrong]))

    def test_a_snapshot_keeps_the_bounds(self):
        paused = meta(scaled_object(), annotations={"autoscaling.keda.sh/paused-replicas": "5", "note": "secret"})
        for each in autoscaler(5, 9), scaled_object(minReplicaCount=5), paused:
            dump = [*CLUSTER, meta(each, uid="u")]
            self.assertEqual(run(dump, "nodes").stderr, "")
            saved = run(dump, "snapshot")
            self.assertEqual((saved.stderr, "secret" in saved.stdout), ("", False))
            items = json.loads(saved.stdout)["items"]
            self.assertEqual(self.update([scaled()], items)["pods"], 5)
            self.assertEqual(json.loads(run(items, "snapshot").stdout)["items"], items)
            # Without its metrics, it must not count as one that scales by cpu.
            self.assertIn("a snapshot keeps only the bounds of autoscalers", run(items, "hpa", "lint").stderr)
            redacted = run([*dump, meta(workload("web", 2), uid="d")], "snapshot", "--redact").stdout
            self.assertNotRegex(redacted, "web|team")
            *items, stored = json.loads(redacted)["items"]
            new = meta(workload(stored["metadata"]["name"], cpu="900m"), namespace=stored["metadata"]["namespace"])
            self.assertEqual(self.update([changed(new, "spec.replicas", None)], items)["pods"], 5)

    def test_the_documented_dump_has_autoscalers(self):
        command = run([autoscaler(1, 2)], "nodes").stderr.split("to make a file: ")[1].strip()
        self.assertIn(",hpa,", command)
        self.assertIn(f"`{command}`", (pathlib.Path(__file__).resolve().parents[2] / "docs/input.md").read_text())

    def test_live_cluster(self):
        words, stored = ["simulate", "--pods", "new", *GATE], [meta(autoscaler(20, 30), uid="u")]
        self.assertEqual(ask_live(words, all=CLUSTER, hpa=stored, new=[scaled()]).returncode, 1)
        self.apply(
            [scaled()],
            *GATE,
            status=1,
            items=json.loads(ask_live(["snapshot"], all=CLUSTER, hpa=stored).stdout)["items"],
        )
        for each in words, ["snapshot"]:
            done = ask_live(each, all=CLUSTER, new=[scaled()])
            self.assertEqual(
                (done.returncode, "HorizontalPodAutoscalers are not considered" in done.stderr), (0, True), done
            )

    def test_a_live_cluster_is_asked_for_the_rollouts_of_its_pods(self):
        items = [*CLUSTER, meta(pod("cart-1", "a"), labels={"app": "cart", "rollouts-pod-template-hash": "5c8d7"})]
        rollout = changed(
            {**workload("cart"), "apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout"},
            "spec.strategy",
            {"blueGreen": {"activeService": "a"}},
        )
        self.assertIn("blueGreen", ask_live(["snapshot"], all=items, argo=[meta(rollout, uid="u")]).stdout)
        self.assertIn("strategies of Rollouts are not considered", ask_live(["nodes"], all=items).stderr)
        self.assertNotIn("Rollouts", ask_live(["nodes"], all=CLUSTER).stderr)
