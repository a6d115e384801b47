# SPDX-License-Identifier: Apache-2.0
"""Commands and questions for the cluster that run.sh has started."""

import json
import os
import pathlib
import subprocess
import time
from collections.abc import Callable
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]
WORK = os.environ.get("TIGHTFIT_REAL_NODES", "")
REGISTRY = "10.200.0.1:5000"
REPOSITORY = f"{REGISTRY}/owner/tightfit-scheduler"

Object = dict[str, Any]


def sh(command: str, status: int = 0, stdin: str = "") -> str:
    """Returns the standard output, and also the errors if the command is meant to fail."""
    assert WORK, "without run.sh, the command would reach the user's own cluster"
    done = subprocess.run(["bash", "-ec", command], cwd=ROOT, input=stdin, capture_output=True, text=True, check=False)
    assert done.returncode == status, f"{command}\n{done.stdout}{done.stderr}"
    return done.stdout + (done.stderr if status else "")


def on_node(name: str, script: str) -> str:
    return sh(f"{WORK}/cluster.sh on {WORK}/state {name.removeprefix('node')} bash -e", stdin=f"cd {WORK}\n{script}")


def items(question: str) -> list[Object]:
    return list(json.loads(sh(f"kubectl get {question} -o json"))["items"])


def until(holds: Callable[[], object], seconds: int = 240) -> None:
    end = time.monotonic() + seconds
    while not holds():
        assert time.monotonic() < end, sh("kubectl get pods -A -o wide")
        time.sleep(2)


def ready_pods(question: str) -> list[Object]:
    return [
        pod
        for pod in items(f"pods {question}")
        if "deletionTimestamp" not in pod["metadata"]
        and any((each["type"], each["status"]) == ("Ready", "True") for each in pod["status"].get("conditions", []))
    ]


def names(objects: list[Object]) -> set[str]:
    return {each["metadata"]["name"] for each in objects}


def template(name: str, percent: int = 0, stops_in: int = 0, **spec: Any) -> Object:
    """A pod that requests this share of a node's cpu, and takes so many seconds to stop."""
    cores = int(items("nodes")[0]["status"]["allocatable"]["cpu"])
    container: Object = {"name": "main", "image": f"{REGISTRY}/pause:1"}
    container["resources"] = {"requests": {"cpu": f"{10 * cores * percent}m"}}
    if stops_in:
        container["lifecycle"] = {"preStop": {"sleep": {"seconds": stops_in}}}
    spec = {"containers": [container], "terminationGracePeriodSeconds": stops_in + 5, **spec}
    return {"metadata": {"name": name, "labels": {"app": name}}, "spec": spec}


def create(kind: str, pod: Object, namespace: str = "default", **spec: Any) -> None:
    if kind != "Job":
        spec["selector"] = {"matchLabels": pod["metadata"]["labels"]}
    made = pod if kind == "Pod" else {"metadata": pod["metadata"], "spec": {"template": pod, **spec}}
    version = {"Pod": "v1", "Job": "batch/v1"}.get(kind, "apps/v1")
    sh(f"kubectl create -n {namespace} -f -", stdin=json.dumps({"apiVersion": version, "kind": kind, **made}))


def deploy(name: str, replicas: int, percent: int = 0, **more: Any) -> list[Object]:
    """Returns the Deployment's pods once they are Ready."""
    create("Deployment", template(name, percent, **more), replicas=replicas)
    until(lambda: len(ready_pods(f"-l app={name}")) == replicas)
    return ready_pods(f"-l app={name}")


def await_routing(scheduler: str) -> None:
    until(lambda: sh("kubectl run x --image=x --dry-run=server -o jsonpath={.spec.schedulerName}") == scheduler)


def kill_scheduler(pod: Object) -> None:
    """Returns when the pod has started again and is Ready."""
    before = pod["status"]["containerStatuses"][0]
    on_node(pod["spec"]["nodeName"], f"ctr -n k8s.io tasks kill -s KILL {before['containerID'].split('/')[-1]}")
    own = f"-n ops --field-selector metadata.name={pod['metadata']['name']}"
    until(
        lambda: any(
            each["status"]["containerStatuses"][0]["restartCount"] > before["restartCount"] for each in ready_pods(own)
        )
    )
