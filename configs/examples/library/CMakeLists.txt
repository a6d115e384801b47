# SPDX-License-Identifier: Apache-2.0
cmake_minimum_required(VERSION 3.25)
project(score_two_nodes CXX)

if(TIGHTFIT_URL)
  include(FetchContent)
  FetchContent_Declare(tightfit GIT_REPOSITORY ${TIGHTFIT_URL} GIT_TAG main)
  FetchContent_MakeAvailable(tightfit)
else()
  find_package(tightfit 0.3 REQUIRED)
endif()

add_executable(score_two_nodes score_two_nodes.cpp)
target_link_libraries(score_two_nodes PRIVATE tightfit::tightfit)
