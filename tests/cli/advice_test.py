# SPDX-License-Identifier: Apache-2.0
"""Following suggest does no harm: its steps, their order, their undo, and the workloads that it restarts."""
import json
import pathlib
import re
import shlex
import shutil
import subprocess
import unittest

from input_fixture import InputCase, listed
from small_cluster import document, meta, node, owned, pdb, pod, run, said, thing, workload

ROOT = pathlib.Path(__file__).resolve().parents[2]
SHOP = ROOT / "configs/examples/shop"
HEAD = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
FIXED = "suggest", "--fixed-nodes", "--assume-complete"


def filled(cpu, prefix="n", **labels):
    """Eight nodes of four cores, with three pods each."""
    return [*(node(f"{prefix}{i}", {"topology.kubernetes.io/zone": "a", **labels}) for i in range(8)),
            *(pod(f"{prefix}app{i}x{j}-0", f"{prefix}{i}", cpu=cpu) for i in range(8) for j in range(3))]


def deployed(name, nodes, strategy=None, **spec):
    made = meta(workload(name, len(nodes), cpu="10m", **spec), uid=name, creationTimestamp="2026-01-01T00:00:00Z")
    made["spec"]["strategy"] = strategy or {}
    return [made, *(pod(f"{name}-{i}", on, cpu="10m", **spec) for i, on in enumerate(nodes))]


def budget(name, allowed):
    return pdb(name, allowed, maxUnavailable=allowed)


AUTOSCALER = meta(pod("autoscaler-0", "n0", cpu="0"), namespace="kube-system")
AUTOSCALER["spec"]["containers"][0].update(
    name="cluster-autoscaler",
    image="registry.k8s.io/autoscaling/cluster-autoscaler:v1.37.0",
    command=["./cluster-autoscaler"],
)
KARPENTER = [
    *filled(
        "600m",
        "k",
        **{
            "karpenter.sh/nodepool": "main",
            "karpenter.sh/initialized": "true",
            "karpenter.sh/registered": "true",
            "karpenter.sh/capacity-type": "on-demand",
            "node.kubernetes.io/instance-type": "m5.xlarge",
        },
    ),
    thing(
        "karpenter.sh/v1",
        "NodePool",
        "main",
        "",
        spec={"disruption": {"consolidationPolicy": "WhenEmpty", "consolidateAfter": "Never"}},
    ),
]

# What changes the cluster, and what takes that back.
UNDO = {
    "helm install": "unroute.sh.* --uninstall",
    "helm upgrade .*routing.pods=all": "helm upgrade .*routing.pods=none",
    "restart.sh": "restart.sh",
    "aws eks .*cat ": "aws eks .*LeastAllocated",
    "az .*--enable-upstream": "az .*--disable-upstream",
    "kubectl create -f .*aks.yaml": "kubectl delete -f .*aks.yaml",
    "kubectl apply -f .*aks.yaml": "kubectl apply -f .*aks-today.yaml",
    "gcloud .*optimize-utilization": "gcloud .*balanced",
    "oc .*HighNodeUtilization": "oc .*LowNodeUtilization",
    "gcloud .*--enable-autoscaling": "gcloud .*--no-enable-autoscaling",
    "az .*--enable-cluster-autoscaler": "az .*--disable-cluster-autoscaler",
    "az .*threshold=0.7": "az .*threshold=0.5",
    'oc .*Threshold":"0.7': 'oc .*Threshold":"0.5',
    "kubectl edit": "kubectl edit",
    "kubectl patch nodepools.*WhenEmptyOrUnderutilized": 'kubectl patch nodepools.*"WhenEmpty".*Never',
    "# Give cluster-autoscaler .*0.7": "# Give cluster-autoscaler .*0.5",
    "# Start cluster-autoscaler": "# Stop cluster-autoscaler",
    "# Create the ClusterAutoscaler": "# Delete the ClusterAutoscaler",
    "# (Add these lines|Give that file)": "# Give the scheduler its former",
    "# See which nodes can go, and remove": "# Add the nodes again",
}
CHANGES_NO_CLUSTER = "#|tightfit |kubectl get |aws eks describe-update |oc wait |sleep "


class EveryChange(InputCase):
    CLUSTER = "--context", "eu; it's", "--kubeconfig", "=k"

    def routes(self):
        self.write(
            "bin/kubectl", '#!/bin/sh\ncase "$*" in\n*nodes,pods*) /bin/cat cluster.json;;\n*) exit 1;;\nesac\n'
        ).chmod(0o755)
        self.write("today.yaml", HEAD)
        for items, flags in (
            (filled("300m"), "--fixed-nodes --semantics 1.35"),
            (filled("300m"), "--fixed-nodes -c today.yaml"),
            (filled("800m"), ""),
            (filled("300m"), ""),
            ([*filled("800m"), AUTOSCALER, *KARPENTER], "--rollout-interval 0"),
        ):
            # cluster-autoscaler moves no pod whose ReplicaSet a live cluster lacks.
            owners = [owned(meta(workload(app, kind="ReplicaSet"), name=f"{app}-5c8d7", uid=app), "Deployment", app)
                      for app in (each["metadata"]["labels"]["app"] for each in items if each["kind"] == "Pod")]
            self.write("cluster.json", listed(items + owners))
            for provider in "self-managed", "k3s", "eks", "aks", "gke", "gke-autopilot", "openshift":
                done = self.tightfit(
                    f"suggest --assume-complete --runs 5 -o json --target {provider} {flags} --output-dir",
                    "my files",
                    *self.CLUSTER,
                )
                yield from json.loads(done.stdout)["routes"]

    def test_each_command_names_the_context_and_has_its_undo(self):
        seen, tried = set(), set()
        for route in self.routes():
            for line in route["next"]:
                changes = [each for each in UNDO if re.search(each, line)]
                self.assertTrue(changes or re.match(CHANGES_NO_CLUSTER, line), line)
                for each in changes:
                    self.assertRegex("\n".join(route["undo"]), UNDO[each])
                seen.update(changes)
            for line in route["next"] + route["undo"]:
                if not re.match("#|sleep|tightfit validate|(aws|az|gcloud) .*CLUSTER", line):
                    self.assertIn(
                        "\n".join(self.CLUSTER), "\n".join(shlex.split(line.replace("--kube-context", "--context")))
                    )
                if line.startswith(("gcloud", "aws")):
                    self.assertRegex(line, "--location LOCATION|--region REGION")
                if line.startswith("tightfit") and line not in tried:
                    tried.add(line)
                    self.tightfit("", *shlex.split(line)[1:])
        self.assertEqual(seen, set(UNDO))

    def test_bash_and_zsh_get_the_same_words(self):
        route = next(self.routes())
        for tool in "kubectl", "helm", "tightfit", "bash", "sleep":
            self.write(f"bin/{tool}", '#!/bin/sh\nprintf "%s\\n" "${0##*/}" "$@" >>words\n').chmod(0o755)
        first = (self.folder / "my files/steps.md").read_text().split("## Procedure 2")[0]
        wanted = [word for line in route["next"] + route["undo"] for word in shlex.split(line, comments=True)]
        for shell, flag in ("bash", "--norc"), ("zsh", "-f"):
            words = self.write("words", "")
            subprocess.run(
                [shutil.which(shell), flag, "-i"],
                input="".join(re.findall("(?s)```sh\n(.*?)```", first)),
                cwd=self.folder,
                text=True,
                env={"PATH": str(self.folder / "bin"), "HOME": str(self.folder)},
                capture_output=True,
                start_new_session=True,
                check=True,
            )
            self.assertEqual(words.read_text().splitlines(), wanted)

    def test_the_example_fits_on_a_screen_and_passes_no_harmful_state(self):
        text = self.tightfit(
            "suggest -f",
            str(SHOP / "cluster.json"),
            "-f",
            str(SHOP / "metrics.json"),
            "--prices",
            str(SHOP / "prices.csv"),
        ).stdout
        self.assertLessEqual(text.split("\nRisk ")[0].count("\n"), 30)
        self.assertRegex(text, r"(?s)tightfit-suggestion.*threshold 0\.7 [^\n]*\(does harm\).*\nRisk ")
        steps, undo = (self.folder / "tightfit-suggestion/steps.md").read_text().split("\n## ")[3:5]
        self.assertLess(steps.index("helm install"), steps.index("the flag --scale-down-utilization-threshold=0.7"))
        self.assertLess(undo.index("threshold=0.5"), undo.index("unroute.sh"))

    def test_few_runs_do_not_clear_a_harmful_option(self):
        self.assertRegex(
            self.tightfit("suggest --runs 3 -f", str(SHOP / "cluster.json")).stdout, r"threshold 0\.7 .*\(does harm\)"
        )

    def test_no_input_is_overwritten_and_other_files_are_named(self):
        ask = "suggest --fixed-nodes --assume-complete --runs 5 --target eks --output-dir in"
        dump = self.write("in/eks.json", listed(filled("300m")))
        for source in "in/eks.json", "in", ". -R":
            self.assertIn("would overwrite in/eks.json", self.tightfit(f"{ask} -f {source}", status=2).stderr)
        self.assertEqual(list(dump.parent.iterdir()), [dump])
        dump.rename(self.folder / "cluster.json")
        self.write("in/restart.sh", "mine")
        self.assertIn("were replaced: restart.sh\n", self.tightfit(f"{ask} -f cluster.json").stderr)


class Options(unittest.TestCase):
    def test_both_autoscalers_get_their_options(self):
        answer = document(
            [*filled("800m"), AUTOSCALER, *KARPENTER],
            "suggest",
            "--assume-complete",
            "--runs=3",
            "--rollout-interval=0",
        )
        self.assertEqual(
            [each["name"] for each in answer["options"][1:4]],
            ["threshold 0.7", "consolidation", "threshold + NodePool"],
        )
        self.assertIn("without rollouts", answer["assumptions"][0])
        self.assertEqual(run([], "suggest", "--rollout-interval=1s").returncode, 2)

    def test_the_chart_gets_nothing_that_its_pod_cannot_reach(self):
        for extender, has_chart in (
            ("urlPrefix: 'http://127.0.0.1:7070'", False),
            ("urlPrefix: 'https://LOCALHOST/x'", False),
            ("urlPrefix: 'http://[::1]:1'", False),
            ("urlPrefix: 'https://disks.ops', tlsConfig: {caFile: /etc/ca}", False),
            ("urlPrefix: 'http://disks.ops/127.0.0.1'", True),
        ):
            answer = document(
                filled("300m"), *FIXED, "-c", "today", today=f"{HEAD}extenders: [{{filterVerb: f, {extender}}}]\n"
            )
            self.assertEqual(
                [each["name"] for each in answer["files"]], ["scheduler.yaml"] + ["values.yaml"] * has_chart
            )
            self.assertEqual("A second scheduler is no option" in " ".join(answer["details"]), not has_chart)

    def test_a_stall_that_happens_anyway_is_no_risk(self):
        stuck = deployed(
            "proxy",
            ["n0"],
            nodeSelector={"kubernetes.io/hostname": "n0"},
            affinity={
                "podAntiAffinity": {
                    "requiredDuringSchedulingIgnoredDuringExecution": [
                        {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "proxy"}}}
                    ]
                }
            },
        )
        answer = document(filled("800m") + stuck, "suggest", "--assume-complete", "--autoscaler=cluster-autoscaler")
        self.assertEqual(answer["outcome"], "Change")
        self.assertNotIn("stall", " ".join(answer["risks"]))
        self.assertIn("Rollouts of team/deployment/proxy stall even if you change nothing.", answer["details"])
        self.assertEqual(
            document(filled("300m") + stuck, *FIXED)["notRestarted"],
            [{"workload": "team/deployment/proxy", "reason": "its rollout stalls in the forecast"}],
        )


class Restarts(InputCase):
    def test_each_hazard_is_left_out_with_its_reason(self):
        hazards = {
            "all its pods would stop": deployed("clock", ["n0"], {"rollingUpdate": {"maxSurge": 0}}),
            "would stop at once": deployed("recreated", ["n0", "n0"], {"type": "Recreate"}),
            "allows no disruption": [*deployed("kiln", ["n0", "n0"]), budget("kiln", 0)],
            "its maxUnavailable is 2": [*deployed("hasty", ["n0"] * 8), budget("hasty", 1)],
            "emptyDir volume work": deployed("notebook", ["n0"], volumes=[{"name": "work", "emptyDir": {}}]),
            "hostPath volume logs": deployed(
                "local", ["n0"], volumes=[{"name": "logs", "hostPath": {"path": "/logs"}}]
            ),
            "do-not-disrupt=true": [
                meta(pod("protected-0", "n0", cpu="0"), annotations={"karpenter.sh/do-not-disrupt": "true"})
            ],
            "not all its pods are Ready": [pod("unready-0", "n0", ready="False", cpu="0")],
        }
        items = filled("300m") + [each for objects in hazards.values() for each in objects]
        reasons = {each["workload"].split("/")[2]: each["reason"] for each in document(items, *FIXED)["notRestarted"]}
        self.assertEqual(len(reasons), len(hazards))
        for words, objects in hazards.items():
            self.assertIn(words, reasons[objects[0]["metadata"]["name"].split("-")[0]])
        self.assertNotIn("notebook", str(document(items, *FIXED, "--delete-emptydir-data")["notRestarted"]))

    def test_no_saving_needs_a_restart_that_is_skipped(self):
        for namespace in "team", "gmp-system":
            held = filled("300m") + [
                meta(
                    pod(f"held{i}-0", f"n{i}", cpu="100m"),
                    namespace=namespace,
                    annotations={"cluster-autoscaler.kubernetes.io/safe-to-evict": "false"},
                )
                for i in range(8)
            ]
            self.assertRegex(
                said(held, *FIXED), "^Change nothing.* No option moves 8 workloads that cannot be restarted safely"
            )
            self.assertRegex(
                said(held, "suggest", "--assume-complete", "--autoscaler=cluster-autoscaler"),
                "^Not sure: the saving needs rollouts",
            )

    def test_nodes_that_are_empty_now_need_no_restart(self):
        answer = document([*filled("1300m"), *(node(f"empty{i}") for i in range(8))], *FIXED)
        self.assertEqual(
            (answer["outcome"], answer["saving"]["percent"], answer["otherFiles"]), ("Change", 50, ["steps.md"])
        )

    def test_the_chart_and_the_list_spare_the_same_namespaces(self):
        template = (
            (ROOT / "configs/deploy/chart/templates/_release.tpl")
            .read_text()
            .split('providerNamespaces"')[1]
            .split("| join")[0]
        )
        patterns = re.findall('"(.*?)"', template)
        tables = "".join(re.findall(r"(?s)\.namespaces = {(.*?)}", (ROOT / "src/cluster/provider.cpp").read_text()))
        self.assertEqual(
            ["kube-system", *(each.removesuffix(".*") for each in patterns)], re.findall('"(.*?)"', tables)
        )
        namespaces = [*(each.replace(".*", "x") for each in patterns), "openshifty"]
        self.write(
            "cluster.json",
            listed(filled("300m") + [meta(pod("own-0", "n0", cpu="0"), namespace=each) for each in namespaces]),
        )
        self.tightfit(" ".join(FIXED) + " -f cluster.json")
        self.assertEqual(
            re.findall(".*/own", (self.folder / "tightfit-suggestion/workloads.txt").read_text()),
            ["openshifty deployment/own"],
        )


def test_another_scheduler_withholds_advice_only_if_its_pods_could_undo_the_saving():
    for others, outcome in (1, "Change"), (6, "NotSure"), (12, "NotJudged"):
        items = [node(f"n{i}") for i in range(12)]
        items += [pod(f"app{i // 2}-{i}", f"n{i}", cpu="1") for i in range(12)]
        items += [pod(f"other-{i}", f"n{i}", cpu="100m", schedulerName="other") for i in range(others)]
        answer = document(items, "suggest", "--fixed-nodes", "--assume-complete", "--no-files")
        assert answer["outcome"] == outcome
        assert any("other may pack already" in each["message"] for each in answer["caveatDetails"])
