# SPDX-License-Identifier: Apache-2.0
# Flags of our own targets: correctness first (no contraction, no fast-math), then warnings.
include_guard(GLOBAL)
include(CheckCXXCompilerFlag)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_C_STANDARD 99)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)

function(tightfit_flags target)
  tightfit_unity(${target})
  # In a unity build a file's own constants look like shadowed globals of its neighbours.
  # With GCC, all builds warn alike, so that the preset dev accepts what the merge checks accept.
  set(shadow -Wshadow)
  if(CMAKE_UNITY_BUILD OR CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set(shadow $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local>)
  endif()
  target_compile_options(${target} PRIVATE -Wall -Wextra -Wpedantic ${shadow} -Wconversion
    -Wno-sign-conversion $<$<COMPILE_LANGUAGE:CXX>:-Wnon-virtual-dtor>
    -ffp-contract=off -fno-fast-math -fstack-protector-strong)
  # The C ABI catches std::bad_alloc, also in a parent project with -fno-exceptions.
  if(NOT PROJECT_IS_TOP_LEVEL)
    target_compile_options(${target} PRIVATE -fexceptions)
  endif()
  # GCC 12's optimizer finds impossible sizes and uninitialized strings in the standard library's
  # inlined code. A parent project can do nothing about that.
  if(NOT PROJECT_IS_TOP_LEVEL)
    target_compile_options(${target} PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-Wno-array-bounds;-Wno-stringop-overflow>"
      "$<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overread;-Wno-maybe-uninitialized>")
  endif()
  # A parent project without a build type still gets a fast scorer.
  target_compile_options(${target} PRIVATE $<$<CONFIG:>:-O2>)
  # With -Og and with sanitizers GCC gives false warnings about uninitialized std::optional payloads.
  target_compile_options(${target} PRIVATE
    $<$<AND:$<CONFIG:Debug>,$<COMPILE_LANG_AND_ID:CXX,GNU>>:-Wno-maybe-uninitialized>)
  # GCC collects no garbage below 2 GB, which takes a tenth of the time of large files.
  target_compile_options(${target} PRIVATE
    $<$<COMPILE_LANG_AND_ID:CXX,GNU>:--param=ggc-min-heapsize=2000000>)
  # The merge checks use GCC 12. A new warning of a later compiler must not stop a user's demo or tests.
  if(TIGHTFIT_WERROR OR (TIGHTFIT_CHECKED AND "${CMAKE_CXX_COMPILER_ID}${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^GNU12"))
    target_compile_options(${target} PRIVATE -Werror)
  endif()
  if(TIGHTFIT_SANITIZE)
    target_compile_options(${target} PRIVATE -fsanitize=${TIGHTFIT_SANITIZE}
      -fno-sanitize-recover=all -fno-omit-frame-pointer)
    # These checks of each pointer take a third of a build, and only the targets with entry
    # points of a C ABI get raw memory. Elsewhere, also in tightfit_hpa_inside, the address sanitizer
    # notices most of what they find.
    if(TIGHTFIT_SANITIZE MATCHES "undefined" AND NOT target MATCHES "^tightfit(_hpa|_schedule)?$")
      target_compile_options(${target} PRIVATE -fno-sanitize=null,alignment,vptr,object-size)
    endif()
    target_link_options(${target} PRIVATE -fsanitize=${TIGHTFIT_SANITIZE})
  else()
    # Debian's compiler may define it already, with another level.
    target_compile_options(${target} PRIVATE
      $<$<NOT:$<CONFIG:Debug>>:-U_FORTIFY_SOURCE> $<$<NOT:$<CONFIG:Debug>>:-D_FORTIFY_SOURCE=2>)
  endif()
  if(TIGHTFIT_SANITIZE OR TIGHTFIT_CHECKED)
    target_compile_definitions(${target} PRIVATE _GLIBCXX_ASSERTIONS)
  else()
    target_compile_definitions(${target} PRIVATE $<$<CONFIG:Debug>:_GLIBCXX_ASSERTIONS>)
  endif()
endfunction()

# Parses the standard library's common headers once for the whole target.
function(tightfit_precompile target)
  target_precompile_headers(${target} PRIVATE <algorithm> <array> <charconv> <cmath> <cstdint>
    <functional> <limits> <map> <memory> <optional> <set> <span> <string> <string_view> <tuple>
    <utility> <variant> <vector>)
endfunction()

# For what runs once for an answer: half the size, compiled in two thirds of the time.
function(tightfit_small target)
  target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-Os>)
endfunction()

# With CMAKE_UNITY_BUILD a folder's files are compiled as one, which takes a third of the time. So
# names in a folder's anonymous namespaces must differ.
function(tightfit_unity target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  get_target_property(sources ${target} SOURCES)
  foreach(source ${sources})
    cmake_path(GET source PARENT_PATH folder)
    # The group's name reaches the objects, which must not depend on where the sources lie.
    cmake_path(ABSOLUTE_PATH folder)
    cmake_path(RELATIVE_PATH folder BASE_DIRECTORY "${PROJECT_SOURCE_DIR}")
    string(MAKE_C_IDENTIFIER "${folder}" group)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP "${group}")
  endforeach()
endfunction()

# tightfit_unit(NAME FOLDER...), after tightfit_flags: compiles these folders of one target as one
# unit. Each unit instantiates the same containers again, which takes several seconds. But a unit
# should need no more than 2 GB to compile, and a program links all of a unit or nothing of it.
function(tightfit_unit name)
  list(TRANSFORM ARGN APPEND /*.cpp OUTPUT_VARIABLE patterns)
  file(GLOB sources ${patterns})
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${name})
endfunction()
