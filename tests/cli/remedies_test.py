# SPDX-License-Identifier: Apache-2.0
"""Numbers that decide are taken apart, and remedies follow from the cause. Where it can, a test applies the remedy."""
import json
import unittest

import small_cluster as build
from launcher import launch
from small_cluster import document, meta, node, pod, run, said, thing, workload

GPU = "nvidia.com/gpu"
SHARE = {"more": {GPU: "1", "nvidia.com/gpumem": "4000"}, "schedulerName": "hami"}
EARLY = "2026-12-01T11:15:00Z"
APART = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
    {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "db"}}}]}}


def budget(healthy, desired, expected, **spec):
    return build.pdb(
        "web",
        max(0, healthy - desired),
        {"currentHealthy": healthy, "desiredHealthy": desired, "expectedPods": expected},
        **spec,
    )


def scaler(name="web", most=5):
    return build.hpa(name, maxReplicas=most)


def profiles(*names, **rest):
    return build.scheduler_config(profiles=[{"schedulerName": name} for name in names], **rest)


def blocker(items, rule, *flags):
    """Of node a."""
    found = [each for each in document(items, "explain", "node/a", *flags)["blockers"] if each["rule"] == rule]
    return found[0] if found else None


class Threshold(unittest.TestCase):
    def words(self, *pods):
        found = blocker([node("a"), node("b"), *pods], "NotUnderutilized")
        return found["cause"], found["change"]

    def goes(self, flag, *pods):
        return document([node("a"), node("b"), *pods], "explain", "node/a", "--autoscaler-flag", flag)["removable"]

    def test_the_largest_pods_and_a_threshold_that_is_enough(self):
        pods = [pod(f"w{i}-1", "a", cpu=cpu) for i, cpu in enumerate(["100m", "1200m", "200m", "500m", "400m"])]
        cause, change = self.words(*pods)
        self.assertEqual(
            cause,
            "The requests for cpu are 2.4 of 4 cores: team/w1-1 (1.2), team/w3-1 (0.5), team/w4-1 (0.4) and 2 more"
            " (0.3).",
        )
        self.assertIn("Raise --scale-down-utilization-threshold to 0.61,", change)
        self.assertTrue(self.goes("scale-down-utilization-threshold=0.61", *pods))

    def test_daemon_sets_alone(self):
        agent = pod("agent-1", "a", "DaemonSet", cpu="2200m")
        cause, change = self.words(agent)
        self.assertIn("DaemonSets alone request 55%", cause)
        self.assertTrue(
            change.startswith("Set --ignore-daemonsets-utilization=true, with which the node is at 0%."), change
        )
        self.assertTrue(self.goes("ignore-daemonsets-utilization", agent))

    def test_a_flag_that_would_not_work_is_left_out(self):
        pods = pod("agent-1", "a", "DaemonSet", cpu="2200m"), pod("web-1", "a")
        self.assertNotIn("ignore", self.words(*pods)[1])
        self.assertFalse(self.goes("ignore-daemonsets-utilization", *pods))

    def test_only_the_flags_that_are_needed(self):
        self.assertRegex(
            self.words(pod("etcd-1", "a", "Node", cpu="3"))[1], "^Set --ignore-mirror-pods-utilization=true, "
        )
        both = pod("etcd-1", "a", "Node", cpu="1500m"), pod("agent-1", "a", "DaemonSet", cpu="1500m")
        self.assertIn("daemonsets-utilization=true and --ignore-mirror", self.words(*both)[1])

    def test_no_threshold_for_a_full_node(self):
        self.assertNotIn("--scale-down", self.words(pod("web-1", "a", cpu="4"))[1])


class Budgets(unittest.TestCase):
    def words(self, *items):
        """drain and explain agree, also on a snapshot."""
        items = [node("a"), node("b"), *items]
        found = blocker(items, "NotEnoughPdb")
        for each in items, json.loads(said(items, "snapshot"))["items"]:
            holds = json.loads(run(each, "drain", "a", "--force", "-o", "json").stdout)["nodes"][0]["holds"]
            self.assertEqual((holds[0]["cause"], holds[0]["change"]), (found["cause"], found["change"]))
        text = f"{found['cause']} {found['change']}"
        shown = " ".join(run(items, "drain", "a", "--force").stdout.split())
        self.assertIn(f"{found['cause']} Fix {found['change']}", shown)
        return text

    def test_one_replica(self):
        items = pod("web-1", "a"), budget(1, 1, 1, minAvailable=1)
        self.assertIn("has minAvailable: 1 and covers 1 pod, so it never allows an eviction", self.words(*items))
        self.assertIn("Raise spec.replicas of Deployment web to 2.", self.words(*items))
        self.assertIn("Raise spec.minReplicas of HorizontalPodAutoscaler web to 2,", self.words(*items, scaler()))
        self.assertIn("spec.minReplicas and spec.maxReplicas of", self.words(*items, scaler(most=1)))
        self.assertIn("spec.minReplicaCount of ScaledObject queue", self.words(*items, scaler("keda-hpa-queue")))

    def test_more_replicas_do_not_help_every_budget(self):
        pods = pod("web-1", "a"), pod("web-2", "b")
        for bound in {"maxUnavailable": 0}, {"maxUnavailable": "0%"}, {"minAvailable": "100%"}:
            self.assertRegex(
                self.words(*pods, budget(2, 2, 2, **bound)),
                f"has {next(iter(bound))}: .* does not help. Set maxUnavailable: 1",
            )
        self.assertIn("Deployment web to 4.", self.words(*pods, budget(2, 2, 2, minAvailable="75%")))

    def test_pods_that_are_not_ready(self):
        text = self.words(pod("web-1", "a"), pod("web-2", "b", ready="False"), budget(1, 1, 2, minAvailable=1))
        self.assertIn(
            "requires 1 of its 2 pods to stay Ready, and 1 is Ready now. Find out why team/web-2 is not Ready.", text
        )
        self.assertNotIn("AlwaysAllow", text)
        self.assertIn(
            "AlwaysAllow",
            self.words(
                pod("web-1", "a", ready="False"), pod("web-2", "b", ready="False"), budget(0, 1, 2, minAvailable=1)
            ),
        )

    def test_pods_that_are_missing(self):
        stored = meta(workload("web", 3), uid="web", creationTimestamp=EARLY)
        self.assertIn("its missing pods", self.words(pod("web-1", "a"), stored, budget(1, 1, 1, minAvailable=1)))

    def test_pods_without_replicas(self):
        self.assertIn(
            "no controller with replicas", self.words(pod("web-1", "a", owner=""), budget(0, 0, 0, maxUnavailable=1))
        )

    def test_an_operator_may_lift_its_budget(self):
        manager = pod("web-1", "a", "InstanceManager")
        manager["metadata"]["ownerReferences"][0]["apiVersion"] = "longhorn.io/v1beta2"
        text = self.words(manager, budget(1, 1, 1, minAvailable=1))
        self.assertIn("The operator of the kind InstanceManager may lift the budget", text)
        self.assertNotRegex(text, "spec.replicas|Waiting does not help")

    def test_drain_names_a_pod_that_is_stuck_in_terminating(self):
        for owner, since, is_stuck in (
            ("ReplicaSet", EARLY, True),
            ("ReplicaSet", "2026-12-01T11:59:00Z", False),
            ("DaemonSet", EARLY, False),
        ):
            items = [node("a"), node("b"), meta(pod("db-0", "a", owner, since=EARLY), deletionTimestamp=since)]
            self.assertEqual(
                "stuck in Terminating: team/db-0 (45 minutes after" in said(items, "drain", "a", "--assume-complete"),
                is_stuck,
            )


class OwnWorkload(unittest.TestCase):
    @staticmethod
    def local_volume(name, on):
        return [build.bound_claim(name, name), build.persistent_volume(name, {"kubernetes.io/hostname": [on]})]

    def test_a_stateful_set_keeps_a_pod_of_its_old_template(self):
        old = pod("db-0", owner="StatefulSet", cpu="500")
        old["metadata"]["ownerReferences"][0]["name"] = "db"
        for cpu, is_outdated in ("500m", True), ("500", False):
            items = [node("a"), old, meta(workload("db", kind="StatefulSet", cpu=cpu), uid="u")]
            cause = document(items, "explain", "db-0").get("workloadCause", "")
            self.assertEqual(
                "with which it would go to a. If you have changed the template, delete the pod" in cause, is_outdated
            )
        held = meta(workload("db", 2, "StatefulSet", cpu="500m"), uid="u")
        held["spec"]["updateStrategy"] = {"rollingUpdate": {"partition": 1}}
        self.assertNotIn("workloadCause", document([node("a"), old, held], "explain", "db-0"))

    def test_its_own_replicas_and_an_old_revision(self):
        pods = [pod(f"db-{i}", on, affinity=APART) for i, on in enumerate(["a", "b", ""])]
        items = [node("a"), node("b"), meta(workload("db", 3, affinity=APART), uid="u"), *pods]
        self.assertRegex(
            document(items, "explain", "db-2")["workloadCause"],
            "own Deployment db are in the way.* room for 2 of its 3 replicas.$",
        )
        pods[0]["metadata"]["ownerReferences"][0]["name"] = "db-7f9b4"
        self.assertRegex(
            said(items, "explain", "db-2"),
            "db-0 is of another revision.* Raise maxUnavailable of Deployment db, so that",
        )
        self.assertNotIn("workloadCause", document([*items, node("c", unschedulable=True)], "explain", "db-2"))

    def test_no_other_node_helps_a_pod_with_a_local_volume(self):
        def with_volume(name, on="", **spec):
            return [
                pod(name, on, volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": name}}], **spec),
                *self.local_volume(name, "a"),
            ]

        text = said(
            [node("a"), node("b"), *with_volume("db-0", "a"), *with_volume("db-1", affinity=APART)], "explain", "db-1"
        )
        self.assertIn(
            "Only a can use the volume of its claim db-1, so another node would not help. A volume ties team/db-0 to"
            " the same node.",
            text,
        )
        self.assertIn("Move team/db-0 away", text)
        full = said([node("a"), node("b"), pod("bare-1", "a", "", cpu="4"), *with_volume("db-1")], "explain", "db-1")
        self.assertIn("Stop or move pods that request cpu on that node.", full)
        self.assertNotRegex(text + full, "(?i)(add|provide) a node")

    def test_labels_that_were_renamed_or_have_another_case(self):
        for selector in {"beta.kubernetes.io/os": "linux"}, {"kubernetes.io/os": "Linux"}:
            change = document(
                [node("a", {"kubernetes.io/os": "linux"}), pod("web-1", nodeSelector=selector)], "explain"
            )["change"]
            self.assertRegex(change, "^It would go to a .* kubernetes.io/os=linux")


class Room(unittest.TestCase):
    GPUS = (node("a", has={GPU: "4"}), node("b", has={GPU: "4"}), node("plain"))

    def test_gpus_that_are_free_on_several_nodes(self):
        rest = [*self.GPUS, pod("two-1", "b", more={GPU: "2"}), pod("big-1", more={GPU: "4"})]
        answer = document([*rest, pod("one-1", "a", more={GPU: "1"})], "explain")
        self.assertIn(
            "Enough is free in all, but on no single node. What is free adds up to 5: a (3) and b (2).",
            answer["freeRoom"],
        )
        self.assertEqual(
            answer["change"],
            "It would go to a if team/one-1 moved from there to b. Cordon the first node during the move.",
        )
        self.assertEqual(document([*rest, pod("one-1", "b", more={GPU: "1"})], "explain")["node"], "a")

    def test_no_move_that_would_not_work(self):
        stuck = [
            pod(f"{name}-1", on, more={GPU: "2"}, nodeSelector={"kubernetes.io/hostname": on})
            for name, on in (("x", "a"), ("y", "b"))
        ]
        bare = [pod(f"{name}-1", on, "", more={GPU: "2"}) for name, on in (("x", "a"), ("y", "b"))]
        for pods in stuck, bare:
            self.assertIsNone(document([*self.GPUS, *pods, pod("big-1", more={GPU: "4"})], "explain")["change"])

    def test_gpus_that_lack_cpu(self):
        items = [
            node("a", has={GPU: "4"}),
            node("plain"),
            pod("web-1", "a", cpu="3500m"),
            pod("train-1", cpu="2", more={GPU: "1"}),
        ]
        text = said(items, "explain")
        self.assertIn(f"a has enough {GPU} free, but only 0.5 of 2 cores.", text)
        self.assertIn("It would go to a if team/web-1 moved from there to plain.", text)
        self.assertLessEqual(len(run(items, "explain").stdout.splitlines()), 24)

    def test_a_pod_that_has_to_leave(self):
        items = [
            node("a"),
            node("b"),
            node("c"),
            pod("web-1", "a", cpu="2"),
            pod("x-1", "b", cpu="2500m"),
            pod("y-1", "c", cpu="3"),
        ]
        change = "To place this pod, free 0.5 cores more on b, or lower its request."
        self.assertEqual(blocker(items, "NoPlaceToMovePods")["change"], change)
        self.assertIn("2.5 cores: b (1.5) and c (1). Fix " + change, " ".join(run(items, "drain", "a").stdout.split()))
        picky = [node("a", {"disk": "ssd"}), node("b"), pod("web-1", "a", nodeSelector={"disk": "ssd"})]
        self.assertEqual(
            blocker(picky, "NoPlaceToMovePods")["cause"], "Without its node, no node has the label disk=ssd."
        )

    def test_the_limit_of_drain(self):
        items = [node("a"), node("b"), pod("web-1", "a", cpu="1900m"), pod("db-1", "b", cpu="1850m")]
        hold = document(items, "drain")["nodes"][0]["holds"][0]
        self.assertIn("3.75 of 4 cores", hold["cause"])
        self.assertIn("--max-utilization 94.", hold["change"])
        self.assertNotIn("MaxUtilization", said(items, "drain", "--max-utilization", "94", "-o", "csv"))

    def test_too_many_pods(self):
        items = [
            node("a", has={"pods": "3"}),
            pod("web-1", "a"),
            pod("web-2", "a"),
            pod("db-1", "a"),
            pod("new-1", cpu="1m"),
        ]
        self.assertIn(
            "the number of pods is 3 of 3: team/deployment/web (2) and team/deployment/db (1).", said(items, "explain")
        )

    def test_the_container_that_is_too_large(self):
        def container(name, cpu, **rest):
            return {"name": name, "image": "app:1", "resources": {"requests": {"cpu": cpu}}, **rest}
        self.assertIn(
            "request of its init container load.",
            said([node("a"), pod("p", initContainers=[container("load", "9")])], "explain"),
        )
        sidecar = container("proxy", "4", restartPolicy="Always")
        self.assertIn(
            "add up to 5 cores: sidecar proxy (4) and container main (1).",
            said([node("a"), pod("p", initContainers=[sidecar])], "explain"),
        )


class Fixes(unittest.TestCase):
    def fixes(self, *items):
        return [(fix["nodes"], *fix["changes"]) for fix in document(list(items), "explain")["fixes"]]

    def test_more_resources_are_a_superset(self):
        nodes = node("small", has={"memory": "2Gi"}), node("large")
        self.assertEqual(
            self.fixes(*nodes, pod("p", cpu="20", more={"memory": "8Gi"})),
            [(["large"], "Request less cpu, or provide a node with enough free.")],
        )

    def test_a_node_without_gpus_is_no_way_out(self):
        train = pod("p", cpu="9", more={GPU: "4"})
        items = [node("large", has={"cpu": "16"}), node("gpu", has={GPU: "1"}), train]
        self.assertEqual([fix[0] for fix in self.fixes(*items)], [["gpu"]])
        self.assertIn("gpu has 4 cores and 1 GPU free.", said(items, "explain"))
        self.assertEqual(
            self.fixes(items[0], train),
            [(["large"], f"Provide a node that has {GPU}, or remove that request from the pod.")],
        )


class Schedulers(unittest.TestCase):
    WAITING = pod("job-1", since=EARLY, schedulerName="my-scheduler")

    def own(self, ready="True", version="1.34.1"):
        return pod(
            "my-scheduler-1",
            "a",
            ready=ready,
            containers=[{"name": "c", "image": f"registry.k8s.io/kube-scheduler:v{version}"}],
        ) | {
            "metadata": {
                "name": "my-scheduler-1",
                "namespace": "ops",
                "creationTimestamp": EARLY,
                "ownerReferences": [
                    {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "my-scheduler-5c8d7", "controller": True}
                ],
            }
        }

    def test_its_pod_is_named(self):
        old = node("a")
        old["status"]["nodeInfo"] = {"kubeletVersion": "v1.34.2"}
        text = said([old, self.own(), self.WAITING], "explain")
        self.assertIn(
            "No scheduler has tried it for 45 minutes. Fix 1. The scheduler's pod ops/my-scheduler-1 is Ready. Look in"
            " its log",
            text,
        )
        self.assertIn("kubectl logs -n ops pod/my-scheduler-1", text)
        self.assertIn(
            "kube-scheduler 1.37 beside kubelets of 1.34",
            said([old, self.own(version="1.37.0"), self.WAITING], "explain"),
        )
        self.assertFalse(document([old, self.own("False"), self.WAITING], "explain")["idleScheduler"]["ready"])

    def test_its_configuration_does_not_make_it_work(self):
        text = said([node("a"), self.own(), self.WAITING], "explain", "-c", "own", own=profiles("my-scheduler"))
        self.assertRegex(
            text, "^Not sure: my-scheduler may not be running.* for 45 minutes. The scheduler's pod ops/my-scheduler-1"
        )
        fresh = [node("a"), self.own(), pod("job-1", schedulerName="my-scheduler")]
        self.assertNotIn("idleScheduler", document(fresh, "explain", "-c", "own", own=profiles("my-scheduler")))

    def test_the_default_one(self):
        for ready in "True", "False":
            own = meta(
                pod("kube-scheduler-a", "a", "Node", ready),
                namespace="kube-system",
                labels={"component": "kube-scheduler"},
            )
            self.assertEqual(
                "kube-scheduler-a is not Ready" in said([node("a"), own, pod("job-1")], "explain"), ready == "False"
            )

    def test_no_asking_for_a_configuration_that_was_given(self):
        text = said([node("a"), self.WAITING], "explain", "-c", "own", own=profiles("my-packing-scheduler"))
        self.assertIn("has the profile my-packing-scheduler, but the pod's spec.schedulerName is my-scheduler.", text)
        self.assertNotIn(" -c", text)

    def test_a_second_default_scheduler_is_a_note(self):
        def validate(text):
            done = launch("validate", "-", "--strict", input=text, check=True)
            return "[second-default-scheduler]" in done.stdout

        def config_map(text):
            return json.dumps(thing("v1", "ConfigMap", "packer", data={"config.yaml": text}))

        alone = {"leaderElection": {"leaderElect": False}}
        self.assertTrue(validate(config_map(profiles("default-scheduler", "packer", **alone))))
        self.assertTrue(validate(profiles("default-scheduler", leaderElection={"resourceName": "packer"})))
        for text in (
            profiles("default-scheduler", **alone),
            config_map(profiles("packer", **alone)),
            config_map(profiles("default-scheduler")),
        ):
            self.assertFalse(validate(text), text)

    def test_none_is_left(self):
        plane = node("cp", {"node-role.kubernetes.io/control-plane": ""})
        self.assertIn(
            "no scheduler is left",
            said([plane, node("a"), pod("web-1", "cp"), pod("late-1")], "simulate", "--remove-nodes", "cp", "-owide"),
        )


class UnlistedResources(unittest.TestCase):
    NODES = (node("a", has={GPU: "10"}), node("b", has={GPU: "10"}))

    def test_running_pods_make_it_a_doubt(self):
        items = [*self.NODES, pod("infer-1", "a", **SHARE), pod("next-1", **SHARE)]
        for flags in [], ["--profile", "default-scheduler"]:
            self.assertRegex(
                said(items, "explain", *flags),
                "^Not sure: running pods request nvidia.com/gpumem, which no node lists.* go to b",
            )
        self.assertEqual(
            [each["reason"] for each in json.loads(run(items, "drain", "a", "-o", "json").stdout)["nodes"][0]["holds"]],
            ["NotSimulated"],
        )
        self.assertEqual(document(items, "simulate", "--rollouts", "1")["outcome"]["highest"]["rolloutsStalled"], 0)

    def test_without_that_evidence_the_pod_fits_nowhere(self):
        running, waiting = pod("infer-1", "a", **SHARE), pod("next-1", **SHARE)
        down = node("c", has={"nvidia.com/gpumem": "0"})
        for items in (
            [pod("web-1", "a", schedulerName="hami"), waiting],
            [running, waiting, down],
            [running, pod("next-1", more=SHARE["more"])],
        ):
            self.assertRegex(said([*self.NODES, *items], "explain"), "^team/next-1 fits nowhere")


class WithoutNames(unittest.TestCase):
    def test_pending_pods_by_cause(self):
        items = [
            node("a"),
            pod("old-1", "a", cpu="3500m"),
            *(pod(f"web-{i}", cpu="3") for i in range(3)),
            pod("api-1", cpu="2"),
            pod("small-1", cpu="1m"),
            pod("db-1", cpu="1m", nodeSelector={"disk": "ssd"}),
            pod("job-1", schedulerName="other"),
            pod("huge-1", cpu="9"),
        ]
        self.assertEqual(
            said(items, "explain"),
            "8 pods are Pending. 1 of them would fit now. Fix For the details and what to change, name a pod:"
            " tightfit explain team/web-0 PODS CAUSE FOR EXAMPLE 3 no node has 3 cores free team/web-0 1 no node has"
            " 2 cores free team/api-1 1 no node has"
            " the label disk=ssd team/db-1 1 no scheduler answers to other team/job-1 1 no node has 9 cores, even if"
            " it is empty team/huge-1 1 none: it fits now team/small-1",
        )
        self.assertEqual(run(items, "explain", "-o", "json").returncode, 2)

    def test_shortened_nodes(self):
        for names, short in (
            (
                ["ip-10-0-1-11.eu-central-1.compute.internal", "ip-10-0-1-12.eu-central-1.compute.internal"],
                "ip-10-0-1-11",
            ),
            (["gke-production-general-x1z9", "gke-production-general-q7b2"], "x1z9"),
        ):
            items = [*map(node, names), pod("web-1", names[0]), pod("new-1")]
            for words in (
                ("explain", "node/{}"),
                ("explain", "--node", "{}"),
                ("drain", "{}"),
                ("simulate", "--remove-nodes", "{}"),
            ):
                self.assertEqual(*(said(items, *(word.format(name) for word in words)) for name in (short, names[0])))

    def test_no_other_part_of_a_name_is_taken(self):
        for names in ["w1.east.example", "w1.west.example"], ["gpu-w1", "w2"]:
            done = run([*map(node, names)], "drain", "w1")
            self.assertEqual((done.returncode, "there is no node w1" in done.stderr), (2, True))
