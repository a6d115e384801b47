// SPDX-License-Identifier: Apache-2.0
// What all formats of `suggest` say. All functions only read.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "report/render/answer.hpp"
#include "report/suggest/option_rows.hpp"

namespace tightfit {

// A saving that no option has, because it takes changes to workloads. It is an upper bound.
struct SavingBound {
  std::string kind;  // in documents: "IdleRequests"
  std::string name;
  ShownSaving saving;  // of today's cost
  std::string detail;
};

struct SuggestWords {
  explicit SuggestWords(const SuggestView& view);

  std::string headline;                 // one sentence
  std::vector<std::string> qualifiers;  // the sentences that follow it; some may be ""
  std::string left_out;                 // which workloads are not restarted; may be ""
  std::string baseline;                 // how "change nothing" differs from today; may be ""
  ShownSaving baseline_cost;            // all of it
  std::vector<OptionRow> rows;          // by option, as are the next two
  std::vector<std::string> row_details;
  std::vector<std::vector<std::string>> risks;
  std::vector<std::string> details;   // all that explains the table
  std::vector<std::string> refusals;  // those of them that say why an option is ruled out
  std::vector<SavingBound> bounds;
  std::vector<std::string> idle_notes;  // on what the table of idle requests leaves out
  std::vector<std::string> scale_outs;  // of HPAs, if requests are lowered
  std::string facts;                    // about the cluster
  std::string basis;                    // how the figures were made
  std::vector<std::string> assumptions;

  // The headline with its qualifiers.
  std::string verdict() const;
};

// Returns the workloads whose restart the advice does without, because it would do harm.
std::vector<const ListedWorkload*> left_out_workloads(const SuggestView& view);

// Why a candidate is no option, or "" if it is one. In suggest_words.cpp.
std::string why_no_option(const SuggestView& view, std::size_t candidate);

// What the NodePools keep Karpenter from doing, and which nodes it replaces. In
// suggest_node_pools.cpp.
std::vector<std::string> node_pool_sentences(const SuggestView& view);

// These are in suggest_gains.cpp.
// "3", or "2.4" for a small mean that is not whole.
std::string mean_text(double mean);
// What the option gains, as a clause.
std::string option_gain(const SuggestView& view, const std::vector<OptionRow>& rows,
                        std::size_t place);
// What `drain` can free; may be "".
std::string by_draining(const SuggestView& view);
// How the saving changes with time and with rollouts, and by_draining(). Some may be "".
std::vector<std::string> gain_qualifiers(const SuggestView& view,
                                         const std::vector<OptionRow>& rows);
// How "change nothing" differs from today; may be "".
std::string baseline_sentences(const SuggestView& view, const OptionRow& baseline);

// Each risk with its remedy. In suggest_risks.cpp.
std::vector<std::string> risk_sentences(const SuggestView& view, const Option& option);

// Returns a sentence that says which workloads to spread. REQUIRES: the option risks quorums.
std::string quorum_remedy(const Option& option);

// In suggest_document.cpp.
Json suggestion_json(const SuggestView& view, const SuggestWords& words);

}  // namespace tightfit
