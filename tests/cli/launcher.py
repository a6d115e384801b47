# SPDX-License-Identifier: Apache-2.0
"""Starts the built executable. Every test script gets its folder as the first argument."""
import os
import pathlib
import subprocess
import sys
import unittest
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]


def program() -> pathlib.Path:
    return pathlib.Path(sys.argv[1], "tightfit").resolve()


def launch(*words: str | pathlib.Path, tightfit: str | pathlib.Path = "", **options: Any) -> "subprocess.CompletedProcess[Any]":
    """Takes the options of subprocess.run. By default the program runs in ROOT, reads nothing, and its output is returned as text."""
    defaults: dict[str, Any] = {"cwd": ROOT, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
    if options.get("input") is None:
        defaults["stdin"] = subprocess.DEVNULL
    return subprocess.run([tightfit or program(), *words], check=options.pop("check", False), **(defaults | options))


def start(*words: str, **options: Any) -> "subprocess.Popen[bytes]":
    return subprocess.Popen([program(), *words], stdin=subprocess.PIPE, stdout=subprocess.PIPE, **options)


def bash(script: str, cwd: str | pathlib.Path, stand_ins: str | pathlib.Path) -> "subprocess.CompletedProcess[str]":
    """Runs a script up to its first failure. PATH begins with the folder `stand_ins`, and then has the built executable."""
    path = os.pathsep.join([str(stand_ins), str(program().parent), os.environ["PATH"]])
    return subprocess.run(["bash", "-eo", "pipefail", "-c", script], cwd=cwd, env={**os.environ, "PATH": path},
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


def main() -> None:
    result = unittest.main(argv=sys.argv[:1] + sys.argv[2:], exit=False).result
    # The summary of tests/run.sh repeats these lines.
    for reason in sorted({reason for _, reason in result.skipped}):
        print(f"skipped: tests of {pathlib.Path(sys.argv[0]).name}: {reason}")
    sys.exit(0 if result.wasSuccessful() and (result.testsRun or result.skipped) else 1)
