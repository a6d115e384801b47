# SPDX-License-Identifier: Apache-2.0
# A ctest entry per file of cases.
find_package(Python3 COMPONENTS Interpreter REQUIRED)
file(GLOB CASES CONFIGURE_DEPENDS cases/*.case)
foreach(case ${CASES})
  cmake_path(GET case STEM name)
  add_test(NAME cli.${name} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/run_cases.py
    ${PROJECT_BINARY_DIR}/bin ${case})
  set_tests_properties(cli.${name} PROPERTIES TIMEOUT 300)
endforeach()

# The completions, each in its real shell.
foreach(shell bash zsh fish)
  add_test(NAME cli.completion.${shell} COMMAND ${Python3_EXECUTABLE}
    ${CMAKE_CURRENT_SOURCE_DIR}/completion_test.py ${PROJECT_BINARY_DIR}/bin ${shell})
  set_tests_properties(cli.completion.${shell} PROPERTIES TIMEOUT 300)
endforeach()

add_test(NAME cli.install COMMAND ${PROJECT_SOURCE_DIR}/tests/install/cli_test.sh
  ${PROJECT_BINARY_DIR})
set_tests_properties(cli.install PROPERTIES TIMEOUT 300)

# Every other NAME_test.py takes the folder of the executables.
file(GLOB SCRIPTS CONFIGURE_DEPENDS *_test.py)
list(FILTER SCRIPTS EXCLUDE REGEX "/completion_test.py$")
foreach(script ${SCRIPTS})
  cmake_path(GET script STEM name)
  string(REGEX REPLACE "_test$" "" name ${name})
  add_test(NAME cli.${name} COMMAND ${Python3_EXECUTABLE} ${script} ${PROJECT_BINARY_DIR}/bin)
  set_tests_properties(cli.${name} PROPERTIES TIMEOUT 900)
endforeach()
if(TIGHTFIT_SANITIZE)
  # It replaces malloc, and a sanitizer has an allocator of its own.
  set_tests_properties(cli.memory PROPERTIES DISABLED ON)
  # They make many forecasts, which the sanitizers slow down many times.
  set_tests_properties(cli.suggest cli.karpenter cli.one_story PROPERTIES TIMEOUT 3600)
endif()
