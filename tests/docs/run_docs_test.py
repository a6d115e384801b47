# SPDX-License-Identifier: Apache-2.0
"""The checker of the pages fails for each way in which a page can be wrong."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

import run_by
from pages import ROOT, Block, all_pages


class CheckerTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = pathlib.Path(scratch.name)

    def expect(self, text, complaint=None):
        page = self.folder / "page.md"
        page.write_text(text)
        result = subprocess.run([sys.executable, ROOT / "tests/docs/run_docs.py", page], text=True, check=False,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(result.returncode, 1 if complaint else 0, text + result.stdout)
        self.assertIn(complaint or " 0 wrong", result.stdout)

    def block_run_by(self, tests, commands="make all  # everything"):
        for name, source in tests.items():
            (self.folder / name).write_text(source)
        return f"<!-- run by {', '.join(str(self.folder / name) for name in tests)} -->\n```sh\n{commands}\n```\n"

    def test_output_and_status(self):
        self.expect("```console\n$ seq \\\n  4; false\n1\n...\n4\n[exit 1]\n```\n")
        self.expect("```console\n$ echo yes\nno\n```\n", "+yes")
        self.expect("1. Step\n\n   ```console\n   $ false\n   ```\n", "page.md:3: `false` exits with 1")

    def test_blocks_that_hide_commands(self):
        for text in ("Run\n\n    make\n", "# Run\n\tmake\n", "- Run\n\n      make\n", "- a\n\nRun\n\n    make\n"):
            self.expect(text, "`make` is in an indented block")
        self.expect("```\nmake\n```\n", "is not checked")
        self.expect("~~~bash\nmake\n~~~\n", "is not checked")
        self.expect("```text\n$ make\n```\n", "is not run")
        self.expect("```console\nmake\n```\n", "must start with")
        self.expect("```sh\nmake\n```\n", "no test runs")
        self.expect("```sh\nmake\n", "has no end")

    def test_indented_prose(self):
        self.expect("- a\n  - b\n\n    more of b\n\ntext\n    that goes on\n```yaml\n\n    a: b\n```\n")

    def test_quoted_file(self):
        (self.folder / "a.yaml").write_text("a: 1\n")
        self.expect(f"```yaml file={self.folder}/a.yaml\na: 1\n```\n")
        self.expect(f"```yaml file={self.folder}/a.yaml\na: 2\n```\n", "differs from")

    def test_tests_that_run_the_block(self):
        self.expect(self.block_run_by({"a.sh": 'echo " # "; make \\\n all'}))
        self.expect(self.block_run_by({"a.go": f'get("a://b"); followPage(t, "{self.folder}/page.md", "make")'}))
        self.expect(self.block_run_by({"a.py": f'scripts("{self.folder}/page.md", __file__)'}))
        self.expect(self.block_run_by({"a.py": "run(['make', 'all'])", "b.sh": "make clean"}, "make all\nmake clean"))

    def test_tests_that_do_not(self):
        for name, source in (("a.sh", "true # make all, page.md"), ("a.sh", "cmake all; make allow; cat other-page.md"),
                             ("a.py", '"""make all"""\n# page.md'), ("a.go", "// page.md\n/*\nmake all */"),
                             ("a.py", f'open("{self.folder}/page.md")'),
                             ("a.go", f'followPage(t, "{self.folder}/page.md", "clean")')):
            self.expect(self.block_run_by({name: source}), "`make all` is not run by")
        self.expect(self.block_run_by({"a.sh": "make all"}, "make all\nmake clean"), "`make clean` is not run by")
        self.expect("<!-- run by nothing.sh -->\n```sh\nmake\n```\n", "nothing.sh is no test file")

    def test_readmes(self):
        readmes = [ROOT / folder / "README.md" for folder in (".", "docs", "tests/golden/data")]
        self.assertLessEqual(set(readmes), set(all_pages()))
        code, block = 'follow("docs/README.md")', Block(1, "sh")
        self.assertEqual([run_by.follows(code, page, block) for page in readmes], [False, True, False])
