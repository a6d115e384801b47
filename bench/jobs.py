#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Replays jobs under cluster-autoscaler's defaults.

saving: the table of docs/results.md, and the verdicts of `suggest`. It needs Azure's trace: see docs/results.md.
growth: the CPU time for ten times the jobs on ten times the nodes, and the memory for a million rows.
reading: the CPU time for a recording, against that for a dump of the same size.
"""
import argparse
import collections
import json
import os
import pathlib
import random
import statistics
import tempfile
import time
from collections.abc import Iterable
from typing import Any

import cpu_time
from azure_jobs import Job, draw_jobs
from gates import read_gates

Object = dict[str, Any]

BEGIN = 1_795_996_800  # any Monday
CONFIGURATIONS = ("default", "MostAllocated", "pack-nodes", "pack-jobs")


def write_jobs(path: pathlib.Path, jobs: Iterable[Job]) -> int:
    count = 0
    with path.open("w") as file:
        file.write("name,start,duration,cpu,memory\n")
        for count, job in enumerate(jobs, 1):
            file.write(f"ci/batch-{job.batch},{BEGIN + job.start},{job.duration},{job.milli_cpu}m,{job.mebibytes}Mi\n")
    return count


def write_cluster(path: pathlib.Path, nodes: int, deployments: int = 0, seed: int = 0) -> None:
    """The nodes have 32 cores. The pods of the Deployments are invented, and spread over the nodes."""
    draw = random.Random(seed)
    items: list[Object] = [
        {
            "apiVersion": "v1",
            "kind": "Node",
            "metadata": {
                "name": f"n{i}",
                "labels": {
                    "kubernetes.io/hostname": f"n{i}",
                    "topology.kubernetes.io/zone": "abc"[i % 3],
                    "node.kubernetes.io/instance-type": "big",
                },
            },
            "status": {"allocatable": {"cpu": "32", "memory": "128Gi", "pods": "110"}},
        }
        for i in range(nodes)
    ]
    for number in range(deployments):
        cpu, labels = draw.choice([250, 500, 1000, 2000]), {"app": f"s{number}"}
        owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"s{number}-5c8d7", "controller": True}
        container = {
            "name": "main",
            "image": "app",
            "resources": {"requests": {"cpu": f"{cpu}m", "memory": f"{3 * cpu}Mi"}},
        }
        items.append(
            {
                "apiVersion": "v1",
                "kind": "Service",
                "metadata": {"name": f"s{number}", "namespace": "web"},
                "spec": {"selector": labels},
            }
        )
        for replica in range(draw.choice([2, 2, 3, 3, 4, 6, 12])):
            items.append(
                {
                    "apiVersion": "v1",
                    "kind": "Pod",
                    "status": {"phase": "Running"},
                    "spec": {"nodeName": f"n{len(items) % nodes}", "containers": [container]},
                    "metadata": {
                        "name": f"s{number}-{replica}",
                        "namespace": "web",
                        "labels": labels,
                        "ownerReferences": [owner],
                    },
                }
            )
    path.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))


def ask(tightfit: str, folder: pathlib.Path, *words: str) -> tuple[Object, cpu_time.Run]:
    done = cpu_time.run(tightfit, *words, "-f", str(folder / "cluster.json"), "--trace", str(folder / "jobs.csv"),
                        "--autoscaler=cluster-autoscaler", "--assume-complete", "-o", "json")
    return json.loads(done.output), done


def replay(tightfit: str, folder: pathlib.Path, jobs: int, *words: str) -> tuple[Object, cpu_time.Run]:
    """Returns the measures of one run, in which every job must have run."""
    answer, done = ask(tightfit, folder, "simulate", "--orders=1", *words)
    measures: Object = answer["outcome"]["median"]
    if answer["forecast"]["history"]["jobs"] != jobs or measures["podsWaiting"] != 0 or measures["nodeHours"] == 0:
        raise SystemExit(f"not all of the {jobs} jobs have run: {measures}")
    nodes = collections.defaultdict(set)
    for pod in answer["pods"]:
        nodes[pod["pod"]].add(pod["node"])
    return {**measures, "servicesOnOneNode": sum(len(each) == 1 for each in nodes.values())}, done


def saving(tightfit: str, folder: pathlib.Path, gates: Object) -> bool:
    if not (data := os.environ.get("TIGHTFIT_DATA")):
        print("skipped: TIGHTFIT_DATA is not set")
        return True
    passes = True
    print(
        "| Deployments | scoring | node-hours saved | mean wait | 95th percentile | services on one node"
        " |\n|---|---|---|---|---|---|"
    )
    for deployments in 0, 100:
        runs: dict[str, list[Object]] = {name: [] for name in CONFIGURATIONS}
        for seed in range(1, 21):
            jobs = write_jobs(folder / "jobs.csv", draw_jobs(pathlib.Path(data, "azure-v1"), seed))
            write_cluster(folder / "cluster.json", 21, deployments, seed)
            for name, measures in runs.items():
                measures.append(replay(tightfit, folder, jobs, "-c", name, "--rollout-interval=1d")[0])
        for name, measures in runs.items():
            saved = [
                100 - 100 * own["nodeHours"] / first["nodeHours"]
                for own, first in zip(measures, runs["default"], strict=True)
            ]
            mean, high = (
                statistics.mean(each[key] for each in measures) for key in ("meanJobWaitSeconds", "p95JobWaitSeconds")
            )
            down = (
                f"{sum(each['servicesOnOneNode'] for each in measures)} of {deployments * len(measures):,}"
                if deployments
                else ""
            )
            cell = "" if name == "default" else f"{statistics.mean(saved):.1f} % ({min(saved):.1f} to {max(saved):.1f})"
            print(f"| {deployments} | {name} | {cell} | {mean:.0f} s | {high:.0f} s | {down} |", flush=True)
    write_cluster(folder / "cluster.json", 21)
    for seed in range(1, 4):
        write_jobs(folder / "jobs.csv", draw_jobs(pathlib.Path(data, "azure-v1"), seed))
        answer, _ = ask(tightfit, folder, "suggest", "--no-files")
        print(f"sample {seed}: {answer['saving']['percent']} %: {answer['verdict']}", flush=True)
        passes = passes and answer["outcome"] == "Change" and answer["saving"]["percent"] >= gates["saving_percent"]
    return passes


def invented_jobs(count: int, days: int) -> Iterable[Job]:
    """A day has a peak at noon. 10,000 jobs a day keep about 20 nodes busy."""
    draw = random.Random(1)
    for number in range(count):
        start = draw.randrange(days) * 86400 + round(draw.triangular(0, 86400))
        cores = draw.choice([1, 1, 2, 4, 8])
        yield Job(
            number, start, round(60 + draw.expovariate(1 / 1500)), 1000 * cores, draw.choice([2048, 4096]) * cores
        )


def growth(tightfit: str, folder: pathlib.Path, gates: Object) -> bool:
    runs = []
    for count, days, nodes in (20_000, 2, 20), (200_000, 2, 200), (1_000_000, 10, 200):
        write_cluster(folder / "cluster.json", nodes)
        measures, done = replay(
            tightfit, folder, write_jobs(folder / "jobs.csv", invented_jobs(count, days)), "-c", "pack-nodes"
        )
        print(
            f"{count} jobs in {days} days on {measures['nodeHours'] / 24 / days:.0f} nodes: {done.seconds:.2f} s,"
            f" {done.megabytes:.0f} MB",
            flush=True,
        )
        runs.append(done)
    print(f"ten times the jobs on ten times the nodes take {runs[1].seconds / runs[0].seconds:.1f} times the CPU time")
    return bool(runs[1].seconds <= gates["growth"] * runs[0].seconds and runs[2].megabytes < gates["megabytes"])


def recorded_pod(number: int, step: int) -> Object:
    """The pod of a Job when it is created, bound, running, finished and deleted, which are the steps 0 to 4."""
    def at(second: int) -> str:
        return time.strftime("%FT%TZ", time.gmtime(BEGIN + 10 * number + second))
    container = {"name": "main", "image": "ci/runner:1", "resources": {"requests": {"cpu": "10m", "memory": "16Mi"}},
                 "env": [{"name": f"VARIABLE_{i}", "value": f"the value {i} of job {number}"} for i in range(20)]}
    state = (
        {"terminated": {"startedAt": at(1), "finishedAt": at(9), "exitCode": 0}}
        if step > 2
        else {"running": {"startedAt": at(1)}}
    )
    status = {
        "phase": "Succeeded" if step > 2 else "Running",
        "startTime": at(1),
        "containerStatuses": [{"name": "main", "state": state}],
        "conditions": [
            {"type": each, "status": "True", "lastTransitionTime": at(1)}
            for each in ("Initialized", "Ready", "PodScheduled")
        ],
    }
    return {"apiVersion": "v1", "kind": "Pod", "status": status if step > 1 else {"phase": "Pending"},
            "metadata": {"name": f"job-{number}", "namespace": "ci", "uid": str(number), "resourceVersion": str(step),
                         "creationTimestamp": at(0), "labels": {"job-name": f"job-{number}"}},
            "spec": {"restartPolicy": "Never", "containers": [container]}}


def reading(tightfit: str, folder: pathlib.Path, gates: Object) -> bool:
    jobs, passes = 8000, True
    write_cluster(folder / "cluster.json", 3)
    for form, indent in ("events on one line", None), ("indented pods", 4):
        dumps = json.JSONEncoder(indent=indent, separators=None if indent else (",", ":")).encode
        with (folder / "jobs.csv").open("w") as file:
            for number in range(jobs):
                for step, event in enumerate(("ADDED", "MODIFIED", "MODIFIED", "MODIFIED", "DELETED")):
                    pod = recorded_pod(number, step)
                    print(dumps(pod if indent else {"type": event, "object": pod}), file=file)
            size = file.tell()
        pods = size // len(dumps(recorded_pod(jobs, 2)))
        (folder / "dump.json").write_text(
            '{"kind":"List","items":[' + ",".join(dumps(recorded_pod(i, 2)) for i in range(pods)) + "]}"
        )
        ratios = []
        for _ in range(5):
            answer, own = ask(tightfit, folder, "simulate", "--runs=1", "--duration=1m")
            peer = cpu_time.run(tightfit, "requests", f"job-{pods - 1}", "-f", str(folder / "dump.json"), "-o", "json")
            if answer["forecast"]["history"]["jobs"] != jobs or f"job-{pods - 1}" not in str(peer.output):
                raise SystemExit("a file was not read to its end")
            ratios.append(own.seconds / peer.seconds)
        print(
            f"{form}, {size / 1e6:.0f} MB: {statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
            " times the time of a dump"
        )
        passes = passes and statistics.median(ratios) <= gates["of_dump"]
    return passes


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tightfit", type=os.path.abspath, help="an optimized build")
    checks = {"saving": saving, "growth": growth, "reading": reading}
    parser.add_argument("check", choices=checks)
    options = parser.parse_args()
    gates = read_gates("jobs")
    with tempfile.TemporaryDirectory() as folder:
        if not checks[options.check](options.tightfit, pathlib.Path(folder), gates):
            raise SystemExit(f"a gate is missed: {gates}")


if __name__ == "__main__":
    main()
