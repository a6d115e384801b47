#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/scheduler.sh [--rounds N] [--nodes N] [--clock | --devices]
# Compares TightFit with NodeResourcesFit in the scheduler's own runtime and prints ratios of CPU
# time, with clusters of up to N nodes (100,000); exits 1 when a gate of gates.json is missed.
# Takes about half an hour; --nodes 5000 takes some minutes. --clock times the score phase by the
# clock instead, with GOMAXPROCS 1 and 2, and calculates what 16 processors would make of it.
# --devices times it on 1,000 nodes with 8 DRA devices each, with its own gates.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=plugins/go-flags.sh
source plugins/go-flags.sh
bench/gates.py scheduler
program="$(mktemp -d)"
trap 'rm -rf "$program"' EXIT
go build -o "$program/bench" ./plugins/test/bench
grep -m 1 "model name" /proc/cpuinfo || true
"$program/bench" --gates bench/gates.json "$@"
