# SPDX-License-Identifier: Apache-2.0
"""Runs the tests that run.sh has built in the current folder, and judges their results by known.txt."""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path

HERE = Path(__file__).resolve().parent
LOGS = HERE.parents[2] / "build/logs/conformance"
RETRIES = 3


@dataclass
class Result:
    """The outcome of one process. A test with subtests counts as a case only if it fails by itself."""

    passed: list[str]
    failed: list[str]
    counters: Counter[str]
    errors: list[str]


def listed_tests() -> list[list[str]]:
    """Returns the package and the name of each test."""
    return [line.split() for line in Path("tests.txt").read_text().splitlines()]


def known(kind: str, mode: str) -> list[str]:
    """Returns the patterns of known.txt."""
    rows = [line.split() for line in (HERE / "known.txt").read_text().splitlines() if line.startswith(kind)]
    return [pattern for _, modes, pattern in rows if re.fullmatch(modes, mode)]


def is_known(kind: str, mode: str, case: str) -> bool:
    return any(re.match(pattern, case) for pattern in known(kind, mode))


def leaves(names: list[str], among: list[str]) -> list[str]:
    return [name for name in names if not any(other.startswith(name + "/") for other in among)]


def run(mode: str, package: str, flags: list[str], log_suffix: str = "") -> Result:
    """Runs tests of one package in a process with an etcd of its own."""
    tests = listed_tests()
    skipped = [f"^{name}$" for _, name in tests if [package, name] not in tests] + known("skip", mode)
    command = [str(Path("suite.test").resolve()), f"-tightfit.mode={mode}", f"-tightfit.package={package}"]
    command += ["-test.v", "-test.timeout=1h", "-test.parallel=8", "-test.skip=" + "|".join(skipped), *flags]
    log = LOGS / f"{mode}-{package.replace('/', '-')}{log_suffix}.log"
    defaults = {"GOGC": "400", "GOMEMLIMIT": "2GiB", "KTESTING_VERBOSITY": "0", "ETCD_CLIENT_DEBUG": "error"}
    with tempfile.TemporaryDirectory() as folder, log.open("w") as out:
        environment = {**defaults, **os.environ, "TMPDIR": folder}
        status = subprocess.call(command, cwd=folder, env=environment, stdout=out, stderr=out)
        file = Path(folder, "counters.json")
        counters: Counter[str] = Counter(json.loads(file.read_text()) if file.exists() else {})
    text = log.read_text(errors="replace")
    passed, failed = (re.findall(rf"^ *--- {word}: (\S+)", text, re.MULTILINE) for word in ("PASS", "FAIL"))
    errors = []
    if not counters or status != int(bool(failed)) or "EtcdMain goroutine check" in text:
        errors.append(f"the process crashed or leaked goroutines: see {log}")
    if not passed and not failed:
        errors.append("no test ran")
    return Result(leaves(passed, passed), leaves(failed, failed), counters, errors)


def passes_again(mode: str, package: str, case: str, result: Result) -> bool:
    """Repeats a flaky case. The counters and errors of the repetitions are added to the result."""
    pattern = "/".join(f"^{re.escape(part)}$" for part in case.split("/"))
    for _ in range(RETRIES):
        again = run(mode, package, [f"-test.run={pattern}"], "-again")
        result.counters += again.counters
        result.errors += again.errors
        if case in again.passed:
            return True
    return False


def describe(result: Result) -> str:
    counters = result.counters
    reasons = ", ".join(f"{name.split()[1]} {n}" for name, n in counters.most_common() if name.startswith("reason "))
    text = f"{len(result.passed)} of {len(result.passed) + len(result.failed)} passed"
    text += f"; {counters['scheduler_schedule_attempts']} attempts"
    if counters["cycle_decisions"] or reasons:
        text += (
            f"; the library placed {counters['cycle_decisions']} and found no node for {counters['cycle_diagnoses']}"
        )
        text += f"; {counters['cycle_fallbacks']} fell back ({reasons or 'none'})"
    return f"{text}; {counters['shadow_comparisons']} answers compared, {counters['shadow_mismatches']} mismatches"


def check_package(mode: str, options: argparse.Namespace, package: str) -> Result:
    result = run(mode, package, [f"-test.run={options.run}", f"-test.count={options.count}"])
    notes = []
    for case in list(result.failed):
        if is_known("fails", mode, case):
            notes.append(f"known failure: {case}")
        elif options.count == 1 and is_known("flaky", mode, case) and passes_again(mode, package, case, result):
            notes.append(f"passed when repeated: {case}")
            result.failed.remove(case)
            result.passed.append(case)
        else:
            result.errors.append(case)
    result.errors += [f"{case} passes, against known.txt" for case in result.passed if is_known("fails", mode, case)]
    if result.counters["shadow_mismatches"]:
        result.errors.append("the shadow check found mismatches")
    notes += [f"--- FAIL: {error}" for error in result.errors]
    print("\n  ".join([f"{mode} {package}: {describe(result)}", *notes]), flush=True)
    return result


def check_mode(mode: str, options: argparse.Namespace) -> bool:
    packages = options.packages or sorted({package for package, _ in listed_tests()})
    total = Result([], [], Counter(), [])
    # The tests wait for more than half of their time.
    with ThreadPoolExecutor(2 * int(os.environ.get("TIGHTFIT_JOBS", "2"))) as pool:
        for result in pool.map(partial(check_package, mode, options), packages):
            total.passed += result.passed
            total.failed += result.failed
            total.counters += result.counters
            total.errors += result.errors
    print(f"upstream tests: {describe(total)} ({mode})", flush=True)
    # The whole suite gives far more. Below these counts, its passes would prove little but the fallback.
    least = {"drop-in": {"shadow_comparisons": 15000}, "native": {"shadow_comparisons": 15000, "cycle_decisions": 500}}
    for name, count in least.get(mode, {}).items():
        if not options.packages and total.counters[name] < count:
            print(f"--- FAIL: {name} is {total.counters[name]}, and should be at least {count}")
            return False
    return not total.errors


def notices_fault(mode: str) -> bool:
    """A case must fail if our code spreads where it should pack. The native cycle's shadow check must notice too."""
    result = run(mode, "scheduler/scoring", ["-tightfit.fault", "-test.run=^TestNodeResourcesScoring$"], "-fault")
    print(f"{mode} with a planted fault: {describe(result)}")
    if result.failed and not result.errors and (mode != "native" or result.counters["shadow_mismatches"]):
        return True
    print("--- FAIL: the planted fault was not noticed", *result.errors, sep="; ")
    return False


def main() -> int:
    parser = argparse.ArgumentParser(prog="run.sh")
    parser.add_argument("--mode", action="append", choices=["stock", "drop-in", "native"])
    parser.add_argument("--run", default="", help="only the tests of this pattern, as for go test")
    parser.add_argument("--count", type=int, default=1, help="run each test so often, and excuse no flaky case")
    parser.add_argument("--fault", action="store_true", help="run only the planted fault")
    parser.add_argument("packages", nargs="*")
    options = parser.parse_args()
    if options.run and not options.packages:
        parser.error("--run needs a package")
    LOGS.mkdir(parents=True, exist_ok=True)
    passed = True
    for mode in options.mode or ["drop-in", "native"]:
        if not options.fault:
            passed &= check_mode(mode, options)
        if options.fault or (mode != "stock" and not options.packages):
            passed &= notices_fault(mode)
    return int(not passed)


if __name__ == "__main__":
    sys.exit(main())
