// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "kube/redact/text_meaning.hpp"

namespace tightfit {

// Made-up names that relate to each other as the real ones do. Equal names stay equal, and their
// order stays, which breaks ties. They are replaced word by word, because Kubernetes joins names:
// the ReplicaSet web-7f belongs to the Deployment web.
//
// Pass all texts once, call assign(), and pass them again: only then do the results count. Not
// thread-safe.
class Pseudonyms {
 public:
  explicit Pseudonyms(TextMeaning meaning) : meaning_(meaning) {}

  // The ordinal stays in the names of its pods, and in names that are made from those. Call it
  // before any text is passed.
  void add_stateful_set(std::string name) { stateful_sets_.insert(std::move(name)); }
  void assign();

  // Any text. One that is well known stays.
  std::string name(std::string_view text);
  // The same result, for a text that has to remain a valid key or value of a label.
  std::string label(std::string_view text);
  // Finds the parts of words on which the meaning of the text rests. They stay in all texts, so
  // that joined names still belong together. name() calls it.
  void keep_meaning(std::string_view text);
  // Replaces every word but those, "default" and ordinals, and keeps the punctuation.
  std::string words(std::string_view text);

 private:
  using Table = std::map<std::string, std::string, std::less<>>;

  void assign_words();
  bool is_ordinal(std::string_view before, std::string_view word) const;
  std::string unqualified(std::string_view text);

  std::set<std::string, std::less<>> stateful_sets_;
  TextMeaning meaning_;
  std::set<std::string, std::less<>> examined_;  // by keep_meaning()
  Table kept_parts_;                             // by word
  Table words_;
  Table labels_;  // a replacement if words() would be too long for a label, else ""
  std::map<std::uint64_t, std::size_t> ranks_ = {{0, 0}};  // of texts that are integers
  bool compares_numbers_ = false;                          // the input has Gt or Lt
  bool assigned_ = false;
};

}  // namespace tightfit
