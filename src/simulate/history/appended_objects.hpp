// SPDX-License-Identifier: Apache-2.0
// Splits a stream of JSON objects that a program has appended to a file. That program may have been
// stopped anywhere in an object, and started again. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "simulate/history/job_history.hpp"

namespace tightfit {

class AppendedObjects {
 public:
  static constexpr std::size_t kMostObjectBytes = std::size_t{256} << 20;
  static constexpr std::uint64_t kMostBytes = std::uint64_t{32} << 30;

  // `blocks` must outlive this.
  explicit AppendedObjects(TextBlocks& blocks) : blocks_(blocks) {}

  // Returns the next object whose brackets close, or nothing at the end and beyond a limit. The
  // text lasts until the next call. Whatever stands between objects is skipped.
  // Counting brackets is slow, so the text up to the likely end is offered to `is_json` first.
  std::optional<std::string_view> next(const std::function<bool(std::string_view)>& is_json);

  std::uint32_t line() const { return first_line_; }       // on which the last object begins
  std::int64_t cut_objects() const { return cut_; }        // that did not close
  const std::string& problem() const { return problem_; }  // the limit that was passed, or ""

 private:
  bool has_byte();
  bool begins_anew() const;
  void begin_object();
  std::string_view likely_object() const;

  TextBlocks& blocks_;
  std::size_t begin_ = 0;  // of the object, in the text of the blocks
  std::size_t at_ = 0;
  std::uint64_t dropped_ = 0;  // bytes before that text
  bool has_ended_ = false;
  int depth_ = 0;
  bool in_string_ = false;
  std::uint32_t line_ = 1;
  std::uint32_t first_line_ = 1;
  // How an indented object begins at the top level: its bracket, a line break, the indentation and
  // a quote.
  std::string indented_start_;
  std::int64_t cut_ = 0;
  std::int64_t guesses_left_ =
      1000;  // A file without line breaks must not be searched again and again.
  std::string problem_;
};

}  // namespace tightfit
