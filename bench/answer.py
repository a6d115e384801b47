#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""usage: answer.py TIGHTFIT GATES.json [--nodes N] [--pods N] [--rounds N]

Prints how much CPU time an answer of TIGHTFIT on a generated dump takes, from its start to its end,
as a multiple of `kubectl version --client`, which asks no cluster. Then, on 5,000 nodes, an answer
for which every plugin has something to do, as a multiple of `tightfit requests`, which reads the same
file and asks no plugin. The two sides run in turn. Exits 1 when that misses its gate in GATES.json, and
when the answer is not about all nodes of the dump.
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from dump_file import write_dump
from gates import read_gates


def run(command):
    """CPU time in s and the output."""
    with tempfile.TemporaryFile() as output:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0:
            sys.exit(f"{' '.join(command)} exits with {process.returncode}")
        output.seek(0)
        return usage.ru_utime + usage.ru_stime, output.read()


# Uses every plugin that filters or scores.
DEMANDING_POD = """
apiVersion: v1
kind: Pod
metadata: {name: demanding, namespace: team-0, labels: {app: app-15}}
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 5, preference: {matchExpressions: [{key: topology.kubernetes.io/zone, operator: Exists}]}}
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 5
        podAffinityTerm: {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: app-3}}}
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: app-15}}}
  topologySpreadConstraints:
  - {maxSkew: 5, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: app-15}}}
  - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: app-15}}}
  tolerations: [{key: dedicated, operator: Exists}]
  containers:
  - name: main
    image: registry.example/app:1
    ports: [{containerPort: 80, hostPort: 8080}]
    resources: {requests: {cpu: 500m, memory: 1Gi}}
"""


def measure(commands, rounds):
    """Least CPU time in s of each command, run in turn: what else the machine does only adds to it."""
    seconds = {name: [] for name in commands}
    for _ in range(rounds):
        for name, command in commands.items():
            seconds[name].append(run(command)[0])
    return {name: min(values) for name, values in seconds.items()}


def missed_on_many_nodes(tightfit, folder, gate, rounds):
    """Compares an answer on 5,000 nodes and 15,000 pods with the reading of its file."""
    dump, pod = Path(folder, "many.json"), Path(folder, "pod.yaml")
    write_dump(dump, 5000, 15000)
    pod.write_text(DEMANDING_POD, encoding="utf-8")
    question = ["demanding", "-n", "team-0", "-f", str(dump), "-f", str(pod)]
    least = measure({name: [tightfit, name, *question] for name in ("explain", "requests")}, rounds)
    ratio = least["explain"] / least["requests"]
    print(f"5000 nodes, 15000 pods, {dump.stat().st_size / 1e6:.0f} MB; every plugin has something to do")
    print(f"tightfit requests, which only reads: {least['requests']:.3f} s")
    print(f"tightfit explain:                    {least['explain']:.3f} s, {ratio:.2f} times that")
    return ratio > gate


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("tightfit")
    parser.add_argument("gates")
    parser.add_argument("--nodes", type=int, default=100)
    parser.add_argument("--pods", type=int, default=3000)
    parser.add_argument("--rounds", type=int, default=15)
    options = parser.parse_args()
    gate = read_gates("answer", options.gates)

    with tempfile.TemporaryDirectory() as folder:
        dump = Path(folder, "dump.json")
        write_dump(dump, options.nodes, options.pods)
        with open(dump, encoding="utf-8") as file:
            objects = json.load(file)["items"]
        names = {item["metadata"]["name"] for item in objects if item["kind"] == "Node"}
        pod = next(item["metadata"] for item in objects if item["kind"] == "Pod")
        question = ["-n", pod["namespace"], "--pod", pod["name"], "-f", str(dump)]
        answer = json.loads(run([options.tightfit, "score", *question, "--all", "-o", "json"])[1])
        if {node["node"] for node in answer["items"][0]["nodes"]} != names:
            sys.exit("the answer is not about the nodes of the dump")
        commands = {"tightfit": [options.tightfit, "explain", *question],
                    "kubectl": ["kubectl", "version", "--client"]}
        least = measure(commands, options.rounds)
        size = dump.stat().st_size
        missed = missed_on_many_nodes(options.tightfit, folder, gate["of_reading"], options.rounds)
    ratio = least["tightfit"] / least["kubectl"]
    print(f"{options.nodes} nodes, {options.pods} pods, {size / 1e6:.0f} MB; least CPU time of {options.rounds} rounds")
    print(f"kubectl version --client: {least['kubectl']:.3f} s")
    print(f"tightfit explain:         {least['tightfit']:.3f} s, {ratio:.2f} times that")
    if missed:
        sys.exit(f"gate missed: at most {gate['of_reading']} times reading")
    print("the gate is met")


if __name__ == "__main__":
    main()
