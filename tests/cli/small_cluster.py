# SPDX-License-Identifier: Apache-2.0
"""Makes small clusters for tests, and asks the built executable about them."""
import json
import pathlib
import subprocess
import tempfile
from typing import Any

import schemas
from launcher import launch

Object = dict[str, Any]
NOW = "2026-12-01T12:00:00Z"


def thing(version: str, kind: str, name: str, namespace: str = "team", **rest: Any) -> Object:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": namespace}, **rest}


def meta(item: Object, **fields: Any) -> Object:
    item["metadata"].update(fields)
    return item


def node(name: str, labels: Object | None = None, has: Object | None = None, ready: str = "True", **spec: Any) -> Object:
    status = {"allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", **(has or {})},
              "conditions": [{"type": "Ready", "status": ready, "lastHeartbeatTime": NOW}]}
    return meta(thing("v1", "Node", name, spec=spec, status=status), labels={"kubernetes.io/hostname": name, **(labels or {})})


def pod_spec(cpu: str = "1", more: Object | None = None, limits: Object | None = None, **spec: Any) -> Object:
    resources = {"requests": {"cpu": cpu, "memory": "1Gi", **(more or {})}, "limits": limits or {}}
    return {"containers": [{"name": "main", "image": "app:1", "resources": resources}], **spec}


def pod(name: str, on: str = "", owner: str = "ReplicaSet", ready: str = "True", since: str = NOW, **spec: Any) -> Object:
    """A pod of the workload that has its name up to the first dash."""
    app = name.split("-")[0]
    running = {"phase": "Running", "startTime": since, "conditions": [{"type": "Ready", "status": ready}]}
    made = thing("v1", "Pod", name, spec=pod_spec(nodeName=on, **spec), status=running if on else {"phase": "Pending"})
    owners = [{"apiVersion": "apps/v1", "kind": owner, "name": f"{app}-5c8d7", "controller": True}]
    return meta(made, labels={"app": app}, creationTimestamp=since, ownerReferences=owners if owner else [])


def workload(name: str, replicas: int = 1, kind: str = "Deployment", **spec: Any) -> Object:
    template = {"metadata": {"labels": {"app": name}}, "spec": pod_spec(**spec)}
    if kind == "Job":
        template["spec"].setdefault("restartPolicy", "Never")
    count: Object = {"manualSelector": True} if kind == "Job" else {} if kind == "DaemonSet" else {"replicas": replicas}
    return thing("batch/v1" if kind == "Job" else "apps/v1", kind, name,
                 spec={**count, "selector": {"matchLabels": {"app": name}}, "template": template})


def run(items: list[Object], *words: str, **files: str) -> "subprocess.CompletedProcess[str]":
    """`files` are written to the working folder, by name."""
    with tempfile.TemporaryDirectory() as folder:
        files["cluster"] = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
        for name, text in files.items():
            pathlib.Path(folder, name).write_text(text)
        return launch(*words, "-f", "cluster", cwd=folder)


def said(items: list[Object], *words: str, **files: str) -> str:
    """The answer in one line."""
    done = run(items, *words, **files)
    assert done.returncode == 0, done.stderr
    return " ".join(done.stdout.split())


def document(items: list[Object], *words: str, **files: str) -> Any:
    """The answer as JSON, checked against its schema."""
    answer = json.loads(said(items, *words, "-o", "json", **files))
    problem = schemas.problem(answer)
    assert problem is None, problem
    return answer
