#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: run.sh [--mode stock|drop-in|native]... [--run PATTERN] [--count N] [--fault] [PACKAGE...]
# Runs Kubernetes' scheduler integration tests, from the module cache, with our plugins and the shadow check.
# PACKAGE is a folder of test/integration, such as scheduler/scoring. Without arguments, all packages and a planted
# fault run with the drop-in and with the native cycle. The logs stay in build/logs/conformance.
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=plugins/test/upstream/recipes.sh
source "$here/../upstream/recipes.sh"
# shellcheck source=plugins/test/conformance/build.sh
source "$here/build.sh"
start_recipes ""
build_suite
# With -trimpath, upstream's test server finds its certificates only by these variables.
ln -s "${kubernetes%/*}" k8s.io
TEST_SRCDIR="$work" TEST_WORKSPACE=. python3 "$here/check.py" "$@"
