// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <sys/types.h>

#include <array>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.hpp"
#include "document/findings.hpp"

namespace tightfit {

// A stream of bytes.
class ByteSource {
 public:
  ByteSource() = default;
  ByteSource(const ByteSource&) = delete;
  ByteSource& operator=(const ByteSource&) = delete;
  virtual ~ByteSource() = default;

  // Reads up to `size` bytes (at least 1) into `buffer` and returns how many; 0 at the end and
  // after a failure.
  virtual std::size_t read(char* buffer, std::size_t size) = 0;

  // Why reading stopped, in one line. Empty at a normal end.
  const std::string& error() const { return error_; }

 protected:
  std::string error_;
};

// An open file, which is not closed here. The bytes read are added to progress->done.
class FileSource : public ByteSource {
 public:
  explicit FileSource(int file, Progress* progress = nullptr) : file_(file), progress_(progress) {}
  std::size_t read(char* buffer, std::size_t size) override;

 private:
  int file_;
  Progress* progress_;
};

// A text that outlives this.
class TextSource : public ByteSource {
 public:
  explicit TextSource(std::string_view text) : text_(text) {}
  std::size_t read(char* buffer, std::size_t size) override;

 private:
  std::string_view text_;
};

// A source whose first bytes can be looked at before they are read.
class PeekedSource : public ByteSource {
 public:
  explicit PeekedSource(std::unique_ptr<ByteSource> source);
  // `source` outlives this.
  explicit PeekedSource(ByteSource& source);

  // The first 512 bytes, a block of tar, or all of a shorter source.
  std::string_view head() const { return {head_.data(), count_}; }
  std::size_t read(char* buffer, std::size_t size) override;

 private:
  std::unique_ptr<ByteSource> owned_;
  ByteSource& source_;
  std::array<char, 512> head_{};
  std::size_t count_ = 0;
  std::size_t given_ = 0;
};

// The content of `packed`: decompressed if it is gzip (with one or more members), otherwise
// unchanged. It then goes through as_utf8().
std::unique_ptr<ByteSource> unpacked(ByteSource& packed);

// Turns UTF-16 with a byte order mark, which PowerShell writes, into UTF-8. Any other text stays
// unchanged.
std::unique_ptr<ByteSource> as_utf8(std::unique_ptr<ByteSource> text);

// The nodes and pods of the public GPU trace OpenB, CSV as its authors publish it, as a List of
// objects, a line for each of theirs. Any other text as it is. A pod's share of GPUs is the
// extended resource alibabacloud.com/gpu-milli, as in the authors' own manifests.
std::unique_ptr<ByteSource> as_objects(std::unique_ptr<ByteSource> text);

// The output of a command while it runs. The command is found in PATH and started without a shell.
// It shares standard input with this process. `on_errors` gets its standard error, piece by piece.
class CommandSource : public ByteSource {
 public:
  CommandSource(std::vector<std::string> command, std::function<void(std::string_view)> on_errors,
                Progress* progress = nullptr);
  // Ends the command if it is still running.
  ~CommandSource() override;

  std::size_t read(char* buffer, std::size_t size) override;

  // Whether all output has been read, or the command could not be started.
  bool ended() const { return ended_; }
  // Waits for the command. Returns why it failed, or "".
  std::string finish();

 private:
  // Waits up to `milliseconds` (-1: no limit) for the command to write. Passes on a piece of its
  // standard error and returns true, if that is what came.
  bool pass_errors(int milliseconds);

  std::vector<std::string> command_;
  std::function<void(std::string_view)> on_errors_;
  pid_t process_ = -1;
  int output_ = -1;
  int errors_ = -1;
  bool ended_ = false;
  Progress* progress_;
};

// Whether input_files() takes a file of this name from a folder.
bool is_input_name(std::string_view name);

// The files that a name on the command line stands for: the file itself, or the files in a folder
// that end in .json, .yaml or .yml, optionally followed by .gz, sorted by name. With `recursive`
// subfolders count too. Errors: kNotFound, with a message of one line that does not contain the
// name.
Result<std::vector<std::string>> input_files(const std::string& name, bool recursive);

// The position of `offset` in a text that begins at `begin`.
TextPosition position_in(std::string_view text, std::size_t offset, TextPosition begin);

// Turns `within`, a position in a part of a file that begins at `begin`, into a position in the
// file.
inline TextPosition behind(TextPosition begin, TextPosition within) {
  return {begin.line + within.line - 1,
          within.line == 1 ? begin.column + within.column - 1 : within.column};
}

// A window that slides over an input and knows its position there. It skips a byte order mark.
class TextWindow {
 public:
  // The fast JSON parser may read this many bytes after the end of text(). Their value does not
  // matter.
  static constexpr std::size_t kPadding = 64;

  // `source` outlives this.
  explicit TextWindow(ByteSource& source);

  // The text from the current position to the end of what has been read. It is valid until the next
  // call of more() or advance().
  std::string_view text() const { return {buffer_.data() + begin_, end_ - begin_}; }
  // Reads more, in growing steps, so that searching text() again after each step takes linear time
  // overall. False at the end of the input.
  bool more();
  // Moves the current position forward, at most to the end of text().
  void advance(std::size_t bytes);
  // Skips JSON white space and reads more if needed. False at the end of the input.
  bool skip_space();

  TextPosition position() const { return position_; }

 private:
  ByteSource& source_;
  std::vector<char> buffer_;
  std::size_t begin_ = 0;
  std::size_t end_ = 0;
  bool at_end_ = false;
  TextPosition position_{1, 1};
};

}  // namespace tightfit
