#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/queue.sh [NODES [RUNNING [WAITING [ROUNDS [ROWS [QPS]]]]]]
# Lets schedulers empty the same queue on a control plane of this machine, one after another: pods per second, and the CPU
# time of the scheduler's process for each pod, as the median, least and greatest of the rounds. By default 2,000 nodes,
# 1,000 running and 1,000 waiting pods, and nine rounds. ROWS is a regular expression, such as 'plain/.*sample'.
# Pods with claims have half as many nodes, of 8 GPUs each, and a fifth as many of them wait.
# QPS is the schedulers' limit of requests, by default 5,000.
# Exits 1 when the rounds show that a gate of gates.json is missed.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../plugins"
# shellcheck source=plugins/go-flags.sh
source ./go-flags.sh
../bench/gates.py queue
grep -m 1 "model name" /proc/cpuinfo || true
printf '| new pods | scheduler | pods per second | CPU per pod, ms |\n|---|---|---|---|\n'
go test -vet=off -count=1 -v -timeout=0 -run '^TestQueue(WithClaims)?IsDrained$' -ldflags "-w $(./kubernetes-version.sh)" ./test/e2e -args \
  -tightfit.queue-nodes="${1:-2000}" -tightfit.queue-running="${2:-1000}" -tightfit.queue-pods="${3:-1000}" -tightfit.queue-rounds="${4:-9}" \
  -tightfit.queue-rows="${5:-}" -tightfit.queue-qps="${6:-5000}" -tightfit.queue-gates="$PWD/../bench/gates.json" |
  sed -unE 's/^ +queue[a-z]*_test.go:[0-9]+: //p; /^ *--- FAIL|^(ok|FAIL)/p'
