# SPDX-License-Identifier: Apache-2.0
"""Runs the commands of a case file with the built executables and compares what comes.

A case file holds comments ("# ..."), and for each command
  $ COMMAND   run by bash in tests/cli/data, with the built tightfit first in PATH
  > LINE      of stdout; "\\ no newline" after the last one if it does not end
  ! LINE      of stderr
  [exit N]    the exit status, when it is not 0
in this order. Sentences may change without the cases: of messages on stderr, and of documents that
a command prints with -o json, the file has only the facts (see facts.py). Whatever has apiVersion
tightfit.dev/... in JSON on stdout must also satisfy configs/schema/KIND.schema.json. --update
writes what came into the file: read the difference.
"""
import difflib
import json
import os
import subprocess

import facts
import pytest
import schemas
from launcher import ROOT, program

CASES = ROOT / "tests/cli/cases"
NO_NEWLINE = "\\ no newline"


def marked(text, mark):
    if not text:
        return []
    lines = text.split("\n")
    ended = lines[-1] == ""
    if ended:
        lines.pop()
    lines = [f"{mark} {line}".rstrip() if not line else f"{mark} {line}" for line in lines]
    return lines if ended else lines + [NO_NEWLINE]


def parse(path):
    """The file as blocks: ("text", lines) or ("case", command, expected lines)."""
    blocks = []
    for line in path.read_text().splitlines():
        if line.startswith("$ "):
            blocks.append(["case", line[2:], []])
        elif line[:1] in (">", "!", "[", "\\") and blocks and blocks[-1][0] == "case":
            blocks[-1][2].append(line)
        elif blocks and blocks[-1][0] == "text":
            blocks[-1][1].append(line)
        else:
            blocks.append(["text", [line]])
    return blocks


def own_document(stdout):
    """The JSON document of ours that stdout has, or None."""
    try:
        document = json.loads(stdout)
    except ValueError:
        return None
    own = isinstance(document, dict) and str(document.get("apiVersion", "")).startswith("tightfit.dev/")
    return document if own else None


def run(command, folder):
    environment = {k: v for k, v in os.environ.items() if k not in ("NO_COLOR", "KUBECONFIG")}
    environment["PATH"] = f"{folder}:{environment['PATH']}"
    environment["TERM"] = "xterm-256color"
    environment["LC_ALL"] = "C.UTF-8"
    environment.setdefault("TMPDIR", "/tmp")
    process = subprocess.run(
        ["bash", "-o", "pipefail", "-c", command], cwd=ROOT / "tests/cli/data", env=environment,
        stdin=subprocess.DEVNULL, capture_output=True, timeout=120, check=False,
    )
    stdout, stderr = (stream.decode("utf-8") for stream in (process.stdout, process.stderr))
    document = own_document(stdout)
    # What jq has made one line of is meant to be seen in full.
    if document is not None and stdout.startswith("{\n"):
        got = [f"> {line}" for line in facts.of_document(document)]
    else:
        got = marked(stdout, ">")
    got += marked("\n".join(map(facts.of_message, stderr.split("\n"))), "!")
    if process.returncode != 0:
        got.append(f"[exit {process.returncode}]")
    return got, schemas.problem(document) if document is not None else None


@pytest.mark.parametrize("name", sorted(path.stem for path in CASES.glob("*.case")))
def test_case(name, pytestconfig):
    path, update = CASES / f"{name}.case", pytestconfig.getoption("update")
    blocks, written, wrong = parse(path), [], []
    assert any(block[0] == "case" for block in blocks)
    for block in blocks:
        if block[0] == "text":
            written += block[1]
            continue
        got, problem = run(block[1], program().parent)
        written += ["$ " + block[1], *got]
        if problem:
            wrong.append(f"`{block[1]}`: {problem}")
        if got != block[2] and not update:
            wrong += [f"`{block[1]}`:", *difflib.unified_diff(block[2], got, "expected", "got", lineterm="")]
    if update:
        path.write_text("\n".join(written) + "\n")
    if wrong:
        pytest.fail("\n".join([str(path), *wrong]), pytrace=False)
