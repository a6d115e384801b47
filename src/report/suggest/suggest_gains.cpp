// SPDX-License-Identifier: Apache-2.0
// What the chosen option gains, for how long, and what happens without it.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "report/explain_words.hpp"
#include "report/render/amount_text.hpp"
#include "report/saving_words.hpp"
#include "report/suggest/suggest_words.hpp"

namespace tightfit {
namespace {

std::string from_to(const BeforeAndAfter& means) {
  return fmt::format("from {} to {}", mean_text(means.before), mean_text(means.after));
}

std::string rollout_rate(const ForecastSpan& span) {
  return fmt::format("a rollout of each workload every {}, {} (--rollout-interval)",
                     spelled_period(span.rollout_interval),
                     span.is_interval_observed ? "as the ages of the ReplicaSets suggest"
                     : span.is_interval_given  ? "as given"
                                               : "which is a guess");
}

// `compare --duration 7d` shows the first days, so it may choose an option that is not chosen here.
std::string over_time(const SuggestView& view, const std::vector<OptionRow>& rows) {
  std::size_t place = view.suggestion.choice.chosen;
  const bool is_chosen = place != 0;
  for (std::size_t i = 1; i < rows.size() && !is_chosen; ++i) {
    if (view.option(i).is_lasting && rows[i].first.percent > rows[place].first.percent) place = i;
  }
  const OptionRow& row = rows[place];
  const Option& option = view.option(place);
  const bool fades = row.first.percent - row.saving.percent >= 100 * kWorthwhile;
  if (!option.is_lasting ||
      (is_chosen ? option.verdict.reason != Recommendation::Reason::kSaves : !fades)) {
    return "";
  }
  const bool catches_up = fades && view.suggestion.baseline != Baseline::kTodaysNodes;
  return fmt::format("{} saves {} in the first {}{}.",
                     is_chosen ? fmt::format("That is the saving that is left after {}. It",
                                             rough_period(view.period()->long_duration / 2))
                               : fmt::format("The option \"{}\"", row.name),
                     row.first.percent_text(), rough_period(view.period()->duration),
                     catches_up ? ", but the unchanged cluster shrinks too" : "");
}

std::string without_rollouts(const SuggestView& view) {
  const std::optional<double>& left = view.suggestion.without_rollouts;
  if (!left) return "";
  return fmt::format("The saving assumes {}. Without rollouts it is {}.",
                     rollout_rate(*view.period()), percent_text(*left));
}

}  // namespace

std::string by_draining(const SuggestView& view) {
  const Suggestion& found = view.suggestion;
  if (!found.drainable || found.drainable->empty()) return "";
  const auto nodes = std::ssize(*found.drainable);
  const bool is_chosen = found.choice.chosen != 0;
  if (is_chosen &&
      (found.chosen().room.exists() ||
       nodes <= std::llround(static_cast<double>(found.nodes) - found.chosen().nodes))) {
    return "";
  }
  const bool has_peaks = found.needs_history || (found.period && found.period->has_trace);
  return fmt::format("{}`{} drain` can free {} of {} nodes today{}: {}.",
                     is_chosen ? "Without any option, " : "", view.question.program, nodes,
                     found.nodes, has_peaks ? ", which later pods may need" : "",
                     listed_names(*found.drainable, 3));
}

std::string mean_text(double mean) {
  const bool is_whole = mean >= 10 || std::llround(mean * 10) % 10 == 0;
  return fmt::format("{:.{}f}", mean, is_whole ? 0 : 1);
}

std::string option_gain(const SuggestView& view, const std::vector<OptionRow>& rows,
                        std::size_t place) {
  const Option& option = view.option(place);
  if (option.verdict.reason == Recommendation::Reason::kEvictsFewer) {
    return fewer_evictions_text(*rows.front().evictions, *rows[place].evictions,
                                view.period()->duration);
  }
  const RoomGain& room = option.room;
  std::vector<std::string> gains;
  if (room.pending) gains.push_back("Pending pods go " + from_to(*room.pending));
  if (room.wait_minutes) {
    gains.push_back("the minutes that all pods wait go " + from_to(*room.wait_minutes));
  }
  if (room.usable_devices) {
    gains.push_back(fmt::format("usable {} go {}", view.suggestion.by_nodes.device,
                                from_to(*room.usable_devices)));
  }
  if (option.verdict.reason != Recommendation::Reason::kPlacesMore) {
    gains.push_back("this saves about " + rows[place].saving.with_money());
  }
  return gains.empty() ? gain_text(view.tried(option).placement) : joined(gains, ", and ");
}

std::vector<std::string> gain_qualifiers(const SuggestView& view,
                                         const std::vector<OptionRow>& rows) {
  if (!view.has_options()) return {by_draining(view)};
  return {over_time(view, rows), without_rollouts(view), by_draining(view)};
}

std::string baseline_sentences(const SuggestView& view, const OptionRow& baseline) {
  const Suggestion& found = view.suggestion;
  const double drift = found.with_todays_settings.mean;
  if (found.baseline == Baseline::kTodaysNodes || std::abs(drift) < kWorthwhile) return "";
  if (view.period()->has_trace) {
    return fmt::format(
        "If you change nothing, the cluster has {} nodes on average during the trace. Today it has "
        "{}. All savings are measured from that average.",
        baseline.nodes_text(), found.nodes);
  }
  const bool grows = drift < 0;
  const std::string does =
      !grows ? view.cluster().autoscaling.consolidates() ? "should still remove or replace nodes"
                                                         : "should still remove nodes"
      : found.pending > 0 ? "adds nodes for " + counted(found.pending, "Pending pod")
                          : "adds nodes for rollouts";
  const auto today = static_cast<double>(found.monthly);
  const auto shown = [&](double share) { return shown_saving(view, {std::abs(share)}, today); };
  std::string text = fmt::format(
      "Even if you change nothing, {} {}. In the first {}, the cluster then has {} nodes on "
      "average instead of today's {}, and costs {} {} than today.",
      node_autoscaler_name(view), does, rough_period(view.period()->duration),
      baseline.nodes_text(), found.nodes, shown(drift).percent_text(), grows ? "more" : "less");
  if (found.lasting_monthly) {
    const double later = 1 - *found.lasting_monthly / today;
    text += fmt::format(" Later it costs {} {}.", shown(later).with_money(),
                        later < 0 ? "more" : "less");
  }
  text += " All savings are measured from there.";
  if (grows) return text;
  if (found.drift_needs_rollouts) {
    text += found.without_rollouts ? " That needs the rollouts too."
                                   : fmt::format(" That assumes {}.", rollout_rate(*view.period()));
  }
  return text +
         fmt::format(" If the nodes stay, `{} explain node/NAME` says why.", view.question.program);
}

}  // namespace tightfit
