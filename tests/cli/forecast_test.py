# SPDX-License-Identifier: Apache-2.0
"""Forecasts of simulate and compare: updates, restarts, lost and new nodes, and cluster-autoscaler."""
import json
import pathlib
import re
import unittest

import small_cluster as build
from small_cluster import document, meta, node, pod, run, said, thing, workload

ROOT = pathlib.Path(__file__).resolve().parents[2]
ZONE = "topology.kubernetes.io/zone"
TYPE = "node.kubernetes.io/instance-type"
ALONE = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
    {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}]}}
SPREAD = [
    {
        "maxSkew": 1,
        "topologyKey": ZONE,
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "web"}},
    }
]


def nodes(names, **labels):
    """Of 4 cores; each is in the zone of its first letter."""
    return [node(name, {ZONE: name[0], TYPE: "m4", **labels}) for name in names.split()]


def pods(app, hosts, owner="ReplicaSet", **spec):
    made = [pod(f"{app}-{i}", host, owner, **spec) for i, host in enumerate(hosts.split())]
    for each in made:
        if owner == "ReplicaSet":
            each["metadata"]["labels"]["pod-template-hash"] = "5c8d7"
        elif owner:
            each["metadata"]["ownerReferences"][0]["name"] = app
    return made


def manifest(name, replicas, kind="Deployment", settings=None, image="app:2", **spec):
    made = workload(name, replicas, kind, **spec)
    made["spec"]["template"]["spec"]["containers"][0]["image"] = image
    made["spec"].update(settings or {})
    return made


def rolling(surge, unavailable, field="strategy"):
    return {field: {"rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}}


def zonal_claim(name, zone):
    return [build.bound_claim(name, name), build.persistent_volume(name, {ZONE: [zone]})]


def database(hosts):
    made = pods("db", hosts, "StatefulSet")
    for i, host in enumerate(hosts.split()):
        made[i]["spec"]["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": f"data-db-{i}"}}]
        made += zonal_claim(f"data-db-{i}", host[0])
    return made


def outcome(items, *words, **files):
    return document(items, "simulate", *words, **files)["outcome"]


def span(result, measure):
    return result["lowest"][measure], result["highest"][measure]


class Updates(unittest.TestCase):
    def check(self, items, new, *words, **expected):
        (update,) = outcome(items, "--pods", "new", *words, new=json.dumps(new))["updates"]
        self.assertEqual({name: update[name] for name in expected}, expected, update)
        return update

    def test_a_strategy_that_the_api_refuses(self):
        new = json.dumps(manifest("web", 2, settings=rolling(0, "0%")))
        done = run([*nodes("a1"), *pods("web", "a1")], "simulate", "--pods", "new", new=new)
        self.assertEqual((done.returncode, "may not be 0 when maxSurge is 0" in done.stderr), (3, True), done.stderr)

    def test_a_surge_needs_room_at_the_peak(self):
        new = manifest("web", 4, settings=rolling(1, 0), terminationGracePeriodSeconds=0)
        items = [*nodes("a1 a2"), *pods("web", "a1 a1 a2 a2", terminationGracePeriodSeconds=0)]
        update = self.check(items, new, verdict="Finishes", leastAvailable=4, updated=4)
        self.assertIn((update["peakPods"], update["peakExtra"]["cpu"]["value"]), [(5, 1000), (6, 2000)])

    def test_a_host_port_stalls_a_surge_but_not_recreate(self):
        items, new = [*nodes("a1"), *pods("web", "a1")], manifest("web", 1)
        for spec in items[1]["spec"], new["spec"]["template"]["spec"]:
            spec["containers"][0]["ports"] = [{"containerPort": 80, "hostPort": 80}]
        self.assertIn("free ports", self.check(items, new, verdict="Stalls", settings="maxUnavailable: 1")["cause"])
        new["spec"]["strategy"] = {"type": "Recreate"}
        self.check(items, new, verdict="Finishes", leastAvailable=0, peakPods=1)

    def test_anti_affinity_needs_a_spare_node(self):
        running, new = pods("web", "a1 a2 a3", affinity=ALONE), manifest("web", 3, affinity=ALONE)
        self.check([*nodes("a1 a2 a3"), *running], new, verdict="Stalls", updated=0, settings="maxUnavailable: 1")
        self.check([*nodes("a1 a2 a3"), *running], new, "--add-nodes", "m4=1", verdict="Finishes")

    def test_larger_pods_stall_on_the_way(self):
        items = [*nodes("a1 a2 a3"), *pods("web", "a1 a1 a2 a2 a3", cpu="500m")]
        new = json.dumps(manifest("web", 5, cpu="2500m"))
        self.assertRegex(
            said(items, "simulate", "--pods", "new", new=new),
            "^The update of team/deployment/web stalls at 3 of 5 pods. Why .* no node has 2.5 cores free."
            " Fix --add-nodes auto",
        )
        self.assertEqual(
            run(items, "simulate", "--pods", "new", "--fail-on", "rolloutsStalled > 0", new=new).returncode, 1
        )
        self.assertIn("stalls at 3 of 5", run(items, "simulate", "--pods", "new", "-o", "csv", new=new).stderr)

    def test_a_quota_has_no_room_for_the_surge(self):
        items = [*nodes("a1"), *pods("web", "a1 a1"), build.quota_of("q", {"pods": "2"})]
        self.assertIn(
            "at least 3",
            self.check(items, manifest("web", 2), verdict="Stalls", settings="maxUnavailable: 1")["remedy"],
        )

    def test_an_outcome_that_depends_on_chance_is_not_called_sure(self):
        # The second new pod fits only if the old pod that goes first is the one on a1.
        items = [*nodes("a1 a2 b1"), *pods("web", "a1 a2", cpu="3"), *pods("other", "a2")]
        self.check(items, manifest("web", 2, settings=rolling(1, 0), cpu="3500m"), verdict="DependsOnTiming")

    def test_with_replicas_the_copies_come_on_top(self):
        answer = document(
            [*nodes("a1"), *pods("web", "a1 a1")],
            "simulate",
            "--pods",
            "new",
            "--replicas",
            "3",
            new=json.dumps(manifest("web", 2)),
        )
        self.assertEqual(
            (answer["then"]["podsPlaced"], answer["then"]["podsWaiting"], "outcome" in answer), (2, 1, False)
        )

    def test_placed_afresh_the_manifest_replaces_its_pods(self):
        answer = document(
            [*nodes("a1"), *pods("web", "a1 a1")],
            "simulate",
            "--pods",
            "new",
            "--from-empty",
            new=json.dumps(manifest("web", 3)),
        )
        self.assertEqual((answer["then"]["podsPlaced"], answer["then"]["podsWaiting"]), (3, 0))

    def test_replicas_stay_if_the_manifest_has_none(self):
        new = manifest("web", 1)
        del new["spec"]["replicas"]
        self.check([*nodes("a1"), *pods("web", "a1 a1 a1")], new, pods=3, verdict="Finishes")

    def test_unchanged_manifests_are_left_alone_beside_changed_ones(self):
        items = [*nodes("a1 a2"), *pods("web", "a1"), *pods("api", "a2")]
        both = build.listing([manifest("web", 1), manifest("api", 1, image="app:1")])
        self.assertEqual(
            [each["workload"] for each in outcome(items, "--pods", "new", new=both)["updates"]], ["team/deployment/web"]
        )
        self.assertIn(
            "as if something else",
            said(items, "simulate", "--pods", "new", "-owide", new=json.dumps(manifest("api", 1, image="app:1"))),
        )

    def test_a_gate_also_holds_for_changes_that_do_not_show(self):
        running = [*pods("api", "a1"), *pods("web", "a1 a2", affinity=ALONE)]
        unchanged = manifest("web", 2, image="app:1", affinity=ALONE)
        both = build.listing([manifest("api", 1), unchanged])
        scaled = json.dumps(manifest("web", 3, image="app:1", affinity=ALONE))
        for hosts, new, status in (
            ("a1 a2", both, 3),
            ("a1 a2 a3", both, 0),
            ("a1 a2 a3", scaled, 3),
            ("a1 a2 a3 b1", scaled, 0),
        ):
            done = run(
                [*nodes(hosts), *running], "simulate", "--pods", "new", "--fail-on", "rolloutsStalled > 0", new=new
            )
            self.assertEqual((done.returncode, "rolls out web" in done.stderr), (status, status == 3), done.stderr)

    def test_a_gate_does_not_count_on_the_rollout_of_an_unchanged_manifest(self):
        for idle in 0, 5:
            names = [f"idle{i}" for i in range(idle)]
            items = [*nodes("a1"), *pods("api", "a1", cpu="2"), *pods("worker", "a1", cpu="2")]
            items += [each for name in names for each in pods(name, "a1", cpu="0")]
            new = build.listing(
                [
                    manifest("worker", 1, settings={"strategy": {"type": "Recreate"}}, image="app:1", cpu="2"),
                    manifest("api", 1, image="app:1", cpu="2"),
                    *(manifest(name, 1, image="app:1", cpu="0") for name in names),
                ]
            )
            self.assertRegex(said(items, "simulate", "--pods", "new", new=new), "^Not sure: .* one may free the room")
            done = run(items, "simulate", "--pods", "new", "--fail-on", "rolloutsStalled > 0", new=new)
            self.assertEqual(done.returncode, 3, done.stderr)
            self.assertRegex(done.stderr, "(?s)rolls out api\n.*team/deployment/api stalls")

    def test_only_a_second_manifest_is_a_repetition(self):
        items = [*nodes("a1"), *pods("web", "a1"), meta(workload("web", 1), uid="u")]
        for count in 1, 2:
            done = run(items, "simulate", "--pods", "new", new=json.dumps(manifest("web", 1)) * count)
            self.assertEqual((done.returncode, "is also at" in done.stderr), (0, count == 2), done.stderr)

    def test_an_injected_sidecar_is_a_doubt(self):
        items = [*nodes("a1"), *pods("web", "a1")]
        items[1]["spec"]["containers"].append({"name": "proxy", "resources": {"requests": {"cpu": "1"}}})
        self.assertRegex(
            said(items, "simulate", "--pods", "new", new=json.dumps(manifest("web", 1))), r"^Not sure: .*\(proxy\)"
        )

    def test_another_scheduler_is_a_doubt(self):
        new = json.dumps(manifest("web", 1, schedulerName="volcano"))
        self.assertRegex(
            said([*nodes("a1"), *pods("web", "a1")], "simulate", "--pods", "new", new=new),
            "^Not sure: no profile has the schedulerName volcano",
        )

    def test_a_stateful_set_goes_down_its_ordinals_and_keeps_its_volumes(self):
        items = [*nodes("a1 b1 c1"), *database("a1 b1 c1"), *pods("other", "b1", cpu="2500m")]
        self.assertIn(
            "PersistentVolume",
            self.check(items, manifest("db", 3, "StatefulSet", cpu="2"), verdict="Stalls", updated=1, leastAvailable=2)[
                "cause"
            ],
        )
        partition = {"updateStrategy": {"rollingUpdate": {"partition": 2}}}
        self.check(items, manifest("db", 3, "StatefulSet", partition, cpu="2"), verdict="Finishes", pods=1)

    def test_a_stateful_set_waits_for_a_pod_that_is_not_ready(self):
        items = [*nodes("a1"), *pods("db", "a1 a1", "StatefulSet")]
        items[1]["status"]["conditions"][0]["status"] = "False"
        self.assertIn("db-0", self.check(items, manifest("db", 2, "StatefulSet"), verdict="Stalls")["cause"])

    def test_a_daemon_set_surges_only_where_there_is_room(self):
        items = [*nodes("a1 a2"), *pods("agent", "a1 a2", "DaemonSet"), *pods("web", "a2", cpu="2500m")]
        self.check(items, manifest("agent", 1, "DaemonSet"), verdict="Finishes", peakPods=2, leastAvailable=1)
        self.check(
            items,
            manifest("agent", 1, "DaemonSet", rolling(1, 0, "updateStrategy")),
            verdict="Stalls",
            settings="maxSurge: 0 and maxUnavailable: 1",
        )

    def test_paused_and_on_delete_do_not_finish(self):
        self.check(
            [*nodes("a1"), *pods("web", "a1")],
            manifest("web", 1, settings={"paused": True}),
            verdict="Stalls",
            settings="paused: false",
        )
        self.check(
            [*nodes("a1"), *pods("db", "a1", "StatefulSet")],
            manifest("db", 1, "StatefulSet", {"updateStrategy": {"type": "OnDelete"}}),
            verdict="Stalls",
        )


class Traces(unittest.TestCase):
    def left(self, change):
        """The cores that remain of two pods with 1 and 2, one of which is deleted."""
        items = [*nodes("a1 a2"), *pods("web", "a1 a2")]
        items[3]["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "2"
        change(items[2])
        steps = document(items, "simulate", "--trace", "t", t="time,workload,replicas\n0,team/web,1\n")["steps"]
        return steps[0]["measures"]["requested"]["cpu"] / 25

    def test_the_order_of_deletion(self):
        self.assertEqual(self.left(lambda first: None), 1)
        self.assertEqual(
            self.left(lambda first: meta(first, annotations={"controller.kubernetes.io/pod-deletion-cost": "-100"})), 2
        )
        self.assertEqual(self.left(lambda first: first["status"]["conditions"][0].update(status="False")), 2)
        self.assertEqual(
            self.left(lambda first: first["status"].update(containerStatuses=[{"name": "main", "restartCount": 3}])), 2
        )
        self.assertEqual(
            self.left(lambda first: first["status"]["conditions"][0].update(lastTransitionTime="2026-12-01T13:00:00Z")),
            2,
        )

    def test_pending_pods_are_tried_again_after_each_kind_of_help(self):
        near = {
            "podAffinity": {
                "requiredDuringSchedulingIgnoredDuringExecution": [
                    {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": "web"}}}
                ]
            }
        }
        apart = {"podAntiAffinity": near["podAffinity"]}
        cases = [
            ([*nodes("a1"), *pods("web", "a1", cpu="4"), pod("p")], 1, 0),
            ([*nodes("a1"), meta(workload("web", 0), uid="u"), pod("p", affinity=near)], 0, 1),
            (
                [*nodes("a1 a2"), *pods("web", "a1"), *pods("full", "a1", cpu="3"), pod("p", affinity=apart, cpu="2")],
                1,
                0,
            ),
        ]
        for items, before, after in cases:
            trace = f"time,workload,replicas\n0,team/web,{before}\n60,team/web,{after}\n"
            steps = document(items, "simulate", "--trace", "t", "--assume-complete", t=trace)["steps"]
            self.assertEqual([step["measures"]["podsWaiting"] for step in steps], [1, 0], items[-1])

    def test_limits_are_refused_at_once(self):
        churn = "time,workload,replicas\n" + "".join(f"{60 * i},team/web,{i % 2 * 100000}\n" for i in range(2000))
        for items, trace, says in (
            (pods("web", "a1"), churn, "limit is 20000000"),
            (pods("web", "a1", "DaemonSet"), "time,workload,replicas\n0,team/web,2\n", "cannot be scaled"),
        ):
            done = run([*nodes("a1"), *items], "simulate", "--trace", "t", t=trace)
            self.assertEqual((done.returncode, done.stdout), (3, ""))
            self.assertIn(says, done.stderr)


class Evictions(unittest.TestCase):
    def test_a_pod_that_tolerates_every_taint_is_evicted_once(self):
        items = [
            node("a"),
            node("b"),
            pod("web-1", "a", cpu="100m", tolerations=[{"operator": "Exists"}]),
            pod("api-1", "b", cpu="3"),
        ]
        end = document(items, "simulate", "--duration", "3h", "--rollout-interval", "0")["outcome"]["highest"]
        self.assertEqual((end["evictions"], end["nodes"]), (1, 1))


class Restarts(unittest.TestCase):
    def test_recorded_restarts(self):
        # Nodes in use after each restart, in each real run.
        recorded = {"cluster1": [[22], [27], [30]], "cluster5": [[27], [25], [26]],
                    "mixed1033": [[16], [20], [17]], "mixed922": [[25, 24, 24]]}
        pairs = []
        for name, restarts in recorded.items():
            files = [f"--filename={file}" for file in sorted(ROOT.glob(f"tests/cli/data/restarts/{name}.*.json.gz"))]
            for rounds, counts in enumerate(restarts, 1):
                answer = document([], "compare", f"{ROOT}/configs/scheduler/pack.yaml", *files, f"--rollouts={rounds}",
                                  "--concurrent-rollouts=4", "--rollout-order=listed", "--orders=11")
                outcome = answer["configurations"][0]["outcome"]
                pairs += [(outcome["median"]["nodesUsed"], real) for real in counts]
        best_constant = min(sum(abs(guess - real) for _, real in pairs) for guess in range(41))
        self.assertGreater(best_constant / len(pairs), 3, "a constant must fail this test")
        self.assertLessEqual(sum(abs(forecast - real) for forecast, real in pairs) / len(pairs), 2, pairs)

    def test_packing_saves_nodes_and_exposes_workloads(self):
        items = [*nodes("a1 a2 b1 b2"), *pods("web", "a1 b1", cpu="500m"), *pods("api", "a2 b2", cpu="500m")]
        answer = said(items, "compare", "default", f"{ROOT}/configs/scheduler/pack.yaml", "--rollouts", "3")
        self.assertRegex(
            answer,
            "^Choose pack.yaml: it saves .* the loss of one node takes all replicas of up to 2 workloads; with default,"
            " of 0",
        )

    def test_shards_and_seeds_give_the_same_bytes(self):
        items = [*nodes("a1 a2 b1"), *pods("web", "a1 a2 b1", affinity=ALONE), *pods("api", "a1 a2 b1 b1")]
        new = json.dumps(manifest("web", 3, affinity=ALONE))
        for flags in (
            "--rollouts 2 --remove-nodes worst-node --add-nodes auto",
            "--duration 3h --rollout-interval 1h",
            "--pods new --rollouts 1",
        ):
            words = ["compare", "default", "pack-nodes", "--orders", "4", "--price", "1", "-o", "html", *flags.split()]
            parts = "".join(run(items, *words, "--shard", f"{i}/3", new=new).stdout for i in range(3))
            whole = run(items, *words, new=new)
            self.assertIn("<h1", whole.stdout, whole.stderr)
            self.assertEqual(run(items, *words, "--merge", "parts", parts=parts, new=new).stdout, whole.stdout)
            self.assertIn(
                "another comparison",
                run(items, *words, "--merge", "parts", "--pod-stop", "1s", parts=parts, new=new).stderr,
            )


class LostNodes(unittest.TestCase):
    def test_a_zonal_volume_holds_its_pod_and_those_after_it(self):
        result = outcome(
            [*nodes("a1 a2 b1"), *database("a1 a2 b1"), *pods("web", "a1 a2"), *pods("api", "a1 b1")],
            "--remove-nodes",
            f"{ZONE}=a",
        )
        self.assertEqual(
            [span(result, name) for name in ("podsWaiting", "workloadsDown", "nodes")], [(2, 2), (1, 1), (1, 1)]
        )
        self.assertIn(
            {"workload": "team/statefulset/db", "running": 3, "survivors": 1, "inTheEnd": 1},
            result["loss"]["workloads"],
        )

    def test_spread_constraints_count_the_zones_that_remain(self):
        items = [
            *nodes("a1 b1 c1"),
            *pods("web", "a1 a1 b1 b1 c1 c1", topologySpreadConstraints=SPREAD),
            *pods("full", "b1", cpu="2"),
        ]
        result = outcome(items, "--remove-nodes", "a1")
        self.assertEqual(span(result, "podsLost"), (1, 1))
        self.assertIn("topology spread", result["waiting"][0]["reason"])

    def test_the_worst_is_not_the_fullest(self):
        items = [*nodes("a1 a2 b1"), *pods("web", "a1 a1 a1 a2", cpu="100m"), *database("b1")]
        self.assertEqual(outcome(items, "--remove-nodes", "worst-node")["loss"]["nodes"], ["b1"])
        self.assertEqual(outcome(items, "--remove-nodes", "worst-zone")["loss"]["zone"], "b")

    def test_a_bare_pod_does_not_come_back_and_a_daemon_is_not_missed(self):
        result = outcome(
            [*nodes("a1 a2"), *pods("bare", "a1", ""), *pods("agent", "a1 a2", "DaemonSet")],
            "--remove-nodes",
            "node/a1",
        )
        self.assertEqual(
            [(each["pods"], each["reason"]) for each in result["waiting"]], [(1, "no controller creates it again")]
        )

    def test_a_new_volume_holds_its_pod_in_its_zone(self):
        storage = [
            thing(
                "storage.k8s.io/v1",
                "StorageClass",
                "disk",
                provisioner="disk.test",
                volumeBindingMode="WaitForFirstConsumer",
            ),
            meta(thing("v1", "PersistentVolumeClaim", "data", spec={"storageClassName": "disk"}), uid="u"),
        ]
        first = {
            "nodeAffinity": {
                "preferredDuringSchedulingIgnoredDuringExecution": [
                    {
                        "weight": 100,
                        "preference": {
                            "matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["a1"]}]
                        },
                    }
                ]
            }
        }
        items = [
            *nodes("a1 a2 b1"),
            *pods("other", "a2"),
            *storage,
            pod("web-0", affinity=first, volumes=[{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]),
        ]
        earlier = "--rollouts", "1"  # a step before the loss, in which the pod gets its node and its volume
        placed = document(items, "simulate", *earlier, "--remove-nodes", "a1")["pods"]
        self.assertEqual([each["node"] for each in placed if "web" in each["pod"]], ["a2"])
        self.assertEqual(span(outcome(items, *earlier, "--remove-nodes", f"{ZONE}=a"), "podsWaiting"), (1, 1))

    def test_all_nodes_may_go(self):
        self.assertEqual(span(outcome([*nodes("a1"), *pods("web", "a1")], "--remove-nodes", "a1"), "podsLost"), (1, 1))


class NewNodes(unittest.TestCase):
    ITEMS = (
        *nodes("a1 b1"),
        *pods("agent", "a1 b1", "DaemonSet"),
        *pods("web", "a1 b1", cpu="3"),
        *(pod(f"job-{i}", cpu="2") for i in range(3)),
    )

    def added(self, *words, items=ITEMS, **files):
        result = outcome(list(items), *words, **files)
        return [(each["group"], each["zone"], each["nodes"]) for each in result["addedNodes"]], result["highest"][
            "podsWaiting"
        ]

    def test_new_nodes_carry_their_daemons(self):
        self.assertEqual(self.added("--add-nodes", "m4=2"), ([("m4", "a", 1), ("m4", "b", 1)], 1))
        self.assertEqual(self.added("--add-nodes", "m4/b=3"), ([("m4", "b", 3)], 0))

    def test_auto_takes_the_cheapest(self):
        big = json.dumps(node("big", {TYPE: "m8"}, {"cpu": "8"}))
        for price, expected in (2, [("big", None, 1)]), (4, [("m4", "a", 2), ("m4", "b", 1)]):
            words = ["--add-nodes", "auto", "--node-group", "big", "--prices", "prices"]
            self.assertEqual(self.added(*words, big=big, prices=f"m4,1\nm8,{price}\n"), (expected, 0))

    def test_auto_adds_nothing_for_a_pod_that_no_group_takes(self):
        self.assertEqual(
            self.added("--add-nodes", "auto", items=[*nodes("a1"), *pods("web", "a1"), pod("huge", cpu="9")]), ([], 1)
        )

    def test_auto_avoids_the_zone_that_is_lost(self):
        items = [*nodes("a1 b1"), *pods("web", "a1 b1", cpu="3")]
        self.assertEqual(
            self.added("--add-nodes", "auto", "--remove-nodes", f"{ZONE}=a", items=items), ([("m4", "b", 1)], 0)
        )

    def test_groups_come_from_labels_or_from_what_sets_nodes_apart(self):
        items = [
            *nodes("a1 a2"),
            *nodes("a3", disk="ssd"),
            *nodes("a4", **{"eks.amazonaws.com/nodegroup": "main"}),
            *pods("web", "a3", nodeSelector={"disk": "ssd"}),
        ]
        self.assertIn("the groups are: m4, m4-ssd, main", run(items, "simulate", "--add-nodes", "m5=1").stderr)


class Autoscaler(unittest.TestCase):
    THIN = (*nodes("a1 a2 a3"), *pods("web", "a1 a2 a3"))

    def week(self, items, *words, **files):
        return outcome(list(items), "--duration", "10h", "--rollout-interval", "0", "--orders", "3", *words, **files)

    def test_it_removes_nodes_after_ten_minutes(self):
        result = self.week(self.THIN, "--price", "1")
        self.assertEqual([span(result, name) for name in ("nodes", "podsWaiting")], [(1, 1), (0, 0)])
        self.assertEqual([sample["nodes"] for sample in result["samples"][:3]], [3, 3, 3])
        self.assertTrue(10.3 < float(result["median"]["totalPrice"]) < 11, result["median"])

    def test_thresholds_limits_and_blockers_keep_nodes(self):
        self.assertEqual(
            span(self.week(self.THIN, "--autoscaler-flag", "scale-down-utilization-threshold=0.2"), "nodeHours"),
            (30, 30),
        )
        self.assertEqual(span(self.week(self.THIN, "--autoscaler-flag", "nodes=2:5:m4"), "nodes"), (2, 2))
        budget = meta(build.pdb("web", 0), name="b")
        for items in ([*self.THIN, budget], [*nodes("a1 a2 a3"), *pods("web", "a1 a2 a3", affinity=ALONE)],
                      [*nodes("a1 a2 a3"), *pods("web", "a1 a2 a3", volumes=[{"name": "v", "emptyDir": {}}])]):
            self.assertEqual(span(self.week(items), "evictions"), (0, 0))

    def test_it_follows_a_trace_up_to_the_maximum(self):
        items = [*nodes("a1"), *pods("web", "a1", cpu="3")]
        trace = "time,workload,replicas\n0,team/web,1\n3600,team/web,4\n7200,team/web,1\n"
        result = self.week(items, "--trace", "t", t=trace)
        self.assertEqual((max(sample["nodes"] for sample in result["samples"]), span(result, "nodes")), (4, (1, 1)))
        self.assertTrue(180 <= result["highest"]["longestWaitSeconds"] <= 200, result["highest"])
        capped = self.week(items, "--trace", "t", "--autoscaler-flag", "nodes=1:2:m4", t=trace)["samples"]
        self.assertEqual(capped[25], {"nodes": 2, "podsWaiting": 2})

    def test_pods_that_never_get_a_node_have_waited_too(self):
        items = [*nodes("a1"), *pods("web", "a1", cpu="3")]
        trace = "time,workload,replicas\n0,team/web,1\n3600,team/web,4\n7200,team/web,1\n"
        result = self.week(items, "--trace", "t", "--autoscaler-flag", "nodes=1:2:m4", t=trace)
        self.assertEqual(span(result, "longestWaitSeconds"), (3600, 3600))

    def test_a_zone_that_grows_again_is_a_doubt(self):
        self.assertRegex(
            said(self.THIN, "simulate", "--duration", "1h", "--remove-nodes", "a1"),
            "^Not sure: .*where the lost ones were",
        )

    def test_a_new_node_lets_an_update_finish(self):
        items = [*nodes("a1"), *pods("web", "a1", cpu="3")]
        self.assertEqual(
            self.week(items, "--pods", "new", new=json.dumps(manifest("web", 1, cpu="3")))["updates"][0]["verdict"],
            "Finishes",
        )

    def test_every_format_calls_it_a_model(self):
        for form in "table", "json", "yaml", "csv", "name", "html", "svg":
            done = run(list(self.THIN), "simulate", "--duration", "1h", "-o", form)
            self.assertIn("a model of cluster-autoscaler", done.stdout + done.stderr, form)


class Page(unittest.TestCase):
    def test_it_opens_with_the_decision_and_keeps_text_as_text(self):
        items = [*nodes("a1 a2"), *pods("web", "a1 a2", cpu="3")]
        page = said(
            items,
            "compare",
            "default",
            "pack-nodes",
            "--rollouts",
            "1",
            "--price",
            "1",
            "--currency",
            "<b>EUR",
            "-o",
            "html",
        )
        marks = [
            "as of 2026-12-01",
            "Prices are in &lt;b&gt;EUR",
            "<h1>Keep default",
            "<svg",
            "<h2>Risks",
            'class="n bad"',
            "<h2>Assumptions",
        ]
        self.assertRegex(page, ".*".join(map(re.escape, marks)))
        self.assertNotIn("<b>EUR", page)


class Mistakes(unittest.TestCase):
    def test_each_has_a_clear_error(self):
        for flags, says in {
            "--remove-nodes a9": 'there is no node "a9"',
            "--remove-nodes pool=gpu": 'no node matches the selector "pool=gpu"',
            "--remove-nodes worst-zone --remove-nodes a1": "cannot be combined",
            "--add-nodes m5=1": 'there is no node group "m5"; the groups are: m4',
            "--add-nodes m4/c=1": "the groups are: m4/a",
            "--add-nodes m4": "must be auto or GROUP=N",
            "--add-nodes m4=99999": "1 to 5000",
            "--duration 1y": "units: ms, s, m, h, d, w",
            "--duration 53w": "from 1m to 92d",
            "--duration 1d --autoscaler-flag nodes=1:3:m5": 'there is no node group "m5"',
            "--duration 1d --autoscaler-flag nodes=3:1:m4": "MIN <= MAX",
            "--rollout-interval 1d": "--duration: is needed",
            "--rollouts 1 --from-empty": "begins with the cluster as it is",
            "--pod-start 1s": "needs a forecast",
        }.items():
            done = run([*nodes("a1"), *pods("web", "a1")], "simulate", *flags.split())
            self.assertEqual((done.returncode, done.stdout), (2, ""), flags)
            self.assertIn(says, done.stderr)
