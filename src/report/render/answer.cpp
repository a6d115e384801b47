// SPDX-License-Identifier: Apache-2.0
#include "report/render/answer.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "base/text.hpp"
#include "kube/source/input_gaps.hpp"
#include "report/render/answer_text.hpp"
#include "report/render/page.hpp"

namespace tightfit {
namespace {

// In the order of CaveatKind.
constexpr std::string_view kCaveatNames[] = {"IncompleteInput", "Release",        "NoPrice",
                                             "Assumption",      "NodeAutoscaler", "Sampling",
                                             "PodGroup",        "NotSimulated",   "NotInInput"};

Caveats only_those(Caveats caveats, auto wanted) {
  std::erase_if(caveats, [&](const Caveat& caveat) { return !wanted(caveat); });
  return caveats;
}

Json input_member(const InputRecord& record, const Caveats& caveats) {
  Json input = {{"complete", record.gaps.empty()},
                {"warning", joined(caveat_sentences(caveats), "; ")},
                {"missing", json_list(record.gaps, [](const InputGap& gap) -> Json {
                   return {{"reason", gap_traits(gap.reason).name}, {"message", gap.message}};
                 })}};
  if (!record.version.empty()) input["unsupportedRelease"] = record.version;
  return input;
}

// The document with its caveats, which follow the kind.
Json qualified_document(Answer& answer) {
  Json document = {{"apiVersion", nullptr}, {"kind", nullptr}};
  const Caveats of_input = only_those(
      answer.caveats, [](const Caveat& each) { return each.kind <= CaveatKind::kAssumption; });
  if (!of_input.empty()) document["input"] = input_member(answer.input, of_input);
  Json not_considered = Json::array();
  for (const Caveat& each : answer.caveats) {
    document["caveatDetails"].push_back({{"kind", kCaveatNames[static_cast<int>(each.kind)]},
                                         {"message", caveat_sentences({each}).front()},
                                         {"changesVerdict", each.decides()}});
    if (each.kind < CaveatKind::kPodGroup) continue;
    not_considered.push_back(each.subject + (each.kind == CaveatKind::kNotInInput
                                                 ? ", which are not in the input"
                                                 : ""));
  }
  for (const auto& [name, member] : answer.document.items()) document[name] = std::move(member);
  if (document.contains("certain")) document["certain"] = is_certain(answer.caveats);
  if (document.contains("notConsidered")) document["notConsidered"] = std::move(not_considered);
  return document;
}

std::string as_comments(std::string_view lines) {
  std::string text;
  for (const char c : lines) {
    if (text.empty() || text.back() == '\n') text += c == '\n' ? "#" : "# ";
    text += c;
  }
  return text;
}

}  // namespace

Answer Answer::of(Block block) {
  Answer answer;
  answer.add(std::move(block));
  return answer;
}

void Answer::say(std::string text, std::string mark) {
  if (!text.empty()) add(Paragraph{std::move(text), Tone::kPlain, std::move(mark)});
}

void Answer::add_section(Table table) {
  if (table.empty()) return;
  put("\n");
  add(std::move(table));
}

void Answer::tell(const Statement& statement) {
  const Statement brief = statement.claim.empty() ? statement : Statement{statement.claim};
  const bool opens = verdict.sentence.empty();
  if (!statement.claim.empty() || (statement.is_detail && !opens)) {
    details.push_back(statement.text());
  }
  if (statement.is_detail && !opens) return;
  if (opens) verdict = brief;
  if (!opens) (statement.is_risk ? risks : remarks).push_back(brief.text());
  why.push_back(statement.why);
  fixes.insert(fixes.end(), statement.fixes.begin(), statement.fixes.end());
}

void Answer::name(const std::string& name) { put(visible_text(name) + "\n"); }

std::vector<std::string> caveat_sentences(const Caveats& caveats) {
  std::vector<std::string> sentences;
  std::vector<std::string> absent;
  std::vector<std::string> left_out;
  for (const auto& [kind, subject, effect, id] : caveats) {
    if (kind < CaveatKind::kPodGroup) sentences.push_back(subject);
    if (kind == CaveatKind::kNotInInput) absent.push_back(subject);
    if (kind == CaveatKind::kNotSimulated) left_out.push_back(subject);
    if (kind == CaveatKind::kPodGroup) {
      sentences.emplace_back("a pod group may stay Pending unless enough of its pods fit together");
    }
  }
  if (!left_out.empty()) sentences.push_back("this does not consider " + listed_names(left_out));
  if (!absent.empty()) sentences.push_back("the input has no " + joined(absent, ", "));
  return sentences;
}

Rendered render(Answer answer, const OutputStyle& style) {
  std::set<std::string> told = {""};
  const auto is_told = [&](const std::string& text) { return !told.insert(text).second; };
  std::erase_if(answer.fixes, [&](const ProposedFix& fix) { return is_told(fix.text); });
  for (auto* each :
       {&answer.risks, &answer.why, &answer.remarks, &answer.details, &answer.assumptions}) {
    std::erase_if(*each, is_told);
  }
  Rendered rendered;
  const bool for_people = style.is_text() && style.headers && !answer.file;
  std::vector<std::string> above;
  for (const std::string& each :
       caveat_sentences(only_those(answer.caveats, std::mem_fn(&Caveat::decides)))) {
    above.push_back("Not sure: " + each + ".");
    // Other formats go to a file or a program, where nobody may see it.
    if (!for_people) rendered.warnings.push_back("not sure: " + each);
  }
  std::vector<std::string> notes =
      caveat_sentences(only_those(answer.caveats, std::not_fn(&Caveat::decides)));
  std::string& out = rendered.out;
  if (answer.file) {
    if (!answer.blocks.empty()) out = as_comments(answer_text(answer, {.width = 78}, above, {}));
    out += *answer.file;
    rendered.notes = std::move(notes);
  } else if (!answer.document.is_null()) {
    Json document = qualified_document(answer);
    if (answer.next_item) {
      rendered.more = document_pieces(std::move(document), answer.next_item, style.format);
    } else {
      out = document_text(document, style.format);
    }
  } else if (style.format == OutputFormat::kHtml) {
    for (const std::string& each : answer.warnings) above.push_back("Warning: " + each);
    out = page_html(answer, above, notes);
  } else if (style.format == OutputFormat::kSvg) {
    auto& figure = std::get<Figure>(answer.blocks.front());
    for (const std::string& each : notes) figure.captions.push_back("note: " + each);
    std::erase(figure.captions, "");
    out = figure.bars.empty() ? svg_charts(figure.charts, figure.heading, above, figure.captions)
                              : svg_bars(figure.bars, figure.heading, above, figure.captions);
  } else if (for_people) {
    out = answer_text(std::move(answer), style, above, notes);
  } else {
    out = answer_text(std::move(answer), style, {}, {});
    rendered.notes = std::move(notes);
  }
  return rendered;
}

}  // namespace tightfit
