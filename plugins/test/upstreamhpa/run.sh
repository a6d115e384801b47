#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs the horizontal pod autoscaler's own tests (pkg/controller/podautoscaler of the linked Kubernetes)
# with the library's calculator in place of the controller's (recipe A), and with the syncs of package
# autoscaler in place of the controller's (recipe B). See ../upstream/recipes.sh for how.
#   run.sh            both recipes
#   run.sh --mutate   and once more with every number of replicas one too high: fails unless the tests
#                     notice
set -euo pipefail

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=plugins/test/upstream/recipes.sh
source "$here/../upstream/recipes.sh"
start_recipes "$@"
for recipe in a b; do copy_package "$recipe" pkg/controller/podautoscaler; done

# The methods that are replaced; the rest of the files stays.
sed -i -E '/^func \(c \*ReplicaCalculator\) (Get|calcPlain|getUsageRatio|getReadyPods)/,/^}/d; /^\t("context"|autoscaling "|metav1 "|"k8s.io\/apimachinery\/pkg\/labels")/d' a/replica_calculator.go
# Only some minors use this package in what stays.
echo "var _ = math.Ceil" >>a/replica_calculator.go
cp "$here/testdata/calculator.go" a/
sed -i 's/^func (a \*HorizontalController) reconcileAutoscaler(/func (a *HorizontalController) builtinSync(/' b/horizontal.go
grep -q 'builtinSync(' b/horizontal.go || { echo "run.sh: horizontal.go has no reconcileAutoscaler any more" >&2; exit 1; }
cp "$here/testdata/sync_test.go" b/tightfit_test.go

# What recipe B leaves out, because there is nothing of ours to see:
#   TestScaleWithOneInvalidMetric/scale_up... looks for the words of an error, and the library has its own;
#   TestConditionAmbiguousSelector... (from 1.38 on, cases of TestConditionSelectorValidation) fill the controller's private list of selectors by hand
#   (TestEqualToBuiltin in package autoscaler has autoscalers that select the same pods).
left_out='^TestScaleWithOneInvalidMetric$/^scale_up_with_one_invalid_metric$|^TestConditionAmbiguousSelector'
left_out+='|^TestConditionSelectorValidation$/^ambiguous_selector'

build=(-ldflags "-s -w $("$plugins/kubernetes-version.sh")")
subject="autoscaler, "
wrong="replicas are one too many"
declare -A notice=(
  [a]="TestReplicaCalcResourceScale TestReplicaCalcResourceMissingMetrics TestReplicaCalcPodMetric TestReplicaCalcObjectMetric
    TestReplicaCalcObjectPerPodMetric TestReplicaCalcExternalMetric TestReplicaCalcExternalPerPodMetric"
  [b]="TestScaleCPU TestScaleContainerResource TestScaleDownCM TestReplicaLimits")

run_recipe() {
  local skip=()
  if [[ "$1" == b ]]; then skip=(-test.skip "$left_out"); fi
  TIGHTFIT_REPLICA_SHIFT="$2" timeout 300 "./$1.test" -test.v "${skip[@]}"
}
run_recipes
