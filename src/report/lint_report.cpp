// SPDX-License-Identifier: Apache-2.0
#include "report/lint_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "report/render/document_text.hpp"

namespace tightfit {

namespace {

// Writes each byte for which `is_special` holds as %XX.
template <typename Predicate>
std::string escaped(std::string_view text, Predicate is_special) {
  std::string out;
  for (const char c : text)
    out +=
        is_special(c) ? fmt::format("%{:02X}", static_cast<unsigned char>(c)) : std::string(1, c);
  return out;
}

std::string message_text(std::string_view text) {
  return escaped(visible_text(text), [](char c) { return c == '%'; });
}
std::string property_text(std::string_view text) {
  return escaped(visible_text(text), [](char c) { return c == '%' || c == ':' || c == ','; });
}

std::string prefix(const std::string& name) { return name.empty() ? "" : name + ": "; }

// The message after the object that it is about.
std::string problem_message(const Finding& problem) {
  return prefix(problem.object) + problem.message;
}

// The same with the field between the two.
std::string problem_line(const Finding& problem) {
  return prefix(problem.object) + prefix(problem.field) + problem.message;
}

}  // namespace

std::string lint_as_github(const std::vector<LintedFile>& files) {
  std::string out;
  for (const LintedFile& file : files) {
    for (const Finding& problem : file.report.problems) {
      const bool note = problem.rule->severity == Severity::kNote;
      out += fmt::format("::{} file={},line={},col={},title={}::{}\n",
                         note ? "notice" : severity_name(problem.rule->severity),
                         property_text(file.name), problem.place.line, problem.place.column,
                         property_text(problem.rule->name), message_text(problem_line(problem)));
    }
  }
  return out;
}

namespace {

Json problem_json(const Finding& problem) {
  Json json = {{"line", problem.place.line},
               {"column", problem.place.column},
               {"level", severity_name(problem.rule->severity)},
               {"rule", problem.rule->name}};
  if (!problem.object.empty()) json["object"] = problem.object;
  json["field"] = problem.field;
  json["message"] = problem.message;
  json["fixable"] = !problem.fix.empty();
  return json;
}

}  // namespace

Json lint_document(const std::vector<LintedFile>& files) {
  Json document = make_document("ValidationReport");
  std::map<Severity, std::size_t> counts;
  std::size_t silenced = 0;
  document["files"] = json_list(files, [&](const LintedFile& file) -> Json {
    for (const Finding& problem : file.report.problems) ++counts[problem.rule->severity];
    silenced += file.report.silenced;
    return {{"file", file.name},
            {"valid", !file.report.refused()},
            {"silenced", file.report.silenced},
            {"problems", json_list(file.report.problems, problem_json)}};
  });
  document["summary"] = {{"errors", counts[Severity::kError]},
                         {"warnings", counts[Severity::kWarning]},
                         {"notes", counts[Severity::kNote]},
                         {"silenced", silenced}};
  return document;
}

namespace {

bool fails(const Finding& problem, bool strict) {
  const Severity severity = problem.rule->severity;
  return severity == Severity::kError || (strict && severity == Severity::kWarning);
}

std::string test_case(const LintedFile& file, const Finding& problem, bool strict) {
  const std::string at = fmt::format("{}:{}", problem.place.line, problem.place.column);
  std::string out = "    <testcase classname=\"" + xml_text(file.name) + "\" name=\"" + at + ' ' +
                    xml_text(problem.rule->name) + "\">\n";
  const std::string line =
      fmt::format("{}:{}: {}: {}", xml_text(file.name), at, severity_name(problem.rule->severity),
                  xml_text(problem_line(problem)));
  if (fails(problem, strict)) {
    out += "      <failure type=\"" + xml_text(problem.rule->name) + "\" message=\"" +
           xml_text(problem_message(problem)) + "\">" + line + "</failure>\n";
  } else {
    out += "      <system-out>" + line + "</system-out>\n";
  }
  return out + "    </testcase>\n";
}

std::string suite(const LintedFile& file, bool strict) {
  const auto& problems = file.report.problems;
  const auto failures = std::count_if(problems.begin(), problems.end(),
                                      [strict](const Finding& p) { return fails(p, strict); });
  std::string out = "  <testsuite name=\"" + xml_text(file.name) + "\" tests=\"" +
                    std::to_string(std::max<std::size_t>(problems.size(), 1)) + "\" failures=\"" +
                    std::to_string(failures) + "\" errors=\"0\" skipped=\"0\">\n";
  for (const Finding& problem : problems) out += test_case(file, problem, strict);
  if (problems.empty()) {
    out += "    <testcase classname=\"" + xml_text(file.name) + "\" name=\"no problems\"/>\n";
  }
  return out + "  </testsuite>\n";
}

}  // namespace

const Linter& configuration_linter() {
  static const Linter kLinter{"tightfit validate", all_rules()};
  return kLinter;
}

std::string lint_as_junit(const std::vector<LintedFile>& files, bool strict, const Linter& linter) {
  std::string out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"" +
                    std::string(linter.command) + "\">\n";
  for (const LintedFile& file : files) out += suite(file, strict);
  return out + "</testsuites>\n";
}

namespace {

// Characters in text[begin, end).
std::size_t characters(std::string_view text, std::size_t begin, std::size_t end) {
  return display_width(std::string(text.substr(begin, end - begin)));
}

// A path as a URI reference: other characters are written as %XX.
std::string as_uri(std::string_view path) {
  return escaped(path, [](char c) {
    const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    return !letter &&
           std::string_view("0123456789-._~/!$&'()*+,;=@").find(c) == std::string_view::npos;
  });
}

Json rules_json(const Linter& linter) {
  return json_list(linter.rules, [&](const Rule* rule) -> Json {
    return {{"id", rule->name},
            {"shortDescription", {{"text", rule->summary}}},
            {"help", {{"text", "docs/lint.md#" + std::string(rule->name)}}},
            {"defaultConfiguration", {{"level", severity_name(rule->severity)}}}};
  });
}

Json fix_json(const LintedFile& file, const Json& artifact, const Finding& problem) {
  Json replacements = Json::array();
  for (const Edit& edit : problem.fix) {
    replacements.push_back({{"deletedRegion",
                             {{"charOffset", characters(file.text, 0, edit.begin)},
                              {"charLength", characters(file.text, edit.begin, edit.end)}}},
                            {"insertedContent", {{"text", edit.text}}}});
  }
  Json change = {{"artifactLocation", artifact}, {"replacements", std::move(replacements)}};
  return {{"artifactChanges", Json::array({std::move(change)})}};
}

Json result_json(const LintedFile& file, const Finding& problem, const Linter& linter) {
  const auto& rules = linter.rules;
  const auto index = std::ranges::find(rules, problem.rule->name, &Rule::name) - rules.begin();
  const std::size_t line_start =
      problem.offset - std::min<std::size_t>(problem.place.column - 1, problem.offset);
  const std::size_t column = file.text.empty()
                                 ? problem.place.column
                                 : characters(file.text, line_start, problem.offset) + 1;
  const Json artifact = {{"uri", as_uri(file.name)}};
  Json place = {{"physicalLocation",
                 {{"artifactLocation", artifact},
                  {"region", {{"startLine", problem.place.line}, {"startColumn", column}}}}}};
  if (!problem.field.empty()) {
    place["logicalLocations"] = Json::array({{{"fullyQualifiedName", problem.field}}});
  }
  Json result = {{"ruleId", problem.rule->name},
                 {"ruleIndex", index},
                 {"level", severity_name(problem.rule->severity)},
                 {"message", {{"text", problem_message(problem)}}},
                 {"locations", Json::array({std::move(place)})}};
  if (!problem.fix.empty()) result["fixes"].push_back(fix_json(file, artifact, problem));
  return result;
}

}  // namespace

std::string lint_as_sarif(const std::vector<LintedFile>& files, std::string_view version,
                          const Linter& linter) {
  Json results = Json::array();
  for (const LintedFile& file : files) {
    for (const Finding& problem : file.report.problems) {
      results.push_back(result_json(file, problem, linter));
    }
  }
  const Json driver = {{"name", "tightfit"}, {"version", version}, {"rules", rules_json(linter)}};
  Json run = {{"tool", {{"driver", driver}}},
              {"columnKind", "unicodeCodePoints"},
              {"results", std::move(results)}};
  const Json document = {{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"},
                         {"version", "2.1.0"},
                         {"runs", Json::array({std::move(run)})}};
  return document_text(document, OutputFormat::kJson);
}

namespace {

constexpr std::string_view kPlain = "\x1b[0m";

std::string_view style(Severity severity) {
  switch (severity) {
    case Severity::kError:
      return "\x1b[1;31m";
    case Severity::kWarning:
      return "\x1b[1;33m";
    case Severity::kNote:
      return "\x1b[1;36m";
  }
  return "";
}

}  // namespace

std::string lint_as_text(const std::vector<LintedFile>& files, bool color, int width) {
  std::string out;
  for (const LintedFile& file : files) {
    for (const Finding& problem : file.report.problems) {
      const Severity severity = problem.rule->severity;
      const std::string place = visible_text(file.name) + ':' + std::to_string(problem.place.line) +
                                ':' + std::to_string(problem.place.column) + ": ";
      out += place;
      if (color) out += style(severity);
      out += severity_name(severity);
      if (color) out += kPlain;
      const std::string text =
          visible_text(problem_line(problem)) + " [" + std::string(problem.rule->name) + "]";
      const std::size_t columns = display_width(place + text) + severity_name(severity).size() + 2;
      out += width > 0 && std::cmp_greater(columns, width) ? ":\n" + wrapped("  ", text, width)
                                                           : ": " + text + "\n";
    }
  }
  return out;
}

}  // namespace tightfit
