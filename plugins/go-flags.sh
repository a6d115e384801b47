# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
# Sourced by the scripts that compile Go. Go's cache serves a package only to builds with the same flags, so these
# scripts compile Kubernetes once between them. The caller's own flags come last, and win.
#
# With -trimpath the cache serves vendored copies of a package as well as the module cache's. Without the debugger's
# data Kubernetes compiles in a seventh less time, and links in a quarter less. Whoever sets -ldflags repeats -w.
GOFLAGS="-trimpath -gcflags=all=-dwarf=false -ldflags=-w ${GOFLAGS:-$(go env GOFLAGS)}"
export GOFLAGS
