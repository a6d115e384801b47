#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/best.sh
# Times the choice of the best of 5,000 nodes, beside upstream's Filter and Score and beside reading the memory.
# Then times the Go package's replicas, updates and new tables on a busy cluster.
# Exits 1 when a gate of gates.json is missed.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=plugins/go-flags.sh
source plugins/go-flags.sh
bench/gates.py best
go run ./plugins/test/bestbench bench/gates.json
