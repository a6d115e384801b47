# SPDX-License-Identifier: Apache-2.0
"""An answer names the cause that decides, and each fix is checked by carrying it out."""

import json
import re

import pytest
from small_cluster import (
    attached_volume,
    bound_claim,
    document,
    hpa,
    meta,
    node,
    persistent_volume,
    pod,
    pod_metrics,
    run,
    said,
    with_spec,
    workload,
)

GPU, ZONE = "nvidia.com/gpu", "topology.kubernetes.io/zone"
DATA = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
DISK = [bound_claim("data", "disk"), persistent_volume("disk", {ZONE: ["west"]})]


def explained(items, *words):
    return said(items, "explain", *words, "--assume-complete")


def test_a_volume_decides_although_cpu_fails_first():
    items = [node("a", {ZONE: "east"}), pod("full-1", "a", cpu="4"), *DISK, pod("db-0", volumes=DATA)]
    for text in explained(items), said(items, "simulate"):
        assert "no node can reach its volume in west" in text
    items += [node("b", {ZONE: "west"}), pod("full-2", "b", cpu="4"), node("c", {ZONE: "east"})]
    assert "no node that its volume in west allows has 1 core free" in explained(items)
    assert document([*items, node("d", {ZONE: "west"})], "explain")["node"] == "d"


def test_every_zone_has_a_row():
    items = [node(zone + "-1", {ZONE: zone}) for zone in ("east", "north", "west")]
    items += [*DISK, pod("db-0", "west-1", "StatefulSet", volumes=DATA), pod("web-1", "east-1")]
    text = said(items, "simulate", "--remove-nodes", "worst-zone")
    assert "1 of 3 zones cannot fail without a lasting outage: west. Why Without west, a pod of team/stateful" in text
    assert re.search(r"west 1 team/statefulset/db\S* 0 1 east 1 - 1 0 north 1 - 0 0", text)


def test_a_smaller_request_hides_no_move():
    items = [node("a"), node("b", has={"cpu": "1"}), pod("web-1", "a"), pod("big-1", cpu="3500m")]
    fixes = "1. It would go to a if team/web-1 moved .* to b. Cordon [^.]*. 2. .* requested cpu 3 "
    assert re.search(fixes, explained(items))
    with_spec(items[2], nodeName="b")
    assert document(items, "explain")["node"] == "a"


def test_the_pod_that_preemption_cannot_remove_is_named():
    items = [node("a"), pod("low-1", "a", cpu="3"), pod("big-1", cpu="4", priority=10), pod("high-1", "a", priority=10)]
    assert re.search("priority below 10.* if you stopped or moved team/high-1", explained(items))
    assert document(items[:-1], "explain")["preemption"]["node"] == "a"
    with_spec(items[2], preemptionPolicy="Never")
    assert "because its preemptionPolicy is Never" in explained(items[:-1])


def test_an_unmet_preference_is_explained():
    wish = {"weight": 1, "preference": {"matchExpressions": [{"key": "pay", "operator": "In", "values": ["full"]}]}}
    web = pod("web-1", affinity={"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [wish]}})
    items = [node("a", {"pay": "full"}), node("b"), web]
    assert "not met" not in explained(items)
    assert "pay=full is not met: no node that its node affinity allows has 1 core free" in explained(
        [*items, pod("big-1", "a", cpu="4")]
    )
    with_spec(web, nodeName="b")["status"] = {"phase": "Running"}
    assert "never moves a pod" in explained(items, "web-1")


def test_a_placeholder_keeps_a_pod_from_the_fuller_node():
    spare = pod("spare-1", "a", cpu="2", priority=-10, priorityClassName="placeholder")
    items = [node("a"), node("b"), pod("web-1", "a", cpu="2"), spare, pod("user-1")]
    assert "Placeholders such as team/spare-1 keep it from a" in explained(items, "-c", "pack-nodes")


def test_a_pod_with_a_node_waits_for_its_volume():
    new = pod("web-2", "b", volumes=DATA) | {"status": {"phase": "Pending"}}
    items = [node("a"), node("b"), pod("web-1", "a", volumes=DATA), new]
    assert "ReadWriteOnce, and is attached to a for team/web-1" in explained([*items, *attached_volume()])
    assert "attached" not in explained([*items, *attached_volume("ReadWriteMany")], "web-2")


def test_no_new_node_is_advised_for_the_port_of_a_daemon_set():
    pods = [pod("agent-1", "a", "DaemonSet"), pod("web-1")]
    for each in pods:
        each["spec"]["containers"][0]["ports"] = [{"containerPort": 80, "hostPort": 80}]
    assert "port 80 is taken by team/agent-1. Fix Use another hostPort, because" in explained([node("a"), *pods])


def test_an_affinity_looks_in_the_wrong_namespace():
    term = {"labelSelector": {"matchLabels": {"app": "db"}}, "topologyKey": "kubernetes.io/hostname"}
    web = pod("web-1", affinity={"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}})
    items = [node("a"), meta(pod("db-1", "a"), namespace="data"), web]
    assert "Add namespaces: [data] to the podAffinity term" in explained(items)
    term["namespaces"] = ["data"]
    assert document(items, "explain")["node"] == "a"


def test_scattered_gpus():
    def with_gpus(name, on, count):
        return pod(name, on, more={GPU: count}, limits={GPU: count})

    taints = [{"key": GPU, "effect": "NoSchedule"}]
    items = [node(name, has={GPU: "4"}) for name in "ab"]
    items += [with_gpus("x-1", "a", "1"), with_gpus("x-2", "b", "1"), with_gpus("train-1", "", "4")]
    assert re.search("scattered.*Packing keeps free GPUs together", explained(items))
    assert "Of 6 GPUs free, the Pending pods can use 0." in said(items, "nodes")
    for spec, usable in ({}, 8), ({"taints": [{"key": "team", "effect": "NoSchedule"}]}, 0):
        assert f"Pending pods can use {usable}." in said([*items, node("c", has={GPU: "8"}, **spec)], "nodes")
    assert "Free GPUs: 6." in said(items, "simulate", "-o", "html")
    assert document([*items, node("c", has={GPU: "8"}, taints=taints)], "capacity", "--gpu", "4")["pods"] == 2


def test_drain_tries_the_flag_that_it_names():
    scratch = [{"name": "tmp", "emptyDir": {}}]
    items = [node("a"), node("b"), pod("x-1", "a", volumes=scratch), pod("y-1", "b", volumes=scratch)]
    assert "With --delete-emptydir-data, 1 node could be drained." in said(items, "drain")
    assert "1 of 2 nodes could be drained" in said(items, "drain", "--delete-emptydir-data")


def test_drain_warns_of_a_quorum_and_of_pods_that_are_yet_to_come():
    items = [*map(node, "abc"), *(pod(f"db-{i}", on, "StatefulSet") for i, on in enumerate("abc"))]
    assert "the quorum may come to depend on one node: team/statefulset/db" in said(items, "drain", "a")
    assert "quorum" not in said([*items, node("d")], "drain", "a")
    stored = meta(workload("db-5c8d7", 3, "StatefulSet"), uid="db", creationTimestamp="2026-01-01T00:00:00Z")
    items = [*map(node, "abc"), stored, pod("db-0", "", "StatefulSet")]
    assert "may need a drained node: team/db-0" in run(items, "drain").stderr


def utilization(name, percent, member="target"):
    value = {"type": "Utilization", "averageUtilization": percent}
    return {"type": "Resource", "resource": {"name": name, member: value}}


def replicas(count):
    return [pod(f"web-{i}", "a", since="2026-01-01T00:00:00Z") for i in range(count)]


@pytest.mark.parametrize("percent", [0, 20, 54, 56, 150])
def test_the_status_gives_the_decision_of_the_metrics(percent):
    status = {"currentReplicas": 4, "currentMetrics": [utilization("cpu", percent, "current")]}
    scaler = hpa(maxReplicas=9, metrics=[utilization("cpu", 50)]) | {"status": status}
    items = [scaler, workload("web", 4), *replicas(4)]
    samples = [pod_metrics(f"web-{i}", "15s", main={"cpu": f"{percent * 10}m"}) for i in range(4)]
    answers = [document(each, "hpa", "explain") for each in ([*items, *samples], items, [scaler])]
    assert len({each["autoscalers"][0]["to"] for each in answers}) == 1
    assert ["status.currentMetrics" in json.dumps(each) for each in answers] == [False, True, True]


def test_a_surge_is_no_reason_for_another_request():
    def ask(count):
        samples = [pod_metrics(f"web-{i}", "15s", main={"memory": "512Mi"}) for i in range(count)]
        scaler = hpa(maxReplicas=9, metrics=[utilization("memory", 65)])
        return said([scaler, workload("web", 1), *replicas(count), *samples], "hpa", "explain")

    assert "With maxSurge: 0 in Deployment web, the same usage asks for 1." in ask(2)
    assert "raise resources" not in ask(2)
    assert "not scale" in ask(1)
