# SPDX-License-Identifier: Apache-2.0
"""Every answer has one shape and fits a screen, and it names the cause that decides."""

import contextlib
import fcntl
import gzip
import json
import os
import pathlib
import pty
import re
import struct
import subprocess
import sys
import termios

import pytest
from launcher import ROOT, launch, program

QUESTIONS = [
    "explain {pod}",
    "explain node/{node}",
    "drain",
    "drain {node}",
    "capacity --cpu 1500m --memory 3000Mi",
    "simulate --from-empty",
    "simulate --remove-nodes worst-zone --runs 3",
    "simulate --remove-nodes {node} --runs 3",
    "simulate --duration 6h --runs 2",
    "compare default pack-nodes",
    "compare default pack-nodes best-fit pack-gpus --rollouts 1 --runs 2",
    "suggest --no-files --runs 2 --rollout-interval 0",
]


def on_terminal(*words):
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 24, 80, 0, 0))
    command = [program(), *words, "--color=never"]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=theirs, stderr=subprocess.DEVNULL) as process:
        os.close(theirs)
        text = b""
        with contextlib.suppress(OSError):
            while part := os.read(ours, 65536):
                text += part
    os.close(ours)
    assert process.returncode in (0, 1), words
    return text.decode().replace("\r", "")


def check_shape(*words):
    text = on_terminal(*words)
    told = f"{words}\n{text}"
    opening = re.sub(r"^(Not sure: (.|\n)*?\.\n|Warning: .*\n( +.*\n)*)+", "", text)
    assert 1 <= len(opening.split("\n\n")[0].splitlines()) <= 2, told
    assert len(re.sub(r"\n(Risk .*\n( +.*\n)*)+", "", text).splitlines()) <= 30, told
    labels = re.findall(r"^(Why|Fix|Risk)  ", text, re.MULTILINE)
    assert labels == sorted(labels, key=["Why", "Fix", "Risk"].index), told
    assert not re.search(r"^ {6}4\. ", text, re.MULTILINE), told
    assert all(len(line) <= 80 or "kubectl " in line for line in text.splitlines()), told
    to_paste = r"if it requested \S+ \S+ instead of \S+|a pod with cpu 1500m and memory 3000Mi|with \d+Mi, the"
    assert not re.search(r"(?<![\w.-])\d{4,}(m|Mi)\b", re.sub(to_paste, "", " ".join(text.split()))), told


def cluster_file(name, folder):
    path = folder / f"{name}.json"
    if name == "shop":
        return ROOT / "configs/examples/shop/cluster.json"
    if name.isdigit():
        sizes = [name, str(int(name) * 8), "--seed", name]
        path.write_bytes(subprocess.check_output([sys.executable, ROOT / "bench/make_cluster.py", *sizes]))
        return path
    packed = pathlib.Path(os.environ.get("TIGHTFIT_DATA", ""), f"newcomer/{name}.json.gz")
    if not packed.exists():
        pytest.skip("TIGHTFIT_DATA has no folder newcomer")
    path.write_bytes(gzip.decompress(packed.read_bytes()))
    return path


@pytest.mark.long
@pytest.mark.parametrize("name", ["eks", "onprem", "shop", "10", "60", "500"])
def test_answers_fit_a_screen(name, tmp_path):
    path = cluster_file(name, tmp_path)
    items = json.loads(path.read_text())["items"]
    pods = {"{namespace}/{name}".format(**each["metadata"]): each["spec"] for each in items if each["kind"] == "Pod"}
    running = [title for title, spec in pods.items() if spec.get("nodeName")]
    pending = [title for title, spec in pods.items() if not spec.get("nodeName")]
    questions = [each.format(pod=running[-1], node=pods[running[-1]]["nodeName"]) for each in QUESTIONS]
    questions += ["explain", "simulate"] * bool(pending) + [f"explain {title}" for title in pending[:5]]
    has_zones = "topology.kubernetes.io/zone" in json.dumps([each for each in items if each["kind"] == "Node"])
    for question in questions:
        if has_zones or "worst-zone" not in question:
            check_shape(*question.split(), "-f", path)


@pytest.mark.parametrize("name", ["eks", "onprem"])
def test_answers_about_autoscalers_fit_a_screen(name, tmp_path):
    path = cluster_file(name, tmp_path)
    check_shape("hpa", "explain", "-f", path)
    check_shape("hpa", "explain", "-f", path, "-f", cluster_file(f"{name}-metrics", tmp_path))
    for command in ("replay", "sweep") if name == "onprem" else ():
        check_shape("hpa", command, "-f", path, "--series", os.environ["TIGHTFIT_DATA"] + "/newcomer/portal.csv")


@pytest.mark.parametrize("path", sorted((ROOT / "configs/policies").glob("*.yaml")), ids=lambda path: path.stem)
def test_the_plot_of_a_policy_fits_two_screens(path):
    assert len(on_terminal("plot", path).splitlines()) <= 60
    assert launch("plot", path).stdout == launch("plot", "-c", path).stdout
