# SPDX-License-Identifier: Apache-2.0
"""What `suggest` gains on fixed nodes, and which part of a saving lasts."""
import copy
import json
import re

import pytest
from launcher import ROOT
from seeded_clusters import GPU, GROUP, deployment, node_pool, pool_node, system_pod
from small_cluster import NOW, document, meta, node, owned, pod, run, said

SUGGEST = ("suggest", "--no-files", "--assume-complete")


def gpus(count):
    return {"more": {GPU: count}, "limits": {GPU: count}}


def waiting_job(**spec):
    return owned(pod("train-1", restartPolicy="Never", **spec), "Job", "train", "batch/v1")


def crowded_gpu_node():
    """Ordinary pods hold the cpu that the Job needs beside its GPUs."""
    return [node("g", has={"cpu": "32", "memory": "256Gi", GPU: 4}), node("a"), node("b"), node("c"),
            *deployment("web", "gggg"), waiting_job(cpu="32", **gpus(4))]


def option(answer, name):
    return next(each for each in answer["options"] if each["name"] == name)


def recommended(answer):
    return next(each for each in answer["options"] if each["recommended"])


def test_a_waiting_job_gets_advice_although_money_is_in_doubt():
    items = [*(node(name, has={"cpu": "32", "memory": "64Gi", GPU: 8}) for name in "abcd"),
             *deployment("serve", "aabbccdd", **gpus(1)), waiting_job(cpu="8", **gpus(8))]
    answer = document(items, *SUGGEST, "--fixed-nodes")
    assert (answer["options"][0]["pendingPods"], recommended(answer)["pendingPods"]) == (1, 0)
    assert "ending pods go from 1 to 0" in said(items, *SUGGEST, "--fixed-nodes")
    names = {each["configuration"] for each in answer["options"]} - {None}
    assert "balance-gpus" in names
    assert run(items, "compare", "default", *names).returncode == 0


def test_the_taint_does_what_it_promises():
    items, flags = crowded_gpu_node(), ("--fixed-nodes", "--target", "eks")
    taint = option(document(items, *SUGGEST, *flags), "taint GPU nodes")
    assert (taint["pendingPods"], taint["taintedNodes"]) == (0, ["g"])
    assert "stays Pending unless it tolerates the taint" in json.dumps(taint["risks"])

    def pending():
        return document(items, "simulate", "--rollouts", "1", "--assume-complete")["then"]["podsWaiting"]
    assert pending() == 1
    steps = said(items, *SUGGEST, *flags, "-o", "wide").replace("\\ ", "")
    key, value, effect = re.search(r"taint nodes g (\S+)=(\S+):(\w+)", steps).groups()
    items[0]["spec"]["taints"] = [{"key": key, "value": value, "effect": effect}]
    assert pending() == 1
    items[-1]["spec"]["tolerations"] = json.loads(re.search(r"pod/train-1 .*?-p '(.*?)'", steps)[1])[0]["value"]
    assert pending() == 0


def test_a_history_is_replayed_on_fixed_nodes():
    jobs = "name,start,duration,cpu,memory,gpu\n" + "".join(
        f"small{i},2026-11-30T05:0{i}:10Z,5h,1,1Gi,1\n" for i in range(4)) + "big,2026-11-30T05:30:10Z,1h,1,1Gi,8\n"
    items = [node(name, has={"cpu": "32", GPU: 8}) for name in "ab"]
    answer = document(items, *SUGGEST, "--fixed-nodes", "--trace", "jobs", jobs=jobs)
    assert {each["nodes"] for each in answer["options"]} == {2}
    assert re.search(r"wait go from 27\d to 0", answer["verdict"])


def test_karpenter_may_ignore_preferences():
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}
    apart = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "podAffinityTerm": term}]}
    items = [node_pool(), *map(pool_node, "abcdef"), *deployment("web", "abcdef", affinity={"podAntiAffinity": apart})]
    chosen = recommended(document(items, *SUGGEST))
    assert chosen["preferencePolicy"] == "Ignore"
    assert "may share a node" in json.dumps(chosen["risks"])
    again = document(items, *SUGGEST, "--autoscaler-flag", "preference-policy=Ignore")
    assert again["options"][0]["nodes"] == chosen["nodes"] < 4


def test_change_nothing_names_the_nodes_that_drain_frees():
    items = [*map(node, "abcd"), *(each for on in "abcd" for each in deployment(f"w{on}", on, cpu="500m"))]
    for each in items:
        if each["kind"] == "Deployment":
            each["spec"]["strategy"] = {"type": "Recreate"}
    answer = document(items, *SUGGEST, "--fixed-nodes")
    listed = said(items, "drain", "-o", "name", "--assume-complete").replace("node/", "").split()
    assert answer["drainableNodes"] == listed
    assert re.match("Change nothing.*can free 3 of 4 nodes", said(items, *SUGGEST, "--fixed-nodes"))


def loose_cluster(*days):
    """Each node is just too full to go. Each Deployment has a ReplicaSet from each of these days of November."""
    items = [node(f"n{i}", {GROUP: "web"}, {"cpu": "8"}) for i in range(12)]
    for i in range(18):
        top, replicas, *pods = deployment(f"w{i}", [f"n{(4 * i + k) % 12}" for k in range(4)], cpu="750m")
        items += [top, meta(replicas, creationTimestamp=NOW), *pods]
        for day in days:
            created = f"2026-11-{day}T12:00:00Z"
            items.append(meta(copy.deepcopy(replicas), name=f"w{i}-{day}", creationTimestamp=created))
            items[-1]["spec"]["replicas"] = 0
    return [*items, system_pod("cluster-autoscaler", "n0")]


def test_the_money_is_that_of_the_lasting_saving_and_needs_rollouts():
    items, flags = loose_cluster(), ("--keep-threshold", "--price-label", "price")
    for each in items[:12]:
        each["metadata"]["labels"]["price"] = "1"
    chosen = recommended(document(items, *SUGGEST, *flags))
    first, lasting = chosen["saving"], chosen["lastingSaving"]
    assert first != lasting
    text = said(items, *SUGGEST, *flags)
    assert f"saves about {lasting['percent']:.0f}% ({lasting['monthlyPrice']} a month)" in text
    assert f"{first['percent']:.0f}% in the first 7 days" in text
    assert "every 2 days, which is a guess (--rollout-interval). Without rollouts it is 0%." in text


def test_the_risks_are_those_of_the_whole_forecast():
    items = json.loads((ROOT / "configs/examples/shop/cluster.json").read_text())["items"]
    risks = json.dumps(document(items, *SUGGEST)["risks"])
    assert "find no node at first" in risks
    assert "come to share one node" in risks
    assert "cluster-autoscaler" not in risks  # It runs on the control plane, so nothing evicts it.


@pytest.mark.parametrize(("days", "interval"), [((), 2), (("01", "11"), 10), (("19", "22", "26"), 3)])
def test_the_ages_of_replica_sets_give_the_rate_of_rollouts(days, interval):
    assert document(loose_cluster(*days), *SUGGEST, "--runs", "2")["rolloutIntervalSeconds"] == interval * 86400


def test_one_run_is_a_doubt():
    assert re.match("Not sure: .*run", said(loose_cluster(), *SUGGEST, "--runs", "1"))


@pytest.mark.parametrize("order", [("default", "pack-gpus"), ("pack-gpus", "default")])
def test_a_comparison_does_not_hide_that_both_leave_pods_pending(order):
    items = [*(node(name, has={"cpu": "32", "memory": "64Gi", GPU: 8}) for name in "abcd"),
             *(pod(f"serve{n}-1", "abcd"[n % 4], since="2026-11-01T12:00:00Z", **gpus(1)) for n in range(8)),
             *(pod(f"train{n}-1", cpu="8", **gpus(8)) for n in range(4))]
    assert re.search(r"default uses [^;.]* but leaves more Pending", said(items, "compare", *order))


def test_a_comparison_blames_no_configuration_for_a_pod_that_both_lose():
    items = [node("a", unschedulable=True), node("b"), pod("web-1", "a", nodeSelector={"kubernetes.io/hostname": "a"})]
    text = said(items, "compare", "default", "pack-nodes", "--assume-complete")
    assert text.count("but leaves pods Pending") == 2


def test_steps_that_are_in_doubt_are_not_recommended():
    text = said(loose_cluster(), *SUGGEST, "--runs", "1")
    assert "Only if the doubt does not apply, follow the steps" in text
