#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
set -euo pipefail

usage() {
  cat <<'TEXT'
usage: bash configs/release/publish.sh TAG REGISTRY/OWNER FILES IMAGES [FLAG...]

Publishes a release. TAG must be v and the version of these sources.

  IMAGES  has MINOR-amd64.tar and MINOR-arm64.tar of "plugins/image.sh --archive".
          Each pair becomes REGISTRY/OWNER/tightfit-scheduler:VERSION-k8sMINOR.
  FILES   is the folder of make.sh. Its files go to the repository's release TAG.
  FLAG    goes to "helm push". The chart takes the published image by default,
          and becomes oci://REGISTRY/OWNER/charts/tightfit-scheduler.

It needs go, helm and gh, and the credentials of "docker login" and of gh.

Exit status: 0 published, 1 something is missing or has failed, 2 wrong arguments.
TEXT
}

stop() {
  echo "error: $1" >&2
  exit "${2:-1}"
}

if [[ "${1:-}" == -h || "${1:-}" == --help ]]; then
  usage
  exit 0
fi
(($# >= 4)) || stop "expected a tag, a registry and two folders; see --help" 2
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
version="$(sed -n 's/.*kVersion.*"\(.*\)".*/\1/p' "$root/src/lib/base/version.hpp")"
# An owner on GitHub may have capitals, but a repository in a registry may not.
tag="$1" registry="${2,,}" files="$3" images="$4"
shift 4
[[ "$tag" == "v$version" ]] || stop "the tag is $tag, but the sources have the version $version" 2
(cd "$files" && sha256sum --check --quiet SHA256SUMS) || stop "$files does not have the files of make.sh"
for archive in "$images"/*-*.tar; do
  for architecture in amd64 arm64; do
    [[ -r "${archive%-*}-$architecture.tar" ]] || stop "${archive%-*}-$architecture.tar is missing"
  done
done
hash go helm gh

work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
go build -C "$root/plugins/image" -o "$work/image" .
tar -C "$work" -xzf "$files/tightfit-scheduler-$version.tgz"
sed -i "s|^  repository: tightfit-scheduler$|  repository: $registry/tightfit-scheduler|" "$work/tightfit-scheduler/values.yaml"
helm package "$work/tightfit-scheduler" --destination "$work" >/dev/null

# Each part comes after those that it names, so a failure publishes nothing that cannot be used.
for archive in "$images"/*-amd64.tar; do
  minor="$(basename "$archive" -amd64.tar)"
  "$work/image" join "$registry/tightfit-scheduler:$version-k8s$minor" "$images/$minor"-{amd64,arm64}.tar
done
helm push "$work/tightfit-scheduler-$version.tgz" "oci://$registry/charts" "$@"
# A release has no folders, so the Go module's proxy stays out of it and of its checksums.
grep -v / "$files/SHA256SUMS" >"$work/SHA256SUMS"
mapfile -t assets < <(find "$files" -maxdepth 1 -type f ! -name SHA256SUMS | sort)
gh release create "$tag" --verify-tag --title "tightfit $version" \
  --notes "CHANGELOG.md says what is new. The chart is oci://$registry/charts/tightfit-scheduler." "${assets[@]}" "$work/SHA256SUMS"
