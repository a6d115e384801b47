// SPDX-License-Identifier: Apache-2.0
// What a command answers, and the one function that prints it. A report fills in what its format
// shows: the document for JSON and YAML, and blocks for all others.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "explain/caveat.hpp"
#include "kube/objects/input_record.hpp"
#include "report/render/chart.hpp"
#include "report/render/document_text.hpp"
#include "report/render/statement.hpp"
#include "report/render/table.hpp"

namespace tightfit {

// Exit statuses, documented in the help text and in docs/cli.md.
enum class ExitCode : std::uint8_t {
  kFine = 0,
  kFindings = 1,  // there are findings, or a difference
  kUsage = 2,
  kUnreadable = 3,  // an input cannot be read, or the output cannot be written
  kInvalidConfig = 4,
};

// How a page shows a paragraph.
enum class Tone : std::uint8_t { kPlain, kAside };

// Sentences, which are wrapped.
struct Paragraph {
  std::string text;
  Tone tone = Tone::kPlain;
  std::string mark{};  // stands before the first line: "- "
  bool hangs = false;  // later lines are indented further than the first
};

struct Heading {
  std::string text;
};

// Whole lines that are never wrapped, such as a command to copy.
struct Lines {
  std::string text;
};

struct Figure {
  std::vector<Chart> charts;
  std::size_t rows = 12;                // of each chart in a terminal
  std::string heading{};                // in SVG
  std::vector<std::string> captions{};  // in SVG
  std::vector<Bar> bars{};              // in place of charts; only for pages and SVG
};

// A part of a page that no other format has. Whoever makes it escapes its texts.
struct Markup {
  std::string html;
};

using Block = std::variant<Paragraph, Heading, Lines, Table, Figure, Markup>;

// One of the few measures that a page shows in large type.
struct KeyFigure {
  struct Value {
    std::string text;
    std::string of;  // It tells the values of a figure apart: "now".
    bool is_bad = false;
  };
  std::string label;
  std::vector<Value> values;
};

// What a page has besides the verdict and the blocks, which are its details. The renderer puts the
// parts in this order, with the verdict after the facts and the details after the picture.
struct PageParts {
  std::string title{};
  std::string facts{};  // They say in one line which cluster this is about.
  std::vector<KeyFigure> key_figures{};
  std::vector<Block> picture{};
};

struct Answer {
  static Answer of(Block block);

  void add(Block block) { blocks.push_back(std::move(block)); }
  // Adds a paragraph, unless the text is empty.
  void say(std::string text, std::string mark = "");
  // Adds lines as they are; "\n" separates blocks.
  void put(std::string lines) { add(Lines{std::move(lines)}); }
  // Adds a table after an empty line, unless it has no rows.
  void add_section(Table table);
  // Makes the first statement the verdict, and a later one a risk or a remark.
  void tell(const Statement& statement);
  // Only -o wide and pages show the blocks that are added from here on.
  void begin_details() { first_detail = std::min(first_detail, blocks.size()); }
  // Adds a line of -o name.
  void name(const std::string& name);

  Caveats caveats{};
  InputRecord input{};  // with a version only if its rules are not known

  // In text and on a page, these stand above the verdict, because they can change it.
  std::vector<std::string> warnings{};
  // Text opens with the verdict, and its first sentence is the heading of a page. Listings have
  // none.
  Statement verdict{};
  PageParts page{};
  // The renderer keeps this order, and skips empty texts. Each list has its weightiest item first,
  // because the default answer leaves to -o wide what does not fit a screen. Risks always stay.
  std::vector<std::string> why{};
  std::vector<ProposedFix> fixes{};
  std::vector<Block> blocks{};
  std::vector<std::string> remarks{};
  std::vector<std::string> risks{};
  std::vector<std::string> details{};  // These are for -o wide and pages, as are the assumptions.
  std::vector<std::string> assumptions{};
  std::size_t first_detail = SIZE_MAX;  // in blocks
  bool keeps_rows = false;              // The user has asked for every row of the tables.

  // If it has the members certain and notConsidered, render() sets them by the caveats.
  Json document{};
  // Fills the list `items`, which ends the document, while it is written: each call returns the
  // next item, and then null. What it refers to must live until the answer is printed.
  std::function<Json()> next_item{};
  // A file for other programs, such as a snapshot or SARIF, whatever the format. With blocks it is
  // YAML, and they are comments at its top.
  std::optional<std::string> file{};

  ExitCode status = ExitCode::kFine;
  Effects gate = 0;  // of a status that scripts act on: the effects that could change it
};

// The caveats as sentences without a capital and a full stop, each once. Things that are not
// considered share a sentence.
std::vector<std::string> caveat_sentences(const Caveats& caveats);

struct Rendered {
  std::string out;
  std::function<std::string()> more;  // If it is set, it returns what follows, until that is "".
  std::vector<std::string> warnings;  // for stderr, as are the notes
  std::vector<std::string> notes;
};

// Prints the answer in the style's format. CSV has only its tables, and SVG its figure.
// Caveats that decide stand above it, and the others below; docs/cli.md has the rules.
// Thread-safe.
Rendered render(Answer answer, const OutputStyle& style);

}  // namespace tightfit
