# SPDX-License-Identifier: Apache-2.0
"""Runs the blocks that need a cluster, Prometheus or Docker as written, with the programs of stand_ins/."""
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import tarfile
import tempfile
import unittest

import launcher
from pages import ROOT, scripts, search_path

EXAMPLES = ROOT / "configs/examples"


def need_go_programs():
    for name in "plugins/bin/tightfit-scheduler", "plugins/bin/tightfit-autoscaler":
        if not (ROOT / name).exists():
            launcher.stop_without(name, "go build -o plugins/bin/ ./plugins/cmd/tightfit-{scheduler,autoscaler}")


class ClusterCommandsTest(unittest.TestCase):
    def setUp(self):
        launcher.program()
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.home = pathlib.Path(scratch.name)
        (self.home / "configs").symlink_to(ROOT / "configs")
        path = f"{ROOT}/tests/docs/stand_ins:{ROOT}/plugins/bin:{search_path()}"
        self.options = {"cwd": self.home, "env": {**os.environ, "HOME": scratch.name, "PATH": path},
                        "stdin": subprocess.DEVNULL, "text": True}

    def shell(self, *lines):
        result = subprocess.run(["bash", "-euo", "pipefail", "-c", "\n".join(lines)], capture_output=True,
                                timeout=300, check=False, **self.options)
        self.assertEqual(result.returncode, 0, f"{lines}\n{result.stderr}")
        return result.stdout

    def follow(self, page):
        return self.shell(*scripts(page, __file__))

    def test_hpa_explain(self):
        shutil.copy(EXAMPLES / "hpa/web.yaml", self.home)
        self.assertIn("shop/web: scales from 4 to ", self.follow("docs/hpa.md"))
        self.assertEqual(self.shell("tightfit hpa explain -f shop.json -f usage.json -f queue.json"),
                         self.shell("tightfit hpa explain -f configs/examples/hpa"))

    # At 60 % of 500m, 1.2 cores need 4 replicas: 96 replica-hours in a day, 672 in a week.
    def test_hpa_replay(self):
        shutil.copy(EXAMPLES / "hpa/web.yaml", self.home)
        self.assertRegex(self.follow("docs/hpa.md"), r"shop/web .* 96\.0 ")

    def test_size_hpa(self):
        self.follow("docs/diagnose.md")
        self.assertRegex(self.shell("tightfit hpa replay -f web.yaml --series cpu=week.json"), r"shop/web .* 672\.0 ")

    def test_in_a_container(self):
        name = "tightfit-0.4.0-linux-arm64"
        with tarfile.open(self.home / f"{name}.tar.gz", "w:gz", compresslevel=0, dereference=True) as archive:
            archive.add(shutil.which("tightfit", path=search_path()), f"{name}/bin/tightfit")
        self.assertIn("shop/web-7f would go to gpu-2", self.follow("docs/start.md"))

    def test_the_pages_list_the_flags_of_the_go_programs(self):
        need_go_programs()
        for program, page, flag in (
            ("tightfit-scheduler", "docs/scheduler.md", r"--tightfit-[a-z-]+"),
            ("tightfit-autoscaler", "docs/autoscaler.md", r"--(?:concurrent-)?horizontal-pod-autoscaler-[a-z-]+"),
        ):
            with self.subTest(program):
                listed = re.findall(rf"^[-|] `({flag})`", (ROOT / page).read_text(), re.MULTILINE)
                self.assertTrue(listed)
                self.assertCountEqual(listed, re.findall(flag, self.shell(f"{program} --help")))

    def test_dry_run_starts(self):
        """The autoscaler accepts its flags and files, and asks the server of the kubeconfig."""
        need_go_programs()
        shutil.copy(EXAMPLES / "autoscaler/what-if.yaml", self.home)
        preparation, program, arguments = "\n".join(scripts("docs/autoscaler.md", __file__)).rpartition(
            "tightfit-autoscaler ")
        self.shell(preparation)
        with socket.create_server(("127.0.0.1", 0)) as server:
            server.settimeout(120)
            (self.home / ".kube").mkdir()
            (self.home / ".kube/config").write_text(json.dumps({
                "current-context": "test", "contexts": [{"name": "test", "context": {"cluster": "test"}}],
                "clusters": [{"name": "test", "cluster": {"server": f"http://127.0.0.1:{server.getsockname()[1]}"}}]}))
            command = f"exec {program} --metrics-bind-address 127.0.0.1:0 {arguments}"
            with subprocess.Popen(["bash", "-c", command], **self.options) as process:
                try:
                    with server.accept()[0] as connection:
                        self.assertEqual(connection.recv(5, socket.MSG_WAITALL), b"GET /")
                finally:
                    process.kill()
