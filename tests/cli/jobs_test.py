# SPDX-License-Identifier: Apache-2.0
"""Pods that end: in a snapshot, and as a history for --trace."""
import datetime
import gzip
import json
import random
import unittest

from input_fixture import InputCase, listed
from small_cluster import document, meta, node, pod, pod_spec, run, said, thing

BEGIN = datetime.datetime(2026, 12, 1, 8, tzinfo=datetime.UTC)
ONE_RUN = "--orders=1", "--assume-complete"


def at(second):
    return (BEGIN + datetime.timedelta(seconds=second)).strftime("%Y-%m-%dT%H:%M:%SZ")


def pool(count, **spec):
    return [node(f"n{i}", {"eks.amazonaws.com/nodegroup": "ci", "pool": "ci"}, **spec) for i in range(count)]


def job(name, on="", **spec):
    made = pod(name, on, owner="Job", **spec)
    made["metadata"]["ownerReferences"][0].update(apiVersion="batch/v1", name=name)
    return made


def replay(items, trace, *words):
    return document(items, "simulate", "--trace", "trace", *ONE_RUN, *words, trace=trace)


def busy_days():
    """Two days with a peak at noon."""
    draw = random.Random(1)
    starts = sorted(day * 86400 + round(draw.triangular(0, 86400)) for day in range(2) for _ in range(1800))
    rows = [f"ci/build,{at(start)},{60 + round(draw.expovariate(1 / 2400))},500m,1Gi" for start in starts]
    return "\n".join(["name,start,duration,cpu,memory", *rows])


class Snapshots(unittest.TestCase):
    RUNNERS = (
        *pool(4),
        *(pod(f"runner{i}-0", f"n{i % 4}", owner="EphemeralRunner", restartPolicy="Never") for i in range(8)),
    )

    def test_they_cannot_size_the_saving_of_many_pods_that_end(self):
        answer = document(list(self.RUNNERS), "suggest", "--assume-complete")
        self.assertEqual((answer["certain"], answer["outcome"], answer["options"]), (False, "NotJudged", []))
        self.assertIn("Packing usually pays", answer["verdict"])
        self.assertEqual([line for line in answer["next"] if not line.startswith("#")],
                         [("""bash -c 'trap exit 2; while ((SECONDS<86400)); do "$@"||sleep 1; done' """
                          'sh kubectl get pods -A --watch --output-watch-events -o json >> day.json'),
                          "tightfit suggest -f cluster --assume-complete --trace day.json"])
        for flag in "--duration=7d", "--rollouts=3":
            self.assertRegex(
                said(list(self.RUNNERS), "compare", "default", "pack-nodes", flag, *ONE_RUN),
                "Not sure: batch pods have 100% .* usually pays .*kubectl get pods -A --watch .*No configuration is"
                " recommended",
            )

    def test_a_saved_snapshot_keeps_which_pods_end(self):
        for flags in [], ["--redact"]:
            saved = json.loads(
                run([*self.RUNNERS, pod("web-0", "n0", restartPolicy="Always")], "snapshot", *flags).stdout
            )["items"]
            self.assertEqual(
                [each["spec"].get("restartPolicy") for each in saved if each["kind"] == "Pod"].count("Never"), 8
            )

    def test_a_short_job_changes_no_figure(self):
        services = [*pool(6), *(pod(f"app{i % 5}-{i}", f"n{i % 6}", cpu="800m") for i in range(18))]
        without, with_job = (
            document(items, "suggest", "--autoscaler=cluster-autoscaler", "--assume-complete", "--orders=3")
            for items in (services, [*services[:6], job("backup", "n1", cpu="500m"), *services[6:]])
        )
        self.assertEqual(with_job["options"][0]["nodes"], without["options"][0]["nodes"])
        self.assertEqual(
            [each["saving"] for each in with_job["options"]], [each["saving"] for each in without["options"]]
        )

    def test_a_queue_rents_nodes_only_until_it_has_run(self):
        items = [*pool(1), pod("web-0", "n0"), *(job(f"queued{i}", cpu="3") for i in range(20))]
        week, hours = (
            document(items, "simulate", f"--duration={span}", *ONE_RUN)["outcome"]["median"] for span in ("7d", "10h")
        )
        self.assertLess(week["nodeHours"], 168 + 20 * 2)
        self.assertEqual((week["podsWaiting"], week["podsLost"]), (0, 0))
        self.assertGreater(hours["nodeHours"], 190)

    def test_numbered_jobs_are_apart_unless_a_cronjob_numbers_them(self):
        for number, used in (0, 2), (29_000_000, 0):
            items = [*pool(3), *(job(f"builds-{number + i}", f"n{i}") for i in range(3))]
            trace = f"time,workload,replicas\n{at(0)},team/job/builds-{number + 1},0\n"
            self.assertIn(f"{used} of 3 nodes", said(items, "simulate", "--trace", "trace", trace=trace))


class Tables(InputCase):
    def test_a_job_that_waits_runs_for_its_whole_duration(self):
        trace = f"name,start,end,cpu,count\nbuilds-1,{at(0)},{at(3600)},4,1\nbuilds-2,{at(0)},{at(3600)},4,2\n"
        answer = replay(pool(1), trace, "--autoscaler-flag=nodes=1:1:ci", "--duration=4h")
        self.assertEqual([answer["forecast"]["history"][key] for key in ("jobs", "pods", "end")], [2, 3, at(3600)])
        self.assertEqual(
            [answer["outcome"]["median"][key] for key in ("meanJobWaitSeconds", "p95JobWaitSeconds", "podsWaiting")],
            [3600, 7200, 0],
        )

    def test_jobs_are_evicted_only_if_they_may_be(self):
        for cell, evictions in ("", 0), ("true", 1):
            trace = f"name,start,duration,cpu,evictable\na,{at(0)},3h,1,{cell}\nb,{at(0)},3h,1,{cell}\n"
            self.assertEqual(replay(pool(2), trace)["outcome"]["median"]["evictions"], evictions)

    def test_they_replace_todays_jobs_and_run_beside_todays_replicas(self):
        items = [*pool(1), pod("web-0", "n0", cpu="2"), job("old", "n0", cpu="2")]
        for cpu, waits in ("2", False), ("3", True):
            self.assertEqual(
                replay(items, f"name,start,duration,cpu\na,{at(0)},1h,{cpu}\n")["outcome"]["median"][
                    "meanJobWaitSeconds"
                ]
                > 0,
                waits,
            )

    def test_a_node_selector_comes_with_the_tolerations_of_its_pool(self):
        items = pool(1, taints=[{"key": "ci", "effect": "NoSchedule"}])
        for selector, waiting in ("pool=ci", 0), ("pool=other", 1), ("", 1):
            trace = f"name,start,duration,cpu,node selector\na,{at(0)},60,1,{selector}\n"
            self.assertEqual(replay(items, trace)["outcome"]["median"]["podsWaiting"], waiting, selector)

    def test_exports_give_what_the_plain_table_gives(self):
        plain = replay(pool(1), f"name,start,end,cpu,memory\nci/a,{at(0)},{at(90)},1500m,2Gi\n")["forecast"]["history"]
        for trace in (
            (
                "\ufeffJobs of today\r\nJob Name;Start Time;Duration (min);CPU;Memory"
                f" (GiB);cpu_limit\r\nci/a;{at(0)};1,5;1,5;2;9\r\n"
            ),
            f"JOB_NAME,CREATED_AT,DURATION,CPU_REQUEST,MEMORY_REQUEST\nci/a,{at(0)},00:01:30,1.5,2 GiB\n",
            (
                'name\tstart\tduration\tcpu'
                f' (m)\tmemory_mib\n"ci/a"\t{BEGIN.timestamp():.0f}\t1m30s\t1500\t2048\nname\tstart\tduration\tcpu'
                ' (m)\tmemory_mib\n'
            ),
        ):
            self.assertEqual(replay(pool(1), trace)["forecast"]["history"], plain)

    def test_a_point_that_could_mark_thousands_is_refused(self):
        for cells, field in ("2.670;1;1", "duration"), ("60;1.500;1", "cpu"), ("60;1;1.000", "count"):
            done = run(
                pool(1), "simulate", "--trace", "trace", trace=f"name;start;duration;cpu;count\na;{at(0)};{cells}\n"
            )
            self.assertEqual((done.returncode, done.stdout), (3, ""))
            self.assertIn(f"{field}: the point in", done.stderr)

    def test_the_order_of_rows_changes_nothing(self):
        rows = [f"a,{at(i // 20 * 600)},{300 * (1 + i % 7)},{1 + i % 2}" for i in range(100)]
        one, other = (
            replay(pool(2), "\n".join(["name,start,duration,cpu", *each]))["outcome"] for each in (rows, rows[::-1])
        )
        self.assertEqual(one["samples"], other["samples"])

    def test_a_bad_row_gets_its_line_and_field_in_any_block(self):
        good = f"a,{at(0)},{at(60)},1,1Gi,1\r\n"
        for before in 1, 60_000:
            for row, message in (
                (f"a,soon,{at(60)},1,1Gi,1", "3: start: must be"),
                (f"a,{at(60)},{at(0)},1,1Gi,1", "24: end: must be within a year after the start"),
                (f"a,{at(0)},{at(60)},two,1Gi,1", "45: cpu: must be"),
                (f"a,{at(0)},{at(60)},1,512,1", '47: memory: "512" would be bytes'),
                (f"a,{at(0)},{at(60)},1,1Gi,1.5", "51: count: must be"),
                ("a,b", "1: expected 6 cells, got 2"),
            ):
                done = run(
                    pool(1),
                    "simulate",
                    "--trace",
                    "trace",
                    trace="name,start,end,cpu,memory,count\r\n" + good * before + row,
                )
                self.assertEqual((done.returncode, done.stdout), (3, ""))
                self.assertIn(f"trace:{before + 2}:{message}", done.stderr)
        self.assertIn(
            "needs a column end or duration",
            run(pool(1), "simulate", "--trace", "trace", trace="name,start,cpu\n").stderr,
        )


def states(name, created, seconds, cpu="1"):
    """What a watch shows of one pod: it is Pending, runs, and has succeeded."""
    made = meta(
        job(name, cpu=cpu, restartPolicy="Never", since=at(created)),
        uid=name,
        labels={"job-name": name},
        annotations={"note": '{"a": "}\\"{"}'},
    )
    running = {
        **made,
        "spec": {**made["spec"], "nodeName": "gone"},
        "status": {"phase": "Running", "startTime": at(created + 1)},
    }
    ended = {
        "phase": "Succeeded",
        "containerStatuses": [{"name": "main", "state": {"terminated": {"finishedAt": at(created + 1 + seconds)}}}],
    }
    return [made, running, {**running, "status": {**running["status"], **ended}}]


def as_events(objects):
    return "".join(json.dumps({"type": "MODIFIED", "object": each}, separators=(",", ":")) + "\n" for each in objects)


def as_objects(objects):
    return "".join(json.dumps(each, indent=4) + "\n" for each in objects)


class Recordings(InputCase):
    # A job that ended days ago and a service are listed first.
    WATCHED = (
        states("old", -500_000, 60)[2],
        pod("web-0", "n0", since=at(-900)),
        *states("builds-1", 0, 600),
        *states("builds-2", 100, 900, "2"),
    )

    def history(self, data):
        self.write("cluster", listed(pool(1)))
        (self.folder / "trace").write_bytes(data if isinstance(data, bytes) else data.encode())
        found = json.loads(self.tightfit("simulate -f cluster --trace trace --orders 1 -o json").stdout)["forecast"][
            "history"
        ]
        return found["jobs"], found["cpu"]["value"], found["begin"], found["end"]

    def test_every_form_gives_the_jobs_that_ran(self):
        for form in as_events, as_objects:
            text = form(self.WATCHED)
            self.assertEqual(self.history(text), (2, 3000, at(1), at(1000)))
            self.assertEqual(self.history(gzip.compress(text.encode())), self.history(text))
            self.assertEqual(self.history(text.replace("\n", "\r\n")), self.history(text))
            self.assertEqual(
                self.history(gzip.compress((text + form(self.WATCHED[:2])).encode())[:-12]), self.history(text)
            )

    def test_a_cut_anywhere_loses_only_its_object(self):
        draw = random.Random(1)
        for form in as_events, as_objects:
            first, extra, again = form(self.WATCHED[:4]), form(self.WATCHED[4:5]), form(self.WATCHED[3:])
            for cut in [1, 2, len(extra) - 2, *(draw.randrange(len(extra)) for _ in range(15))]:
                self.assertEqual(
                    self.history(first + extra[:cut] + again + extra[:cut]), (2, 3000, at(1), at(1000)), extra[:cut]
                )

    def test_a_gap_ends_the_pods_that_vanish_in_it_and_is_named(self):
        web, later = self.WATCHED[1], states("later", 70_000, 60)
        before = as_events([web, *states("lost", 0, 600)[:2], *states("seen", 300, 60)])
        after = as_events([web, states("missed", 69_000, 2000)[1]]).replace("MODIFIED", "ADDED") + as_events(later)
        self.assertLess(replay(pool(1), before + after, "--duration=24h")["outcome"]["median"]["nodeHours"], 2)
        self.assertIn(
            "Not sure: the watch did not run for up to 19 hours",
            said(pool(1), "simulate", "--trace", "trace", *ONE_RUN, trace=before + after),
        )
        self.assertNotIn(
            "did not run", said(pool(1), "simulate", "--trace", "trace", *ONE_RUN, trace=before + as_events(later))
        )

    def test_many_jobs_are_few_kinds(self):
        text = as_events(states(f"build-{i}", i, 5)[2] for i in range(21_000))
        self.assertEqual(self.history(text)[:2], (21_000, 21_000_000))

    def test_a_bad_pod_gets_its_line_and_field(self):
        done = run(
            pool(1), "simulate", "--trace", "trace", trace=as_events([*self.WATCHED, states("bad", 5, 5, "lots")[0]])
        )
        self.assertEqual(done.returncode, 3)
        self.assertRegex(done.stderr, r"trace:9:\d+: .*requests.*cpu")
        self.assertIn(
            "has no pod that ran and ends",
            run(pool(1), "simulate", "--trace", "trace", trace=as_objects(self.WATCHED[1:2])).stderr,
        )


class Verdicts(unittest.TestCase):
    ASK = "--trace", "trace", "--autoscaler=cluster-autoscaler", "--assume-complete"

    def test_suggest_and_compare_show_the_wait_beside_the_saving(self):
        answer = document(pool(4), "suggest", *self.ASK, "--target=self-managed", trace=busy_days())
        chosen = next(each for each in answer["options"] if each["recommended"])
        self.assertEqual(answer["configuration"], "pack-nodes")
        self.assertIn(
            f"jobs wait {chosen['meanJobWaitSeconds']} seconds for a node on average instead of"
            f" {answer['options'][0]['meanJobWaitSeconds']}",
            answer["verdict"],
        )
        self.assertIn(
            "tightfit compare default tightfit-suggestion/scheduler.yaml -f cluster --assume-complete --trace trace"
            " --autoscaler cluster-autoscaler",
            answer["next"],
        )
        self.assertRegex(
            said(pool(4), "compare", "default", "pack-nodes", *self.ASK, trace=busy_days()),
            r"Choose pack-nodes: .* With pack-nodes, jobs wait \d+ seconds",
        )

    def test_a_short_history_is_called_so(self):
        burst = "name,start,duration,cpu\n" + f"a,{at(0)},600,100m\n" * 150
        for trace in burst, burst + f"stray,{at(-200_000)},600,1\n":
            for command in ["suggest"], ["compare", "default", "pack-nodes"]:
                answer = said(pool(4), *command, *self.ASK, trace=trace)
                self.assertIn("Not sure: the history is too short for a verdict: it has 15", answer)
                self.assertNotRegex(answer, "Keep default|Change nothing")

    def test_jobs_that_fit_no_node_are_named_first_and_do_not_count_as_waiting(self):
        answer = document(
            pool(4), "suggest", *self.ASK, "--orders=3", trace=busy_days() + f"\nci/huge,{at(0)},60,99,1Gi"
        )
        self.assertEqual((answer["certain"], answer["outcome"]), (False, "NotSure"))
        self.assertIn("leave out 1 pod of the history", json.dumps(answer))
        self.assertLess(answer["options"][0]["meanJobWaitSeconds"], 30)


class Rules(unittest.TestCase):
    ARGS = (
        "apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\nrules:\n- scoringStrategy: {type: MostAllocated}\n "
        " %s\n"
    )

    def test_they_match_by_labels_and_by_the_owner(self):
        items = [node("empty"), node("half"), pod("web-0", "half", cpu="2"), job("build"), pod("api-0")]
        for rule, text in ("ownerKind: Job", "of the owner kind Job"), (
            "labelSelector: {matchExpressions: [{key: app, operator: NotIn, values: [api]}]}",
            "with the labels app",
        ):
            self.assertEqual(
                [
                    document(items, "explain", name, "-c", "args", args=self.ARGS % rule)["node"]
                    for name in ("build", "api-0")
                ],
                ["half", "empty"],
            )
            self.assertIn(
                "The rule for pods " + text,
                said(items, "explain", "build", "-c", "args", "-o", "wide", args=self.ARGS % rule),
            )

    def test_the_pods_of_a_cronjob_belong_to_a_job(self):
        cron = thing(
            "batch/v1",
            "CronJob",
            "nightly",
            spec={
                "schedule": "0 0 * * *",
                "jobTemplate": {"spec": {"template": {"spec": pod_spec(restartPolicy="Never")}}},
            },
        )
        items = [node("empty"), node("half"), pod("web-0", "half", cpu="2"), cron]
        self.assertEqual(
            document(items, "explain", "nightly", "-c", "args", args=self.ARGS % "ownerKind: Job")["node"], "half"
        )
        self.assertIn(
            'of the kind "CronJob"; write Job [rule-without-effect]',
            said(items, "validate", "args", args=self.ARGS % "ownerKind: CronJob"),
        )

    def test_an_invalid_selector_is_refused(self):
        done = run(
            [node("a")],
            "validate",
            "args",
            args=self.ARGS % "labelSelector: {matchExpressions: [{key: app, operator: Gt, values: ['1']}]}",
        )
        self.assertEqual(done.returncode, 4)
        self.assertRegex(done.stdout, r"args:5:\d+: error: rules\[0\].labelSelector: ")
