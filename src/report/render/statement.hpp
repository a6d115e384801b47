// SPDX-License-Identifier: Apache-2.0
// A statement opens with one short sentence, so that any of them can be the verdict of an answer
// and the heading of its page. These functions are thread-safe.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tightfit {

struct ProposedFix {
  std::string text;
  bool is_untried = false;  // It promises an outcome that the engine has not confirmed.
  std::string command{};    // It gets a line of its own.

  std::string shown() const { return is_untried ? text + " (not tried)" : text; }
};

struct Statement {
  std::string sentence{};
  bool is_risk = false;  // It tells of harm, such as lost pods or a stalled rollout.
  std::string rest{};    // These sentences follow the first one.

  // Documents have the members above. If there is a claim, the default answer has these instead.
  std::string claim{};
  std::string why{};
  std::vector<ProposedFix> fixes{};
  bool is_detail = false;  // A table says as much.

  // Appends sentences to the rest, unless they are empty.
  void add(const std::string& sentences);
  std::string text() const { return rest.empty() ? sentence : sentence + " " + rest; }
};

// Returns the sentences of both. The first statement may be empty.
Statement operator+(Statement first, const Statement& second);

// Returns whether the sentence has at most 20 words and two lines, as a verdict must.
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
