# SPDX-License-Identifier: Apache-2.0
"""No saving comes from nodes that cluster-autoscaler cannot remove, whatever the cloud calls their group."""
import json

import pytest
from seeded_clusters import GROUP, deployment, system_pod
from small_cluster import document, meta, node, pod, run, said

GKE = "https://www.googleapis.com/compute/v1/projects/p/zones/z/instanceGroups/gke-prod-eu-web-pool-{}-grp"
MACHINE_SET = {"cluster.x-k8s.io/owner-kind": "MachineSet", "cluster.x-k8s.io/owner-name": "web-pool-7xk2p"}


def cluster(labels, *flags, annotations=None):
    nodes = [meta(node(f"n{i}", labels), annotations=annotations or {}) for i in range(4)]
    return [*nodes, *deployment("web", ["n0", "n1"], cpu="100m"), system_pod("cluster-autoscaler", "n0", *flags)]


def hour(items, *flags):
    answer = document(items, "simulate", "--duration", "1h", "--runs", "1", "--assume-complete", *flags)
    doubts = [each["message"] for each in answer.get("caveatDetails", ()) if each["changesVerdict"]]
    return answer["then"]["nodes"], " ".join(doubts)


@pytest.mark.parametrize(("labels", "entries"), [
    ({"kops.k8s.io/instancegroup": "web-pool"}, ["3:9:web-pool.prod.example.com"]),
    ({GROUP: "spot"}, ["3:9:eks-spot-a2c1f0de-12ab-34cd-56ef-0123456789ab"]),
    ({"alpha.eksctl.io/nodegroup-name": "web-pool"}, ["3:9:eksctl-prod-eu-nodegroup-web-pool-NodeGroup-1X2Y3Z"]),
    ({"cloud.google.com/gke-nodepool": "web-pool"}, ["1:4:" + GKE.format("0a1b"), "2:4:" + GKE.format("2c3d")]),
    ({"agentpool": "web"}, ["3:9:aks-web-12345678-vmss"]),
    ({}, ["3:9:MachineDeployment/prod/web-pool"]),
])
def test_a_group_keeps_its_minimum(labels, entries):
    annotations = {} if labels else MACHINE_SET
    items = cluster(labels, *("--nodes=" + each for each in entries), annotations=annotations)
    assert hour(items) == (3, "")
    assert hour(json.loads(run(items, "snapshot", "--redact", "--assume-complete").stdout)["items"]) == (3, "")
    given = [f"--autoscaler-flag=nodes={each}" for each in entries]
    assert hour(cluster(labels, annotations=annotations), *given) == (3, "")


def test_a_name_that_matches_nothing_is_a_doubt_until_it_is_left_out():
    items = cluster({GROUP: "web"}, "--nodes=0:4:web-gpu")
    assert "matches no node: web-gpu" in hour(items)[1]
    for question in (["suggest", "--no-files"], ["explain", "node/n3"]):
        assert said(items, *question, "--assume-complete").startswith("Not sure: cluster-autoscaler's --nodes")
    assert hour(items, "--autoscaler-flag", "nodes=0:0:web-gpu") == (4, "")
    assert "no node is Karpenter's" in hour(cluster({}), "--autoscaler-flag", "preference-policy=Ignore")[1]


def test_nodes_of_no_named_group_stay_unless_groups_are_discovered():
    other = node("burst", {GROUP: "burst"})
    assert hour([*cluster({}, "--nodes=0:4:burst"), other]) == (4, "")
    assert hour([*cluster({}, "--nodes=0:4:burst", "--node-group-auto-discovery=asg:tag=x"), other])[0] == 1


def test_an_unhealthy_group_without_a_label_is_named():
    broken = [node(f"b{i}", has={"cpu": "8"}, ready="False") for i in range(4)]
    assert "adds no node to the group 8cpu-16gi" in hour([*cluster({}), *broken, node("x"), node("y")])[1]


@pytest.mark.parametrize("autoscaler", ["cluster-autoscaler", "karpenter"])
def test_no_node_comes_for_a_pod_that_passes_the_filters(autoscaler):
    invalid = {"weight": 1, "preference": {"matchExpressions": [{"key": "type", "operator": "In", "values": ["m5.*"]}]}}
    affinity = {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [invalid]}}
    items = [node("a"), node("b"), *deployment("web", "ab", cpu="3"), pod("typo", affinity=affinity)]
    answer = document(items, "simulate", "--duration", "10h", "--rollout-interval", "0", "--autoscaler", autoscaler)
    assert (answer["then"]["nodeHours"], answer["then"]["podsWaiting"]) == (20, 1)
