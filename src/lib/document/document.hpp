// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.hpp"

namespace tightfit {

// A field path in Kubernetes' form, such as profiles[0].plugins. It is a chain of steps on the
// stack, so that it costs nothing until it is printed. A step must not outlive its parent, so it
// cannot be made from a temporary. Keys that are longer than Kubernetes allows are cut.
class FieldPath {
 public:
  FieldPath() = default;
  FieldPath child(std::string_view key) const& { return FieldPath(this, Step::kChild, key, 0); }
  FieldPath index(std::size_t index) const& { return FieldPath(this, Step::kIndex, {}, index); }
  // An entry of a map whose keys are not field names: requests[cpu].
  FieldPath key(std::string_view key) const& { return FieldPath(this, Step::kKey, key, 0); }
  FieldPath child(std::string_view) const&& = delete;
  FieldPath index(std::size_t) const&& = delete;
  FieldPath key(std::string_view) const&& = delete;

  std::string str() const {
    std::string out;
    append_to(out);
    return out;
  }

 private:
  enum class Step : std::uint8_t { kChild, kIndex, kKey };
  static constexpr std::size_t kMaxKey = 253 + 1 + 63;  // a label's

  FieldPath(const FieldPath* parent, Step step, std::string_view key, std::size_t index)
      : parent_(parent), key_(key), index_(index), step_(step) {}

  void append_to(std::string& out) const {
    if (parent_ == nullptr) return;
    parent_->append_to(out);
    if (step_ == Step::kIndex) {
      out += '[' + std::to_string(index_) + ']';
      return;
    }
    if (step_ == Step::kKey) {
      out += '[';
    } else if (!out.empty()) {
      out += '.';
    }
    const std::size_t kept = utf8_prefix(key_, kMaxKey);
    for (const char c : key_.substr(0, kept)) out += static_cast<unsigned char>(c) < 0x20 ? '?' : c;
    if (kept < key_.size()) out += "...";
    if (step_ == Step::kKey) out += ']';
  }

  const FieldPath* parent_ = nullptr;
  std::string_view key_;
  std::size_t index_ = 0;
  Step step_ = Step::kChild;
};

// A configuration text as a tree of values with their positions. YAML is already resolved to JSON's
// six kinds of value here, by the rules of the YAML library that kube-scheduler uses.

// Bounds on what is built from a text, so that a hostile one ends in an error and does not fill the
// memory.
inline constexpr std::size_t kMaxTextBytes = std::size_t{1} << 20;
inline constexpr std::size_t kMaxDepth = 200;      // nested lists and mappings, aliases followed
inline constexpr std::size_t kMaxValues = 50'000;  // keys and values, each alias counted in full
// Keys and strings that aliases and merges repeat.
inline constexpr std::size_t kMaxRepeatedBytes = std::size_t{1} << 20;

// The bounds that depend on the kind of text. The defaults are for a configuration.
struct DocumentLimits {
  std::size_t text_bytes = kMaxTextBytes;
  std::size_t values = kMaxValues;
};

enum class ValueKind : std::uint8_t { kNull, kBool, kNumber, kString, kList, kMap };

struct Value;

// An entry of a mapping. A text may set a key twice: all entries are kept, in order.
struct Member {
  std::string key;
  std::size_t offset = 0;  // of the key; of "<<" where a merge repeats a key
  const Value* value = nullptr;
  bool repeated = false;  // the key was set before
  bool shadowed = false;  // another entry for the key wins
};

struct Value {
  ValueKind kind = ValueKind::kNull;
  bool boolean = false;
  bool integral = false;     // a number that Go's decoder takes for an integer: see `integer`
  std::int64_t integer = 0;  //
  double real = 0;           // any number
  std::size_t offset = 0;    // byte in the text
  std::size_t end = 0;       // one past the value's last byte
  std::string text;          // a string's value; a number as written
  std::vector<const Value*> items;
  std::vector<Member> members;
  std::size_t size = 1;    // values in the tree under and with this one, aliases counted in full
  std::size_t height = 0;  // nested lists and mappings at the deepest place
  std::size_t bytes = 0;   // of the keys and strings in that tree

  // The entry that wins for `key`, or null. A null value counts as an entry.
  const Member* member(std::string_view key) const;
  // The same entry's value; null if there is none or it is null.
  const Value* find(std::string_view key) const;
};

// "number 5", "string \"a\"", "a list": for messages.
std::string describe(const Value& value);

// From "#" to the end of its line.
struct Comment {
  std::size_t offset = 0;
  std::size_t end = 0;
};

struct Document {
  std::deque<Value> values;
  std::vector<Comment> comments;  // in order; YAML only
  std::size_t end = 0;            // where the document ends; others may follow. YAML only
  const Value* root = nullptr;    // null when `error` is set
  bool json = false;
  // Why there is no tree.
  std::optional<std::string> error;
  std::size_t error_offset = 0;
  // The text is beyond a bound above; it may still be valid.
  bool beyond_limits = false;
};

// Reads the first YAML document of `text`, or JSON if the first character other than a space is
// "{", as kube-scheduler does. An empty text is null.
Document parse_document(std::string_view text, const DocumentLimits& limits = {});

Document read_json(std::string_view text, const DocumentLimits& limits = {});

// The part of a YAML text before a value: a tag, an anchor, and spaces and comments around them.
struct NodeProperties {
  std::string_view tag;    // "!" included; empty if there is none
  std::size_t length = 0;  // up to the value
};

// The properties of the node at the beginning of `text`, which the YAML parser has accepted.
NodeProperties node_properties(std::string_view text);

// Reads the first YAML document of `text` and ignores later ones.
Document read_yaml(std::string_view text, const DocumentLimits& limits = {});

// Splits a file as kubectl does: at lines that begin with "---", and between objects in JSON. The
// parts refer to the file, and some may be empty. Thread-safe.
std::vector<std::string_view> split_documents(std::string_view file);

}  // namespace tightfit
