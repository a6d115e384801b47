# SPDX-License-Identifier: Apache-2.0
"""Checks a block's <!-- run by TEST... --> against the source text of those tests."""
import ast
import pathlib
import re
from collections.abc import Iterator

from pages import ROOT, Block, blocks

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


def follows(code: str, page: pathlib.Path, block: Block) -> bool:
    """Whether the code passes the page to a function that runs this block. Naming the page is not enough."""
    name = re.escape(str(page.relative_to(ROOT) if page.is_relative_to(ROOT) else page))
    if re.search(rf"""\b(?:scripts|follow)\((?:t, )?["']{name}["']""", code):
        return True
    # followPage runs the first block with its keyword.
    pages = "|".join([f'"{name}"', *re.findall(rf'(\w+) +:?= "{name}"', code)])
    shell = [each for each in blocks(page) if each.language == "sh"]
    return any(next((each for each in shell if keyword in "\n".join(each.lines)), None) == block
               for keyword in re.findall(rf'followPage\(t, (?:{pages}), "([^"]+)"', code))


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
        tests.append(without_comments(path.read_text(encoding="utf-8"), path.suffix))
    if any(follows(code, page, block) for code in tests):
        return
    for command in without_comments("\n".join(block.lines), ".sh").splitlines():
        if command.strip() and not any(words(command) in words(code) for code in tests):
            yield f"`{command.strip()}` is not run by {' or '.join(block.run_by)}"
