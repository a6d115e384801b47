# SPDX-License-Identifier: Apache-2.0
"""The steps that suggest prints for the chart, and the script for the restarts."""
import filecmp
import json
import os
import pathlib
import shutil
import subprocess

import schemas
from input_fixture import InputCase, listed
from small_cluster import meta, node, pod, thing, workload

DEPLOY = pathlib.Path(__file__).resolve().parents[2] / "configs/deploy"


def half_full(labels=None, has=None, **spec):
    """Two or three of these eight nodes would do."""
    return [
        *(node(f"n{i}", labels, has) for i in range(8)),
        *(pod(f"app{i}x{j}-0", f"n{i}", cpu="300m", **spec) for i in range(8) for j in range(3)),
    ]


def with_gpus(labels=None, **spec):
    """Only our plugin keeps the other pods off the six nodes with GPUs."""
    return [
        *(
            node(f"n{i}", labels, {"cpu": "8", "memory": "32Gi", **({"nvidia.com/gpu": "4"} if i < 6 else {})})
            for i in range(12)
        ),
        *(pod(f"train{i // 2}-{i}", f"n{i}", cpu="2", more={"nvidia.com/gpu": "1"}, **spec) for i in range(6)),
        *(pod(f"web{i // 2}-{i}", f"n{11 - i % 12}", **spec) for i in range(18)),
    ]


def released(config, image, **labels):
    made = meta(pod("packer-1", "n0", cpu="0"), namespace="ops",
                labels={"app.kubernetes.io/name": "packer", "tightfit.dev/scheduler": "default-scheduler", **labels})
    made["spec"]["containers"][0].update(name="tightfit-scheduler", image=image)
    text = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n" + config
    return [made, thing("v1", "ConfigMap", "packer-config", "ops", data={"scheduler-config.yaml": text})]


SPREADS = "profiles: [{schedulerName: tightfit}]\n"


class Steps(InputCase):
    def ask(self, items, flags=""):
        self.write("cluster.json", listed(items))
        shutil.rmtree(self.folder / "out", ignore_errors=True)
        answer = json.loads(
            self.tightfit(
                f"suggest -f cluster.json --fixed-nodes --assume-complete --output-dir out -o json {flags}"
            ).stdout
        )
        self.assertIsNone(schemas.problem(answer))
        self.route = next((each for each in answer["routes"] if "second scheduler" in each["title"]), answer)
        self.commands = [line for line in self.route["next"] if line and not line.startswith("#")]
        self.comments = " ".join(line[2:] for line in self.route["next"] if line.startswith("#"))
        self.values = {each["name"]: each["text"] for each in answer["files"]}.get("values.yaml", "")
        return answer

    def test_a_stock_configuration_needs_no_build(self):
        answer = self.ask(half_full())
        self.assertEqual(self.commands[1:], [
            "helm install tightfit-scheduler out/.chart -n kube-system -f out/values.yaml --wait",
            "bash out/restart.sh --rounds 3 --scheduler tightfit",
            "kubectl get pods -A --field-selector status.phase=Pending",
            "tightfit suggest --assume-complete --fixed-nodes --no-files",
            "tightfit drain --assume-complete"])
        self.assertIn("stockImage:\n  enabled: true\nrouting:\n  pods: all\n", self.values)
        self.assertIn("bash out/.chart/unroute.sh --uninstall kube-system/tightfit-scheduler", self.route["undo"])
        self.assertIn("with the cluster's own scheduler", answer["routes"][0]["title"])
        chart = sorted(
            str(each.relative_to(DEPLOY / "chart")) for each in (DEPLOY / "chart").rglob("*") if each.is_file()
        )
        self.assertEqual(filecmp.cmpfiles(DEPLOY / "chart", self.folder / "out/.chart", chart, shallow=False)[0], chart)
        self.assertTrue(filecmp.cmp(DEPLOY / "restart.sh", self.folder / "out/restart.sh", shallow=False))

    def test_our_plugin_needs_an_image_of_the_minor_and_the_architecture(self):
        self.ask(with_gpus({"kubernetes.io/arch": "arm64"}), "--semantics 1.34")
        self.assertEqual(
            self.commands[1:4],
            [
                'bash "${SOURCE:?}/plugins/image.sh" "${REGISTRY:?}/tightfit-scheduler" 1.35',
                (
                    'helm install tightfit-scheduler out/.chart -n kube-system -f out/values.yaml --set'
                    ' image.repository="${REGISTRY:?}/tightfit-scheduler" --wait'
                ),
                "helm upgrade tightfit-scheduler out/.chart -n kube-system --reuse-values --set routing.pods=all",
            ],
        )
        self.assertIn("on Linux for arm64", self.comments)
        self.assertRegex(
            self.values,
            r"""(?s)kubernetes: ["']1.35["']\n.*\nnodeSelector:\n  kubernetes.io/arch: arm64\n.*cycle: native""",
        )
        self.assertNotRegex(self.values, "pods: all|stockImage")

    def test_gke_and_openshift_keep_kube_system(self):
        for target in "gke", "openshift":
            self.ask(with_gpus(), f"--target {target}")
            self.assertRegex(
                "\n".join(self.commands), r"helm install tightfit-scheduler out/\.chart -n tightfit --create-namespace "
            )
            self.assertIn("bash out/restart.sh --rounds 3 --scheduler tightfit", self.commands)

    def test_pods_of_a_webhook_are_left_out(self):
        def other(template, namespace="team", **spec):
            items = [pod("other-0", "n0", cpu="0", schedulerName="theirs", **spec)]
            if template:
                items.append(
                    meta(
                        workload("other", cpu="0", schedulerName=template),
                        uid="u",
                        creationTimestamp="2026-01-01T00:00:00Z",
                    )
                )
            return half_full(has={"example.com/slice": "9"}) + [meta(each, namespace=namespace) for each in items]

        for items, setting, words in (
            (
                other("default-scheduler", more={"example.com/slice": "1"}),
                "exceptResources: [example.com/slice]",
                "a webhook that gives pods to theirs",
            ),
            (other("default-scheduler", "batch"), "exceptNamespaces: [batch]", "leave out the pods in batch"),
            (other("", "batch"), "exceptNamespaces: [batch]", "leave out the pods in batch"),
            (
                [*other("default-scheduler", "batch"), meta(pod("near-0", "n0", cpu="0"), namespace="batch")],
                "exceptNamespaces: [batch]",
                "also leaves out 1 pod",
            ),
            (other(""), "", "Warning: if a webhook gives pods to theirs"),
            (other("theirs", "batch"), "", "wait for its return. Running pods"),
        ):
            with self.subTest(words):
                self.ask(items)
                more = setting and f"  {setting}\n"
                self.assertIn(f"  pods: all\n  daemonSets: true\n{more}clusterSize", self.values)
                self.assertIn(words, self.comments)
        # The chart would get no pod here.
        self.assertEqual([each["name"] for each in self.ask(other("default-scheduler"))["files"]], ["scheduler.yaml"])

    def test_only_the_workloads_that_would_move_are_restarted(self):
        self.ask(
            half_full()
            + [
                *(pod(f"db-{i}", "n0", "StatefulSet", cpu="0") for i in range(2)),
                pod("job-0", "n0", "Job", cpu="0"),
                pod("bare", "n0", "", cpu="0"),
                pod("other-0", "n0", cpu="0", schedulerName="theirs"),
                meta(pod("dns-0", "n0", cpu="0"), namespace="kube-system"),
            ]
        )
        self.assertEqual(
            (self.folder / "out/workloads.txt").read_text().splitlines()[1:],
            [f"team deployment/app{i}x{j}" for i in range(8) for j in range(3)] + ["team statefulset/db-5c8d7"],
        )

    def test_a_release_keeps_its_image_unless_it_lacks_the_plugin(self):
        stock = released(SPREADS, "mirror/scheduler:v1.37.0", **{"tightfit.dev/image": "stock"})
        for items, settings, is_native in (
            (half_full(schedulerName="tightfit") + stock, "", False),
            (
                half_full(schedulerName="tightfit") + released(SPREADS, "registry:5000/ours:old"),
                " --set-string image.tag=old",
                True,
            ),
            (
                with_gpus(schedulerName="tightfit") + stock,
                (
                    ' --set image.repository="${REGISTRY:?}/tightfit-scheduler" --set'
                    ' stockImage.enabled=false,image.tag=,image.kubernetes=1.37'
                ),
                True,
            ),
        ):
            answer = self.ask(items)
            self.assertIn(
                f"helm upgrade packer out/.chart -n ops --reuse-values -f out/values.yaml{settings} --wait",
                self.commands,
            )
            self.assertEqual("cycle: native" in self.values, is_native)
            self.assertEqual(
                [line for line in answer["undo"] if line[0] != "#"],
                ["helm rollback packer REVISION -n ops --wait", "bash out/restart.sh"],
            )

    def test_pods_of_an_uninstalled_release_show_no_webhook(self):
        templates = [meta(workload(f"app{i}x{j}", cpu="300m"), uid=f"{i}-{j}") for i in range(8) for j in range(3)]
        answer = self.ask(half_full(schedulerName="tightfit") + templates)
        self.assertTrue(answer["certain"])
        self.assertIn("tightfit no longer runs", json.dumps(answer))
        self.assertNotIn("except", self.values)
        self.assertIn("restart the 24 workloads", self.comments)

    def test_it_says_what_the_release_has_done(self):
        self.ask(half_full())
        config = "".join(
            line[2:] for line in self.values.split("kind: KubeSchedulerConfiguration\n")[1].splitlines(keepends=True)
        )
        items = half_full(schedulerName="tightfit") + released(config, "image") + [pod("old-0", "n0", cpu="0")]
        self.assertIn(
            "release packer in the namespace ops runs the policy pack-nodes. It has placed 24 of 25 pods so far.",
            self.ask(items)["verdict"],
        )
        items[-2]["data"] |= {"routing.pods": "all", "routing.schedulerName": "tightfit"}
        self.assertIn("It has placed 24 of 25 pods", self.ask(items)["verdict"])
        items[-3]["status"]["conditions"][0]["status"] = "False"
        self.assertIn("has no Ready replica", self.ask(items)["verdict"])


class RestartScript(InputCase):
    # What the script asks of each workload: paused, strategy, replicas, maxUnavailable, maxSurge, pods, Ready
    # pods, Flux, labels, selector,
    # its matchLabels, partition, observedGeneration, and updated pods.
    KUBECTL = """#!/bin/sh
printf '%s\\n' "$*" >>calls
case "$*" in
*deletionTimestamp* | *" -A "*) ;;
*selector=app=protected) printf protected-0;;
*selector=app=primary*) printf '|{"app":"primary"} {"app":"primary","role":"leader"}';;
*"get pods"*) cat routed 2>/dev/null || true;;
*poddisruptionbudgets*) cat budgets 2>/dev/null || true;;
*poddisruptionbudget/none*) printf 0;;
*poddisruptionbudget/*) printf 1;;
*get*/clock*) printf '|RollingUpdate|1|25%%|0';;
*get*/hasty*) printf '|RollingUpdate|8|25%%|25%%';;
*get*/unready*) printf '|RollingUpdate|2|25%%|25%%|2|1';;
*get*/synced*) printf '|RollingUpdate|2|25%%|25%%|2|2|apps';;
*get*/protected*) printf '|RollingUpdate|2|25%%|25%%|2|2||{"app":"protected","new":"1"}|'
  printf '{"matchLabels":{"app":"protected"}}|{"app":"protected"}';;
*get*/primary*) printf '|RollingUpdate|2|25%%|25%%|2|2||{"app":"primary"}|'
  printf '{"matchLabels":{"app":"primary"}}|{"app":"primary"}';;
*get*/partitioned*) printf '|RollingUpdate|3|1||3|3|||||2|1|3';;
*get*/unfinished*) printf '|RollingUpdate|2|25%%|25%%|3|2||||||2|1';;
*get*/podless*) printf '|RollingUpdate|2|25%%|25%%||||||||1|';;
*get*/labelled*) printf '|RollingUpdate|2|25%%|25%%|2|2||{"app":"web","example.com/tier":""}';;
*get*/paused*) printf 'true|RollingUpdate|2|25%%';;
*get*/recreate*) printf '|Recreate|2|';;
*get*/all*) printf '|RollingUpdate|2|100%%';;
*get*/single*) printf '|RollingUpdate|1|';;
*get*/manual*) printf '|OnDelete|3|';;
*get*/gone*) ;;
*get*) printf '|RollingUpdate|1|25%%';;
*status*/stalls*) exit 1;;
esac
"""

    def restart(self, workloads, flags="", status=0):
        """Returns the restarts and the waits, and all that the script has printed."""
        self.write("bin/kubectl", self.KUBECTL).chmod(0o755)
        self.write("bin/sleep", "#!/bin/sh\n").chmod(0o755)
        self.write("workloads.txt", workloads)
        calls = self.write("calls", "")
        done = subprocess.run(
            ["bash", shutil.copy(DEPLOY / "restart.sh", self.folder), *flags.split()],
            cwd=self.folder,
            text=True,
            env={"PATH": f"{self.folder}/bin:{os.environ['PATH']}"},
            capture_output=True,
            check=False,
        )
        self.assertEqual(done.returncode, status, done)
        rollouts = [line.split("rollout ")[1].split() for line in calls.read_text().splitlines() if "rollout " in line]
        return " ".join(f"{words[0]} {words[2].split('/')[1]}" for words in rollouts), done.stdout + done.stderr

    @staticmethod
    def deployments(names):
        return "".join(f"shop deployment/{name}\n" for name in names.split())

    def test_a_few_at_a_time(self):
        self.assertEqual(
            self.restart(self.deployments("a b c"), "--at-once 2 --context eu")[0],
            "restart a restart b status a status b restart c status c",
        )
        self.assertTrue(
            all(line.startswith("--context=eu ") for line in (self.folder / "calls").read_text().splitlines())
        )
        self.assertEqual(
            self.restart(
                "\ufeff# edited\r\n\r\n# twice\rshop  deployment/a \r\nshop\tdeployment/b", "--at-once 1 --rounds 2"
            )[0],
            " ".join(["restart a status a restart b status b"] * 2),
        )

    def test_it_stops_at_a_rollout_that_stalls(self):
        calls, printed = self.restart(self.deployments("stalls b"), "--at-once 1", status=1)
        self.assertEqual(calls, "restart stalls status stalls")
        self.assertIn("deployment/stalls in the namespace shop has not finished", printed)

    def test_it_stops_if_nothing_is_routed(self):
        self.assertEqual(
            self.restart(self.deployments("a b c"), "--scheduler tightfit", status=1)[0], "restart a status a"
        )
        self.assertEqual(
            self.restart(self.deployments("a b"), "--scheduler tightfit --if-deployed ops/ours", status=1)[0],
            "restart a status a",
        )
        self.assertEqual(
            self.restart(self.deployments("a b"), "--scheduler tightfit --if-deployed ops/gone")[0],
            "restart a restart b status a status b",
        )
        self.write("routed", "pod/a-1\n")
        self.assertEqual(
            self.restart(self.deployments("a b c"), "--scheduler tightfit")[0],
            "restart a status a restart b restart c status b status c",
        )

    def test_it_takes_no_workload_down(self):
        workloads = self.deployments("paused recreate all gone") + "shop statefulset/single\nshop statefulset/manual\n"
        calls, printed = self.restart(workloads)
        self.assertEqual((calls, printed.count("Skipping"), printed.count("--with-downtime")), ("", 6, 3))
        self.assertEqual(
            self.restart(workloads, "--with-downtime")[0].split(" status")[0],
            "restart recreate restart all restart single",
        )

    def test_it_asks_the_cluster_again(self):
        calls, printed = self.restart(self.deployments("clock unready protected partitioned unfinished podless synced"))
        self.assertEqual((calls, printed.count("Skipping")), ("restart synced status synced", 6))
        self.assertIn("deployment/synced --field-manager=flux-client-side-apply", (self.folder / "calls").read_text())

    def test_it_keeps_within_the_budgets(self):
        self.write("budgets", 'one|{"selector":{}}')
        self.assertEqual(
            self.restart(self.deployments("a hasty b") + "other deployment/c")[0],
            "restart a status a restart b restart c status b status c",
        )
        self.write("budgets", 'none|{"selector":{"matchLabels":{"role":"leader"}}}')
        self.assertEqual(self.restart(self.deployments("primary a"))[0], "restart a status a")

    def test_it_reads_the_selectors_of_budgets(self):
        def expressions(*terms):
            return {
                "matchExpressions": [dict(zip(("key", "operator", "values"), each, strict=False)) for each in terms]
            }

        for selector, selects in (
            (None, False),
            ({}, True),
            ({"matchLabels": {"app": "web", "example.com/tier": ""}}, True),
            ({"matchLabels": {"app": "we"}}, False),
            (expressions(("app", "In", ["a", "web"]), ("example.com/tier", "Exists")), True),
            (expressions(("tier", "In", [""])), False),
            (expressions(("app", "Exists"), ("app", "NotIn", ["web"])), False),
            (expressions(("app", "DoesNotExist")), False),
            (expressions(("zone", "NotIn", ["a"]), ("zone", "DoesNotExist")), True),
        ):
            spec = {"maxUnavailable": 0, **({} if selector is None else {"selector": selector})}
            self.write(
                "budgets", f'one none two|{{"selector":{{}}}} {json.dumps(spec, separators=",:")} {{"selector":{{}}}}'
            )
            self.assertEqual(
                self.restart(self.deployments("labelled"))[0],
                "" if selects else "restart labelled status labelled",
                selector,
            )

    def test_bad_input_restarts_nothing(self):
        calls, printed = self.restart(self.deployments("a") + "shop daemonset/b\n", status=1)
        self.assertEqual(calls, "")
        self.assertIn("workloads.txt:2: expected", printed)
        for flags in "--rounds 0", "--at-once", "--force":
            self.assertEqual(self.restart(self.deployments("a"), flags, status=2)[0], "")
