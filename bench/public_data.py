# SPDX-License-Identifier: Apache-2.0
"""Reads the public traces in the folder that TIGHTFIT_DATA names. See docs/results.md."""
import csv
import gzip
import io
import os
import pathlib
import sys

HELP = "docs/results.md says where to get the files"


def folder() -> pathlib.Path | None:
    named = os.environ.get("TIGHTFIT_DATA")
    return pathlib.Path(named).absolute() if named else None


def skips(what: str) -> bool:
    """Returns whether there is no data. In that case it prints a line that the summary of tests/run.sh repeats."""
    if folder() is None:
        print(f"skipped: {what}, because TIGHTFIT_DATA is not set; {HELP}", file=sys.stderr)
    return folder() is None


def read_text(name: str) -> str:
    """Reads the file `name` or `name`.gz. Exits if both are missing, so that a wrong folder skips nothing."""
    root = folder()
    if root is None:
        raise SystemExit(f"error: TIGHTFIT_DATA is not set; {HELP}")
    if (root / name).is_file():
        return (root / name).read_text(encoding="utf-8")
    if (root / f"{name}.gz").is_file():
        return gzip.decompress((root / f"{name}.gz").read_bytes()).decode()
    raise SystemExit(f"error: TIGHTFIT_DATA lacks {root / name}; {HELP}")


def read_table(name: str) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(read_text(name))))
