# SPDX-License-Identifier: Apache-2.0
"""suggest, validate --suggest, and what validate and compare say of nodes that pods require."""
import json
import pathlib
import random
import re
import shlex
import subprocess
import sys
import textwrap
import unittest

import pytest
from input_fixture import InputCase, listed
from launcher import program
from seeded_clusters import system_pod
from small_cluster import document, hpa, limit_range, node, pod, pod_metrics, resource_slice, run, said, thing

pytestmark = pytest.mark.long

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / "configs/examples"
SSD = json.loads((EXAMPLES / "compare/cluster.json").read_text())["items"]
MIXED = json.loads((EXAMPLES / "policies/mixed.json").read_text())["items"]
TARGETS = [], ["--target", "upstream-1.34"], ["--target", "aks"], ["--target", "eks"]


def suggest(items, *words):
    done = run(items, "validate", "--suggest", *words)
    assert done.returncode == 0, done.stderr
    return done.stdout


def chosen(text):
    """The name of the candidate, from the comments."""
    return re.search(r"^# ((?:default|pack-|best-|Most)[-\w +]*): ", text, re.MULTILINE)[1]


def random_cluster(seed):
    chance = random.Random(seed)
    gpus = {"amd.com/gpu": "4"} if seed % 2 else {}
    items = [
        node(f"n{i}", {"disk": "ssd" if i < 2 else "true", "rack": str(i % 3)}, gpus if i % 2 else {}) for i in range(6)
    ]
    selectors = [{}, {}, {}, {"disk": "ssd"}, {"disk": "true", "rack": "1"}]
    return items + [
        pod(f"app{i}-0", cpu=chance.choice(["500m", "1", "2"]), nodeSelector=chance.choice(selectors))
        for i in range(14)
    ]


def dra_cluster(name, resource=None):
    spec = {"selectors": [{"cel": {"expression": f"device.driver == '{name}'"}}]}
    if resource:
        spec["extendedResourceName"] = resource
    claim = pod("train-0", "gpu", owner="Job", resourceClaims=[{"name": "one", "resourceClaimTemplateName": "one"}])
    claim["status"]["phase"] = "Succeeded"
    return [
        node("gpu"),
        node("cpu"),
        pod("web-1", "cpu"),
        pod("api-1", "gpu"),
        claim,
        thing("resource.k8s.io/v1", "DeviceClass", name, "", spec=spec),
        resource_slice("slice", name, "gpu", [{"name": f"g{i}"} for i in range(6)]),
    ]


class Suggest(unittest.TestCase):
    def check(self, items, target=()):
        """The suggestion passes validate, and compare finds it no worse than the default."""
        text = suggest(items, *target)
        done = run(items, "validate", "config", *target, config=text)
        self.assertEqual(done.returncode, 0, done.stdout + text)
        for measure in "podsWaiting", "podsLost":
            done = run(
                items,
                "compare",
                "default",
                "config",
                "--orders",
                "11",
                "--assume-complete",
                "--fail-on",
                f"{measure} > default",
                *(["--semantics", "1.34"] if "upstream-1.34" in target else []),
                config=text,
            )
            self.assertEqual(done.returncode, 0, done.stderr + text)
        return text

    def test_keeps_the_default_if_packing_loses_a_pod(self):
        items = [node("ash"), node("oak")] + [
            pod(f"{name}-1", on, cpu=cpu, since=f"2026-01-01T00:00:0{i}Z")
            for i, (name, on, cpu) in enumerate(
                [("a", "ash", "1"), ("b", "oak", "1"), ("c", "ash", "3"), ("d", "oak", "3")]
            )
        ]
        for target in TARGETS:
            text = self.check(items, target)
            self.assertEqual(chosen(text), "default")
            self.assertIn("loses pods", text)
            self.assertNotIn("profiles", text)

    def test_writes_terms_that_keep_required_nodes_free(self):
        self.assertRegex(suggest(SSD), r"pack-nodes \+ addedAffinity .* risks a quorum")
        spread = {
            "maxSkew": 1,
            "minDomains": 3,
            "topologyKey": "topology.kubernetes.io/zone",
            "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": {"matchLabels": {"app": "search"}},
        }
        items = [each | {"spec": each["spec"] | {"topologySpreadConstraints": [spread]}}
                 if each["metadata"]["name"].startswith("search-") else each for each in SSD]
        # With scale-down the unchanged cluster catches up, and no saving lasts.
        items.append(system_pod("cluster-autoscaler", "general-1", "--scale-down-enabled=false"))
        for target in TARGETS[:3]:
            text = self.check(items, target)
            self.assertEqual(chosen(text), "pack-nodes + addedAffinity")
            self.assertIn("key: disk operator: NotIn values: [ssd]", " ".join(text.split()))
        self.assertRegex(
            said(items, "compare", "config", "--orders", "11", config=suggest(items)), "pods without a node 0 0 cpu"
        )

    def test_every_target_accepts_its_suggestion(self):
        for target in TARGETS:
            self.assertEqual("TightFit" in self.check(MIXED, target), not target)
        self.check(SSD, TARGETS[3])
        names = {chosen(self.check(random_cluster(seed), TARGETS[seed // 2 % 4])) for seed in range(16)}
        self.assertGreater(len(names), 2, names)

    def test_changes_only_the_scoring_of_todays_file(self):
        today = (
            "# ours\napiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nclientConnection:"
            " {qps: 70}\nprofiles:\n- schedulerName: default-scheduler  # all but batch\n- schedulerName: batch\n"
        )
        in_map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: mine}\ndata:\n  config.yaml: |\n" + textwrap.indent(
            today, "    "
        )
        for text in today, in_map:
            done = run(HALF_FULL, "validate", "--suggest", "today", today=text)
            lines = iter(done.stdout.splitlines())
            self.assertTrue(all(line in lines for line in text.splitlines()), done.stdout + done.stderr)
            self.assertEqual(done.stdout.count("type: MostAllocated"), 2)
            self.assertNotIn("do not replace", done.stdout)
        self.assertIn("do not replace it", suggest(HALF_FULL))

    def test_a_file_that_takes_no_comments_above_it_keeps_its_form(self):
        today = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
        for text in "\ufeff" + today, json.dumps(dict(line.split(": ") for line in today.splitlines())):
            done = run(HALF_FULL, "validate", "--suggest", "today", today=text)
            self.assertEqual((done.stdout[:11], done.stdout.count("MostAllocated")), (text[:11], 1))
            self.assertEqual(run(HALF_FULL, "validate", "new", new=done.stdout).returncode, 0)

    def test_an_accelerator_is_what_pods_request(self):
        for resource, on, is_requested, policy in (
            ("example.com/chip", 2, True, "pack-gpus"),
            ("example.com/chip", 2, False, "pack-nodes"),
            ("vpc.amazonaws.com/pod-eni", 4, True, "pack-nodes"),
            ("nvidia.com/gpu", 4, True, "pack-gpus"),
        ):
            wanted = {resource: "1"} if is_requested else {}
            items = [
                *(node(f"n{i}", has={resource: "4"} if i < on else {}) for i in range(4)),
                *(pod(f"web{i}-0", f"n{i}", cpu="500m") for i in range(4)),
                pod("train-0", "n0", more=wanted, limits=wanted),
            ]
            self.assertIn(policy, chosen(suggest(items)), resource)

    def test_says_first_what_it_could_not_try(self):
        self.assertRegex(
            suggest([node("a")]),
            r"(?s)^# Not sure: .*\n# Not simulated: the input has no pods to place\..*\n# pack-nodes: ",
        )
        claim = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
        self.assertRegex(suggest([node("a"), pod("db-0", "a", volumes=claim)]), r"^# Not sure: .*volumes")
        self.assertEqual(run([pod("a-1")], "validate", "--suggest").returncode, 3)

    def test_counts_devices_of_dra(self):
        for name, resource, counted_as in (
            ("gpu.nvidia.com", "nvidia.com/gpu", "nvidia.com/gpu"),
            ("gpu.nvidia.com", None, "nvidia.com/gpu"),
            ("tpu.example.com", None, "tpu.example.com/device"),
        ):
            items = dra_cluster(name, resource)
            text = self.check(items)
            self.assertEqual(chosen(text), "pack-gpus-spread-cpu")  # it frees a node
            self.assertIn(f'- name: {name} resource: {counted_as}', " ".join(text.split()))
            self.assertEqual(text.count("deviceClasses"), 1)
            self.assertNotIn("resource-not-on-nodes", said(items, "validate", "config", config=text))
        self.assertNotIn("largestNode", suggest(dra_cluster("gpu.nvidia.com")[2:] + [node("gpu")]))
        self.assertNotIn("tpu.example.com/device", suggest(dra_cluster("tpu.example.com"), "--target", "eks"))


def zoned(name, has=None, **labels):
    return node(name, {"topology.kubernetes.io/zone": "a", **labels}, has)


# Each node is 60 % full, which is above the threshold, and five nodes would do.
HALF_FULL = [
    *(zoned(f"n{i}") for i in range(8)),
    *(pod(f"app{i // 2}x{j}-{i}", f"n{i}", cpu="800m") for i in range(8) for j in range(3)),
]
FULL = [
    zoned("a"),
    zoned("b"),
    pod("x-0", "a", cpu="3", owner="StatefulSet"),
    pod("y-0", "b", cpu="3", owner="StatefulSet"),
]


def advice(answer):
    return {step["kind"]: step["advice"] for step in answer["steps"]}


def usage(name, cpu, memory="900Mi"):
    return pod_metrics(name, "30s", main={"cpu": cpu, "memory": memory})


def autoscaler(name, percent):
    metric = {
        "type": "Resource",
        "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": percent}},
    }
    return hpa(name, name, maxReplicas=9, metrics=[metric])


def option(answer, name):
    return next(each for each in answer["options"] if each["name"] == name)


def recommended(answer):
    return [each["name"] for each in answer["options"] if each["recommended"]]


class Options(unittest.TestCase):
    def test_each_option_is_a_whole_plan(self):
        answer = document(
            HALF_FULL,
            "suggest",
            "--autoscaler=cluster-autoscaler",
            "--assume-complete",
            "--price",
            "1",
            "--currency",
            "USD",
        )
        self.assertEqual(
            [each["name"] for each in answer["options"]], ["change nothing", "threshold 0.7", "pack-nodes", "both"]
        )
        chosen = option(answer, *recommended(answer))
        saving = answer["saving"]
        self.assertEqual(chosen["saving"], saving)
        self.assertAlmostEqual(
            sum(step["saving"]["percent"] for step in answer["steps"] if step["advice"] == "do"),
            saving["percent"],
            delta=0.2,
        )
        self.assertTrue(10 < saving["lowPercent"] <= saving["percent"] <= saving["highPercent"] <= 37.5, saving)
        self.assertAlmostEqual(
            float(saving["monthlyPrice"]), float(answer["baseline"]["monthlyPrice"]) * saving["percent"] / 100, delta=20
        )
        self.assertRegex(answer["verdict"], r": this saves about \d+% \(\d\d0+ USD a month\)\.")

    def test_the_screen_names_two_changes_by_what_they_do(self) -> None:
        text = said(HALF_FULL, "suggest", "--autoscaler=cluster-autoscaler", "--assume-complete", "--no-files")
        self.assertIn("pack-nodes + threshold", text)
        self.assertNotIn("both", text)

    def test_a_doubt_keeps_every_option_from_being_recommended(self):
        answer = document(HALF_FULL, "suggest", "--autoscaler-flag=scale-down-enabled=false", "--assume-complete")
        self.assertEqual((answer["certain"], recommended(answer)), (False, []))
        self.assertNotIn("Change nothing", answer["verdict"])

    def test_an_input_without_most_pods_gets_no_saving(self):
        answer = document(HALF_FULL[:9], "suggest")
        self.assertEqual(
            (answer["outcome"], answer["options"], answer["steps"], answer["files"]), ("NotJudged", [], [], [])
        )
        self.assertRegex(answer["next"][-1], "^kubectl get nodes,pods,.* -A ")

    def test_gke_gets_only_what_it_allows(self):
        items = [zoned(f"n{i}", **{"cloud.google.com/gke-nodepool": "main"}) for i in range(8)] + HALF_FULL[8:]
        answer = document(items, "suggest", "--assume-complete")
        self.assertEqual(answer["provider"], "gke")
        self.assertEqual({each["threshold"] for each in answer["options"]}, {None})
        self.assertNotRegex(
            " ".join(answer["next"]), "Start cluster-autoscaler|give it to kube-scheduler|Add the lines above"
        )
        self.assertEqual(option(document(items, "suggest", "--target=self-managed"), "threshold 0.7")["threshold"], 0.7)
        self.assertRegex(
            said(items, "suggest", "--target=gke-autopilot", "--assume-complete"),
            "^No saving can be given, because GKE Autopilot bills",
        )

    def test_gkes_profile_is_tried_before_a_second_scheduler(self):
        items = [zoned(f"n{i}", **{"cloud.google.com/gke-nodepool": "main"}) for i in range(6)]
        items += [pod(f"app{j}-{i}", f"n{i}", cpu="700m") for i in range(6) for j in range(3)]
        items += [thing("v1", "Service", f"app{j}", spec={"selector": {"app": f"app{j}"}}) for j in range(3)]
        answer = document(items, "suggest", "--assume-complete", "--autoscaler=cluster-autoscaler")
        self.assertIn("Try the profile optimize-utilization of GKE first", answer["verdict"])
        self.assertNotEqual(answer["outcome"], "ChangeNothing")
        self.assertRegex(
            next(line for line in answer["next"] if not line.startswith("#")),
            "--autoscaling-profile optimize-utilization$",
        )

    def test_an_autoscaler_out_of_sight_is_a_doubt_if_it_would_save(self):
        aks = [zoned(f"n{i}", **{"kubernetes.azure.com/agentpool": "main"}) for i in range(8)]
        items = aks + HALF_FULL[8::3]
        self.assertRegex(
            said(items, "suggest", "--assume-complete"),
            "^Not sure: no object shows whether the autoscaler of AKS is on",
        )
        self.assertNotIn("Not sure", said(items, "suggest", "--assume-complete", "--autoscaler=cluster-autoscaler"))

    def test_it_says_what_keeps_an_option_away(self):
        old = [zoned(f"n{i}", **{"kubernetes.azure.com/agentpool": "main"}) for i in range(8)]
        for each in old:
            each["status"]["nodeInfo"] = {"kubeletVersion": "v1.32.4"}
        answer = said(old + HALF_FULL[8:], "suggest", "--assume-complete", "--autoscaler-flag=nodes=8:20:main")
        self.assertIn("AKS takes a scheduler configuration only from Kubernetes 1.33 on", answer)
        self.assertNotIn("AKS setting", answer)
        self.assertIn("at its minimum: main (8 nodes)", answer)

    def test_the_six_properties_hold_on_seeded_clusters(self):
        command = [sys.executable, "bench/suggest.py", program(), "properties", "--clusters=30"]
        done = subprocess.run(command, cwd=EXAMPLES.parents[1], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_a_saving_that_the_runs_disagree_on_is_not_denied(self):
        answer = document(HALF_FULL, "suggest", "--fixed-nodes", "--assume-complete", "--orders=2")
        self.assertEqual((option(answer, "pack-nodes")["standing"], answer["outcome"]), ("Unclear", "NotJudged"))
        self.assertIn("the runs disagree", answer["verdict"])

    def test_change_nothing_is_an_answer(self):
        answer = document(FULL, "suggest", "--assume-complete")
        self.assertRegex(answer["verdict"], "^Change nothing")
        self.assertEqual(
            (set(advice(answer).values()), answer["files"], answer["next"], answer["risks"]), ({"skip"}, [], [], [])
        )
        self.assertIn(
            "Keep default: pack-nodes frees no node (0 of 11 runs), not even if",
            said(FULL, "compare", "default", "pack-nodes", "--rollouts=3"),
        )

    def test_it_says_first_what_bends_the_figures(self):
        self.assertIn(
            "adds nodes for 2 Pending pods",
            document([*FULL, pod("z-0", cpu="3"), pod("z-1", cpu="3")], "suggest")["baseline"]["detail"],
        )
        self.assertRegex(
            said(HALF_FULL, "suggest", "--autoscaler-flag=scale-down-enabled=false"),
            "^Not sure: cluster-autoscaler removes no node",
        )
        limits = limit_range("small", default={"cpu": "200m"})
        refused = [*HALF_FULL[:8], *HALF_FULL[8::3], limits]
        self.assertEqual(option(document(refused, "suggest"), "cluster-autoscaler")["standing"], "Harmful")
        self.assertRegex(
            said(refused, "suggest", "--autoscaler=cluster-autoscaler"),
            "^Not sure: .*the room of pods that stop running",
        )
        self.assertIn("not all of the evicted pods would come back", said([*HALF_FULL, limits], "drain", "n0"))

    def test_it_knows_what_is_in_place(self):
        answer = document(HALF_FULL, "suggest", "--autoscaler-flag=scale-down-utilization-threshold=0.7")
        self.assertEqual(advice(answer)["NodeAutoscaler"], "runs")
        self.assertNotIn("Threshold", advice(answer))
        self.assertIn(
            "Even if you change nothing, Karpenter should", said(HALF_FULL, "suggest", "--autoscaler=karpenter")
        )
        self.assertNotIn("Threshold", advice(document(HALF_FULL, "suggest", "--keep-threshold")))
        self.assertEqual(document(HALF_FULL, "suggest", "--fixed-nodes")["configuration"], "pack-nodes")
        self.assertIsNone(document(HALF_FULL, "suggest", "--fixed-nodes", "-c", "pack-nodes")["configuration"])

    def test_without_prices_a_large_node_counts_for_more(self):
        items = [zoned("small"), zoned("large", {"cpu": "12", "memory": "48Gi"}), pod("bare", "small", owner="")]
        self.assertAlmostEqual(document(items, "suggest")["saving"]["percent"], 75, delta=1)
        self.assertIn("the capacity (a core counts as 7.5 GiB", said(items, "suggest", "-o", "wide"))

    def test_for_gpus_the_gain_is_in_gpus_and_pods(self):
        answer = document(MIXED, "suggest")
        self.assertEqual((answer["configuration"], answer["needsPlugin"]), ("pack-gpus-spread-cpu", True))
        self.assertRegex(
            answer["verdict"], r"allocated nvidia.com/gpu go from \d+ to 3\d \(today: 27\), and Pending pods from"
        )
        self.assertRegex(
            said(MIXED, "compare", "default", "pack-gpus-spread-cpu", "--rollouts=3"),
            "^Choose pack-gpus-spread-cpu: it finds room for more pods .* allocated nvidia.com/gpu go from",
        )

    def test_risks_and_blockers_name_their_workloads(self):
        pairs = [node("a"), node("b"), pod("web-0", "a"), pod("web-1", "b")]
        self.assertRegex(
            document(pairs, "suggest")["risks"][0], "All replicas of .* share one node, .*team/deployment/web"
        )
        items = [
            zoned("a"),
            zoned("b"),
            zoned("c"),
            pod("x-0", "a", cpu="3", owner="StatefulSet"),
            pod("bare", "b", owner="", cpu="500m"),
        ]
        answer = document(items, "suggest")
        self.assertEqual(answer["blockingWorkloads"], [{"workload": "team/bare", "nodes": 1, "rule": "NotReplicated"}])
        self.assertEqual(answer["risks"], [], "the node of x is too full to go, so x is never evicted")
        items[3] = pod("x-0", "a", cpu="500m", owner="StatefulSet")
        self.assertIn(
            "An eviction takes down 1 workload with one replica: team/statefulset/x",
            " ".join(document(items, "suggest")["risks"]),
        )

    def test_a_daemon_set_that_can_preempt_is_not_at_risk(self):
        risk = "A new DaemonSet that requests 250m .* would find no room on"
        named = "of kube-system/daemonset/node-agent"
        self.assertRegex(" ".join(document(SSD, "suggest")["risks"]), f"{risk} .* {named}")
        items = [each | {"spec": each["spec"] | {"priority": 1000}}
                 if each["metadata"]["name"].startswith("node-agent-") else each for each in SSD]
        risks = " ".join(document(items, "suggest")["risks"])
        self.assertRegex(risks, risk)
        self.assertNotIn(named, risks)

    def test_no_command_recommends_what_crowds_pods_out(self):
        for flags in "--rollouts=3", "--duration=1d":
            for form in "table", "html":
                self.assertRegex(
                    said(SSD, "compare", "default", "pack-nodes", flags, "-o", form),
                    "Keep default: pack-nodes can leave pods Pending .* leaves no room for shop/statefulset/search .*"
                    " the 3 nodes with disk=ssd",
                )
        self.assertRegex(
            said(SSD, "suggest", "--fixed-nodes"), "Without addedAffinity it leaves no room for shop/statefulset/search"
        )

    def test_more_runs_narrow_the_range_and_keep_the_verdict(self):
        widths = []
        for orders in 11, 101:
            found = re.match(r"Choose pack-nodes: it saves \d+% (?:\((\d+) to (\d+)%\) )?of the capacity",
                             said(HALF_FULL, "compare", "default", "pack-nodes", "--rollouts=1", f"--orders={orders}"))
            widths.append(int(found[2] or 0) - int(found[1] or 0))
        self.assertLess(widths[1], widths[0])

    def test_compare_agrees_on_seeded_clusters(self):
        command = shlex.split("python3 bench/suggest.py build/release/bin/tightfit agreement")
        done = subprocess.run(
            [sys.executable, command[1], program(), command[3], "--clusters=5", "--orders", "11", "31"],
            cwd=EXAMPLES.parents[1],
            capture_output=True,
            text=True,
            check=False,
        )
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_the_page_opens_with_the_decision_and_keeps_text_as_text(self):
        page = said(
            SSD, "suggest", "--fixed-nodes", "--cluster-name", "<b>prod", "--price=1", "--currency=<i>", "-o", "html"
        )
        marks = ["&lt;b&gt;prod: 12 nodes", "<h1>Schedule with", "<svg", "<h2>Procedure 1", "<h2>Assumptions"]
        self.assertRegex(page, ".*".join(map(re.escape, marks)))
        self.assertNotRegex(re.sub("<(dd|figcaption)><b>", "", page), "<b>|<i>")  # Key figures and captions are bold.


class Idle(unittest.TestCase):
    PODS = (
        node("a"),
        node("b"),
        node("c"),
        pod("web-0", "a", cpu="3"),
        pod("web-1", "b", cpu="3"),
        pod("api-0", "c", cpu="3"),
    )

    def test_it_is_a_bound_outside_the_verdict(self):
        items = [
            *self.PODS,
            usage("web-0", "100m"),
            usage("web-1", "200m"),
            usage("api-0", "1"),
            autoscaler("web", 50),
            autoscaler("api", 80),
        ]
        answer, without = document(items, "suggest"), document(list(self.PODS), "suggest")
        self.assertEqual(
            [
                (
                    each["workload"],
                    each["cpu"]["lowered"]["quantity"],
                    each["memory"]["lowered"]["quantity"],
                    each["autoscaler"],
                    each["scalesOut"],
                )
                for each in answer["idleRequests"]
            ],
            [
                ("team/deployment/web", "260m", "1Gi", "web", True),
                ("team/deployment/api", "1300m", "1Gi", "api", False),
            ],
        )
        self.assertEqual(
            [answer[name] for name in ("verdict", "saving", "files")],
            [without[name] for name in ("verdict", "saving", "files")],
        )
        self.assertEqual((answer["steps"][-1]["advice"], answer["steps"][-1]["saving"]["percent"]), ("check", 66.7))
        done = run(items, "suggest")
        self.assertNotIn("skipped", done.stderr)
        self.assertIn(
            "would scale out: cpu would be at 57% of a 50% target. Request 300m or more.", " ".join(done.stdout.split())
        )

    def test_it_says_what_the_input_lacks(self):
        answer = said([*self.PODS, usage("web-0", "100m")], "suggest", "-owide")
        self.assertIn("(1 of 3 pods have metrics)", answer)
        self.assertIn("not in input", answer)
        done = run([*self.PODS, usage("web-0", "much")], "suggest")
        self.assertEqual((done.returncode, done.stdout), (3, ""))
        self.assertRegex(done.stderr, r"cluster:1:\d+: .*usage")

    def test_a_pod_that_is_placed_anew_counts_by_its_spec(self):
        resized = [pod(f"x{name}-0", name, cpu="100m") for name in "ab"]
        for each in resized:
            each["status"]["containerStatuses"] = [
                {"name": "main", "allocatedResources": {"cpu": "3"}, "resources": {"requests": {"cpu": "3"}}}
            ]
        placed = document([node("a"), node("b"), *resized], "compare", "pack-nodes")["configurations"][0]["runs"][0]
        self.assertEqual((placed["nodesUsed"], placed["requested"]["cpu"]), (1, 5))


class Files(InputCase):
    ASK = "suggest -f cluster.json --fixed-nodes"

    def setUp(self):
        super().setUp()
        self.write("cluster.json", listed(HALF_FULL))

    def test_each_is_accepted_by_its_reader(self):
        for target, names in (
            ("", ["scheduler.yaml", "values.yaml"]),
            ("upstream-1.34", ["scheduler.yaml"]),
            ("eks", ["eks.json"]),
            ("aks", ["aks.yaml"]),
        ):
            flags = f" --target {target}" if target else ""
            answer = json.loads(self.tightfit(f"{self.ASK}{flags} -o json --output-dir", f"to {target}/x").stdout)
            folder = self.folder / answer["folder"]
            written = sorted(each["name"] for each in answer["files"])
            self.assertEqual(
                sorted(str(each.relative_to(folder)) for each in folder.rglob("*") if each.is_file()),
                sorted(written + answer["otherFiles"]),
            )
            self.assertEqual(written[:len(names)], names)  # those of another option that is as good may follow
            for name in names:
                self.tightfit(f"validate{flags}", f"{answer['folder']}/{name}")
            command = next(shlex.split(line) for line in answer["next"] if line.startswith("tightfit compare"))
            self.assertIn(f"Choose {names[0]}", self.tightfit("", *command[1:]).stdout)
        # tests/helm renders the chart with these.
        for name in "values.yaml", "scheduler.yaml":
            self.assertEqual(
                (self.folder / "to /x" / name).read_text(),
                (EXAMPLES.parents[1] / "tests/helm/testdata/suggested" / name).read_text(),
            )
        self.assertIn("MostAllocated stands in", self.unwrapped(f"{self.ASK} --target gke").replace("   ", " "))

    def test_an_edited_file_is_not_lost(self):
        self.tightfit(f"{self.ASK} --no-files")
        self.assertEqual([each.name for each in self.folder.iterdir()], ["cluster.json"])
        for _ in range(2):
            self.assertRegex(self.tightfit(self.ASK).stdout, r"the folder tightfit-suggestion\. ")
        edited = self.write("tightfit-suggestion/values.yaml", "mine")
        self.assertIn("tightfit-suggestion-2/values.yaml", self.tightfit(f"{self.ASK} -o wide").stdout)
        self.assertEqual(edited.read_text(), "mine")
        self.assertEqual(self.tightfit(f"{self.ASK} --output-dir cluster.json", status=3).stdout, "")

    def test_todays_configuration_is_not_overwritten(self):
        today = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
        self.write("mine/scheduler.yaml", today)
        self.tightfit(f"{self.ASK} -c mine/scheduler.yaml --output-dir ./mine", status=2)
        self.assertEqual((self.folder / "mine/scheduler.yaml").read_text(), today)

    def test_a_live_cluster_is_asked_for_usage(self):
        self.write("usage.json", listed([usage("app0x0-0", "10m")], "PodMetricsList"))
        script = (
            '#!/bin/sh\ncase "$*" in\n*metrics.k8s.io*) /bin/cat usage.json;;\n*nodes,pods*) /bin/cat'
            ' cluster.json;;\n*) exit 1;;\nesac\n'
        )
        self.write("bin/kubectl", script).chmod(0o755)
        self.assertIn("800m -> 20m", self.tightfit("suggest --fixed-nodes --assume-complete -owide").stdout)
        for error, line in ("NotFound", "With PodMetrics, this also shows"), (
            "Forbidden",
            "because listing PodMetrics is forbidden. Ask",
        ):
            self.write(
                "bin/kubectl",
                script.replace("/bin/cat usage.json", f"echo 'Error from server ({error}): no' >&2; exit 1"),
            )
            self.assertIn(line, self.unwrapped("suggest --fixed-nodes --assume-complete -owide"))


class Cause(unittest.TestCase):
    PACK = (EXAMPLES.parent / "policies/pack-nodes.yaml").read_text()
    OWN = "apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\nscoringStrategy: {type: MostAllocated}\n"

    def test_validate_warns_until_the_nodes_are_kept_free(self):
        self.assertIn("the 3 nodes with disk=ssd", said(SSD, "validate", "config", config=self.PACK))
        self.assertIn("[packing-crowds-out]", said(SSD, "validate", "config", config=self.OWN))
        for text in suggest(SSD), self.OWN + "scarceNodeLabels: [disk]", self.OWN.replace("Most", "Least"):
            self.assertNotIn("packing-crowds-out", said(SSD, "validate", "config", config=text))
        self.assertIn(
            "[label-not-on-nodes]", said(SSD, "validate", "config", config=self.OWN + "scarceNodeLabels: [disks]")
        )

    def test_compare_names_the_nodes(self):
        self.assertRegex(
            said(SSD, "compare", "default", "pack-nodes"),
            r"pack-nodes puts \d+ other pods on the 3 nodes with disk=ssd, where 3 pods that require them lack room",
        )
        self.assertNotIn("lack room", said(SSD, "compare", "pack-nodes", "default"))

    def test_explain_and_score_show_the_pressure(self):
        items = [
            node("a", {"disk": "ssd"}),
            node("b"),
            pod("db-0", "a", nodeSelector={"disk": "ssd"}),
            pod("web-0", "b"),
            pod("new-0"),
        ]
        config = self.OWN + "scarceNodeLabels: [disk]"
        answer = said(items, "explain", "new-0", "-c", "config", "-o", "wide", config=config)
        self.assertIn(
            "= 31 Pods that require a scarce node label put a pressure of 100 on this node: 31 x (200 - 100) / 200"
            " = 15",
            answer,
        )
        self.assertEqual(document(items, "explain", "new-0", "-c", "config", config=config)["node"], "b")
