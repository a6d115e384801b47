# SPDX-License-Identifier: Apache-2.0
"""What scales a workload besides its autoscaler's arithmetic: KEDA, its target and selector, the metrics
API's version.
"""

import json
import os
import pathlib
import tempfile
import unittest

import small_cluster as build
from launcher import launch

NOW = "2026-12-01T08:00:00Z"
ARGO = "argoproj.io/v1alpha1"
CONTAINERS = {"containers": [{"name": "main", "image": "a", "resources": {"requests": {"cpu": "1"}}}]}


def thing(version, kind, name, metadata=None, **rest):
    return build.meta(build.thing(version, kind, name, "shop", **rest), **(metadata or {}))


def deployment(replicas, name="web", app="web"):
    return build.meta(build.workload(name, replicas, labels={"app": app}, **CONTAINERS), namespace="shop")


def stored(item, *owner):
    """As the API server has it; `owner` is the version, kind and name of its controller."""
    references = (
        [{**dict(zip(["apiVersion", "kind", "name"], owner, strict=True)), "controller": True}] if owner else []
    )
    return {**item, "metadata": {**item["metadata"], "uid": "1", "ownerReferences": references}}


def replica_set(name, replicas, owner="web", kind="Deployment"):
    return stored(
        {**deployment(replicas, name), "kind": "ReplicaSet"}, ARGO if kind == "Rollout" else "apps/v1", kind, owner
    )


def usage(name, cpu):
    return build.meta(build.pod_metrics(name, "30s", NOW, main={"cpu": cpu}), namespace="shop")


def pod(owner):
    made = build.meta(
        build.bare_pod(owner + "-1", "shop", **CONTAINERS), labels={"app": "web", "pod-template-hash": "5d"}
    )
    made["status"] = {
        "phase": "Running",
        "startTime": "2026-12-01T06:00:00Z",
        "conditions": [{"type": "Ready", "status": "True"}],
    }
    return build.owned(made, "ReplicaSet", owner + "-5d", uid=owner)


def autoscaler(name="web", version="apps/v1", source=None, metric=None, kind="Deployment", target="web"):
    spec = {"maxReplicas": 9}
    if source:
        spec["metrics"] = [{"type": source, source.lower(): {"metric": {"name": metric},
                                                             "target": {"type": "AverageValue", "averageValue": "10"}}}]
    return build.meta(build.hpa(name, target, kind, version, **spec), namespace="shop")


def scaled(annotation=None, value="true", trigger="kafka", last="07:00:00", **spec):
    return thing(
        "keda.sh/v1alpha1",
        "ScaledObject",
        "web",
        annotation and {"annotations": {"autoscaling.keda.sh/" + annotation: value}},
        spec={
            "scaleTargetRef": {"name": "web"},
            **spec,
            "triggers": [
                {
                    "type": trigger,
                    "metadata": {"topic": "a", "queueName": "jobs:high", "value": "10", "activationLagThreshold": "5"},
                }
            ],
        },
        status={"lastActiveTime": f"2026-12-01T{last}Z"},
    )


def lag(value, name="s0-kafka-a"):
    return {"apiVersion": "external.metrics.k8s.io/v1beta1", "kind": "ExternalMetricValueList",
            "items": [{"metricName": name, "timestamp": NOW, "value": str(value)}]}


def run(objects, *words, **options):
    return launch("hpa", *words, input="\n".join(map(json.dumps, objects)) if objects else None, **options)


class Targets(unittest.TestCase):
    def answer(self, objects, *words, **options):
        got = run(objects, *(words or ["explain", "--now", NOW]), "-o", "json", **options)
        self.assertEqual(got.returncode, 0, got.stderr)
        return json.loads(got.stdout)["autoscalers"][0]

    def test_a_misspelt_field_fails_a_strict_lint(self):
        for field, status in ("minReplicas", 0), ("minReplica", 1):
            written = autoscaler()
            written["spec"][field] = 2
            self.assertEqual(run([written], "lint", "--strict").returncode, status)
            self.assertEqual(run([written], "lint").returncode, 0)

    def test_keda(self):
        for keda, replicas, value, want in [
            (scaled(), 0, 6, 1),
            (scaled(), 0, 5, 0),
            (scaled(), 2, 5, 0),
            (scaled(last="07:58:00"), 2, 5, 1),
            (scaled(minReplicaCount=1), 2, 0, 1),
            (scaled(minReplicaCount=3, idleReplicaCount=0), 0, 6, 3),
            (scaled("paused"), 2, 40, 2),
            (scaled("paused", "false"), 2, 40, 4),
            (scaled("paused-replicas", "7"), 2, 0, 7),
            (scaled("paused-scale-out"), 2, 40, 2),
            (scaled("paused-scale-in"), 2, 0, 2),
            (scaled("force-activation"), 0, 0, 1),
        ]:
            with self.subTest(keda=keda, replicas=replicas, value=value):
                self.assertEqual(self.answer([keda, deployment(replicas), lag(value)])["to"], want)

    def test_names_of_triggers(self):
        self.assertEqual(
            self.answer([scaled(trigger="rabbitmq"), deployment(2), lag(40, "s0-rabbitmq-jobs-3Ahigh")])["to"], 4
        )
        objects = [scaled(trigger="novel"), deployment(2), lag(40, "s0-novel")]
        self.assertIn("add the HorizontalPodAutoscaler keda-hpa-web", run(objects, "explain").stderr)
        self.assertEqual(
            self.answer([*objects, autoscaler("keda-hpa-web", source="External", metric="s0-novel")])["to"], 4
        )

    def test_replay_wakes_and_sleeps(self):
        with tempfile.NamedTemporaryFile("w") as series:
            series.write("time,s0-kafka-a\n" + "".join(f"{60 * i},{8 * (10 <= i < 20)}\n" for i in range(40)))
            series.flush()
            got = self.answer([scaled(), deployment(0)], "replay", "--series", series.name)["scalings"]
        self.assertEqual([(each["time"][14:19], each["to"]) for each in got], [("10:00", 1), ("25:00", 0)])

    def test_retired_group(self):
        objects = [autoscaler(version="extensions/v1beta1"), deployment(2)]
        self.assertRegex(run(objects, "explain", "--now", NOW).stderr, "error.*FailedGetScale.*apps/v1")
        self.assertIn("[target-not-scalable]", run(objects, "lint").stdout)

    def test_overlap(self):
        own = [autoscaler(), stored(deployment(1))]
        self.assertEqual(self.answer([*own, pod("web"), pod("web-batch")])["foreignPods"],
                         [{"name": "web-batch-1", "owner": "Deployment/web-batch"}])
        self.assertEqual(run([*own, pod("web"), deployment(1, "other", "other")], "lint").stdout, "")
        both = [*own, deployment(1, "other")]
        self.assertRegex(run(both, "lint").stdout, "Deployment/other.*overlapping-selector")
        self.assertEqual(run(both, "lint", "-o", "name").stdout, "horizontalpodautoscaler.autoscaling/web\n")
        self.assertEqual(json.loads(run(both, "lint", "-o", "json").stdout)["findings"][0]["autoscaler"], "shop/web")

    def test_own_replica_sets_are_no_overlap(self):
        own = [autoscaler(), stored(deployment(1)), pod("web"), replica_set("web-5d", 1), replica_set("web-old", 0)]
        self.assertEqual(run(own, "lint").stdout, "")
        self.assertEqual(run([*own, replica_set("gone-5d", 0, "gone")], "lint").stdout, "")
        other = [stored(deployment(1, "other")), replica_set("other-5d", 1, "other")]
        self.assertIn("also matches the pods of Deployment/other, which", run([*own, *other], "lint").stdout)
        self.assertIn("also matches the pods of Deployment/other, which", run([*own, other[1]], "lint").stdout)
        self.assertIn(
            "also matches other-1 (Deployment/other), which", run([*own, *other, pod("other")], "lint").stdout
        )

    def test_what_an_operator_owns_is_no_overlap(self):
        app = stored({**deployment(1, "app"), "apiVersion": "example.test/v1", "kind": "App"})
        app["spec"] = {**app["spec"], "selector": {"matchLabels": {"app": "web"}}}
        below = [app, stored(deployment(1), "example.test/v1", "App", "app"), replica_set("web-5d", 1), pod("web")]
        for target in autoscaler(), autoscaler(version="example.test/v1", kind="App", target="app"):
            self.assertEqual(run([target, *below], "lint").stdout, "")

    def test_rollout_with_workload_ref(self):
        def rollout(**rest):
            reference = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
            return stored(thing(ARGO, "Rollout", "web", spec={"replicas": 1, "workloadRef": reference}, **rest))

        own, idle = pod("web"), pod("idle")
        own["metadata"]["labels"] = {"app": "web", "rollouts-pod-template-hash": "5d"}
        idle["metadata"]["labels"] = {"app": "idle"}
        rest = [autoscaler(version=ARGO, kind="Rollout"), own, idle, usage("web-1", "1600m"), usage("idle-1", "3")]
        for known in [rollout(), stored(deployment(0))], [rollout(status={"selector": "app=web"})]:
            got = self.answer([*rest, *known])
            self.assertEqual((got["to"], got.get("assumptions"), got.get("foreignPods")), (2, None, None))
            self.assertEqual(run([*rest, *known, replica_set("web-5d", 1, kind="Rollout")], "lint").stdout, "")
        self.assertRegex(run([*rest, rollout()], "explain").stderr, "error.*workloadRef")

    def test_replicas_in_manifest(self):
        scaler = autoscaler()
        scaler["spec"]["minReplicas"] = 3
        got = run([scaler, deployment(1)], "lint", "--strict")
        self.assertEqual(got.returncode, 1)
        self.assertRegex(got.stdout, "resets the count to 1, below minReplicas 3.*replicas-in-manifest")
        for fine in deployment(None), stored(deployment(3)):
            self.assertEqual(run([scaler, fine], "lint").stdout, "")

    def test_status_that_says_it_fails(self):
        def with_status(reason, name="web"):
            condition = {
                "type": "ScalingActive",
                "status": "False",
                "reason": reason,
                "message": "no API",
                "lastTransitionTime": NOW,
            }
            return {**autoscaler(name), "status": {"currentReplicas": 1, "conditions": [condition]}}

        own, quote = [stored(deployment(1)), pod("web")], f"not scaling since {NOW}: FailedGetResourceMetric (no API)"
        broken = [with_status("FailedGetResourceMetric"), *own]
        self.assertIn(quote + " [not-scaling]", run(broken, "lint").stdout)
        got = run(broken, "explain")
        self.assertEqual((got.returncode, got.stderr), (0, ""))
        self.assertIn("shop/web: " + quote, " ".join(got.stdout.split()))
        self.assertEqual(self.answer(broken)["statusFailure"]["reason"], "FailedGetResourceMetric")
        self.assertRegex(
            " ".join(run([*broken, usage("web-1", "1600m")], "explain").stdout.split()),
            "probably scales from 1 to 2.*its status: not scaling",
        )
        self.assertIn(quote, run([*broken, autoscaler("other", target="other")], "explain").stderr)
        self.assertEqual(run([with_status("ScalingDisabled"), *own], "lint").stdout, "")

    def test_lists_of_the_api_server(self):
        cpu = {
            "type": "Resource",
            "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 40}},
        }
        for version, target in ("v2", {"metrics": [cpu]}), ("v1", {"targetCPUUtilizationPercentage": 40}):
            item = {"metadata": autoscaler()["metadata"], "spec": {**autoscaler()["spec"], **target}}
            listed = {"kind": "HorizontalPodAutoscalerList", "apiVersion": "autoscaling/" + version, "items": [item]}
            self.assertEqual(self.answer([listed, deployment(1), pod("web"), usage("web-1", "1200m")])["to"], 3)

    def test_adapter_with_only_v1beta1(self):
        group = "custom.metrics.k8s.io"
        answers = {
            "*horizontalpod*": {
                "apiVersion": "v1",
                "kind": "List",
                "items": [autoscaler(source="Pods", metric="rps"), deployment(1), pod("web")],
            },
            f"*{group}/v1beta1/*": {
                "apiVersion": group + "/v1beta1",
                "kind": "MetricValueList",
                "items": [
                    {
                        "describedObject": {"kind": "Pod", "namespace": "shop", "name": "web-1"},
                        "metricName": "rps",
                        "timestamp": NOW,
                        "value": "30",
                    }
                ],
            },
            f"*{group}' '*": {
                "apiVersion": "v1",
                "kind": "APIGroup",
                "name": group,
                "versions": [{"version": "v1beta1"}],
            },
        }
        with tempfile.TemporaryDirectory() as folder:
            kubectl = pathlib.Path(folder, "kubectl")
            kubectl.write_text(
                '#!/bin/sh\ncase "$* " in\n'
                + "".join(f"{words}) echo '{json.dumps(answer)}' ;;\n" for words, answer in answers.items())
                + "*) exit 1 ;;\nesac\n"
            )
            kubectl.chmod(0o755)
            self.assertEqual(self.answer([], env={**os.environ, "PATH": folder})["to"], 3)
