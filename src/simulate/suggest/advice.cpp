// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/advice.hpp"

#include <algorithm>
#include <utility>

namespace tightfit {
namespace {

bool only_keeps_todays_pods(const PlacementVerdict& placement) {
  constexpr double kHalf = 0.5;
  return placement.places_more() &&
         (!placement.devices || placement.devices->after < placement.devices->today + kHalf) &&
         (!placement.pending || placement.pending->after > placement.pending->today - kHalf);
}

Unjudged find_unjudged(const Suggestion& suggestion) {
  if (!suggestion.scheduler_problem.empty()) return Unjudged::kSchedulerProblem;
  if (suggestion.profile_to_try != 0) return Unjudged::kProviderProfile;
  return suggestion.situation->today.source == TodaysScheduler::Source::kReleaseAssumed
             ? Unjudged::kUnknownRelease
             : Unjudged::kNothing;
}

SuggestOutcome outcome_of(const Suggestion& suggestion, const Advice& advice) {
  const bool is_sure = is_certain(advice.caveats);
  if (suggestion.choice.chosen != 0) {
    const auto withholds = [&](const Caveat& each) {
      return each.decides() &&
             (each.kind != CaveatKind::kNoPrice || !suggestion.chosen().gives_room());
    };
    return std::ranges::any_of(advice.caveats, withholds) ? SuggestOutcome::kNotSure
                                                          : SuggestOutcome::kChange;
  }
  const Recommendation& closest = suggestion.options[suggestion.choice.marginal].verdict;
  const bool may_pay = closest.reason == Recommendation::Reason::kUnclear &&
                       closest.saving.share.mean >= kWorthwhile;
  return is_sure && !may_pay && advice.unjudged == Unjudged::kNothing
             ? SuggestOutcome::kChangeNothing
             : SuggestOutcome::kNotJudged;
}

void bound_further_savings(const Suggestion& suggestion, const IdleRequests& idle, Advice& advice) {
  const auto today = static_cast<double>(suggestion.monthly);
  const double left = (today > 0 ? suggestion.baseline_monthly / today : 1) *
                      (1 - suggestion.chosen().first_saving.mean);
  // One node has to stay.
  const double most = std::max(0.0, left - 1 / static_cast<double>(suggestion.nodes));
  advice.by_unblocking = std::min(most, suggestion.blocked.share);
  advice.by_lower_requests = std::min(most, left * idle.share);
}

std::optional<RunningRelease> running_release(const Suggestion& suggestion) {
  const Situation& cluster = *suggestion.situation;
  const TodaysScheduler& today = cluster.today;
  if (!today.release) return std::nullopt;
  const bool is_known = today.source == TodaysScheduler::Source::kRelease;
  return RunningRelease{
      release_state(*cluster.snapshot, *today.release),
      is_known ? todays_policy(*cluster.snapshot, suggestion.by_nodes, today, cluster.semantics)
               : ""};
}

}  // namespace

Advice make_advice(const Suggestion& suggestion, const IdleRequests& idle, Caveats caveats) {
  Advice advice{.caveats = std::move(caveats), .release = running_release(suggestion)};
  if (!suggestion.options.empty()) {
    advice.unjudged = find_unjudged(suggestion);
    advice.outcome = outcome_of(suggestion, advice);
    advice.only_keeps_todays_pods =
        !suggestion.chosen().room.exists() &&
        only_keeps_todays_pods(suggestion.tried_of(suggestion.chosen()).placement);
    advice.is_marginal = suggestion.choice.marginal != 0 || suggestion.choice.close_rival != 0 ||
                         advice.only_keeps_todays_pods;
    bound_further_savings(suggestion, idle, advice);
  }
  add_routes(suggestion, advice);
  return advice;
}

}  // namespace tightfit
