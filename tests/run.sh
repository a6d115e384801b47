#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
set -euo pipefail

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
# shellcheck source=tests/support/progress.sh
source "$root/tests/support/progress.sh"
# shellcheck source=tests/support/setup.sh
source "$root/tests/support/setup.sh"

usage() {
  cat <<'TEXT'
usage: bash tests/run.sh [--all]

Builds everything and runs the tests: C++ (unit, golden, property, ABI, fuzz replay),
lint, Go, the Helm chart, upstream's own tests, differential, end to end, documentation.

  --all   runs the C++ tests, fuzz replay among them, under sanitizers, and adds Go's race
          detector, forced garbage collection, the mutation of upstream's tests, the plugin
          against another minor of Kubernetes, counts of instructions, the kernels under
          emulation, scores by every kernel of the machine and by the library as CMake
          builds it, the shared libraries, what is installed, the demo, pages in a
          browser (Node.js 20), the container image's steps, a release in a clean Debian,
          and the end-to-end tests of failures, of hostile requests and of schedulers that
          are built in another module
  --help  this text

Two steps run at a time, first one with C++ and one with Go. A failed step does not stop
the others.
ccache and Go keep what they compile, so a second run takes about half the time.

Missing Debian packages are installed with apt-get as root (or by sudo without a password);
Go 1.26 is fetched from the Go module proxy where there is none.

Results go to stdout, progress and the end of a failed step's log to stderr, whole logs
to build/logs/tests. TIGHTFIT_JOBS is the number of compilers and tests at a time.
Exit status: 0 all passed, 1 something failed, 2 wrong arguments, 3 something is missing
and cannot be installed, 130 interrupted.
TEXT
}

all=""
for argument in "$@"; do
  case "$argument" in
    --all) all=1 ;;
    -h | --help)
      usage
      exit 0
      ;;
    *)
      printf 'error: unknown argument: %s\n' "$argument" >&2
      usage >&2
      exit 2
      ;;
  esac
done

logs="$root/build/logs/tests"
export TIGHTFIT_JOBS="${TIGHTFIT_JOBS:-$(nproc)}"
# A row for each finished step.
table="$logs/table"
mkdir -p "$logs"
# A folder for each step that a lane has taken.
taken="$logs/taken"
rm -rf "$taken"
mkdir "$taken"
: >"$table"
lane=""

# Ends what is running, in both lanes.
stop() {
  if [[ -n "$lane" ]]; then kill -TERM "$lane" 2>/dev/null || true; fi
  progress_stop
  if [[ -n "$lane" ]]; then wait "$lane" 2>/dev/null || true; fi
}
trap stop EXIT
trap 'exit 130' INT TERM HUP

# beside FUNCTION: runs the steps of a function in a second lane, beside those that follow.
beside() {
  # Without job control it would ignore Ctrl-C, and with it the programs that are tested.
  set -m
  (
    progress_beside=1
    trap progress_stop EXIT
    trap 'exit 130' INT TERM HUP
    "$1"
  ) &
  lane="$!"
  set +m
}

# Waits for the second lane.
join() {
  wait "$lane" || printf '%-34s FAILED\n' "$1" >>"$table"
  lane=""
}

# Sets `spent` to the seconds of processor time of all processes that this shell has waited for.
count_spent() {
  local stat
  read -ra stat <"/proc/$BASHPID/stat"
  spent=$(((stat[15] + stat[16]) / 100))
}

# The number of tests in a log of ctest, go test -v or plugins/test/upstream.
count_tests() {
  awk '
    match($0, /out of [0-9]+$/) { total += substr($0, RSTART + 7) }
    /^ *--- (PASS|FAIL): / { total++ }
    match($0, /^upstream tests: [0-9]+ of [0-9]+/) { split(substr($0, RSTART, RLENGTH), word, " "); total += word[5] }
    END { if (total) print total; else print "-" }' "$1"
}

# counted FILE COMMAND...: runs a command in a shell of its own and writes its processor time to a file.
counted() {
  local file="$1"
  trap 'count_spent && echo "$spent" >"$file"' EXIT
  "${@:2}"
}

# step NAME COMMAND...: runs one step, prints the summary lines of its tests, and adds it to the
# table.
step() {
  local name="$1" log="$logs/${1// /-}.log" started="$SECONDS" result=passed
  shift
  echo 0 >"$log.cpu"
  run_logged "$name" "$log" counted "$log.cpu" "$@" || result=FAILED
  if [[ -t 1 ]]; then printf '\r\033[K'; fi
  grep -E '^[0-9]+% tests passed|^(ok|FAIL)[[:space:]]|^ *--- FAIL|^upstream tests:| (scores compared|trees|texts)[:,] |^(kernel|emulated:|skipped:) ' "$log" || true
  local skipped
  skipped="$(sed -nE 's/^[[:space:]]*[0-9]+ - (.*) \(Skipped\)$/\1/p' "$log" | paste -sd ' ')"
  if [[ -n "$skipped" ]]; then printf 'not run on this machine: %s\n' "$skipped"; fi
  printf '%-34s %-7s %6s %6s  %7s\n' "$name" "$result" "$(progress_clock $((SECONDS - started)))" \
    "$(progress_clock "$(<"$log.cpu")")" "$(count_tests "$log")" >>"$table"
}

# free_step NAME COMMAND...: runs one step, unless the other lane has taken it. If the folder cannot be
# made for another reason, the step runs twice rather than not at all.
free_step() {
  local mark="$taken/${1// /-}"
  if mkdir "$mark" 2>/dev/null || [[ ! -d "$mark" ]]; then step "$@"; fi
}

# cpp_tests PRESET [CTEST_ARGUMENT...]
cpp_tests() {
  cmake --preset "$1" && cmake --build --preset "$1" --parallel "$TIGHTFIT_JOBS" &&
    ctest --preset "$1" --parallel "$TIGHTFIT_JOBS" "${@:2}"
}

# Tests of the command line that start hundreds of processes or read huge files: the optimized
# program takes them in a tenth of the time that it needs under sanitizers.
long_cli_tests=(hostile bounds memory validate_tables)
optimized_cli_tests() {
  local name result=0
  for name in "${long_cli_tests[@]}"; do
    python3 "tests/cli/${name}_test.py" build/release/bin || result=1
  done
  return "$result"
}

# The tests that start threads; the thread sanitizer is useless for the others.
thread_tests() {
  cmake --preset tsan &&
    cmake --build --preset tsan --parallel "$TIGHTFIT_JOBS" --target threads_test threads_hpa &&
    ctest --preset tsan --parallel "$TIGHTFIT_JOBS" -R '^abi\.threads_test\.|^threads_hpa\..*Threads$'
}

# The library that the scheduler links, and what is compared with upstream's code. The command line with
# --all: without, that of the preset dev is tested.
release_build() {
  cmake --preset release &&
    cmake --build --preset release --parallel "$TIGHTFIT_JOBS" \
      --target tightfit tightfit_hpa quantity_reader decisions ${all:+tightfit_cli}
}

# go test on packages of the module with the archive's digest. Never from Go's cache, which does not
# notice changes of files outside the module. The step "lint" already ran go vet on everything;
# repeating it would read every package of Kubernetes again.
go_tests() {
  local digest
  digest="$("$root/plugins/internal/loader/ldflags.sh")" && cd "$root/plugins" &&
    go test -vet=off -count=1 -v -ldflags "$digest" "$@"
}

# The executable for the documentation's examples.
go_build() {
  local version
  version="$("$root/plugins/kubernetes-version.sh")" && cd "$root/plugins" &&
    go build -v -ldflags "-w $version" -o bin/ "$@"
}

# All packages except the slow ones.
go_unit_tests() {
  local packages
  packages="$(cd "$root/plugins" && go list ./... | grep -vE "/test/(e2e|differential)")" &&
    mapfile -t packages <<<"$packages" && go_tests "${packages[@]}"
}

# End-to-end tests that take longest, most of all those that build a scheduler in another module.
long_end_to_end='^Test(SchedulerOfAnotherModule|StepsOfThePage|KilledLeaderIsReplaced|KilledSchedulerLosesNothing'
long_end_to_end+='|RestartedAPIServer|NodesFailWhilePodsWait|HostileRequests|MemoryOfManyNodes|CompareJob)$'
end_to_end_tests() {
  local skip=()
  if [[ -z "$all" ]]; then skip=(-skip "$long_end_to_end"); fi
  go_tests -timeout=30m "${skip[@]}" ./test/e2e/...
}

# Upstream's own tests of the plugins whose places ours take.
upstream_tests() { plugins/test/upstream/run.sh "$@" && plugins/test/upstreamotherpods/run.sh "$@"; }

# The Helm tests are a separate module.
chart_tests() { cd "$root/tests/helm" && go test -vet=off -count=1 -v ./...; }

packages=("${SETUP_BUILD[@]}" "${SETUP_CLI[@]}" "${SETUP_TESTS[@]}")
if [[ -n "$all" ]]; then packages+=("${SETUP_COUNTING[@]}" "${SETUP_CONTAINER[@]}" "${SETUP_RELEASE[@]}" "${SETUP_PAGES[@]}"); fi
setup_packages "$root/build/logs/setup.log" "${packages[@]}"
setup_go "$root/build/logs/setup.log"
setup_compiler_cache "$root"
cd "$root"

# What fails fastest comes first.
step "lint" tests/lint.sh --style

# Both lanes work through these steps. The first need nothing but Kubernetes compiled. The others need the
# optimized build, which no later step changes. None needs another. Most link on one processor, or wait for
# an API server. Long ones come first, so that both lanes end together.
free_steps() {
  free_step "go vet" tests/lint.sh --vet
  free_step "Helm chart" chart_tests
  if [[ -n "$all" ]]; then free_step "container image" tests/install/container_test.py; fi
  until [[ -e "$taken/optimized-build" ]]; do
    kill -0 "$$" 2>/dev/null || exit 1 # the first lane was killed
    sleep 0.5
  done
  free_step "Go tests" go_unit_tests
  free_step "end to end" end_to_end_tests
  if [[ -n "$all" ]]; then
    # The packages with goroutines. Kubernetes compiles in a fifth less time if nothing is inlined.
    free_step "Go tests, race detector" go_tests -race -gcflags='k8s.io/...=-dwarf=false -l' \
      ./internal/capi/... ./otherpods/... ./tightfit/...
    free_step "other minors of Kubernetes" plugins/test/minors.sh
  fi
  free_step "differential" go_tests ./test/differential/...
  free_step "upstream tests" upstream_tests ${all:+--mutate}
  free_step "upstream tests, autoscaler" plugins/test/upstreamhpa/run.sh ${all:+--mutate}
  free_step "scheduler and autoscaler" go_build ./cmd/tightfit-scheduler ./cmd/tightfit-autoscaler
  if [[ -z "$all" ]]; then return; fi
  free_step "C++ tests, threads" thread_tests
  free_step "differential, CMake's library" go_tests -tags=tightfit_archive \
    -run '^TestScoresEqualUpstream$' ./test/differential -tightfit.comparisons=300000
  free_step "differential, every kernel" plugins/test/differential/run.sh \
    --every-kernel --scores 300000 --decisions 0 --own 0 --otherpods 0 --native 0 --loader 0 --quantities 0
  free_step "Go tests, forced collection" go_tests -tags=tightfit_gcstress ./internal/capi/... ./tightfit/...
}
beside free_steps

step "optimized build" release_build
mkdir "$taken/optimized-build"

# The sanitizers' configuration has the same tests and assertions as dev.
if [[ -z "$all" ]]; then
  step "C++ tests" cpp_tests dev
else
  step "C++ tests, address and undefined" cpp_tests asan \
    --exclude-regex "^cli\.($(IFS='|' && echo "${long_cli_tests[*]}"))\$"
  step "installed command line" tests/install/cli_test.sh
  step "shared library" cpp_tests shared
  step "installation" tests/install/install_test.sh
  step "optimized command line" optimized_cli_tests
  step "counted instructions" bench/instructions.py
  step "release" tests/install/release_test.py
  step "kernels under emulation" tests/emulated.sh
  step "pages in a browser" tests/page/run.sh
  step "demo" tests/demo/demo_test.sh
fi
free_steps  # those that are left
join "steps beside"
# Needs the command line and the scheduler.
step "documentation" tests/docs/run_docs.py

count_spent
printf '\n%-34s %-7s %6s %6s  %7s\n' step result time cpu tests
cat "$table"
steps="$(wc -l <"$table")"
failures="$(grep -cw FAILED "$table" || true)"
if [[ "$failures" -gt 0 ]]; then
  printf '%d of %d steps failed; logs are in %s\n' "$failures" "$steps" "$logs"
  exit 1
fi
printf 'all %d steps passed in %s, with %s of processor time\n' "$steps" "$(progress_clock "$SECONDS")" "$(progress_clock "$spent")"
