#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/leader.sh [PODS [ROUNDS]]
# Starts the native cycle and the in-tree scheduler in turns, on a control plane of this machine with up to 5,000 nodes
# and PODS pods (50,000). It prints the median, least and greatest of the rounds (3), and needs 16 GB of memory.
# Exits 1 when the rounds show that the gate of gates.json is missed, or if the chart requests too little memory.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../plugins"
# shellcheck source=plugins/go-flags.sh
source ./go-flags.sh
../bench/gates.py leader
grep -m 1 "model name" /proc/cpuinfo || true
echo '| nodes | pods | first binding, s | over in-tree | the same in CPU time | filling the engine, s | peak MiB | in-tree | request |'
echo '|---|---|---|---|---|---|---|---|---|'
go test -vet=off -count=1 -v -timeout=0 -run '^TestNewLeader$' -ldflags "-w $(./kubernetes-version.sh)" ./test/e2e -args \
  -tightfit.leader-pods="${1:-50000}" -tightfit.leader-rounds="${2:-3}" -tightfit.leader-gates="$PWD/../bench/gates.json" |
  sed -unE 's/^ +[a-z]+_test.go:[0-9]+: //p; /^ *--- FAIL|^(ok|FAIL)/p'
go test -vet=off -run '^$' -bench '^BenchmarkRefill$' -benchtime 5x ./cycle | grep -E '^(Benchmark|FAIL)'
