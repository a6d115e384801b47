# SPDX-License-Identifier: Apache-2.0
"""usage: threads_test.py BIN_FOLDER

Runs on two threads give the bytes of runs on one. The step tsan runs this under the thread sanitizer.
"""

import subprocess
import sys
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1), "tightfit").resolve()
EXAMPLE = Path(__file__).resolve().parents[2] / "configs/examples/compare"


def compare(*flags):
    command = [PROGRAM, "compare", "today.yaml", "pack-nodes", "-f", "cluster.json", "--orders=4", "-o", "json", *flags]
    return subprocess.run(command, cwd=EXAMPLE, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


class Threads(unittest.TestCase):
    def test_two_threads_answer_as_one(self):
        for flags in [], ["--rollouts=1"], ["--remove-nodes=worst-zone"], ["--duration=2h"]:
            with self.subTest(flags):
                one, two = compare(*flags, "--threads=1"), compare(*flags, "--threads=2")
                self.assertEqual((one.returncode, two.returncode), (0, 0), one.stderr + two.stderr)
                self.assertIn('"nodesUsed"', one.stdout)
                self.assertEqual(one.stdout, two.stdout)


unittest.main()
