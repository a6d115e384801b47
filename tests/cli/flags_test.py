# SPDX-License-Identifier: Apache-2.0
"""Values of flags and cells of tables as people type them, and the commands that we suggest."""
import contextlib
import json
import os
import pathlib
import pty
import re
import shlex
import subprocess
import termios
import unittest

from launcher import launch
from small_cluster import document, node, pod, run, said, workload

ROOT = pathlib.Path(__file__).resolve().parents[2]
ZONE, TYPE = "topology.kubernetes.io/zone", "node.kubernetes.io/instance-type"
CLUSTER = [
    node("n1", {ZONE: "east", TYPE: "small", "gpu": "", "spot": ""}),
    node("n2", {ZONE: "east", TYPE: "small", "gpu": ""}),
    node("n3", {"failure-domain.beta.kubernetes.io/zone": "west", TYPE: "large"}),
    pod("web-1", "n1"),
    pod("web-2", "n2"),
    pod("db-1", "n3"),
]
REPLAY = ["-f", "configs/examples/hpa/web.yaml", "--series", "configs/examples/hpa/day.csv"]


def flags_of_type(pattern):
    """Each flag of each command whose value has such a name in the help text."""
    commands = re.findall(r"^  ((?:hpa )?[a-z]+)  ", launch("--help").stdout, re.MULTILINE)
    return [
        (command.split(), flag)
        for command in commands
        for flag in re.findall(
            rf"^ +(?:-\w, )?(--[\w-]+)[ =](?:{pattern})(?:,\.\.\.)?(?: |$)",
            launch(*command.split(), "--help").stdout,
            re.MULTILINE,
        )
    ]


class Help(unittest.TestCase):
    def test_it_fits_80_columns(self):
        commands = re.findall(r"^  ((?:hpa )?[a-z]+)  ", launch("--help").stdout, re.MULTILINE)
        self.assertIn("hpa lint", commands)
        for command in "", *commands:
            text = re.sub(r"\nManual: .*\n$", "", launch(*command.split(), "--help").stdout)  # a path is not wrapped
            self.assertEqual([line for line in text.splitlines() if len(line) > 80], [])


class Flags(unittest.TestCase):
    def same(self, command, typed, plain):
        self.assertEqual(
            said(CLUSTER, *command.split(), *shlex.split(typed)),
            said(CLUSTER, *command.split(), *shlex.split(plain)),
            typed,
        )

    def refused(self, words, message):
        done = run(CLUSTER, *shlex.split(words))
        self.assertEqual(done.returncode, 2, words)
        self.assertIn(message, done.stderr)

    def test_no_number_is_octal(self):
        self.assertIn("10 restarts", said(CLUSTER, "simulate", "--rollouts", "010", "--orders", "1"))
        flags = flags_of_type("N|K|INDEX|PERCENT")
        self.assertGreater(len(flags), 20)
        for command, flag in flags:  # 08 is no octal number
            self.assertNotRegex(
                launch(*command, flag, "08", "-f", "absent").stderr, f"convert|{flag}: must be", (command, flag)
            )
        self.refused("simulate --rollouts 0x10", "must be a whole number")

    def test_durations(self):
        for typed, plain in (
            ("1.5d", "36h"),
            ("2days", "48h"),
            ("90min", "1h30m"),
            ("'1 hour 30 minutes'", "90m"),
            ("0.25W", "42h"),
            ("1d12h", "36h"),
        ):
            self.same("simulate --orders 1 -o json --duration", typed, plain)
        for typed in "7", "1M", "1month", "1,5d", "-1d", "d", "1.2.3d", "1e400d":
            self.refused("simulate --duration=" + typed, "units: ms, s, m, h, d, w")
        self.refused("simulate --duration 100days", "from 1m to 92d")
        flags = flags_of_type("DURATION")
        self.assertGreater(len(flags), 40)
        for command, flag in flags:
            self.assertNotIn("must be", launch(*command, flag, "1.5min", "-f", "absent").stderr, (command, flag))

    def test_percentages(self):
        self.same("drain --max-utilization", "30%", "30")
        self.refused("drain --max-utilization 0.8", "whole percentage")
        self.refused("simulate --rollouts 5%", "whole number")

    def test_memory_in_thousandths_of_a_byte(self):
        self.assertIn("did you mean 512Mi?", run(CLUSTER, "capacity", "--memory", "512m").stderr)
        self.assertNotIn("did you mean", run(CLUSTER, "capacity", "--cpu", "500m", "--memory", "512Mi").stderr)

    def test_flags_of_autoscalers(self):
        answers = [launch("hpa", "sweep", *REPLAY, "-o", "json", *flags.split()) for flags in (
            "--tolerance 20% --hpa-tolerance 5%,30% --down-window 060,2min --sync-period 0.5min --replicas 010",
            "--tolerance 0.2 --hpa-tolerance 0.05,0.3 --down-window 60,120 --sync-period 30s --replicas 10")]
        self.assertEqual(len(json.loads(answers[0].stdout)["settings"]), 5)
        self.assertEqual(answers[0].stdout, answers[1].stdout)
        for typed, time in ("2026-12-01", "00:00"), ("2026-12-01 08:00", "08:00"):
            self.assertIn(f"At 2026-12-01T{time}:00Z", launch("hpa", "explain", *REPLAY[:2], "--now", typed).stdout)

    def test_lists(self):
        self.same("simulate --orders 1", "--remove-nodes 'n1, n3'", "--remove-nodes n1 --remove-nodes n3")
        self.same("simulate --orders 1", "--add-nodes small=2,large=1", "--add-nodes small=2 --add-nodes large=1")
        self.same("drain -o json", "n1,n2", "n1 n2")
        self.same("score", "web-1,db-1", "web-1 db-1")
        self.same("compare", "default,pack-nodes", "default pack-nodes")
        self.assertIn(
            "nodesUsed is 1", run(CLUSTER, "simulate", "--from-empty", "--fail-on", "podsLost > 0,nodesUsed > 0").stderr
        )
        self.refused("simulate --remove-nodes n1,n9", 'no node "n9"')
        self.refused("simulate --add-nodes small=1,5", "small=1,5")
        for words in "nodes --by gpu,spot", "requests -n team,other":
            self.refused(words, "takes one name")

    def test_commas_that_separate_nothing(self):
        self.same("simulate --orders 1 --remove-nodes", "gpu,spot", "gpu=,spot=")
        self.refused(f"simulate --remove-nodes {ZONE}=east,{ZONE}=west", "repeat the flag")
        files = {"a": json.dumps(workload("a")), "b": json.dumps(workload("b"))}
        for more, pods in ({}, 2), ({"a,b": json.dumps(workload("c", 3))}, 3):
            self.assertEqual(len(document(CLUSTER, "simulate", "--pods", "a,b", **files, **more)["pods"]), pods)

    def test_zones(self):
        self.same("simulate --orders 1 --remove-nodes", "east", ZONE + "=east")
        self.same("simulate --orders 1 --remove-nodes", "west", "n3")
        self.same("simulate --orders 1 --remove-nodes", "west,n1", "n1,n3")
        self.refused("simulate --remove-nodes worst", "worst-node or worst-zone")
        self.refused("simulate --remove-nodes eastt", "did you mean east?")


class Tables(unittest.TestCase):
    def test_a_date_alone_is_midnight(self):
        for first, second in ("2026-12-13", "2026-12-14"), ("12/13/2026", "12/14/2026"), ("13.12.2026", "14.12.2026"):
            steps = document(
                CLUSTER,
                "simulate",
                "--trace",
                "t",
                t=f"date,workload,replicas\n{first},team/web,3\n{second},team/web,4\n",
            )["steps"]
            self.assertEqual([step["time"] for step in steps], ["2026-12-13T00:00:00Z", "2026-12-14T00:00:00Z"])
        for rows, message in ("01/02/2026,8,team/web,3", "ambiguous"), (
            "2026-12-01,8,team/web,3\n2026-12-01,9,team/web,4",
            "time of day",
        ):
            self.assertIn(
                message, run(CLUSTER, "simulate", "--trace", "t", t="date,hour,workload,replicas\n" + rows).stderr
            )

    def test_a_point_that_may_mark_thousands(self):
        self.assertIn(
            '"64.000" is ambiguous',
            run([], "nodes", "-f", "t", t="sn;cpu_milli;memory_mib;gpu\na;64.000;512;0\n").stderr,
        )

    def test_a_quiet_replay(self):
        replay = json.dumps(
            {
                "kind": "HPAReplay",
                "autoscalers": [{"autoscaler": "team/web", "target": "Deployment/web", "scalings": []}],
            }
        )
        self.assertIn("no autoscaler ever scaled", run(CLUSTER, "simulate", "--trace", "t", t=replay).stderr)


class Manifests(unittest.TestCase):
    def test_fewer_replicas_are_named(self):
        for replicas in 1, 2, 3:
            text = said(
                CLUSTER,
                "simulate",
                "--orders",
                "1",
                "--pods",
                "new",
                new=json.dumps(workload("web", replicas, cpu="500m")),
            )
            self.assertEqual(
                re.findall(r"spec.replicas scales down (.*?)\. ", text),
                ["team/deployment/web from 2 to 1"] * (replicas == 1),
            )


class Commands(unittest.TestCase):
    def test_names_are_quoted_for_the_shell(self):
        for name in "n1", "n1;date", "it's$(id)`id`\\" + "-long" * 16:
            items = [
                node(name),
                node("other"),
                pod("scratch", name, owner="", cpu="100m"),
                pod("web-1", "other", cpu="2500m"),
            ]
            lines = [line for line in run(items, "drain", "-owide").stdout.splitlines() if line.startswith("tightfit ")]
            words = subprocess.run(
                ["sh", "-c", "printf '%s\\n' " + lines[0]], capture_output=True, text=True, check=True
            ).stdout
            self.assertEqual(words.splitlines(), ["tightfit", "explain", "node/" + name])

    def test_errors_wrap_but_for_their_command(self):
        screen, terminal = pty.openpty()
        termios.tcsetwinsize(terminal, (24, 50))
        words = ["hpa", "explain", *REPLAY[:2]]
        launch(*words, stderr=terminal, env={"TERM": "dumb"})
        os.close(terminal)
        shown = ""
        with contextlib.suppress(OSError):  # a closed terminal ends so
            while part := os.read(screen, 4096):
                shown += part.decode()
        os.close(screen)
        *text, command = shown.splitlines()
        self.assertLessEqual(max(map(len, text)), 50, shown)
        self.assertEqual(command, "kubectl get --raw /apis/metrics.k8s.io/v1beta1/pods > usage.json")
        self.assertEqual(shown.split(), launch(*words).stderr.split())
