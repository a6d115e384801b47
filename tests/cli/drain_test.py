# SPDX-License-Identifier: Apache-2.0
"""Checks that the advice of `drain` and `compare` is safe to carry out."""
import itertools
import json
import pathlib
import random
import tempfile
import unittest

import schemas
import small_cluster as build
from launcher import launch

HOST, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
CA = "cluster-autoscaler.kubernetes.io/"
DO_NOT_DISRUPT = {"annotations": {"karpenter.sh/do-not-disrupt": "true"}}
CLAIM = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]


def thing(version, kind, name, meta=None, **fields):
    return build.meta(build.thing(version, kind, name, "default", **fields), **(meta or {}))


def node(name, cpu=4, labels=None, meta=None, **spec):
    return build.meta(build.node(name, labels, {"cpu": str(cpu)}, **spec), **(meta or {}))


def pod(name, on, cpu=1, owner="apps/v1/ReplicaSet", meta=None, phase="Running", ready=True, **spec):
    app = name.split("-")[0]
    made = build.meta(
        build.bare_pod(name, "default", str(cpu), nodeName=on, **spec), **{"labels": {"app": app}, **(meta or {})}
    )
    if owner:
        version, kind = owner.rsplit("/", 1)
        build.owned(made, kind, app, version, uid=app)
    return made | {"status": {"phase": phase, "conditions": [{"type": "Ready", "status": str(ready)}]}}


def stateful(name, on, cpu=1, **more):
    return pod(name, on, cpu, "apps/v1/StatefulSet", **more)


def kept(name, free, **more):
    """A node with so many free cores, which a bare pod holds."""
    return [node(name, free + 1, **more), pod("anchor-" + name, name, owner=None)]


def selector(app):
    return {"matchLabels": {"app": app}}


def budget(allowed=0, healthy=0, name="web", meta=None, **spec):
    made = build.pdb("web", allowed, {"currentHealthy": healthy, "desiredHealthy": 1, "observedGeneration": 1}, **spec)
    return build.meta(made, name=name, namespace="default", **(meta or {}))


def pinned(on):
    return [
        pod("cam-1", on),
        build.meta(
            build.workload("cam", kind="ReplicaSet", nodeName=on, containers=[{"name": "c"}]), namespace="default"
        ),
    ]


def run(items, *words, cwd=None):
    return launch(*words, "-f", "-", "--assume-complete", cwd=cwd, input=build.listing(items))


def document(items, *words, cwd=None):
    result = run(items, *words, "-o", "json", cwd=cwd)
    assert result.stdout, result.stderr
    answer = json.loads(result.stdout)
    assert not schemas.problem(answer), schemas.problem(answer)
    return answer


def plan(items, *words):
    return {each["name"]: each for each in document(items, "drain", *words)["nodes"]}


def reasons(answer, member="holds"):
    return sorted({hold["reason"] for hold in answer[member]})


def listed(items, *words):
    result = run(items, "drain", *words, "-o", "name")
    assert result.returncode == 0, result.stderr
    return [name.removeprefix("node/") for name in result.stdout.split()]


class AsKubectl(unittest.TestCase):
    def holds(self, items, *flags):
        return reasons(plan([node("a"), *items], "a", *flags)["a"])

    def test_all_nodes_are_cordoned_first(self):
        nodes = plan([node("a"), node("b", 16), pod("x", "a"), pod("y", "b"), *kept("c", 3)], "a", "b")
        self.assertEqual([move["node"] for each in nodes.values() for move in each["pods"]], ["c", "c"])

    def test_a_pod_that_fits_only_if_it_comes_first(self):
        others = [pod("web", "a"), *kept("b", 2.5), *kept("c", 1)]
        self.assertEqual(self.holds([stateful("db-0", "a", 2), *others]), ["NoNode"])
        self.assertEqual(self.holds([pod("big", "a", 2), *others]), ["NoNodeInSomeOrders"])
        self.assertEqual(run([node("a"), pod("big", "a", 2), *others], "drain", "a").returncode, 1)

    def test_pods_that_return(self):
        self.assertEqual(
            self.holds([pod("x", "a", tolerations=[{"operator": "Exists"}]), *kept("b", 2)]), ["ToleratesCordon"]
        )
        self.assertEqual(self.holds([*pinned("a"), *kept("b", 2)]), ["Pinned"])

    def test_bare_pods_are_gone_for_good(self):
        answer = plan([node("a"), pod("x", "a", 4, owner=None), *kept("b", 1)], "a", "--force")["a"]
        self.assertEqual((answer["drained"], answer["pods"], answer["deleted"]), (True, [], ["default/x"]))

    def test_mirror_pods_stay(self):
        mirror = pod("x", "a", 4, owner=None, meta={"annotations": {"kubernetes.io/config.mirror": "1"}})
        self.assertEqual(self.holds([mirror, *kept("b", 1)]), [])

    def test_only_a_replica_set_has_replaced_its_terminating_pod(self):
        meta = {"deletionTimestamp": "2026-01-01T00:00:00Z"}
        self.assertEqual(self.holds([pod("x", "a", 3, meta=meta), *kept("b", 2)]), [])
        self.assertEqual(self.holds([stateful("db-0", "a", 3, meta=meta), *kept("b", 2)]), ["NoNode"])

    def test_preemption_is_no_room(self):
        self.assertEqual(self.holds([pod("x", "a", 2, priority=9), *kept("b", 1)]), ["NoNode"])

    def test_a_cordoned_node_is_still_a_domain_of_topology_spread(self):
        for policy, expected in (("Ignore", ["NoNode"]), ("Honor", [])):
            spread = [{"maxSkew": 1, "topologyKey": HOST, "whenUnsatisfiable": "DoNotSchedule",
                       "labelSelector": selector("web"), "nodeTaintsPolicy": policy}]
            pods = [pod("web-" + on, on, topologySpreadConstraints=spread) for on in "ab"]
            self.assertEqual(self.holds([node("b"), *pods]), expected)

    def test_a_pod_waits_for_the_pod_that_it_has_affinity_to(self):
        near = {
            "podAffinity": {
                "requiredDuringSchedulingIgnoredDuringExecution": [
                    {"topologyKey": HOST, "labelSelector": selector("db")}
                ]
            }
        }
        self.assertEqual(self.holds([pod("web", "a", affinity=near), stateful("db-0", "a"), *kept("b", 4)]), [])

    def test_budgets_as_the_eviction_api_of_1_37(self):
        always, refused = {"unhealthyPodEvictionPolicy": "AlwaysAllow"}, ["DisruptionBudget"]
        for state, budgets, expected in [
            ({}, [budget(1, 2)], []),
            ({}, [budget(0, 1, **always)], refused),
            ({}, [budget(1, 2, meta={"generation": 2})], refused),
            ({"ready": False}, [budget(0, 0)], refused),
            ({"ready": False}, [budget(0, 1)], []),
            ({"ready": False}, [budget(0, 0, **always)], []),
            ({"ready": False}, [budget(1, 2), budget(1, 2, "other")], ["SeveralDisruptionBudgets"]),
            ({"phase": "Pending"}, [budget(), budget(name="other")], []),
        ]:
            with self.subTest(state=state, budgets=budgets):
                self.assertEqual(self.holds([pod("web", "a", **state), *budgets, *kept("b", 4)]), expected)

    def test_only_recreated_pods_give_their_disruption_back(self):
        for owner, expected in (("apps/v1/ReplicaSet", []), (None, ["DisruptionBudget"])):
            pods = [pod(name, "a", owner=owner) for name in ("web-1", "web-2")]
            self.assertEqual(self.holds([*pods, budget(1, 2), *kept("b", 4)], "--force"), expected)


class Advice(unittest.TestCase):
    def test_holds_a_chosen_node_and_warns_of_a_named_one(self):
        sets_node = {"managedFields": [{"manager": "operator", "fieldsV1": {"f:spec": {"f:nodeName": {}}}}]}
        for reason, items in [
            ("Protected", [node("a", meta={"annotations": {CA + "scale-down-disabled": "true"}})]),
            ("Protected", [node("a", meta=DO_NOT_DISRUPT)]),
            ("Protected", [node("a"), pod("x", "a", meta=DO_NOT_DISRUPT)]),
            ("Protected", [node("a"), pod("x", "a", meta={"annotations": {CA + "safe-to-evict": "false"}})]),
            ("HostPath", [node("a"), pod("x", "a", volumes=[{"name": "data", "hostPath": {"path": "/srv"}}])]),
            ("NotSimulated", [node("a"), pod("x", "a", resourceClaims=[{"name": "gpu", "resourceClaimName": "gpu"}])]),
            ("NotSimulated", [node("a"), pod("x", "a", volumes=CLAIM)]),
            (
                "NotSimulated",
                [
                    node("a"),
                    pod("x", "a", volumes=CLAIM),
                    thing("v1", "PersistentVolumeClaim", "data", {"uid": "1"}, spec={"volumeName": "pv"}),
                ],
            ),
            ("NotSimulated", [node("a"), pod("x", "a", schedulingGroup={"podGroupName": "gang"})]),
            ("NotSimulated", [node("a"), pod("x", "a", owner="example.test/v1/Disk", meta=sets_node)]),
            ("NotSimulated", [node("a"), stateful("db-10", "a"), stateful("db-9", "b", ready=False)]),
            (
                "Unreachable",
                [node("a", taints=[{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"}]), pod("x", "a")],
            ),
            ("ControlPlane", [node("a", labels={"node-role.kubernetes.io/control-plane": ""})]),
            ("LastOfZone", [node("a", labels={ZONE: "z"}), *kept("c", 1, labels={ZONE: "z"}, unschedulable=True)]),
            ("MaxUtilization", [node("a"), pod("x", "a", 3.501)]),
        ]:
            with self.subTest(reason=reason, items=items):
                cluster = [*items, *kept("b", 4)]
                self.assertEqual(reasons(plan(cluster)["a"]), [reason])
                named = plan(cluster, "a")["a"]
                self.assertEqual((named["drained"], reasons(named, "warnings")), (True, [reason]))

    def test_warnings_come_first_and_reach_stderr(self):
        items = [node("a", meta=DO_NOT_DISRUPT), pod("web-1", "a"), *kept("b", 4)]
        self.assertRegex(
            run(items, "drain", "a").stdout, "^Not sure: .*PodDisruptionBudgets.*\nWarning: .*do-not-disrupt"
        )
        self.assertRegex(
            run(items, "drain", "a", "-o", "html").stdout, "(?s)role=alert>Warning: [^<]*do-not-disrupt.*<h1>"
        )
        for form in ("table", "wide", "json", "yaml", "csv", "name", "html"):
            self.assertRegex(run(items, "drain", "a", "-o", form).stderr, "(?s)do-not-disrupt.*PodDisruptionBudgets")

    def test_warns_of_replicas_on_one_node(self):
        items = [node("a"), node("b"), pod("web-1", "a"), pod("web-2", "b")]
        self.assertIn("one node: default/replicaset/web (2)", run(items, "drain", "a").stderr)

    def test_the_control_plane_is_no_saving(self):
        items = [node("a", labels={"node-role.kubernetes.io/control-plane": ""}), *kept("b", 4)]
        self.assertEqual(document(items, "drain", "a", "--price", "1")["monthlySaving"], "0.00")

    def test_utilization_may_reach_the_limit(self):
        items = [node("a"), pod("x", "a", 3.5), *kept("b", 4)]
        self.assertEqual(listed(items), ["a"])
        self.assertEqual(listed(items, "--max-utilization", "89"), [])
        self.assertEqual(run(items, "drain", "--max-utilization", "0.9").returncode, 2)

    def test_a_tainted_pool_hides_neither_full_nodes_nor_the_last_of_a_zone(self):
        gpu = kept("gpu", 60, labels={ZONE: "1"}, taints=[{"key": "gpu", "effect": "NoSchedule"}])
        full = [node("a"), pod("x", "a", 3.9), *kept("b", 4), *gpu]
        self.assertEqual(reasons(plan(full)["a"]), ["MaxUtilization"])
        self.assertEqual(listed(full, "--max-utilization", "99"), ["a"])
        zonal = [node("a", labels={ZONE: "1"}), pod("x", "a"), *kept("b", 4), *gpu]
        self.assertEqual(reasons(plan(zonal)["a"]), ["LastOfZone"])

    def test_names_cannot_become_other_arguments(self):
        items = [node("a"), {**node("x"), "metadata": {"name": "b'x"}}, *kept("c", 4)]
        self.assertEqual(listed(items), ["a"])
        self.assertEqual(run(items, "drain", "b'x", "-o", "name").stdout, "")

    def test_control_planes_of_rke_and_k3s(self):
        for role in "etcd", "controlplane":
            items = [node("a", labels={"node-role.kubernetes.io/" + role: "true"}), *kept("b", 4)]
            self.assertEqual(reasons(plan(items)["a"]), ["ControlPlane"])

    def test_a_terminating_node_is_no_room(self):
        items = [node("a"), pod("x", "a"), *kept("b", 4, meta={"deletionTimestamp": "2026-12-01T08:00:00Z"})]
        self.assertEqual(reasons(plan(items, "a")["a"]), ["NoNode"])

    def test_an_empty_node_with_data(self):
        volume = build.persistent_volume("v", {HOST: ["a"]}, claimRef={"namespace": "default", "name": "data"})
        self.assertEqual(listed([node("a"), node("c"), volume, *kept("b", 4)]), ["c"])

    def test_an_overdrawn_quota(self):
        for hard, expected in ("2", []), ("1", ["NotRecreated"]):
            quota = build.meta(
                build.quota_of("q", {"pods": hard}, {"hard": {"pods": hard}, "used": {"pods": "2"}}),
                namespace="default",
            )
            self.assertEqual(reasons(plan([node("a"), pod("x", "a"), quota, *kept("b", 4)])["a"]), expected)

    def test_a_template_that_has_grown(self):
        for cpu, expected in (1, ["a"]), (5, []):
            template = {"spec": {"containers": pod("db", "", cpu)["spec"]["containers"]}}
            owner = thing("apps/v1", "StatefulSet", "db", spec={"selector": selector("db"), "template": template})
            self.assertEqual(listed([node("a"), stateful("db-0", "a"), owner, *kept("b", 4)]), expected)

    def test_risks_that_hold_no_node(self):
        items = [
            node("a", labels={"kubernetes.io/arch": "amd64"}),
            pod("job", "a", owner="batch/v1/Job"),
            pod("other", "", phase="Pending", schedulerName="volcano"),
            *kept("b", 4, labels={"kubernetes.io/arch": "arm64"}),
        ]
        self.assertRegex(
            run(items, "drain", "-o", "name").stderr, "(?s)Pending.*default/other.*backoffLimit.*architecture"
        )

    def test_empty_nodes_come_first(self):
        self.assertEqual(listed([node("a"), node("b"), node("c"), pod("x", "a")]), ["b", "c"])

    def test_pending_pods_keep_their_room(self):
        items = [node("a"), pod("x", "", 3, phase="Pending"), *kept("b", 2), *kept("c", 2)]
        self.assertEqual(listed(items), [])

    def test_a_node_stays_for_each_pending_pod_that_lacks_room(self):
        def staying(items):
            return sum("PendingPod" in reasons(each) for each in plan(items).values())
        half_full = [each for name in "abcd" for each in (node(name), pod(f"web-{name}", name, 1.5))]
        self.assertEqual(staying([*half_full, *(pod(name, "", 3, phase="Pending") for name in ("x", "y"))]), 2)
        # One node lacks cpu, and the other lacks memory.
        unequal = [
            node("a"),
            node("b"),
            pod("web-1", "a", 2),
            build.pod("db-1", "b", cpu="100m", more={"memory": "10Gi"}),
        ]
        self.assertEqual(staying([*unequal, build.pod("x-1", cpu="3", more={"memory": "10Gi"})]), 1)

    def test_as_many_pending_pods_as_possible_keep_a_node(self):
        half_full = [
            each for name in "abcde" for each in (node(name, labels={ZONE: name}), pod(f"web-{name}", name, 1.5))
        ]

        def waiting(name, zones):
            terms = [{"matchExpressions": [{"key": ZONE, "operator": "In", "values": list(zones)}]}]
            required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}
            return pod(name, "", 3, phase="Pending", affinity={"nodeAffinity": required})

        def most_served(wishes, nodes):
            return max(len(set(choice) & set(nodes)) for choice in itertools.product(*wishes))

        chance = random.Random(1)
        drawn = [[chance.sample("abcde", chance.randint(1, 3)) for _ in range(4)] for _ in range(8)]
        # With the second pattern, all pods belong to one workload.
        for wishes, pattern in itertools.product(
            [["ab", "a"], ["ab", "bc", "a"], ["a", "a", "e"], *drawn], ["x{}", "x-{}"]
        ):
            with self.subTest(wishes=wishes, pattern=pattern):
                nodes = plan([*half_full, *(waiting(pattern.format(i), zones) for i, zones in enumerate(wishes))])
                staying = [name for name, each in nodes.items() if "PendingPod" in reasons(each)]
                self.assertEqual([len(staying), most_served(wishes, staying)], [most_served(wishes, "abcde")] * 2)

    def test_a_pending_pod_keeps_what_its_topology_rules_need(self):
        gpu = {"nvidia.com/gpu": "1"}

        def held(*items):
            return " ".join(sorted(name for name, each in plan(list(items)).items() if "PendingPod" in reasons(each)))

        def nodes(names, cpu=4, more=None):
            return [build.node(name, {ZONE: name[0]}, {"cpu": str(cpu), **(more or {})}) for name in names.split()]

        def busy(names, more=None):
            return [*nodes(names, more=more), *(pod(f"web-{name}", name, 1.5) for name in names.split())]

        def large(name, on="", more=None, **spec):
            made = pod(name, on, 3, phase="Running" if on else "Pending", **spec)
            made["spec"]["containers"][0]["resources"]["requests"] |= more or {}
            return made

        def near(app, key=ZONE, **term):
            terms = [{"topologyKey": key, "labelSelector": selector(app), **term}]
            return {"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}}

        spread = {"topologySpreadConstraints": [
            {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector("x")}]}
        for more in None, gpu:
            with self.subTest(more):
                # The skew forbids the idle a2 only until a replica runs in zone b.
                self.assertLessEqual({"a2", "b1", "b2"}, set(held(
                    *nodes("a1 a2", more=more), *busy("b1 b2", more), large("x-0", "a1", more, **spread),
                    *(large(f"x-{i}", "", more, **spread) for i in (1, 2, 3))).split()))
                databases = [
                    *busy("a1", more),
                    *nodes("a2 a3 b1", 2),
                    *(pod(f"db-{on}", on) for on in ("a2", "a3", "b1")),
                ]
                self.assertEqual(held(*databases, large("x-1", "", more, **near("db"))), "a1 a2")
                self.assertEqual(held(*databases, pod("db-a1", "a1"), large("x-1", "", more, **near("db"))), "a1")
                self.assertEqual(held(*databases, large("x-1", "", more, **near("db", namespaces=["other"]))), "")
                self.assertEqual(held(*busy("a1"), *busy("a2 a3", more), large("leader-1"),
                                      *(large(f"x-{i}", "", more, **near("leader")) for i in (1, 2))), "a1 a2 a3")
                self.assertEqual(held(*busy("a1"), *busy("b1", more), pod("leader-1", "", 64, phase="Pending"),
                                      large("x-1", "", more, **near("leader"))), "")
                self.assertEqual(held(*busy("a1 b1"), *busy("b2", more), large("leader-1"),
                                      large("x-1", "", more, nodeSelector={HOST: "b2"}, **near("leader"))), "a1 b1 b2")
                # Beside the required pod, a1 never has room.
                self.assertEqual(
                    held(
                        *nodes("a1", 4, more),
                        *nodes("a2", 8, more),
                        pod("db-1", "a1", 2),
                        pod("db-2", "a2", 2),
                        pod("web-1", "a2", 5),
                        large("x-1", "", more, **near("db", HOST)),
                    ),
                    "a2",
                )
                self.assertEqual(
                    held(
                        *busy("a1 a2", more),
                        *nodes("a3", 8, more),
                        pod("web-1", "a3", 7),
                        large("leader-1"),
                        large("x-1", "", more, **near("leader", HOST)),
                    ),
                    "a1 a3",
                )
        small = [pod(f"x-{i}", "", 0.1, phase="Pending", **near("leader")) for i in range(5)]
        self.assertEqual(held(*busy("a1 a2 a3 b1"), large("leader-1", nodeSelector={ZONE: "a"}), *small), "a1 a2")
        self.assertEqual(held(*busy("a1 b1 b2 b3"), *(large(f"x-{i}", **near("x")) for i in (1, 2))), "a1 b1 b2")
        self.assertEqual(
            held(*busy("a1 a2 a3"), large("leader-1"), pod("x-1", "", phase="Pending", **near("leader", HOST))), "a1"
        )
        for name in "w-1", "y-1":
            self.assertEqual(
                held(*busy("a1 b1"), large("x-1", **spread), large(name, nodeSelector={ZONE: "a"})), "a1 b1"
            )
        self.assertIn(
            "evicted pods can make the wait longer", run([*busy("a1 a2"), large("x-1")], "drain", "-o", "name").stderr
        )

    def test_a_pending_pod_keeps_the_nodes_that_it_would_fit(self):
        def held(*items):
            return {name: hold["detail"] for name, each in plan(list(items)).items() for hold in each["holds"]
                    if hold["reason"] == "PendingPod"}

        def apart(app, key):
            terms = [{"topologyKey": key, "labelSelector": selector(app)}]
            return {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}}

        def waiting(name="x-1", cpu=3, **spec):
            return pod(name, "", cpu, phase="Pending", **spec)

        # A DaemonSet's pod never makes room.
        self.assertEqual(
            held(
                node("a"),
                pod("agent-a", "a", 0.2, "apps/v1/DaemonSet"),
                node("b", 8),
                pod("web-1", "b", 5),
                waiting(cpu=3.9),
            ),
            {"b": "cpu"},
        )
        # A free GPU on one node does not hide the busy one of another.
        gpu = {"nvidia.com/gpu": "1"}
        self.assertEqual(held(*(build.node(name, None, {"cpu": "4", **gpu}) for name in "ab"), pod("web-1", "a", 2),
                              build.pod("train-1", "b", cpu="1", more=gpu), build.pod("x-1", cpu="3", more=gpu)),
                         dict.fromkeys("ab", "nvidia.com/gpu"))
        zones = [each for name in ("a1", "a2", "b1", "b2", "c1", "c2") for each in (
            build.node(name, {ZONE: name[0]}, {"cpu": "4", "hugepages-2Mi": "1Gi"}), pod(f"web-{name}", name, 1.5))]
        for more in {"nvidia.com/gpu": "0"}, {"hugepages-2Mi": "2Mi"}:
            self.assertEqual(held(*zones, build.pod("x-1", cpu="3", more=more)), {"a1": "cpu"})
        skew = {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector("x")}
        for rule in apart("x", ZONE), {"topologySpreadConstraints": [skew]}:
            self.assertEqual(sorted(held(*zones, *(waiting(f"x-{i}", **rule) for i in range(3)))), ["a1", "b1", "c1"])
        self.assertEqual(held(node("a"), pod("web-1", "a"), waiting(**apart("web", HOST))), {"a": "topology domain"})
        self.assertEqual(held(node("a"), pod("x-2", "a"), waiting(**apart("x", HOST))), {})
        rivals = [pod("web-1", "a"), waiting()]
        for each in rivals:
            each["spec"]["containers"][0]["ports"] = [{"containerPort": 80, "hostPort": 80}]
        self.assertEqual(held(node("a"), *rivals), {"a": "host port"})

    def test_the_search_beats_the_best_ratio(self):
        items = [node("a", 2, {"price": "3"}), node("b", 4, {"price": "5"}), pod("x", "a", 2), pod("y", "b", 4),
                 *kept("c", 5, labels={"price": "1"})]
        self.assertEqual(listed(items, "--price-label", "price"), ["b"])


class Compare(unittest.TestCase):
    def headline(self, items):
        return " ".join(run(items, "compare", "default", "pack-nodes", "--price", "1").stdout.split("\n\n")[0].split())

    def test_says_what_a_saving_rests_on(self):
        items = [node("a"), node("b"), pod("x", "a", 0.5)]
        self.assertRegex(
            self.headline([*items, pod("y", "b")]),
            "^If all pods are placed again.*730.00 less.*Draining alone.*Not a forecast",
        )
        protected = self.headline([*items, pod("y", "b", meta=DO_NOT_DISRUPT)])
        self.assertIn("do-not-disrupt", protected)
        self.assertNotIn("Draining alone", protected)

    def test_no_saving_while_a_pod_loses_its_node(self):
        text = self.headline([node("a"), node("b", 16), pod("x", "b"), pod("y", "a", 4, nodeSelector={HOST: "a"})])
        self.assertIn("1 running pod would lose its node", text)
        self.assertNotIn("730", text)

    def test_now_pays_for_empty_nodes(self):
        answer = document([node("a"), node("b"), pod("x", "a")], "compare", "default", "--price", "1")
        self.assertEqual(answer["now"]["monthlyPrice"], "1460.00")

    def test_pinned_pods_stay(self):
        answer = document([node("a", 16), node("b"), *pinned("b")], "compare", "default")
        self.assertEqual(answer["configurations"][0]["runs"][0]["podsMoved"], 0)

    def test_names_stand_in_for_files_that_do_not_exist(self):
        items = [node("a"), node("b"), pod("x", "a"), pod("y", "b")]
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "default").mkdir()
            pathlib.Path(folder, "pack-nodes").write_text("scoringStrategy: {type: LeastAllocated}\n")
            answer = document(items, "compare", "default", "MostAllocated", "best-fit", "pack-nodes", cwd=folder)
        self.assertEqual([each["runs"][0]["nodesUsed"] for each in answer["configurations"]], [2, 1, 1, 2])
