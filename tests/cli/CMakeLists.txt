# SPDX-License-Identifier: Apache-2.0
tightfit_add_test(cli.install quick tightfit_cli ${PROJECT_SOURCE_DIR}/tests/install/cli_test.sh ${PROJECT_BINARY_DIR})
set_tests_properties(cli.install PROPERTIES TIMEOUT 300)

set(timeout 900)
if(TIGHTFIT_SANITIZE)
  set(timeout 3600)  # The sanitizers slow forecasts down many times.
endif()

# CTest runs pytest once for each file, so that files run side by side. A file's marks are its label.
file(GLOB SCRIPTS CONFIGURE_DEPENDS *_test.py)
foreach(script ${SCRIPTS})
  cmake_path(GET script STEM name)
  string(REGEX REPLACE "_test$" "" name ${name})
  file(STRINGS ${script} marks REGEX "^pytestmark = ")
  string(REGEX MATCHALL "long|huge|threads" words "${marks}")
  if(NOT "long" IN_LIST words)
    list(PREPEND words quick)
  endif()
  list(JOIN words - label)
  tightfit_add_test(cli.${name} ${label} tightfit_cli pytest -q -p no:cacheprovider ${script})
  set_tests_properties(cli.${name} PROPERTIES TIMEOUT ${timeout} ENVIRONMENT TIGHTFIT_BUILD=${PROJECT_BINARY_DIR})
endforeach()
if(TIGHTFIT_SANITIZE)
  # It replaces malloc, and a sanitizer has an allocator of its own.
  set_tests_properties(cli.memory PROPERTIES DISABLED ON)
endif()
