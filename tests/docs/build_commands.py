#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs the blocks that build and install as written, with a home folder of their own.

They reconfigure build/release, so they are not among the *_test.py files, which run beside its users.
"""
import pathlib
import subprocess
import sys
import tempfile

from pages import ROOT, scripts


def follow(page: str, home: str) -> None:
    for script in scripts(page, __file__):
        # The real HOME has the caches of the compilers.
        subprocess.run(["bash", "-euxc", script.replace("~/", f"{home}/").replace(" && ", "\n")], cwd=ROOT, check=True)


def main() -> None:
    with tempfile.TemporaryDirectory() as home:
        follow("docs/hpa.md", home)
        for name in ("libtightfit.a", "libtightfit_hpa.a", "tightfit-hpa.pc"):
            if not any(pathlib.Path(home).rglob(name)):
                sys.exit(f"{name} was not installed")
        follow("docs/autoscaler.md", home)
        follow("docs/contributing.md", home)
    subprocess.run([ROOT / "plugins/bin/tightfit-autoscaler", "--help"], stdout=subprocess.DEVNULL, check=True)


if __name__ == "__main__":
    main()
