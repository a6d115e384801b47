// SPDX-License-Identifier: Apache-2.0
// A statement opens with one short sentence, so that any of them can be the verdict of an answer
// and the heading of its page. These functions are thread-safe.
#pragma once

#include <string>
#include <string_view>

namespace tightfit {

struct Statement {
  std::string sentence{};
  bool is_risk = false;  // It tells of harm, such as lost pods or a stalled rollout.
  std::string rest{};    // These sentences follow the first one.

  // Appends sentences to the rest, unless they are empty.
  void add(const std::string& sentences);
  std::string text() const { return rest.empty() ? sentence : sentence + " " + rest; }
};

// Returns whether the sentence has at most 20 words, which is the limit for a verdict.
bool is_short(std::string_view sentence);

// Returns "CLAIM: REASON." if that is short, and otherwise "CLAIM. Reason: REASON."
// The reason may have its full stop already.
Statement with_reason(const std::string& claim, std::string reason);

// Returns "CLAIM: CLAUSE." if that is short, and otherwise makes a sentence of each. `joint` takes
// the place of the colon.
// REQUIRES: the clause does not begin with a name, because it may get a capital.
Statement with_clause(const std::string& claim, const std::string& clause,
                      std::string_view joint = ": ");

std::string with_capital(std::string sentence);

}  // namespace tightfit
