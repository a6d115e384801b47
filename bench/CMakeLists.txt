# SPDX-License-Identifier: Apache-2.0
function(tightfit_bench name)
  add_executable(${name} ${ARGN} scenario.cpp)
  tightfit_flags(${name})
  # Not this folder: a file "compare" on the include path would replace <compare>.
  target_include_directories(${name} PRIVATE ${TIGHTFIT_INCLUDE_ROOTS})
endfunction()

# For instructions.py. Needs only the library.
tightfit_bench(instructions instructions.cpp)
target_link_libraries(instructions PRIVATE tightfit)
set_target_properties(instructions PROPERTIES EXCLUDE_FROM_ALL ON)

# For policies.py and tests/cli/situations_test.py.
add_executable(packing_replay EXCLUDE_FROM_ALL packing/replay.cpp)
add_executable(rack_replay EXCLUDE_FROM_ALL packing/rack_replay.cpp)
add_dependencies(packing_replay rack_replay)
foreach(replay packing_replay rack_replay)
  tightfit_flags(${replay})
  target_link_libraries(${replay} PRIVATE tightfit_schedule)
  set_target_properties(${replay} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endforeach()

if(TIGHTFIT_BENCH)
  find_package(benchmark REQUIRED)
  tightfit_bench(kernel_bench kernel_bench.cpp floor.cpp)
  target_link_libraries(kernel_bench PRIVATE tightfit benchmark::benchmark)
  tightfit_bench(table_bench table_bench.cpp)
  target_link_libraries(table_bench PRIVATE tightfit benchmark::benchmark)
  # The public header and the library's inside have classes of the same names, so no scenario.cpp.
  add_executable(header_bench header_bench.cpp)
  tightfit_flags(header_bench)
  target_link_libraries(header_bench PRIVATE tightfit benchmark::benchmark)
  tightfit_bench(placement_bench placement_bench.cpp)
  target_link_libraries(placement_bench PRIVATE tightfit_desk benchmark::benchmark)
  find_package(simdjson REQUIRED)
  tightfit_bench(reading_bench reading_bench.cpp)
  target_link_libraries(reading_bench PRIVATE tightfit_desk simdjson::simdjson)
endif()
if(TARGET quick_tests AND TIGHTFIT_CLI)
  add_dependencies(quick_tests packing_replay)
  set_target_properties(packing_replay PROPERTIES EXCLUDE_FROM_ALL OFF)
endif()
