#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
set -euo pipefail

usage() {
  cat <<'TEXT'
usage: generate.sh [--kubernetes MINOR] FOLDER [SEED COUNT]

Writes the vectors of tests/golden/data into FOLDER, which must be new or empty,
with the results of the Kubernetes in go.mod, or of a newer MINOR such as 1.38:
for the recorded inputs, or for COUNT random inputs in each file. Needs Go and jq.
TEXT
}

if [[ "${1:-}" == -h || "${1:-}" == --help ]]; then
  usage
  exit 0
fi
minor=""
if [[ "${1:-}" == --kubernetes && "$#" -gt 2 ]]; then
  minor="$2"
  shift 2
fi
if [[ "${1:--}" == -* ]] || [[ "$#" -gt 1 && ! "${*:2}" =~ ^[0-9]+\ [1-9][0-9]*$ ]]; then
  usage >&2
  exit 2
fi
mkdir -p "$1"
out="$(cd "$1" && pwd)"
if [[ -n "$(ls -A "$out")" ]]; then
  echo "error: $1 is not empty" >&2
  exit 2
fi

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
cd "$here/../../.."
# shellcheck source=tests/support/setup.sh
source tests/support/setup.sh
# The flags of the tests, so that Kubernetes is not compiled again.
GOFLAGS="$(setup_go_environment && echo "$GOFLAGS")"
export GOFLAGS
if [[ -n "$minor" ]]; then
  settings="$(plugins/kubernetes-env.sh "$minor")"
  eval "$settings"
fi
work="build/vectors$minor"
mkdir -p "$work"

# Go's overlay adds upstream's sources to the folders of testdata/, whose files call unexported functions.
kubernetes="$(go mod download -json k8s.io/kubernetes | jq -er .Dir)"
old_helpers="$(go mod download -modfile=plugins/kubernetes-1.36.mod -json k8s.io/component-helpers | jq -er .Dir)"
# One field of the API is gone since 1.36. The option sets of these vectors never read it.
mkdir -p "$work/resource"
sed '/if opts\.UseDRANodeAllocatableResourceClaimStatus/,/^\t}/d' \
  "$old_helpers/resource/helpers.go" >"$work/resource/helpers.go"
jq -n --arg to "$here/testdata/" '{Replace: [$ARGS.positional[] | select(endswith("_test.go") | not)
  | {($to + (split("/")[-2:] | join("/"))): .}] | add}' --args \
  "$kubernetes"/pkg/{scheduler/framework/plugins/noderesources,controller/podautoscaler}/*.go \
  "$PWD/$work/resource/helpers.go" >"$work/overlay.json"
go test -c -vet=off -overlay "$work/overlay.json" -o "$work/generate" "$here/testdata"

"$work/generate" -in tests/golden/data -out "$out" -seed "${2:-0}" -count "${3:-0}"
