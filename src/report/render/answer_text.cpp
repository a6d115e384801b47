// SPDX-License-Identifier: Apache-2.0
#include "report/render/answer_text.hpp"

#include <fmt/format.h>

#include <span>

#include "base/text.hpp"

namespace tightfit {
namespace {

using Sentences = std::vector<std::string>;

// An answer has the same content in every terminal and in a pipe, so it is measured at one width.
constexpr OutputStyle kScreen{.width = 80};
constexpr std::ptrdiff_t kScreenLines = 30;

std::ptrdiff_t lines_in(const std::string& text) { return std::ranges::count(text, '\n'); }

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
  std::string operator()(const Markup& /*markup*/) const { return ""; }
};

std::string blocks_text(std::span<const Block> blocks, const OutputStyle& style) {
  std::string text;
  for (const Block& block : blocks) {
    if (style.format == OutputFormat::kCsv && !std::holds_alternative<Table>(block)) continue;
    text += std::visit(BlockText{style}, block);
  }
  return text;
}

std::string marked(const std::string& mark, const Sentences& items, const OutputStyle& style) {
  std::string text;
  for (const std::string& each : items) text += wrapped(mark, each, style.width);
  return text;
}

// Puts the label into the indentation of the first line.
std::string labelled(const std::string& label, std::string text, const OutputStyle& style) {
  return text.empty() ? text : text.replace(0, label.size(), heading_text(label, style.color));
}

class ShapedAnswer {
 public:
  ShapedAnswer(Answer& answer, const Sentences& above, const Sentences& notes)
      : answer_(answer), above_(above), notes_(notes) {
    answer.begin_details();
  }

  void cut_to_screen(const OutputStyle& style) {
    details_ =
        std::count_if(answer_.blocks.begin() + static_cast<std::ptrdiff_t>(answer_.first_detail),
                      answer_.blocks.end(),
                      [](const Block& each) { return !std::holds_alternative<Lines>(each); });
    details_ += std::ssize(std::exchange(answer_.details, {}));
    assumptions_ = std::ssize(std::exchange(answer_.assumptions, {}));
    answer_.blocks.resize(answer_.first_detail);
    for (; answer_.fixes.size() > 3; ++details_) answer_.fixes.pop_back();
    // The fix has to stand near the top, so further causes follow the table.
    constexpr std::ptrdiff_t kLinesAboveFix = 8;
    std::ptrdiff_t lines = lines_in(opening(kScreen));
    const auto late = std::ranges::find_if(answer_.why, [&](const std::string& each) {
      lines += lines_in(wrapped(indent_, each, kScreen.width));
      return lines > kLinesAboveFix && &each != answer_.why.data();
    });
    const auto causes = static_cast<std::size_t>(answer_.why.end() - late);
    answer_.remarks.insert(answer_.remarks.begin(), late, answer_.why.end());
    answer_.why.erase(late, answer_.why.end());
    cut_rows(10);
    cut_list(answer_.remarks, std::min<std::size_t>(causes, 3) + 1);
    for (std::size_t rows = 9; rows >= 5; --rows) cut_rows(rows);
    cut_list(answer_.remarks, 0);
    cut_rows(2);
    cut_list(answer_.why, 1);
    cut_list(answer_.fixes, 1);
    for (Block& block : answer_.blocks) {
      if (auto* const table = std::get_if<Table>(&block)) columns_ += table->hide_overflow(style);
    }
  }

  std::string text(const OutputStyle& style, bool with_risks = true) const {
    std::string out = opening(style);
    const auto add = [&](const std::string& part) {
      if (const auto lines = trimmed(part, "\n"); !lines.empty()) {
        out += fmt::format("\n{}\n", lines);
      }
    };
    std::string fixes;
    for (std::size_t i = 0; i < answer_.fixes.size(); ++i) {
      const ProposedFix& fix = answer_.fixes[i];
      const std::string mark =
          indent_ + (answer_.fixes.size() > 1 ? fmt::format("{}. ", i + 1) : "");
      fixes += wrapped(mark, fix.shown(), style.width);
      if (!fix.command.empty()) fixes += indent_ + visible_text(fix.command) + "\n";
    }
    add(labelled("Why", marked(indent_, answer_.why, style), style) +
        labelled("Fix", fixes, style));
    add(blocks_text(std::span(answer_.blocks).first(answer_.first_detail), style));
    add(marked("- ", answer_.remarks, style) + marked("- ", answer_.details, style));
    std::string risks;
    for (const std::string& each : answer_.risks) {
      risks += labelled("Risk", wrapped(indent_, each, style.width), style);
    }
    if (with_risks) add(risks);
    add(blocks_text(std::span(answer_.blocks).subspan(answer_.first_detail), style));
    if (!answer_.assumptions.empty()) {
      add("Assumptions:\n" + marked("- ", answer_.assumptions, style));
    }
    add(marked("note: ", notes_, style) + last_line());
    return out;
  }

 private:
  std::string opening(const OutputStyle& style) const {
    const Statement& verdict = answer_.verdict;
    const bool is_whole =
        verdict.rest.empty() || lines_in(wrapped("", verdict.text(), kScreen.width)) <= 2;
    return marked("", above_, style) + marked("Warning: ", answer_.warnings, style) +
           marked(
               "",
               is_whole ? Sentences{verdict.text()} : Sentences{verdict.sentence, "", verdict.rest},
               style);
  }

  bool is_too_long() const { return lines_in(text(kScreen, false)) > kScreenLines; }

  template <typename Item>
  void cut_list(std::vector<Item>& items, std::size_t least) {
    for (; items.size() > least && (std::ssize(items) > kScreenLines || is_too_long());
         ++details_) {
      items.pop_back();
    }
  }

  void cut_rows(std::size_t most) {
    if (answer_.keeps_rows || !is_too_long()) return;
    for (Block& block : answer_.blocks) {
      auto* const table = std::get_if<Table>(&block);
      if (table != nullptr) rows_ += static_cast<std::int64_t>(table->keep_first(most));
    }
  }

  std::string last_line() const {
    Sentences parts;
    for (const auto& [count, noun] :
         {std::pair(rows_, "more row"), std::pair(columns_, "more column"),
          std::pair(details_, "detail"), std::pair(assumptions_, "assumption")}) {
      if (count > 0) parts.push_back(counted(count, noun));
    }
    return parts.empty() ? "" : fmt::format("-o wide adds {}.\n", joined_with_and(parts));
  }

  Answer& answer_;
  const Sentences& above_;
  const Sentences& notes_;
  std::string indent_ = std::string(6, ' ');
  // These count what is left to -o wide.
  std::int64_t rows_ = 0;
  std::int64_t columns_ = 0;
  std::int64_t details_ = 0;
  std::int64_t assumptions_ = 0;
};

}  // namespace

std::string answer_text(Answer answer, const OutputStyle& style, const Sentences& above,
                        const Sentences& notes) {
  if (!answer.verdict.sentence.empty() && style.is_text()) {
    ShapedAnswer shaped(answer, above, notes);
    if (style.format == OutputFormat::kTable) shaped.cut_to_screen(style);
    return shaped.text(style);
  }
  const std::string text = marked("", above, style) + blocks_text(answer.blocks, style);
  return text + (text.empty() || notes.empty() ? "" : "\n") + marked("note: ", notes, style);
}

}  // namespace tightfit
