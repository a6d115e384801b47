# SPDX-License-Identifier: Apache-2.0
cmake_minimum_required(VERSION 3.25)
project(mine C)

include(FetchContent)
FetchContent_Declare(tightfit GIT_REPOSITORY ${TIGHTFIT_URL} GIT_TAG main)
FetchContent_MakeAvailable(tightfit)

add_executable(mine ../consumer/consumer.c)
target_link_libraries(mine PRIVATE tightfit::tightfit)
