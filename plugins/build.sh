#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
set -euo pipefail

plugins="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
minors_of() { sed -nE 's|^[[:space:]]*k8s.io/kubernetes v(1\.[0-9]+)\..*|\1|p' "$@" | sort -u | paste -sd ' ' -; }
default="$(minors_of "$plugins/../go.mod")"
minors="$(minors_of "$plugins/../go.mod" "$plugins"/kubernetes-*.mod)"

if [[ "${1:-}" == -h || "${1:-}" == --help ]]; then
  cat <<TEXT
usage: bash plugins/build.sh [MINOR [FOLDER]]

Builds FOLDER/tightfit-scheduler (default: plugins/bin) from a minor of
Kubernetes: one of $minors (default: $default). Choose the cluster's.
If that minor needs a newer Go than yours, go fetches it.
Exit status: 0 built, 1 the build failed, 2 wrong arguments.
TEXT
  exit 0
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
out="${2:-$plugins/bin}"
if [[ "$out" != /* ]]; then out="$PWD/$out"; fi

cd "$plugins"
settings="$(./kubernetes-env.sh "$minor")"
eval "$settings"
version="$(./kubernetes-version.sh)"
go build -trimpath -ldflags "-s -w $version" -o "$out/" ./cmd/tightfit-scheduler
