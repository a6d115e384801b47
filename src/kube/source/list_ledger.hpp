// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>

#include "document/document.hpp"
#include "kube/objects/input_record.hpp"

namespace tightfit {

// Keeps track of the lists in an input, to tell whether some are missing. Not thread-safe.
class ListLedger {
 public:
  // `list`: an object with the member "items", of which it had `items`. Pages may come in any
  // order and from several files.
  void add(const Value& list, std::size_t items, const std::string& file);
  void add_gaps(InputRecord& record) const;

 private:
  struct Pages {
    std::string file;  // of a page that is not the last; "" if there is none
    bool has_last = false;
    std::size_t items = 0;
    std::size_t at_least = 0;  // how many items there are, by remainingItemCount
  };

  std::size_t count(const std::string& kind) const;

  // By kind and resourceVersion, which all pages of a list share.
  std::map<std::pair<std::string, std::string>, Pages> pages_;
  std::map<std::string, std::size_t> counts_;  // by kind
};

}  // namespace tightfit
