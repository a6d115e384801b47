# SPDX-License-Identifier: Apache-2.0
# run.py builds this in its copy of the sources: one executable with the unit tests of src/lib/core.
cmake_minimum_required(VERSION 3.25)
project(tightfit_mutation LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_EXTENSIONS OFF)
find_package(GTest REQUIRED)

set(ROOT ${CMAKE_CURRENT_SOURCE_DIR}/../..)
set(TESTS ${ROOT}/tests)
include_directories(${ROOT}/src/lib ${TESTS})
add_compile_definitions(TIGHTFIT_ASSERTIONS)
add_compile_options(-w -O0 -ffp-contract=off)

# Most mutants of constants end here, before anything else is compiled.
add_library(constants OBJECT ${TESTS}/unit/core/constants_test.cpp)
target_precompile_headers(constants PRIVATE <algorithm> <span> <string> <vector> chosen.hpp rounding.hpp)

file(GLOB CORE ${ROOT}/src/lib/core/*.cpp)
file(GLOB UNIT ${TESTS}/unit/core/*_test.cpp)
add_executable(core_tests ${CORE} ${UNIT} ${ROOT}/src/lib/base/names.cpp ${ROOT}/src/lib/base/text.cpp)
add_dependencies(core_tests constants)
set_target_properties(core_tests PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
set_source_files_properties(${UNIT} PROPERTIES UNITY_GROUP tests)
# A mutant that exceeds an array or int64 has failed, even if its result is right.
target_compile_options(core_tests PRIVATE -fsanitize=address,undefined -fno-sanitize=null,alignment,vptr
  -fno-sanitize-recover=all -D_GLIBCXX_ASSERTIONS)
target_link_options(core_tests PRIVATE -fsanitize=address,undefined)
target_precompile_headers(core_tests PRIVATE <gtest/gtest.h> <random> <span> chosen.hpp rounding.hpp)
target_link_libraries(core_tests PRIVATE GTest::gtest_main)
