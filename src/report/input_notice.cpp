// SPDX-License-Identifier: Apache-2.0
#include "report/input_notice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "base/text.hpp"
#include "kube/source/input_gaps.hpp"
#include "report/render/document_text.hpp"
#include "report/render/table.hpp"

namespace tightfit {
namespace {

bool is_unsupported_release(const InputRecord& record) {
  return !record.version.empty() && !parse_release(record.version);
}

Json input_member(const InputRecord& record, const std::string& notice) {
  Json input = {{"complete", record.gaps.empty()}, {"warning", notice}, {"missing", Json::array()}};
  for (const InputGap& gap : record.gaps) {
    input["missing"].push_back({{"reason", gap_traits(gap.reason).name}, {"message", gap.message}});
  }
  if (is_unsupported_release(record)) input["unsupportedRelease"] = record.version;
  return {{"input", input}};
}

// The document may be large, so it is not parsed again. In document_text() a member at the top is
// known by its indentation, and no string has a line break.
void add_to_document(const Json& member, OutputFormat format, std::string& answer) {
  const bool json = format == OutputFormat::kJson;
  const auto key = [&](const char* name) {
    return json ? fmt::format("\n  \"{}\": ", name) : fmt::format("\n{}: ", name);
  };
  const std::size_t kind = answer.find(key("kind"));
  if (kind == answer.npos) return;
  std::string text = document_text(member, format);
  if (json) {
    const std::size_t begin = text.find('\n') + 1;
    text = text.substr(begin, text.rfind("\n}") - begin) + ",\n";
  }
  answer.insert(answer.find('\n', kind + 1) + 1, text);
  const std::string certain = key("certain") + "true";
  if (const std::size_t at = answer.find(certain); at != answer.npos) {
    answer.replace(at, certain.size(), key("certain") + "false");
  }
}

void add_to_page(const std::string& sentence, std::string& answer) {
  const std::size_t heading = answer.find("<h1");
  if (heading == answer.npos) return;
  answer.insert(heading, "<p role=alert><strong>" + xml_text(sentence) + "</strong></p>\n");
}

// Puts the picture into a higher one, below the sentence.
void add_to_picture(const std::string& sentence, std::string& answer) {
  const auto pixels = [&](std::string_view attribute) {
    int number = 0;
    if (const std::size_t at = answer.find(attribute); at != answer.npos) {
      std::from_chars(&answer[at + attribute.size()], answer.data() + answer.size(), number);
    }
    return number;
  };
  const int width = pixels(" width=\"");
  if (!answer.starts_with("<svg") || width <= 0) return;
  constexpr int kLineHeight = 18;
  constexpr int kCharacterWidth = 8;
  std::string lines;
  int top = 0;
  for (const std::string& line :
       folded(sentence, static_cast<std::size_t>(width / kCharacterWidth), " ")) {
    top += kLineHeight;
    lines += fmt::format("<text x=\"12\" y=\"{}\">{}</text>\n", top, xml_text(line));
  }
  top += kLineHeight / 2;
  answer = fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{1}\" "
      "viewBox=\"0 0 {0} {1}\" role=\"img\">\n<title>{2}</title>\n"
      "<rect class=\"page\" width=\"{0}\" height=\"{1}\"/>\n{3}"
      "<g transform=\"translate(0 {4})\">\n{5}</g>\n</svg>\n",
      width, top + pixels(" height=\""), xml_text(sentence), lines, top, answer);
}

}  // namespace

std::string gaps_text(const InputRecord& record) {
  if (record.gaps.empty()) return "";
  const bool certain = has_gap(record, GapLevel::kProvable) || has_gap(record, GapLevel::kDropped);
  std::string text = certain ? "the input is incomplete: " : "the input is probably incomplete: ";
  for (const InputGap& gap : record.gaps) {
    if (&gap != &record.gaps.front()) text += "; ";
    text += gap.remedy.empty() ? gap.message : fmt::format("{} ({})", gap.message, gap.remedy);
  }
  return text;
}

std::string input_notice(const InputRecord& record, Semantics semantics) {
  std::string text = gaps_text(record);
  if (!is_unsupported_release(record)) return text;
  const std::string_view rules = semantics_name(semantics);
  return fmt::format(
      "{}{}the cluster runs Kubernetes {} (by its {}); this answer follows {}, the nearest "
      "supported release",
      text, text.empty() ? "" : "; ", record.version, record.version_source,
      rules.substr(rules.find('-') + 1));
}

void add_input_notice(const InputRecord& record, const std::string& notice, std::string_view format,
                      int width, std::string& answer) {
  const std::string sentence = "Not sure: " + notice + ".";
  if (format == "json" || format == "yaml") {
    return add_to_document(input_member(record, notice), output_format(format), answer);
  }
  if (format == "html") return add_to_page(sentence, answer);
  if (format == "svg") return add_to_picture(sentence, answer);
  if (format != "table") return;
  answer.insert(0, wrapped("", sentence, width));
}

}  // namespace tightfit
