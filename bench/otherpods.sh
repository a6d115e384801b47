#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/otherpods.sh [-nodes N] [-pods N,...] [-more N] [-rounds N]
# Compares scheduling cycles with our plugins that count other pods to those with the in-tree ones, for
# pods behind Services on 5,000 nodes with 10,000 to 150,000 pods: CPU time and memory. Exits 1 when the
# pods would go to other nodes, or when a gate of gates.json is missed. Takes about five minutes.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=plugins/go-flags.sh
source plugins/go-flags.sh
bench/gates.py otherpods
program="$(mktemp -d)"
trap 'rm -rf "$program"' EXIT
go build -o "$program/bench" ./plugins/test/otherpodsbench
"$program/bench" -gates bench/gates.json "$@"
