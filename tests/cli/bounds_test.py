# SPDX-License-Identifier: Apache-2.0
"""Asks about clusters that somebody has made as hard as their size allows: the work has to be bounded.

Each answer may take so much CPU time and has to say what stands beside it.
"""
import resource
import tempfile

import pytest
from launcher import launch
from small_cluster import bare_node, bare_pod, listing, meta, owned, persistent_volume, thing, workload

pytestmark = [pytest.mark.long, pytest.mark.huge]

CPU_SECONDS = 60  # for the slowest build; a release build takes a second or two
HOST = "kubernetes.io/hostname"


def node(number, **labels):
    name = f"n{number}"
    return meta(bare_node(name, {"cpu": "8", "memory": "32Gi"}), labels={HOST: name, **labels})


def pod(name, on=None, labels=None, owner=None, **spec):
    made = meta(bare_pod(name, "default", "10m", nodeName=on, **spec), labels=labels or {}) | {"status": {"phase": "Running" if on else "Pending"}}
    return owned(made, "ReplicaSet", owner, uid=owner) if owner else made


def replica_set(name, owner):
    made = workload(name, kind="ReplicaSet", labels={"a": "b"}, containers=[{"name": "c"}])
    return owned(meta(made, namespace="default"), "ReplicaSet", owner, uid=owner)


def term(number):
    return {"topologyKey": HOST, "labelSelector": {"matchLabels": {f"k{number}": "v"}}}


def spread(key, when="DoNotSchedule"):
    return {"maxSkew": 1, "topologyKey": key, "whenUnsatisfiable": when, "labelSelector": {"matchLabels": {"a": "b"}}}


def clusters():
    """Yields the difficulty of a cluster, its objects, a part of the answer, and the command if it is not `explain` for the pending pod."""
    nodes = [node(i) for i in range(1000)]
    terms = [term(i) for i in range(10000)]
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    placed = [pod(f"p{i}", f"n{i % 1000}", {f"k{i % 50}": "v"}) for i in range(2000)]
    yield ("10,000 affinity terms of the pod",
           [*nodes, *placed, pod("asked", affinity={"podAntiAffinity": {required: terms}})],
           "kube-scheduler: 0/1000 nodes are available: 1000 node(s) didn't match pod anti-affinity rules.")
    others = [pod(f"p{i}", f"n{i}", affinity={"podAntiAffinity": {required: terms[i * 10:i * 10 + 10]}}) for i in range(1000)]
    yield ("10,000 affinity terms of others",
           [*nodes, *others, pod("asked", labels={f"k{i}": "v" for i in range(10000)})],
           "0/1000 nodes are available: 1000 node(s) didn't satisfy existing pods anti-affinity rules.")
    labelled = [node(i, **{f"l{key}": str(i) for key in range(1000)}) for i in range(1000)]
    yield ("a million labels, each key a constraint",
           [*labelled, pod("asked", topologySpreadConstraints=[spread(f"l{key}") for key in range(500)])],
           "may go to n0 or to one of ")
    yield ("owners in a circle",
           [node(0), replica_set("one", "other"), replica_set("other", "one"), replica_set("self", "self"),
            pod("asked", labels={"a": "b"}, owner="one")],
           "would go to n0, the only node where it fits.")
    constraints = [spread(key, when) for key in ("zone", HOST) for when in ("DoNotSchedule", "ScheduleAnyway")]
    yield ("a domain for each of 10,000 nodes",
           [*[node(i, zone=f"z{i}") for i in range(10000)], pod("asked", topologySpreadConstraints=constraints)],
           "may go to n0 or to one of ")
    claims = [f"c{i}" for i in range(3000)]
    storage = {"accessModes": ["ReadWriteOnce"], "storageClassName": "s"}
    yield ("3,000 claims and as many volumes",
           [*nodes[:300], thing("storage.k8s.io/v1", "StorageClass", "s", "", provisioner="kubernetes.io/no-provisioner", volumeBindingMode="WaitForFirstConsumer"),
            *[thing("v1", "PersistentVolumeClaim", name, "default", spec={**storage, "resources": {"requests": {"storage": "1Gi"}}}) for name in claims],
            *[persistent_volume(name, **storage, capacity={"storage": "2Gi"}) | {"status": {"phase": "Available"}} for name in claims],
            pod("asked", volumes=[{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in claims])],
           "may go to n0 or to one of ")
    yield ("an owner for each pod",
           [*nodes, *[pod(f"p{i}", f"n{i % 1000}", {"a": "b"}, f"r{i}") for i in range(10000)], pod("asked")],
           "may go to n")
    yield ("8,000 workloads to place anew",
           [*nodes[:200], *[pod(f"p{i}", f"n{i % 200}", {"app": f"a{i}"}, f"r{i}") for i in range(8000)]],
           "All 8000 pods would find a node.", "simulate", "--from-empty")


def limit():
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS))


def test_the_work_is_bounded():
    wrong = []
    for title, items, expected, *question in clusters():
        with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
            file.write(listing(items))
            file.flush()
            done = launch(*(question or ["explain", "asked"]), "-f", file.name, preexec_fn=limit)
            said = " ".join(done.stdout.split())
            if done.returncode != 0 or expected not in said:
                wrong.append(f"{title}: exit status {done.returncode}\n  {said[:300]}\n  {done.stderr[:300]}")
    assert not wrong, "\n".join(wrong)
