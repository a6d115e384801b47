#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""usage: report.py FOLDER GATES.json

Prints the ratios of the runs of kernel_bench, table_bench, header_bench and placement_bench whose
results are in the folder, and exits 1 when a gate is missed.

A kernel passes when its time is at most `floor` times the memory floor, however fast the
scalar kernel is. Placing passes when the caching scheduler is `faster` than
whole cycles by that factor. All times are medians of CPU time in one process.
"""
import json
import os
import re
import sys

from gates import read_gates


def cpu_name():
    """Model and family of this CPU, as the kernel names them."""
    fields = {}
    try:
        with open("/proc/cpuinfo", encoding="utf-8") as info:
            for line in info:
                key, _, value = line.partition(":")
                fields.setdefault(key.strip(), value.strip())
    except OSError:
        pass
    return "{}, family {} model {}".format(*(fields.get(key, "?") for key in
                                             ("model name", "cpu family", "model")))


def medians(folder, program, per):
    """Median time per row or pod in ns, by the benchmark's name, in the order of registration."""
    unit = {"ns": 1.0, "us": 1e3, "ms": 1e6}
    with open(os.path.join(folder, program + ".json"), encoding="utf-8") as file:
        runs = [run for run in json.load(file)["benchmarks"] if run.get("aggregate_name") == "median"]
    times = {}
    for run in sorted(runs, key=lambda run: run["family_index"]):
        name = run["run_name"].removesuffix("/manual_time")
        # A benchmark with manual time reports CPU time.
        time = run["cpu_time" if name == run["run_name"] else "real_time"]
        times[name] = time * unit[run["time_unit"]] / run[per]
    return times


def verdict(gate, floor):
    """(passed, word for the table)"""
    if floor <= gate["floor_stretch"]:
        return True, "pass, stretch"
    if floor <= gate["floor"]:
        return True, "pass"
    return False, "MISSED: at most {}".format(gate["floor"])


def gate_table(times, gates):
    """Prints the gated cases; returns how many of them were missed."""
    missed = 0
    print("| kernel | strategy | rows | resources | ns per row | of the floor | of division | gate |")
    print("|---|---|---|---|---|---|---|---|")
    for name, time in times.items():
        match = re.fullmatch(r"(\w+)/(\w+)/(\d+)/(\d+)", name)
        if not match or match[1] in ("floor", "scalar"):
            continue
        kernel, strategy, rows, resources = match.groups()
        floor = time / times[f"floor/{rows}/{resources}"]
        division = times[f"scalar/{strategy}/{rows}/{resources}"] / time
        word = "no gate"
        for gate in gates["gates"]:
            if kernel in gate["kernels"] and strategy in gate["strategies"] and int(rows) >= gate.get("least_rows", 0):
                passed, word = verdict(gate, floor)
                missed += not passed
        print(f"| {kernel} | {strategy} | {rows} | {resources} | {time:.3f} | {floor:.2f} "
              f"| {division:.1f} | {word} |")
    return missed


def variant_table(times, own):
    """Time per row scored, as a multiple of the plain case, or of the floor's with caches as cold.
    Only TightFit's own strategies have a gate; returns how many kernels missed it."""
    missed = 0
    print("\n| kernel | variant | ns per row scored | of the plain case | of the floor |")
    print("|---|---|---|---|---|")
    for name, time in times.items():
        match = re.fullmatch(r"(\w+)(/\w+)(/\d+/\d+)/(\w+)", name)
        if match:
            kernel, strategy, size, variant = match.groups()
            floor = times.get(f"floor{size}/{variant}")
            if variant == "own" and kernel in own["kernels"]:
                missed += time > own["of_plain"] * times[kernel + strategy + size]
            print(f"| {kernel} | {variant} | {time:.3f} | {time / times[kernel + strategy + size]:.2f} "
                  f"| {f'{time / floor:.2f}' if floor else '-'} |")
    return missed


def table_table(times, scalar):
    """Time per updated row, as a multiple of scoring a row with divisions."""
    print("\n| changed | rows at a time | ns per row | of a score by division |")
    print("|---|---|---|---|")
    for name, time in times.items():
        kind, rows = name.split("/")
        print(f"| {kind} | {rows} | {time:.1f} | {time / scalar:.2f} |")


def header_table(times: dict[str, float], most: float) -> int:
    """Prints the time of a table through tightfit.hpp; returns how many gates were missed."""
    missed = 0
    print("\n| policy | ns per row through the C++ header | of the C call | gate |")
    print("|---|---|---|---|")
    for name, time in times.items():
        side, policy = name.split("/")
        if side != "header":
            continue
        ratio = time / times[f"c/{policy}"]
        missed += ratio > most
        print(f"| {policy} | {time:.2f} | {ratio:.2f} | {'pass' if ratio <= most else f'MISSED: {most}'} |")
    return missed


def placement_table(times, gates):
    """Prints the speed of the caching scheduler; returns how many gates were missed."""
    missed = 0
    print("\n| nodes / templates | ns per pod | whole cycles | gate |")
    print("|---|---|---|---|")
    for name, time in times.items():
        method, _, key = name.partition("/")
        if method != "scheduler":
            continue
        faster = times[f"whole_cycle/{key}"] / time
        wanted = gates["placement"][key.split("/")[0]]
        word = "pass" if faster >= wanted else f"MISSED: {wanted} times"
        missed += faster < wanted
        print(f"| {key.replace('/', ' / ')} | {time:.0f} | {faster:.0f} times | {word} |")
    return missed


def unmeasured(times, gates):
    """Kernels that have gates but did not run on this machine."""
    wanted = {kernel for gate in gates["gates"] for kernel in gate["kernels"]}
    return sorted(wanted - {name.split("/")[0] for name in times})


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    kernels, table, placement = (medians(sys.argv[1], program, per) for program, per in
                                 (("kernel_bench", "rows"), ("table_bench", "rows"), ("placement_bench", "pods")))
    gates = {name: read_gates(name, sys.argv[2]) for name in ("gates", "own", "header", "placement")}
    print(f"CPU: {cpu_name()}\n")
    missed = gate_table(kernels, gates)
    missed += variant_table(kernels, gates["own"])
    table_table(table, kernels["scalar/LeastAllocated/5000/2"])
    missed += header_table(medians(sys.argv[1], "header_bench", "rows"), gates["header"]["of_c"])
    missed += placement_table(placement, gates)
    print()
    for kernel in unmeasured(kernels, gates):
        print(f"skipped: this CPU cannot run {kernel}, its gates were not tried")
    if missed:
        sys.exit(f"{missed} gates missed")
    print("all gates met")


if __name__ == "__main__":
    main()
