#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
set -euo pipefail

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
# shellcheck source=tests/support/progress.sh
source "$root/tests/support/progress.sh"
# shellcheck source=tests/support/setup.sh
source "$root/tests/support/setup.sh"

usage() {
  cat <<'TEXT'
usage: bash configs/release/make.sh [FOLDER]

Makes what a release consists of, in build/dist unless another folder is named:
  tightfit-VERSION-linux-{amd64,arm64}.tar.gz  the static command line, the manual, completions
  tightfit_VERSION_*.deb, libtightfit-dev_*    the same for Debian; the C libraries with headers
  tightfit.yaml, kubectl-tightfit-*            krew's manifest and its archives
  tightfit-scheduler-VERSION.tgz               the Helm chart
  tightfit.spdx.json                           what the command line is linked with
  goproxy/                                     the Go module, as GOPROXY=https://... serves it
  install.sh, SHA256SUMS
The same sources give the same bytes, wherever they lie. On an x86-64 Debian 12; missing packages
are installed with apt-get.

TIGHTFIT_URL is the folder from which krew will download the archives (otherwise it installs them
with --archive alone), DEBFULLNAME and DEBEMAIL are the Debian packages' maintainer.
TEXT
}
case "${1:-}" in
  -h | --help)
    usage
    exit 0
    ;;
  -*)
    usage >&2
    exit 2
    ;;
esac

out="$(realpath -m -- "${1:-$root/build/dist}")"
logs="$root/build/logs/release"
jobs="$(setup_jobs)"
trap progress_stop EXIT
setup_packages "$logs/setup.log" "${SETUP_BUILD[@]}" "${SETUP_CLI[@]}" "${SETUP_RELEASE[@]}"
setup_go "$logs/setup.log"
cd "$root"
version="$(sed -n 's/.*kVersion.*"\(.*\)".*/\1/p' src/lib/base/version.hpp)"
SOURCE_DATE_EPOCH="$(git log -1 --format=%ct)"
export SOURCE_DATE_EPOCH
maintainer="${DEBFULLNAME:-The tightfit maintainers} <${DEBEMAIL:-$(git log -1 --format=%ae)}>"
rm -rf "$out"
mkdir -p "$out"

# simdjson's source, because Debian has only a shared library, and zlib for arm64, because
# installing its package would replace this machine's libraries.
parts="$root/build/release-parts"
fetch_parts() {
  setup_simdjson_source "$parts" && cd "$parts" &&
    apt-get download zlib1g-dev:arm64 && dpkg-deb -x zlib1g-dev_*_arm64.deb . && touch complete
}
[[ -e "$parts/complete" ]] || run_logged "fetch libraries" "$logs/parts.log" fetch_parts

python3 configs/release/libraries.py "$version" "$SOURCE_DATE_EPOCH" "$root/build/LICENSE-LIBRARIES" "$out/tightfit.spdx.json"

# build PRESET ARCHITECTURE
build() {
  local zlib=(-U 'ZLIB_LIBRARY*')  # another build may have found the shared one
  if [[ "$2" == arm64 ]]; then zlib=(-DZLIB_LIBRARY="$parts/usr/lib/aarch64-linux-gnu/libz.a" -DZLIB_INCLUDE_DIR=/usr/include); fi
  cmake --preset "$1" -DTIGHTFIT_CLI=ON -DTIGHTFIT_TESTS=OFF -DTIGHTFIT_HPA=ON -DTIGHTFIT_SIMDJSON="$parts/simdjson.cpp" "${zlib[@]}" &&
    cmake --build --preset "$1" --parallel "$jobs" --target tightfit tightfit_hpa tightfit_cli
}

# pack ARCHIVE FOLDER FILE...: makes a reproducible archive.
pack() {
  tar -C "$2" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner --mode=go=rX -c "${@:3}" |
    gzip -9n >"$out/$1.tar.gz"
}

# archive PRESET ARCHITECTURE: makes the archive of all installed files, and the one for krew, which
# does not unpack links.
archive() {
  local name="tightfit-$version-linux-$2" stage documents=share/doc/tightfit
  stage="$(mktemp -d)"
  cmake --install "build/$1" --component cli --prefix "$stage/$name" &&
    cp LICENSE build/LICENSE-LIBRARIES /usr/share/common-licenses/LGPL-2.1 "$stage/$name/$documents" &&
    pack "$name" "$stage" "$name" &&
    pack "kubectl-$name" "$stage/$name" bin/tightfit "$documents"/{LICENSE,NOTICE,LICENSE-LIBRARIES,LGPL-2.1,README.md,CHANGELOG.md,docs,configs,include} &&
    rm -r "$stage"
}

# debian PRESET ARCHITECTURE
debian() (
  stage="$(mktemp -d)" && trap 'rm -r "$stage"' EXIT
  mkdir "$stage/tightfit" && cp -r configs/release/debian "$stage/tightfit" && cd "$stage/tightfit" &&
    sed -i "s/@MAINTAINER@/$maintainer/" debian/control &&
    printf 'tightfit (%s) unstable; urgency=medium\n\n  * See /usr/share/doc/tightfit/CHANGELOG.md.\n\n -- %s  %s\n' "$version" \
      "$maintainer" "$(date -Rud "@$SOURCE_DATE_EPOCH")" >debian/changelog &&
    cat "$root/build/LICENSE-LIBRARIES" >>debian/copyright &&
    TIGHTFIT_BUILD="$root/build/$1" dpkg-architecture -a"$2" -c debian/rules binary &&
    mv ../*.deb "$out"
)

for target in release:amd64 arm64:arm64; do
  for step in build archive debian; do
    run_logged "$step for ${target#*:}" "$logs/$step-${target#*:}.log" "$step" "${target%:*}" "${target#*:}"
  done
done

pack chart configs/deploy --transform 's,^chart,tightfit-scheduler,' chart
mv "$out/chart.tar.gz" "$out/tightfit-scheduler-$version.tgz"

module() { cd plugins && go run ./test/moduleproxy "v$version" "$out/goproxy"; }
run_logged "Go module" "$logs/module.log" module

manifest="$(<configs/release/krew.yaml)"
manifest="${manifest//@URL@/${TIGHTFIT_URL:-https://example.com}}"
for architecture in amd64 arm64; do
  sum="$(sha256sum "$out/kubectl-tightfit-$version-linux-$architecture.tar.gz")"
  manifest="${manifest//@$architecture@/${sum%% *}}"
done
printf '%s\n' "${manifest//@VERSION@/$version}" >"$out/tightfit.yaml"
cp install.sh "$out"
sums="$(cd "$out" && find . -type f -printf '%P\0' | sort -z | xargs -0 sha256sum)"
printf '%s\n' "$sums" >"$out/SHA256SUMS"
du -ah "$out"
