#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: step.sh NAME
# The commands of one step of steps.cmake, in the environment that tests/run.sh has prepared.
set -euo pipefail

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
cd "$root"

# build PRESET [TARGET...]
build() {
  cmake --preset "$1"
  cmake --build --preset "$1" --parallel "$TIGHTFIT_JOBS" ${2:+--target} "${@:2}"
}

# cpp_tests PRESET [CTEST_ARGUMENT...]
cpp_tests() {
  local status=0
  ctest --preset "$1" --parallel "$TIGHTFIT_JOBS" "${@:2}" || status="$?"
  # CTest hides the output of a script that passes, although the script may have skipped tests.
  sed -n '/^skipped: /p' "build/${1/#test/release}/Testing/Temporary/LastTest.log"
  return "$status"
}

# Never from Go's cache, which does not notice changes of files outside the module. Vet has its own step.
go_tests() {
  local digest
  digest="$(plugins/internal/loader/ldflags.sh)"
  go test -C plugins -vet=off -count=1 -v -timeout=40m -ldflags "$digest" "$@"
}

# cli_tests 'NAME|NAME...': runs each of these scripts, also after one has failed. CTest is no help here, because
# another step may be building in its folder. The summary of tests/run.sh counts lines of this form.
cli_tests() {
  local name result status=0
  for name in ${1//|/ }; do
    result=PASS
    python3 "tests/cli/${name}_test.py" build/release/bin || result=FAIL status=1
    echo "--- $result: ${name}_test.py"
  done
  return "$status"
}

upstream_tests() {
  local suite status=0
  for suite in upstream upstreamotherpods upstreamhpa; do "plugins/test/$suite/run.sh" "$@" || status=1; done
  return "$status"
}

# These start hundreds of processes or read huge files, which takes too long under sanitizers.
huge_cli_tests='hostile|bounds|memory|policies|validate_tables|recordings'
long_cli_tests="$huge_cli_tests|suggest|karpenter"

# Each program and each way of scheduling meets a control plane in one of these.
short_end_to_end='^Test(DocumentedExample|BindingsEqualTheInTreeScheduler|EngineAgreesWithKubeScheduler|Deployment'
short_end_to_end+='|SharesOfDevices|RolloutFinishesAfterDrain|SuggestedFileKeepsBothProfiles|Scales'
short_end_to_end+='|NoSecondRuntime|Hardening)$'

long_end_to_end='^Test(SchedulerOfAnotherModule|StepsOfThePage|KilledLeaderIsReplaced|KilledSchedulerLosesNothing'
long_end_to_end+='|RestartedAPIServer|NodesFailWhilePodsWait|HostileRequests|MemoryOfManyNodes|NewLeader|CompareJob'
long_end_to_end+='|Soak|NextPodFaresAsForecast|SuggestedFileLeavesNoPodPending|WithHelm.*)$'

run() {
  local packages tests version
  case "$1" in
    core)
      build test golden_scorer documented_scores_test golden_test
      cpp_tests test -R '^golden_scorer\.|^abi\.(documented_scores|golden)_test$'
      ;;
    style) tests/lint.sh --style ;;
    vet) tests/lint.sh --vet ;;
    lint) tests/lint/new_files.py ;;
    analyzer) tests/lint/new_files.py --analyzer ;;
    build) build test tightfit tightfit_hpa tightfit_cli quantity_reader decisions device_answers yaml_reader packing_replay ;;
    cpp)
      build test
      cpp_tests test -E "^cli\.($long_cli_tests)\$"
      ;;
    limits) cli_tests "$long_cli_tests" ;;
    go)
      packages="$(go list ./plugins/... | grep -vE '/test/(e2e|differential|api|vectors)')"
      # shellcheck disable=SC2086 # Import paths have no blanks.
      go_tests $packages
      ;;
    api) go test -vet=off -count=1 -v ./plugins/test/api ;;
    e2e-short) go_tests -run "$short_end_to_end" ./test/e2e/... ;;
    e2e) go_tests -skip "$short_end_to_end|$long_end_to_end" ./test/e2e/... ;;
    e2e-long) go_tests -run "$long_end_to_end" ./test/e2e/... ;;
    differential) go_tests ./test/differential/... ;;
    upstream) upstream_tests ;;
    mutation) upstream_tests --mutate ;;
    conformance) plugins/test/conformance/run.sh ;;
    helm) PATH="$PATH:$root/build/tools" go test -C tests/helm -vet=off -count=1 -v ./... ;;
    subproject) tests/install/subproject_test.sh ;;
    go-module) tests/install/go_module_test.sh ;;
    docs)
      version="$(plugins/kubernetes-version.sh)"
      go build -C plugins -ldflags "-w $version" -o bin/ ./cmd/tightfit-scheduler ./cmd/tightfit-autoscaler
      python3 -B -m unittest discover -s tests/docs -p '*_test.py'
      tests/docs/run_docs.py
      ;;
    asan-core)
      build asan unit_{base,capi,config,core,kernels,schedule,table} golden_scorer header property \
        {allocation_failure,consumer,golden,policy_from,rules,semantics,threads}_test {capi,kernels,loader,manifests}_fuzz
      tests='^(unit_(base|capi|config|core|kernels|schedule|table)|golden_scorer|header|property|kernel)\.'
      tests+='|^abi\.(allocation_failure|consumer|golden|policy_from|rules|semantics|threads)_test'
      cpp_tests asan -R "$tests|^fuzz_replay\.(capi|kernels|loader|manifests)\$"
      plugins/test/sanitized.sh
      ;;
    asan)
      build asan
      cpp_tests asan -E "^cli\.($huge_cli_tests)\$"
      ;;
    tsan)
      build tsan threads_test threads_hpa tightfit_cli
      cpp_tests tsan -R '^abi\.threads_test\.|^threads_hpa\..*Threads$|^cli\.threads$'
      ;;
    race)
      # Every package of ours that runs in the scheduler, in the autoscaler or in a user's program.
      packages="$(go list -deps ./plugins/cmd/tightfit-scheduler | grep '^tightfit\.dev/plugins/')"
      # Kubernetes compiles in a fifth less time if nothing is inlined.
      # shellcheck disable=SC2086 # Import paths have no blanks.
      go_tests -race -gcflags='k8s.io/...=-dwarf=false -l' ./autoscaler/... ./scoring $packages
      ;;
    patches) bash plugins/test/patches.sh ;;
    minors) bash plugins/test/minors.sh ;;
    kernels)
      go_tests -tags=tightfit_archive -run '^TestScoresEqualUpstream$' ./test/differential -tightfit.comparisons=300000
      plugins/test/differential/run.sh --every-kernel --scores 300000 \
        --decisions 0 --own 0 --otherpods 0 --native 0 --loader 0 --quantities 0
      ;;
    gcstress) go_tests -tags=tightfit_gcstress ./internal/capi/... ./tightfit/... ;;
    vectors) plugins/test/vectors/check.sh ;;
    clang) tests/install/libcxx_test.sh ;;
    shared)
      build shared
      cpp_tests shared
      ;;
    install)
      tests/docs/build_commands.py
      tests/install/cli_test.sh
      tests/install/install_test.sh
      ;;
    instructions) bench/instructions.py ;;
    emulation) tests/emulated.sh ;;
    policies)
      python3 bench/policies.py build/release/packing_replay >build/policies.md
      python3 bench/scale_in.py build/release/bin/tightfit >>build/policies.md
      if grep '^|' build/policies.md | grep -vxFf docs/results.md; then
        echo "error: docs/results.md lacks these rows" >&2
        exit 1
      fi
      ;;
    pages) tests/page/run.sh ;;
    container) tests/install/container_test.py ;;
    release) tests/install/release_test.py ;;
    warnings) tests/steps/warnings.sh ;;
    debian13 | conda) tests/install/foreign_test.py "$1" ;;
    demo) tests/demo/demo_test.sh ;;
    *)
      echo "error: step.sh has no command for the step $1" >&2
      exit 2
      ;;
  esac
}

log="$root/build/logs/tests/$1.log"
# Not as a condition, where bash would ignore -e in everything that the step calls.
set +e
(
  set -e
  run "$1"
) </dev/null >"$log" 2>&1
status="$?"
# User and system time of all processes of the step, for the summary of tests/run.sh.
LC_ALL=C times >"${log%.log}.times"
if [[ "$status" -ne 0 ]]; then
  grep -E '^ *--- FAIL|\*\*\*(Failed|Timeout|Exception)' "$log" | head -n 20
  tail -n 40 "$log"
  echo "whole log: $log"
fi
exit "$status"
