# SPDX-License-Identifier: Apache-2.0
"""What docs/input.md says of manifests. Usage: manifests_test.py BIN"""
import copy
import json
import pathlib
import random
import string
import unittest

from small_cluster import limit_range, meta, node, pdb, pod, quota_of, run, said, thing, workload

CHART = pathlib.Path(__file__).resolve().parent / "data/rendered-chart.yaml"
GATE = ("--fail-on", "podsWaiting > 0", "--assume-complete", "--orders", "1")
ALONE = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
    {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}]}}
CLUSTER = [node("a"), node("b"), pod("web-1", "a"), pod("web-2", "b")]


def text(*objects):
    return "\n".join(json.dumps(each) for each in objects)


def web(**spec):
    """An update that stalls."""
    made = workload("web", 2, affinity=ALONE)
    made["spec"].update(spec)
    return made


def unnamed(item):
    del item["metadata"]["namespace"]
    return item


def changed(item, path, value):
    """A copy with a value at a path such as spec.template.spec.containers.0.image; None removes it."""
    item = copy.deepcopy(item)
    *steps, last = [int(step) if step.isdigit() else step for step in path.split(".")]
    inner = item
    for step in steps:
        inner = inner[step]
    if value is None:
        del inner[last]
    else:
        inner[last] = value
    return item


class Case(unittest.TestCase):
    def apply(self, manifests, *words, status=0, items=CLUSTER, **files):
        """Returns stderr and then stdout, in one line."""
        done = run(items, "simulate", "--pods", "new", *words, new=text(*manifests), **files)
        self.assertEqual(done.returncode, status, done)
        return " ".join((done.stderr + done.stdout).split())


class HelmAndKustomize(Case):
    def test_namespace(self):
        self.assertIn(
            "update of team/deployment/web stalls", self.apply([unnamed(web())], "-n", "team", *GATE, status=1)
        )
        self.assertIn("update of team/deployment/web stalls", self.apply([web()], "-n", "other"))
        listed = {"apiVersion": "v1", "kind": "List", "items": [unnamed(web())]}
        self.assertIn("update of team/deployment/web stalls", self.apply([listed], "--namespace", "team"))
        self.assertIn("does not select running pods", run(CLUSTER, "compare", "default", "-n", "team").stderr)

    def test_a_gate_on_rollouts_says_why_nothing_rolls_out(self):
        gate = "--fail-on", "rolloutsStalled > 0"
        self.assertIn(
            "podsWaiting counts the new pods", self.apply([workload("cart")], *gate, "--from-empty", status=2)
        )
        self.assertIn("pass -n team", self.apply([unnamed(workload("web"))], *gate, status=3))

    def test_no_gate_passes_on_a_name_that_is_likely_misspelt(self):
        key = "spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.0.topologyKey"
        self.assertIn(
            "did you mean kubernetes.io/hostname?",
            self.apply([changed(web(), key, "kubernetes.io/hostnme")], *GATE[:2], status=3),
        )
        high = thing("scheduling.k8s.io/v1", "PriorityClass", "high", "", value=1000)
        self.assertIn(
            "PriorityClass hihg",
            self.apply([workload("cart", priorityClassName="hihg")], *GATE[:2], status=3, items=[*CLUSTER, high]),
        )
        self.apply([workload("cart", priorityClassName="high")], *GATE[:2], items=[*CLUSTER, high])

    def test_no_gate_passes_on_a_guessed_namespace(self):
        self.assertRegex(self.apply([unnamed(web())]), "^Not sure: Deployment web names no namespace.* -n team")
        for command in ["simulate"], ["compare", "default"]:
            done = run(CLUSTER, *command, "--pods", "new", *GATE[:3], new=text(unnamed(workload("web"))))
            self.assertEqual((done.returncode, "-n team" in done.stderr), (3, True), done)
        self.apply([unnamed(web())], "-n", "default", *GATE[:3])
        self.apply([unnamed(workload("cart"))], *GATE[:3])
        scaled_to_zero = meta(workload("cart", 0), uid="u")
        self.apply([unnamed(workload("cart"))], *GATE[:3], status=3, items=[*CLUSTER, scaled_to_zero])

    def test_no_gate_passes_on_a_namespace_that_does_not_exist(self):
        new = unnamed(workload("web"))
        self.assertIn(
            "in taem, a namespace that the input lacks, but one runs in team; pass -n team",
            self.apply([new], "-n", "taem", *GATE[:3], status=3),
        )
        self.assertIn(
            "correct its namespace", self.apply([meta(workload("web"), namespace="taem")], *GATE[:3], status=3)
        )
        self.apply([new, unnamed(thing("v1", "Namespace", "staging"))], "-n", "staging", *GATE[:3])
        self.apply([new], "-n", "staging", *GATE[:3], items=[*CLUSTER, meta(pod("db-1", "a"), namespace="staging")])
        self.apply([unnamed(workload("cart"))], "-n", "staging", *GATE[:3])

    def test_no_gate_passes_on_the_guessed_namespace_of_limits(self):
        quota = unnamed(quota_of("small", {"requests.cpu": "1"}))
        limits = unnamed(limit_range("small", max={"cpu": "100m"}))
        for each in quota, limits:
            self.assertIn(
                f"a {each['kind']} names no namespace", self.apply([workload("cart", 2), each], *GATE[:3], status=3)
            )
            self.apply([workload("cart", 2), each], "-n", "team", *GATE[:3], status=1)

    def test_an_unchanged_workload_that_replaces_no_pod_passes(self):
        items = [node("a"), node("b"), pod("db-0", "a", owner="StatefulSet"), pod("web-1", "b")]
        items[2]["metadata"]["ownerReferences"][0]["name"] = "db"
        database = changed(workload("db", kind="StatefulSet"), "spec.updateStrategy", {"type": "OnDelete"})
        for manifests in [database], [database, workload("web", cpu="900m")]:
            self.apply(manifests, "--fail-on", "rolloutsStalled > 0", *GATE, items=items)

    def test_pods_share_a_new_claim(self):
        disks = thing(
            "storage.k8s.io/v1",
            "StorageClass",
            "disk",
            provisioner="disk.example.com",
            volumeBindingMode="WaitForFirstConsumer",
        )
        attached = thing(
            "storage.k8s.io/v1",
            "VolumeAttachment",
            "other",
            spec={"attacher": "disk.example.com", "nodeName": "a", "source": {"persistentVolumeName": "other"}},
        )
        items = [*CLUSTER, node("c"), meta(disks, uid="d"), meta(attached, uid="v")]
        update = workload(
            "web", 2, volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}], affinity=ALONE
        )
        for mode, said_of_it in (
            ("ReadWriteOncePod", "ReadWriteOncePod access mode"),
            ("ReadWriteOnce", "attached to another node"),
            ("ReadWriteMany", "finishes"),
        ):
            spec = {"accessModes": [mode], "storageClassName": "disk", "resources": {"requests": {"storage": "1Gi"}}}
            answer = self.apply(
                [update, thing("v1", "PersistentVolumeClaim", "data", spec=spec)], *GATE[2:], items=items
            )
            self.assertIn(said_of_it, answer)
            self.assertEqual("web stalls" in answer, mode != "ReadWriteMany")

    def test_nodes_are_advised_only_where_they_can_help(self):
        known = [*CLUSTER, meta(thing("v1", "PersistentVolumeClaim", "other", spec={}), uid="c")]
        for spec, helps in ({"cpu": "9"}, True), ({"schedulerName": "default-schedular", "cpu": "2"}, False), \
                ({"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "absent"}}], "cpu": "2"}, False):
            answer = self.apply([workload("web", 2, **spec)], *GATE[2:], items=known)
            self.assertEqual(("stalls" in answer, "--add-nodes auto" in answer), (True, helps), answer)

    def test_drain_takes_the_namespace_of_a_budget(self):
        budget = text(unnamed(pdb("web", minAvailable=2)))
        for words, expected in (
            (["-n", "team"], "team/web"),
            ([], "but its pods run in team; pass -n team"),
            (["-n", "taem"], "pass -n team"),
        ):
            done = run(CLUSTER, "drain", "a", "-f", "budget", "--assume-complete", *words, budget=budget)
            self.assertEqual(done.returncode, 1, done)
            self.assertIn(expected, " ".join(done.stdout.split()))
        self.assertEqual(run(CLUSTER, "drain", "a", "--assume-complete").returncode, 0)
        self.assertEqual(run(CLUSTER, "drain", "a", "-n", "team").returncode, 2)

    def test_the_manifest_of_a_budget_gets_its_status(self):
        three = [*CLUSTER, pod("web-3", "b")]
        short = [*three, meta(workload("web", 4), uid="u")]
        unready = [*CLUSTER, pod("web-3", "b", ready="False")]
        for items, bound, allows in (
            (three, {"minAvailable": 2}, True),
            (three, {"minAvailable": 3}, False),
            (three, {"minAvailable": "66%"}, True),
            (three, {"minAvailable": "67%"}, False),
            (three, {"maxUnavailable": "1%"}, True),
            (three, {"maxUnavailable": 0}, False),
            (three, {}, False),
            (short, {"maxUnavailable": 1}, False),
            (short, {"maxUnavailable": 2}, True),
            (unready, {"minAvailable": 2}, False),
        ):
            budget = pdb("web", 0, **bound)
            done = run(items, "drain", "a", "-f", "budget", "--assume-complete", budget=text(budget))
            self.assertEqual(done.returncode, 0 if allows else 1, (bound, done))

    def test_a_kustomization_is_named(self):
        for content in "resources: [new]\n", "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n":
            answer = self.apply(
                [workload("cart")],
                "--pods",
                "kustomization.yaml",
                *GATE[:3],
                status=3,
                **{"kustomization.yaml": content},
            )
            self.assertIn("cannot pass: Kustomization kustomization.yaml is invalid: it is not applied", answer)

    def test_hooks(self):
        for hook, runs in (
            ("test", False),
            ("test-success", False),
            ("pre-delete, post-rollback", False),
            ("test, Pre-Install", True),
        ):
            hooked = meta(
                thing("v1", "Pod", "check", spec=web()["spec"]["template"]["spec"]), annotations={"helm.sh/hook": hook}
            )
            del hooked["spec"]["affinity"]
            answer = self.apply([workload("cart", 2), hooked], "-owide")
            self.assertIn("before the rest is applied, if they can start: check." if runs else "All 2 pods", answer)
            self.assertEqual("note: skipped Pod team/check" in answer, not runs)

    def test_a_misspelt_hook_fails_a_gate(self):
        hooked = meta(workload("migrate", kind="Job"), annotations={"helm.sh/hook": "pre-upgarde"})
        self.assertIn('did you mean pre-upgrade?', self.apply([workload("cart"), hooked], *GATE[:3], status=3))

    def test_rendered_chart(self):
        done = run(
            CLUSTER, "simulate", "--pods", str(CHART), "-n", "team", "--fail-on", "podsPlaced != 3", "--assume-complete"
        )
        self.assertEqual(done.returncode, 0, done)
        self.assertEqual(done.stderr, 'note: skipped Pod cart-smoke, which has helm.sh/hook: "test"\n')

    def test_patches_are_refused(self):
        containers = [{"name": "main", "image": "app:2"}]
        for spec in (
            {"replicas": 6},
            {"template": {"metadata": {"labels": {"a": "b"}}}},
            {"template": {"spec": {"containers": containers}}},
            changed(web(), "spec.template.spec.containers.0.$patch", "replace")["spec"],
        ):
            answer = self.apply([thing("apps/v1", "Deployment", "web", spec=spec)], status=3)
            self.assertRegex(answer, "^error: new:1:.*Deployment team/web.*kubectl kustomize")
        done = run(
            CLUSTER,
            "explain",
            "deployment/web",
            "-f",
            "new",
            new=text(thing("apps/v1", "Deployment", "web", spec={"replicas": 6})),
        )
        self.assertRegex(done.stdout, "^Not sure: Deployment team/web is invalid")
        self.assertIn(
            "kubectl kustomize",
            self.apply([workload("cart"), {"kind": "Kustomization", "namespace": "x"}], *GATE[:3], status=3),
        )
        self.assertIn("use Recreate or RollingUpdate", self.apply([web(strategy={"type": "OnDelete"})], status=3))

    def test_workload_of_an_operator(self):
        def owned(item, version, kind, name):
            return meta(
                item, uid="u", ownerReferences=[{"apiVersion": version, "kind": kind, "name": name, "controller": True}]
            )

        edited = owned(web(), "example.com/v1", "Shop", "s")
        running = changed(edited, "spec.template.spec.affinity", None)
        self.assertRegex(
            self.apply([edited], "--assume-complete", items=[*CLUSTER, running]),
            "^The update of team/deployment/web stalls",
        )
        self.assertIn(
            "would fit nowhere", said([*CLUSTER, running], "explain", "deployment/web", "-f", "new", new=text(edited))
        )
        # A Deployment stands for its ReplicaSets, but only if it is passed, too.
        replica_set = owned(workload("cart-1", 2, "ReplicaSet"), "apps/v1", "Deployment", "cart")
        self.assertIn("All 3 pods", self.apply([replica_set, workload("cart", 3)]))
        self.assertIn("All 2 pods", self.apply([replica_set]))


class Mistakes(Case):
    def test_rollout(self):
        good = {
            **web(
                strategy={
                    "canary": {
                        "maxSurge": 0,
                        "maxUnavailable": 1,
                        "steps": [{"setWeight": 20}, {"pause": {"duration": "1m"}}],
                    }
                }
            ),
            "apiVersion": "argoproj.io/v1alpha1",
            "kind": "Rollout",
        }
        good = meta(changed(good, "spec.template.spec.affinity", None), name="cart")
        self.assertNotIn("warning", self.apply([good], *GATE[:3]))
        for path, value, words in (
            ("spec.replica", 20, "did you mean replicas?"),
            ("spec.strategy", {"bluegreen": {}}, "did you mean blueGreen?"),
            ("spec.strategy.canary.trafficRouteing", {}, "did you mean trafficRouting?"),
            ("spec.strategy.maxSurge", 1, "belongs in spec.strategy.canary"),
            ("spec.strategy.canary.steps.0.setWeight", "20", "expected a number"),
            ("spec.template.spec.restartPolicy", "Never", "must be Always"),
            ("apiVersion", "apps/v1", "did you mean argoproj.io/v1alpha1?"),
            ("spec.strategy.canary.maxUnavailable", "0%", "may not be 0 if maxSurge is 0"),
            ("spec.strategy.canary.steps.0.setWeight", 120, "100"),
            ("spec.strategy", {"blueGreen": {}}, "activeService: required"),
            ("spec.strategy", {}, "needs one of canary, blueGreen"),
            (
                "spec.strategy",
                {"blueGreen": {"activeService": "a", "previewService": "a"}},
                "must differ from activeService",
            ),
            ("spec.strategy.blueGreen", {"activeService": "a"}, "only one of canary and blueGreen"),
            ("spec.strategy.canary.steps.0.pause", {}, "only one of setWeight and pause"),
            ("spec.strategy.canary.steps", [{"pause": None}], "is empty"),
            ("spec.strategy.canary.steps", [{"setCanaryScale": {"replicas": 1}}], "needs trafficRouting"),
            ("spec.strategy.canary.dynamicStableScale", True, "needs trafficRouting"),
            ("spec.minReadySeconds", 600, "must be above minReadySeconds"),
            ("spec.selector.matchLabels.app", "other", "does not match"),
        ):
            self.assertIn(words, self.apply([workload("db"), changed(good, path, value)], *GATE[:3], status=3))
        routed = {
            "stableService": "a",
            "canaryService": "b",
            "trafficRouting": {"nginx": {"stableIngress": "web"}, "maxTrafficWeight": 1000},
            "dynamicStableScale": True,
            "steps": [{"setWeight": 120}, {"pause": {}}, {"setCanaryScale": {"replicas": 1}}],
        }
        for strategy in {"canary": routed}, {"canary": {}}, {"blueGreen": {"activeService": "a"}}:
            self.assertNotIn("warning", self.apply([changed(good, "spec.strategy", strategy)], *GATE[:3]))

    def test_names_what_was_meant(self):
        for path, value, words in (
            ("spec.replica", 2, "spec.replica: unknown field; did you mean replicas?"),
            ("spec.updateStrategy", {}, "did you mean strategy?"),
            ("spec.nodeSelector", {}, "it belongs in spec.template.spec"),
            ("spec.template.spec.containers.0.tolerations", [], "it belongs in spec.template.spec"),
            ("spec.template.spec.containers.0.resources.request", {}, "did you mean requests?"),
            ("spec.template.spec.preemptionPolicy", "never", 'unknown value "never"; did you mean Never?'),
            (
                "spec.template.spec.containers.0.env",
                [{"name": "PORT", "value": 80}],
                "value: expected a string, got number 80",
            ),
            ("spec.template.spec.containers.0.image", None, "image: required"),
            ("spec.template.spec.containers.0.resources.limits", {"cpu": "1m"}, "must not be above the limit"),
            ("spec.template.spec.restartPolicy", "Never", "must be Always"),
            (
                "spec.template.spec.tolerations",
                [{"key": "a", "operator": "Exists", "value": "b"}],
                "value: invalid value b",
            ),
            ("spec.selector.matchLabels", {"app": "card"}, "does not match"),
            ("spec.strategy", {"type": "Recreate", "rollingUpdate": {}}, "may not be set"),
            ("apiVersion", "apps/v1beta2", "did you mean apps/v1?"),
        ):
            with self.subTest(path):
                answer = self.apply([changed(workload("cart"), path, value)], *GATE[:3], status=3)
                self.assertIn(words, answer)
                self.assertIn("cannot pass: Deployment team/cart is invalid", answer)

    def test_selector_is_immutable(self):
        running = meta(workload("web", 2), uid="u")
        new = changed(
            changed(workload("web", 2), "spec.template.metadata.labels.tier", "x"),
            "spec.selector.matchLabels.tier",
            "x",
        )
        self.assertIn("immutable", self.apply([new], *GATE, status=3, items=[*CLUSTER, running]))

    def test_other_kinds_and_commands(self):
        devices = thing(
            "resource.k8s.io/v1",
            "ResourceSlice",
            "s",
            spec={"driver": "d", "nodename": "a", "pool": {"name": "p", "resourceSliceCount": 1}},
        )
        request = {"name": "g", "count": 4, "exactly": {"deviceClassName": "gpu"}}
        for item, words in (
            (devices, "did you mean nodeName?"),
            (
                thing("resource.k8s.io/v1", "ResourceClaim", "c", spec={"devices": {"requests": [request]}}),
                "requests[0].exactly",
            ),
            (quota_of("q", {"request.cpu": "1"}), "did you mean requests.cpu?"),
            (thing("v1", "ResourceQouta", "q"), "did you mean ResourceQuota?"),
            (
                thing("karpenter.sh/v1", "NodePool", "p", spec={"disruption": {"consolidationPolicy": "WhenEmpy"}}),
                "did you mean WhenEmpty?",
            ),
            *(
                (
                    thing("karpenter.sh/v1", "NodePool", "p", spec={"disruption": {"consolidateAfter": each}}),
                    "must be Never, or a duration",
                )
                for each in ("never", "30", "5min", "1d")
            ),
            *(
                (
                    thing("karpenter.sh/v1", "NodePool", "p", spec={"disruption": {"budgets": [{"nodes": each}]}}),
                    "number or a percentage",
                )
                for each in ("all", "0.5", "101%")
            ),
            (
                thing(
                    "karpenter.sh/v1",
                    "NodePool",
                    "p",
                    spec={"disruption": {"budgets": [{"nodes": "0", "reasons": ["drifted"]}]}},
                ),
                "did you mean Drifted?",
            ),
            (thing("karpenter.sh/v1", "NodePool", "p", spec={"replicas": "3"}), "expected a number"),
            (node("c", taint=[]), "did you mean taints?"),
        ):
            for done in run([*CLUSTER, item], "nodes"), run(CLUSTER, "drain", "-f", "more", more=text(item)):
                self.assertIn(words, done.stderr)

    def test_unknown_words_of_a_node_pool(self):
        for spec, words in ({"disruption": {"consolidationPolicy": "Never"}}, "use Balanced or WhenEmpty"), (
            {"maximum": {"cpu": 8}},
            "spec.maximum: unknown field",
        ):
            self.assertIn(
                words,
                run(
                    CLUSTER, "drain", "-f", "more", more=text(thing("karpenter.sh/v1", "NodePool", "p", spec=spec))
                ).stderr,
            )
        older = thing(
            "karpenter.sh/v1beta1", "NodePool", "p", spec={"disruption": {"consolidationPolicy": "WhenUnderutilized"}}
        )
        self.assertEqual(run(CLUSTER, "nodes", "-f", "more", more=text(older)).stderr, "")

    def test_valid_node_pool(self):
        for after in "Never", "0s", "1h30m":
            pool = thing(
                "karpenter.sh/v1",
                "NodePool",
                "p",
                spec={"disruption": {"consolidateAfter": after, "budgets": [{"nodes": "0"}, {"nodes": "100%"}]}},
            )
            self.assertEqual(run([*CLUSTER, pool], "nodes").stderr, "")

    def test_no_document_is_lost_behind_a_carriage_return(self):
        documents = "# Two workloads.\n" + "".join(f"---\n{json.dumps(workload(name))}\n" for name in ("cart", "db"))
        self.assertIn("All 2 pods", said(CLUSTER, "simulate", "--pods", "new", new=documents.replace("\n", "\r\n")))
        done = run(CLUSTER, "simulate", "--pods", "new", new=documents.replace("\n", "\r"))
        self.assertEqual((done.returncode, "carriage return" in done.stderr), (3, True), done)

    def test_node_group(self):
        group = node("big", taints=[{"key": "k", "effect": "NO_SCHEDULE"}])
        for each in group, meta(copy.deepcopy(group), uid="u"):
            answer = self.apply([web()], "--node-group", "g", "--add-nodes", "big=1", *GATE, status=3, g=text(each))
            self.assertIn('"NO_SCHEDULE"; did you mean NoSchedule?', answer)

    def test_few_bytes(self):
        new = text(workload("cache", more={"memory": "64"}))
        for words in "simulate --pods new", "compare default --pods new", "capacity deployment/cache -f new":
            self.assertIn("which is 64 bytes", run(CLUSTER, *words.split(), new=new).stderr)

    def test_a_server_may_know_more(self):
        newer = [
            meta(changed(each, "spec.nodeNames", ["a"]), uid="u")
            for each in (node("c"), pod("db-1", "a"), workload("db"))
        ]
        self.assertEqual(run([*CLUSTER, *newer], "nodes").stderr, "")
        self.assertEqual(run(CLUSTER, "explain", "deployment/db", "-f", "more", more=text(*newer)).stderr, "")
        novel = changed(workload("cart"), "spec.teleport", True)
        self.assertNotIn("teleport", self.apply([meta(copy.deepcopy(novel), uid="u")], *GATE[:3]))
        self.apply([novel], *GATE[:3], status=3)
        later = [*CLUSTER, changed(node("c"), "status.nodeInfo", {"kubeletVersion": "v1.99.0"})]
        self.assertIn("teleport", self.apply([novel], *GATE[:3], items=later))
        self.apply([changed(workload("cart"), "spec.replica", 1)], *GATE[:3], status=3, items=later)


class SchedulerNames(unittest.TestCase):
    def test_validate_compares_profiles_with_pods(self):
        config = (
            "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles: [{schedulerName:"
            " bin-packing}]\n"
        )
        for pods, rules in (
            ([], ["unused-profile"]),
            ([pod("p", schedulerName="binpacking")], ["misspelt-scheduler"]),
            ([pod("p", schedulerName="bin-packing")], []),
            ([pod("p", "a", schedulerName="bin-packing2")], ["unused-profile"]),
        ):
            found = run(CLUSTER + pods, "validate", "config", config=config).stdout
            self.assertEqual(
                [each for each in ("unused-profile", "misspelt-scheduler") if f"[{each}]" in found], rules, found
            )


def capitalized(word):
    return isinstance(word, str) and word[:1].isupper()


def misspelt(value, rng, is_map=False):
    """Each field name and each enum value, with one letter changed, and the copy that has it."""
    def other(word):
        place = rng.choice([i for i, letter in enumerate(word) if letter.isalpha()])
        letters = rng.choice([word[place].swapcase(), string.ascii_lowercase.replace(word[place], "")])
        return word[:place] + rng.choice(letters) + word[place + 1:]

    if capitalized(value):
        word = other(value)
        yield word, word
    elif isinstance(value, list):
        for i, item in enumerate(value):
            yield from ((word, [*value[:i], each, *value[i + 1:]]) for word, each in misspelt(item, rng))
    elif isinstance(value, dict) and not is_map:
        for key, member in value.items():
            word = other(key)
            yield word, {word if name == key else name: each for name, each in value.items()}
            if key == "apiVersion":
                word = other(member)
                yield word, {**value, key: word}
            inner = misspelt(member, rng, key in ("labels", "matchLabels", "nodeSelector"))
            yield from ((word, {**value, key: each}) for word, each in inner)


class OneLetter(unittest.TestCase):
    """No slip changes an answer without being named."""

    def check(self, objects, *words):
        def answer(each):
            return run(CLUSTER, *words, new=text(*each))

        right = answer(objects)
        self.assertEqual((right.returncode, right.stderr), (0, ""))
        differing = 0
        for word, each in misspelt(objects, random.Random(1)):
            done = answer(each)
            if (done.returncode, done.stdout) != (0, right.stdout):
                differing += 1
                self.assertIn(word, done.stderr + done.stdout, done)
        self.assertGreater(differing, 15)

    def test_update(self):
        zones = [{"matchExpressions": [{"key": "disk", "operator": "NotIn", "values": ["hdd"]}]}]
        new = workload(
            "web",
            2,
            affinity={
                **ALONE,
                "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": zones}},
            },
            tolerations=[{"key": "k", "operator": "Exists", "effect": "NoSchedule"}],
            preemptionPolicy="Never",
            topologySpreadConstraints=[
                {"maxSkew": 1, "topologyKey": "z", "whenUnsatisfiable": "ScheduleAnyway", "nodeTaintsPolicy": "Honor"}
            ],
        )
        new["spec"]["strategy"] = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 1}}
        quota = quota_of("q", {"requests.cpu": "3"}, scopes=["NotBestEffort"])
        bounds = limit_range("l", default={"cpu": "2"})
        self.check([new, quota, bounds], "simulate", "--pods", "new", "--orders", "1")

    def test_objects_behind_a_dump(self):
        def device(kind, name, **spec):
            return thing("resource.k8s.io/v1", kind, name, spec=spec)

        self.check(
            [
                node("c", taints=[{"key": "k", "effect": "PreferNoSchedule"}]),
                device("DeviceClass", "gpu"),
                device(
                    "ResourceSlice",
                    "s",
                    driver="d",
                    nodeName="c",
                    pool={"name": "p", "resourceSliceCount": 1},
                    devices=[{"name": "x"}],
                ),
                device(
                    "ResourceClaimTemplate",
                    "t",
                    spec={
                        "devices": {
                            "requests": [{"name": "g", "exactly": {"deviceClassName": "gpu", "allocationMode": "All"}}]
                        }
                    },
                ),
                thing(
                    "storage.k8s.io/v1",
                    "StorageClass",
                    "disk",
                    provisioner="p",
                    volumeBindingMode="WaitForFirstConsumer",
                ),
                thing(
                    "v1",
                    "PersistentVolumeClaim",
                    "data",
                    spec={"storageClassName": "disk", "accessModes": ["ReadWriteOnce"]},
                ),
                thing(
                    "v1",
                    "Pod",
                    "train",
                    spec={
                        "containers": [{"name": "c"}],
                        "resourceClaims": [{"name": "g", "resourceClaimTemplateName": "t"}],
                        "volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}],
                    },
                ),
            ],
            "explain",
            "train",
            "-f",
            "new",
        )


class Parts(unittest.TestCase):
    def test_parts_of_other_inputs_are_refused(self):
        words = ["compare", "default", "--orders", "2", "--pods", "new", "--prices", "prices"]
        files = {
            "new": text(unnamed(workload("cart"))),
            "group": text(node("big")),
            "prices": "node,price per hour\na,1\nb,2\n",
        }
        tainted = [node("a", taints=[{"key": "k", "effect": "PreferNoSchedule"}]), *CLUSTER[1:]]
        for more in [], ["--node-group", "group", "--add-nodes", "big=1"]:
            part = run(CLUSTER, *words, *more, "--shard", "0/2", **files).stdout

            def merged(items, *flags, part=part, more=more, **other):
                return run(items, *words, *more, *flags, "--merge", "part", part=part, **{**files, **other})

            whole = run(CLUSTER, *words, *more, **files)
            self.assertEqual(whole.returncode, 0, whole)
            as_yaml = "# A comment.\n" + "".join(
                f"{key}: {json.dumps(value, sort_keys=True)}\n"
                for key, value in reversed(json.loads(files["new"]).items())
            )
            self.assertEqual(merged(CLUSTER, new=as_yaml).stdout, whole.stdout)
            stored = json.dumps({key: value for key, value in json.loads(part).items() if key != "inputs"})
            self.assertEqual(merged(CLUSTER, part=stored).stdout, whole.stdout)
            refused = [
                merged(tainted),
                merged(CLUSTER, "-n", "team"),
                merged(CLUSTER, new=text(unnamed(workload("cart", affinity=ALONE)))),
                merged(CLUSTER, prices="node,price per hour\na,2\nb,1\n"),
            ]
            if more:
                refused.append(merged(CLUSTER, group=text(node("big", {"disk": "ssd"}))))
            for done in refused:
                self.assertEqual((done.returncode, "another comparison" in done.stderr), (3, True), done)
