#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""usage: interface.py [SOURCE_FOLDER]

Prints what programs can rely on: commands, flags, output formats, JSON members
and the names in the C headers. A release adds them to data/released/names.txt.
TIGHTFIT_BUILD names the folder that has bin/tightfit.
"""

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from launcher import ROOT, launch


def flags(words: tuple[str, ...] = ()) -> Iterator[str]:
    def complete(*more: str) -> list[str]:
        text = launch("__complete", *words, *more, check=True).stdout
        return [line.split("\t")[0] for line in text.splitlines() if not line.startswith(":")]

    text = launch(*words, "--help", check=True).stdout
    command = " ".join(("tightfit", *words))
    for pair in re.findall(r"^  (?:(-\w), |    )(--[\w-]+)", text, re.MULTILINE):
        yield from (f"{command} {flag}" for flag in pair if flag)
        if pair[1] == "--output":
            yield from (f"{command} -o {name}" for name in complete("-o", ""))
    if words != ("hpa",):  # the help shows only the present name of a flag, the manual page also older ones
        page = launch("__man", *filter(None, [" ".join(words)]), check=True).stdout
        yield from (f"{command} {flag}" for flag in re.findall(r"The older name (--[\w-]+)", page.replace("\\-", "-")))
    if words in ((), ("hpa",)):
        for name in complete(""):
            yield from flags((*words, name))


def members(schema: dict[str, Any], node: Any, path: str) -> Iterator[str]:
    """A required member has two lines, because the cases check real output against the schemas."""
    if not isinstance(node, dict):
        return
    if "$ref" in node:
        keys, node = node["$ref"].split("/")[1:], schema
        for key in keys:
            node = node[int(key) if isinstance(node, list) else key]
    for name, member in node.get("properties", {}).items():
        yield f"{path}.{name}"
        if name in node.get("required", ()):
            yield f"{path}.{name} required"
        yield from members(schema, member, f"{path}.{name}")
    yield from members(schema, node.get("items"), f"{path}[]")
    yield from members(schema, node.get("additionalProperties"), f"{path}.*")
    for choice in (*node.get("oneOf", ()), *node.get("anyOf", ()), *node.get("allOf", ())):
        yield from members(schema, choice, path)


def declared(root: Path) -> Iterator[str]:
    for file in root.glob("configs/schema/*.schema.json"):
        schema = json.loads(file.read_text())
        yield from members(schema, schema, file.name.partition(".")[0])
    for header in root.glob("include/tightfit/*.h"):
        code = re.sub(r"/\*.*?\*/", "", header.read_text(), flags=re.DOTALL)
        yield from (f"{header.name} {name}" for name in re.findall(r"\b(?:tightfit|TIGHTFIT)_\w+", code))


def interface(root: Path = ROOT) -> set[str]:
    return {*flags(), *declared(root)}


if __name__ == "__main__":
    if len(sys.argv) > 2:
        sys.exit(__doc__)
    print("\n".join(sorted(interface(*map(Path, sys.argv[1:])))))
