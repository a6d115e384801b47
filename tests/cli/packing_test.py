#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The policies pack pods with owners, keep their replicas apart, and need no editing for any kind of GPU."""
import collections
import unittest

from launcher import ROOT, main
from small_cluster import document, node, pod, resource_slice, run, said, scheduler_config, thing, workload

POLICIES = "pack-gpus", "pack-gpus-spread-cpu", "best-fit"
GPU, MIG, AMD, ZONE = "nvidia.com/gpu", "nvidia.com/mig-1g.10gb", "amd.com/gpu", "topology.kubernetes.io/zone"


def gpu_nodes(count, device=GPU, zones=0, prefix="g", cpu="96"):
    return [node(f"{prefix}{i}", {ZONE: f"z{i % zones}"} if zones else {}, {"cpu": cpu, "memory": "768Gi", device: "8"}) for i in range(count)]


def replicas(app, count, on=(), device=None, amount="1", **spec):
    owner = workload(app, count, "ReplicaSet")
    owner["metadata"]["name"] += "-5c8d7"
    if device:
        spec |= {"more": {device: amount, **spec.get("more", {})}, "limits": {device: amount}}
    return [owner, *(pod(f"{app}-{i}", on[i] if i < len(on) else "", **spec) for i in range(count))]


def placed(items, config, **files):
    """Counts the pods that were Pending, by workload and node."""
    counts = collections.defaultdict(collections.Counter)
    for each in document(items, "simulate", "-c", config, "--assume-complete", **files)["pods"]:
        counts[each["pod"].split("/")[1].split("-")[0]][each["node"]] += 1
    return counts


def stock(resources, disabled=(), **plugins):
    plugins["NodeResourcesFit"] = {"scoringStrategy": {"type": "MostAllocated", "resources": [{"name": name, "weight": 8} for name in resources]}}
    profile = {"plugins": {"score": {"disabled": [{"name": name} for name in disabled]}},
               "pluginConfig": [{"name": name, "args": args} for name, args in plugins.items()]}
    return scheduler_config(percentageOfNodesToScore=100, clientConnection={"kubeconfig": "scheduler.conf"}, profiles=[profile], indent=1)


class Policies(unittest.TestCase):
    def test_each_kind_of_gpu_is_packed_beside_the_others(self):
        kinds = {"a": GPU, "b": MIG, "c": AMD, "d": GPU + ".shared"}
        items = [each for app, device in kinds.items() for each in gpu_nodes(8, device, prefix=app) + replicas(app, 8, device=device)]
        for policy in POLICIES:
            self.assertEqual([list(nodes.values()) for nodes in placed(items, policy).values()], [[4, 4]] * 4, policy)
        self.assertEqual(len(placed(items, "pack-gpus-0.2")["a"]), 8)

    def test_claimed_gpus_are_packed(self):
        api = "resource.k8s.io/v1"
        for driver in "gpu.nvidia.com", "mig.nvidia.com", "gpu.amd.com":
            claim = {"spec": {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": driver}}]}}}
            items = [thing(api, "DeviceClass", driver, spec={}), thing(api, "ResourceClaimTemplate", "gpu", spec=claim)]
            for i, devices in enumerate((8, 4, 8, 4, 8)):
                items += [node(f"n{i}"), resource_slice(f"n{i}", driver, f"n{i}", [{"name": f"gpu-{k}"} for k in range(devices)])]
            items += replicas("a", 8, cpu="100m", resourceClaims=[{"name": "gpu", "resourceClaimTemplateName": "gpu"}])
            for policy in POLICIES:
                self.assertEqual(placed(items, policy)["a"], {"n1": 4, "n3": 4}, (driver, policy))

    def test_other_pods_stay_off_small_gpu_nodes(self):
        items = gpu_nodes(2, MIG, prefix="m", cpu="8") + gpu_nodes(2, AMD, cpu="8") + [node(name, has={"cpu": "64"}) for name in "xy"]
        for policy in POLICIES:
            self.assertEqual(set(placed(items + replicas("a", 12, cpu="4"), policy)["a"]), {"x", "y"}, policy)

    def test_pods_with_much_memory_are_packed(self):
        items = gpu_nodes(8) + replicas("a", 8, device=GPU, cpu="4", more={"memory": "180Gi"}, owner="Job")[1:]
        for policy in POLICIES:
            self.assertEqual(len(placed(items, policy)["a"]), 2, policy)

    def test_the_limit_beats_a_full_node_with_the_image_and_leaves_no_pod_pending(self):
        nodes = gpu_nodes(4, zones=2)
        for each in nodes[::2]:
            each["status"]["images"] = [{"names": ["app:1"], "sizeBytes": 20 << 30}]
        pods = replicas("a", 2, ["g0"], GPU) + replicas("b", 2, ["g0", "g2"], GPU, "6")
        for policy in POLICIES:
            self.assertLessEqual(set(placed(nodes + pods, policy)["a"]), {"g1", "g3"}, policy)
            self.assertEqual(placed(nodes[::2] + pods, policy)["a"], {"g2": 1}, policy)
            self.assertEqual(placed(nodes[:1] + replicas("a", 4, device=GPU), policy)["a"], {"g0": 4}, policy)

    def test_what_pods_and_nodes_prefer_comes_first(self):
        prefers = "preferredDuringSchedulingIgnoredDuringExecution"
        zone = {"nodeAffinity": {prefers: [{"weight": 1, "preference": {"matchExpressions": [{"key": ZONE, "operator": "In", "values": ["z1"]}]}}]}}
        term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "a"}}}
        nodes = gpu_nodes(8, zones=2) + replicas("b", 1, ["g0"], GPU, "6")
        tainted = gpu_nodes(2) + replicas("b", 1, ["g0"], GPU, "6")
        tainted[0]["spec"]["taints"] = [{"key": "leaving", "effect": "PreferNoSchedule"}]
        for policy in POLICIES:
            in_zone = placed(nodes + replicas("a", 4, device=GPU, affinity=zone), policy)["a"]
            self.assertEqual([(int(name[1]) % 2, count) for name, count in in_zone.items()], [(1, 2), (1, 2)], policy)
            for spec in ({"affinity": {"podAntiAffinity": {prefers: [{"weight": 1, "podAffinityTerm": term}]}}},
                         {"topologySpreadConstraints": [{"maxSkew": 3, "whenUnsatisfiable": "ScheduleAnyway", **term}]}):
                self.assertEqual(len(placed(nodes + replicas("a", 8, device=GPU, **spec), policy)["a"]), 8, policy)
            self.assertEqual(placed(tainted + replicas("a", 2, device=GPU), policy)["a"], {"g1": 2}, policy)

    def test_the_zone_limit_counts_before_scarce_gpus_until_it_is_removed(self):
        items = gpu_nodes(1, zones=1) + [node(name, {ZONE: "z1"}) for name in "xy"] + replicas("a", 2) + replicas("b", 1, device=GPU)
        self.assertIn('all untainted nodes in the zone "z0" have nvidia.com/gpu', said(items, "validate", "--strict", "pack-gpus"))
        self.assertNotIn("packing-crowds-out", said([*items, node("w", {ZONE: "z0"})], "validate", "pack-gpus"))
        self.assertIn("g0", placed(items, "pack-gpus")["a"])
        lines = (ROOT / "configs/policies/pack-gpus.yaml").read_text().splitlines(keepends=True)
        self.assertEqual(set(placed(items, "c", c="".join(line for line in lines if ZONE not in line))["a"]), {"x", "y"})

    def test_validate_counts_pods_and_not_their_templates(self):
        items = gpu_nodes(1) + replicas("a", 3, device=GPU) + [workload("b", more={GPU: "1"}, limits={GPU: "1"})]
        self.assertIn("3 pods request", said(items, "validate", "c", c="scoringStrategy: {type: MostAllocated}"))

    def test_explain_shows_the_limit(self):
        items, words = gpu_nodes(2) + replicas("a", 2, ["g0"], GPU), ("explain", "team/a-1", "-c", "pack-gpus")
        self.assertIn("g0 is the best node, but it exceeds replicaLimits. g0 would have 2 of the workload's 2 replicas", said(items, *words))
        self.assertIn("The largest nodes have 96 cpu, 768Gi memory, 8 nvidia.com/gpu.", said(items, *words, "-o", "wide"))
        self.assertEqual(document(items, *words)["nodes"][1]["replicaLimits"][0],
                         {"topologyKey": "kubernetes.io/hostname", "replicas": 2, "replicasInDomain": 2, "maxReplicasInDomain": 1})

    def test_validate_accepts_absent_gpus_but_no_bad_limit(self):
        for policy in POLICIES:
            text = (ROOT / f"configs/policies/{policy}.yaml").read_text()
            self.assertEqual(run([node("a")], "validate", "--strict", "c", c=text).returncode, 0, policy)
        line = text[:text.index("maxPercent")].count("\n") + 1
        refused = run([node("a")], "validate", "c", c=text.replace("maxPercent: 50", "maxPercent: 150", 1))
        self.assertRegex(refused.stdout, rf"c:{line}:\d+: error: \S+replicaLimits\[0\].maxPercent: must be between 1 and 100")

    def test_parts_of_the_former_policy_merge_under_both_names(self):
        items, words = gpu_nodes(8) + replicas("a", 8, device=GPU), ("compare", "--runs", "2", "default")
        former = {"pack-gpus": (ROOT / "tests/cli/data/released/stored-ae20b9c6/pack-gpus.yaml").read_text()}
        part = run(items, *words, "pack-gpus", "--shard", "0/2", **former).stdout
        for name in "pack-gpus", "pack-gpus-0.2":
            self.assertEqual(said(items, *words, name, "--merge", "part", part=part), said(items, *words, "pack-gpus-0.2"))
        part = run(items, *words, "pack-gpus", "--shard", "0/2").stdout
        self.assertIn("another comparison", run(items, *words, "pack-gpus-0.2", "--merge", "part", part=part).stderr)


class Stock(unittest.TestCase):
    def test_the_advice_against_being_outvoted_packs(self):
        items = gpu_nodes(4) + replicas("a", 8, cpu="2")
        self.assertIn("disable NodeResourcesBalancedAllocation, ImageLocality under score, and give PodTopologySpread defaultingType: List",
                      said(items, "validate", "c", c=stock(["cpu", "memory"])))
        advised = stock(["cpu", "memory"], ["NodeResourcesBalancedAllocation", "ImageLocality"], PodTopologySpread={"defaultingType": "List"})
        self.assertNotIn("packing-outvoted", said(items, "validate", "c", c=advised))
        self.assertEqual(len(placed(items, "c", c=advised)["a"]), 1)

    def test_best_fit_and_lists_of_gpus_are_outvoted_without_failing_a_gate(self):
        for text in stock([GPU]), (ROOT / "configs/policies/pack-gpus-0.2.yaml").read_text():
            self.assertRegex(said(gpu_nodes(2), "validate", "--strict", "c", c=text), r"note: [^ ]+ \w+ packs with weight 1.*packing-outvoted")

    def test_suggest_spreads_over_zones_only_where_there_are_several(self):
        for zones in 1, 2:
            items = [*gpu_nodes(12, zones=zones), workload("a", 12, cpu="4"), *(pod(f"a-{i}", f"g{i}", cpu="4") for i in range(12))]
            suggested = run(items, "suggest", "--fixed-nodes", "--no-files", "--assume-complete").stdout
            self.assertEqual(suggested.startswith("Schedule with pack-in-zones"), zones == 2, suggested)

    def test_suggest_keeps_other_pods_off_gpu_nodes(self):
        nodes = [node(f"g{i}", {"accelerator": "a100"}, {"cpu": "16", GPU: "2"}) for i in range(3)]
        nodes += [node(f"c{i}", has={"cpu": "32"}) for i in range(3)]
        items = nodes + replicas("a", 15, ["c0", "c1", "c2"] * 4 + ["g0", "g1", "g2"], cpu="6") + replicas("b", 3, device=GPU, amount="2", cpu="14")
        suggested = run(items, "validate", "--suggest", "--target", "upstream-1.37", "--assume-complete").stdout
        self.assertRegex(suggested, r"balance-gpus .* suggested")
        self.assertRegex(suggested, r"key: accelerator\s+operator: DoesNotExist")
        self.assertEqual(run(items, "validate", "--strict", "c", c=suggested).returncode, 0)
        nodes = gpu_nodes(3) + replicas("b", 1, ["g0"], GPU, "5", cpu="60")
        term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "a"}}}
        apart = {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "podAffinityTerm": term}]}}
        self.assertEqual(len(placed(nodes + replicas("a", 3, device=GPU, affinity=apart), "c", c=suggested)["a"]), 3)
        nodes[0]["spec"]["taints"] = [{"key": "leaving", "effect": "PreferNoSchedule"}]
        self.assertNotIn("g0", placed(nodes + replicas("a", 1, device=GPU), "c", c=suggested)["a"])

    def test_suggest_keeps_every_device(self):
        items = gpu_nodes(6) + gpu_nodes(2, "a.io/npu", prefix="n") + replicas("a", 6, [f"g{i}" for i in range(6)], GPU)
        items += replicas("b", 1, ["n0"], "a.io/npu")
        for target in [], ["--target", "upstream-1.37"]:
            suggested = run(items, "validate", "--suggest", "c", "--assume-complete", *target, c=stock(["cpu", "b.io/fpga"])).stdout
            for device in GPU, "a.io/npu", "b.io/fpga":
                self.assertRegex(suggested, rf'name"?: "?{device}')


if __name__ == "__main__":
    main()
