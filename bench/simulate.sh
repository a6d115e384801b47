#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/simulate.sh [--upstream-pods N] [--rounds N]
# Places the pods of a cluster of make_cluster.py, and of one with few templates, with tightfit simulate
# and with upstream's framework, compares the nodes and prints ratios of CPU time. Then runs growth.py.
# Exits 1 when a gate of gates.json is missed. Takes about ten minutes, and Go 1.26.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=tests/support/setup.sh
source tests/support/setup.sh
# shellcheck source=plugins/go-flags.sh
source plugins/go-flags.sh
bench/gates.py simulate
cmake --preset release >/dev/null
cmake --build --preset release --target tightfit_cli --parallel "$(setup_jobs)" >&2
program="$(mktemp -d)"
trap 'rm -rf "$program"' EXIT
go build -o "$program/simulatebench" ./plugins/test/simulatebench
grep -E -m 3 "cpu family|model	|model name" /proc/cpuinfo || true
python3 bench/make_cluster.py 5000 150000 >"$program/cluster.json"
status=0
for cluster in "$program/cluster.json" ""; do
  "$program/simulatebench" --gates bench/gates.json --tightfit build/release/bin/tightfit --cluster="$cluster" "$@" || status=1
done
python3 bench/growth.py build/release/bin/tightfit || status=1
exit "$status"
