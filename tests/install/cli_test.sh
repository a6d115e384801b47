#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: tests/install/cli_test.sh [BUILD_FOLDER]
# Installs the command line of a build folder, or by install.sh, into a folder of its own, and uses
# it there by both of its names, as kubectl's plugin, with its manual, man pages, completions and schemas.
set -euo pipefail

repo="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
scratch="$(mktemp -d)"
trap 'rm -rf "$scratch"' EXIT
prefix="$scratch/.local"
python="$(python3 -c 'import sys; print(sys.executable)')"

fail() {
  echo "cli_test: $*" >&2
  exit 1
}

# same WHAT EXPECTED GOT
same() { [[ "$3" == "$2" ]] || fail "$1: expected \"$2\", got \"$3\""; }

if [[ "$#" -gt 0 ]]; then
  install=(cmake --install "$(cd "$1" && pwd)" --component cli --prefix "$prefix")
else
  install=(bash "$repo/install.sh" --prefix "$prefix")
fi
"${install[@]}" >"$scratch/log" 2>&1 || {
  cat "$scratch/log" >&2
  fail "${install[*]} failed"
}
cd "$scratch"
export PATH="$prefix/bin:/usr/bin:/bin" HOME="$scratch"

# Files: one page for each command, and the schemas of the repository.
commands="$(tightfit __complete "" | sed -n 's/\t.*//p')"
commands+=" $(tightfit __complete hpa "" | sed -n 's/\t.*//p' | sed 's/^/hpa-/')"
for command in "" $commands; do
  page="$prefix/share/man/man1/tightfit${command:+-$command}.1"
  [[ -s "$page" ]] || fail "no manual page $page"
done
same "manual pages" "$(($(wc -w <<<"$commands") + 1))" "$(find "$prefix/share/man" -type f | wc -l)"
for file in bin/tightfit bin/kubectl-tightfit bin/kubectl_complete-tightfit \
  share/bash-completion/completions/tightfit share/zsh/site-functions/_tightfit \
  share/fish/vendor_completions.d/tightfit.fish; do
  [[ -s "$prefix/$file" ]] || fail "no $file"
done
[[ -x "$prefix/bin/kubectl_complete-tightfit" ]] || fail "kubectl_complete-tightfit cannot be run"
[[ "$(readlink "$prefix/bin/kubectl-tightfit")" == tightfit ]] || fail "kubectl-tightfit is not a link to tightfit"
diff -r "$repo/configs/schema" "$prefix/share/tightfit/schema" || fail "other schemas"
diff -r "$repo/configs/deploy/chart" "$prefix/share/tightfit/chart" || fail "another chart"
diff -r -x 'tightfit-suggestion*' "$repo/configs/examples/shop" "$prefix/share/tightfit/examples/shop" ||
  fail "another example cluster"
for part in README.md CHANGELOG.md NOTICE docs configs include; do
  diff -r -x go.mod -x release -x 'tightfit-suggestion*' "$repo/$part" "$prefix/share/doc/tightfit/$part" ||
    fail "the manual has another $part"
done

# The tutorial works from any folder.
export PATH="$HOME/.local/bin:$PATH"
export SHOP="$HOME/.local/share/tightfit/examples/shop"
mkdir empty
(cd empty && "$python" -B "$repo/tests/docs/run_docs.py" --installed "$repo/docs/start.md")

# Both programs print their own name, and the folder can move.
mv "$prefix" "$scratch/moved"
export PATH="$scratch/moved/bin:/usr/bin:/bin"
cp "$repo/configs/examples/cluster.json" "$scratch"
same "best node" node/gpu-2 "$(tightfit score --pod web-7f -f cluster.json -o name | sed -n 1p)"
same "best node by kubectl-tightfit" node/gpu-2 "$(kubectl-tightfit score --pod web-7f -f cluster.json -o name | sed -n 1p)"
help="$(tightfit --help)"
grep -q 'tightfit explain' <<<"$help" || fail "tightfit --help does not show explain"
grep -q 'kubectl' <<<"$(kubectl-tightfit --help)" || fail "kubectl-tightfit --help does not say kubectl tightfit"
grep -q 'kubectl tightfit' <<<"$(kubectl-tightfit explain --help)" || fail "its examples do not say kubectl tightfit"
same "version" "$(tightfit version)" "$(kubectl-tightfit version)"
same "kubectl tightfit" "$(tightfit version)" "$(kubectl tightfit version)"
# kubectl calls this program from 1.26 on; Debian 12 has an older one.
completed="$(kubectl_complete-tightfit expl 2>/dev/null)"
grep -q '^explain' <<<"$completed" || fail "kubectl_complete-tightfit expl gives $completed"
if [[ "$(kubectl version --client -o json | jq -r '.clientVersion.minor | rtrimstr("+")')" -ge 26 ]]; then
  completed="$(kubectl __complete tightfit expl 2>/dev/null)"
  grep -q '^explain' <<<"$completed" || fail "kubectl tightfit expl<TAB> gives $completed"
fi
page="$(MANPATH="$scratch/moved/share/man" MANWIDTH=80 man --warnings tightfit-explain 2>"$scratch/warnings")"
grep -q 'SYNOPSIS' <<<"$page" || fail "man tightfit-explain: $(cat "$scratch/warnings")"
[[ ! -s "$scratch/warnings" ]] || fail "man warns: $(cat "$scratch/warnings")"

# The help names a page that can be opened: after the move, and through a link as krew makes it.
manual_of() { "$@" --help | sed -n 's/^Manual: //p'; }
same "the manual" "$(pwd -P)/moved/share/doc/tightfit/docs/lint.md" "$(manual_of kubectl tightfit validate)"
mkdir -p krew/docs
cp moved/bin/tightfit krew
ln -s krew/tightfit link
touch krew/docs/README.md
same "another project's docs" "docs/README.md in tightfit's sources" "$(manual_of ./link)"
cp -r moved/share/doc/tightfit/docs krew
same "krew's manual" "$(pwd -P)/krew/docs/README.md" "$(manual_of ./link)"
echo "the installed command line works"
