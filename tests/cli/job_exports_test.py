# SPDX-License-Identifier: Apache-2.0
"""The example's jobs, as other programs export them.

Each gives the clean table's result, or a message that names the cause.
"""

import csv
import datetime
import io
import json
import pathlib
import tempfile
import unittest

from launcher import ROOT, launch

EXAMPLE = ROOT / "configs/examples/jobs"


def example_jobs():
    with (EXAMPLE / "jobs.csv").open() as file:
        for row in csv.DictReader(file):
            start, seconds = datetime.datetime.fromisoformat(row["start"]), int(row["duration"])
            milli = int(row["cpu"][:-1]) if row["cpu"].endswith("m") else 1000 * int(row["cpu"])
            mebi = int(row["memory"][:-2]) * (1024 if row["memory"].endswith("Gi") else 1)
            yield row | {
                "at": start,
                "end": start + datetime.timedelta(seconds=seconds),
                "seconds": seconds,
                "cores": milli / 1000,
                "milli": milli,
                "mebi": mebi,
                "gibi": mebi / 1024,
                "h": seconds // 3600,
                "m": seconds // 60 % 60,
                "s": seconds % 60,
                "late": start + datetime.timedelta(seconds=seconds + 900),
                "ms": int(start.timestamp()) * 1000,
                "serial": 25569 + start.timestamp() / 86400,
                "days": seconds / 86400,
            }


def table(heading, cells, separator=","):
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows(
        [heading.split("|"), *(cells.format(**job).split("|") for job in example_jobs())]
    )
    return text.getvalue()


REST, SAME = "|cpu|memory|count", "|{cpu}|{memory}|{count}"
CLOCK = "{h:02}:{m:02}:{s:02}"
READABLE = {
    "sacct -P": (
        "JobID|JobName|Submit|Start|End|ReqCPUS|ReqMem|State|count",
        "7|{name}|{at:%FT%T}|{at:%FT%T}|{end:%FT%T}|{cores}|{mebi}M|COMPLETED|{count}",
        "|",
    ),
    "sacct with days": (
        "JobName|Submit|Elapsed|NCPUS|ReqMem|count",
        "{name}|{at:%FT%T}|0-" + CLOCK + "|{cores}|{gibi}Gn|{count}",
        "|",
    ),
    "sacct in seconds": (
        "JobName|Start|ElapsedRaw|AllocCPUS|ReqMem|count",
        "{name}|{at:%FT%T}|{seconds}|{cores}|{mebi}M|{count}",
    ),
    "sacct with a queue": ("JobName|Submit|End|Elapsed" + REST, "{name}|{start}|{late:%FT%T}|" + CLOCK + SAME),
    "Spark's history": (
        "App Name|startTime|endTime|spark.executor.cores|spark.executor.memory|spark.executor.instances",
        "{name}|{at:%FT%T}.000GMT|{end:%FT%T}.000GMT|{cores}|{mebi}m|{count}",
    ),
    "other uses of known headings": (
        "name|start|duration|cpu|memory|count|queued|created",
        "{name}|{ms}|{seconds}|{cores}|{gibi}Gi|{count}|30|by a schedule",
    ),
    "Spark in ms": (
        "appName|startTimeEpoch|durationMs|cores|mem|executors",
        "{name}|{ms}|{seconds}000|{cores}|{gibi}g|{count}",
    ),
    "GitHub Actions": (
        "name|created_at|started_at|completed_at|vCPU|RAM|pods",
        "{name}|{start}|{start}|{end:%FT%TZ}|{cores}|{gibi} GiB|{count}",
    ),
    "GitLab": (
        "id|name|started_at|finished_at|duration|cpu_requests|memory_requests|parallelism",
        "#12|{name}|{at:%F %T} UTC|{end:%F %T} UTC|{seconds}.0" + SAME,
    ),
    "Jenkins": ("fullDisplayName|timestamp|duration" + REST, "{name}|{ms}|{h} hr {m} min {s} sec" + SAME),
    "ISO 8601": ("workflow|startedAt|duration" + REST, "{name}|{start}|PT{h}H{m}M{s}S" + SAME),
    "PowerShell": ("Name|StartTime|Duration" + REST, "{name}|{at:%m/%d/%Y %I:%M:%S %p}|0." + CLOCK + SAME),
    "pandas": (
        "|task_id|start_date|runtime|cpu_millicores|mem_mib|replicas",
        "0|{name}|{at}|0 days " + CLOCK + "|{milli}|{mebi}|{count}",
    ),
    "a time of day": ("name|start|time|duration" + REST, "{name}|{at:%F}|{at:%T}|{seconds}" + SAME),
    "one date for two times": ("Job|Date|Start|End" + REST, "{name}|{at:%d.%m.%Y}|{at:%T}|{end:%T}" + SAME, ";"),
    "two dates": (
        "Job|Start Date|Start Time|End Date|End Time" + REST,
        "{name}|{at:%F}|{at:%T}|{end:%F}|{end:%T}" + SAME,
        "\t",
    ),
}
DOUBTFUL = {
    "sacct -X": ("JobID|Start|Elapsed" + REST, "7.batch|{start}|" + CLOCK + SAME),
    "one node or of all": ("JobName|Start|Elapsed|NCPUS|NNodes", "{name}|{start}|" + CLOCK + "|8|2"),
    "one of its cpus": ("JobName|Start|Elapsed|ReqMem", "{name}|{start}|" + CLOCK + "|{mebi}Mc"),
    "thousandth of a byte": ("name|start|duration|memory", "{name}|{start}|{seconds}|{mebi}m"),
    "minutes and seconds": ("name|start|duration" + REST, "{name}|{start}|{m}:{s:02}" + SAME),
    "rounded by a spreadsheet": ("name|start|duration" + REST, "{name}|{ms:.5E}|{seconds}" + SAME),
    "as if a spreadsheet": ("name|start|duration" + REST, "{name}|{ms:.5e}|{seconds}" + SAME),
    "--time-format excel": ("name|start|duration" + REST, "{name}|{serial}|{seconds}" + SAME),
    "less than a second": ("name|start|duration" + REST, "{name}|{start}|{days}" + SAME),
    "another unit": ("name|start|duration" + REST, "{name}|{start}|{seconds}000" + SAME),
    "lack the time of day": ("name|start|duration" + REST, "{name}|{at:%F}|{seconds}" + SAME),
    "contradicts the end": ("name|start|end|duration" + REST, "{name}|{start}|{end:%FT%TZ}|{m}" + SAME),
    '"cpu_limit" is left out': ("name|start|duration|cpu_limit|memory|count", "{name}|{start}|{seconds}" + SAME),
    "no requests": ("name|start|duration|cpu|memory", "{name}|{start}|{seconds}||1Gi"),
    "hardly any memory": ("name|start|duration|cpu|memory", "{name}|{start}|{seconds}|2|4194304"),
    "at a full hour": ("name|start|duration" + REST, "{name}|{at:%FT%H}:00:00Z|{seconds}" + SAME),
    "the one that is not meant": ("name|start|duration|cpus|cores", "{name}|{start}|{seconds}|1|2"),
}


def simulate(text, *words):
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "jobs").write_text(text)
        return launch(
            "simulate",
            "-f",
            EXAMPLE / "cluster.json",
            "--trace=jobs",
            "--runs=1",
            "--assume-complete",
            "-ojson",
            *words,
            cwd=folder
        )


class Exports(unittest.TestCase):
    def test_these_give_the_result_of_the_clean_table(self):
        def result(text):
            done = simulate(text)
            self.assertEqual(done.returncode, 0, done.stderr)
            answer = json.loads(done.stdout)
            return done.stderr, answer["forecast"]["history"], answer["outcome"]["median"]
        clean = result((EXAMPLE / "jobs.csv").read_text())
        for name, form in READABLE.items():
            with self.subTest(name):
                self.assertEqual(result(table(*form)), clean)

    def test_these_are_refused_or_doubted_with_their_cause(self):
        stray = (EXAMPLE / "jobs.csv").read_text() + "old,2026-11-02T00:00:00Z,60,1,1Gi,1\n"
        texts = {cause: table(*form) for cause, form in DOUBTFUL.items()}
        for cause, text in (
            texts | {"the 1 job before it": stray, "no history": (EXAMPLE / "cluster.json").read_text()}
        ).items():
            with self.subTest(cause):
                self.assertRegex(simulate(text, "--duration=1m").stderr, r"(error: jobs:\d+:|not sure:).*" + cause)

    def test_the_full_export_of_slurm_has_its_gpus_and_nodes(self):
        def outcome(text):
            done = simulate(text)
            self.assertEqual(done.returncode, 0, done.stderr)
            return json.loads(done.stdout)["outcome"]["median"]
        heading = "JobID|START|Elapsed|ReqCPUS|ReqMem|NNodes|AllocNodes|AllocTRES\n"
        for slurm, plain in {
            "6|12G|3|3|cpu=6,mem=12G,node=3": "2,4Gi,,3",
            "6|4Gn|3|3|cpu=6,mem=12G,node=3": "2,4Gi,,3",
            "2|2G|2|2|cpu=2,gres/gpu:a100=4,gres/gpu=4": "1,1Gi,2,2",
            "1|1G|1|1|cpu=1,gres/gpu:a100=1": "1,1Gi,1,1",
        }.items():
            with self.subTest(slurm):
                self.assertEqual(
                    outcome(f"{heading}7|2026-11-30T05:01:00|01:00:00|{slurm}\n8|Unknown|00:00:00|1|1G|1|0|\n"),
                    outcome(f"name,start,duration,cpu,memory,gpu,count\n7,2026-11-30T05:01:00,1h,{plain}\n"),
                )

    def test_an_unknown_start_is_an_error_outside_of_slurm(self):
        done = simulate("name,start,duration,cpu,memory\na,2026-11-30T05:01:00,1h,1,1Gi\nb,None,1h,1,1Gi\n")
        self.assertEqual(done.returncode, 3)
        self.assertRegex(done.stderr, r":3:.*start")

    def test_a_row_that_stands_twice_is_doubted(self):
        clean = (EXAMPLE / "jobs.csv").read_text()
        self.assertRegex(simulate(clean + clean.partition("\n")[2], "--duration=1m").stderr, "not sure:.*repeat")

    def test_a_stuck_job_does_not_prolong_the_run(self):
        clean = (EXAMPLE / "jobs.csv").read_text()
        stuck = clean + "stuck,2026-11-30T05:00:00Z,300d,1,1Gi,1\n"
        self.assertEqual(*(json.loads(simulate(each).stdout)["now"]["nodeHours"] for each in (clean, stuck)))

    def test_the_answer_names_the_columns(self):
        self.assertRegex(
            simulate(table(*READABLE["sacct -P"]), "-otable").stdout.replace("\n", " "),
            '"ReqCPUS" as cpu.*leaves out "JobID", +"State"',
        )
