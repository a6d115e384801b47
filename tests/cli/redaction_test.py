# SPDX-License-Identifier: Apache-2.0
"""snapshot --redact keeps no private word and changes no answer. Usage: redaction_test.py BIN"""
import csv
import json
import random
import re

from input_fixture import InputCase, listed, node, pod

MARK = "zebracorp"
# Names that look like Kubernetes' own.
KEYS = [
    each.format(MARK) for each in ("system-{}", "node-role.kubernetes.io/{}", "{}-k8s.io/team", "{}.kubernetes.io/zone")
]
RESOURCE = f"{MARK}.example/licence"


def cluster(seed):
    """Three nodes, and pods that depend on labels, taints, images, resources and volume limits."""
    pick = random.Random(seed).choice
    key, values, driver = pick(KEYS), [MARK, f"kube-{MARK}"], pick(["ebs.csi.aws.com", f"csi.{MARK}.example"])
    names, namespace, image = [f"system-{MARK}-{i}" for i in (10, 2, 9)], f"kube-{MARK}", f"system-{MARK}.example/pay:1"
    items = []

    def add(version, kind, name, **members):
        scope = {} if version.startswith("storage") else {"namespace": namespace}
        items.append({"apiVersion": version, "kind": kind, "metadata": {"name": name, **scope}, **members})

    for name in names:
        items.append(each := node(name))
        each["metadata"]["labels"] = {key: pick(values), "kubernetes.io/hostname": name}
        each["spec"] = {
            "taints": pick([[], [{"key": key, "value": MARK, "effect": pick(["NoSchedule", "PreferNoSchedule"])}]])
        }
        each["status"]["allocatable"][RESOURCE] = pick("02")
        each["status"]["images"] = pick([[], [{"names": [image], "sizeBytes": 900_000_000}]])
        add(
            "storage.k8s.io/v1",
            "CSINode",
            name,
            spec={"drivers": [{"name": driver, "allocatable": {"count": pick([1, 2])}}]},
        )
    add("storage.k8s.io/v1", "StorageClass", MARK, provisioner=driver, volumeBindingMode="WaitForFirstConsumer")
    for name in values:
        add(
            "v1",
            "PersistentVolumeClaim",
            name,
            spec={"storageClassName": MARK, "resources": {"requests": {"storage": "1Gi"}}},
        )
    selector = {"matchLabels": {key: MARK}}
    add("policy/v1", "PodDisruptionBudget", MARK, spec={"selector": selector, "maxUnavailable": "25%"})
    add("apps/v1", "Deployment", MARK, spec={
        "selector": selector, "strategy": {"rollingUpdate": {"maxSurge": "30%"}},
        "template": {"metadata": {"labels": {key: MARK}}, "spec": pod("")["spec"]}})
    term = {"topologyKey": key, "labelSelector": selector}
    specs = [{"nodeName": name} for name in names] + [
        {"nodeSelector": {key: pick(values)}},
        {"tolerations": [{"key": key, "value": pick(values)}]},
        {
            "affinity": {
                pick(["podAffinity", "podAntiAffinity"]): {"requiredDuringSchedulingIgnoredDuringExecution": [term]}
            }
        },
        {
            "topologySpreadConstraints": [
                {**term, "maxSkew": 1, "whenUnsatisfiable": pick(["DoNotSchedule", "ScheduleAnyway"])}
            ]
        },
        {"volumes": [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in values]},
        {"containers": [{"name": MARK, "image": image, "resources": {"limits": {RESOURCE: "1"}}}]},
    ]
    for i, spec in enumerate(specs):
        items.append(each := pod(f"{MARK}-{i}", "", namespace, image, pick(["500m", "1", "2"])))
        each["metadata"]["labels"] = {key: pick(values)}
        each["spec"].update(spec)
    return items


def planted(value, form):
    """Copies of a value, each with the marker in one more string or key."""
    if isinstance(value, str):
        yield form.format(value)
    elif isinstance(value, list):
        for i, item in enumerate(value):
            yield from (value[:i] + [each] + value[i + 1:] for each in planted(item, form))
    elif isinstance(value, dict):
        for key, member in value.items():
            yield {**value, form.format(key): member}
            yield from ({**value, key: each} for each in planted(member, form))


class Redaction(InputCase):
    def redacted(self, items):
        self.write("plain", listed(items))
        text = self.tightfit("snapshot --redact -f plain").stdout
        self.assertEqual([line for line in text.splitlines() if MARK in line], [])
        self.write("redacted", text)
        return text

    def answers(self, file, items):
        """Names of nodes and pods become their places in the list."""
        places = {each["metadata"]["name"]: i for kind in ("Node", "Pod")
                  for i, each in enumerate(item for item in items if item["kind"] == kind)}
        pending = [
            each["metadata"]["name"] for each in items if each["kind"] == "Pod" and not each["spec"].get("nodeName")
        ]
        answers = []
        for command in ["drain", "simulate"] + [f"score pod/{name}" for name in pending]:
            rows = list(csv.reader(self.tightfit(f"{command} -o csv -f {file}").stdout.splitlines()))
            self.assertGreater(len(rows), 1, command)
            answers.append(
                [
                    [
                        places.get(cell, cell)
                        for cell in row
                        if cell in places or re.fullmatch(r"[\d.]*|true|false", cell)
                    ]
                    for row in rows[1:]
                ]
            )
        return answers

    def test_answers_are_equal(self):
        for seed in range(8):
            with self.subTest(seed=seed):
                items = cluster(seed)
                text = self.redacted(items)
                self.assertIn('"maxSurge":"30%"', text)
                self.assertEqual(self.answers("plain", items), self.answers("redacted", json.loads(text)["items"]))

    def test_ordinals_stay(self):
        members = [pod(f"{MARK}-db-{i}", "ash" if i < 6 else "oak", cpu="100m") for i in sorted(range(12), key=str)]
        for each in members:
            each["metadata"]["ownerReferences"][0].update(kind="StatefulSet", name=f"{MARK}-db")
            each["spec"]["volumes"] = [
                {"name": "data", "persistentVolumeClaim": {"claimName": "data-" + each["metadata"]["name"]}}
            ]
        quota = {
            "apiVersion": "v1",
            "kind": "ResourceQuota",
            "metadata": {"name": "q"},
            "spec": {"hard": {"count/replicasets.apps": "9"}},
        }
        text = self.redacted(
            [node("ash"), node("oak"), *members, quota, pod(f"{MARK}-4711"), pod(f"{MARK}-db-123456789012")]
        )
        self.assertIn("count/replicasets.apps", text)
        self.assertNotRegex(text, "4711|123456789012")
        pods = json.loads(text)["items"][2:14]
        name = pods[0]["metadata"]["ownerReferences"][0]["name"]
        for each, ordinal in zip(pods, sorted(range(12), key=str), strict=True):
            self.assertEqual(each["metadata"]["name"], f"{name}-{ordinal}")
            self.assertTrue(
                each["spec"]["volumes"][0]["persistentVolumeClaim"]["claimName"].endswith(f"-{name}-{ordinal}")
            )

    def test_marker_in_any_string(self):
        for seed, form in enumerate(("{}" + MARK, MARK + ".{}", "{}/" + MARK)):
            copies = [json.loads(json.dumps(each)) for item in cluster(seed) for each in planted(item, form)]
            for i, each in enumerate(copies):
                each["metadata"]["name"] += f"-{i}"
            # The marker makes some objects invalid, and those are left out.
            self.assertGreater(len(json.loads(self.redacted(copies))["items"]), len(copies) // 2)
