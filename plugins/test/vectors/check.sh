#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Checks that the generators give the recorded results for the recorded inputs, and that random vectors have the
# recorded form and depend only on their seed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
OUT="$(mktemp -d)"
trap 'rm -rf "$OUT"' EXIT

plugins/test/vectors/generate.sh "$OUT/recorded"
plugins/test/vectors/compare.py "$OUT/recorded"
plugins/test/vectors/openb_totals.py --check
if [[ -n "${TIGHTFIT_DATA:-}" ]]; then
  # The command of bench/README.md, in a folder of our own, must write the orders that the tests read.
  given="$(realpath "$TIGHTFIT_DATA")"
  TIGHTFIT_DATA="$OUT"
  ln -s "$given/openb" "$OUT/openb"
  go run ./plugins/test/vectors/openborders "$TIGHTFIT_DATA/openb" "$TIGHTFIT_DATA/openb-fgd-results"
  for name in openb-fgd-results/default_seed{42..46}_{pod_order,node_rank}.txt; do
    zcat -f "$given/$name" | cmp - "$OUT/$name"
  done
fi

plugins/test/vectors/generate.sh "$OUT/random" 7 100
plugins/test/vectors/compare.py --form "$OUT/random"
plugins/test/vectors/generate.sh "$OUT/again" 7 100
diff -rq "$OUT/random" "$OUT/again"

# notices FOLDER SED_SCRIPT [FLAG]: the comparison fails for a fault in the first line of a file.
notices() {
  local report
  sed -i.orig "1$2" "$1/scorer_raw.jsonl"
  if report="$(plugins/test/vectors/compare.py "${@:3}" "$1")" || [[ "$report" != *scorer_raw.jsonl:1:* ]]; then
    echo "error: compare.py does not notice $2" >&2
    exit 1
  fi
}
notices "$OUT/recorded" 's/"want":-*/&1/'
notices "$OUT/random" 's/"want"/"score"/' --form
