#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: bash plugins/test/patches.sh
# Fails if the Go module proxy has a newer patch of a minor of Kubernetes than its module file.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# The oldest comes first.
served="$(cd / && GOFLAGS="" go list -m -versions k8s.io/kubernetes | tr ' ' '\n')"
result=0
for file in go.mod plugins/kubernetes-*.mod; do
  linked="$(sed -nE 's|^[[:space:]]*k8s.io/kubernetes (v[^ ]+).*|\1|p' "$file")"
  minor="$(cut -d. -f1,2 <<<"$linked")"
  if ! grep -qxF "$linked" <<<"$served"; then
    echo "error: $file has Kubernetes $linked, which the module proxy does not list" >&2
    result=1
    continue
  fi
  newest="$(grep -F "$minor." <<<"$served" | tail -n 1)"
  if [[ "$newest" == "$linked" ]]; then
    echo "$file: $linked is the newest"
  else
    echo "error: $file has Kubernetes $linked, and $newest is out: see \"Patch releases\" in docs/security.md" >&2
    result=1
  fi
done
exit "$result"
