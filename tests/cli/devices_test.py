# SPDX-License-Identifier: Apache-2.0
"""Devices of Dynamic Resource Allocation in all commands. Usage: devices_test.py BIN"""
import json
import random
import shlex
import unittest

from input_fixture import InputCase, listed
from redaction_test import planted
from small_cluster import document, meta, node, pod, resource_slice, run, said, thing, with_spec, workload

API = "resource.k8s.io/v1"
GPU, RESOURCE = "gpu.nvidia.com", "nvidia.com/gpu"
WITH_TEMPLATE = {"resourceClaims": [{"name": "g", "resourceClaimTemplateName": "t"}]}


def cel(*expressions):
    return [{"cel": {"expression": each}} for each in expressions]


def gpu_class(**spec):
    return thing(API, "DeviceClass", GPU, spec={"selectors": cel(f"device.driver == '{GPU}'"), **spec})


def gpus(on, count, each=lambda i: {}, **spec):
    return with_spec(resource_slice(on, GPU, on, [{"name": f"g{i}", **each(i)} for i in range(count)]), **spec)


def wants(count=1, constraints=(), **exactly):
    return {"devices": {"requests": [{"name": "r", "exactly": {"deviceClassName": GPU, "count": count, **exactly}}],
                        "constraints": list(constraints)}}


def template(spec, name="t"):
    return thing(API, "ResourceClaimTemplate", name, spec={"spec": spec})


def claim(name, on="", devices=(), users=()):
    where = {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": [on]}]}]}
    results = [{"request": "r", "driver": GPU, "pool": on, "device": f"g{i}"} for i in devices]
    status = {"allocation": {"devices": {"results": results}, "nodeSelector": where},
              "reservedFor": [{"resource": "pods", "name": user} for user in users]}
    return thing(API, "ResourceClaim", name, spec=wants(len(devices) or 1), status=status if on else {})


def holder(name, on, devices):
    """A running pod, and the claim that was made for it."""
    running = pod(name, on, cpu="100m", **WITH_TEMPLATE)
    running["status"]["resourceClaimStatuses"] = [{"name": "g", "resourceClaimName": f"{name}-g"}]
    return [running, claim(f"{name}-g", on, devices, [name])]


def shared(value="40Gi", **policy):
    """For `each`. A request takes no cores unless it names them."""
    return lambda i: {
        "allowMultipleAllocations": True,
        "capacity": {
            "memory": {"value": value, **policy},
            "cores": {"value": "100", "requestPolicy": {"default": "0"}},
        },
    }


def wants_share(memory, count=1, **exactly):
    return wants(count, capacity={"requests": {"memory": memory}}, **exactly)


def share_holder(name, on, device, memory):
    running, held = holder(name, on, [device])
    running["spec"]["resourceClaims"] = [{"name": "g", "resourceClaimTemplateName": name}]
    held["spec"] = wants_share(memory)
    held["status"]["allocation"]["devices"]["results"][0].update(
        shareID=f"{name}-share", consumedCapacity={"memory": memory, "cores": "0"}
    )
    return [running, held, template(held["spec"], name)]


def sharer(name, on=""):
    return pod(name, on, resourceClaims=[{"name": "g", "resourceClaimName": "shared"}])


def cluster(spec, *more, a=2, b=2, each=lambda i: {}):
    """Nodes a and b have GPUs, c has none, and the pod new-1 waits with a claim from a template."""
    return [node("a"), node("b"), node("c"), gpu_class(), gpus("a", a, each), gpus("b", b, each), template(spec),
            pod("new-1", cpu="100m", **WITH_TEMPLATE), *more]


def causes(items):
    return {each["node"]: each["message"] for each in document(items, "explain", "new-1")["causes"]}


def drained(items):
    return run(items, "drain", "a", "--assume-complete").returncode == 0


class Explain(unittest.TestCase):
    def test_devices_in_use(self):
        holders = [each for i in range(7) for each in holder(f"train-{i}", "a", [i])]
        items = cluster(wants(2), *holders, a=8, b=0)
        self.assertEqual(causes(items), {"a": "8 match, 7 are in use by team/train-0 and 6 more, 2 are needed",
                                         "b": f"no device of class {GPU}"})
        self.assertIn(
            "kube-scheduler: 0/3 nodes are available: 3 cannot allocate all claims.", said(items, "explain", "new-1")
        )

    def test_other_causes(self):
        def each(i):
            return {"attributes": {"numa": {"int": i}}}

        rule = thing(
            API,
            "DeviceTaintRule",
            "repair",
            spec={"deviceSelector": {"device": "g0"}, "taint": {"key": "repair", "effect": "NoSchedule"}},
        )
        for spec, more, expected in (
            (wants(selectors=cel(f"device.attributes['{GPU}'].numa > 1")), [], f"2 of class {GPU}, but none matches"),
            (wants(2), [rule], "2 match, 1 has the taint repair, 2 are needed"),
            (wants(2, [{"matchAttribute": f"{GPU}/numa"}]), [], f"but not for all with the same {GPU}/numa"),
            (wants(selectors=cel(f"device.attributes['{GPU}'].none")), [], f"CEL runtime error on device {GPU}/a/g0"),
        ):
            self.assertIn(expected, causes(cluster(spec, *more, each=each))["a"])
        self.assertIsNotNone(
            document(cluster(wants(2, tolerations=[{"operator": "Exists"}]), rule), "explain", "new-1")["node"]
        )

    def test_missing_objects(self):
        self.assertIn(
            "request r: device class tpu does not exist",
            said(cluster(wants(deviceClassName="tpu")), "explain", "new-1"),
        )
        items = [*cluster(wants(deviceClassName="gpu.amd.com")), node("d", has={"amd.com/gpu": "1"})]
        self.assertRegex(
            said(items, "explain", "new-1"),
            f"ResourceClaimTemplate t asks for DeviceClass gpu.amd.com. The cluster has only {GPU}. "
            "No ResourceSlice is from a driver of that name. .* Or request amd.com/gpu",
        )
        items = cluster(wants(), claim("other"), sharer("use-1"))
        self.assertIn('could not find ResourceClaim "team/shared"', said(items, "explain", "use-1"))

    def test_an_attribute_that_no_device_has(self):
        items = cluster(wants(1, [{"matchAttribute": "k8s.io/pcieRoot"}]))
        self.assertEqual(causes(items)["a"], "no device for request r has the attribute k8s.io/pcieRoot")
        self.assertIn(f"Make driver {GPU} publish k8s.io/pcieRoot", said(items, "explain", "new-1"))

    def test_a_running_pod_could_have_its_own_devices(self):
        answer = document(cluster(wants(2), *holder("train-0", "a", [0, 1]), b=0), "explain", "train-0")
        self.assertEqual(answer["node"], "a")

    def test_an_allocated_claim_ties_its_pods(self):
        items = cluster(wants(), claim("shared", "b", [0], ["use-1"]), sharer("use-1", "b"), sharer("use-2"))
        answer = document(items, "explain", "use-2")
        self.assertEqual(answer["node"], "b")
        self.assertIn("claim shared is allocated for metadata.name=b", [each["message"] for each in answer["causes"]])

    def test_the_first_choice_scores(self):
        choices = [{"name": name, "deviceClassName": GPU, "count": count} for name, count in (("four", 4), ("one", 1))]
        items = cluster({"devices": {"requests": [{"name": "r", "firstAvailable": choices}]}}, pod("web-1", "b"), b=4)
        self.assertRegex(said(items, "explain", "new-1"), r"go to b: .* DynamicResources 2 100 87 \+26")

    def test_preemption_frees_no_devices_but_an_end_does(self):
        items = cluster(wants(2), *holder("train-0", "a", [0]), b=0)
        items[7]["spec"]["priority"] = 100
        self.assertIsNone(document(items, "explain", "new-1")["preemption"])
        meta(items[8], deletionTimestamp="2026-12-01T12:00:00Z")
        self.assertIn("waits for team/train-0 to end on a", said(items, "explain", "new-1"))

    def test_extended_resources(self):
        items = [
            node("a"),
            node("b", has={RESOURCE: "1"}),
            node("c"),
            gpu_class(extendedResourceName=RESOURCE),
            gpus("a", 2),
            pod("new-1", limits={RESOURCE: "2"}),
        ]
        self.assertEqual(document(items, "explain", "new-1")["node"], "a")
        self.assertIsNone(document(items, "explain", "new-1", "--semantics", "k8s-1.35")["node"])
        self.assertEqual(causes(items)["c"], f"no device of class {GPU}")


class ManyPods(unittest.TestCase):
    def test_capacity(self):
        self.assertIn("3 more", said(cluster(wants(2), *holder("train-0", "a", [1]), a=4, b=5), "capacity", "new-1"))
        # The first copy ties the claim to its node.
        self.assertIn("4 more", said(cluster(wants(), claim("shared"), sharer("use-1")), "capacity", "use-1"))

    def test_each_replica_gets_its_own_claim(self):
        items = cluster(wants(), *holder("train-0", "a", [0]))
        answer = said(
            items, "simulate", "--pods", "more", more=json.dumps(workload("job", 5, cpu="100m", **WITH_TEMPLATE))
        )
        self.assertRegex(answer, r"^3 of 6 .*no node has the devices free that it claims")

    def test_drain(self):
        others = [pod("web-1", "b"), pod("web-2", "c")]
        for free, expected in ((1, False), (2, True)):
            items = cluster(wants(), *holder("train-0", "a", [0]), *holder("train-1", "a", [1]), *others, b=free)
            del items[7]
            self.assertEqual(drained(items), expected)

    def test_a_shared_claim_moves_with_its_last_pod(self):
        for users, expected in ((["use-1", "use-2"], True), (["use-1", "use-2", "unknown-1"], False)):
            items = cluster(wants(), claim("shared", "a", [0], users), sharer("use-1", "a"), sharer("use-2", "a"))
            self.assertEqual(drained(items), expected)

    def test_nodes(self):
        items = cluster(wants(), *holder("train-0", "a", [1]), a=8)
        items[3] = gpu_class(extendedResourceName=RESOURCE)
        self.assertRegex(
            said(items, "nodes", "--assume-complete"), r"^NODE .* GPU a .* 1/8 b .* 0/2 c .* - TOTAL .* 1/10$"
        )


class Twins(unittest.TestCase):
    """One cluster has a device plugin, the other has claims."""

    @staticmethod
    def twins(seed):
        pick = random.Random(seed).choice
        plugin, claims = [], [gpu_class()] + [template(wants(count), f"t{count}") for count in range(1, 9)]
        for name, count in zip("abcde", (8, 8, 4, pick([0, 2]), 0)):
            plugin.append(node(name, has={RESOURCE: str(count)} if count else {}))
            claims += [node(name), gpus(name, count)]
            if used := pick(range(count + 1)):
                plugin.append(pod(f"old{name}-1", name, cpu="100m", limits={RESOURCE: str(used)}))
                claims += holder(f"old{name}-1", name, range(used))
                claims[-2]["spec"]["resourceClaims"] = [{"name": "g", "resourceClaimTemplateName": f"t{used}"}]
        for i, count in enumerate((0, 1, 2, 4, 1, 0, 2, 1)):
            own = [{"name": "g", "resourceClaimTemplateName": f"t{count}"}] if count else []
            plugin.append(pod(f"new{i}-1", cpu="300m", limits={RESOURCE: str(count)} if count else {}))
            claims.append(pod(f"new{i}-1", cpu="300m", resourceClaims=own))
        return plugin, claims

    def test_equal_scores_and_places(self):
        for seed in range(4):
            for policy in ("pack-gpus", "pack-gpus-spread-cpu"):
                plugin, claims = self.twins(seed)
                for name in ("new0-1", "new1-1", "new2-1", "new3-1"):
                    totals = [
                        {
                            each["node"]: each.get("score")
                            for each in document(items, "explain", name, "-c", policy)["nodes"]
                        }
                        for items in (plugin, claims)
                    ]
                    self.assertEqual(*totals)
                places = [
                    [
                        row.split(",")[:3]
                        for row in run(items, "simulate", "-c", policy, "-o", "csv").stdout.splitlines()
                    ]
                    for items in (plugin, claims)
                ]
                self.assertEqual(len(places[0]), 9)
                self.assertEqual(*places)

    def test_equal_measures(self):
        for seed in range(4):
            plugin, claims = self.twins(seed)
            claims[0] = gpu_class(extendedResourceName=RESOURCE)
            measures = [run(items, "compare", "pack-gpus-spread-cpu", "pack-gpus", "--orders", "2", "-o", "csv").stdout
                        for items in (plugin, claims)]
            self.assertIn(f"stranded.{RESOURCE}", measures[0])
            self.assertEqual(*measures)


class NotSure(unittest.TestCase):
    def assert_not_sure(self, items, reason):
        self.assertIn(reason, said(items, "explain", "new-1"))
        self.assertFalse(document(items, "explain", "new-1")["certain"])
        for command in (
            ["explain", "new-1"],
            ["capacity", "new-1"],
            ["simulate"],
            ["compare", "default", "pack-nodes", "--orders", "1"],
        ):
            self.assertRegex(said(items, *command, "--assume-complete"), "^Not sure: ")
            for form in ("csv", "json"):
                self.assertRegex(run(items, *command, "--assume-complete", "-o", form).stderr, "not sure|given up")

    def test_shares_partitions_and_selectors(self):
        fractional = shared(requestPolicy={"default": "1", "validRange": {"min": "500m", "step": "500m"}})
        self.assert_not_sure(cluster(wants(), each=fractional), "a capacity with a fractional step")
        self.assert_not_sure(
            cluster(wants(), each=lambda i: {"consumesCounters": [{"counterSet": "s"}]}), "partitions of devices"
        )
        self.assert_not_sure(
            cluster(wants(selectors=cel("size(device.driver) > 0"))), "a selector that is not evaluated"
        )

    def test_shares_that_contradict_their_device(self):
        self.assert_not_sure(
            cluster(wants(), *holder("train-0", "a", [0]), each=shared()), "a claim has it without a shareID"
        )
        self.assert_not_sure(
            cluster(wants(), *share_holder("train-0", "a", 0, "1Gi")), "has shares in use, but does not allow them"
        )
        self.assert_not_sure(
            cluster(wants(), *share_holder("train-0", "a", 0, "41Gi"), each=shared()), "more in use than its capacity"
        )

    def test_shares_by_older_releases(self):
        for spec, release, sure in (
            (wants(), "1.35", False),
            (wants(), "1.36", True),
            (wants(0, allocationMode="All"), "1.36", False),
        ):
            answer = said(
                cluster(spec, each=shared()), "explain", "new-1", "--semantics", f"k8s-{release}", "--assume-complete"
            )
            self.assertEqual(not answer.startswith("Not sure"), sure, answer)

    def test_a_claim_whose_pod_is_gone(self):
        self.assert_not_sure(cluster(wants(), claim("old", "a", [0, 1], ["gone"]), b=0), "team/old")

    def test_a_long_search(self):
        self.assert_not_sure(cluster(wants(32), a=31), "may time out")

    def test_missing_kinds(self):
        whole = cluster(wants(), *holder("train-0", "a", [0]), pod("web-1", "b"), pod("web-2", "c"))
        self.assertTrue(drained(whole))
        for kind in ("ResourceSlice", "DeviceClass", "ResourceClaim"):
            items = [each for each in whole if each["kind"] != kind]
            self.assert_not_sure(items, "resourceClaim g")
            self.assertRegex(said(items, "nodes"), "^Not sure: devices may be miscounted")
            self.assertNotIn("node/a", said(items, "drain", "-o", "name"))

    def test_pods_without_devices_are_sure(self):
        items = cluster(wants(), pod("web-1"), each=lambda i: {"consumesCounters": [{"counterSet": "s"}]})
        self.assertNotIn("Not sure", said(items, "explain", "web-1", "--assume-complete"))


class Input(InputCase):
    def kubectl(self, items, served, forbidden=False):
        def say(text):
            return "printf %s " + shlex.quote(text)

        refuse = "echo 'Error from server (Forbidden): resourceslices.resource.k8s.io is forbidden' >&2; exit 1"
        discovery = say(json.dumps({"resources": [{"name": name} for name in served]}))
        self.write(
            "bin/kubectl",
            f"""#!/bin/sh
case "$*" in
*/apis/resource.k8s.io/v1)
  {discovery if served else "echo 'Error from server (NotFound): no such resource' >&2; exit 1"};;
*devicetaintrules*) echo 'error: the server doesn'"'"'t have a resource type "devicetaintrules"' >&2; exit 1;;
*resourceslices*) {refuse if forbidden else say(listed([each for each in items if each["apiVersion"] == API]))};;
*horizontalpod*) {say(listed([]))};;
*--all-namespaces*) {say(listed([each for each in items if each["apiVersion"] != API]))};;
esac
""",
        ).chmod(0o755)

    def test_live_clusters_and_their_snapshots(self):
        items = cluster(wants(), *holder("train-0", "a", [0, 1]), meta(workload("new", **WITH_TEMPLATE), uid="u"))
        no_slices = [each for each in items if each["kind"] != "ResourceSlice"]
        for objects, served, forbidden, expected in (
            (items, ["resourceslices"], False, "^A pod of team/deployment/new would go to b"),
            (no_slices, ["resourceslices"], False, "^A pod of team/deployment/new would fit nowhere"),
            (items, ["resourceslices"], True, "^Not sure: .*resourceClaim g"),
            (items, [], False, "^Not sure: .*resourceClaim g"),
        ):
            self.kubectl(objects, served, forbidden)
            live = self.tightfit("explain deployment/new")
            self.assertRegex(live.stdout, expected)
            self.assertEqual("resourceslices is forbidden" in live.stderr, forbidden)
            self.write("saved", self.tightfit("snapshot").stdout)
            self.assertEqual(
                self.tightfit("explain deployment/new -f saved").stdout.split(".")[0], live.stdout.split(".")[0]
            )

    @staticmethod
    def private_cluster(expression):
        def each(i):
            return {
                "attributes": {
                    "zebra_model": {"string": f"zebra {i}"},
                    "zebra.io/numa": {"int": i // 2},
                    "firmware": {"version": f"1.{i}.0"},
                },
                "capacity": {"zebra": {"value": f"{i}Gi"}},
                "taints": [{"key": "zebra", "effect": "NoSchedule"}] * (i == 4),
            }

        spec = wants(
            2,
            [{"matchAttribute": "zebra.io/numa", "requests": ["r"]}],
            selectors=cel(expression),
            capacity={"requests": {"zebra": "1Gi"}},
        )
        return cluster(spec, *holder("zebra-0", "a", [2]), a=10, b=8, each=each)

    def test_redaction(self):
        attributes = f"device.attributes['{GPU}']"
        for expression, expected in (
            (f"{attributes}.zebra_model != 'zebra 7' // zebra", "2 more"),
            (f"'zebra.io' in device.attributes && {attributes}.firmware.isLessThan(semver('1.8.0'))", "3 more"),
            (f"device.capacity['{GPU}'].zebra.isLessThan(quantity('4Gi'))", "1 more"),
            (f"{attributes}.zebra_model.startsWith('zebra')", None),
        ):
            self.write("plain", listed(self.private_cluster(expression)))
            text = self.tightfit("snapshot --redact -f plain").stdout
            self.assertNotIn("zebra", text)
            self.write("redacted", text)
            name = json.loads(text)["items"][7]["metadata"]["name"]
            answer = self.unwrapped(f"capacity pod/{name} -f redacted --assume-complete")
            self.assertRegex(answer, f"^{expected or 'Not sure: this does not consider resourceClaim'}")
            self.assertRegex(self.unwrapped("capacity new-1 -f plain --assume-complete"), f"^{expected or '4 more'}")

    def test_snapshots_keep_shares(self):
        each = shared(requestPolicy={"default": "4Gi", "validRange": {"min": "4Gi", "step": "8Gi", "max": "20Gi"}})
        self.write("plain", listed(cluster(wants_share("5Gi"), *share_holder("zebra-0", "a", 0, "20Gi"), each=each)))
        for flags in ("", "--redact"):
            text = self.tightfit(f"snapshot -f plain {flags}").stdout
            self.assertEqual("zebra" in text, not flags)
            self.write("saved", text)
            name = json.loads(text)["items"][7]["metadata"]["name"]
            self.assertRegex(self.unwrapped(f"capacity pod/{name} -f saved --assume-complete"), "^10 more")

    def test_objects_without_a_namespace(self):
        broken = gpus("d", 1, pool={"name": "d"})
        del broken["metadata"]["namespace"]
        self.write("c", listed(cluster(wants(), broken)))
        self.assertIn("left out ResourceSlice d: ", self.tightfit("explain new-1 -f c").stderr)

    def test_redaction_of_any_string(self):
        items = self.private_cluster("device.attributes.zebra.x == 'y'")
        items += share_holder("zebra-1", "a", 0, "1Gi")[1:2]
        items[4]["spec"]["devices"][0].update(
            shared(requestPolicy={"default": "1", "validValues": ["1"], "validRange": {"min": "1"}})(0)
        )
        items[4]["spec"]["devices"][5:] = items[5]["spec"]["devices"] = []
        copies = [json.loads(json.dumps(each)) for item in items for each in planted(item, "{}okapi")]
        for i, each in enumerate(copies):
            each["metadata"]["name"] += f"-{i}"
        self.write("plain", listed(copies))
        text = self.tightfit("snapshot --redact -f plain").stdout
        self.assertGreater(text.count("ResourceSlice"), 50)
        self.assertNotRegex(text, "okapi|zebra")

    def test_invalid_objects(self):
        self.write("c", listed(cluster(wants(allocationMode="Some"))))
        done = self.tightfit("explain new-1 -f c")
        self.assertRegex(done.stderr, r"c:\d+:\d+: .*requests\[0\].exactly.allocationMode: expected ExactCount or All")
        self.assertRegex(done.stdout, "^Not sure: ")
