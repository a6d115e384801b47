# SPDX-License-Identifier: Apache-2.0
"""The layout of the help, the older names of flags, and the generated reference page."""
import functools
import json
import pathlib
import re
import unittest

from launcher import launch, program
from small_cluster import node, pod, run, said, workload

ROOT = pathlib.Path(__file__).resolve().parents[2]
REFERENCE = "docs/commands.md"
CLUSTER = [node("n1"), node("n2"), pod("web-1", "n1"), pod("web-2", "n2")]
REPLAY = ["-f", "configs/examples/hpa/web.yaml", "--series", "configs/examples/hpa/day.csv", "-o", "json"]
RENAMED = [
    *((command, "--runs", "--orders") for command in ("simulate", "compare", "suggest")),
    *((command, "--manifests", "--pods") for command in ("simulate", "compare")),
    *((command, "--metric-window", "--window") for command in ("hpa replay", "hpa plot", "hpa sweep")),
    *((command, "--pod-stop", "--stop") for command in ("hpa replay", "hpa plot", "hpa sweep")),
]


def printed(*words):
    return launch(*words, check=True).stdout


def commands():
    return re.findall(r"^  ((?:hpa )?[a-z]+)  ", printed("--help"), re.MULTILINE)


def flags_in(text):
    return re.findall(r"^  (?:-\w, |    )(--[\w-]+)", text, re.MULTILINE)


@functools.cache
def reference_of(command: str) -> dict[str, str]:
    """The description of each flag in the command's man page."""
    page = re.sub(r"\\f[BIR]|\\&", "", printed("__man", command)).replace("\\-", "-")
    return dict(re.findall(r"^\.TP\n(?:-\w, )?(--[\w-]+).*\n(.*)", page, re.MULTILINE))


class Layout(unittest.TestCase):
    def test_suggest_comes_first(self):
        self.assertEqual(commands()[0], "suggest")
        self.assertRegex(printed("--help"), r"Examples:\n  # .*\n  tightfit suggest\n")

    def test_common_flags_come_first_and_no_flag_twice(self):
        for command in commands():
            with self.subTest(command):
                text = printed("help", *command.split())
                flags = flags_in(text)
                self.assertEqual(len(flags), len(set(flags)))
                if len(flags) > 10:
                    heading, first = re.search(
                        r"^(\S.*):\n((?:  (?:-\w|    --).*\n)(?: .*\n)*)", text, re.MULTILINE
                    ).groups()
                    self.assertEqual(heading, "Common flags")
                    self.assertLessEqual(len(flags_in(first)), 7)

    def test_descriptions_are_sentences(self):
        rows = {row for command in commands() for row in reference_of(command).items()}
        self.assertGreater(len(rows), 120)
        for flag, description in rows:
            self.assertRegex(description, r"^[A-Z].*\.$", flag)
            self.assertNotRegex(description, r"Default: [^.]*: ", flag)

    def test_completions_show_the_first_sentence(self):
        self.assertEqual(printed("__complete", "hpa", "sweep", "--up-w"),
                         "--up-window\tTry these values of scaleUp.stabilizationWindowSeconds\n:4\n")


class OlderNames(unittest.TestCase):
    def test_only_the_plain_name_is_offered(self):
        for command, plain, older in RENAMED:
            with self.subTest(command=command, flag=plain):
                text = printed("help", *command.split())
                self.assertIn(plain, flags_in(text))
                self.assertNotRegex(text, older + r"\b")
                offered = [line.split("\t")[0] for line in printed("__complete", *command.split(), "--").splitlines()]
                self.assertIn(plain, offered)
                self.assertNotIn(older, offered)
                self.assertRegex(reference_of(command)[plain], f"The older name {older} also works")

    def test_completion_knows_that_an_older_name_takes_a_value(self):
        self.assertEqual(printed("__complete", "simulate", "--pods", ""), ":0\n")
        self.assertEqual(printed("__complete", "simulate", "--pods=we"), ":0\n")
        self.assertEqual(printed("__complete", "simulate", "--orders", "--"), ":4\n")

    def test_runs(self):
        for command in "simulate --rollouts 1", "compare default pack-nodes", "suggest --no-files":
            with self.subTest(command):
                plain, older, other = (said(CLUSTER, *command.split(), "-o", "json", *flag.split())
                                       for flag in ("--runs 2", "--orders 2", "--runs 4"))
                self.assertEqual(plain, older)
                self.assertNotEqual(plain, other)

    def test_both_names_are_one_flag(self):
        self.assertIn("2 runs, which differ in ties and timing (--runs)",
                      said(CLUSTER, "simulate", "--rollouts", "1", "--runs", "5", "--orders", "2", "-o", "json"))
        files = {name: json.dumps(workload(name)) for name in "ab"}
        for command in "simulate", "compare default pack-nodes":
            mixed, plain = (said(CLUSTER, *command.split(), "--manifests", "a", flag, "b", "--replicas", "2", **files)
                            for flag in ("--pods", "--manifests"))
            self.assertEqual(mixed, plain)

    def test_assumptions_of_a_replay(self):
        for plain, older in ("--metric-window", "--window"), ("--pod-stop", "--stop"):
            answer = printed("hpa", "replay", *REPLAY, plain, "4m")
            self.assertEqual(answer, printed("hpa", "replay", *REPLAY, older, "4m"))
            self.assertNotEqual(answer, printed("hpa", "replay", *REPLAY))

    def test_errors_use_the_plain_name(self):
        for words, message in (
            ("simulate --orders 0", "--runs: must be"),
            ("simulate --orders 2", "--runs: needs a forecast"),
            ("simulate --pods=", "--manifests: must not be empty"),
            ("simulate --replicas 2", "needs --manifests"),
        ):
            done = run(CLUSTER, *words.split())
            self.assertEqual(done.returncode, 2, words)
            self.assertIn(message, done.stderr)


class Reference(unittest.TestCase):
    def test_the_page_is_what_the_program_generates(self):
        self.assertEqual((ROOT / REFERENCE).read_text(), printed("__man", "--markdown"),
                         f"\nWrite the page again with:\n  {program()} __man --markdown > {ROOT / REFERENCE}")

    def test_it_has_every_flag_of_the_help(self):
        shared = flags_in(printed("--help"))
        for command in commands():
            section = (ROOT / REFERENCE).read_text().split(f"\n### tightfit {command}\n")[1].split("\n#")[0]
            flags = flags_in(printed("help", *command.split()))
            self.assertCountEqual([*re.findall("`(--.*?)`", section), *shared], flags, command)
            self.assertCountEqual({*reference_of(command), *shared}, flags, command)

    def test_a_flag_with_two_meanings_has_two_descriptions(self) -> None:
        self.assertIn("provider", reference_of("suggest")["--target"])
        self.assertIn("metric", reference_of("hpa plot")["--target"])


class Manual(unittest.TestCase):
    def test_the_help_ends_with_a_page_that_names_the_command(self) -> None:
        for command in {"", *commands()} - {"version"}:
            with self.subTest(command):
                page = pathlib.Path(printed(*command.split(), "--help").splitlines()[-1].removeprefix("Manual: "))
                self.assertEqual(page.parent, ROOT / "docs")
                self.assertTrue(command in page.read_text(), page)

    def test_sarif_names_the_section_of_each_rule(self) -> None:
        for command in "validate default", "hpa lint -f configs/examples/hpa":
            for rule in json.loads(printed(*command.split(), "-o", "sarif"))["runs"][0]["tool"]["driver"]["rules"]:
                self.assertEqual(rule["help"]["text"], f"docs/lint.md#{rule['id']}")
                self.assertTrue(f"# {rule['id']}\n" in (ROOT / "docs/lint.md").read_text(), rule["id"])

    def test_each_rule_of_validate_has_an_example(self) -> None:
        cases = (ROOT / "tests/cli/cases/rules.case").read_text()
        rules = re.findall(r"^#### (.*)", (ROOT / "docs/lint.md").read_text(), re.MULTILINE)
        self.assertEqual([rule for rule in rules if f"[{rule}]\n" not in cases], [])

    def test_only_the_screen_has_a_path_of_this_machine(self) -> None:
        suggest = ["suggest", "-f", "configs/examples/shop/cluster.json", "--no-files", "-o"]
        self.assertIn(f"{ROOT}/docs/deploy.md", printed(*suggest, "wide"))
        self.assertIn(f"{ROOT}/docs/deploy.md", launch("validate", "default", "--target", "gke").stderr)
        for stored in printed(*suggest, "json"), printed(*suggest, "html"), printed("__man", "validate"):
            self.assertRegex(stored, r" docs/deploy\.md|\ndocs/lint\.md")
            self.assertNotIn(f"{ROOT}/docs", stored)
