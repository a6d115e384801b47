# SPDX-License-Identifier: Apache-2.0
file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/../base/version.hpp VERSION_LINE REGEX "kVersion")
string(REGEX MATCH "[0-9.]+[0-9]" TIGHTFIT_VERSION "${VERSION_LINE}")
