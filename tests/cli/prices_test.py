# SPDX-License-Identifier: Apache-2.0
"""A price table gives the right sum, or a message that names the ambiguity and the flag that settles it.
"""

import json
import tempfile
import unittest
from pathlib import Path

from launcher import launch

EXAMPLE = Path(__file__).resolve().parents[2] / "configs/examples/compare"
MONTHLY = (9 * 0.428 + 3 * 0.379) * 730

CLEAR = [
    "# the team's list\ntype,cents per hour\n{m},42.8\n{i},37.9",
    "{m},0.428\n{i},0.379",
    "instance type,price per month\n{m},312.44\n{i},276.67",
    "type,quarterly price\n{m},937.32\n{i},830.01",
    "type,price for one month\n{m},312.44\n{i},276.67",
    "type,PricePerDay\n{m},10.272\n{i},9.096",
    'type,annual cost\n{m},"$3,749.28"\n{i},"$3,320.04"',
    "type;price\n{m};3.749,28 EUR/year\n{i};0,379 €",
    "type,price,unit\n{m},312.44,1/Month\n{i},0.379,1 Hour",
    "Instance name\tOn-Demand hourly rate\tvCPU\tMemory\n{m}\t$0.428\t8\t32 GiB\n{i}\t$0.379\t4\t32 GiB",
    "Name,API Name,vCPUs,On Demand\nM6I,{m},8 vCPUs,$0.428 hourly\nI4I,{i},4 vCPUs,$0.379 hourly",
    "region,instance type,price\nwest,{m},0.428 USD\nwest,{i},USD 0.379\nwest,huge,unavailable",
    "type,price p.m.\n{m},312.44\n{i},276.67",
    "type,cost p.a.\n{m},3749.28\n{i},3320.04",
    "type;price;currency\n{m};0.428;EUR\n{i};0.379;EUR\nhuge;1.752;EUR",
    "type,nodes,cost per node and hour\n{m},9,0.428\n{i},3,0.379",
    "Our prices,\n\ntype,cost\n{m},0.428\n{i},0.379\n{m},0.428",
    *(
        f"type,{heading}\n{{m}},3.74928\n{{i}},3.32004"
        for heading in [
            "price (k$/year)",
            "$K per year",
            "kUSD/yr",
            "annual cost in thousands",
            "TEUR p.a.",
            "yearly price ($'000)",
            "price per year (x1000)",
            "annual cost (1000 USD)",
        ]
    ),
    "type,price,unit\n{m},3.74928,k€/year\n{i},0.379,€/h",
    "type,price per year,currency\n{m},3.74928,kEUR\n{i},3320.04,EUR",
    "type,USD millions a year\n{m},0.00374928\n{i},0.00332004",
    "type,price (¢/h)\n{m},42.8\n{i},37.9",
    "type,hourly price of m5 and A100 (100% upfront)\n{m},0.428\n{i},0.379",
    "Top 1000 types,\ntype,price\n{m},0.428\n{i},0.379",
]
# The table, what its message names, and the flag after which it is clear.
AMBIGUOUS = [
    ("type,Spot,On-demand\n{m},0.1,0.428\n{i},0.1,0.379", '"Spot" or "On-demand"', "--price-column=on-demand"),
    ("{m},8,0.428\n{i},4,0.379", "2 or 3", "--price-column=3"),
    ("type,zone,price\n{m},a,0.428\n{i},a,0.379\n{m},b,0.6", '"0.6" here and "0.428"', "--price-filter=zone=a"),
    ("type,1 yr reserved\n{m},0.428\n{i},0.379", "1 yr reserved", "--price-period=hour"),
    ("type,cost per 24h\n{m},10.272\n{i},9.096", "cost per 24h", "--price-period=day"),
    ("type,nodes,total cost\n{m},1,0.428\n{i},1,0.379", "one node or of several", "--price-column=3"),
    ("Monthly bill,\ntype,cost\n{m},312.44\n{i},276.67", "Monthly bill", "--price-period=month"),
    *(
        (f"type,{heading}\n{{m}},1874.64\n{{i}},1660.02", heading, "--price-period=6 months")
        for heading in [
            "semi-annual price",
            "Semiannual cost",
            "biannual price",
            "bi-annual price",
            "price per half-year",
            "price for half a year",
            "half-yearly price",
            "price per 6 months",
            "price for six months",
            "price per 6 calendar months",
            "price twice a year",
            "price per semester",
            "price per ½ year",
        ]
    ),
    *(
        (f"type,{heading}\n{{m}},624.88\n{{i}},553.34", heading, "--price-period=2 months")
        for heading in ["bi-monthly price", "bimonthly", "price every other month"]
    ),
    *(
        (f"type,{heading}\n{{m}},11247.84\n{{i}},9960.12", heading, "--price-period=3y")
        for heading in ["3 year price", "three-year price", "price for 3 yrs", "triennial cost"]
    ),
    *(
        (f"type,{heading}\n{{m}},143.808\n{{i}},127.344", heading, "--price-period=2 weeks")
        for heading in ["biweekly price", "price per 2 weeks", "fortnightly price"]
    ),
]
WRONG = [
    *(
        (f"type,{heading}\n{{m}},1", "multiplies")
        for heading in ["M$/year", "price ($/m)", "price per 1k hours", "price x100", "cost (10^3)", "mUSD/h"]
    ),
    ("All prices in thousands,\ntype,price per year\n{m},1.2", "multiplies"),
    ("type,price\n{m},1.2 k$/year", "1.2 k"),
    ("type,price (EUR)\n{m},$1", "different currencies"),
    ('{m},"$1,752"\n{i},900', "thousands or decimals"),
    ("# USD per month\n{m},312.44", "--price-period"),
    ("type;price per year\n{m};876\n{i};1.752", "thousands or decimals"),
    ("type,cost (30d)\n{m},72", "--price-period"),
    ("type,price,currency\n{m},0.1,USD\n{i},30,JPY", "currency"),
    ("type,vCPU\n{m},8", "vCPU"),
    ("type,price\n{m},$1\n{i},1 EUR", "currency"),
    ("type,hourly price\n{m},300/month", "different periods"),
    ("type,price\n{m},-1", '"-1"'),
    ("type,price\n{m},43 cents", '"43 cents"'),
]


def compare(table, *flags):
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
        print(table.format(m="m6i.2xlarge", i="i4i.xlarge"), file=file, flush=True)
        return launch("compare", "today.yaml", "-f", "cluster.json", "--prices", file.name, *flags, cwd=EXAMPLE)


class Prices(unittest.TestCase):
    def assert_sum(self, table, *flags):
        done = compare(table, "-o", "json", *flags)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertAlmostEqual(float(json.loads(done.stdout)["now"]["monthlyPrice"]), MONTHLY, places=2)

    def assert_refused(self, table, pattern, *flags):
        done = compare(table, *flags)
        self.assertEqual((done.returncode, done.stdout), (3, ""))
        self.assertRegex(done.stderr, pattern)

    def test_no_currency_is_relabelled(self):
        for table in (
            "type,price\n{m},$0.428\n{i},$0.379",
            "type,price ($/h)\n{m},0.428\n{i},0.379",
            "Prices in dollars,\n{m},0.428\n{i},0.379",
            "type,price,currency\n{m},0.428,$\n{i},0.379,$",
        ):
            self.assert_refused(table, "another currency than EUR", "--currency", "EUR")
            self.assert_refused(table, "another currency", "--price", "1 EUR")
            for currency in "USD", "cad", "$":
                self.assert_sum(table, "--currency", currency)
        self.assert_refused("{m},0.428 USD", "another currency than CAD", "--currency", "CAD")
        self.assert_sum("{m},0.428 €\n{i},0.379 EUR", "--currency", "Euro")

    def test_price_flag(self):
        for price in "$0.379", "0,379", "276.67/month", "0.379 USD hourly":
            self.assert_sum("{m},0.428", "--price", price)
        for flags in ["--price", "1,500"], ["--price", "$1", "--currency", "EUR"]:
            self.assertEqual(compare("{m},0.428", *flags).returncode, 2)

    def test_the_suggested_filter_can_be_pasted(self):
        table = "type;place;price\n{m};$US East, Ohio;0.428\n{i};$US East, Ohio;0.379\n{m};b;0.6"
        self.assert_refused(table, "such as 'place=\\$US East, Ohio'")
        self.assert_sum(table, "--price-filter", "place=$US East, Ohio")

    def test_clear(self):
        for table in CLEAR:
            with self.subTest(table):
                self.assert_sum(table)

    def test_ambiguous(self):
        for table, named, flag in AMBIGUOUS:
            with self.subTest(table):
                self.assert_refused(table, f"{named}.*{flag.split('=')[0]}")
                self.assert_sum(table, flag)

    def test_an_assumed_hour_is_said(self):
        self.assertIn("per hour", compare("{m},312\n{i},276").stderr)

    def test_wrong(self):
        for table, named in WRONG:
            with self.subTest(table):
                self.assert_refused(table, rf":\d+:\d+: .*{named}")

    def test_nodes_without_a_price_come_first(self):
        self.assertRegex(compare("{m},0.428").stdout, "^Not sure: 3 nodes, such as ssd-1, have no price")
        self.assertIn("no price", json.loads(compare("{m},0.428", "-o", "json").stdout)["input"]["warning"])
        self.assertIn("no price", compare("{m},0.428", "-o", "csv").stderr)
        self.assert_refused("{m},0.428", "cannot pass.*no price", "--fail-on", "monthlyPrice > 3000")
        self.assert_sum("{m},0.428", "--price=0.379")
