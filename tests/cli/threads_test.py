# SPDX-License-Identifier: Apache-2.0
"""Runs on two threads give the bytes of runs on one. The step tsan runs this under the thread sanitizer.
"""

import os
import unittest
from pathlib import Path

import pytest
from launcher import launch

pytestmark = pytest.mark.threads

EXAMPLE = Path(__file__).resolve().parents[2] / "configs/examples/compare"


def compare(processors, flags):
    """It takes a thread for each processor that it may use."""
    allowed = sorted(os.sched_getaffinity(0))[:processors]
    command = ["compare", "today.yaml", "pack-nodes", "-f", "cluster.json", "--orders=4", "-o", "json", *flags]
    return launch(*command, cwd=EXAMPLE, preexec_fn=lambda: os.sched_setaffinity(0, allowed))


@unittest.skipUnless(hasattr(os, "sched_getaffinity") and len(os.sched_getaffinity(0)) > 1, "needs two processors")
class Threads(unittest.TestCase):
    def test_two_threads_answer_as_one(self):
        for flags in [], ["--rollouts=1"], ["--remove-nodes=worst-zone"], ["--duration=2h"]:
            with self.subTest(flags):
                one, two = compare(1, flags), compare(2, flags)
                self.assertEqual((one.returncode, two.returncode), (0, 0), one.stderr + two.stderr)
                self.assertIn('"nodesUsed"', one.stdout)
                self.assertEqual(one.stdout, two.stdout)
