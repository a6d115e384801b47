# SPDX-License-Identifier: Apache-2.0
# run.py builds this in its copy of the sources: one executable with all tests that use only
# src/lib/core and the names of resources.
cmake_minimum_required(VERSION 3.25)
project(tightfit_mutation LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_EXTENSIONS OFF)
find_package(GTest REQUIRED)
find_package(nlohmann_json 3.11 REQUIRED)

set(ROOT ${CMAKE_CURRENT_SOURCE_DIR}/../..)
set(TESTS ${ROOT}/tests)
# Tests register in the order of their files: the quick ones come first.
file(GLOB CORE ${ROOT}/src/lib/core/*.cpp)
file(GLOB UNIT ${TESTS}/unit/core/*_test.cpp)
add_executable(core_tests ${UNIT} ${TESTS}/golden/scorer_raw_test.cpp
  ${TESTS}/property/core_oracle_test.cpp ${TESTS}/property/score_laws_test.cpp
  ${TESTS}/support/golden.cpp ${TESTS}/support/oracle.cpp ${TESTS}/support/random.cpp
  ${TESTS}/support/repository.cpp ${CORE} ${ROOT}/src/lib/base/names.cpp ${ROOT}/src/lib/base/text.cpp)
target_include_directories(core_tests PRIVATE ${ROOT}/src/lib ${TESTS})
target_compile_definitions(core_tests PRIVATE TIGHTFIT_REPO="${ROOT}")
# A mutant that exceeds an array or int64 has failed, even if its result is right.
target_compile_options(core_tests PRIVATE -w -O0 -ffp-contract=off
  -fsanitize=address,undefined -fno-sanitize-recover=all)
target_link_options(core_tests PRIVATE -fsanitize=address,undefined)
target_precompile_headers(core_tests PRIVATE <gtest/gtest.h> <nlohmann/json.hpp>)
target_link_libraries(core_tests PRIVATE GTest::gtest_main nlohmann_json::nlohmann_json)
