#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: plugins/test/api/record.sh COMMIT
# Keeps the public Go packages and the example programs of a release in testdata, so that the test needs no git history.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
commit="$(git rev-parse --verify --short=8 "${1:?which commit?}^{commit}")"
git ls-tree -r --name-only "$commit" plugins | grep '\.go$' | grep -vE '/(cmd|image|internal|test)/|_test\.go$' |
  xargs git archive --output="plugins/test/api/testdata/$commit.zip" "$commit"
git ls-tree -r --name-only "$commit" configs/examples | grep -E '\.(c|cpp|go)$' |
  xargs git archive --output="plugins/test/api/testdata/examples/$commit.zip" "$commit"
