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
usage: bash plugins/image.sh REGISTRY/NAME MINOR
       bash plugins/image.sh --archive FILE NAME MINOR

Builds the image of tightfit-scheduler for a minor of Kubernetes, such as 1.37,
and pushes it as REGISTRY/NAME:VERSION-k8sMINOR. The chart expects that tag.
With --archive it writes FILE instead, for "kind load image-archive".

It needs no container engine and no base image. It runs on Linux, and the image
has the architecture of this machine. It takes the credentials of "docker login"
or "podman login". Missing Debian packages are installed with apt-get.

Exit status: 0 done, 1 the build or the push failed, 2 wrong arguments,
3 something is missing and cannot be installed.
TEXT
}

if [[ "${1:-}" == -h || "${1:-}" == --help ]]; then
  usage
  exit 0
fi
archive=""
if [[ "${1:-}" == --archive ]]; then
  archive="${2:-}"
  if [[ -z "$archive" || -d "$archive" || ! -w "$(dirname -- "$archive")" ]]; then
    echo "error: --archive needs the name of a file in a folder that you can write to" >&2
    exit 2
  fi
  shift 2
fi
if (($# != 2)) || [[ "${1##*/}" == *[:@]* ]]; then
  echo "error: expected a repository without a tag, and a minor of Kubernetes; see --help" >&2
  exit 2
fi
minor="$2"
bash "$root/plugins/build.sh" --check "$minor"
version="$(sed -n 's/.*kVersion.*"\(.*\)".*/\1/p' "$root/src/lib/base/version.hpp")"
reference="$1:$version-k8s$minor"

work="$(mktemp -d)"
trap 'progress_stop; rm -rf "$work"' EXIT
logs="$root/build/logs/image"
certificates=/etc/ssl/certs/ca-certificates.crt
setup_packages "$logs/setup.log" "g++:${CXX:-c++}"
setup_go "$logs/setup.log"
run_logged "build the registry's client" "$logs/client.log" go build -C "$root/plugins/image" -o "$work/image" .
# The scheduler takes minutes to build, so a wrong name or a missing login must show before that.
action=(save "$archive")
if [[ -z "$archive" ]]; then
  action=(push)
  "$work/image" check "$reference"
fi
run_logged "build the scheduler for Kubernetes $minor" "$logs/scheduler.log" \
  bash "$root/plugins/build.sh" --static "$minor" "$work"
files=("$root/LICENSE=/usr/share/doc/tightfit/LICENSE" "$root/NOTICE=/usr/share/doc/tightfit/NOTICE")
# Only an extender or an API server with a public certificate needs these.
if [[ -r "$certificates" ]]; then files+=("$certificates=$certificates"); fi
"$work/image" "${action[@]}" "$reference" "$work/tightfit-scheduler" "${files[@]}"
