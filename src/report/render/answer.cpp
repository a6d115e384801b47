// SPDX-License-Identifier: Apache-2.0
#include "report/render/answer.hpp"

#include "base/text.hpp"

namespace tightfit {
namespace {

struct BlockText {
  const OutputStyle& style;

  std::string operator()(const Paragraph& paragraph) const {
    return wrapped(paragraph.mark, paragraph.text, style.width, paragraph.hangs);
  }
  std::string operator()(const Heading& heading) const {
    return heading_text(heading.text, style.color) + "\n";
  }
  std::string operator()(const Lines& lines) const { return lines.text; }
  std::string operator()(const Table& table) const { return table.text(style); }
  std::string operator()(const Figure& figure) const {
    return terminal_charts(figure.charts, style, figure.rows);
  }
};

Json qualified_document(Answer& answer) {
  if (answer.notice.empty()) return std::move(answer.document);
  Json document;
  for (const auto& [name, member] : answer.document.items()) {
    document[name] = name == "certain" ? Json(false) : std::move(member);
    if (name == "kind") document["input"] = answer.input;
  }
  return document;
}

}  // namespace

Answer Answer::of(Block block) {
  Answer answer;
  answer.add(std::move(block));
  return answer;
}

Answer Answer::of_document(Json document) {
  Answer answer;
  answer.document = std::move(document);
  return answer;
}

Answer Answer::of_file(std::string text) {
  Answer answer;
  answer.file = std::move(text);
  return answer;
}

void Answer::say(std::string text, std::string mark) {
  if (!text.empty()) add(Paragraph{std::move(text), std::move(mark)});
}

void Answer::add_section(Table table) {
  if (table.empty()) return;
  put("\n");
  add(std::move(table));
}

void Answer::name(const std::string& name) { put(visible_text(name) + "\n"); }

Rendered render(Answer answer, const OutputStyle& style) {
  const bool for_people = style.is_text() && style.headers && !answer.file;
  const std::string sentence = answer.notice.empty() ? "" : "Not sure: " + answer.notice + ".";
  Rendered rendered;
  // Other formats go to a file or a program, where nobody may see it.
  if (!sentence.empty() && !for_people) rendered.warnings.push_back(answer.notice);
  std::string& out = rendered.out;
  if (answer.file) {
    out = std::move(*answer.file);
  } else if (!answer.document.is_null()) {
    out = document_text(qualified_document(answer), style.format);
  } else if (style.format == OutputFormat::kSvg) {
    const Figure& figure = std::get<Figure>(answer.blocks.front());
    out = svg_charts(figure.charts, figure.heading, sentence);
  } else {
    if (!sentence.empty() && for_people) out = wrapped("", sentence, style.width);
    if (!sentence.empty() && style.format == OutputFormat::kHtml) {
      // The first block of a page is what stands before its heading.
      answer.blocks.insert(
          answer.blocks.begin() + 1,
          Lines{"<p role=alert><strong>" + xml_text(sentence) + "</strong></p>\n"});
    }
    for (const Block& block : answer.blocks) {
      if (style.format == OutputFormat::kCsv && !std::holds_alternative<Table>(block)) continue;
      out += std::visit(BlockText{style}, block);
    }
  }
  return rendered;
}

}  // namespace tightfit
