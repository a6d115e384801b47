# SPDX-License-Identifier: Apache-2.0
"""What the guides to forecasts say beyond the output that they show. Usage: manual_forecast_test.py BIN"""
import os
import pathlib
import shutil
import sys
import tempfile
import unittest

from launcher import ROOT, bash

SHOP = ROOT / "configs/examples/shop"
sys.path.insert(0, str(ROOT / "tests/docs"))
from pages import scripts  # type: ignore[import-not-found]


def shell(script, folder=SHOP):
    return bash(script, folder, stand_ins=folder)


class HelmRelease(unittest.TestCase):
    def check(self, old="", new=""):
        """Runs the guide's check on the example's update, in which `new` replaces `old`."""
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            (folder / "rendered").write_text((SHOP / "checkout.yaml").read_text().replace(old, new))
            for program, output in ("helm", folder / "rendered"), ("kubectl", SHOP / "cluster.json"):
                (folder / program).write_text(f"#!/bin/sh\ncat '{output}'\n")
                (folder / program).chmod(0o755)
            return shell("\n".join(scripts("docs/check.md", __file__)), folder)

    def test_a_release_that_stalls_exits_with_1(self):
        done = self.check()
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn("error: rolloutsStalled > 0", done.stderr)
        self.assertIn("error: podsWaiting > now", done.stderr)

    def test_a_release_that_fits_passes_beside_a_pending_pod(self):
        done = self.check("maxUnavailable: 0", "maxUnavailable: 1")
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_an_invalid_manifest_exits_with_3(self):
        done = self.check("cpu: 1500m", "cpu: much")
        self.assertEqual(done.returncode, 3, done.stderr)


class Answers(unittest.TestCase):
    def test_the_page_of_a_week_has_a_heading_and_a_chart(self):
        done = shell("tightfit compare default pack-gpus -f cluster.json --prices prices.csv --duration 7d -o html")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("<h1", done.stdout)
        self.assertIn("<svg", done.stdout)

    @unittest.skipUnless(shutil.which("taskset"), "needs Linux")
    def test_one_core_gives_the_same_answer(self):
        command = "tightfit simulate -f cluster.json --remove-nodes worst-zone --runs 5"
        limited = shell(f"taskset --cpu-list {min(os.sched_getaffinity(0))} {command}")
        self.assertEqual(limited.returncode, 0, limited.stderr)
        self.assertEqual(limited.stdout, shell(command).stdout)

    def test_a_wrong_group_lists_the_groups(self):
        done = shell("tightfit simulate -f cluster.json --add-nodes small=1")
        self.assertEqual(done.returncode, 2)
        self.assertIn("general, gpu", done.stderr)
