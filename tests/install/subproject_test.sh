#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds a project in C that takes the library by FetchContent. Its build type must stay its own, and it
# must need none of the command line's packages.
set -euo pipefail

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
work="$root/build/subproject"
rm -rf "$work"
mkdir -p "$work/origin"
cd "$work"

# A repository of its own, so that changes are tested before they are committed.
cp -R "$root"/{CMakeLists.txt,include,src} origin
git -C origin init --quiet --initial-branch=main
git -C origin add .
git -C origin -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit --quiet -m sources

cmake -S "$root/tests/install/subproject" -B parent -DTIGHTFIT_URL="file://$work/origin" \
  -DCMAKE_EXPORT_COMPILE_COMMANDS=ON
if grep -E '^(CMAKE_BUILD_TYPE:STRING=.|BUILD_SHARED_LIBS|CLI11_|simdjson_|ZLIB_|GTest_|TIGHTFIT_(SPDLOG|FMT))' \
  parent/CMakeCache.txt; then
  echo "error: the subproject has put the above into its parent's cache" >&2
  exit 1
fi
command="$(grep '"command".*consumer\.c' parent/compile_commands.json)"
if [[ "$command" =~ NDEBUG|-Wconversion ]]; then
  echo "error: the parent is compiled with our flags: $command" >&2
  exit 1
fi
cmake --build parent --parallel "${TIGHTFIT_JOBS:-2}"
parent/mine
echo "the subproject works"
