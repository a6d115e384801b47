#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: sanitized.sh [GO_TEST_ARGUMENT...]
# Runs the Go tests of the scheduler's plugins with the C++ archives of the preset asan, which must have been built.
# These tests reach C++ that the C++ tests do not, such as shares of devices and nominated pods in the native cycle.
# `go test -asan` would compile all of Kubernetes again.
set -euo pipefail

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
cd "$root/plugins"
scratch="$(mktemp -d)"
trap 'rm -rf "$scratch"' EXIT

cat >"$scratch/link.go" <<'GO'
package capi

// #cgo LDFLAGS: ${SRCDIR}/../../../build/asan/src/libtightfit_schedule.a ${SRCDIR}/../../../build/asan/libtightfit.a
// #cgo LDFLAGS: -fsanitize=address -fsanitize=undefined -lyaml -lstdc++ -lm
import "C"
GO
# The overlay hides the sources that cgo would compile without sanitizers.
{
  printf '{"Replace": {'
  printf '"%s": "", ' internal/schedule/*.cpp
  printf '"internal/capi/link_archive.go": "%s"}}\n' "$scratch/link.go"
} >"$scratch/overlay.json"

export UBSAN_OPTIONS=halt_on_error=1:print_stacktrace=1 ASAN_OPTIONS=malloc_context_size=8
go test -vet=off -count=1 -v -timeout=40m -tags=tightfit_archive -overlay "$scratch/overlay.json" "$@" \
  ./cycle ./internal/engine ./tightfit
