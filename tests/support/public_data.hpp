// SPDX-License-Identifier: Apache-2.0
// The public traces in the folder that TIGHTFIT_DATA names. See docs/results.md.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace tightfit::testing {

// The reason that a test gives to GTEST_SKIP if has_public_data() is false.
inline constexpr const char* kNoPublicData =
    "TIGHTFIT_DATA is not set; docs/results.md says where to get the files";

bool has_public_data();

// Reads the file `name` or `name`.gz. Throws if both are missing, so that a wrong folder fails the
// test and does not skip it.
std::string read_public_text(const std::string& name);

// The cells of a row, by the names of their columns.
using PublicRow = std::map<std::string, std::string>;

// Reads a CSV file that has a heading and no quotes. Throws as read_public_text() does.
std::vector<PublicRow> read_public_table(const std::string& name);

}  // namespace tightfit::testing
