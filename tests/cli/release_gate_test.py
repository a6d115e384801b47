# SPDX-License-Identifier: Apache-2.0
"""The gate of docs/check.md, on manifests as charts render them. Usage: release_gate_test.py BIN"""
import json
import unittest

from small_cluster import document, meta, node, pod, run, said, thing, with_spec, workload

GATE = ("--fail-on", "rolloutsStalled > 0", "--fail-on", "podsWaiting > now", "--orders", "3")
WAITING = ("--fail-on", "podsWaiting > 0")
CLUSTER = [
    node("a"),
    node("b"),
    pod("web-1", "a", serviceAccountName="default"),
    pod("api-1", "b", serviceAccountName="api"),
]


def text(manifests):
    return manifests if isinstance(manifests, str) else "\n".join(map(json.dumps, manifests))


def job(cpu="1", **fields):
    return with_spec(workload("migrate", kind="Job", cpu=cpu), **fields)


class Case(unittest.TestCase):
    def apply(self, manifests, *words, status=0, items=CLUSTER):
        """Returns stdout and then stderr, in one line."""
        done = run(items, "simulate", "--pods", "new", *words, new=text(manifests))
        self.assertEqual(done.returncode, status, done)
        return " ".join((done.stdout + done.stderr).split())


class Gate(Case):
    def test_serves_an_install_and_an_upgrade(self):
        items = [*CLUSTER, pod("stuck-1", cpu="9")]
        for name in "cart", "web":
            self.apply([workload(name, cpu="2")], *GATE, items=items)
            self.assertIn("rolloutsStalled is 1", self.apply([workload(name, cpu="9")], *GATE, status=1, items=items))

    def test_a_pod_that_waits_already_is_not_the_verdict_on_an_install(self):
        items = [*CLUSTER, pod("stuck-1", cpu="9")]
        self.assertRegex(self.apply([workload("cart")], *GATE, items=items), r"^The manifests add no Pending pod\.")
        for too_large in workload("cart", cpu="9"), job("9"):
            self.assertNotIn("add no Pending pod", self.apply([too_large], *GATE, status=1, items=items))

    def test_names_the_new_workload_that_stalls_in_an_upgrade(self):
        for kind in "Deployment", "StatefulSet", "DaemonSet":
            answer = self.apply([workload("web", cpu="2"), workload("cart", kind=kind, cpu="9")], *GATE, status=1)
            self.assertRegex(answer, f"^The rollout of team/{kind.lower()}/cart stalls.* has 9 cores")

    def test_a_job_counts_unless_it_is_suspended(self):
        cron = thing(
            "batch/v1",
            "CronJob",
            "report",
            spec={"schedule": "@daily", "suspend": True, "jobTemplate": {"spec": job("9")["spec"]}},
        )
        for key in "selector", "manualSelector":
            del cron["spec"]["jobTemplate"]["spec"][key]
        for name in "cart", "web":
            self.assertIn("podsWaiting is 1", self.apply([workload(name), job("9")], *GATE, status=1))
            for gate in GATE, WAITING:
                answer = self.apply([workload(name), job("9", suspend=True), cron], *gate)
                self.assertIn(
                    "team/job/migrate, team/cronjob/report create no pod, because spec.suspend is true", answer
                )

    def test_the_release_waits_for_a_suspended_hook(self):
        hook = meta(job(suspend=True), annotations={"helm.sh/hook": "pre-install"})
        self.assertIn("Job migrate is suspended", self.apply([workload("cart"), hook], *GATE, status=1))

    def test_manifests_need_not_create_a_pod(self):
        for manifest, note in [
            (workload("cart", 0), "team/deployment/cart creates no pod, because the spec asks for 0 pods"),
            (job(parallelism=0), "team/job/migrate creates no pod"),
            (
                workload("agent", kind="DaemonSet", nodeSelector={"gpu": "yes"}),
                "team/daemonset/agent creates no pod, because the nodeSelector",
            ),
            (thing("v1", "ConfigMap", "settings"), ""),
        ]:
            self.assertRegex(self.apply([manifest], *WAITING), "^No pod needs a node.*" + note)
            self.assertIn(note, self.apply([manifest], *GATE))
            self.assertEqual(
                document(CLUSTER, "simulate", "--pods", "new", new=text([manifest]))["then"]["podsWaiting"], 0
            )
            for output in "csv", "html", "name":
                self.apply([manifest], "-o", output)

    def test_an_operator_may_create_pods(self):
        """A gate must not pass on pods that nobody has looked at."""
        database = thing("postgresql.cnpg.io/v1", "Cluster", "db", spec={"instances": 3})
        self.assertIn(
            'an object of kind "Cluster" may create are not modelled', self.apply([database], *WAITING, status=2)
        )


class Accounts(Case):
    def test_a_missing_one_does_not_pass(self):
        account = thing("v1", "ServiceAccount", "runner")
        for field in "serviceAccountName", "serviceAccount":
            new = workload("cart", **{field: "runner"})
            self.assertIn("ServiceAccount runner exists in namespace team", self.apply([new], *GATE, status=3))
            self.assertIn(
                "only ops/runner", self.apply([new, thing("v1", "ServiceAccount", "runner", "ops")], *GATE, status=3)
            )
            self.apply([new, account], *GATE)
            self.apply([new], *GATE, items=[*CLUSTER, meta(account, uid="u")])
        self.apply([workload("cart", serviceAccountName="api", serviceAccount="runner")], *GATE)

    def test_that_of_a_hook_must_come_first(self):
        early = {"annotations": {"helm.sh/hook": "pre-install"}}
        hook = meta(workload("migrate", kind="Job", serviceAccountName="runner"), **early)
        account = thing("v1", "ServiceAccount", "runner")
        self.assertIn(
            "its manifest is no pre-install hook", self.apply([workload("cart"), hook, account], *GATE, status=3)
        )
        self.apply([workload("web", cpu="2"), hook, account], *GATE)  # an upgrade does not run the hook
        later = meta(
            workload("migrate", kind="Job", serviceAccountName="runner"), annotations={"helm.sh/hook": "pre-upgrade"}
        )
        self.apply([workload("web", cpu="2"), later, account], *GATE)
        self.apply(
            [workload("web", cpu="2"), later, account],
            *GATE,
            status=3,
            items=[*CLUSTER, meta(thing("v1", "ServiceAccount", "default"), uid="u")],
        )
        self.apply([workload("cart"), hook, meta(account, **early)], *GATE)

    def test_in_a_namespace_without_pods(self):
        new, account = workload("cart", serviceAccountName="api"), thing("v1", "ServiceAccount", "api")
        for each in new, account:
            del each["metadata"]["namespace"]
        self.assertIn("api exists in namespace mesh", self.apply([new], "-n", "mesh", *GATE, status=3))
        self.apply([new, account], "-n", "mesh", *GATE)


class ClaimTemplates(Case):
    def test_replace_the_volume_of_their_name(self):
        labels = {"pod-security.kubernetes.io/enforce": "baseline"}
        items = [
            *CLUSTER,
            meta(thing("v1", "Namespace", "team", ""), labels=labels),
            meta(thing("v1", "PersistentVolumeClaim", "other", spec={}), uid="c"),
        ]
        claim = {
            "metadata": {"name": "data"},
            "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
        }
        for source in {"persistentVolumeClaim": {"claimName": "data"}}, {"hostPath": {"path": "/data"}}:
            for name, waiting in ("data", 0), ("logs", 1):
                new = with_spec(
                    workload("db", kind="StatefulSet", volumes=[{"name": name, **source}]), volumeClaimTemplates=[claim]
                )
                self.assertEqual(
                    document(items, "simulate", "--pods", "new", new=text([new]))["then"]["podsWaiting"], waiting
                )


class RepeatedKeys(Case):
    POD = (
        "apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec:\n  containers:\n  - name: a\n    image: a\n   "
        " resources:\n      requests: %s\n      limits: {memory: 1Gi}\n"
    )

    def test_the_last_value_counts(self):
        self.assertIn('new:9:26: the key "cpu" is set twice', self.apply(self.POD % "{cpu: 9, cpu: 1}", *WAITING))
        self.apply(self.POD % "{cpu: 1, cpu: 9}", *WAITING, status=1)
        self.apply(text([workload("cart", cpu="9")]).replace('"cpu": "9"', '"cpu": "9", "cpu": "1"'), *WAITING)

    def test_no_warning_if_no_value_is_lost(self):
        for requests in "{cpu: 1, cpu: 1}", "{<<: {cpu: 9}, cpu: 1}":
            self.assertNotIn("twice", self.apply(self.POD % requests, *WAITING))

    def test_a_missing_separator_is_named(self):
        first = self.POD % "{cpu: 9}"
        self.assertIn(
            "is a --- missing", self.apply(first.replace("name: p", "name: q") + self.POD % "{cpu: 1}", *WAITING)
        )

    def test_in_a_dump(self):
        dump = text([pod("big-1", cpu="9")]).replace('"cpu": "9"', '"cpu": "9", "cpu": "1"')
        self.assertIn(
            "The pod would find a node",
            said(CLUSTER, "simulate", "-f", "more", more='{"kind": "List", "items": [' + dump + "]}"),
        )

    def test_two_lists_and_a_configuration_are_refused(self):
        listed = "apiVersion: v1\nkind: List\nitems: [" + text([workload("cart")]) + "]\n"
        self.assertIn("items: the key is set twice", self.apply(listed * 2, status=3))
        config = (
            "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nparallelism:"
            " 4\nparallelism: 4\n"
        )
        done = run(CLUSTER, "simulate", "--pods", "new", "-c", "config", new=listed, config=config)
        self.assertEqual((done.returncode, "parallelism: set twice" in done.stderr), (4, True), done)


class UnchangedManifests(Case):
    def test_are_no_doubt_with_room_to_spare(self):
        for api in workload("api", serviceAccountName="api"), workload("api", cpu="2"):
            self.assertRegex(self.apply([workload("web"), api]), "^The update of")

    def test_are_a_doubt_if_their_rollout_would_stall(self):
        items = [node("a"), pod("web-1", "a", cpu="3"), pod("api-1", "a", cpu="100m")]
        self.assertRegex(
            self.apply([workload("web", cpu="3"), workload("api", cpu="200m")], items=items),
            "^Not sure: the pods of web look as before",
        )


class RolloutAntiAffinity(Case):
    @staticmethod
    def rollout(strategy, cpu="500m"):
        return {
            **with_spec(workload("web", 2, cpu=cpu), strategy=strategy),
            "apiVersion": "argoproj.io/v1alpha1",
            "kind": "Rollout",
        }

    @staticmethod
    def cluster(hosts, **spec):
        pods = [
            meta(pod(f"web-{i}", host, **spec), labels={"app": "web", "rollouts-pod-template-hash": "5c8d7"})
            for i, host in enumerate("ab")
        ]
        return [*map(node, hosts), *pods]

    def test_required(self):
        rule = {"antiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {}}}
        for strategy in {"blueGreen": {"activeService": "web", **rule}}, {"canary": {"maxUnavailable": 0, **rule}}:
            answer = self.apply([self.rollout(strategy)], *GATE, status=1, items=self.cluster("ab"))
            self.assertRegex(answer, "stalls at 0 of 2 pods.*podAntiAffinity.*antiAffinity in spec.strategy")
            self.apply([self.rollout(strategy)], *GATE, "--assume-complete", items=self.cluster("abc"))
            self.apply([self.rollout(strategy)], *GATE, "--assume-complete", items=[node("a")])
            self.apply([meta(self.rollout(strategy), name="renamed")], *GATE, items=self.cluster("ab"))

    def test_preferred(self):
        strategy = {
            "blueGreen": {
                "activeService": "web",
                "antiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": {"weight": 100}},
            }
        }
        self.apply([self.rollout(strategy)], *GATE, items=self.cluster("ab"))
        items = [*self.cluster("abc"), pod("other-1", "c", cpu="2")]
        pods = document(items, "simulate", "--pods", "new", "--replicas", "1", new=text([self.rollout(strategy)]))[
            "pods"
        ]
        self.assertEqual([each["node"] for each in pods], ["c"])

    def test_the_term_that_argo_adds_is_no_change(self):
        hashes = [{"key": "rollouts-pod-template-hash", "operator": "In", "values": ["older"]}]
        term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchExpressions": hashes}}
        items = self.cluster(
            "ab", affinity={"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
        )
        same = self.rollout({"canary": {"antiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {}}}}, "1")
        self.assertIn("as if something else", said(items, "simulate", "--pods", "new", new=text([same])))
