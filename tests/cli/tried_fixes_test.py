# SPDX-License-Identifier: Apache-2.0
"""An answer offers only the remedies that help in the engine, and marks those that it cannot try."""

import re

import pytest
from small_cluster import (
    bound_claim,
    document,
    listing,
    meta,
    node,
    pdb,
    persistent_volume,
    pod,
    quota_of,
    run,
    said,
    thing,
    workload,
)

HOST, ZONE, UNTRIED = "kubernetes.io/hostname", "topology.kubernetes.io/zone", "(not tried)"
DATA = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
DISK = [bound_claim("data", "disk"), persistent_volume("disk", {ZONE: ["west"]})]
WEB = {"matchLabels": {"app": "web"}}


def apart(key):
    return {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
        {"labelSelector": WEB, "topologyKey": key}]}}


def told(items, *words):
    return " ".join(run(items, *words, "--assume-complete").stdout.split())


def changes(items):
    return [each for fix in document(items, "explain").get("fixes", []) for each in fix["changes"]]


def test_a_new_zone_is_no_fix_for_a_pod_with_a_zonal_volume():
    items = [node(name, {ZONE: "west"}) for name in "ab"] + [*DISK, pod("web-1", "a")]
    free, held = pod("web-2", affinity=apart(ZONE)), pod("web-2", affinity=apart(ZONE), volumes=DATA)
    assert changes([*items, free]) == [f"Add a node with another {ZONE}, or make the podAntiAffinity preferred."]
    assert changes([*items, held]) == ["Make the podAntiAffinity preferred."]
    for each, place in (free, "c"), (held, None):
        assert UNTRIED not in told([*items, each], "explain")
        assert document([*items, each, node("c", {ZONE: "east"})], "explain")["node"] == place


def test_running_pods_keep_their_anti_affinity():
    items = [node("a"), pod("web-1", "a", affinity=apart(HOST))]
    assert "preferred and replace the running pods" in changes([*items, pod("web-2", affinity=apart(HOST))])[0]
    assert document([*items, pod("web-2")], "explain")["node"] is None


@pytest.mark.parametrize(("owner", "helps"), [("ReplicaSet", True), ("DaemonSet", False)])
def test_a_new_node_gets_the_pods_of_daemon_sets(owner, helps):
    text = told([node("a"), pod("agent-1", "a", owner, cpu="4"), pod("web-1")], "explain")
    assert ("or add a node." in text) == helps


@pytest.mark.parametrize(("cores", "helps"), [("4", True), ("1", False)])
def test_room_can_be_made_only_on_nodes_that_are_large_enough(cores, helps):
    spread = [{"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": WEB}]
    items = [node("a", {ZONE: "east"}), node("b", {ZONE: "west"}, {"cpu": cores}), pod("web-1", "a"),
             pod("full-1", "b", cpu=cores), pod("web-2", cpu="2", topologySpreadConstraints=spread)]
    [advice] = [each for each in changes(items) if "maxSkew" in each]
    assert (f"Make room in {ZONE}=west" in advice) == helps


@pytest.mark.parametrize("used", ["1", "4"])
def test_a_simulation_names_the_cause_behind_the_first(used):
    items = [node("a", taints=[{"key": "team", "effect": "NoSchedule"}]), pod("old-1", "a", cpu=used), pod("web-1")]
    text = said(items, "simulate")
    assert "Tolerate the taint team" in text
    assert UNTRIED not in text
    assert ("team and make room on the nodes" in text) == (used == "4")


def test_a_simulation_names_every_step():
    gpus = {"nvidia.com/gpu": "2"}
    tainted = node("a", has={"nvidia.com/gpu": "1"}, taints=[{"key": "team", "effect": "NoSchedule"}])
    text = said([tainted, node("b"), pod("web-1", more=gpus, limits=gpus)], "simulate")
    assert "Request less nvidia.com/gpu and tolerate the taint team." in text


def test_a_toleration_hides_no_other_fix():
    spread = [{"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": WEB}]
    items = [node("a", {ZONE: "east"}), node("b", {ZONE: "west"}, taints=[{"key": "team", "effect": "NoSchedule"}]),
             pod("web-1", "a"), pod("web-2", topologySpreadConstraints=spread)]
    for words in (), ("--node", "a"):
        assert "nodeTaintsPolicy: Honor" in told(items, "explain", *words)


def test_capacity_tries_a_new_node():
    items = [node("a"), pod("agent-1", "a", "DaemonSet"), pod("web-1", "a")]
    assert "One more node like a would make room for 3 more pods." in said(items, "capacity", "--cpu", "1")
    with_gpus = node("g", has={"cpu": "64", "nvidia.com/gpu": "8"})
    assert "One more node like a " in said([with_gpus, *items], "capacity", "--cpu", "1")
    added = [node("b"), pod("agent-2", "b", "DaemonSet")]
    assert [document(each, "capacity", "--cpu", "1")["pods"] for each in (items, items + added)] == [2, 5]


def test_the_autoscaler_is_asked_again():
    kept = meta(pod("web-1", "a", cpu="3"), annotations={"cluster-autoscaler.kubernetes.io/safe-to-evict": "false"})
    text = told([node("a"), node("b"), kept], "explain", "node/a")
    assert "threshold to 0.76" in text
    assert "Remove the annotation" in text
    assert UNTRIED not in text
    assert document([node("a"), node("b"), pod("web-1", "a", cpu="3")], "explain", "node/a",
                    "--autoscaler-flag", "scale-down-utilization-threshold=0.76")["removable"]


@pytest.mark.parametrize("ready", [1, 2])
def test_a_relaxed_budget_needs_ready_pods(ready):
    budget = pdb("web", 0, {"currentHealthy": ready, "desiredHealthy": 2, "expectedPods": 2}, minAvailable=2)
    items = [node("a"), node("b"), pod("web-1", "a"), pod("web-2", "b", ready=str(ready == 2)), budget]
    assert ("All of its pods must also be Ready." in told(items, "drain", "a")) == (ready == 1)


@pytest.mark.parametrize("has_place", [True, False])
def test_drain_looks_behind_a_budget(has_place):
    budget = pdb("web", 0, {"currentHealthy": 1, "desiredHealthy": 1, "expectedPods": 1}, minAvailable=1)
    items = [node("a", {"pool": "x"}), node("b", {"pool": "x" if has_place else "y"}), budget,
             pod("web-1", "a", nodeSelector={"pool": "x"})]
    assert ("no other node" not in told(items, "drain", "a")) == has_place
    assert (run(items, "drain", "a", "--disable-eviction", "--assume-complete").returncode == 0) == has_place


def test_drain_has_a_fix_for_each_blocker():
    budget = pdb("web", 0, {"currentHealthy": 1, "desiredHealthy": 1, "expectedPods": 1}, minAvailable=1)
    items = [node("a"), node("b"), budget, pod("web-1", "a", cpu="2")]
    assert "free 1 core more on b" in told([*items, pod("full-1", "b", cpu="3")], "drain", "a")
    freed = [*items, pod("full-1", "b", cpu="2")]
    assert run(freed, "drain", "a", "--disable-eviction", "--assume-complete").returncode == 0
    assert "--force deletes them" in told([node("a"), node("b"), pod("bare", "a", None)], "drain", "a")


def test_the_causes_in_json_have_only_the_advice_that_helps():
    items = [node(name, {ZONE: "west"}) for name in "ab"] + [*DISK, pod("web-1", "a")]
    answer = document([*items, pod("web-2", affinity=apart(ZONE), volumes=DATA)], "explain")
    assert [each["change"] for each in answer["causes"]] == ["Make the podAntiAffinity preferred."]


@pytest.mark.parametrize(("key", "helps"), [("topology.topolvm.io/node", False), ("example.com/rack", True)])
def test_a_new_node_does_not_get_the_local_volume_of_its_model(key, helps):
    items = [node("a", {key: "a"}), bound_claim("data", "disk"), persistent_volume("disk", {key: ["a"]}),
             pod("full-1", "a", cpu="4"), pod("web-1", volumes=DATA)]
    assert ("One more node" in told(items, "capacity", "web-1")) == helps
    assert bool(document(items, "simulate", "--add-nodes", "auto")["outcome"]["addedNodes"]) == helps
    assert "--node-group" not in told(items, "simulate", "--add-nodes", "auto")


@pytest.mark.parametrize("words", [("drain", "a"), ("explain", "node/a")])
def test_a_node_that_stays_names_the_rule_that_decides(words):
    items = [node("a", {ZONE: "west"}), node("b", {ZONE: "east"}), *DISK]
    text = told([*items, pod("web-1", "a", volumes=DATA)], *words)
    assert "Without its node, no node can reach its volume in west." in text
    assert "Move the pod's data" in text
    text = told([*items, pod("web-1", "a", nodeSelector={ZONE: "west"})], *words)
    assert "its nodeSelector." in text
    assert UNTRIED not in text


def test_added_nodes_that_help_only_some_pods_say_so():
    items = [node("a"), pod("full-1", "a", cpu="4"), pod("web-1"), pod("big-1", cpu="9"),
             pod("odd-1", nodeSelector={"pool": "none"})]
    text = told(items, "simulate", "--add-nodes", "auto")
    assert "Why 2 pods would still have no node." in text
    assert "big: Request less cpu." in text


def test_a_drain_names_the_zone_and_the_labels_that_a_pod_needs():
    items = [node("a", {ZONE: "west", "disk": "ssd"}), node("b", {ZONE: "west"}, {"cpu": "1"}), node("c"), *DISK]
    assert "its volume in west allows" in told([*items, pod("web-1", "a", cpu="2", volumes=DATA)], "drain", "a")
    assert "the label disk=ssd" in told([*items, pod("web-1", "a", nodeSelector={"disk": "ssd"})], "drain", "a")
    terms = {"nodeSelectorTerms": [{"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]}]}
    affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}
    assert "every node (disk=ssd)" in told([*items, pod("web-1", "a", affinity=affinity)], "drain", "a")


def test_a_missing_claim_has_a_next_step():
    assert "Fix Check claimName" in told([node("a"), bound_claim("other", "disk"), DISK[1], pod("web-1", volumes=DATA)],
                                         "explain")


def test_the_annotation_of_a_bare_pod_comes_with_its_price():
    text = told([node("a"), node("b"), pod("bare", "a", None)], "explain", "node/a")
    assert "With the annotation, the pod is deleted for good." in text


def update_under_quota(hard, cores="16"):
    items = [node("a", has={"cpu": cores}), workload("web", 3), *(pod(f"web-{i}", "a") for i in range(3)),
             quota_of("compute", hard)]
    done = run(items, "simulate", "--manifests", "new", "--assume-complete",
               new=listing([workload("web", 3, cpu="2", more={"memory": "2Gi"})]))
    return " ".join(done.stdout.split())


def test_a_raised_quota_lets_the_whole_update_finish():
    text = update_under_quota({"requests.cpu": "4", "requests.memory": "6Gi"})
    assert ("Raise requests.cpu of ResourceQuota compute to at least 7 and requests.memory of ResourceQuota compute"
            " to at least 7Gi, or") in text
    assert UNTRIED not in text
    assert "finishes" in update_under_quota({"requests.cpu": "7", "requests.memory": "7Gi"})
    assert "stalls at 2 of 3" in update_under_quota({"requests.cpu": "6", "requests.memory": "7Gi"})


def test_a_raised_quota_is_enough_for_all_updates_that_share_it():
    def simulate(cores):
        items = [node("a", has={"cpu": "32"}), quota_of("compute", {"requests.cpu": cores})]
        items += [each for name in names for each in (workload(name, 3), *(pod(f"{name}-{i}", "a") for i in range(3)))]
        return said(items, "simulate", "--manifests", "new", "--assume-complete",
                    new=listing([workload(name, 3, cpu="2") for name in names]))

    names = "api", "web"
    assert set(re.findall(r"compute to at least (\w+)", simulate("6"))) == {"14"}
    assert "stall" not in simulate("14")


def test_a_raised_quota_names_the_cause_behind_it():
    assert "That is not enough: no node has 2 cores free." in update_under_quota({"requests.cpu": "4"}, cores="4")


@pytest.mark.parametrize(("cores", "may_return"), [("1", True), ("3", False)])
def test_a_move_needs_a_cordon_if_the_pod_can_return(cores, may_return):
    items = [node("a"), node("b", has={"cpu": "3"}), pod("web-1", "a", cpu=cores), pod("big-1", cpu="4")]
    text = told(items, "explain")
    assert "moved from there to b." in text
    assert ("Cordon the first node during the move." in text) == may_return


def test_a_missing_storage_class_has_a_next_step():
    claim = thing("v1", "PersistentVolumeClaim", "data", spec={"storageClassName": "gp2"})
    gp3 = thing("storage.k8s.io/v1", "StorageClass", "gp3", provisioner="ebs.csi.aws.com")
    text = told([node("a"), claim, gp3, DISK[1], pod("web-1", volumes=DATA)], "explain")
    assert "there is no StorageClass gp2. Fix Create that StorageClass" in text


def test_the_nodes_that_the_cause_is_about_come_first():
    port = {"containers": [{"name": "main", "ports": [{"containerPort": 443, "hostPort": 443}]}]}
    edge = [pod(f"edge-{i}", on, nodeSelector={"pool": "edge"}) for i, on in enumerate(["edge", ""])]
    for each in edge:
        each["spec"] |= port
    text = told([node("a"), node("b"), node("edge", {"pool": "edge"}), *edge], "explain")
    assert "Fix 1. Use another hostPort" in text
    assert "FOR EXAMPLE 1 node(s) didn't have free ports" in text


def test_the_name_of_a_node_in_place_of_a_pod_gets_the_command():
    assert "tightfit explain node/a" in run([node("a"), pod("web-1", "a")], "explain", "a").stderr
