# SPDX-License-Identifier: Apache-2.0
cmake_minimum_required(VERSION 3.25)
include(src/lib/cmake/TightfitVersion.cmake)
project(tightfit VERSION ${TIGHTFIT_VERSION} DESCRIPTION "kube-scheduler's NodeResourcesFit scoring" LANGUAGES C CXX)

# The cache is shared with a parent project, whose choices these are.
if(PROJECT_IS_TOP_LEVEL)
  option(BUILD_SHARED_LIBS "Build libtightfit.so instead of libtightfit.a" OFF)
  if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
  endif()
endif()
option(TIGHTFIT_CLI "Build the command line (not with a shared library)" OFF)
option(TIGHTFIT_INSTALL "Install the library, its headers and its packages" ${PROJECT_IS_TOP_LEVEL})
option(TIGHTFIT_HPA "Install the library of hpa.h as well" OFF)
option(TIGHTFIT_TESTS "Build the tests" OFF)
option(TIGHTFIT_FUZZ "Build the libFuzzer targets (clang)" OFF)
option(TIGHTFIT_BENCH "Build the benchmarks" OFF)
option(TIGHTFIT_WERROR "Treat warnings as errors" OFF)
option(TIGHTFIT_CHECKED "Turn on our assertions and those of the standard library, and with GCC 12 also -Werror" OFF)
set(TIGHTFIT_SIMDJSON "" CACHE FILEPATH "simdjson.cpp; links the command line statically, and needs no libsimdjson")
option(TIGHTFIT_STATIC_RUNTIME "With TIGHTFIT_SIMDJSON, link the C and C++ runtimes statically too" ON)
set(TIGHTFIT_TEST_OPTIONS "" CACHE STRING "Compiler options for the sources of tests alone")
set(TIGHTFIT_SANITIZE "" CACHE STRING "Value for -fsanitize=")

include(src/lib/cmake/TightfitFlags.cmake)
# The library's headers are named from src/lib, so that the folder can be taken alone.
set(TIGHTFIT_INCLUDE_ROOTS ${PROJECT_SOURCE_DIR}/src ${PROJECT_SOURCE_DIR}/src/lib)

if(TIGHTFIT_SANITIZE MATCHES "address" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_link_options(-static-libasan)  # a fifth faster than the shared one
endif()

add_subdirectory(src)

if(TIGHTFIT_TESTS OR TIGHTFIT_FUZZ)
  enable_testing()
  add_subdirectory(tests)
endif()

if(NOT BUILD_SHARED_LIBS AND (PROJECT_IS_TOP_LEVEL OR TIGHTFIT_BENCH))
  add_subdirectory(tests/differential)
  add_subdirectory(bench)
endif()
