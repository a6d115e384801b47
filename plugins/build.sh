#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
set -euo pipefail

plugins="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
minors_of() { sed -nE 's|^[[:space:]]*k8s.io/kubernetes v(1\.[0-9]+)\..*|\1|p' "$@" | sort -u | paste -sd ' ' -; }
default="$(minors_of "$plugins/../go.mod")"
minors="$(minors_of "$plugins/../go.mod" "$plugins"/kubernetes-*.mod)"

if [[ "${1:-}" == -h || "${1:-}" == --help ]]; then
  cat <<TEXT
usage: bash plugins/build.sh [--static | --check] [MINOR [FOLDER]]

Builds FOLDER/tightfit-scheduler (default: plugins/bin) from a minor of
Kubernetes: one of $minors (default: $default). Choose the cluster's.
If that minor needs a newer Go than yours, go fetches it.

  --static  links the C library too, as an image without a base needs it
  --check   builds nothing, and only checks the other arguments

Exit status: 0 built, 1 the build failed, 2 wrong arguments.
TEXT
  exit 0
fi
option=""
if [[ "${1:-}" == --static || "${1:-}" == --check ]]; then
  option="$1"
  shift
fi
if (($# > 2)); then
  echo "error: too many arguments; see --help" >&2
  exit 2
fi
minor="${1:-$default}"
if [[ "$minor" != "$default" && ! -r "$plugins/kubernetes-$minor.mod" ]]; then
  echo "error: cannot build from Kubernetes $minor: choose the nearest of $minors" >&2
  exit 2
fi
if [[ "$option" == --check ]]; then exit 0; fi
out="${2:-$plugins/bin}"
if [[ "$out" != /* ]]; then out="$PWD/$out"; fi

cd "$plugins"
# shellcheck source=plugins/go-flags.sh
source ./go-flags.sh
settings="$(./kubernetes-env.sh "$minor")"
eval "$settings"
flags="-s -w $(./kubernetes-version.sh)"
if [[ "$option" == --static ]]; then flags+=" -linkmode=external -extldflags=-static"; fi
go build -ldflags "$flags" -o "$out/" ./cmd/tightfit-scheduler
