# SPDX-License-Identifier: Apache-2.0
"""What controllers and the control plane do after an update, a loss of nodes or a drain."""
import copy
import json
import random
import unittest

from small_cluster import attached_volume, document, meta, node, owned, pod, quota_of, run, said, with_spec, workload

HOST, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
UNREACHABLE = "node.kubernetes.io/unreachable"
DATA = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]


def member(name, on="", **spec):
    return owned(pod(name, on, **spec), "StatefulSet", name.split("-")[0])


def stored(made):
    return meta(made, uid="1")


def rolling(surge, unavailable):
    return {"rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}


def spread(app, **more):
    return [
        {
            "maxSkew": 1,
            "topologyKey": ZONE,
            "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": {"matchLabels": {"app": app}},
            **more,
        }
    ]


def apart(app):
    term = {"topologyKey": HOST, "labelSelector": {"matchLabels": {"app": app}}}
    return {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def update(items, manifest, *flags):
    return said(items, "simulate", "--pods", "new", "--orders=5", *flags, new=json.dumps(manifest))


def outcome(items, *flags, **files):
    return json.loads(said(items, "simulate", "--orders=3", *flags, "-o", "json", **files))["outcome"]


def saved(items, *flags):
    return json.loads(said(items, "snapshot", *flags))["items"]


class DaemonSets(unittest.TestCase):
    def update(self, third, ready="True", **strategy):
        pods = [
            owned(pod(f"agent-{on}", on, ready=ready if on == "c" else "True"), "DaemonSet", "agent") for on in "abc"
        ]
        manifest = with_spec(workload("agent", kind="DaemonSet", cpu="2"), updateStrategy=strategy)
        return outcome([node("a"), node("b"), third, *pods], "--pods", "new", new=json.dumps(manifest))["updates"][0]

    def test_a_pod_on_an_unreachable_node_uses_up_max_unavailable(self):
        lost = node(
            "c",
            ready="Unknown",
            taints=[{"key": UNREACHABLE, "effect": effect} for effect in ("NoSchedule", "NoExecute")],
        )
        stall = self.update(lost, "False")
        self.assertEqual([stall[key] for key in ("verdict", "updated", "pods", "cause", "settings")],
                         ["Stalls", 0, 2, "it waits for a pod on node c, which is not ready", "maxUnavailable: 2"])
        for strategy in rolling(0, 2), rolling(1, 0):
            self.assertEqual(self.update(lost, "False", **strategy)["verdict"], "Finishes")

    def test_a_no_schedule_taint_removes_a_pod_only_in_its_turn(self):
        def least(effect, **strategy):
            found = self.update(node("c", taints=[{"key": "new", "effect": effect}]), **strategy)
            return found["verdict"], found["leastAvailable"]
        self.assertEqual(least("NoSchedule", type="OnDelete"), ("Stalls", 3))
        self.assertEqual(least("NoExecute", type="OnDelete"), ("Stalls", 2))
        self.assertEqual(least("NoSchedule")[0], "Finishes")
        self.assertEqual(least("NoSchedule", **rolling(1, 0)), ("Finishes", 2))


class StatefulSets(unittest.TestCase):
    def test_a_pending_pod_of_the_old_template_has_to_be_deleted(self):
        items = [*map(node, "abc"), member("db-0", "a"), member("db-1", "b"), member("db-2", cpu="40")]
        text = update(items, workload("db", 3, "StatefulSet", cpu="2"))
        self.assertIn("stalls at 0 of 3 pods. Why team/statefulset/db stalls: "
                      "it waits for pod db-2, which is Pending with the old template. Fix "
                      "Delete pod db-2 after applying, and it finishes.", text)
        self.assertNotIn("--add-nodes", text)
        self.assertIn("Deleting that pod is not enough: 0/3 nodes are available: 3 Insufficient memory.",
                      update(items, workload("db", 3, "StatefulSet", more={"memory": "20Gi"})))

    def test_another_first_ordinal_moves_the_pods(self):
        def db(start):
            return with_spec(workload("db", 2, "StatefulSet"), ordinals={"start": start})

        def changes(items, start):
            found = json.loads(
                said(items, "simulate", "--pods", "new", "--orders=1", "-o", "json", new=json.dumps(db(start)))
            )
            return sorted(each["nodeNow"] or "" for each in found["pods"]), found["outcome"]["updates"][0]["peakPods"]
        items = [*map(node, "abc"), member("db-3", "a"), member("db-4", "b"), stored(db(3))]
        for each in items, saved(items):
            self.assertEqual(changes(each, 3), (["a", "b"], 2))  # the assumed restart
            self.assertEqual(changes(each, 4), ([""], 3))  # db-5 comes, then db-3 goes
            self.assertEqual(changes(each, 0), (["", ""], 4))
        self.assertEqual(saved(items, "--redact")[-1]["spec"]["ordinals"], {"start": 3})
        self.assertIn(
            "spec.ordinals.start: expected an integer of at least 0",
            run(items, "simulate", "--pods", "new", new=json.dumps(db(-1))).stderr,
        )


class Spread(unittest.TestCase):
    def test_an_update_that_can_end_beyond_max_skew_says_so(self):
        items = [node(zone + number, {ZONE: zone}) for zone in "abc" for number in "12"]
        items += [pod("proxy-" + zone, zone + "1", topologySpreadConstraints=spread("proxy")) for zone in "abc"]

        def forecast(**more):
            new = json.dumps(workload("proxy", 3, cpu="500m", topologySpreadConstraints=spread("proxy", **more)))
            found = document(items, "simulate", "--pods", "new", "--orders=40", new=new)
            return found["outcome"]["updates"][0], " ".join(found["forecast"]["summary"])
        first, text = forecast()
        self.assertEqual(first["verdict"], "Finishes")
        self.assertTrue(0 < first["skewedRuns"] < 40, first)
        self.assertIn(
            f"In {first['skewedRuns']} of 40 runs the pods of team/deployment/proxy end beyond maxSkew 1 of {ZONE}",
            text,
        )
        self.assertIn("Add matchLabelKeys: [pod-template-hash]", text)
        cured, text = forecast(matchLabelKeys=["pod-template-hash"])
        self.assertEqual((cured["skewedRuns"], "maxSkew" in text), (0, False))


class ControlPlane(unittest.TestCase):
    def cluster(self, zones="aab", etcd="pods", not_ready=""):
        items = [node("w1", {ZONE: "a"}), node("w2", {ZONE: "b"}), node("w3", {ZONE: "c"}),
                 pod("web-1", "w1"), pod("web-2", "w2"), pod("db-1", "w3"), pod("db-2", "w3")]
        for number, zone in enumerate(zones):
            name = f"cp{number}"
            roles = ["control-plane", "etcd"] if etcd == "labels" else ["control-plane"]
            items.append(
                node(
                    name,
                    {ZONE: zone} | {"node-role.kubernetes.io/" + role: "" for role in roles},
                    ready=str(name != not_ready),
                    taints=[{"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}],
                )
            )
            if etcd == "pods":
                items.append(owned(pod("etcd-" + name, name), "Node", name))
        return items

    def failure(self, items, lost):
        return outcome(items, "--remove-nodes", lost)["loss"]["controlPlaneFailure"]

    def test_the_zone_with_the_quorum_is_the_worst_and_no_pod_is_replaced(self):
        found = document(self.cluster(), "simulate", "--remove-nodes=worst-zone", "--orders=3")
        self.assertEqual(
            found["forecast"]["summary"],
            [
                "The control plane fails: 1 of 3 etcd members is left, which is no quorum, so no pod is replaced.",
                "The worst zone to lose is a. Without its 3 nodes, 1 pod needs a new node.",
                "In the end 1 fewer pod runs than now.",
                "The worst loss that the control plane outlives is that of c.",
            ],
        )
        self.assertEqual([found["then"][key] for key in ("podsLost", "podsPlaced", "workloadsDown")], [1, 0, 1])

    def test_the_gate_fails_even_if_no_workload_loses_a_pod(self):
        for lost, status in (["cp0"], 0), (["cp0", "cp2"], 1):
            flags = ["--remove-nodes=" + name for name in lost]
            self.assertEqual(
                run(
                    self.cluster(), "simulate", *flags, "--fail-on", "workloadsDown > 0", "--assume-complete"
                ).returncode,
                status,
            )

    def test_members_are_known_by_pods_or_labels_and_else_assumed(self):
        for etcd, cause in ("pods", "QuorumLost"), ("labels", "QuorumLost"), ("", "QuorumAssumedLost"):
            self.assertEqual(self.failure(self.cluster(etcd=etcd), ZONE + "=a"), cause)
            self.assertIsNone(self.failure(self.cluster("abc", etcd), "worst-zone"))
        self.assertEqual(self.failure(saved(self.cluster(), "--redact"), "worst-zone"), "QuorumLost")
        self.assertEqual(self.failure(self.cluster("aabb"), ZONE + "=b"), "QuorumLost")
        self.assertEqual(self.failure(self.cluster("abc", not_ready="cp1"), "cp0"), "QuorumLost")
        self.assertIsNone(self.failure(self.cluster("abc", not_ready="cp1"), "cp1"))
        self.assertEqual(self.failure(self.cluster("a"), "worst-node"), "NoAPIServer")

    def test_neither_new_nodes_nor_time_help(self):
        self.assertIn(
            "No new node would help.", said(self.cluster(), "simulate", "--remove-nodes=worst-zone", "--add-nodes=auto")
        )
        later = outcome(self.cluster(), "--remove-nodes=worst-zone", "--duration=10h")["lowest"]
        self.assertEqual([later[key] for key in ("podsLost", "nodeHours", "evictions")], [1, 30, 0])


class NodeLoss(unittest.TestCase):
    def delayed(self, *items):
        found = document(
            [*(node(name, {ZONE: name}) for name in "abc"), *items], "simulate", "--remove-nodes=a", "--orders=3"
        )
        self.assertEqual(found["then"]["podsLost"], 0)
        self.text = " ".join(found["forecast"]["summary"])
        return [(each["workload"], each["pods"], each["cause"]) for each in found["outcome"]["loss"]["untilDeleted"]]

    def test_a_not_ready_zone_still_counts_for_spread(self):
        def web(**more):
            return [
                pod(f"web-{on}{number}", on, cpu="500m", topologySpreadConstraints=spread("web", **more))
                for on in "abc"
                for number in "12"
            ]
        self.assertEqual(self.delayed(*web()), [("team/deployment/web", 2, "TopologySpread")])
        self.assertIn("Until the Node objects are deleted, team/deployment/web lacks 2 pods", self.text)
        self.assertIn("nodeTaintsPolicy: Honor", self.text)
        self.assertEqual(self.delayed(*web(nodeTaintsPolicy="Honor")), [])
        self.assertNotIn("Until", self.text)

    def test_explain_suggests_the_policy_only_for_a_tainted_zone(self):
        pods = [pod(f"web-{on}1", on, topologySpreadConstraints=spread("web")) for on in "ab"] + [
            pod("web-new", topologySpreadConstraints=spread("web"))
        ]
        for third, suggests in (node("c", {ZONE: "c"}, taints=[{"key": UNREACHABLE, "effect": "NoSchedule"}]), True), (
            node("c", {ZONE: "c"}, {"cpu": "0"}),
            False,
        ):
            text = said([node("a", {ZONE: "a"}), node("b", {ZONE: "b"}), third, *pods], "explain", "web-new")
            self.assertEqual("Set nodeTaintsPolicy: Honor" in text, suggests, text)

    def test_other_pods_that_wait_for_the_deletion(self):
        self.assertEqual(
            self.delayed(member("db-0", "a"), member("db-1", "b"), member("cache-0", "c"), pod("web-1", "a")),
            [("team/statefulset/db", 1, "StatefulSet")],
        )
        self.assertEqual(
            self.delayed(pod("chat-1", "a", volumes=DATA), *attached_volume()), [("team/deployment/chat", 1, "Volume")]
        )
        self.assertEqual(self.delayed(pod("chat-1", "a", volumes=DATA), *attached_volume("ReadWriteMany")), [])
        self.assertEqual(
            self.delayed(pod("dns-1", "a", tolerations=[{"operator": "Exists"}])),
            [("team/deployment/dns", 1, "Toleration")],
        )

    def test_a_pending_pod_that_fits_does_not_run_before_the_loss(self):
        items = [node("a", has={"cpu": "64"}), node("b"), pod("late-1")]
        found = outcome(items, "--remove-nodes=a")
        self.assertEqual(
            (found["highest"]["workloadsDown"], found["highest"]["podsWaiting"], found["loss"]["workloads"]), (0, 0, [])
        )
        # Nor is it a survivor.
        items = [node("a", has={"cpu": "1"}), node("b"), pod("web-1", "a"), pod("web-2")]
        self.assertEqual(outcome(items, "--remove-nodes=a")["lowest"]["workloadsDown"], 1)

    def test_the_node_that_no_group_has_is_named(self):
        in_b = {
            "required": {
                "nodeSelectorTerms": [{"matchExpressions": [{"key": ZONE, "operator": "In", "values": ["b"]}]}]
            }
        }
        items = [node("a", {ZONE: "a"}), member("db-0", volumes=DATA), *attached_volume(nodeAffinity=in_b)]
        self.assertIn(
            f"No node of the known groups would help: team/statefulset/db needs one with {ZONE}=b (--node-group).",
            said(items, "simulate", "--add-nodes=auto"),
        )
        self.assertIn(
            "The cheapest addition found is 1 node",
            said(items, "simulate", "--add-nodes=auto", "--node-group=new", new=json.dumps(node("b", {ZONE: "b"}))),
        )
        self.assertIn("No node of the known groups would help; --node-group takes another one.",
                      said([node("a"), pod("big-1", cpu="40")], "simulate", "--add-nodes=auto"))


def drained(items, *words):
    """By node: whether it is drained, and the reasons of its holds and warnings."""
    found = json.loads(run(items, "drain", "--max-utilization=100", *words, "-o", "json").stdout)
    return {
        each["name"]: (each["drained"], [hold["reason"] for hold in each["holds"] + each["warnings"]])
        for each in found["nodes"]
    }


def listed(items):
    return sorted(name for name, (goes, _) in drained(items).items() if goes)


class SharedVolumes(unittest.TestCase):
    def cluster(self, mode="ReadWriteOnce", others="bc"):
        return [
            *map(node, "a" + others),
            member("app-0", "a", volumes=DATA),
            member("backup-0", "a", volumes=DATA),
            *attached_volume(mode),
        ]

    def test_pods_that_share_one_must_not_part_in_a_drain(self):
        self.assertEqual(drained(self.cluster(), "a")["a"], (False, ["SharedVolume"]))
        self.assertEqual(drained(self.cluster(others="b"), "a")["a"], (True, []))
        self.assertEqual(drained(self.cluster("ReadWriteMany"), "a")["a"], (True, []))
        daemon = owned(pod("agent-a", "a", volumes=DATA), "DaemonSet", "agent")
        self.assertEqual(
            drained([node("a"), node("b"), member("app-0", "a", volumes=DATA), daemon, *attached_volume()], "a")["a"],
            (False, ["SharedVolume"]),
        )

    def test_after_a_loss_only_one_of_them_starts(self):
        self.assertEqual(outcome(self.cluster(), "--remove-nodes=a")["lowest"]["podsLost"], 1)
        self.assertIn(
            "does not start: the volume of claim data is ReadWriteOnce",
            said(self.cluster(), "simulate", "--remove-nodes=a"),
        )
        for items in self.cluster(others="b"), self.cluster("ReadWriteMany"):
            self.assertEqual(outcome(items, "--remove-nodes=a")["highest"]["podsLost"], 0)

    def test_another_workload_holds_it_in_an_update(self):
        self.assertIn("at 0 of 1 pod. Why team/statefulset/app stalls: the volume of claim data is ReadWriteOnce",
                      update(self.cluster(), workload("app", 1, "StatefulSet", cpu="2", volumes=DATA)))


class NextRollout(unittest.TestCase):
    def api(self, spare="d", **spec):
        pods = [pod("api-" + on, on, affinity=apart("api")) for on in "abc"]
        return [
            *map(node, "abc" + spare),
            *pods,
            *([stored(with_spec(workload("api", 3, affinity=apart("api")), **spec))] if spec else []),
        ]

    def test_the_node_for_the_surge_stays(self):
        self.assertEqual(drained(self.api()), {name: (False, ["RolloutStalls"]) for name in "abcd"})
        self.assertEqual(len(listed(self.api("def"))), 2)
        self.assertIn(
            "d the next rollout would stall: team/deployment/api: 0/4 nodes are available",
            said(self.api(), "drain", "-owide"),
        )
        self.assertIn("With maxUnavailable: 1 it needs no spare room.", json.dumps(document(self.api(), "drain")))

    def test_a_named_node_gets_a_warning(self):
        self.assertEqual(drained(self.api(), "d"), {"d": (True, ["RolloutStalls"])})
        self.assertEqual(run(self.api(), "drain", "d").returncode, 0)

    def test_it_goes_if_the_rollout_needs_no_surge(self):
        for spec in {"strategy": rolling(1, 1)}, {"strategy": {"type": "Recreate"}}, {"paused": True}:
            self.assertEqual(listed(self.api(**spec)), ["d"], spec)

    def test_it_goes_if_the_rollout_stalls_today(self):
        quota = quota_of("team", {"pods": "3"}, {"used": {"pods": "3"}})
        self.assertEqual(listed([*self.api(), quota]), ["d"])
        self.assertEqual(listed([*self.api(""), node("d", has={"cpu": "500m"})]), ["d"])

    def test_it_goes_if_the_workload_does_not_run_yet(self):
        self.assertEqual(len(listed([node("a"), node("b"), pod("big-1", cpu="3")])), 1)

    def test_it_goes_if_the_new_pod_can_preempt(self):
        def cluster(priority):
            return [
                node("a"),
                node("b"),
                pod("api-1", "a", cpu="2", priority=priority),
                member("batch-0", "a", cpu="2"),
            ]
        self.assertEqual((listed(cluster(0)), listed(cluster(10))), ([], ["b"]))

    def test_a_pool_keeps_room_for_its_large_pod(self):
        pool = {"pool": "memory"}
        items = [
            *(node("m" + number, pool) for number in "1234"),
            *map(node, "abc"),
            pod("cache-1", "m1", cpu="3", nodeSelector=pool),
            pod("web-1", "a"),
        ]
        self.assertEqual(sum(name.startswith("m") for name in listed(items)), 2)

    def test_a_zone_keeps_room_if_the_spread_needs_it(self):
        # The second new pod of a template has to go to the other zone.
        rule = spread("web", matchLabelKeys=["pod-template-hash"])
        rule[0]["labelSelector"]["matchExpressions"] = [
            {"key": "pod-template-hash", "operator": "In", "values": ["5c8d7"]}
        ]
        pods = [
            meta(
                pod("web-" + on, on, cpu="3", topologySpreadConstraints=rule),
                labels={"app": "web", "pod-template-hash": "5c8d7"},
            )
            for on in ("a1", "b1")
        ]
        items = [*(node(zone + number, {ZONE: zone}) for zone in "ab" for number in "123"), *pods]
        self.assertIn(len(listed(items)), (2, 3))
        self.assertEqual(self.stalls(items, listed(items)), 0)

    def stalls(self, items, gone=()):
        """How many rollouts stall in the best run, with each pod of `gone` on the node that `drain` gives it."""
        items = copy.deepcopy(items)
        plan = json.loads(run(items, "drain", *gone, "-o", "json").stdout)["nodes"] if gone else []
        moves = {each["pod"]: each["node"] for one in plan for each in one["pods"]}
        for item in items:
            if item["kind"] == "Node":
                item["spec"]["unschedulable"] = item["metadata"]["name"] in gone
            else:
                item["spec"]["nodeName"] = moves.get("team/" + item["metadata"]["name"], item["spec"]["nodeName"])
        return outcome(items, "--rollouts=1", "--concurrent-rollouts=1")["lowest"]["rolloutsStalled"]

    def test_the_forecast_agrees_on_random_clusters(self):
        held = 0
        for seed in range(12):
            draw = random.Random(seed)
            names = [f"n{number}" for number in range(draw.randint(4, 7))]
            spec = {"cpu": draw.choice("123"), **({"affinity": apart("web")} if draw.random() < 0.5 else {})}
            items = [node(name, has={"cpu": draw.choice("346")}) for name in names]
            items += [pod("web-" + on, on, **spec) for on in draw.sample(names, draw.randint(1, len(names) - 2))]
            plan = drained(items)
            gone = [name for name, (goes, _) in plan.items() if goes]
            self.assertEqual(self.stalls(items, gone), 0, seed)
            for name in [name for name, (_, reasons) in plan.items() if reasons == ["RolloutStalls"]][:1]:
                held += 1
                self.assertEqual(self.stalls(items, [*gone, name]), 1, seed)
        self.assertGreater(held, 3)


class ArgoRollouts(unittest.TestCase):
    ROUTED = {  # noqa: RUF012
        "trafficRouting": {"nginx": {"stableIngress": "web"}},
        "steps": [{"setWeight": 25}, {"pause": {}}, {"setWeight": 50}, {"setWeight": 75}],
    }

    def rollout(self, strategy, image="app:2"):
        made = with_spec(workload("web", 6, "Rollout", cpu="1200m"), strategy=strategy) | {
            "apiVersion": "argoproj.io/v1alpha1"
        }
        made["spec"]["template"]["spec"]["containers"][0]["image"] = image
        return made

    def cluster(self, nodes="abc"):
        """Six pods run, and each node has room for three."""
        labels = {"app": "web", "rollouts-pod-template-hash": "5c8d7"}
        return [
            *map(node, nodes),
            *(meta(pod(f"web-{on}{number}", on, cpu="1200m"), labels=labels) for on in "abc" for number in "12"),
        ]

    def forecast(self, strategy, nodes="abc"):
        found = outcome(self.cluster(nodes), "--pods", "new", new=json.dumps(self.rollout(strategy)))["updates"][0]
        self.assertEqual(found["workload"], "team/rollout/web")
        return found

    def test_the_stable_pods_stay_until_all_new_ones_are_available(self):
        for strategy, settings in ({"canary": self.ROUTED}, "dynamicStableScale: true"), (
            {"blueGreen": {"activeService": "web"}},
            None,
        ):
            found = self.forecast(strategy)
            self.assertEqual([found[key] for key in ("verdict", "updated", "settings")], ["Stalls", 3, settings])
            self.assertIn("Make room for 12 pods", found["remedy"])
            found = self.forecast(strategy, "abcd")
            self.assertEqual([found[key] for key in ("verdict", "peakPods", "leastAvailable")], ["Finishes", 12, 6])

    def test_with_dynamic_stable_scale_the_largest_step_decides(self):
        self.assertEqual(self.forecast({"canary": self.ROUTED | {"dynamicStableScale": True}})["verdict"], "Finishes")
        found = self.forecast({"canary": self.ROUTED | {"dynamicStableScale": True, "steps": [{"setWeight": 25}]}})
        self.assertEqual((found["verdict"], found["updated"]), ("Stalls", 4))
        self.assertIn("Make room for 11 pods", found["remedy"])

    def test_without_traffic_routing_it_rolls_like_a_deployment(self):
        for canary, least in ({}, 5), ({"maxSurge": 0, "maxUnavailable": "50%"}, 3):
            found = self.forecast({"canary": canary})
            self.assertEqual((found["verdict"], found["leastAvailable"]), ("Finishes", least))

    def test_a_stored_one_counts_for_restarts_and_drains_also_in_a_snapshot(self):
        for strategy, stalls in (
            ({"canary": self.ROUTED}, 1),
            ({"blueGreen": {}}, 1),
            ({"canary": self.ROUTED | {"dynamicStableScale": True}}, 0),
        ):
            own = stored(self.rollout(strategy, "app:1"))
            for save in list, saved, lambda items: saved(items, "--redact"):
                self.assertEqual(
                    outcome(save([*self.cluster(), own]), "--rollouts=1")["highest"]["rolloutsStalled"], stalls
                )
                self.assertEqual(len(listed(save([*self.cluster("abcde"), own]))), 2 - stalls)

    def test_what_cannot_be_forecast_is_said(self):
        def errors(manifest):
            return run(self.cluster(), "simulate", "--pods", "new", new=json.dumps(manifest)).stderr
        referring = with_spec(self.rollout({"blueGreen": {}}), workloadRef={"kind": "Deployment", "name": "web"})
        del referring["spec"]["template"]
        self.assertIn("Rollout web in new has no template", errors(referring))
        self.assertIn(
            "spec.strategy.canary.steps[0].setWeight: expected",
            errors(self.rollout({"canary": self.ROUTED | {"steps": [{"setWeight": "half"}]}})),
        )
        self.assertIn("spec.strategy.blueGreen: expected an object", errors(self.rollout({"blueGreen": True})))
