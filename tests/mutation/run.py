#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Changes src/lib/core in one place at a time (every comparison, operator, constant, condition, rounding
and saturation, see mutants.py) and runs its unit tests: one of them has to fail. Mutants that no test can
tell apart stand in survivors.txt, each with the reason why it is equivalent.

Works in a copy in a temporary folder; TIGHTFIT_JOBS is the number of compilers at a time.
Exit status: 0 when exactly the mutants in survivors.txt live, 1 when another lives or one there is
killed or gone, 2 for wrong arguments, 3 when the unchanged sources do not pass, 130 interrupted.
"""
import argparse
import collections
import concurrent.futures
import os
import pathlib
import resource
import shutil
import signal
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True  # do not change the tree
import switches  # noqa: E402
from mutants import mutants  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
KNOWN = ROOT / "tests/mutation/survivors.txt"
COPIED = ("src/lib/base", "src/lib/core", "tests/unit/core", "tests/support", "tests/mutation")
# A mutant whose tests take so many times the CPU time of the unchanged ones hangs.
PATIENCE = 3
KILLED, SURVIVED, NOT_COMPILED = "killed", "survived", "does not compile"


def read_known():
    """The mutants of survivors.txt as (file, line before, line after)."""
    known, entry = set(), []
    for line in KNOWN.read_text().splitlines() + [""]:
        if line.startswith("#"):
            continue
        if line:
            entry.append(line)
            continue
        if entry:
            if len(entry) < 4 or not entry[1].startswith("- ") or not entry[2].startswith("+ "):
                raise SystemExit(f"{KNOWN}: an entry is file, - line, + line, reason: {entry}")
            known.add((entry[0], entry[1][2:], entry[2][2:]))
        entry = []
    return known


class Copy:
    """A copy of the sources in a separate folder, and its build."""

    def __init__(self, folder, jobs):
        self.folder, self.jobs = folder, jobs
        for name in COPIED:
            target = folder / name
            target.parent.mkdir(parents=True, exist_ok=True)
            if (ROOT / name).is_dir():
                shutil.copytree(ROOT / name, target, ignore=shutil.ignore_patterns("__pycache__"))
            else:
                shutil.copy(ROOT / name, target)
        self.log = folder / "log"
        # Nothing is compiled twice, so a compiler cache would be useless.
        self.run(["cmake", "-S", folder / "tests/mutation", "-B", folder / "build",
                  "-DCMAKE_CXX_COMPILER_LAUNCHER="], check=True)

    def run(self, command, check=False, **options):
        with self.log.open("w") as log:
            done = subprocess.run(command, stdout=log, stderr=log, check=False, **options)
        if check and done.returncode != 0:
            sys.stderr.write(self.log.read_text()[-4000:])
            sys.exit(3)
        return done.returncode == 0

    def build(self, check=False):
        return self.run(["cmake", "--build", self.folder / "build", "-j", str(self.jobs)], check)

    def test(self, number=0):
        """Runs the tests with this mutant of switches.py. Several may run at once."""
        environment = {**os.environ, "GTEST_FAIL_FAST": "1", "TIGHTFIT_SEED": "1", "TIGHTFIT_MUTANT": str(number),
                       "ASAN_OPTIONS": "detect_leaks=0:symbolize=0:hard_rss_limit_mb=2000",
                       "UBSAN_OPTIONS": "halt_on_error=1"}
        command = ["prlimit", f"--cpu={self.seconds}", "--core=0", self.folder / "build/core_tests"]
        return subprocess.run(command, env=environment, capture_output=True, check=False)

    def outcome(self, number=0):
        return SURVIVED if self.test(number).returncode == 0 else KILLED

    def check_original(self):
        self.seconds = "unlimited"
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        done = self.test()
        if done.returncode != 0:
            sys.stderr.buffer.write((done.stdout + done.stderr)[-4000:])
            sys.exit(3)
        self.seconds = round(PATIENCE * (sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before) + 1)

    def together(self, todo):
        """Yields the outcomes of mutants that one build can hold."""
        numbered = dict(enumerate(todo, 1))
        sources = {path: source for path, source, _ in todo}
        while True:
            for path, source in sources.items():
                own = {number: each[2] for number, each in numbered.items() if each[0] == path}
                (self.folder / path).write_text(switches.with_switches(source, own))
            if self.build():
                break
            wrong = switches.not_compiled(self.log.read_text())
            if not wrong:
                self.build(check=True)
            yield from [(numbered.pop(number), NOT_COMPILED) for number in wrong]
        self.check_original()
        with concurrent.futures.ThreadPoolExecutor(int(self.jobs)) as pool:
            yield from zip(numbered.values(), pool.map(self.outcome, numbered))
        for path, source in sources.items():
            (self.folder / path).write_text(source)

    def outcomes(self, paths):
        """Yields each mutant of the files as (path, source, mutant), with its outcome."""
        # In one build, each copy of a caller would instantiate all copies of a header's template.
        for suffix in ".cpp", ".hpp":
            sources = {path: (self.folder / path).read_text() for path in paths if path.endswith(suffix)}
            todo = [(path, source, mutant) for path, source in sources.items() for mutant in mutants(source)]
            alone = [each for each in todo if not switches.can_switch(*each[1:])]
            if todo:
                yield from self.together([each for each in todo if each not in alone])
            for path, source, mutant in alone:
                (self.folder / path).write_text(mutant.apply(source))
                yield (path, source, mutant), self.outcome() if self.build() else NOT_COMPILED
                (self.folder / path).write_text(source)


def check(copy, paths):
    """Runs all mutants of the files; prints those that live, and returns them and the counts."""
    counts, alive = collections.Counter(), set()
    for (path, source, mutant), outcome in copy.outcomes(paths):
        counts[outcome] += 1
        if outcome == SURVIVED:
            before, after = mutant.lines(source)
            alive.add((path, before, after))
            print(f"{path}:{mutant.line_number(source)}\n- {before}\n+ {after}", flush=True)
    return alive, counts


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", nargs="*", metavar="FILE",
                        help="only these, relative to the repository: src/lib/core/node_score.cpp")
    paths = parser.parse_args().files
    everything = sorted(str(path.relative_to(ROOT)) for path in (ROOT / "src/lib/core").glob("*.?pp"))
    for path in paths:
        if path not in everything:
            parser.error(f"{path} is not in src/lib/core")
    paths = paths or everything
    known = {entry for entry in read_known() if entry[0] in paths}
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(130))
    with tempfile.TemporaryDirectory(prefix="tightfit-mutation-") as folder:
        copy = Copy(pathlib.Path(folder), os.environ.get("TIGHTFIT_JOBS") or os.cpu_count())
        alive, counts = check(copy, paths)
    for path, before, after in sorted(alive - known):
        print(f"no test notices, and survivors.txt does not tell why: {path}\n- {before}\n+ {after}")
    for path, before, after in sorted(known - alive):
        print(f"in survivors.txt, but killed or gone: {path}\n- {before}\n+ {after}")
    print(f"{sum(counts.values())} mutants: " +
          ", ".join(f"{count} {outcome}" for outcome, count in counts.items()))
    sys.exit(0 if alive == known else 1)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(130)
