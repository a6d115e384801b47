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


def with_spec(item: Object, **fields: Any) -> Object:
    item["spec"].update(fields)
    return item


def owned(item: Object, kind: str, name: str, version: str = "apps/v1", **reference: Any) -> Object:
    return meta(
        item, ownerReferences=[{"apiVersion": version, "kind": kind, "name": name, "controller": True, **reference}]
    )


def bare_node(name: str, has: Object, **status: Any) -> Object:
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name},
            "status": {"allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", **has}, **status}}


def node(
    name: str, labels: Object | None = None, has: Object | None = None, ready: str = "True", **spec: Any
) -> Object:
    made = bare_node(name, has or {}, conditions=[{"type": "Ready", "status": ready, "lastHeartbeatTime": NOW}])
    return meta(made | {"spec": spec}, namespace="team", labels={"kubernetes.io/hostname": name, **(labels or {})})


def pod_spec(cpu: str = "1", more: Object | None = None, limits: Object | None = None, **spec: Any) -> Object:
    resources = {"requests": {"cpu": cpu, "memory": "1Gi", **(more or {})}, "limits": limits or {}}
    return {"containers": [{"name": "main", "image": "app:1", "resources": resources}], **spec}


def bare_pod(
    name: str, namespace: str = "team", cpu: str = "1", container: Object | None = None, **spec: Any
) -> Object:
    """Requests only cpu, and has no labels, owner, age or status."""
    containers = [{"name": "c", **(container or {}), "resources": {"requests": {"cpu": cpu}}}]
    return thing("v1", "Pod", name, namespace, spec={"containers": containers, **spec})


def pod(
    name: str, on: str = "", owner: str = "ReplicaSet", ready: str = "True", since: str = NOW, **spec: Any
) -> Object:
    """A pod of the workload that has its name up to the first dash."""
    app = name.split("-")[0]
    running = {"phase": "Running", "startTime": since, "conditions": [{"type": "Ready", "status": ready}]}
    made = bare_pod(name, **pod_spec(nodeName=on, **spec)) | {"status": running if on else {"phase": "Pending"}}
    meta(made, labels={"app": app}, creationTimestamp=since, ownerReferences=[])
    return owned(made, owner, f"{app}-5c8d7") if owner else made


def workload(
    name: str, replicas: int = 1, kind: str = "Deployment", labels: Object | None = None, **spec: Any
) -> Object:
    labels = labels or {"app": name}
    template = {"metadata": {"labels": dict(labels)}, "spec": pod_spec(**spec)}
    if kind == "Job":
        template["spec"].setdefault("restartPolicy", "Never")
    count: Object = {"manualSelector": True} if kind == "Job" else {} if kind == "DaemonSet" else {"replicas": replicas}
    return thing("batch/v1" if kind == "Job" else "apps/v1", kind, name,
                 spec={**count, "selector": {"matchLabels": labels}, "template": template})


def pdb(app: str, allowed: int | None = None, status: Object | None = None, **spec: Any) -> Object:
    """It has a status only if `allowed` is given."""
    made = thing("policy/v1", "PodDisruptionBudget", app, spec={"selector": {"matchLabels": {"app": app}}, **spec})
    return made if allowed is None else made | {"status": {"disruptionsAllowed": allowed, **(status or {})}}


def hpa(
    name: str = "web", target: str = "web", kind: str = "Deployment", version: str = "apps/v1", **spec: Any
) -> Object:
    return thing(
        "autoscaling/v2",
        "HorizontalPodAutoscaler",
        name,
        spec={"scaleTargetRef": {"apiVersion": version, "kind": kind, "name": target}, **spec},
    )


def pod_metrics(name: str, window: str, at: str = NOW, **usage: Object) -> Object:
    containers = [{"name": container, "usage": amounts} for container, amounts in usage.items()]
    return thing("metrics.k8s.io/v1beta1", "PodMetrics", name, timestamp=at, window=window, containers=containers)


def quota_of(name: str, hard: Object, status: Object | None = None, **spec: Any) -> Object:
    return thing("v1", "ResourceQuota", name, spec={"hard": hard, **spec}) | ({"status": status} if status else {})


def limit_range(name: str, kind: str = "Container", **item: Any) -> Object:
    return thing("v1", "LimitRange", name, spec={"limits": [{"type": kind, **item}]})


def bound_claim(name: str, volume: str, **spec: Any) -> Object:
    made = thing("v1", "PersistentVolumeClaim", name, spec={"volumeName": volume, **spec}, status={"phase": "Bound"})
    return meta(made, annotations={"pv.kubernetes.io/bind-completed": "yes"})


def persistent_volume(name: str, reach: dict[str, list[str]] | None = None, **spec: Any) -> Object:
    """`reach` has the values that each label of a node may have."""
    if reach:
        term = {"matchExpressions": [{"key": key, "operator": "In", "values": values} for key, values in reach.items()]}
        spec["nodeAffinity"] = {"required": {"nodeSelectorTerms": [term]}}
    return thing("v1", "PersistentVolume", name, "", spec=spec)


def attached_volume(mode: str = "ReadWriteOnce", **spec: Any) -> list[Object]:
    """The claim `data`, its volume, and the volume's attachment to node a."""
    source = {"attacher": "block.test", "nodeName": "a", "source": {"persistentVolumeName": "disk"}}
    return [
        bound_claim("data", "disk", accessModes=[mode]),
        with_spec(
            persistent_volume("disk", accessModes=[mode], csi={"driver": "block.test", "volumeHandle": "1"}), **spec
        ),
        thing("storage.k8s.io/v1", "VolumeAttachment", "disk", "", spec=source),
    ]


def resource_slice(name: str, driver: str, on: str, devices: list[Object]) -> Object:
    pool = {"name": on, "generation": 1, "resourceSliceCount": 1}
    return thing(
        "resource.k8s.io/v1",
        "ResourceSlice",
        name,
        spec={"driver": driver, "nodeName": on, "pool": pool, "devices": devices},
    )


def scheduler_config(indent: int | None = None, **fields: Any) -> str:
    return json.dumps(
        {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration", **fields}, indent=indent
    )


def listing(items: list[Object]) -> str:
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items})


def run(items: list[Object], *words: str, **files: str) -> "subprocess.CompletedProcess[str]":
    """`files` are written to the working folder, by name."""
    with tempfile.TemporaryDirectory() as folder:
        files["cluster"] = listing(items)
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
