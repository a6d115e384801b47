#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/soak.sh [PODS]
# Sends PODS pods (200,000) through a profile in shadow mode on a control plane of this machine, and more through a native
# one of the same scheduler. Exits 1 at a mismatch, or if its memory grows. Takes about half an hour on two cores.
#
# Nodes, claims and the leader change meanwhile. The scheduler writes core events, because with events.k8s.io its memory
# also depends on the rate of pods.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../plugins"
# shellcheck source=plugins/go-flags.sh
source ./go-flags.sh
go test -vet=off -count=1 -v -timeout=0 -run '^TestSoak$' -ldflags "-w $(./kubernetes-version.sh)" ./test/e2e -args -tightfit.soak-pods="${1:-200000}"
