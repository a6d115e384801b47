# SPDX-License-Identifier: Apache-2.0
"""Series, traces and records as people save them give the clean file's result, or a message with the cause."""
import datetime
import json
import pathlib
import tempfile
import unittest

from launcher import launch

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "configs/examples"
START = datetime.datetime(2026, 11, 30, 12, 50, tzinfo=datetime.UTC)
POINTS = [(START + datetime.timedelta(minutes=2 * i), cores) for i, cores in enumerate([1.5, 2.5, 4.5, 3, 1, 1, 1, 1])]


def run(text, *words, encoding="utf-8"):
    with tempfile.NamedTemporaryFile() as file:
        file.write(text.encode(encoding))
        file.flush()
        return launch(*(word.replace("FILE", file.name) for word in words), "-o", "json", cwd=EXAMPLES)


def table(heading="time,cpu", row="{t:%FT%TZ},{v}", points=POINTS):
    return "\n".join([heading] + [row.format(t=t, v=v, half=v / 2, milli=int(v * 1000), s=int(t.timestamp()),
                                             serial=t.timestamp() / 86400 + 25569) for t, v in points]) + "\n"


def replay(text, *flags, series="cpu=FILE"):
    return run(text, "hpa", "replay", "-f", "hpa/web.yaml", "--series", series, *flags)


def simulate(text, *flags):
    return run(text, "simulate", "-f", "compare/cluster.json", "--trace", "FILE", *flags)


def record(text, encoding="utf-8"):
    return run(text, "hpa", "replay", "--record", "FILE", encoding=encoding)


class Tables(unittest.TestCase):
    def same(self, got, want):
        self.assertEqual((got.returncode, want.returncode, got.stdout), (0, 0, want.stdout), got.stderr)

    def refused(self, got, pattern):
        self.assertEqual((got.returncode, got.stdout), (3, ""), got.stderr)
        self.assertRegex(got.stderr, pattern)

    def test_forms_of_a_series(self):
        clean = replay(table())
        self.assertIn("MetricAboveTarget", clean.stdout)
        times = ["%Y%m%d%H%M%S", "%m/%d/%Y %H:%M", "%d/%m/%Y %H:%M", "%d.%m.%Y %T", "%m/%d/%y %I:%M %p", "%F %T UTC"]
        for text in [table(row="{t:" + time + "},{v}") for time in times] + [
            table(points=POINTS[::-1]),
            table("timestamp,value", "{s}000,{v}"),
            table("CPU of web\n\nTime,cpu"),
            table("time,cpu (millicores)", "{s},{milli}"),
            table(row="{s},{v} cores"),
            table(",time,cpu", "7,{s},{v}"),
            *(
                table(f"time,cpu ({unit})", "{s},0.00{milli}")
                for unit in ["thousands", "in thousands", "k cores", "x1000"]
            ),
            table("Time,web-a,web-b", "{s},{half},{half}"),
            table("time,cpu,Remarks", "{s},{v},checked"),
            table("Time,Metric,Value", "{s},web-a,{half}\n{s},web-b,{half}"),
            table(row="{s},{v}\n{s}.2,null\n{s}.4,undefined"),
        ]:
            with self.subTest(text):
                self.same(replay(text), clean)
        self.same(replay(table("time,cpu,Remarks", "{s},{v},checked"), series="FILE"), clean)

    def test_two_readings_need_a_flag(self):
        for text, flags in [(table(row="{serial:.5f},{v}"), "--time-format excel"),
                            (table("Time,a,b", "{s},{half},{half}"), "--pod-columns")]:
            self.refused(replay(text), "ambiguous.*" + flags)
            self.same(replay(text, *flags.split()), replay(table()))
        self.refused(replay(table(row="01/02/2026 {t:%T},{v}")), "2026-01-02.*mdy.*2026-02-01.*dmy")
        self.refused(replay(table("Time,web-a,web-b,db", "{s},{v},{v},{v}")), '"db" is ambiguous')

    def test_totals_are_no_pods(self):
        for flags in [], ["--pod-columns"]:
            self.same(
                replay(table("Time,web-a,web-b,Total,web-a limit", "{s},{half},{half},{v},9"), *flags), replay(table())
            )

    def test_a_wrong_format_is_named_once(self):
        for text, cause in [(table("Date,Time,cpu", "{t:%F,%T},{v}"), "join"), (table("Time (CET),cpu"), "time zone"),
                            (table("time,cpu %"), "in cores"), (table(row="{t:%b %d @ %T},{v}"), "must be a time")]:
            self.refused(replay(text), rf"\Aerror.*{cause}.*\n\Z")

    def test_units_must_suit_the_metric(self):
        self.refused(replay(table(row="{s},{milli} MiB")), ":2:12: cpu: must be in cores, not in MiB")
        self.refused(replay(table("time,cpu (%)")), "in cores")

    def test_traces(self):
        trace = "time,workload,replicas\n{},shop/web,3\n{},shop/web,{}\n".format
        self.refused(simulate(trace("46357.33333", "46357.375", 9)), "--time-format excel")
        self.same(simulate(trace("46357.33333", "46357.375", 9), "--time-format", "excel"),
                  simulate(trace("2026-12-01T08:00:00Z", "2026-12-01T09:00:00Z", 9)))
        for replicas in "110.5", "2000000000":
            self.refused(simulate(trace(60, 120, replicas)), "whole number from 0 to 100000")
        self.refused(simulate(replay(table()).stdout.replace("/v1alpha1", "/v9")), "unknown version.*v9")

    def test_released_records_in_any_form(self):
        for name in "cluster", "all-metrics":
            text = (ROOT / f"plugins/autoscaler/testdata/record-1-{name}.jsonl").read_text()
            lines = [json.loads(line) for line in text.splitlines()]
            clean = record(text)
            self.assertEqual(
                [json.loads(line) for line in clean.stdout.splitlines()], [line["decision"] for line in lines]
            )
            for got in (record(text + "\n\n"), record(text, "utf-16"), record(json.dumps(lines, indent=2)),
                        record("\r\n".join(json.dumps(line, sort_keys=True) for line in lines))):
                self.same(got, clean)
                self.assertEqual(got.stderr, "")
        self.refused(record(""), "is empty")
        self.refused(record(json.dumps({**lines[0], "version": 2})), "version 2")
