# SPDX-License-Identifier: Apache-2.0
"""Files with too many pods are refused near their beginning, and only these.
"""
import re
import tempfile
import unittest
from pathlib import Path

from launcher import launch

POD = '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p%d"},"spec":{"containers":[{"name":"c"}]}}\n'


def errors_of(more_pods):
    """Of a file that begins with 30,000 pods, and one that only lets the input look large."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "a").write_text("".join(POD % i for i in range(30_000)) + '{"kind":"Pod"}\n' * more_pods)
        with Path(folder, "b").open("wb") as sparse:
            sparse.write(b"{]\n")
            sparse.truncate(1 << 30)
        return launch("nodes", "-f", "a", "-f", "b", cwd=folder).stderr


class ObjectLimit(unittest.TestCase):
    def test_a_million_and_one_are_refused_early(self):
        errors = errors_of(970_001)
        lines = re.findall(r"a:(\d+):\d+: .*more than 1000000 nodes and pods", errors)
        self.assertEqual(len(lines), 1, errors)
        self.assertLess(int(lines[0]), 30_000)

    def test_the_size_of_the_input_alone_refuses_nothing(self):
        errors = errors_of(0)
        self.assertIn("b:1:", errors)
        self.assertNotIn("more than", errors)
