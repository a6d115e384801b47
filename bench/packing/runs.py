# SPDX-License-Identifier: Apache-2.0
"""Runs packing_replay, and reads its answers."""
import collections
import concurrent.futures
import contextlib
import json
import os
import pathlib
import statistics
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Mapping

from packing.rivals import DEFAULT, Json
from packing.workloads import Script

POLICIES = pathlib.Path(__file__).resolve().parents[2] / "configs/policies"
FORMER, ALONE = "pack-gpus-0.3", "TightFit alone"
Config = Json | pathlib.Path
OURS: dict[str, Config] = {
    **{name: POLICIES / f"{name}.yaml" for name in ("pack-gpus", "pack-gpus-spread-cpu", "best-fit")},
    FORMER: POLICIES / f"former/{FORMER}.yaml",
    ALONE: {**DEFAULT, "profiles": [{
        "plugins": {"score": {"disabled": [{"name": "TightFitReplicas"}]}},
        "pluginConfig": [{"name": "TightFit", "args": {
            "apiVersion": "tightfit.dev/v1alpha1", "kind": "TightFitArgs", "policy": "pack-gpus"}}]}]},
}
PENDING = -1

Outcome = dict[str, float]  # by measure
Outcomes = dict[str, Outcome]  # by configuration


@contextlib.contextmanager
def files_of(*configs: Config) -> Iterator[list[str]]:
    with tempfile.TemporaryDirectory() as folder:
        files = []
        for i, config in enumerate(configs):
            if isinstance(config, pathlib.Path):
                files.append(config)
            else:
                files.append(pathlib.Path(folder, f"{i}.json"))
                files[-1].write_text(json.dumps(config))
        yield [str(file) for file in files]


def replay(program: pathlib.Path, script: Script, *arguments: str) -> list[list[list[str]]]:
    """Returns the names and values of each line of the answer."""
    answer = subprocess.check_output([program, *arguments], input="\n".join(script.lines), text=True)
    return [[word.split("=") for word in line.split()] for line in answer.splitlines()]


def measure(program: pathlib.Path, script_of: Callable[[int], Script], seeds: range,
            configs: Mapping[str, Config]) -> Outcomes:
    """Returns the means of the seeds that have a measure. Every configuration gets the same pods."""
    samples: dict[str, dict[str, list[float]]] = {name: collections.defaultdict(list) for name in configs}
    jobs = int(os.environ.get("TIGHTFIT_JOBS") or os.cpu_count() or 1)
    with files_of(*configs.values()) as files, concurrent.futures.ThreadPoolExecutor(jobs) as pool:

        def run(seed: int) -> list[Outcome]:
            script = script_of(seed)
            outcomes = [{name: float(value) for name, value in line} for line in replay(program, script, *files)]
            for outcome in outcomes:
                if "gpus" in outcome:
                    outcome["gpu_percent"] = 100 * outcome.pop("gpus") / script.gpus
            return outcomes

        for outcomes in pool.map(run, seeds):
            for config, outcome in zip(configs, outcomes, strict=True):
                for name, value in outcome.items():
                    samples[config][name].append(value)
    return {config: {name: statistics.fmean(values) for name, values in samples[config].items()} for config in configs}


def placements(program: pathlib.Path, script: Script, config: Config, orders: int) -> list[list[tuple[int, int]]]:
    """Returns, for each order of ties, the workload and the node of each replica at the end. A node may be PENDING."""
    with files_of(config) as files:
        lines = replay(program, script, "--placements", str(orders), *files)
    return [[(int(workload), int(node)) for workload, node in line] for line in lines]
