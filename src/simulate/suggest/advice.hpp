// SPDX-License-Identifier: Apache-2.0
// The verdict of `suggest`, and what the user does about it. The report only words it. All
// functions are thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "explain/caveat.hpp"
#include "simulate/suggest/idle_requests.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {

enum class SuggestOutcome : std::uint8_t {
  kChange,         // an option is recommended
  kChangeNothing,  // the options were judged, and none is worth a change
  kNotSure,        // an option is chosen, but a caveat could reverse that
  kNotJudged,      // there is no forecast, or one that may have missed the option that pays
};

// Why a scheduler configuration that might pay could not be judged.
enum class Unjudged : std::uint8_t {
  kNothing,
  kSchedulerProblem,
  kProviderProfile,
  kUnknownRelease
};

// One complete way to apply an option. The user takes only one.
struct AdvisedRoute {
  enum class Means : std::uint8_t { kOnly, kChart, kOwnScheduler };
  std::size_t option = 0;
  Means means = Means::kOnly;
  std::string subfolder{};  // of its files, with a slash; "" if there is none
  Procedure procedure{};
};

// The release of our chart that runs already.
struct RunningRelease {
  ReleaseState state;
  std::string policy;  // "" if its configuration is not known, or is no ready-made policy
};

struct Advice {
  SuggestOutcome outcome = SuggestOutcome::kNotJudged;
  Caveats caveats{};
  Unjudged unjudged = Unjudged::kNothing;
  bool is_marginal = false;
  // The gain rests only on pods that today's scheduler would lose if all were placed again.
  bool only_keeps_todays_pods = false;
  // The most that fixing blocking workloads, and lowering idle requests, could save on top. Both
  // are shares of today's cost.
  double by_unblocking = 0;
  double by_lower_requests = 0;
  std::optional<RunningRelease> release{};
  std::string chart_problem{};  // why_no_chart(), if that keeps a route from being offered

  std::vector<UserStep> requests{};    // they fetch what the input lacks
  std::vector<AdvisedRoute> routes{};  // the first to try first
  SuggestedFiles files{};              // of all routes, without a chart's plan

  bool recommends() const {
    return outcome == SuggestOutcome::kChange || outcome == SuggestOutcome::kChangeNothing;
  }
};

// Returns today's configuration and the best other one. REQUIRES: the suggestion has options.
std::vector<Configuration> leading_configurations(const Suggestion& suggestion);

// Returns the reasons why the suggestion may be wrong, without those of the input. `of_forecast`
// has those of any forecast with the leading configurations. With `trusts_input`, a kind of objects
// that the input lacks is taken not to exist.
Caveats suggestion_caveats(const Suggestion& suggestion, const Caveats& of_forecast,
                           bool trusts_input);

// `caveats`: those above, and those of the input.
Advice make_advice(const Suggestion& suggestion, const IdleRequests& idle, Caveats caveats);

// Fills in the requests, the routes and their files. In advised_routes.cpp.
void add_routes(const Suggestion& suggestion, Advice& advice);

}  // namespace tightfit
