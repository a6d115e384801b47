# SPDX-License-Identifier: Apache-2.0
"""Checks a block's <!-- run by TEST... --> against the source text of those tests."""
import ast
import pathlib
import re
from collections.abc import Iterator

from pages import ROOT, Block

QUOTED = r""""(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'"""


def without_comments(source: str, suffix: str) -> str:
    if suffix == ".py":
        tree = ast.parse(source)
        for node in ast.walk(tree):
            if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
                node.value.value = ""  # a docstring
        return ast.unparse(tree)
    if suffix in (".go", ".c", ".cpp"):
        return re.sub(rf"({QUOTED}|`[^`]*`)|//.*|/\*[\s\S]*?\*/", r"\1", source)
    return re.sub(rf"({QUOTED})|(?<!\S)#.*", r"\1", source).replace("\\\n", " ")


def words(code: str) -> str:
    """Makes `bash x.sh`, `bash "$root/x.sh"` and `run("bash", ROOT / "x.sh")` look the same."""
    code = re.sub(r"""\$(?:root|repo)"?/|\bROOT / """, "", code)
    return re.sub(r"""[\s"'`,;()\[\]{}]+""", " ", f" {code} ")


def reads(code: str, page: pathlib.Path) -> bool:
    """Whether the code names the page. There are many READMEs, so these need their folder too."""
    if page.name == "README.md" and page.is_relative_to(ROOT):
        return f" {page.relative_to(ROOT)} " in code.replace("../", "")
    return re.search(rf"[ /]{re.escape(page.name)} ", code) is not None


def problems(page: pathlib.Path, block: Block) -> Iterator[str]:
    if not block.run_by:
        yield "no test runs this block: make it ```console, or put <!-- run by PATH/OF/TEST --> on the line above it"
        return
    tests = []
    for name in block.run_by:
        path = ROOT / name
        if not path.is_file() or path.suffix == ".md":
            yield f"{name} is no test file"
            return
        tests.append(words(without_comments(path.read_text(encoding="utf-8"), path.suffix)))
    if any(reads(code, page) for code in tests):
        return
    for command in without_comments("\n".join(block.lines), ".sh").splitlines():
        if command.strip() and not any(words(command) in code for code in tests):
            yield f"`{command.strip()}` is not run by {' or '.join(block.run_by)}"
