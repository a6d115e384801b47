#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs the commands that the Markdown pages show and compares what they print.

A block fenced as ```console holds lines that start with "$ " (a command, run by bash in the
repository's root) followed by what it prints, stdout and stderr together. A line "..." stands for
any lines. `[exit N]` as the last line says that the command exits with N, which is 0 otherwise.
$SHOP is the folder of the example cluster, as in the tutorial.

Other blocks:
  ```sh        is not run here. The line above it, <!-- run by PATH/OF/TEST... -->, names the tests that run it.
               Outside their comments they must contain each command, or pass the page to a function that runs the block.
  ```LANG file=PATH   must equal the file at PATH, line by line.
Indented blocks, blocks without a language and other names for the shell are errors: they would hide commands.
"""
import argparse
import difflib
import os
import pathlib
import re
import shutil
import subprocess
import sys

import run_by
from pages import ROOT, all_pages, blocks, search_path

UNCHECKED = ("", "bash", "zsh", "fish", "shell", "shell-session", "sh-session", "shellsession", "terminal")


def commands(lines):
    """Splits a console block into (command, expected lines, exit code)."""
    command, expected, code = None, [], 0
    for line in lines:
        if line.startswith("$ "):
            if command is not None:
                yield command, expected, code
            command, expected, code = line[2:], [], 0
        elif command is not None and command.endswith("\\"):
            command += "\n" + line
        elif match := re.fullmatch(r"\[exit (\d+)\]", line):
            code = int(match[1])
        else:
            expected.append(line)
    if command is not None:
        yield command, expected, code


def matches(expected, got):
    """Whether the lines are equal; "..." stands for any number of lines."""
    pattern = "".join(
        r"(?:.*\n)*" if line == "..." else re.escape(line) + "\n" for line in expected
    )
    return re.fullmatch(pattern, "".join(line + "\n" for line in got)) is not None


def run(place, command, expected, code, installed):
    start = pathlib.Path.cwd() if installed else ROOT
    variables = {} if installed else {"PATH": search_path(), "SHOP": "configs/examples/shop"}
    # suggest would name the files that an older build has left there.
    for folder in re.findall(r"--output-dir (build/[\w-]*suggestion)\b", command):
        shutil.rmtree(start / folder, ignore_errors=True)
    process = subprocess.run(
        ["bash", "-c", command], cwd=start, env={**os.environ, **variables, "LC_ALL": "C.UTF-8"},
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        text=True, timeout=300, check=False,
    )
    got = process.stdout.splitlines()
    if process.returncode == code and matches(expected, got):
        return True
    print(f"{place}: `{command}` exits with {process.returncode} (shown: {code}) and prints:")
    sys.stdout.writelines(
        line + "\n" for line in difflib.unified_diff(expected, got, "shown", "printed", lineterm="")
    )
    return False


def problems(page, block):
    """Yields what is wrong with a block, without running it."""
    if match := re.search(r"file=(\S+)", block.info):
        file = ROOT / match[1]
        if not file.is_file() or file.read_text().splitlines() != block.lines:
            yield f"the block differs from {match[1]}"
    elif block.language is None:
        yield f"`{block.lines[0]}` is in an indented block: fence it as console, sh or text"
    elif block.language in UNCHECKED:
        yield f"```{block.language} is not checked: use console, sh or text"
    elif block.language == "sh":
        yield from run_by.problems(page, block)
    elif block.language == "console":
        if not block.lines or not block.lines[0].startswith("$ "):
            yield 'a console block must start with "$ "'
    elif any(line.startswith("$ ") for line in block.lines):
        yield f"a command in ```{block.language} is not run: use console"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("pages", metavar="PAGE", nargs="*", type=pathlib.Path, help="default: all pages")
    parser.add_argument("--no-run", action="store_true", help="check the blocks, but run no command")
    parser.add_argument("--installed", action="store_true", help="keep the current folder, PATH and SHOP")
    options = parser.parse_args()
    checked = ran = failed = 0
    for page in options.pages or all_pages():
        if not page.is_file():
            parser.error(f"{page} is no file")
        for block in blocks(page):
            checked += 1
            place = f"{os.path.relpath(page)}:{block.line}"
            for problem in problems(page.resolve(), block):
                failed += 1
                print(f"{place}: {problem}")
            if block.language == "console" and not options.no_run:
                for command, expected, code in commands(block.lines):
                    ran += 1
                    failed += not run(place, command, expected, code, options.installed)
    print(f"docs: {checked} blocks checked, {ran} commands run, {failed} wrong")
    if checked == 0 and not options.pages:
        raise SystemExit("docs: nothing was checked")
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
