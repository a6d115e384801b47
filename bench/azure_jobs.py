# SPDX-License-Identifier: Apache-2.0
"""Draws jobs from Azure's public trace of virtual machines. bench/README.md has the files and their credit."""
import collections
import gzip
import pathlib
import random
from collections.abc import Iterator
from typing import NamedTuple

FIRST_SECOND = 2_100_000
LONGEST_JOB = 6 * 3600


class Job(NamedTuple):
    batch: int
    start: int  # seconds
    duration: int
    milli_cpu: int
    mebibytes: int


def draw_jobs(folder: pathlib.Path, seed: int, days: int = 2, share: float = 0.1) -> Iterator[Job]:
    """A job is a machine that lived at most six hours.

    The seed draws a share of the batches, and each duration within its published bin.
    """
    def lines(name: str) -> list[list[str]]:
        with gzip.open(folder / f"{name}.txt.gz", "rt") as file:
            return [line.split() for line in file]

    sizes = {letter: [float(part) for part in size.split(",")] for size, letter in lines("flav_map")}
    bins = collections.defaultdict(list)
    for seconds, number in lines("v1.interval_map"):
        bins[int(number)].append(int(seconds))
    draw, batch = random.Random(seed), 0
    for arrivals, ends in zip(lines("v1.test"), lines("v1.test.c2591400"), strict=False):
        if len(arrivals) < 2 or int(arrivals[0]) - FIRST_SECOND >= days * 86400:
            continue
        for letters, codes in zip(arrivals[1].split("|"), ends[1].split("|"), strict=False):
            batch += 1
            if draw.random() >= share:
                continue
            start = int(arrivals[0]) - FIRST_SECOND + draw.randrange(300)
            durations: dict[str, int] = {}
            for letter, code in zip(filter(None, letters.split(",")), filter(None, codes.split(",")), strict=False):
                if code[0] == "C" or int(code[1:]) not in bins:  # it still runs when the trace ends
                    continue
                if code not in durations:
                    durations[code] = max(60, draw.choice(bins[int(code[1:])]) + draw.randrange(-150, 150))
                if durations[code] <= LONGEST_JOB:
                    yield Job(batch, start, durations[code], int(sizes[letter][0] * 1000), int(sizes[letter][1] * 1024))
