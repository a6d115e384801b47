# SPDX-License-Identifier: Apache-2.0
"""Whether the pods of manifests start: volumes, hooks and classes. Usage: starting_test.py BIN"""
import json
import unittest

from small_cluster import NOW, bound_claim, hpa, meta, node, persistent_volume, pod, run, thing, workload

HOST, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
WAITING, STALLED = ("--fail-on", "podsWaiting > 0"), ("--fail-on", "rolloutsStalled > 0")
DATA = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
ARGO = "argocd.argoproj.io/hook"
ONE_NODE = [node("a"), pod("web-1", "a")]
SYSTEM = meta(pod("dns-1", "a", cpu="10m"), namespace="kube-system")  # without it, a dump seems incomplete
STUCK = "the volume of claim data is ReadWriteOnce, and attached to another node"


def storage(kind, name, **rest):
    return meta(thing("storage.k8s.io/v1", kind, name, **rest), uid=name)


def cluster(*more, attaches=True, zones="xxx", **of_class):
    """Three nodes of 4 cores, of which web takes one on a."""
    nodes = [node(name, {ZONE: zone}) for name, zone in zip("abc", zones)]
    disks = storage(
        "StorageClass", "disk", **{"provisioner": "disk.test", "volumeBindingMode": "WaitForFirstConsumer", **of_class}
    )
    drivers = [] if attaches is None else [storage("CSIDriver", "disk.test", spec={"attachRequired": attaches})]
    return [*nodes, storage("CSINode", "a", spec={"drivers": []}), disks, *drivers, pod("web-1", "a"), *more]


def claim(mode="ReadWriteOnce", of="disk"):
    return thing(
        "v1",
        "PersistentVolumeClaim",
        "data",
        spec={"accessModes": [mode], "storageClassName": of, "resources": {"requests": {"storage": "1Gi"}}},
    )


def bound(name="data", **required):
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": "disk"}
    reach = {key: [value] for key, value in required.items()}
    return [
        bound_claim(name, "old", **spec),
        persistent_volume("old", reach, **spec, csi={"driver": "disk.test", "volumeHandle": "1"}),
    ]


class Case(unittest.TestCase):
    def apply(self, items, manifests, *words, status=0, **files):
        """Returns stderr and then stdout, in one line."""
        done = run(items, "simulate", "--pods", "new", *words, new="\n".join(map(json.dumps, manifests)), **files)
        self.assertEqual(done.returncode, status, done)
        return " ".join((done.stderr + done.stdout).split())

    def both(self, items, manifests, *words, status=0):
        """Placed at one moment, and in a forecast."""
        return [
            self.apply(items, manifests + more, *words, status=status) for more in ([], [workload("web", cpu="100m")])
        ]


class SharedClaims(Case):
    def test_the_driver_tells_whether_an_update_stalls(self):
        manifests = [claim(), workload("web", 2, cpu="2500m", volumes=DATA)]
        self.assertIn("stalls at 1 of 2 pods. Why team/deployment/web stalls: " + STUCK,
                      self.apply(cluster(), manifests, *STALLED, status=1))
        self.assertIn(
            "cannot pass: a pod of team/deployment/web does not start",
            self.apply(cluster(), manifests, *WAITING, status=3),
        )
        self.assertRegex(
            self.apply(cluster(attaches=False), manifests, *STALLED, *WAITING),
            "^The update of team/deployment/web finishes",
        )

    def test_without_the_driver_it_is_not_sure(self):
        manifests = [claim(), workload("app", 2, cpu="3", volumes=DATA)]
        for answer in self.both(cluster(attaches=None), manifests):
            self.assertRegex(answer, "^Not sure: pods on two nodes share the ReadWriteOnce claim data")
        self.both(cluster(attaches=None), manifests, *WAITING, status=3)
        for answer in self.both(cluster(attaches=None), [claim(), workload("app", 1, volumes=DATA)], *WAITING):
            self.assertNotIn("Not sure", answer)

    def test_a_drain_needs_the_driver_too(self):
        users = [pod(name, "b", volumes=DATA) for name in ("app-1", "backup-1")]
        for attaches, status, expected in (
            (None, 0, "cannot be judged: team/app-1 and 1 more: the CSIDriver of the shared claim data"),
            (True, 1, "ReadWriteOnce"),
            (False, 0, "1 of 1 node could be drained"),
        ):
            done = run(cluster(*users, *bound(), attaches=attaches), "drain", "b", "--assume-complete")
            self.assertEqual(done.returncode, status, done)
            self.assertIn(expected, " ".join(done.stdout.split()))
            self.assertEqual("cannot be judged" in done.stdout, attaches is None)

    def test_a_node_that_cannot_be_judged_is_not_listed(self):
        users = [pod(name, "b", volumes=DATA) for name in ("app-1", "backup-1")]
        unknown = cluster(*users, *bound(), attaches=None)
        for items, words, status, listed in (
            (unknown, ["b"], 1, ""),
            (unknown, ["b", "c"], 1, "node/c\n"),
            (unknown, ["b", "--assume-complete"], 0, "node/b\n"),
            (cluster(*users, *bound(), attaches=False), ["b"], 0, "node/b\n"),
            (cluster(users[0], *bound(), attaches=None), ["b"], 0, "node/b\n"),
            (cluster(users[0]), ["b"], 1, ""),
        ):
            done = run([*items, SYSTEM], "drain", *words, "-o", "name")
            self.assertEqual(
                (done.returncode, done.stdout, "--assume-complete accepts" in done.stderr),
                (status, listed, status == 1),
                done,
            )
        self.assertIn("0 of 1 node could be drained", run([*unknown, SYSTEM], "drain", "b").stdout)
        self.assertRegex(run([*unknown, SYSTEM], "drain").stdout, r"STAY(.*\n)+ +1 +b +cannot be judged")

    def test_a_driver_attaches_by_default(self):
        manifests = [claim(), workload("web", 2, cpu="2500m", volumes=DATA)]
        written = thing("storage.k8s.io/v1", "CSIDriver", "disk.test", "", spec={})
        for driver in written, meta(storage("CSIDriver", "disk.test", spec={}), creationTimestamp=NOW):
            items = cluster(driver, attaches=None)
            for each in items, json.loads(run(items, "snapshot").stdout)["items"]:
                self.assertIn(STUCK, self.apply(each, manifests, *STALLED, status=1))

    def test_an_earlier_snapshot_has_lost_whether_it_does(self):
        items = cluster(storage("CSIDriver", "disk.test", spec={}), attaches=None)
        for answer in self.both(items, [claim(), workload("app", 2, cpu="3", volumes=DATA)], *WAITING, status=3):
            self.assertIn("take a new snapshot", answer)
        users = [pod(name, "b", volumes=DATA) for name in ("app-1", "backup-1")]
        self.assertIn("take a new snapshot", run([*items, *users, *bound()], "drain", "b").stderr)

    def test_a_new_pod_that_does_not_start_is_not_lost(self):
        items, manifests = cluster(pod("db-1", "b", cpu="3", volumes=DATA), *bound(), node("d"), SYSTEM), [
            workload("app", cpu="2", volumes=DATA)
        ]
        for words in [], ["--remove-nodes", "d"], ["--add-nodes", "auto"]:
            self.assertIn(STUCK, self.apply(items, manifests, *words, "--fail-on", "podsLost > 0"))
            self.assertIn(STUCK, self.apply(items, manifests, *words, *WAITING, status=3))
            self.apply(items, manifests, *words, *STALLED, status=3)

    def test_no_gate_misses_a_new_pod_that_does_not_start(self):
        items, manifests = cluster(pod("db-1", "b", cpu="3", volumes=DATA), *bound()), [
            workload("app", cpu="2", volumes=DATA)
        ]
        for answer in self.both(items, manifests):
            self.assertIn("pod of team/deployment/app does not start: " + STUCK, answer)
        self.both(items, manifests, *WAITING, "--assume-complete", status=3)
        self.apply(items, [*manifests, workload("web", cpu="100m")], *STALLED, status=3)
        trace = "time,workload,replicas\n2026-12-01T12:00:00Z,team/db,2\n2026-12-01T13:00:00Z,team/db,1\n"
        done = run(items, "simulate", "--trace", "trace", *WAITING, "--assume-complete", trace=trace)
        self.assertEqual((done.returncode, STUCK in done.stderr), (3, True), done)

    def test_pods_that_come_together_follow_the_selected_node(self):
        for answer in self.both(cluster(), [claim(), workload("app", 3, cpu="500m", volumes=DATA)], *WAITING):
            self.assertNotIn("does not start", answer)

    def test_a_provisioned_volume_reaches_as_far_as_those_of_its_class(self):
        manifests = [claim("ReadWriteMany"), workload("app", 3, cpu="2500m", volumes=DATA)]
        for others, zones, waiting in (
            ([], "xyz", 0),
            (bound("other"), "xyz", 0),
            (bound("other", **{ZONE: "x"}), "xxx", 0),
            (bound("other", **{ZONE: "x"}), "xyz", 2),
            (bound("other", **{HOST: "a"}), "xxx", 2),
        ):
            self.both(
                cluster(*others, zones=zones), manifests, "--fail-on", f"podsWaiting != {waiting}", "--assume-complete"
            )


class ClaimTemplates(Case):
    def database(self, replicas=2, cpu="1", **of_claim):
        made = workload("db", replicas, "StatefulSet", cpu=cpu)
        made["spec"].update(
            podManagementPolicy="Parallel",
            volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": claim(**of_claim)["spec"]}],
        )
        return [made]

    def test_a_healthy_set_passes(self):
        for answer in self.both(cluster(), self.database(3, "2500m"), *WAITING):
            self.assertNotIn("Not sure", answer)

    def test_a_misspelt_class_is_named(self):
        for manifests in self.database(of="dsik"), [claim(of="dsik"), workload("app", volumes=DATA)]:
            for answer in self.both(cluster(), manifests, *WAITING, "--assume-complete", status=1):
                self.assertRegex(answer, r"StorageClass dsik of claim data\S* does not exist; did you mean disk\?")

    def test_the_class_and_retained_claims_limit_the_nodes(self):
        only_y = [{"matchLabelExpressions": [{"key": ZONE, "values": ["y"]}]}]
        self.both(
            cluster(zones="xyz", allowedTopologies=only_y), self.database(3, "2500m"), "--fail-on", "podsWaiting != 2"
        )
        self.both(cluster(*bound("data-db-1", **{ZONE: "gone"})), self.database(), "--fail-on", "podsWaiting != 1")

    def test_volumes_that_are_bound_at_once_stay_in_doubt(self):
        for answer in self.both(cluster(volumeBindingMode="Immediate"), self.database(), *WAITING, status=3):
            self.assertIn("does not consider the volumes of 2 pods", answer)


class Hooks(Case):
    def hook(self, events, cpu="3", name="migrate", key="helm.sh/hook", **spec):
        return meta(workload(name, kind="Job", cpu=cpu, **spec), annotations={key: events})

    def test_they_free_their_room(self):
        for events in "pre-upgrade", "post-upgrade", "pre-upgrade,post-upgrade":
            hooks = [self.hook(events, "2"), self.hook(events, "2", "seed")]
            self.assertIn("web finishes", self.apply(ONE_NODE, [*hooks, workload("web", cpu="2")], *STALLED, *WAITING))
        self.apply(ONE_NODE, [self.hook("pre-install"), workload("app", cpu="3")], *WAITING)

    def test_one_that_cannot_start_stalls_the_update(self):
        for hook in self.hook("pre-upgrade", "9"), self.hook("PreSync", "9", key=ARGO):
            answer = self.apply(ONE_NODE, [hook, workload("web", cpu="2")], *STALLED, status=1)
            self.assertIn(
                "web waits: the hook team/job/migrate cannot start, because no node has 9 cores", answer
            )
            self.assertNotIn("it finishes", answer)
        self.assertIn(
            "nothing else is applied",
            self.apply(ONE_NODE, [self.hook("pre-install", "9"), workload("app")], *WAITING, status=1),
        )

    def test_one_may_wait_for_the_volume_of_the_old_pod(self):
        items = cluster(pod("db-1", "b", cpu="3", volumes=DATA), *bound())
        self.assertIn(
            "hook team/job/migrate: " + STUCK,
            self.apply(items, [self.hook("pre-upgrade", volumes=DATA), workload("web", cpu="2")]),
        )

    def test_a_new_node_lets_it_start(self):
        manifests = [self.hook("pre-upgrade", "3500m"), workload("web", cpu="2")]
        self.assertRegex(
            self.apply(ONE_NODE, manifests, "--add-nodes=auto", *STALLED), "addition found is 1 node.*web finishes"
        )

    def test_other_events_do_not_hold_an_upgrade_back(self):
        self.assertIn(
            "do not run, since this is an upgrade",
            self.apply(ONE_NODE, [self.hook("pre-install", "9"), workload("web", cpu="2")], *WAITING, "-owide"),
        )
        self.assertIn(
            "web finishes",
            self.apply(ONE_NODE, [self.hook("post-upgrade"), workload("web", cpu="2")], *WAITING, status=1),
        )

    def test_an_install_runs_no_hook_for_upgrades(self):
        for events in "pre-upgrade", "post-upgrade":
            hook = self.hook(events, "9")
            for form in "table", "json", "csv":
                self.assertIn(
                    "taken for an install, without the hooks for upgrades: migrate",
                    self.apply(ONE_NODE, [hook, workload("app")], *WAITING, "-o", form),
                )
            # A workload without pods is no new one, and hooks alone do not tell.
            self.apply([*ONE_NODE, meta(workload("app", 0), uid="u")], [hook, workload("app")], *WAITING, status=1)
            self.apply(ONE_NODE, [hook], *WAITING, status=1)
        for hook in (
            self.hook("pre-install,pre-upgrade", "9"),
            self.hook("post-install", "9"),
            self.hook("PreSync", "9", key=ARGO),
        ):
            self.assertNotIn("taken for an install", self.apply(ONE_NODE, [hook, workload("app")], *WAITING, status=1))

    def test_an_autoscaler_of_the_cluster_makes_no_upgrade(self):
        scaler = meta(hpa(minReplicas=2, maxReplicas=3), uid="u")
        self.apply([*ONE_NODE, scaler], [self.hook("pre-install", "9"), workload("app")], *WAITING, status=1)

    def test_a_successful_sync_skips_some(self):
        for events in "PostDelete", "PreDelete", "Skip", "SyncFail", "SyncFail, PostDelete":
            answer = self.apply(ONE_NODE, [self.hook(events, "9", key=ARGO), workload("web", cpu="2")], *WAITING)
            self.assertIn(f'note: skipped Job team/migrate, which has {ARGO}: "{events}"', answer)
        for notes in (
            {ARGO: "Sync"},
            {ARGO: "SyncFail,PostSync"},
            {ARGO: "Skip", "helm.sh/hook": "pre-upgrade"},
            {ARGO: "PostSync", "helm.sh/hook": "test"},
        ):
            self.apply(
                ONE_NODE, [meta(self.hook("", "9"), annotations=notes), workload("web", cpu="2")], *WAITING, status=1
            )

    def test_a_typo_fails_a_gate(self):
        for key, events, words in (
            (ARGO, "PreSinc", "did you mean PreSync?"),
            (ARGO, "presync", "did you mean PreSync?"),
            (ARGO, "BeforeAll", 'unknown event "BeforeAll"'),
            ("helm.sh/hook", "migration", 'unknown event "migration"'),
            ("helm.sh/hooks", "pre-upgrade", "did you mean helm.sh/hook?"),
            ("argocd.argoproj.io/hooks", "PreSync", f"did you mean {ARGO}?"),
        ):
            self.assertIn(
                words,
                self.apply(
                    ONE_NODE, [self.hook(events, "1", key=key), workload("web", cpu="1500m")], *STALLED, status=3
                ),
            )
        notes = {
            "helm.sh/hook": "pre-upgrade",
            "helm.sh/hook-weight": "1",
            "helm.sh/hook-delete-policy": "hook-succeeded",
            "helm.sh/chart": "web",
            ARGO: "PreSync",
            f"{ARGO}-delete-policy": "HookSucceeded",
            "argocd.argoproj.io/sync-wave": "1",
        }
        self.assertNotIn(
            "warning",
            self.apply(ONE_NODE, [meta(self.hook(""), annotations=notes), workload("web", cpu="2")], *STALLED),
        )


class Causes(Case):
    def test_a_priority_class_that_the_input_does_not_show(self):
        items = [node("a"), pod("web-1", "a", priorityClassName="high", priority=1000)]
        for name, status in (
            ("hihg", 3),
            ("high", 0),
            ("system-cluster-critical", 0),
            ("system-node-critical", 0),
            ("system-node-critcal", 1),
        ):
            self.both(items, [workload("app", priorityClassName=name)], *WAITING, status=status)

    def test_nodes_are_not_advised_where_none_can_help(self):
        def near(app, key):
            return {
                "podAffinity": {
                    "requiredDuringSchedulingIgnoredDuringExecution": [
                        {"topologyKey": key, "labelSelector": {"matchLabels": {"app": app}}}
                    ]
                }
            }

        full = [pod("db-1", "b", cpu="4"), pod("db-2", "c", cpu="4")]
        for spec, helps in (
            ({"schedulingGates": [{"name": "a.test/b"}]}, False),
            ({"nodeSelector": {HOST: "b"}}, False),
            ({"affinity": near("absent", ZONE)}, False),
            ({"affinity": near("db", HOST)}, False),
            ({"affinity": near("db", ZONE), "cpu": "5"}, True),
        ):
            manifests = [workload("web", **{"cpu": "2", **spec})]
            answer = self.apply(cluster(*full), manifests)
            self.assertEqual(("stalls" in answer, "--add-nodes auto" in answer), (True, helps), answer)
            self.assertEqual(
                "No new node would help" in self.apply(cluster(*full), manifests, "--add-nodes=auto"), not helps, spec
            )
        answer = self.apply(cluster(), [claim("ReadWriteOncePod"), workload("web", 2, volumes=DATA)])
        self.assertEqual(("stalls" in answer, "--add-nodes auto" in answer), (True, False), answer)
