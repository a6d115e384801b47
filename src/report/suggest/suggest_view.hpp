// SPDX-License-Identifier: Apache-2.0
// What the answer of `suggest` is made from.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "report/render/answer.hpp"
#include "report/suggest/shell_lines.hpp"
#include "simulate/suggest/advice.hpp"

namespace tightfit {

// Refers to its first four members.
struct SuggestView {  // NOLINT(bugprone-exception-escape): moving a Json does not throw
  const Suggestion& suggestion;
  const Advice& advice;
  const IdleRequests& idle;
  const Prices& prices;
  // Why the provider is assumed, as a clause; "" if the nodes show none.
  std::string provider_evidence{};
  Caveats own_caveats{};  // those of the advice that the program does not add to every answer
  std::string cluster_name{};
  AskedQuestion question{};
  // Returns where a page of the manual is on this machine. Null if that is unknown.
  std::string (*locate_page)(std::string_view) = nullptr;
  // What every forecast over time says, from report/forecast.
  std::vector<std::string> job_assumptions{};
  std::vector<std::string> autoscaler_assumptions{};
  Json history{};

  std::string folder{};                 // of the files; "": they are not written
  std::vector<std::string> replaced{};  // those that had another content before

  bool has_options() const { return !suggestion.options.empty(); }
  const Situation& cluster() const { return *suggestion.situation; }
  const ProviderRules& provider() const { return provider_rules(cluster().provider); }
  const std::optional<ForecastSpan>& period() const { return suggestion.period; }
  const Option& option(std::size_t place) const { return suggestion.options[place]; }
  const TriedCandidate& tried(const Option& option) const { return suggestion.tried_of(option); }
};

}  // namespace tightfit
