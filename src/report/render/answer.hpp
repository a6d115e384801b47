// SPDX-License-Identifier: Apache-2.0
// What a command answers, and the one function that prints it. A report fills in what its format
// shows: the document for JSON and YAML, and blocks for all others.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "report/render/chart.hpp"
#include "report/render/document_text.hpp"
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

// Sentences, which are wrapped.
struct Paragraph {
  std::string text;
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
  std::size_t rows = 12;  // of each chart in a terminal
  std::string heading{};  // in SVG
};

using Block = std::variant<Paragraph, Heading, Lines, Table, Figure>;

struct Answer {
  static Answer of(Block block);
  static Answer of_document(Json document);
  static Answer of_file(std::string text);

  void add(Block block) { blocks.push_back(std::move(block)); }
  // Adds a paragraph, unless the text is empty.
  void say(std::string text, std::string mark = "");
  // Adds lines as they are; "\n" separates blocks.
  void put(std::string lines) { add(Lines{std::move(lines)}); }
  // Adds a table after an empty line, unless it has no rows.
  void add_section(Table table);
  // Adds a line of -o name.
  void name(const std::string& name);

  std::string notice;  // why the answer is not sure; "" if it is
  Json input;          // the same for documents
  std::vector<Block> blocks;
  Json document;
  // Instead of blocks and document: a file for other programs, such as a snapshot or SARIF.
  std::optional<std::string> file;
  ExitCode status = ExitCode::kFine;
};

struct Rendered {
  std::string out;
  std::vector<std::string> warnings;  // for stderr
};

// Prints the answer in the style's format. CSV has only its tables, and SVG its figure.
// Thread-safe.
Rendered render(Answer answer, const OutputStyle& style);

}  // namespace tightfit
