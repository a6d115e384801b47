#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds the libraries and the command line with clang 19 and libc++, and runs the command line's cases.
# Without unity builds and precompiled headers, which hide missing includes.
set -euo pipefail

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
# shellcheck source=tests/support/setup.sh
source "$root/tests/support/setup.sh"
cd "$root"

# Debian's simdjson and GoogleTest are built for libstdc++.
setup_simdjson_source "$root/build/libcxx"
# A case plants a fault with LD_PRELOAD, which a static program ignores.
cmake -S . -B build/libcxx -DCMAKE_C_COMPILER=clang-19 -DCMAKE_CXX_COMPILER=clang++-19 \
  -DCMAKE_CXX_FLAGS=-stdlib=libc++ -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG=-O0 \
  -DCMAKE_UNITY_BUILD=OFF -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON -DTIGHTFIT_STATIC_RUNTIME=OFF \
  -DTIGHTFIT_CLI=ON -DTIGHTFIT_HPA=ON -DTIGHTFIT_SIMDJSON="$root/build/libcxx/simdjson.cpp"
# With -k, one build shows all errors.
MAKEFLAGS=-k cmake --build build/libcxx --parallel "$(setup_jobs)"
TIGHTFIT_BUILD=build/libcxx pytest tests/cli/cases_test.py
