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
usage: bash plugins/demo.sh [--quick] [--details] [--keep] [--config FILE]

Shows tightfit at work, in five parts:
  1. the library scores the two nodes of the Kubernetes bin-packing page,
     from C, C++ and Go;
  2. a kube-scheduler with tightfit in it scores the same nodes on an API server;
  3. it and the in-tree kube-scheduler each place 510 pods on 203 GPU nodes,
     with three strategies; both must agree;
  4. tightfit-autoscaler scales a Deployment under a changing load, and
     kube-controller-manager's autoscaler says what it would do;
  5. Deployments and StatefulSets with three stock configurations and our policy
     pack-gpus: nodes used, large pods Pending, lost workloads and lost quorums.

  --quick        stop after part 1, which does not compile kube-scheduler
  --details      also show the arithmetic of scores, and how full the nodes are
  --keep         leave the cluster up at the end, until Ctrl-C, and print its kubeconfig
  --config FILE  a KubeSchedulerConfiguration of your own in place of the three shipped
                 ones: drop-in, with one profile (default-scheduler); leaves out part 5
  --help         this text

The cluster of part 3 is drawn from a seed, with the kinds of nodes and pods
of the public trace OpenB. If TIGHTFIT_DATA names a folder with that trace, the demo
uses a sample of the trace itself; docs/results.md says where to get the files.

Missing Debian packages are installed with apt-get as root (or by sudo without a
password); Go 1.26 is fetched from the Go module proxy where there is none. The first
run compiles kube-scheduler twice and kube-apiserver once: minutes, and about 4 GB of
Go's caches. Everything listens on loopback and is gone at the end.

Results go to stdout, progress and errors to stderr, logs to build/logs.
Exit status: 0 both schedulers agree, 1 they differ or something failed, 2 wrong
arguments, 3 something is missing and cannot be installed, 130 interrupted.
TEXT
}

options=()
details=0
quick=""
wrong() {
  printf 'error: %s\n' "$1" >&2
  usage >&2
  exit 2
}
while [[ "$#" -gt 0 ]]; do
  case "$1" in
    --quick) quick=1 ;;
    --keep) options+=(--keep) ;;
    --details)
      details=1
      options+=(--details)
      ;;
    --config)
      [[ "$#" -gt 1 ]] || wrong "--config needs a file"
      [[ -f "$2" && -r "$2" ]] || wrong "$2 is not a readable file"
      options+=("--config=$(realpath -- "$2")")
      shift
      ;;
    -h | --help)
      usage
      exit 0
      ;;
    *) wrong "unknown argument: $1" ;;
  esac
  shift
done

if [[ -n "$quick" && "${options[*]:-}" =~ --keep|--config ]]; then wrong "--quick starts no cluster, so it takes neither --keep nor --config"; fi

started_in="$PWD"
logs="$root/build/logs"
bin="$root/plugins/bin"
trap progress_stop EXIT
trap 'exit 130' INT TERM HUP

# Runs a command of the demo that must succeed.
must() { run_logged "$@" || exit 1; }

# With the preset of the tests, which then need not compile these libraries again.
build_library() {
  cd "$root" &&
    cmake --preset test -DTIGHTFIT_TESTS=OFF -DTIGHTFIT_CLI=OFF &&
    cmake --build --preset test --target tightfit --parallel "$(setup_jobs)"
}

build_example() {
  mkdir -p "$root/build/demo" &&
    gcc -std=c99 -O2 -Wall -I"$root/include" "$root/configs/examples/score_two_nodes.c" \
      "$root/build/release/libtightfit.a" -lyaml -lstdc++ -lm -o "$root/build/demo/score_two_nodes" &&
    g++ -std=c++17 -I"$root/include" "$root/configs/examples/library/score_two_nodes.cpp" \
      "$root/build/release/libtightfit.a" -lyaml -o "$root/build/demo/from_cpp"
}

# show_scores LANGUAGE PROGRAM SOURCE
show_scores() {
  local scores
  scores="$(cd "$root/configs/examples/library" && "$root/build/demo/$2")"
  printf '   from %-4s %s   (configs/examples/%s)\n' "$1:" "${scores/$'\n'/ and }" "$3"
}

# Prints the calculation for each node of the example's JSON, next to that of the Kubernetes page,
# which truncates each resource's score to an integer from 0 to 10 and rounds their weighted mean.
show_arithmetic() {
  awk -v details="$details" '
    function number(text, key) {
      return match(text, "\"" key "\":[0-9]+") ? substr(text, RSTART + length(key) + 3, RLENGTH - length(key) - 3) + 0 : 0
    }
    {
      if (details) printf "   node %d%32s%s\n", NR, "the scheduler", "             the page"
      count = split($0, part, /\{"name":"/)
      sum = weights = 0
      for (i = 2; i <= count; i++) {
        name = part[i]
        sub(/".*/, "", name)
        score = number(part[i], "score")
        weight = number(part[i], "weight")
        if (details) printf "     %-14s %3d %% taken  %3d x %d = %3d  %12d x %d = %2d\n", name, number(part[i], "utilization"),
          score, weight, number(part[i], "term"), int(score / 10), weight, int(score / 10) * weight
        sum += int(score / 10) * weight
        weights += weight
      }
      if (!details) {
        printf "   node %d scores %d; on the page, %d\n", NR, number(part[1], "score"), int(sum / weights + 0.5)
        next
      }
      all = number(part[1], "weightedSum")
      printf "     %-14s %11s  %3d / %d = %.1f %12d / %d = %.1f\n", "mean", "", all, weights, all / weights, sum, weights, sum / weights
      printf "     %-14s %11s  %13d  %18d\n", "score", "", number(part[1], "score"), int(sum / weights + 0.5)
    }'
}

setup_packages "$logs/setup.log" "${SETUP_BUILD[@]}"
must "building the library" "$logs/library.log" build_library
must "building the example" "$logs/example.log" build_example
cat <<'TEXT'

1. The example on the Kubernetes page "Resource Bin Packing", by the library
   (score_two_nodes.c and resource-bin-packing.yaml in configs/examples)

TEXT
"$root/build/demo/score_two_nodes" "$root/configs/examples/resource-bin-packing.yaml" | show_arithmetic
cat <<'TEXT'

   The page counts from 0 to 10 and cuts each resource's score to a whole number
   before it takes the mean. kube-scheduler counts from 0 to 100 and rounds
   once, at the end. Both find the second node the better one.

TEXT
show_scores C++ from_cpp library/score_two_nodes.cpp

setup_go "$logs/setup.log"
must "building the example in Go" "$logs/example-go.log" \
  go build -C "$root" -v -o build/demo/from_go ./configs/examples/go-library
show_scores Go from_go go-library/main.go
if [[ -n "$quick" ]]; then exit 0; fi
echo

cd "$root/plugins"
version="$(./kubernetes-version.sh)"
must "building tightfit-scheduler" "$logs/tightfit-scheduler.log" \
  go build -v -ldflags "-w $version" -o "$bin/" ./cmd/tightfit-scheduler
must "building tightfit-autoscaler" "$logs/tightfit-autoscaler.log" \
  go build -v -ldflags "-w $version" -o "$bin/" ./cmd/tightfit-autoscaler
must "building kube-scheduler" "$logs/kube-scheduler.log" \
  go build -v -o "$bin/" k8s.io/kubernetes/cmd/kube-scheduler
must "building the control plane" "$logs/tightfit-demo.log" \
  go build -v -o "$bin/" ./cmd/tightfit-demo
trap - EXIT INT TERM HUP
cd "$started_in" # TIGHTFIT_DATA may be a relative path.
exec "$bin/tightfit-demo" --scheduler="$bin/tightfit-scheduler" --in-tree="$bin/kube-scheduler" \
  --autoscaler="$bin/tightfit-autoscaler" \
  --configs="$root/configs" "${options[@]}"
