# SPDX-License-Identifier: Apache-2.0
# Answers the quantities of plugins/test/differential, which expects it beside the library.
add_executable(quantity_reader EXCLUDE_FROM_ALL quantity_reader.cpp)
target_link_libraries(quantity_reader PRIVATE tightfit)
tightfit_flags(quantity_reader)
target_include_directories(quantity_reader PRIVATE ${TIGHTFIT_INCLUDE_ROOTS}
  ${PROJECT_SOURCE_DIR}/tests)
set_target_properties(quantity_reader PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

# Reads YAML with yaml-cpp and libyaml, for the numbers in docs/adr/0001-libraries.md. Nothing else
# needs libyaml-cpp-dev.
find_package(yaml-cpp QUIET)
if(yaml-cpp_FOUND AND NOT BUILD_SHARED_LIBS)
  find_package(nlohmann_json 3.11 REQUIRED)
  add_executable(yaml_reader EXCLUDE_FROM_ALL yaml_reader.cpp)
  tightfit_flags(yaml_reader)
  target_include_directories(yaml_reader PRIVATE ${TIGHTFIT_INCLUDE_ROOTS} ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(yaml_reader PRIVATE tightfit yaml-cpp nlohmann_json::nlohmann_json)
  set_target_properties(yaml_reader PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endif()

# Decides pods for plugins/test/differential/decisions, which opens it by its path.
if(TARGET tightfit_schedule AND TARGET tightfit_input)
  find_package(nlohmann_json 3.11 REQUIRED)
  add_library(decisions SHARED EXCLUDE_FROM_ALL decisions.cpp)
  tightfit_flags(decisions)
  target_include_directories(decisions PRIVATE ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(decisions PRIVATE tightfit_input tightfit_schedule nlohmann_json::nlohmann_json)
  target_link_options(decisions PRIVATE -Wl,--exclude-libs,ALL)
  set_target_properties(decisions PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endif()

# Evaluates selectors and allocates devices for plugins/test/differential/devices.
if(TARGET tightfit_schedule AND TARGET tightfit_input)
  add_executable(device_answers EXCLUDE_FROM_ALL device_answers.cpp)
  tightfit_flags(device_answers)
  target_include_directories(device_answers PRIVATE ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(device_answers PRIVATE tightfit_input tightfit_schedule nlohmann_json::nlohmann_json)
  set_target_properties(device_answers PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endif()
