#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bench/reading.sh [--nodes N] [--pods N] [--rounds N] [--beside OTHER]
# Builds the object reader and measures it on a generated dump, by default of 500 nodes and 15,000
# pods; exits 1 when a gate of gates.json is missed. reading.py has the details.
set -euo pipefail

if [[ "${1:-}" == --help ]]; then
  sed -n '3,5s/^# //p' "${BASH_SOURCE[0]}"
  exit 0
fi
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=tests/support/progress.sh
source tests/support/progress.sh
# shellcheck source=tests/support/setup.sh
source tests/support/setup.sh
setup_packages build/logs/setup.log "${SETUP_BUILD[@]}" "${SETUP_BENCH[@]}"
cmake --preset bench >/dev/null
cmake --build --preset bench --target reading_bench --parallel "$(setup_jobs)" >&2
bench/reading.py build/bench/bench/reading_bench bench/gates.json "$@"
