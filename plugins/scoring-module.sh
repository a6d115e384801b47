#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: plugins/scoring-module.sh FOLDER
# Writes a Go module with only the package scoring to a new folder. It requires no client-go, and only the oldest
# supported k8s.io/api, so a program that imports it keeps its own versions. docs/adr/0008-small-go-module.md has the reasons.
set -euo pipefail

if [[ "$#" -ne 1 || -z "$1" || "$1" == -* ]]; then
  echo "usage: scoring-module.sh FOLDER" >&2
  exit 2
fi
if [[ -e "$1" || -L "$1" ]]; then
  echo "error: $1 exists. To update the module, remove that folder first." >&2
  exit 1
fi
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
mkdir -p "$(dirname "$1")"
work="$(mktemp -d "$(dirname "$1")/.tightfit.XXXXXX")"
trap 'rm -rf "$work"' EXIT
mkdir "$work/module"

tar -C "$root" --exclude='*_test.go' --exclude=handletest -cf - LICENSE NOTICE include/tightfit/tightfit.h src/lib \
  plugins/scoring plugins/internal/{capi,kernels,library} | tar -C "$work/module" -xf -
sed '/^\/\/go:embed include/s|tightfit\.h .*|tightfit.h|' "$root/tightfit.go" >"$work/module/tightfit.go"
cat >"$work/module/go.mod" <<TEXT
// Written by tightfit's plugins/scoring-module.sh.
module tightfit.dev

$(grep '^go ' "$root/go.mod")

require (
	go.yaml.in/yaml/v2 v2.4.2
	go.yaml.in/yaml/v3 v3.0.4
	k8s.io/api v0.34.0
	k8s.io/apimachinery v0.34.0
)
TEXT
mv "$work/module" "$1"
