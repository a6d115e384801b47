// SPDX-License-Identifier: Apache-2.0
// Includes in src/ must only point down, and third-party headers may be included only in some
// places.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "support/repository.hpp"

namespace {

namespace fs = std::filesystem;

// The layers of src/ from the bottom up. A folder (without its subfolders) may include itself and
// the folders of lower layers. All of lib/ comes first, so it includes nothing outside itself.
const std::vector<std::set<std::string>> kLayers = {
    {"lib/base"},
    {"lib/core"},
    {"lib/table", "lib/document"},
    {"lib/api"},
    {"lib/kernels", "lib/config", "lib/manifest"},
    {"lib/rules", "lib/choice"},
    {"lib/capi"},
    {"schedule", "threads"},
    {"schedule/devices"},
    {"schedule/state"},
    {"schedule/plugins"},
    {"schedule/cycle"},
    {"schedule/run", "schedule/capi"},
    {"kube/objects"},
    {"kube/devices", "kube/schema"},
    {"kube/redact"},
    {"kube/source"},
    {"hpa", "prices", "lint"},
    {"cluster"},
    {"hpa/input", "hpa/capi", "explain"},
    {"hpa/lint", "hpa/replay", "explain/compat", "disruption/autoscaler"},
    {"disruption/drain"},
    {"simulate/history"},
    {"simulate"},
    {"simulate/loop"},
    {"simulate/forecast"},
    {"simulate/suggest"},
    {"report/render"},
    {"report"},
    {"report/forecast", "report/suggest"},
    {"cli"},
};

std::optional<std::size_t> layer_of(const std::string& folder) {
  for (std::size_t layer = 0; layer < kLayers.size(); ++layer) {
    if (kLayers[layer].contains(folder)) return layer;
  }
  return std::nullopt;
}

// Where a header that is not of the C++ standard may be included: folders, or single files.
const std::vector<std::pair<std::regex, std::vector<std::string>>> kThirdParty = {
    {std::regex("yaml[.]h"), {"lib/document/", "report/render/"}},
    {std::regex("nlohmann/.*"),
     {"lib/document/", "kube/", "lint/", "simulate/suggest/", "report/", "cli/"}},
    {std::regex("fmt/.*"),
     {"kube/", "hpa/", "lint/", "cluster/", "prices/", "explain/", "disruption/", "simulate/",
      "report/", "cli/"}},
    {std::regex("(simdjson|zlib)[.]h"), {"kube/source/"}},
    {std::regex("spdlog/.*"), {"cli/log.cpp"}},
    {std::regex("CLI/.*"), {"cli/"}},
    {std::regex("(arm_neon|immintrin)[.]h"), {"lib/kernels/"}},
    {std::regex("xlocale[.]h"), {"lib/document/"}},
    {std::regex("(fcntl|poll|unistd|sys/[a-z]+)[.]h"), {"kube/source/", "cli/"}},
};

bool is_standard(const std::string& header) {
  static const std::regex kStandard("[a-z_]+|(stdbool|stddef|stdint|limits|float)[.]h");
  return std::regex_match(header, kStandard);
}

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
  if (!include.quoted) return is_standard(target) ? "" : "the header is not listed";
  if (target.find('/') == std::string::npos)
    return "project headers are included with their folder";
  std::string to = folder_of(target);
  if (to == "tightfit") return "";
  if (layer_of("lib/" + to)) to = "lib/" + to;  // src/lib is an include root
  const std::string from = folder_of(include.from);
  const auto source = layer_of(from);
  const auto destination = layer_of(to);
  if (!source) return "the folder belongs to no layer";
  if (!destination) return "the included folder belongs to no layer";
  return from == to || *destination < *source ? "" : "the arrow points up or sideways";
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

// Whoever can run a forecast could also decide the verdict while wording it.
TEST(Layering, TheWordsOfSuggestReachNoForecast) {
  const auto includes = includes_below(tightfit::testing::repository() / "src");
  std::set<std::string> reached;
  for (bool has_grown = true; has_grown;) {
    has_grown = false;
    for (const Include& each : includes) {
      if (folder_of(each.from) != "report/suggest" && !reached.contains(each.from)) continue;
      has_grown |= reached.insert(each.target).second;
      ASSERT_NE(folder_of(each.target), "simulate/loop") << each.from;
      ASSERT_NE(folder_of(each.target), "simulate/forecast") << each.from;
    }
  }
  EXPECT_TRUE(reached.contains("simulate/suggest/advice.hpp"));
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

// The linker silently mixes the functions of two types that share a name.
TEST(Sources, DefineEachTypeOnce) {
  static const std::regex kType(R"(^(?:struct|class|enum class) (\w+) [^;]*\{)");
  std::map<std::string, fs::path> defined;
  for (const auto& entry :
       fs::recursive_directory_iterator(tightfit::testing::repository() / "src")) {
    std::ifstream file(entry.path());
    std::vector<std::string> scopes = {""};
    for (std::string line; entry.path().extension() == ".hpp" && std::getline(file, line);) {
      if (line.starts_with("namespace ") && line.ends_with(" {")) {
        scopes.push_back(scopes.back() + line.substr(10, line.size() - 12) + "::");
      } else if (line.starts_with("}  // namespace")) {
        scopes.pop_back();
      } else if (std::smatch type; std::regex_search(line, type, kType)) {
        const auto first = defined.try_emplace(scopes.back() + type.str(1), entry.path()).first;
        EXPECT_EQ(first->second, entry.path()) << first->first;
      }
    }
  }
  EXPECT_TRUE(defined.contains("tightfit::Answer"));
}

// The C header needs the standard library alone; the C++ ones may show our own types.
TEST(Layering, PublicHeadersIncludeNoThirdParty) {
  const auto includes = includes_below(tightfit::testing::repository() / "include");
  EXPECT_FALSE(includes.empty());
  for (const Include& include : includes) {
    const bool is_c = fs::path(include.from).extension() == ".h";
    const bool standard = is_standard(include.target) || include.target == "tightfit.h";
    const bool own = layer_of("lib/" + folder_of(include.target)).has_value();
    EXPECT_TRUE(standard || (own && !is_c))
        << "include/" << include.from << ":" << include.line << ": includes " << include.target;
  }
}

TEST(Layering, TheRulesSeeAWrongInclude) {
  EXPECT_FALSE(is_standard("yaml.h"));
  EXPECT_NE(finding({"schedule/x.hpp", 1, "fmt/format.h", false}), "");
  EXPECT_NE(finding({"lib/core/x.hpp", 1, "document/document.hpp", true}), "");
  EXPECT_NE(finding({"lib/base/x.hpp", 1, "core/policy.hpp", true}), "");
  EXPECT_NE(finding({"lib/table/x.hpp", 1, "kernels/kernel.hpp", true}), "");
  EXPECT_NE(finding({"lib/config/x.hpp", 1, "kube/objects/snapshot.hpp", true}), "");
  EXPECT_NE(finding({"lib/core/x.hpp", 1, "gmp.h", false}), "");
  EXPECT_NE(finding({"cluster/x.hpp", 1, "boost/any.hpp", false}), "");
  EXPECT_NE(finding({"hpa/x.cpp", 1, "hpa/input/series.hpp", true}), "");
  EXPECT_NE(finding({"hpa/input/x.cpp", 1, "hpa/replay/replay.hpp", true}), "");
  EXPECT_NE(finding({"lib/core/x.hpp", 1, "nlohmann/json.hpp", false}), "");
  EXPECT_NE(finding({"lib/base/text.cpp", 1, "spdlog/spdlog.h", false}), "");
  EXPECT_NE(finding({"lib/core/x.hpp", 1, "policy.hpp", true}), "");
  EXPECT_NE(finding({"other/x.hpp", 1, "core/policy.hpp", true}), "");
  EXPECT_EQ(finding({"lib/kernels/x.hpp", 1, "table/node_table.hpp", true}), "");
  EXPECT_EQ(finding({"hpa/replay/x.hpp", 1, "hpa/input/series.hpp", true}), "");
  EXPECT_EQ(finding({"cli/log.cpp", 1, "spdlog/spdlog.h", false}), "");
  EXPECT_EQ(finding({"lib/core/x.hpp", 1, "vector", false}), "");
}

}  // namespace
