#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds the example in Go in a module outside the checkout, which gets tightfit from a local git repository. Then builds
# it from vendored copies. It also builds it in an operator, from the small module.
# No build may use libyaml or nlohmann_json.
set -euo pipefail

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
work="$(mktemp -d)"
cache="$(go env GOMODCACHE)"
trap 'rm -rf "$work" "$cache"/{,cache/download/}git.example.com/tightfit.git*' EXIT
mkdir -p "$work"/{tightfit.git,mine,missing/nlohmann}

# A repository of its own, so that changes are tested before they are committed.
tar -C "$root" --exclude=plugins/bin -c go.mod go.sum tightfit.go include plugins src | tar -C "$work/tightfit.git" -x
cd "$work/tightfit.git"
git init --quiet --initial-branch=main
git add .
git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit --quiet -m sources
COMMIT="$(git rev-parse HEAD)"
export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0="url.file://$work/.insteadOf" GIT_CONFIG_VALUE_0=https://git.example.com/
export GIT_ALLOW_PROTOCOL=file:https GOFLAGS="${GOFLAGS:-} -modcacherw"

echo '#error "the Go package must not need this library"' | tee "$work/missing/nlohmann/json.hpp" >"$work/missing/yaml.h"
export CPATH="$work/missing" CXX="$root/plugins/test/e2e/testdata/quick-c++.sh"

check() {
  if [[ "$(paste -s -d ' ' ../scores)" != "60 69" ]]; then
    echo "error: the example in Go does not print 60 and 69 $1" >&2
    exit 1
  fi
  echo "the example in Go works $1"
}
cd "$work/mine"
cp "$root/configs/examples/go-library/main.go" "$root/configs/examples/library/bin-packing.yaml" .
export GOPRIVATE=git.example.com
go mod init example.com/mine
go mod edit -require=tightfit.dev@v0.0.0 -replace=tightfit.dev=git.example.com/tightfit.git@"$COMMIT"
go mod tidy
go run . >../scores
check "from a git URL"

go mod vendor
rm -rf "$work/tightfit.git"
go run -mod=vendor . >../scores
check "when it is vendored"
[[ ! -e vendor/k8s.io/kubernetes ]]

# Compiling controller-runtime takes minutes, so only --operators does that. Unchanged versions show that it still compiles.
TIGHTFIT="$root"
for runtime in v0.22.4 v0.23.1; do
  mkdir "$work/$runtime" && cd "$work/$runtime"
  go mod init example.com/operator
  printf '//go:build operator\n\npackage main\n\nimport _ "sigs.k8s.io/controller-runtime"\n' >operator.go
  go mod edit -require="sigs.k8s.io/controller-runtime@$runtime"
  go mod tidy
  go list -m all >../versions
  cp ../mine/{main.go,bin-packing.yaml} .
  bash "$TIGHTFIT"/plugins/scoring-module.sh third_party/tightfit
  go mod edit -require=tightfit.dev@v0.0.0 -replace=tightfit.dev=./third_party/tightfit
  go mod tidy
  go list -m all | grep -v '^tightfit\.dev ' | diff ../versions -
  if [[ -z "${1:-}" && "$runtime" != v0.22.4 ]]; then continue; fi # The oldest k8s.io/api stands for both.
  go run ${1:+-tags=operator} . >../scores
  check "beside controller-runtime $runtime"
done
