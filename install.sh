#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
set -euo pipefail

root="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"

usage() {
  cat <<'TEXT'
usage: bash install.sh [--prefix FOLDER]

Installs the command line: tightfit, also as "kubectl tightfit", with its manual, man pages,
completions, JSON schemas and an example. Where a release archive for this machine lies beside this
file, it is unpacked; otherwise the sources are built, which takes a few minutes.

  --prefix FOLDER  where to; ~/.local by default, /usr/local for all users
  --help           this text

Debian packages that a build needs are installed with apt-get as root (or by sudo without a
password). Without apt-get, whatever is missing is named. Exit status: 0 installed, 1 something
failed, 2 wrong arguments, 3 something is missing and cannot be installed.
TEXT
}

wrong() {
  printf 'error: %s\n' "$1" >&2
  usage >&2
  exit 2
}

prefix="${HOME:-}/.local"
while [[ "$#" -gt 0 ]]; do
  case "$1" in
    --prefix)
      [[ -n "${2:-}" ]] || wrong "--prefix needs a folder"
      prefix="$2"
      shift
      ;;
    --prefix=?*) prefix="${1#*=}" ;;
    -h | --help)
      usage
      exit 0
      ;;
    *) wrong "unknown argument: $1" ;;
  esac
  shift
done
[[ "$prefix" == /* ]] || prefix="$PWD/$prefix"
prefix="$(realpath -m -- "$prefix" 2>/dev/null || echo "$prefix")" # -m is GNU's

# unpack ARCHIVE: checks it if its sum is known, and unpacks it below the prefix.
unpack() {
  local name="${1##*/}"
  if [[ -e "$root/SHA256SUMS" ]]; then
    (cd "$root" && grep " $name\$" SHA256SUMS | sha256sum --check --status) || {
      printf 'error: %s is not what SHA256SUMS says\n' "$name" >&2
      exit 1
    }
  fi
  mkdir -p "$prefix"
  tar -xzf "$1" -C "$prefix" --strip-components=1 --no-same-owner
}

build() {
  cmake --preset release &&
    cmake --build --preset release --target tightfit_cli --parallel "$(setup_jobs)"
}

build_and_install() {
  local log="$root/build/logs/install.log"
  # shellcheck source=tests/support/progress.sh
  source "$root/tests/support/progress.sh"
  # shellcheck source=tests/support/setup.sh
  source "$root/tests/support/setup.sh"
  trap progress_stop EXIT
  setup_packages "$log" "${SETUP_BUILD[@]}" "${SETUP_CLI[@]}"
  cd "$root"
  run_logged "build" "$root/build/logs/build.log" build
  run_logged "install" "$log" cmake --install build/release --component cli --prefix "$prefix"
}

machine="$(uname -sm | sed 's/^Linux x86_64$/linux-amd64/; s/^Linux aarch64$/linux-arm64/')"
archive="$(find "$root" -maxdepth 1 -name "tightfit-*-$machine.tar.gz" | sort -V | tail -n 1)"
if [[ -n "$archive" ]]; then
  unpack "$archive"
elif [[ -e "$root/CMakeLists.txt" ]]; then
  build_and_install
else
  printf 'error: beside this file are neither sources nor a release archive for %s\n' "$machine" >&2
  exit 3
fi

"$prefix/bin/tightfit" version
printf 'installed: %s\n' "$prefix/bin/tightfit"
printf 'manual: %s\n' "$prefix/share/doc/tightfit/docs/README.md"
if [[ ":$PATH:" != *":$prefix/bin:"* ]]; then
  # shellcheck disable=SC2016 # For the reader's shell.
  printf 'To call it by its name: export PATH="%s:$PATH"\n' "$prefix/bin"
fi
