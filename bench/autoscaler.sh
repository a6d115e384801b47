#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Syncs 5,000 autoscalers with the built-in controller and with ours, and prints how many times less time, CPU
# and requests ours takes. Fails if any replicas or statuses differ. Takes about a minute, and Go 1.26.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=plugins/go-flags.sh
source plugins/go-flags.sh
cd plugins
go test -vet=off -run '^$' -bench '^BenchmarkRound$' -benchtime 1x -v ./autoscaler |
  grep -E 'built-in|^BenchmarkRound-|^(ok|FAIL)'
