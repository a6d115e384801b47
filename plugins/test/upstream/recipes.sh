# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
# Runs the own tests of upstream's packages with our code in place of a part of them, in recipes a, b
# and so on. To be sourced by a run.sh, which sets `here` to its folder, calls start_recipes and
# copy_package for each recipe, changes the copies, and calls run_recipes.
# shellcheck disable=SC2154 # `here`, and what run_tests names, are run.sh's.

plugins="$(cd "$here/../.." && pwd)"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT

# start_recipes [--mutate]: goes to a temporary folder, and remembers whether to run the tests with
# wrong results, too.
start_recipes() {
  local modfile
  shifts=(0)
  recipes=()
  case "${1-}" in
    "") ;;
    --mutate) shifts=(0 1) ;;
    *) echo "usage: run.sh [--mutate]" >&2; exit 2 ;;
  esac
  kubernetes="$(cd "$plugins" && go list -m -f '{{.Dir}}' k8s.io/kubernetes)"
  modfile="$plugins/../go.mod"
  if [[ " $(go env GOFLAGS)" =~ \ -modfile=([^ ]+) ]]; then modfile="${BASH_REMATCH[1]}"; fi # another minor's
  cp "$modfile" "$work/go.mod"
  cp "${modfile%.mod}.sum" "$work/go.sum"
  cd "$work" || exit
}

# copy_package RECIPE PACKAGE: copies a package of Kubernetes from the module cache to the recipe's
# folder.
copy_package() {
  recipes+=("$1")
  mkdir -p "$1"
  cp "$kubernetes/$2"/*.go "$1/"
  chmod u+w "$1"/*.go
}

# compile RECIPE: builds the copy's tests with an overlay, as if they lay beside run.sh, and with what
# they need beyond this module. `build` has more arguments for go test.
compile() {
  local file separator=""
  {
    printf '{"Replace": {'
    find "$1" -name '*.go' | while read -r file; do
      printf '%s"%s/%s": "%s/%s"' "$separator" "$here" "$file" "$work" "$file"
      separator=", "
    done
    printf '}}\n'
  } >"$1.json"
  (cd "$plugins" && GOFLAGS="$(go env GOFLAGS) -mod=mod -modfile=$work/go.mod" go test -c -vet=off "${build[@]}" \
    -overlay="$work/$1.json" -o "$work/$1.test" "./test/${here##*/}/$1")
}

result=0
# run_tests RECIPE SHIFT: runs them with every result SHIFT too high. run.sh has run_recipe for that,
# in `notice` the tests of each recipe that must fail if a result is wrong, and the words `subject`
# and `wrong`.
run_tests() {
  local name="${subject}recipe ${1^^}" log="$work/$1.log" status=0 passed failed test
  run_recipe "$1" "$2" >"$log" 2>&1 || status=$?
  passed="$(grep -c '^ *--- PASS: ' "$log" || true)"
  failed="$(grep -c '^ *--- FAIL: ' "$log" || true)"
  if (($2 != 0)); then
    for test in ${notice[$1]}; do
      grep -q "^--- FAIL: $test " "$log" || { echo "run.sh: $test does not notice a wrong result ($name)" >&2; tail -n 20 "$log" >&2; result=1; }
    done
    echo "upstream tests: $failed of $((passed + failed)) fail when $wrong ($name)"
    return
  fi
  for test in ${notice[$1]}; do
    grep -q "^--- PASS: $test " "$log" || { echo "run.sh: $test did not pass ($name)" >&2; status=1; }
  done
  if ((status == 0 && failed == 0)); then
    echo "upstream tests: $passed of $passed passed ($name)"
    return
  fi
  grep -E '^ *--- FAIL|^panic' "$log" >&2 || true
  tail -n 60 "$log" >&2
  result=1
  # After a panic the tests that did not run are not counted.
  echo "upstream tests: FAILED with $failed failures after $passed passes ($name)"
}

# run_recipes: builds and runs all, and ends the script.
run_recipes() {
  local recipe shift_by
  for recipe in "${recipes[@]}"; do
    compile "$recipe"
    for shift_by in "${shifts[@]}"; do
      run_tests "$recipe" "$shift_by"
    done
  done
  exit "$result"
}
