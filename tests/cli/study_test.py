# SPDX-License-Identifier: Apache-2.0
"""What simulate, compare and their forecasts share: --fail-on, and what prices count."""
import json
import pathlib
import unittest

from small_cluster import document, node, pod, run, said, workload

TYPE = "node.kubernetes.io/instance-type"
# Three nodes of 4 cores at 146 a month, two of them empty.
MOSTLY_EMPTY = [*(node(name, {TYPE: "m4"}) for name in "abc"), pod("x-0", "a"), pod("x-1", "a")]
# The same with pods that nothing spreads, so that packing leaves them together.
PACKED = [*MOSTLY_EMPTY[:-1], pod("y-0", "a")]
PRICE = ("--price", "0.2")


class PriceGate(unittest.TestCase):
    def status(self, *words, **files):
        return run(PACKED, *words, *PRICE, "--assume-complete", "--fail-on", "monthlyPrice > now", **files).returncode

    def test_fails_if_more_nodes_are_used_than_now(self):
        self.assertEqual(self.status("compare", "default"), 1)
        self.assertEqual(self.status("compare", "default", "--rollouts", "1"), 1)
        self.assertEqual(self.status("simulate", "--pods", "new", new=json.dumps(workload("web", 2))), 1)

    def test_passes_if_as_many_are(self):
        self.assertEqual(self.status("compare", "pack-nodes"), 0)


class EveryRun(unittest.TestCase):
    # The largest pod finds no room if both small ones come first: in 3 of 11 orders.
    TIGHT = (
        node("a"),
        node("b"),
        *(pod(f"p{i}", host, cpu=cpu) for i, (host, cpu) in enumerate(["a3", "a1", "b2", "b1"])),
    )

    def gate(self, condition):
        done = run(list(self.TIGHT), "compare", "default", "--orders", "11", "--fail-on", condition)
        return done.returncode, done.stderr.strip()

    def test_a_pass_on_the_median_says_so(self):
        self.assertEqual(
            self.gate("podsLost > 0"),
            (
                0,
                (
                    "warning: podsLost > 0: passes on the median, but is true in 3 of 11 runs "
                    "with default; 'podsLost > 0 in any run' would fail"
                ),
            ),
        )

    def test_in_any_run(self):
        self.assertEqual(
            self.gate("podsLost > 0 in any run"), (1, "error: podsLost > 0 in any run: podsLost is 1 with default")
        )

    def test_a_gate_for_a_change_passes_without_one(self):
        config = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
        for condition, status, message in (
            ("podsLost > today.yaml", 0, ""),
            ("podsLost > today.yaml in any run", 0, ""),
            ("podsLost > 0 in any run", 1, "podsLost is 1 with new.yaml (1 with today.yaml, too)"),
        ):
            done = run(list(self.TIGHT), "compare", "today.yaml", "new.yaml", "--orders", "11", "--fail-on", condition,
                       **{"today.yaml": config, "new.yaml": config})
            self.assertEqual((done.returncode, done.stderr.partition("in any run: ")[2].strip()), (status, message))

    def test_a_clear_pass_says_nothing(self):
        self.assertEqual(self.gate("podsLost > 1"), (0, ""))
        self.assertEqual(self.gate("podsLost > 1 in any run"), (0, ""))


class Prices(unittest.TestCase):
    def test_a_forecast_pays_for_every_node(self):
        for flags, then in (
            ("--add-nodes m4=1", "584.00"),
            ("--add-nodes auto", "438.00"),
            ("--remove-nodes c", "292.00"),
            ("--duration 1m", "438.00"),
            ("--duration 1d", "146.00"),
        ):
            with self.subTest(flags):
                self.assertIn(f"price a month 438.00 {then} ", said(MOSTLY_EMPTY, "simulate", *flags.split(), *PRICE))

    def test_a_placement_counts_used_nodes_in_every_column(self):
        for words in ("compare pack-nodes", "compare pack-nodes --rollouts 1", "simulate --from-empty -c pack-nodes"):
            with self.subTest(words):
                command = [*words.split(), *PRICE]
                self.assertIn("price a month 146.00 146.00 ", said(PACKED, *command))
                for output in ("table", "html"):
                    self.assertIn(
                        "With its empty ones, the cluster costs 438.00 a month now.",
                        said(PACKED, *command, "-o", output),
                    )
                answer = document(PACKED, *command)
                self.assertEqual((answer["now"]["monthlyPrice"], answer["usedNodesPriceNow"]), ("438.00", "146.00"))

    def test_stored_parts_that_priced_only_used_nodes_merge(self):
        words = ["compare", "default", "--add-nodes", "m4=1", *PRICE, "--orders", "3"]
        stored = (pathlib.Path(__file__).parent / "data/released/part-with-used-price.json").read_text()
        whole = said(MOSTLY_EMPTY, *words, "-o", "csv")
        self.assertEqual(said(MOSTLY_EMPTY, *words, "-o", "csv", "--merge", "part", part=stored), whole)
        # Runs of a part that prices all nodes are taken as they are.
        part = run(MOSTLY_EMPTY, *words, "--shard", "0/1").stdout.replace("584000000", "999000000")
        self.assertEqual(said(MOSTLY_EMPTY, *words, "-o", "csv", "--merge", "part", part=part).count("999.00"), 2)

    def test_every_command_with_prices_names_the_currency(self):
        trace = "time,workload,replicas\n2026-12-01T12:00:00Z,team/x,3\n"
        for words in ("compare default pack-nodes", "simulate --from-empty", "simulate --trace trace", "drain"):
            with self.subTest(words):
                command = [*words.split(), *PRICE, "--assume-complete", "--currency", "EUR"]
                self.assertRegex(said(MOSTLY_EMPTY, *command, trace=trace), r"\d EUR a month|Prices are in EUR")
                self.assertEqual(document(MOSTLY_EMPTY, *command, trace=trace)["currency"], "EUR")
