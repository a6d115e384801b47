# SPDX-License-Identifier: Apache-2.0
"""What a release offered is still there, and what it stored still opens.

data/released/names.txt has what interface.py printed for any release. It lacks only the names of 9bfbd0bf that collide
with 002764be (docs/upgrade.md). Never remove a line from it. stored/ has files and answers that 002764be wrote, and
stored-COMMIT/ has those of each later release. Never edit them. Where such an answer was wrong,
corrections.toml has the right values.
"""

import json
import shutil
import tempfile
import tomllib
import unittest
from pathlib import Path

import interface
from launcher import launch

RELEASED = Path(__file__).resolve().parent / "data/released"
STORED = RELEASED / "stored"


def corrections(answer):
    """The lines of corrections.toml for a stored answer."""
    entries = tomllib.loads((RELEASED / "corrections.toml").read_text()).get(answer, [])
    assert all(entry["reason"] for entry in entries)
    return [line for entry in entries for line in entry["changes"]]


def run(command, folder=STORED):
    return launch(*command.removeprefix("tightfit ").split(), cwd=folder)


def documents(text):
    return [json.loads(part) for part in ([text] if text.startswith("{\n") else text.splitlines())]


def lost(old, new, path=""):
    """Members may be added and sentences reworded; everything else stays."""
    if type(old) is not type(new):
        yield f"{path}: {old} became {new}"
    elif isinstance(old, dict):
        for name in old:
            yield from lost(old[name], new[name], f"{path}.{name}") if name in new else [f"{path}.{name} is gone"]
    elif isinstance(old, list):
        if len(old) != len(new):
            yield f"{path}: {len(old)} items became {len(new)}"
        for index, (before, after) in enumerate(zip(old, new, strict=False)):
            yield from lost(before, after, f"{path}[{index}]")
    elif old != new and not (isinstance(old, str) and " " in old):
        yield f"{path}: {old} became {new}"


class Compatibility(unittest.TestCase):
    maxDiff = None

    def test_released_names_remain(self):
        released = set((RELEASED / "names.txt").read_text().splitlines())
        self.assertIn("tightfit explain --all", released)
        self.assertEqual(sorted(released - interface.interface()), [])

    def test_stored_files_give_the_same_answers(self):
        lines = [(each, line) for each in sorted(RELEASED.glob("stored*"))
                 for line in (each / "commands.txt").read_text().splitlines()]
        for folder, line in lines:
            command, expected = line.split(" > ")
            with self.subTest(command, release=folder.name):
                done = run(command, folder)
                self.assertEqual(done.returncode, 0, done.stderr)
                old, new = documents((folder / expected).read_text()), documents(done.stdout)
                if old[0].get("kind") == "ValidationReport":  # a new rule may add a note
                    old[0]["files"][0].pop("problems")
                    old[0]["summary"].pop("notes")
                if old[0].get("kind") == "Suggestion":  # its steps may change, but every command of ours stays
                    for name in "undo", "otherFiles":
                        new[0][name] = [line for line in new[0][name] if line in old[0].get(name, [])]
                    old[0]["next"] = [line for line in old[0]["next"] if not line.startswith(("#", "helm "))]
                    new[0]["next"] = [line for line in new[0]["next"] if line in old[0]["next"]]
                self.assertEqual(sorted(lost(old, new)), sorted(corrections(f"{folder.name}/{expected}")))

    def test_unknown_versions_are_refused_by_name(self):
        merge = "compare today.yaml pack.yaml -f snapshot.json --orders 3 --merge parts"
        for name, version, command, status in (
            ("snapshot.json", "v1", "nodes -f snapshot.json", 3),
            ("parts/0.json", "v1alpha1", merge, 3),
            ("replay.json", "v1alpha1", "simulate -f snapshot-compare.json --trace replay.json", 3),
            ("tightfitargs.yaml", "v1alpha1", "score web-7f -f snapshot.json -c tightfitargs.yaml", 4),
        ):
            with self.subTest(name), tempfile.TemporaryDirectory() as folder:
                shutil.copytree(STORED, folder, dirs_exist_ok=True)
                Path(folder, name).write_text((STORED / name).read_text().replace(version, "v9", 1))
                done = run(f"tightfit {command}", folder)
                self.assertEqual((done.returncode, done.stdout), (status, ""))
                self.assertRegex(done.stderr, f"{name}.*v9")
