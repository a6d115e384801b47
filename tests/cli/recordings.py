# SPDX-License-Identifier: Apache-2.0
"""Asks tightfit what the real cluster-autoscaler was asked in data/cluster-autoscaler."""
import json
import pathlib
import tarfile
from typing import Any

from launcher import launch

ARCHIVE = pathlib.Path(__file__).resolve().parent / "data/cluster-autoscaler/recordings.tar.xz"
# The other flags of a recording are timers.
KNOWN_FLAGS = ("blocking-system-", "expendable-", "ignore-", "min-replica-", "skip-", "scale-down-utilization-",
               "scale-down-gpu-", "scale-down-unready-enabled")


def unpack(folder: pathlib.Path, packed: pathlib.Path = ARCHIVE) -> None:
    with tarfile.open(packed) as archive:
        for member in archive:
            if source := archive.extractfile(member):
                (folder / member.name).parent.mkdir(exist_ok=True)
                (folder / member.name).write_bytes(source.read())


def ask(program: str, folder: pathlib.Path, recording: Any, *words: str) -> Any:
    """The answer as JSON about the folder's cluster, with the flags of the recording."""
    flags = [f"{name}={value}" for name, value in recording["flags"].items() if name.startswith(KNOWN_FLAGS)]
    flags += [f"nodes={least}:1000:{group}" for group, least in recording.get("minSizes", {}).items()]
    command = [
        *words,
        "-f",
        str(folder / "cluster.json"),
        "-o",
        "json",
        *(f"--autoscaler-flag={flag}" for flag in flags),
    ]
    return json.loads(launch(*command, tightfit=program, cwd=None, check=True).stdout)


def forecast(program: str, folder: pathlib.Path, run: Any, *words: str) -> tuple[int, int, int]:
    """The lowest, median and highest number of nodes at the end of a recorded run."""
    config = [] if run["scheduler"] == "default" else ["-c", run["scheduler"]]
    seconds = run["seconds"] if run["speed"] == 1 else 6 * 3600  # the others came to rest
    outcome = ask(program, folder, run, "simulate", *config, f"--duration={seconds}s", "--rollout-interval=0", *words)[
        "outcome"
    ]
    return outcome["lowest"]["nodes"], outcome["median"]["nodes"], outcome["highest"]["nodes"]
