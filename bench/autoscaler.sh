#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Syncs 5,000 autoscalers with the built-in controller and with ours, and prints how many times less time, CPU
# and requests ours takes. Fails if any replicas or statuses differ. Takes about a minute, and Go 1.26.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=tests/support/setup.sh
source tests/support/setup.sh
# shellcheck source=plugins/go-flags.sh
source plugins/go-flags.sh
cmake --preset release >/dev/null
cmake --build --preset release --target tightfit tightfit_hpa --parallel "$(setup_jobs)" >&2
digest="$(plugins/internal/loader/ldflags.sh)"
cd plugins
go test -vet=off -run '^$' -bench '^BenchmarkRound$' -benchtime 1x -v -ldflags "$digest" ./autoscaler |
  grep -E 'built-in|^BenchmarkRound-|^(ok|FAIL)'
