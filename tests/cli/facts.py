#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What an answer says, without its words: sentences may get better without a change of the cases.

usage: facts.py < TEXT

Prints the names and numbers of each paragraph of a text.
"""
import json
import re
import sys

WORD = re.compile(r'"[^"]*"|\S+')
# No word of a sentence has a digit, a capital letter or one of ./_=[{- within, or is a flag.
NAME = re.compile(r'^"|\d|\w[A-Z]|^-+\w|\w[./_=\[{-]\w')
PROSE = {"API", "kube-scheduler"}  # but for these
MESSAGE = re.compile(r"(error|warning|note): (.*)")
# What other fields tell, or another command: score has the plugins, and the path and cause stand for
# the conditions and events of an autoscaler. caveats_test.py has the details of caveats.
LEFT_OUT = {"apiVersion", "kind", "semantics", "profile", "plugins", "conditions", "events", "caveatDetails"}
# Deprecated members of an Explanation, which have cases of their own.
DEPRECATED = {"filtered", "candidates", "winners", "runnerUp", "why", "counterfactuals", "notes", "scope"}
# Kubernetes' own words and the names of its metrics are compared in full.
UPSTREAM = {"message", "name", "reason", "reasons", "statusMessage"}


def names(text):
    """The names, numbers and places in a sentence."""
    words = (word if word[0] == '"' else word.lstrip("(").rstrip(".,;:)?") for word in WORD.findall(text))
    return " ".join(word for word in words if NAME.search(word) and word not in PROSE)


def of_message(line):
    """A line of stderr; a line that is not our message stays as it is."""
    message = MESSAGE.fullmatch(line)
    return f"{message[1]}: {names(message[2])}".rstrip() if message else line


def short(value, key=""):
    if isinstance(value, dict):
        if value.keys() == {"value", "quantity"}:
            return value["quantity"]
        if key == "pod":
            return f"{value['namespace']}/{value['name']}"
        shorter = {k: short(v, k) for k, v in value.items() if k not in LEFT_OUT}
        return {k: v for k, v in shorter.items() if v not in (None, "", [], {}) and v is not False}
    if isinstance(value, list):
        if value and all(isinstance(item, dict) and "fits" in item for item in value):
            return {item["node"]: item["score"] if item["fits"] else item["reasons"] for item in value}
        return [short(item, key) for item in value]
    if isinstance(value, float):
        return round(value, 4)
    if isinstance(value, str) and " " in value:
        upstream = key in UPSTREAM and (key in ("name", "reasons") or "nodes are available" in value)
        return value if upstream else names(value)
    return value


def of_document(document):
    """The lines for one of our JSON documents: one for each problem, or for each field and item."""
    if document["kind"] == "ValidationReport":
        return [
            " ".join(filter(None, (f"{file['file']}:{problem['line']}:{problem['column']}", problem["level"],
                                   problem["rule"], problem.get("object"), problem["field"])))
            for file in document["files"] for problem in file["problems"]
        ]
    if document["kind"] == "Explanation":
        document = {key: value for key, value in document.items() if key not in DEPRECATED}
    return [
        f"{key} {json.dumps(item, ensure_ascii=False)}"
        for key, value in short(document).items()
        for item in (value if isinstance(value, list) else [value])
    ]


if __name__ == "__main__":
    for paragraph in re.split(r"\n\s*\n", sys.stdin.read().strip()):
        print(names(paragraph))
