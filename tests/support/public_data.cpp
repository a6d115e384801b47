// SPDX-License-Identifier: Apache-2.0
#include "support/public_data.hpp"

#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <stdexcept>

#include "support/recorded_decisions.hpp"

namespace tightfit::testing {
namespace {

std::filesystem::path public_folder() {
  const char* named = std::getenv("TIGHTFIT_DATA");
  return named == nullptr ? "" : named;
}

}  // namespace

bool has_public_data() { return !public_folder().empty(); }

std::string read_public_text(const std::string& name) {
  if (!has_public_data()) throw std::runtime_error(kNoPublicData);
  const std::string path = (public_folder() / name).string();
  for (const std::string& candidate : {path, path + ".gz"}) {
    if (std::filesystem::is_regular_file(candidate)) return read_unpacked(candidate);
  }
  throw std::runtime_error("TIGHTFIT_DATA lacks " + path +
                           "; docs/results.md says where to get the files");
}

std::vector<PublicRow> read_public_table(const std::string& name) {
  std::istringstream lines(read_public_text(name));
  std::vector<std::string> columns;
  std::vector<PublicRow> rows;
  for (std::string line; std::getline(lines, line);) {
    if (line.ends_with('\r')) line.pop_back();
    if (line.empty()) continue;
    std::istringstream cells(line);
    if (columns.empty()) {
      for (std::string column; std::getline(cells, column, ',');) columns.push_back(column);
      continue;
    }
    PublicRow& row = rows.emplace_back();
    for (const std::string& column : columns) std::getline(cells, row[column], ',');
  }
  return rows;
}

}  // namespace tightfit::testing
