# SPDX-License-Identifier: Apache-2.0
"""Every answer opens with one short sentence, which is the heading of its page, and all pages have one design."""
import functools
import html
import re
import unittest

from launcher import ROOT, launch

EXAMPLES = ROOT / "configs/examples"
SHOP = "-f shop/cluster.json --prices shop/prices.csv"
SMALL = "-f compare/cluster.json --prices compare/prices.csv"
LOST_ZONE = f"simulate --remove-nodes europe-west4-a --runs 3 {SHOP}"
ADDED_NODE = f"simulate --add-nodes auto --runs 3 {SHOP}"
DRAIN = f"drain {SHOP}"
CROWDED = f"compare compare/today.yaml pack-nodes --duration 1d --runs 3 {SMALL}"
# No two of these may have the same title.
KINDS_OF_PAGES = [
    f"suggest --no-files --runs 3 {SHOP}",
    DRAIN,
    f"simulate --from-empty {SHOP}",
    LOST_ZONE,
    ADDED_NODE,
    f"simulate --pods shop/checkout.yaml --runs 3 {SHOP}",
    f"simulate --rollouts 2 --runs 3 {SHOP}",
    f"simulate --duration 7d --runs 3 {SHOP}",
    f"compare default shop/most-allocated.yaml pack-gpus {SHOP}",
    f"compare shop/most-allocated.yaml pack-gpus --rollouts 3 {SHOP}",
    f"compare default pack-gpus --duration 1d --runs 3 {SHOP}",
]
PAGES = [
    *KINDS_OF_PAGES,
    CROWDED,
    f"suggest --no-files --fixed-nodes --runs 3 {SMALL}",
    f"drain general-a4 {SHOP}",
    "drain -f cluster.json",
    f"simulate --pods compare/web.yaml --runs 3 {SMALL}",
    f"simulate --remove-nodes worst-zone --runs 3 {SMALL}",
    f"simulate --remove-nodes worst-node --add-nodes auto --runs 3 {SMALL}",
    f"compare pack-nodes {SMALL}",
    f"compare compare/today.yaml ../scheduler/pack.yaml --runs 5 {SMALL}",
]
ONLY_TEXT = [
    *(f"{question} -f shop/cluster.json" for question in (
        "explain", "explain deployment/assistant -n ml", "explain deployment/web -n shop", "explain postgres-0",
        "explain deployment/assistant -n ml --node general-a1", "explain node/general-a4", "explain node/general-a1",
        "capacity deployment/web -n shop", "capacity --cpu 1m --memory 1Mi", "requests --pod postgres-0 -n shop",
        "hpa explain -f shop/metrics.json", "hpa sweep web -n shop --series shop/web-cpu.csv")),
    "explain -f cluster.json",
    "explain train-1 -f cluster.json",
    "hpa explain -f hpa",
    "hpa explain -f keda",
    "simulate -f compare/cluster.json --trace compare/morning.csv",
]


@functools.cache
def ask(question):
    done = launch(*question.split(), cwd=EXAMPLES)
    assert done.returncode in (0, 1) and done.stdout, done.stderr
    return done.stdout


def page(question):
    return ask(f"{question} -o html")


def texts(pattern, markup):
    return [html.unescape(each) for each in re.findall(pattern, markup)]


def first_sentence(question):
    """Only doubts may stand above it."""
    sentences = re.split(r"(?<=\.) ", " ".join(ask(question).split()))
    return next(each for each in sentences if not each.startswith("Not sure: "))


class Verdicts(unittest.TestCase):
    def test_the_first_sentence_is_short(self):
        for question in PAGES + ONLY_TEXT:
            with self.subTest(question):
                self.assertRegex(first_sentence(question), r"^(?!Warning)(\S+ ){1,19}\S+\.$")

    def test_it_is_the_heading_below_the_doubts(self):
        for question in PAGES:
            with self.subTest(question):
                self.assertEqual(texts("<h1>(.*)</h1>", page(question)), [first_sentence(question)])
                doubts = texts("<p role=alert>(.*)</p>", page(question).split("<h1>")[0])
                self.assertEqual(len(doubts), ask(question).count("Not sure: "))

    def test_a_lost_zone_says_what_goes_down(self):
        self.assertRegex(
            first_sentence(LOST_ZONE), r"^The loss of \d+ nodes takes down \d workloads?, and \d+ fewer pods run"
        )

    def test_the_ranges_of_the_worst_zones_are_not_those_of_one_zone(self):
        self.assertRegex(first_sentence(f"simulate --remove-nodes worst-zone {SHOP}"), "if a zone fails, but up to")

    def test_a_comparison_names_pods_that_few_runs_lose(self):
        self.assertIn(
            "but can leave pods Pending", first_sentence(f"compare default ../scheduler/pack.yaml --runs 11 {SHOP}")
        )

    def test_the_order_of_the_alternatives_does_not_change_the_verdict(self):
        for flags in "", "--duration 7d":
            with self.subTest(flags):
                self.assertEqual(first_sentence(f"compare default LeastAllocated pack-gpus {flags} {SHOP}"),
                                 first_sentence(f"compare default pack-gpus LeastAllocated {flags} {SHOP}"))

    def test_a_comparison_says_if_only_the_first_configuration_loses_pods(self):
        self.assertRegex(
            first_sentence(f"compare pack-nodes default {SMALL}"), "pack-nodes uses 7 but leaves pods Pending"
        )

    def test_a_bill_says_if_pods_are_lost(self):
        question = (
            f"simulate --duration 7d --autoscaler-flag scale-down-utilization-threshold=0.7 --currency USD {SHOP}"
        )
        self.assertRegex(first_sentence(question), r"^(\S+ ){1,16}can lose running pods\.$")

    def test_a_verdict_says_if_the_table_does_not_show_its_reason(self):
        self.assertRegex(
            page(CROWDED), "if all pods are placed again.</h1>\n<p>The table does not show that .* leaves no room for"
        )


class Pages(unittest.TestCase):
    def test_the_sections_have_one_order(self):
        for question in PAGES:
            with self.subTest(question):
                self.assertEqual(texts(r"<section id=(\w+)>", page(question)),
                                 ["verdict", "figures", "picture", "details", "assumptions"])
                picture = page(question).split("<section id=picture>")[1].split("</section>")[0]
                self.assertIn('class="bars"' if question.startswith("suggest") else "<svg class=map", picture)

    def test_each_kind_has_its_own_title(self):
        titles = [texts("<title>(.*)</title>", page(question))[0] for question in KINDS_OF_PAGES]
        self.assertEqual(len(set(titles)), len(titles), titles)

    def test_the_map_shows_which_nodes_go_and_come(self):
        def rows(question):
            table = page(question).split("<details id=nodes>")[1].split("<tbody>")[1]
            return [texts("<td[^>]*>(.*?)</td>", row) for row in re.findall("<tr>.*", table)]

        self.assertEqual({zone for _, zone, *_, then in rows(LOST_ZONE) if then == "-"}, {"europe-west4-a"})
        self.assertEqual([name for name, _, now, *_ in rows(ADDED_NODE) if now == "-"], ["new-gpu-1"])
        self.assertEqual(
            {f"node/{name}" for name, *_, then in rows(DRAIN) if then == "-"}, set(ask(f"{DRAIN} -o name").split())
        )
        # The pods of the drained nodes are on the others. All general nodes have 15.9 cores, and GPU nodes twice that.
        cores = [sum(int(row[column].strip("%-") or 0) * (2 if row[0].startswith("gpu") else 1) for row in rows(DRAIN))
                 for column in (2, 4)]
        self.assertAlmostEqual(*cores, delta=20)
