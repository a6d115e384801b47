// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>
#include <vector>

#include "kube/source/json_tape.hpp"
#include "manifest/api_types.hpp"

namespace tightfit {

// Tells the fast reader which objects to leave to check_fields(). It remembers the words that it
// has looked up, so it is for one thread.
class TapeSpeller {
 public:
  // Whether check_fields() may find an unknown field or word in an object, unless that comes from
  // an API server. `kind`: if it names none.
  bool may_be_misspelt(const TapeValue& root, std::string_view kind);

 private:
  struct KnownWord {
    const ApiType* of = nullptr;
    std::string_view word;  // one of its names
    const ApiType* field = nullptr;
  };

  // Returns null if the word is not one of the type's names. The next call may change the result.
  const KnownWord* look_up(const ApiType& type, std::string_view word);
  bool takes(const ApiType& type, std::string_view word);
  bool has_unknown(const TapeValue& value, const ApiType& type);

  std::vector<KnownWord> known_;  // by a hash of type and word
};

}  // namespace tightfit
