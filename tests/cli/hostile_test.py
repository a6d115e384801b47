# SPDX-License-Identifier: Apache-2.0
"""Puts hostile text into every field that other people may write, and checks all output formats.

Nothing that comes from outside may steer a terminal, turn the direction of text, forge a line, become
a command of a CI runner, markup, or a formula of a spreadsheet: on stdout as on stderr.
"""
import concurrent.futures
import copy
import csv
import io
import json
import os
import pathlib
import re
import tempfile
import xml.etree.ElementTree

import pytest
from launcher import ROOT, launch

pytestmark = [pytest.mark.long, pytest.mark.huge]

EXAMPLES = ROOT / "configs/examples"

# Objects with control characters in their names are skipped, so the second text has none.
TEXTS = {
    "control": "=1+1\x1b]0;owned\x07\x9b31m\r\nFORGED\n::error file=x::y\t\x7f",
    "plain": "=1+1|'/C x'!A0,\";<b>&\u202e\u2028\u200b\ufeff\u00ad\ufffe</text>-->",
}
HARMFUL = re.compile(
    "[\0-\x09\x0b-\x1f\x7f-\x9f\u00ad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\ufffe\uffff]"
)
FORGED = re.compile(r"^(FORGED|::(?!(error|warning|notice) file=[^:]*,line=))", re.MULTILINE)
NUMBER = re.compile(r"[+-][0-9.%]*")
FORMATS = ["table", "wide", "json", "yaml", "csv", "name"]
LINT_FORMATS = ["text", "json", "sarif", "junit", "github"]

POD = {
    "apiVersion": "v1", "kind": "Pod",
    "metadata": {
        "name": "rich", "namespace": "shop", "labels": {"app": "rich"}, "annotations": {"note": "x"},
        "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "rich", "controller": True, "uid": "1"}],
    },
    "spec": {
        "schedulerName": "default-scheduler", "priorityClassName": "high", "priority": 0,
        "nodeSelector": {"disk": "ssd"}, "runtimeClassName": "kata",
        "tolerations": [{"key": "a", "operator": "Equal", "value": "b", "effect": "NoSchedule"}],
        "affinity": {
            "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {
                "nodeSelectorTerms": [{"matchExpressions": [{"key": "zone", "operator": "In", "values": ["a"]}]}]}},
            "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
                {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "rich"}}}]},
        },
        "topologySpreadConstraints": [
            {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "rich"}}}],
        "containers": [{
            "name": "c", "image": "registry/app:1", "resources": {"requests": {"cpu": "1", "example.com/fpga": "1"}},
            "ports": [{"hostPort": 80, "protocol": "TCP", "hostIP": "1.2.3.4"}]}],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
        "resourceClaims": [{"name": "gpu"}],
    },
    "status": {"phase": "Pending", "conditions": [
        {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "0/6 nodes are available"}]},
}
NODE = {
    "apiVersion": "v1", "kind": "Node",
    "metadata": {"name": "rich-node", "labels": {"zone": "a", "disk": "ssd"}},
    "spec": {"taints": [{"key": "dedicated", "value": "x", "effect": "NoSchedule"}]},
    "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "10", "example.com/fpga": "1"},
               "images": [{"names": ["registry/app:1"], "sizeBytes": 1000000000}]},
}
CONFIG = {
    "apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
    "leaderElection": {"leaderElect": True, "resourceName": "x"},
    "extenders": [{"urlPrefix": "https://x", "filterVerb": "filter", "managedResources": [{"name": "example.com/foo"}]}],
    "profiles": [{
        "schedulerName": "default-scheduler",
        "plugins": {"score": {"enabled": [{"name": "NodeResourcesFit", "weight": 5}], "disabled": [{"name": "ImageLocality"}]}},
        "pluginConfig": [{"name": "NodeResourcesFit", "args": {
            "ignoredResources": ["example.com/foo"],
            "scoringStrategy": {"type": "MostAllocated", "resources": [{"name": "cpu", "weight": 1}, {"name": "nvidia.com/gpu", "weight": 1}]}}}],
    }],
}
AUTOSCALER = {
    "apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
    "metadata": {"name": "web", "namespace": "shop"},
    "spec": {
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "minReplicas": 2, "maxReplicas": 12,
        "metrics": [
            {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 60}}},
            {"type": "External", "external": {
                "metric": {"name": "queue_depth", "selector": {"matchLabels": {"queue": "orders"}}},
                "target": {"type": "AverageValue", "averageValue": "30"}}}],
    },
    "status": {"currentReplicas": 4, "desiredReplicas": 4, "conditions": [
        {"type": "AbleToScale", "status": "True", "reason": "ReadyForNewScale", "message": "fine"}]},
}
SCALED_OBJECT = {
    "apiVersion": "keda.sh/v1alpha1", "kind": "ScaledObject", "metadata": {"name": "web", "namespace": "shop"},
    "spec": {
        "scaleTargetRef": {"name": "web"}, "maxReplicaCount": 12,
        "triggers": [
            {"type": "cpu", "metricType": "Utilization", "metadata": {"value": "60"}},
            {"type": "kafka", "metadata": {"topic": "orders", "consumerGroup": "web", "lagThreshold": "30"}},
            {"type": "unheard", "metadata": {"name": "x"}}],
    },
}
DEPLOYMENT = {
    "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "namespace": "shop"},
    "spec": {"replicas": 4, "selector": {"matchLabels": {"app": "web"}}, "template": {
        "metadata": {"labels": {"app": "web"}},
        "spec": {"containers": [{"name": "app", "resources": {"requests": {"cpu": "500m"}}}]}}},
    "status": {"replicas": 4},
}


def slots(value, path=()):
    """The positions of texts in a document: (path, whether it is the key itself)."""
    if isinstance(value, dict):
        for key, member in value.items():
            yield (*path, key), True
            yield from slots(member, (*path, key))
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from slots(item, (*path, index))
    elif isinstance(value, str):
        yield path, False


def put(document, slot, text):
    document = copy.deepcopy(document)
    (*above, last), is_key = slot
    owner = document
    for step in above:
        owner = owner[step]
    if is_key:
        owner[last + text] = owner.pop(last)
    else:
        owner[last] += text
    return document


def run(command, cwd, stdin=b""):
    process = launch(*command, input=stdin, cwd=cwd, text=False, timeout=120, env={**os.environ, "LC_ALL": "C.UTF-8", "TERM": "xterm"})
    return process.returncode, process.stdout, process.stderr


def flaws(output, status, stdout, stderr):
    """What is wrong with an answer in this format."""
    if status not in (0, 1, 2, 3, 4):
        yield f"exit status {status}"
    for name, stream in (("stdout", stdout), ("stderr", stderr)):
        try:
            text = stream.decode("utf-8")
        except UnicodeDecodeError as error:
            yield f"{name}: {error}"
            continue
        for found in (HARMFUL.search(text), FORGED.search(text)):
            if found:
                yield f"{name}: {ascii(text[max(0, found.start() - 60):found.end() + 20])}"
    if not stdout or status not in (0, 1, 4):
        return
    text = stdout.decode("utf-8", "replace")
    if output in ("json", "sarif"):
        json.loads(text)
    elif output in ("svg", "junit"):
        root = xml.etree.ElementTree.fromstring(text)
        if any(element.tag.endswith("}b") or element.tag == "b" for element in root.iter()):
            yield "an element of its own"
    elif output == "html" and re.search("<b>&|</x>|[^>]</text>--", text):
        yield "markup of its own"
    elif output == "csv":
        for row in csv.reader(io.StringIO(text)):
            for cell in row:
                if cell[:1] in "=@+-" and len(cell) > 1 and not NUMBER.fullmatch(cell):
                    yield f"a formula: {ascii(cell)}"


def check(label, files, commands):
    """Writes the files, each a document or bytes, into a folder and runs the commands there."""
    wrong = []
    with tempfile.TemporaryDirectory() as scratch:
        for name, content in files.items():
            data = content if isinstance(content, bytes) else json.dumps(content).encode()
            (pathlib.Path(scratch) / name).write_bytes(data)
        for output, command in commands:
            try:
                found = list(flaws(output, *run(command, scratch)))
            except Exception as error:  # pylint: disable=broad-except
                found = [repr(error)]
            wrong += [f"{label}: {' '.join(map(ascii, command))}: {flaw}" for flaw in found]
    return wrong


def formats(command, outputs):
    return [(output, [*command, "-o", output]) for output in outputs]


def plan():
    """Yields (label, files, commands): each text at each position, with alternating commands."""
    cluster = json.loads((EXAMPLES / "cluster.json").read_text())
    cluster["items"] += [POD, NODE]
    of_cluster = [
        answer
        for command in (["score"], ["explain", "rich"], ["requests"], ["nodes"], ["capacity"], ["nodes", "--by", "zone"],
                        ["requests", "rich"], ["simulate", "--from-empty"], ["drain", "--force", "--price-label", "zone"])
        for answer in formats([*command, "-f", "cluster.json"], FORMATS)
    ] + formats(["plot", "rich", "-f", "cluster.json"], ["terminal", "svg", "json", "yaml"]) + formats(
        ["compare", "c.json", "-f", "cluster.json"], [*FORMATS, "html"]) + formats(["drain", "--force", "-f", "cluster.json"], ["html"])
    of_config = formats(["validate", "c.json", "-f", "cluster.json"], LINT_FORMATS) + [
        ("text", ["migrate", "c.json"]), ("csv", ["score", "-c", "c.json", "-f", "cluster.json", "-o", "csv"]),
        ("text", ["explain", "rich", "-c", "c.json", "-f", "cluster.json"]), ("svg", ["plot", "-c", "c.json", "-o", "svg"]),
        ("html", ["compare", "c.json", "-f", "cluster.json", "-o", "html"]), ("table", ["simulate", "-c", "c.json", "-f", "cluster.json"]),
    ]
    files = ["-f", "hpa.json", "-f", "pods.json", "-f", "usage.json", "-f", "queue.json"]
    series = ["-f", "hpa.json", "--series", "day.csv"]
    of_hpa = (
        formats(["hpa", "explain", *files], ["text", "json", "yaml"]) + formats(["hpa", "lint", *files], LINT_FORMATS)
        + formats(["hpa", "replay", *series], FORMATS) + formats(["hpa", "sweep", *series, "--target", "60"], FORMATS)
        + formats(["hpa", "plot", *series], ["terminal", "svg", "csv"])
    )
    day = "time,cpu,queue_depth\n" + "".join(f"{1767225600 + 60 * i},{i % 7},{i}\n" for i in range(60))
    hpa = {name: json.loads((EXAMPLES / "hpa" / name).read_text()) for name in ("pods.json", "usage.json", "queue.json")}
    hpa["hpa.json"] = {"kind": "List", "apiVersion": "v1", "items": [DEPLOYMENT, AUTOSCALER]}
    hpa["day.csv"] = day.encode()

    count = 0

    def turn(commands, many):
        nonlocal count
        count += many
        return [commands[(count + i) % len(commands)] for i in range(many)]

    for kind, text in TEXTS.items():
        for at, original in enumerate(cluster["items"][-2:], len(cluster["items"]) - 2):
            for slot in slots(original):
                changed = {**cluster, "items": [*cluster["items"]]}
                changed["items"][at] = put(original, slot, text)
                yield f"{kind} at {slot}", {"cluster.json": changed, "c.json": CONFIG}, turn(of_cluster, 2)
        for slot in slots(CONFIG):
            yield f"{kind} at {slot}", {"c.json": put(CONFIG, slot, text), "cluster.json": cluster}, turn(of_config, 1)
        for slot in slots(SCALED_OBJECT):
            changed = {"kind": "List", "apiVersion": "v1", "items": [DEPLOYMENT, put(SCALED_OBJECT, slot, text)]}
            yield f"{kind} at {slot}", {**hpa, "hpa.json": changed}, turn(of_hpa, 1)
        config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "x"},
                      "data": {"scheduler.yaml": json.dumps({**CONFIG, "profile": []}), "other": "x"}}
        for slot in slots(config_map):
            yield f"{kind} at {slot}", {"c.json": put(config_map, slot, text), "cluster.json": cluster}, turn(of_config, 2)
        for name in ("hpa.json", "queue.json"):
            for slot in slots(hpa[name]):
                yield f"{kind} at {slot} of {name}", {**hpa, name: put(hpa[name], slot, text)}, turn(of_hpa, 1)
        header = '"' + text.replace('"', '""') + '"'
        yield f"{kind} as a column", {**hpa, "day.csv": day.replace("cpu", header).encode()}, of_hpa
        yield f"{kind} as a value", {**hpa, "day.csv": day.replace(",5\n", f",{header}\n").encode()}, of_hpa
        name = text.replace("/", "") + ".json"
        broken = {**CONFIG, "profile": []}
        yield f"{kind} as a file's name", {name: broken}, formats(
            ["validate", "."], ["text", "json", "sarif", "junit", "github"]) + [("text", ["score", "-f", "."])]
        for words in (["explain", text, "-f", "cluster.json"], ["score", "-n", text, "-f", "cluster.json"], [text],
                      ["version", text], ["score", "-f", text], ["score", "--sort-by", text, "-f", "cluster.json"]):
            yield f"{kind} as an argument", {"cluster.json": cluster}, [("text", words)]


def test_hostile_text_stays_text():
    cases = list(plan())
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda case: check(*case), cases))
    wrong = [line for result in results for line in result]
    assert not wrong, "\n".join(wrong[:40])
    assert len(cases) >= 300
