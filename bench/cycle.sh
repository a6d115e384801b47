#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/cycle.sh [NODES PODS] [-queue N] [-rounds N]
#        bench/cycle.sh --uniform [-nodes N] [-pods N,...] [-more N] [-rounds N]
# Compares the CPU time of a scheduling cycle by the engine (--tightfit-cycle=native) with one of
# upstream with its sample of the nodes, on the cluster of make_cluster.py (5,000 nodes, 150,000
# pods). First it checks each decision with upstream's plugins on all nodes.
# --uniform takes clusters with ten kinds of pods, plain and behind Services, compares also with
# upstream on all nodes, and then the memory. Each form takes about ten minutes.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=plugins/go-flags.sh
source plugins/go-flags.sh
program="$(mktemp -d)"
trap 'rm -rf "$program"' EXIT
go build -o "$program/bench" ./plugins/test/cyclebench
if [[ "${1-}" == --uniform ]]; then
  "$program/bench" "${@:2}"
  exit
fi
size=(5000 150000)
if [[ "${1--}" != -* ]]; then
  size=("$1" "${2?give the number of pods after that of nodes}")
  shift 2
fi
python3 bench/make_cluster.py "${size[@]}" >"$program/cluster.json"
"$program/bench" -cluster "$program/cluster.json" "$@"
