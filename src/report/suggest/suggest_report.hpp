// SPDX-License-Identifier: Apache-2.0
// The answers of `suggest` and `validate --suggest`. All functions only read.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "report/render/answer.hpp"
#include "simulate/suggest/files.hpp"
#include "simulate/suggest/idle_requests.hpp"
#include "simulate/suggest/suggest.hpp"

namespace tightfit {

// Refers to its first three members. The suggestion must have steps.
struct SuggestView {
  const SuggestionInput& input;
  const SuggestionOptions& options;
  const Suggestion& suggestion;
  BlockedNodes blocked{};
  IdleRequests idle{};
  std::string cluster_name{};
  bool is_gke = false;
  std::vector<SuggestedFile> files{};
  std::string folder{};  // where they are; "": they are not written
  // As words of a shell: the program, today's configuration, and the flags that `compare` shares.
  std::string program{};
  std::string today{};
  std::string flags{};

  const Prices& prices() const { return input.measurer.prices(); }
  const std::optional<Period>& period() const { return suggestion.forecaster->scenario().period; }
};

// A line of the table of steps.
struct StepLine {
  std::string kind{};  // in documents: "NodeAutoscaler"
  std::string name{};
  // "do", "skip", "runs" for what needs nothing done, or "check" for an upper bound.
  std::string advice{};
  std::optional<Estimate> saving{};  // as a share of today's cost
  std::optional<double> nodes{};
  std::optional<double> evictions{};
  std::string detail{};  // sentences; may be ""

  bool is_bound() const { return advice == "check"; }
  bool counts() const { return advice == "do" || advice == "runs"; }
};

// What all formats say.
struct SuggestWords {
  explicit SuggestWords(const SuggestView& view);

  std::string verdict;
  std::vector<StepLine> steps;
  std::vector<std::string> risks;
  std::vector<std::string> scale_outs;  // of HPAs, if requests are lowered
  std::string facts;                    // about the cluster
  std::string basis;                    // how the figures were made
  std::vector<std::string> assumptions;
  std::vector<std::string> next;  // lines of a shell; none if nothing is to be done
};

// The reasons why the suggestion may be wrong.
Caveats suggest_caveats(const SuggestView& view);

// One screen, a page, a picture or a document.
Answer suggest_report(const SuggestView& view, const OutputStyle& style);

// For `validate --suggest`: the file of the best candidate, after comments with the results of all.
Answer suggested_configuration(const SuggestionInput& input, const Suggestion& suggestion);

// Whether that is kube-scheduler's default, because no candidate does better.
bool writes_default(const Suggestion& suggestion);

// The sets of nodes that the rule packing-crowds-out warns of.
std::vector<ClusterFacts::NeededNodes> find_needed_nodes(const Snapshot& snapshot);

}  // namespace tightfit
