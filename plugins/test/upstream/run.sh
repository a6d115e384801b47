#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs the in-tree noderesources package's own tests with this library in place of its scorers
# (recipe A) and with this plugin in place of its plugin (recipe B). The package is copied from the
# module cache to a temporary folder, which is removed at the end, and compiled as if it lay here.
#   run.sh            both recipes
#   run.sh --mutate   and once more with every score one too high: fails unless the tests notice
# Every test of the package runs in both. Where recipe B leaves the in-tree plugin in its place:
#   the rest of fit_test.go (what fits, queueing hints, resizes, TestScorePlacement_Resources):
#     TightFit takes part in PreScore and Score alone, and there is nothing of it to call
#   testFitSignPod, and cases with DRAExtendedResource on: they want the in-tree type and its fields
#     (TestSignaturesAreEqual in test/e2e compares the signatures)
#   balanced_allocation_test.go, resource_allocation_test.go, util_test.go: another plugin, helpers
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=plugins/test/upstream/recipes.sh
source "$here/recipes.sh"
start_recipes "$@"
for recipe in a b; do copy_package "$recipe" pkg/scheduler/framework/plugins/noderesources; done

rm a/least_allocated.go a/most_allocated.go a/requested_to_capacity_ratio.go
cp "$here/testdata/scorers.go" a/
if [[ "$kubernetes" == *@v1.35.* ]]; then # its scorers are not told what was allocated before the pod
  sed -i -E 's/func\(requested, (allocated|_), /func(requested, /' a/scorers.go
fi
if grep -q 'leastRequestedScore(' a/least_allocated_test.go; then cp "$here/testdata/one_resource.go" a/; fi

cp "$here/testdata/plugin_test.go" b/
sed -i 's/\bNewFit(/newTightFit(/' b/least_allocated_test.go b/most_allocated_test.go b/requested_to_capacity_ratio_test.go
sed -i '/^func [tT]estFitScore[A-Za-z]*(/,/^}/s/\bNewFit(/newTightFit(/' b/fit_test.go
for file in least_allocated most_allocated requested_to_capacity_ratio fit; do
  grep -q 'newTightFit(' "b/${file}_test.go" || { echo "run.sh: ${file}_test.go does not call NewFit any more" >&2; exit 1; }
done

build=(-ldflags "-s -w")
subject=""
wrong="scores are one too high"
scoring_tests="TestFitScore TestLeastAllocatedScoringStrategy TestMostAllocatedScoringStrategy
TestRequestedToCapacityRatioScoringStrategy TestResourceBinPackingSingleExtended TestResourceBinPackingMultipleExtended"
declare -A notice=([a]="$scoring_tests" [b]="$scoring_tests")
run_recipe() { TIGHTFIT_SCORE_SHIFT="$2" "./$1.test" -test.v; }
run_recipes
