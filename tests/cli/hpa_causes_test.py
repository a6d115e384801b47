# SPDX-License-Identifier: Apache-2.0
"""The causes of docs/hpa.md, and the choice of hpa sweep. Usage: hpa_causes_test.py BIN"""
import unittest

from small_cluster import NOW, document, hpa, meta, node, pod, pod_metrics, run, said, thing, with_spec, workload

OLD = "2026-12-01T06:00:00Z"
QUEUE = {
    "type": "External",
    "external": {"metric": {"name": "queue"}, "target": {"type": "AverageValue", "averageValue": "10"}},
}


def resource(name="cpu", percent=80):
    return {
        "type": "Resource",
        "resource": {"name": name, "target": {"type": "Utilization", "averageUtilization": percent}},
    }


def autoscaler(*metrics, name="web", failure=None, **spec):
    """`failure` is the reason and the message of the condition ScalingActive."""
    made = with_spec(hpa(name, maxReplicas=10, metrics=metrics or [resource()]), **spec)
    if failure:
        made["status"] = {
            "conditions": [
                {
                    "type": "ScalingActive",
                    "status": "False",
                    "reason": failure[0],
                    "message": failure[1],
                    "lastTransitionTime": OLD,
                }
            ]
        }
    return made


def sample(name, cpu, memory="100Mi", **others):
    return pod_metrics(
        name, "15s", **{key: {"cpu": value, "memory": memory} for key, value in {"main": cpu, **others}.items()}
    )


def queue(*values):
    return {
        "apiVersion": "external.metrics.k8s.io/v1beta1",
        "kind": "ExternalMetricValueList",
        "items": [
            {"metricName": "queue", "metricLabels": {"part": str(i)}, "timestamp": NOW, "value": str(value)}
            for i, value in enumerate(values)
        ],
    }


def web(*cpus, memory="100Mi", **spec):
    """A Deployment whose pods request cpu 1 and memory 1Gi, and have this usage."""
    names = [f"web-{i}" for i in range(len(cpus))]
    samples = [sample(name, cpu, memory) for name, cpu in zip(names, cpus, strict=True) if cpu]
    return [
        meta(workload("web", len(cpus), **spec), uid="u"),
        *(pod(name, "a", since=OLD, **spec) for name in names),
        *samples,
    ]


def server(image, name="server-1", on="a", ready="False"):
    made = meta(pod(name, on, ready=ready), namespace="kube-system")
    made["spec"]["containers"][0]["image"] = image
    return made


def with_sidecar(items, **requests):
    for each in items:
        if each["kind"] == "Pod":
            each["spec"]["containers"].insert(
                0, {"name": "proxy", "image": "proxy", "resources": {"requests": requests}}
            )
    return items


class Case(unittest.TestCase):
    def explain(self, items, *words):
        """Checks that the answer fits on a screen, and returns it in one line."""
        done = run(items, "hpa", "explain", "--now", NOW, *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        lines = done.stdout.splitlines()
        self.assertLessEqual(len(lines), 24, done.stdout)
        self.assertLessEqual(max(map(len, lines)), 80, done.stdout)
        return " ".join(done.stdout.split())

    def check(self, items, reasons, pattern="", words=()):
        found = document(items, "hpa", "explain", "--now", NOW, *words)["autoscalers"][0].get("diagnosis", [])
        self.assertEqual([each["reason"] for each in found], reasons.split(), found)
        self.assertRegex(self.explain(items, *words), pattern or ".")


class Usage(Case):
    def test_pods_without_samples_on_one_node(self):
        items = [autoscaler(), *web("1", "1", "1", "")]
        self.check(
            items, "MissingSamples", "One pod is Ready and past its start, but without a sample.* Look for the reason"
        )
        next(each for each in items if each["metadata"]["name"] == "web-3")["spec"]["nodeName"] = "b"
        self.check(items, "MissingSamples", "No sample comes from its node b")

    def test_an_operator_resets_the_replicas(self):
        items = [autoscaler(minReplicas=2), *web("1")]
        meta(
            items[1],
            ownerReferences=[
                {"apiVersion": "rc.app.stacks/v1", "kind": "RuntimeComponent", "name": "web", "controller": True}
            ],
        )
        self.check(
            items, "OutOfRange", "Deployment web belongs to RuntimeComponent web, whose operator probably undoes"
        )

    def test_a_percentage_is_taken_apart(self):
        items = [autoscaler(), *web("1", "1200m", "1400m", limits={"cpu": "2"})]
        self.check(
            items,
            "",
            r"Over 3 pods, cpu adds up to 3.6 of 3 cores: web-2 \(1.4\), web-1 \(1.2\) and web-0 \(1\)\. 100 % is a"
            r" pod's request \(1\), not its limit \(2\)",
        )
        self.assertIn("3.6 of 6", self.explain(items, "--basis", "Limit"))
        pods = document(items, "hpa", "explain")["autoscalers"][0]["winnerPods"]
        self.assertEqual(pods[2], {"name": "web-2", "usageMilli": 1400, "baseMilli": 1000, "limitMilli": 2000})

    def test_a_starting_pod(self):
        for since, reason, words in [
            (
                "2026-12-01T11:59:10Z",
                "StartingPods",
                "web-2 has just started, and has 97 %.*startupProbe in Deployment web.*ask for 1",
            ),
            (OLD, "BusyPod", "web-2 has 97 % of the usage"),
        ]:
            items = [autoscaler(), *web("50m", "50m", "3800m")]
            items[4]["status"] |= {
                "startTime": since,
                "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": since}],
            }
            self.check(items, reason, "scales from 3 to 5.*" + words)

    def test_memory_without_load(self):
        scaler = autoscaler(resource("memory", 90), resource(), maxReplicas=3)
        self.check([scaler, *web("10m", "10m", "10m", memory="1308Mi")], "MemoryHoldsReplicas",
                   r"127 %.*remove spec.metrics\[0\]: the other metrics ask for 1.*with 1454Mi.*request \(1Gi\)")
        self.assertIn(
            "memory: 89 %",
            self.explain([scaler, *web("10m", "10m", "10m", memory="1308Mi", more={"memory": "1454Mi"})]),
        )
        self.check([scaler, *web("1", "1", "1", memory="1308Mi")], "AtMaximum", "raise spec.maxReplicas to 5")

    def test_the_steps_are_those_of_the_controller(self):
        self.check(
            [autoscaler(), *web("800m", "800m")],
            "BetweenSteps",
            "for more at 89 % or above, and for fewer at 40 % or below",
        )
        for cpu, replicas in ("890m", 3), ("880m", 2), ("410m", 2), ("400m", 1):
            self.assertEqual(
                document([autoscaler(), *web(cpu, cpu)], "hpa", "explain")["autoscalers"][0]["to"], replicas
            )

    def test_a_limit_below_the_step(self):
        self.check(
            [autoscaler(resource(percent=95)), *web("1", "1", limits={"cpu": "1"})],
            "LimitBelowTarget",
            "pods reach 100 %",
        )

    def test_an_idle_sidecar_hides_the_load(self):
        items = with_sidecar([autoscaler(), *web("", "")], cpu="1") + [
            sample(f"web-{i}", "1500m", proxy="10m") for i in range(2)
        ]
        self.check(items, "OtherContainers", "stays at 2.*container main alone is at 150 %.*asks for 4")

    def test_pods_of_another_workload(self):
        other = meta(pod("batch-1", "a", since=OLD), labels={"app": "web"})
        self.check(
            [autoscaler(), *web("100m"), other, sample("batch-1", "3")],
            "ForeignPods",
            "Without the pods of other workloads, cpu asks for 1",
        )

    def test_pending_pods_come_before_the_maximum(self):
        items = [autoscaler(maxReplicas=2), *web("3", "")]
        items[3] = pod("web-1")
        self.check(items, "PendingPods", "tightfit explain team/web-1")

    def test_an_external_value(self):
        self.check(
            [autoscaler(QUEUE), *web("", ""), queue(10, 20)],
            "",
            "queue is 30, the sum of 2 series. It is divided by 2 replicas",
        )
        value = {
            "type": "External",
            "external": {"metric": {"name": "queue"}, "target": {"type": "Value", "value": "10"}},
        }
        self.check(
            [autoscaler(value), *web("", ""), queue(30)], "ValueMultiplies", "ask for 6.*AverageValue.*asks for 3"
        )

    def test_a_window(self):
        self.check(
            [autoscaler(), *web("10m", "10m")],
            "Stabilized",
            "lower spec.behavior.scaleDown.stabilizationWindowSeconds",
            ["--just-started"],
        )

    def test_syncs_without_metrics(self):
        self.check([autoscaler(), *web()], "TargetAtZero", "spec.replicas of Deployment web")
        self.check([autoscaler(maxReplicas=1), *web("1", "1")], "OutOfRange")
        self.check(
            [autoscaler(), autoscaler(name="twin"), *web("1")], "AmbiguousSelector", "HorizontalPodAutoscaler twin"
        )


class Failures(Case):
    NO_API = (
        "FailedGetResourceMetric",
        "unable to fetch metrics from resource metrics API: the server is currently unable to handle the request",
    )
    NO_VALUE = (
        "FailedGetExternalMetric",
        "unable to get external metric team/queue/nil: no metrics returned from external metrics API",
    )

    def test_the_other_metrics_are_shown(self):
        self.check(
            [autoscaler(QUEUE, resource(), failure=self.NO_VALUE), *web("20m", "20m")],
            "NoSuchValue ScaleDownBlocked",
            r"web: stays at 2: nothing scales down while external metric queue fails.*remove"
            r" spec.metrics\[0\].*cpu: 2 %.*its status",
        )

    def test_values_that_were_not_saved_get_no_remedy(self):
        self.check([autoscaler(QUEUE, resource()), *web("20m", "20m")], "", "probably stays at 2")

    def test_metrics_server(self):
        items, image = [
            autoscaler(failure=self.NO_API),
            *web(""),
        ], "registry.k8s.io/metrics-server/metrics-server:v0.8.0"
        self.check(
            [*items, server(image)],
            "MetricsServerNotReady",
            "served by metrics-server, whose pod kube-system/server-1 is not Ready",
        )
        self.check([*items, server(image, on="")], "MetricsServerNotReady", "tightfit explain kube-system/server-1")
        stopped = meta(workload("metrics-server", 0), uid="m")
        stopped["spec"]["template"]["spec"]["containers"][0]["image"] = image
        self.check([*items, stopped], "MetricsServerNotReady", "Deployment team/metrics-server has 0 replicas")
        for others in [], [server(image), server(image, "server-2", ready="True")], [server("kube-state-metrics:v2")]:
            self.check([*items, *others], "MetricsAPIFails", "kubectl get apiservices")

    def test_adapters(self):
        adapter, keda = server("registry.k8s.io/prometheus-adapter/prometheus-adapter:v0.12.0"), server(
            "ghcr.io/kedacore/keda:2.18", "keda-1"
        )
        items = [*web(""), adapter, keda]
        self.check(
            [autoscaler(QUEUE, failure=self.NO_VALUE), *items],
            "MetricsServerNotReady",
            "external.metrics.k8s.io may be served by prometheus-adapter",
        )
        scaled = thing(
            "keda.sh/v1alpha1",
            "ScaledObject",
            "web",
            spec={
                "scaleTargetRef": {"name": "web"},
                "minReplicaCount": 1,
                "triggers": [{"type": "kafka", "metadata": {"topic": "a"}}],
            },
        )
        self.check([scaled, *items], "MetricsServerNotReady", "KEDA's operator, whose pod kube-system/keda-1")

    def test_a_missing_request(self):
        scaler = autoscaler(failure=("FailedGetResourceMetric", "missing request for cpu"))
        self.check(
            with_sidecar([scaler, *web("")]),
            "MissingRequest",
            "Container proxy lacks resources.requests.cpu, and is not in the template",
        )
        items = [autoscaler(), *web("1")]
        items[2]["spec"]["containers"][0]["resources"] = {}
        self.check(items, "MissingRequest", "which the template of Deployment web has")
        items[1]["spec"]["template"]["spec"]["containers"][0]["resources"] = {}
        self.check(
            items, "MissingRequest", "resources.requests.cpu of container main. Set that field in Deployment web"
        )

    def test_a_container_that_no_pod_has(self):
        metric = {"type": "ContainerResource", "containerResource": {**resource()["resource"], "container": "app"}}
        self.check([autoscaler(metric), *web("1")], "ContainerNotFound", "one that the pods have: main")


class Sweep(unittest.TestCase):
    """Ten hours in which the load triples once."""
    LOAD = "time,cpu\n" + "".join(f"{60 * i},{4 if i < 300 else 12}\n" for i in range(600))

    def ask(self, ask, percent, *words):
        items = [node("a"), autoscaler(resource(percent=percent), maxReplicas=200), workload("web", 8)]
        return ask(items, "hpa", *words, "--series", "load", load=self.LOAD)

    def best(self, percent, *words):
        return [each["target"] for each in self.ask(document, percent, "sweep", *words)["settings"] if each["best"]]

    def test_a_wasteful_target_is_not_best(self):
        self.assertEqual(self.best(20, "--target", "70"), ["70"])
        self.assertRegex(
            self.ask(said, 20, "sweep"),
            r"Take averageUtilization: [7-9]0 for cpu\. Why It needs [\d.]+ replica hours \(now.* It is safer with",
        )

    def test_a_cheap_target_that_leaves_demand_unmet_is_not_best(self):
        self.assertEqual(self.best(70, "--target", "200"), ["70"])
        self.assertRegex(
            self.ask(said, 70, "sweep", "--target", "200"),
            "Keep the current setting. .*cheaper setting leaves at least",
        )

    def test_one_setting_is_not_best(self):
        self.assertEqual(self.best(20, "--target", "20"), [])
        self.assertIn("Only the current setting", self.ask(said, 20, "sweep", "--target", "20"))

    def test_a_plot_takes_the_target(self):
        self.assertEqual(
            self.ask(said, 20, "plot", "-o", "csv", "--target", "70"), self.ask(said, 70, "plot", "-o", "csv")
        )
        self.assertEqual(self.ask(run, 20, "plot", "--target", "70", "--metric", "1").returncode, 2)
