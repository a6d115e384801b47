#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/scheduler_perf.sh [--rounds N] [--nodes N] [--only TESTS]
# Runs workloads of upstream's scheduler_perf, by its own code, with the in-tree scheduler, with ours in its default
# profile, and with the native cycle, in turns. It prints the medians of N rounds (7), and exits 1 when they show that a
# gate of gates.json is missed. Each test runs in its largest size with at most N nodes (5,000). TESTS is a regular
# expression. One round of DefaultTopologySpreading on 5,000 nodes takes about an hour. etcd is built from the module's
# dependencies. Upstream's results and the CPU profiles of the last round stay in build/scheduler_perf.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=plugins/go-flags.sh
source plugins/go-flags.sh
bench/gates.py scheduler_perf
built="$(mktemp -d)"
trap 'rm -rf "$built"' EXIT
gates="$PWD/bench/gates.json"
cd plugins
go build -o "$built/etcd" go.etcd.io/etcd/server/v3
go build -o "$built/schedulerperf" ./test/schedulerperf
go test -c -vet=off -tags schedulerperf -o "$built/workload" ./test/schedulerperf/workload
workloads="$(go list -f '{{.Dir}}' k8s.io/kubernetes/test/integration/scheduler_perf)"
grep -m 1 "model name" /proc/cpuinfo || true
# With -trimpath in GOFLAGS, upstream's test server finds its own files only by these two variables.
export TEST_SRCDIR="${workloads%%/k8s.io/*}" TEST_WORKSPACE=.
PATH="$built:$PATH" "$built/schedulerperf" --binary "$built/workload" --workloads "$workloads" --gates "$gates" \
  --results "$PWD/../build/scheduler_perf" "$@"
