#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: run.sh [--mode stock|drop-in|native]... [--run PATTERN] [--count N] [--fault] [PACKAGE...]
# Runs Kubernetes' scheduler integration tests, from the module cache, with our plugins and the shadow check.
# PACKAGE is a folder of test/integration, such as scheduler/scoring. Without arguments, all packages and a planted
# fault run with the drop-in and with the native cycle. The logs stay in build/logs/conformance.
#
# Many cases assume that the scheduler has seen their nodes when they create a pod, so their client is made to wait for
# that. The batching test gets its spreading arguments as a text, because our plugins copy them while a configuration is
# decoded. The DRA tests run in the configurations default and all. ShareResourceClaimSequentially does not run, because
# it needs Kubernetes' end-to-end framework.
#
# Cases with pod groups, further plugins or other feature gates test only the native cycle's fallback. Of one run's
# attempts, the library chose a node in 2,106 and found none in 789. Another 48,943 fell back, mostly retries of pod
# groups.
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
