# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2089,SC2090 # Go itself reads the quotes in GOFLAGS.
# Sourced by the scripts that compile Go. Go's cache serves a package only to builds with the same flags, so these
# scripts compile Kubernetes once between them. The caller's own flags come last, and win.
#
# With -trimpath the cache serves vendored copies of a package as well as the module cache's. Without the debugger's
# data Kubernetes compiles in a seventh less time, and links in a quarter less. Whoever sets -ldflags repeats -w.
go_flags="-trimpath -gcflags=all=-dwarf=false -ldflags=-w"
# Only the control plane of the demo and the tests has these packages.
for go_packages in k8s.io/kubernetes/{cmd/kube-apiserver,plugin,pkg/{controlplane,generated,kubeapiserver,registry}} \
  k8s.io/{apiextensions-apiserver/pkg/{apis,apiserver,client,controller,registry},kube-aggregator,kubectl}; do
  go_flags+=" '-gcflags=$go_packages/...=-dwarf=false -N -l'"
done
GOFLAGS="$go_flags ${GOFLAGS:-$(go env GOFLAGS)}"
export GOFLAGS
unset go_flags go_packages
