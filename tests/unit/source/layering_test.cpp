// SPDX-License-Identifier: Apache-2.0
// Includes in src/ must only point down, and third-party headers may be included only in some
// places.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "support/repository.hpp"

namespace {

namespace fs = std::filesystem;

// The layers from the bottom up. A folder (without its subfolders) may include itself and
// everything in lower layers. `beside` names folders of the same layer that it may include.
struct Folder {
  int layer;
  std::set<std::string> beside;
};
const std::map<std::string, Folder> kFolders = {
    {"base", {0, {}}},
    {"core", {1, {}}},
    {"threads", {1, {}}},
    {"table", {2, {}}},
    {"kernels", {2, {"table"}}},
    {"schedule", {2, {}}},
    {"schedule/devices", {2, {"schedule"}}},
    {"schedule/state", {2, {"schedule", "schedule/devices", "table"}}},
    {"schedule/plugins", {2, {"schedule", "schedule/devices", "schedule/state"}}},
    {"schedule/cycle", {2, {"schedule", "schedule/state", "schedule/plugins", "table", "kernels"}}},
    {"schedule/run", {2, {"schedule", "schedule/state", "schedule/plugins", "schedule/cycle"}}},
    {"document", {4, {}}},
    {"config", {5, {"kube"}}},
    {"kube", {5, {}}},
    {"hpa", {6, {}}},
    {"hpa/input", {6, {"hpa"}}},
    {"hpa/lint", {6, {"hpa", "hpa/input"}}},
    {"hpa/replay", {6, {"hpa", "hpa/input"}}},
    {"lint", {7, {}}},
    {"explain", {7, {}}},
    {"simulate", {7, {"explain"}}},
    {"simulate/loop", {7, {"explain", "simulate"}}},
    {"simulate/forecast", {7, {"explain", "simulate", "simulate/loop"}}},
    {"report", {8, {}}},
    {"report/forecast", {8, {"report"}}},
    {"capi", {9, {}}},
    {"capi/cycle", {9, {"capi"}}},
    {"capi/desk", {9, {"capi"}}},
    {"cli", {9, {}}},
};
// The base depends on nothing.
const std::set<std::string> kSelfContained = {"base"};

// Where a third-party header may be included: folders, or single files.
const std::vector<std::pair<std::regex, std::vector<std::string>>> kThirdParty = {
    {std::regex("yaml[.]h"), {"document/", "config/", "kube/", "report/"}},
    {std::regex("nlohmann/.*"),
     {"document/", "config/", "kube/", "hpa/", "lint/", "explain/", "simulate/", "report/",
      "cli/"}},
    {std::regex("fmt/.*"), {"kube/", "hpa/", "lint/", "explain/", "simulate/", "report/", "cli/"}},
    {std::regex("(simdjson|zlib)[.]h"), {"kube/"}},
    {std::regex("spdlog/.*"), {"cli/log.cpp"}},
    {std::regex("CLI/.*"), {"cli/"}},
};

struct Include {
  std::string from;  // path below src/
  int line;
  std::string target;
  bool quoted;
};

std::vector<Include> includes_below(const fs::path& root) {
  static const std::regex kInclude(R"(^\s*#\s*include\s*([<"])([^>"]+)[>"].*)");
  std::vector<Include> includes;
  for (const auto& entry : fs::recursive_directory_iterator(root)) {
    const std::string extension = entry.path().extension();
    if (extension != ".hpp" && extension != ".cpp" && extension != ".h") continue;
    std::ifstream file(entry.path());
    int line = 0;
    for (std::string text; std::getline(file, text);) {
      ++line;
      std::smatch match;
      if (!std::regex_match(text, match, kInclude)) continue;
      includes.push_back({fs::relative(entry.path(), root), line, match[2], match[1] == "\""});
    }
  }
  return includes;
}

std::string folder_of(const std::string& path) { return path.substr(0, path.rfind('/')); }

// What is wrong with the include, or "".
std::string finding(const Include& include) {
  const std::string& target = include.target;
  for (const auto& [header, places] : kThirdParty) {
    if (!std::regex_match(target, header)) continue;
    for (const std::string& place : places) {
      if (include.from.rfind(place, 0) == 0) return "";
    }
    return "a third-party header has no place here";
  }
  if (target.find('/') == std::string::npos) {
    return include.quoted ? "project headers are included by their path below src/" : "";
  }
  const std::string to = folder_of(target);
  if (to == "sys" || to == "tightfit") return "";
  const auto source = kFolders.find(folder_of(include.from));
  const auto destination = kFolders.find(to);
  if (source == kFolders.end()) return "the folder belongs to no layer";
  if (destination == kFolders.end()) return "the included folder belongs to no layer";
  if (source->first == destination->first) return "";
  if (kSelfContained.count(source->first) != 0) return "this folder includes none of its peers";
  if (destination->second.layer < source->second.layer) return "";
  if (source->second.beside.count(to) != 0) return "";
  return "the arrow points up or sideways";
}

TEST(Layering, IncludesPointDown) {
  const auto includes = includes_below(tightfit::testing::repository() / "src");
  EXPECT_GT(includes.size(), 100u);
  for (const Include& include : includes) {
    const std::string wrong = finding(include);
    EXPECT_EQ(wrong, "") << "src/" << include.from << ":" << include.line << ": includes "
                         << include.target << ": " << wrong;
  }
}

// printf takes the decimal point from the locale: base/text.hpp does not.
TEST(Sources, PrintNoFractionsByLocale) {
  static const std::regex kFraction(R"re("[^"]*%[-+ #0-9.*]*[aefgAEFG][^"]*")re");
  const fs::path root = tightfit::testing::repository() / "src";
  for (const auto& entry : fs::recursive_directory_iterator(root)) {
    std::ifstream file(entry.path());
    int number = 0;
    for (std::string line; entry.is_regular_file() && std::getline(file, line);) {
      ++number;
      const bool prints = line.find("printf") != std::string::npos;
      EXPECT_FALSE(prints && std::regex_search(line, kFraction))
          << fs::relative(entry.path(), root).string() << ":" << number;
    }
  }
}

bool is_standard(const std::string& header) {
  static const std::regex kStandard("[a-z_]+|(stdbool|stddef|stdint|limits|float)[.]h");
  return std::regex_match(header, kStandard);
}

// The C header needs the standard library alone; the C++ ones may show our own types.
TEST(Layering, PublicHeadersIncludeNoThirdParty) {
  const auto includes = includes_below(tightfit::testing::repository() / "include");
  EXPECT_FALSE(includes.empty());
  for (const Include& include : includes) {
    const bool is_c = fs::path(include.from).extension() == ".h";
    const bool standard = is_standard(include.target) || include.target == "tightfit.h";
    const bool own = kFolders.count(folder_of(include.target)) != 0;
    EXPECT_TRUE(standard || (own && !is_c))
        << "include/" << include.from << ":" << include.line << ": includes " << include.target;
  }
}

TEST(Layering, TheRulesSeeAWrongInclude) {
  EXPECT_FALSE(is_standard("yaml.h"));
  EXPECT_NE(finding({"schedule/x.hpp", 1, "fmt/format.h", false}), "");
  EXPECT_NE(finding({"core/x.hpp", 1, "document/document.hpp", true}), "");
  EXPECT_NE(finding({"base/x.hpp", 1, "core/policy.hpp", true}), "");
  EXPECT_NE(finding({"table/x.hpp", 1, "kernels/kernel.hpp", true}), "");
  EXPECT_NE(finding({"kube/x.hpp", 1, "config/profile_reader.hpp", true}), "");
  EXPECT_NE(finding({"hpa/x.cpp", 1, "hpa/input/series.hpp", true}), "");
  EXPECT_NE(finding({"hpa/input/x.cpp", 1, "hpa/replay/replay.hpp", true}), "");
  EXPECT_NE(finding({"core/x.hpp", 1, "nlohmann/json.hpp", false}), "");
  EXPECT_NE(finding({"base/text.cpp", 1, "spdlog/spdlog.h", false}), "");
  EXPECT_NE(finding({"core/x.hpp", 1, "policy.hpp", true}), "");
  EXPECT_NE(finding({"other/x.hpp", 1, "core/policy.hpp", true}), "");
  EXPECT_EQ(finding({"kernels/x.hpp", 1, "table/node_table.hpp", true}), "");
  EXPECT_EQ(finding({"hpa/replay/x.hpp", 1, "hpa/input/series.hpp", true}), "");
  EXPECT_EQ(finding({"cli/log.cpp", 1, "spdlog/spdlog.h", false}), "");
  EXPECT_EQ(finding({"core/x.hpp", 1, "vector", false}), "");
}

}  // namespace
