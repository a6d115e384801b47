# SPDX-License-Identifier: Apache-2.0
"""The scripts let clones in different folders share compiled objects."""
import os
import shutil
import subprocess

import pytest
from launcher import ROOT

PROJECT = """cmake_minimum_required(VERSION 3.25)
project(named CXX)
add_library(named named.cpp)
"""
BUILD = """source "$1/tests/support/setup.sh" && setup_compiler_cache "$PWD" &&
cmake -B build -DCMAKE_UNITY_BUILD=ON && ccache --zero-stats && cmake --build build && ccache --print-stats"""


@pytest.mark.skipif(not shutil.which("ccache"), reason="ccache is not installed")
def test_a_second_clone_compiles_no_file_that_names_itself(tmp_path):
    variables = {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "CCACHE_DIR": str(tmp_path / "cache")}
    for name, misses in ("first", 1), ("second clone", 0):
        clone = tmp_path / name
        clone.mkdir()
        (clone / "CMakeLists.txt").write_text(PROJECT)
        (clone / "named.cpp").write_text("const char* name() { return __FILE__; }\n")
        told = subprocess.check_output(["bash", "-c", BUILD, "bash", ROOT], cwd=clone, env=variables, text=True)
        assert f"cache_miss\t{misses}" in told.splitlines()
