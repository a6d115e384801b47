// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "document/document.hpp"
#include "document/findings.hpp"
#include "kube/source/byte_source.hpp"

namespace tightfit {

// Bounds on one object, so that hostile input ends in an error and does not fill the memory. The
// API server stores objects of up to 1.5 MiB. As text they are several times as large. The white
// space that kubectl adds does not count.
inline constexpr std::size_t kMaxObjectBytes = std::size_t{16} << 20;
inline constexpr DocumentLimits kObjectLimits{kMaxObjectBytes, 500'000};

// Where an object, or a part of one, is in the input.
struct ObjectExtent {
  TextPosition position;
  // For a List that is read item by item: the index of the item, and the kind of items that do not
  // name one, such as "Pod" in a PodList.
  bool is_item = false;
  std::size_t item = 0;
  std::string_view kind;
  // For a list without its items: the offset in the text after which the positions in the input
  // continue at resumes_at. `item` is then the number of its items.
  std::size_t resumes = std::string_view::npos;
  TextPosition resumes_at;
  // The text has the whole object. False: the input ends before, or the object is beyond the bound.
  bool whole = true;
  // The white space was removed from the text, so only the position of the object itself is known.
  bool packed = false;
};

// Finds the position in the input for offsets in an object's text. Many look-ups are cheap.
class PositionFinder {
 public:
  PositionFinder(std::string_view text, const ObjectExtent& place)
      : head_(text.substr(0, place.resumes), kMaxObjectBytes),
        begin_(place.position),
        resumes_(place.resumes),
        resumes_at_(place.resumes_at),
        packed_(place.packed) {
    if (place.resumes >= text.size()) return;
    tail_.emplace(text.substr(place.resumes), kMaxObjectBytes);
  }

  TextPosition at(std::size_t offset) const {
    if (packed_) return begin_;
    if (!tail_ || offset < resumes_) return behind(begin_, head_.position(offset));
    return behind(resumes_at_, tail_->position(offset - resumes_));
  }

 private:
  TextLines head_;
  std::optional<TextLines> tail_;
  TextPosition begin_;
  std::size_t resumes_;
  TextPosition resumes_at_;
  bool packed_;
};

// Receives the objects of an input, one after another. A method returns false to stop the reading.
class ObjectSink {
 public:
  ObjectSink() = default;
  ObjectSink(const ObjectSink&) = delete;
  ObjectSink& operator=(const ObjectSink&) = delete;
  virtual ~ObjectSink() = default;

  // If the text is one complete and valid object that can be read fast, reads it and returns what
  // json() would return. Otherwise it does nothing and returns nothing.
  virtual std::optional<bool> json_if_whole(std::string_view /*text*/,
                                            const ObjectExtent& /*place*/) {
    return std::nullopt;
  }
  // The text of one object, which may be cut off or invalid. TextWindow::kPadding bytes after the
  // text may be read.
  virtual bool json(std::string_view text, const ObjectExtent& place) = 0;
  virtual bool yaml(std::string_view text, const ObjectExtent& place) = 0;
  // From here on the input is not a sequence of objects. The message says why, in one line.
  virtual void fail(TextPosition position, std::string message) = 0;
  // The input is of kubectl cluster-info dump, and ends within a log. All objects were whole.
  virtual void cut_in_log() {}
};

// Finds where a JSON value ends. It does not check the value; the parser does. `depth` lists and
// objects are open where the text begins. Returns the offset after the bracket that closes the
// outermost one, or nothing if the text ends before.
std::optional<std::size_t> find_json_end(std::string_view text, int depth);

// A faster guess for text that is formatted like kubectl's output: returns the offset after the
// first line that has only `indent` spaces and a closing brace. `indent` is the indentation of the
// object at the front of the text. A parser has to confirm the guess.
std::optional<std::size_t> guess_json_end(std::string_view text, std::size_t indent);

// The front part of an object: up to its end or to its own list "items", whichever comes first.
struct JsonFront {
  std::size_t size = 0;  // of the object, or up to and including the "[" of the list
  bool at_items = false;
};
std::optional<JsonFront> find_json_front(std::string_view text);

// Where reading an input ended. `cut` says in one line why it stopped early; empty if it did not.
struct InputEnd {
  TextPosition position;
  std::string cut;
};

// Passes the objects of an input to the sink. The input is JSON or YAML and may be compressed with
// gzip.
InputEnd read_objects(ByteSource& source, ObjectSink& sink);

// Opens the inputs that names on the command line stand for, and passes one after another to
// `read`: files, folders (with `recursive` also subfolders), and "-" for standard input. One that
// cannot be opened becomes an error. The bytes read are added to `progress`, whose total is the
// size of the files on disk, or unknown if an input is not a file.
void for_each_input(const std::vector<std::string>& names, bool recursive,
                    std::vector<Finding>& errors,
                    const std::function<void(ByteSource& source, const std::string& name)>& read,
                    Progress* progress = nullptr);

}  // namespace tightfit
