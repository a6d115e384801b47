# SPDX-License-Identifier: Apache-2.0
"""Four commands ask whether node a can go. They agree, or DIFFERENCES says why not."""
import json
import random
import unittest

from small_cluster import bound_claim, meta, node, owned, pdb, persistent_volume, pod, run, thing

CA = "cluster-autoscaler.kubernetes.io/"
HOST = "kubernetes.io/hostname"
ZONE = "topology.kubernetes.io/zone"
DRAIN, EXPLAIN, LOSE, WEEK = COMMANDS = ("drain", "explain node", "--remove-nodes", "--duration")
AUTOSCALER = {EXPLAIN, WEEK}


def ask(items, *words):
    done = run(items, *words, "-o", "json")
    assert done.returncode in (0, 1) and done.stdout, done.stderr
    return json.loads(done.stdout)


def keepers(items):
    """The commands which say that a cannot go. Forecasts must say the same in every run."""
    def forecast(measure, *words):
        outcome = ask(items, "simulate", "--orders=5", *words)["outcome"]
        assert outcome["lowest"][measure] == outcome["highest"][measure], (words, outcome)
        return outcome["highest"][measure]

    nodes = sum(item["kind"] == "Node" for item in items)
    goes = {DRAIN: ask(items, "drain", "a")["nodes"][0]["drained"],
            EXPLAIN: ask(items, "explain", "node/a")["removable"],
            LOSE: forecast("podsLost", "--remove-nodes=a") == 0,
            WEEK: forecast("nodes", "--duration=1h", "--rollout-interval=0") < nodes}
    return {command for command in COMMANDS if not goes[command]}


def cluster(*free):
    """Node a, and nodes that no autoscaler removes, with room for so many pods of 500m."""
    items = [node("a", {ZONE: "one"})]
    for name, room in zip("bcd", free):
        other = node(name, {ZONE: "two"}, {"cpu": f"{room * 500 + 1}m", "memory": "64Gi"})
        items.append(meta(other, annotations={CA + "scale-down-disabled": "true"}))
    return items


def tiny(app, on="a", notes=None, **spec):
    """A pod that needs no cpu, so that only its rules can keep it from a node."""
    return meta(pod(f"{app}-{on}", on, cpu="0", **spec), annotations=notes or {})


def budget(app, allowed, name="", generation=1, **spec):
    status = {"currentHealthy": 1 + allowed, "desiredHealthy": 2, "observedGeneration": 1}
    return meta(pdb(app, allowed, status, **spec), name=name or app, generation=generation)


def with_volume(app, key, value, ephemeral=False, **of_class):
    """A pod whose volume only nodes with that label reach."""
    claim = f"{app}-a-data"
    source = (
        {"ephemeral": {"volumeClaimTemplate": {"spec": {}}}}
        if ephemeral
        else {"persistentVolumeClaim": {"claimName": claim}}
    )
    made = bound_claim(claim, app, storageClassName=app, resources={"requests": {"storage": "2Gi"}})
    return [
        tiny(app, volumes=[{"name": "data", **source}]),
        owned(made, "Pod", f"{app}-a", "v1") if ephemeral else made,
        persistent_volume(app, {key: value.split()}, storageClassName=app),
        thing(
            "storage.k8s.io/v1",
            "StorageClass",
            app,
            "",
            provisioner=f"{app}.test",
            volumeBindingMode="WaitForFirstConsumer",
            **of_class,
        ),
    ]


def with_capacity(app, capacity):
    """An ephemeral volume on a local disk, of a driver that has this much left in the other zone."""
    return [*with_volume(app, HOST, "a", ephemeral=True),
            thing("storage.k8s.io/v1", "CSIDriver", f"{app}.test", "", spec={"storageCapacity": True}),
            thing("storage.k8s.io/v1", "CSIStorageCapacity", app, storageClassName=app, capacity=capacity,
                  nodeTopology={"matchLabels": {ZONE: "two"}})]


def near(kind, app, key):
    return {
        kind: {
            "requiredDuringSchedulingIgnoredDuringExecution": [
                {"labelSelector": {"matchLabels": {"app": app}}, "topologyKey": key}
            ]
        }
    }


def spread(app, **more):
    rule = {
        "maxSkew": 1,
        "topologyKey": ZONE,
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": app}},
        **more,
    }
    return [tiny(app, on, topologySpreadConstraints=[rule]) for on in "ab"]


ONLY_ZONE_ONE = [{"matchLabelExpressions": [{"key": ZONE, "values": ["one"]}]}]

HARMLESS = {
    "a pod of a DaemonSet": [tiny("agent", owner="DaemonSet")],
    "a pod of a StatefulSet": [tiny("db", owner="StatefulSet")],
    "a budget with a disruption left": [tiny("spare"), tiny("spare", "b"), budget("spare", 1)],
    "a volume that both zones reach": with_volume("shared", ZONE, "one two"),
    "affinity to a pod elsewhere": [tiny("friend", affinity=near("podAffinity", "host", ZONE)), tiny("host", "b")],
    "spreading that honours taints": spread("polite", nodeTaintsPolicy="Honor"),
}

FATAL = {
    "a selector for this node": [tiny("picky", nodeSelector={HOST: "a"})],
    "anti-affinity to the other zone": [tiny("shy", on, affinity=near("podAntiAffinity", "shy", ZONE)) for on in "ab"],
    "a local volume": with_volume("local", HOST, "a"),
    "a volume of this zone": with_volume("zonal", ZONE, "one"),
    "an ephemeral volume of a class for this zone": with_volume(
        "bound", ZONE, "one", ephemeral=True, allowedTopologies=ONLY_ZONE_ONE
    ),
    "an ephemeral volume that fits on no other disk": with_capacity("full", "1Gi"),
    "a pod without a controller": [tiny("bare", owner="")],
}

# The reason, who keeps the node, and the inputs.
DIFFERENCES = [
    (
        "a lost node is not asked for evictions",
        {DRAIN, *AUTOSCALER},
        {
            "a budget that is used up": [tiny("tight"), budget("tight", 0)],
            "a budget whose status is out of date": [
                tiny("stale"),
                tiny("stale", "b"),
                budget("stale", 1, generation=2),
            ],
            "two budgets": [tiny("twice"), budget("twice", 1), budget("twice", 1, "again")],
            "an emptyDir": [tiny("scratch", volumes=[{"name": "tmp", "emptyDir": {}}])],
        },
    ),
    (
        "a cordoned or emptied node still counts for topology spread, a deleted one does not",
        {DRAIN, *AUTOSCALER},
        {"the last node of a zone": spread("even")},
    ),
    (
        "cluster-autoscaler tries the running pod with its volume; the replacement gets a new one",
        AUTOSCALER,
        {
            "an ephemeral volume on a local disk": with_volume("temp", HOST, "a", ephemeral=True),
            "the same, with capacity elsewhere": with_capacity("roomy", "2Gi"),
        },
    ),
    (
        "cluster-autoscaler has rules of its own",
        AUTOSCALER,
        {
            "a node above the threshold": [tiny("large", more={"memory": "9Gi"})],
            "safe-to-evict: false": [tiny("dear", notes={CA + "safe-to-evict": "false"})],
            "a hostPath": [tiny("logs", volumes=[{"name": "logs", "hostPath": {"path": "/var/log"}}])],
            "a budget that spares a pod that is not Ready": [
                tiny("sick", ready="False"),
                budget("sick", 0, unhealthyPodEvictionPolicy="AlwaysAllow"),
            ],
        },
    ),
    (
        "cluster-autoscaler gives up pods that are marked as dispensable",
        {DRAIN, LOSE},
        {
            "a bare pod with safe-to-evict": [tiny("once", owner="", notes={CA + "safe-to-evict": "true"})],
            "an expendable pod that fits nowhere": [tiny("filler", priority=-11, nodeSelector={HOST: "a"})],
        },
    ),
    (
        "kubectl drain does not read safe-to-evict",
        {DRAIN},
        {
            "an emptyDir with safe-to-evict": [
                tiny("cache", notes={CA + "safe-to-evict": "true"}, volumes=[{"name": "tmp", "emptyDir": {}}])
            ]
        },
    ),
]

CASES = {name: (keep, items) for _, keep, cases in [("", set(), HARMLESS), ("", set(COMMANDS), FATAL), *DIFFERENCES]
         for name, items in cases.items()}


class Agreement(unittest.TestCase):
    def test_each_case_alone(self):
        for name, (keep, items) in CASES.items():
            with self.subTest(name):
                self.assertEqual(keepers(cluster(2, 2) + items), keep)

    def test_seeded_clusters(self):
        for seed in range(60):
            draw = random.Random(seed)
            names = draw.sample(sorted(HARMLESS), draw.randint(0, 2)) + draw.sample(
                sorted(CASES.keys() - HARMLESS.keys()), seed % 3
            )
            free = [draw.randint(0, 2) for _ in range(draw.randint(1, 3))]
            plain = draw.randint(1, min(3, sum(free) + 1))
            items = [pod(f"web-{i}", "a", cpu="500m") for i in range(plain)] + [
                item for name in names for item in CASES[name][1]
            ]
            draw.shuffle(items)
            keep = set().union(*(CASES[name][0] for name in names)) if plain <= sum(free) else set(COMMANDS)
            with self.subTest(seed=seed, names=names):
                self.assertEqual(keepers(cluster(*free) + items), keep)

    def test_the_autoscaler_moves_the_larger_pod_first(self):
        items = cluster(2, 1) + [pod("small-1", "a", cpu="500m"), pod("large-1", "a", cpu="1")]
        self.assertTrue(ask(items, "explain", "node/a")["removable"])
        outcome = ask(items, "simulate", "--duration=15m", "--rollout-interval=0", "--orders=11")["outcome"]
        self.assertEqual(outcome["lowest"]["evictions"], 2)

    def test_the_autoscaler_counts_the_room_of_an_expendable_pod_as_free(self):
        items = cluster(1) + [pod("web-1", "a", cpu="500m"), pod("filler-1", "b", cpu="500m", priority=-11)]
        self.assertEqual(keepers(items), {DRAIN, LOSE})

    def test_an_ephemeral_volume_holds_the_autoscaler_after_a_rollout_too(self):
        nodes = [node("a", {ZONE: "one"}), node("b", {ZONE: "two"})]
        for key, value, left in (HOST, "a", 2), (ZONE, "one", 2), (ZONE, "one two", 1):
            pods = [*with_volume("temp", key, value, ephemeral=True), tiny("picky", "b", nodeSelector={HOST: "b"})]
            pods[0]["spec"]["affinity"] = {
                "nodeAffinity": {
                    "preferredDuringSchedulingIgnoredDuringExecution": [
                        {
                            "weight": 100,
                            "preference": {"matchExpressions": [{"key": HOST, "operator": "In", "values": ["a"]}]},
                        }
                    ]
                }
            }
            outcome = ask(
                nodes + pods, "simulate", "--rollouts=1", "--duration=1h", "--rollout-interval=0", "--orders=3"
            )["outcome"]
            self.assertEqual((outcome["lowest"]["nodes"], outcome["highest"]["nodes"]), (left, left), value)

    def test_commands_give_a_workload_one_name(self):
        items = cluster(1) + [
            owned(tiny("report", notes={CA + "safe-to-evict": "false"}), "Job", "report-29000000", "batch/v1")
        ]
        for words in ["drain"], ["simulate", "--remove-nodes=a", "--orders=1"]:
            self.assertIn("team/cronjob/report", json.dumps(ask(items, *words)))
