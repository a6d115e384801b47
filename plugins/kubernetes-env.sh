#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Prints the settings with which go builds and tests with a minor of Kubernetes:
#   eval "$(plugins/kubernetes-env.sh 1.36)"
# If the minor needs a newer Go, they name the toolchain of its module file, which go fetches and verifies.
set -euo pipefail

plugins="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
minor="${1:?usage: kubernetes-env.sh MINOR}"
modfile="$plugins/kubernetes-$minor.mod"
flags="$(go env GOFLAGS | sed -E 's/(^| )-(modfile=|tags=kubernetes_)[^ ]*//g')"
if grep -qF "k8s.io/kubernetes v$minor." "$plugins/../go.mod"; then
  printf 'export GOFLAGS=%q\n' "$flags"
  exit 0
fi
if [[ ! -r "$modfile" ]]; then
  echo "error: there is no module file $modfile" >&2
  exit 2
fi
printf 'export GOFLAGS=%q\n' "-tags=kubernetes_${minor//./_} $flags -modfile=$modfile"

needed="$(sed -nE 's/^go 1\.([0-9]+).*/\1/p' "$modfile")"
present="$(go env GOVERSION | sed -nE 's/.*go1\.([0-9]+).*/\1/p')"
toolchain="$(sed -n 's/^toolchain //p' "$modfile")"
if ((present < needed)) && [[ -n "$toolchain" ]]; then
  printf 'Kubernetes %s needs Go 1.%d: taking %s from the module cache, or fetching it (about 70 MB)\n' \
    "$minor" "$needed" "$toolchain" >&2
  printf 'export GOTOOLCHAIN=%q\n' "$toolchain"
fi
