#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bash plugins/kubernetes-patch.sh VERSION
# Moves the module file of that minor of Kubernetes, with all its parts, to VERSION (v1.MINOR.PATCH).
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
if [[ "$#" -ne 1 || ! "$1" =~ ^v(1\.[0-9]+)\.[0-9]+(-[a-z]+\.[0-9]+)?$ ]]; then
  echo "usage: bash plugins/kubernetes-patch.sh v1.MINOR.PATCH" >&2
  exit 2
fi
minor="${BASH_REMATCH[1]}"
settings="$(plugins/kubernetes-env.sh "$minor")"
eval "$settings"
modfile="plugins/kubernetes-$minor.mod"
if [[ ! -e "$modfile" ]]; then modfile=go.mod; fi

# The parts of Kubernetes v1.X.Y are v0.X.Y. The tree changes only if all of them are there.
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
sed -E "/^[[:space:]]*k8s\.io\//s/ v([01])\.${minor#1.}\.[^ ]+/ v\1.${1#v1.}/" "$modfile" >"$work/go.mod"
cp "${modfile%.mod}.sum" "$work/go.sum"
go mod tidy -modfile="$work/go.mod"
cp "$work/go.mod" "$modfile"
cp "$work/go.sum" "${modfile%.mod}.sum"
echo "$modfile: Kubernetes $1"
