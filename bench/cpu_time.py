# SPDX-License-Identifier: Apache-2.0
"""Runs a program, and tells what it has used."""
import os
import subprocess
import tempfile
from typing import NamedTuple


class Run(NamedTuple):
    seconds: float  # of CPU time
    megabytes: float  # at the peak; a child begins with the peak of this process
    status: int
    output: str
    errors: str


def run(*command: str, check: bool = True) -> Run:
    """With `check`, exits if the program fails."""
    with tempfile.TemporaryFile("w+") as output, tempfile.TemporaryFile("w+") as errors:
        process = subprocess.Popen(command, stdout=output, stderr=errors)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        errors.seek(0)
        done = Run(
            usage.ru_utime + usage.ru_stime,
            usage.ru_maxrss * 1024 / 1e6,
            process.returncode,
            output.read(),
            errors.read(),
        )
    if check and done.status != 0:
        raise SystemExit(f"{' '.join(command)} exits with {done.status}\n{done.errors}")
    return done
