// SPDX-License-Identifier: Apache-2.0
#include "report/forecast/recommendation_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>
#include <utility>

#include "base/require.hpp"
#include "report/crowding_text.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/job_words.hpp"

namespace tightfit {
namespace {

using Reason = Recommendation::Reason;

// Without these words, a verdict that rests on a PlacementVerdict would seem to contradict the
// measures of the forecast below it.
constexpr std::string_view kSeparateCheck = "The table does not show that separate check:";

// "17% (14 to 20%) against default, about 620 USD a month"
std::string saving_text(const ForecastView& view, const Recommendation& verdict) {
  const Forecaster& forecaster = view.forecaster;
  const Scenario& scenario = forecaster.scenario();
  const ComparedConfiguration& first = view.compared(0);
  std::string text = fmt::format("{}{} against {}", estimate_text(verdict.saving.share),
                                 scenario.finds_additions       ? " on new nodes"
                                 : forecaster.counts_capacity() ? " of the capacity"
                                                                : "",
                                 first.name);
  if (forecaster.measurer().prices().empty()) return text;
  const double money = mean_of(first.column(*cost_place(forecaster))) * verdict.saving.share.mean;
  return fmt::format("{}, about {} {}", text, rough_money(money, view.currency()),
                     scenario.period ? "in " + period_text(scenario.period->duration) : "a month");
}

// Lists the configurations after the first one, beginning with the one that does the least harm.
std::vector<std::size_t> alternatives_by_harm(const ForecastView& view) {
  std::vector<std::size_t> order(view.count() - 1);
  std::iota(order.begin(), order.end(), 1);
  std::ranges::stable_sort(order, {}, [&](std::size_t i) {
    const auto mean = [&](MeasureId id) {
      const auto place = view.forecaster.find(id);
      return place ? mean_of(view.compared(i).column(*place)) : 0;
    };
    return std::tuple(mean(MeasureId::kPodsLost), mean(MeasureId::kPodsWaiting),
                      mean(MeasureId::kRolloutsStalled));
  });
  return order;
}

std::vector<Statement> choice_sentences(const ForecastView& view, std::size_t chosen,
                                        const Recommendation& verdict) {
  const std::string& name = view.compared(chosen).name;
  const PlacementVerdict& placement = view.forecast.placements[chosen];
  const auto evictions = [&](std::size_t i) {
    return std::llround(
        mean_of(view.compared(i).column(*view.forecaster.find(MeasureId::kEvictions))));
  };
  const std::string choice = "Choose " + name;
  std::vector<Statement> sentences;
  if (verdict.reason == Reason::kSaves) {
    sentences.push_back(with_clause(choice, "it saves " + saving_text(view, verdict)));
  } else if (verdict.reason == Reason::kEvictsFewer) {
    sentences.push_back(
        with_clause(choice, fewer_evictions_text(evictions(0), evictions(chosen),
                                                 view.forecaster.scenario().period->duration)));
  } else {
    sentences.push_back(
        {.sentence = choice + ": it finds room for more pods if all pods are placed again.",
         .rest = fmt::format("{} {}.", kSeparateCheck, gain_text(placement))});
  }
  if (view.forecaster.scenario().history() != nullptr) {
    sentences.push_back(
        {fmt::format("With {}, {}.", name,
                     wait_change_text(job_wait_of(view.forecaster, view.compared(0)),
                                      job_wait_of(view.forecaster, view.compared(chosen))))});
  }
  if (verdict.harm.exists()) {
    sentences.push_back({fmt::format("With {}, {}.", name, harm_text(verdict)), true});
  }
  if (placement.loss.exists()) {
    sentences.push_back({fmt::format("{} {}.", name, loss_text(placement)), true});
  }
  if (placement.quorums && !verdict.risks_quorums()) {
    sentences.push_back(
        {fmt::format("If {} places all pods again, {}.", name, quorum_text(*placement.quorums)),
         true});
  }
  return sentences;
}

// `told`: the configuration whose quorums the sentences name already, or 0.
std::vector<Statement> with_added_risks(std::vector<Statement> sentences, const ForecastView& view,
                                        std::size_t told) {
  bool is_unknown = false;
  for (std::size_t i = 1; i < view.count(); ++i) {
    const auto warn = [&](const std::string& clause) {
      sentences.push_back({fmt::format("With {}, {}.", view.compared(i).name, clause), true});
    };
    const AddedRisks added =
        find_added_risks(view.forecaster.measures(), view.compared(0), view.compared(i));
    if (i != told && added.quorums.excess.exists()) warn(quorum_text(added.quorums));
    if (added.memory) warn(overcommitment_text(*added.memory));
    is_unknown = is_unknown || added.is_unknown;
  }
  if (is_unknown) sentences.front().add(kRisksUnknown);
  return sentences;
}

}  // namespace

std::string refusal_text(const Recommendation& verdict, const PlacementVerdict& placement,
                         bool frees_nodes) {
  TIGHTFIT_REQUIRE(verdict.reason != Recommendation::Reason::kCrowdsOut);
  if (verdict.harm.exists()) return "does harm: " + harm_text(verdict);
  const Saving& saving = verdict.saving;
  const Estimate& share = saving.share;
  const std::string runs = counted(saving.runs, "run");
  if (share.high < 0 && whole_percent(share.mean) < 0) {
    return fmt::format("costs {} more", estimate_text({-share.mean, -share.high, -share.low}));
  }
  if (saving.cheaper == 0) {
    return fmt::format("{} (0 of {}){}", frees_nodes ? "frees no node" : "saves nothing", runs,
                       !placement.is_checked || placement.is_too_full ? ""
                       : placement.frees_capacity ? ", though it would if all pods moved at once"
                                                  : ", not even if all pods are placed again");
  }
  if (verdict.reason == Reason::kUnclear) {
    return fmt::format("saves {}, which is not clear from {} (--runs)", estimate_text(share), runs);
  }
  return fmt::format("saves {}, which is {} worth a change", estimate_text(share),
                     saving.share.low > 0 && whole_percent(share.mean) >= whole_percent(kWorthwhile)
                         ? "hardly"
                         : "not");
}

std::vector<Statement> recommendation_sentences(const ForecastView& view) {
  TIGHTFIT_REQUIRE(view.count() > 1);
  const Forecaster& forecaster = view.forecaster;
  const ComparedConfiguration& first = view.compared(0);
  const std::vector<PlacementVerdict>& placements = view.forecast.placements;
  std::vector<Recommendation> verdicts(view.count());
  std::size_t best = 1;
  const auto rank = [&](std::size_t i) {
    // As in suggest, a Pending pod that starts counts before any saving.
    const std::size_t waiting = *forecaster.find(MeasureId::kPodsWaiting);
    const std::int64_t started = first.median(waiting) - view.compared(i).median(waiting);
    return std::tuple(verdicts[i].is_chosen() ? std::max<std::int64_t>(0, started) : 0,
                      verdicts[i].reason, verdicts[i].saving.share.mean);
  };
  for (std::size_t i = 1; i < view.count(); ++i) {
    verdicts[i] = recommend(forecaster, first, view.compared(i), placements[i]);
    if (rank(i) > rank(best)) best = i;
  }

  if (lacks_history(forecaster) && !verdicts[best].is_harmful() &&
      !placements[best].places_more()) {
    return with_added_risks(
        {Statement{"No configuration is recommended without a full history of the jobs."}}, view,
        0);
  }
  std::vector<Statement> sentences;
  if (verdicts[best].is_chosen()) sentences = choice_sentences(view, best, verdicts[best]);
  for (const std::size_t i : alternatives_by_harm(view)) {
    if (!sentences.empty()) break;
    const Recommendation back = recommend(forecaster, view.compared(i), first, {});
    if (!back.harm.is_real() || verdicts[i].is_harmful() || verdicts[i].harm.exists()) continue;
    sentences.push_back(with_clause("Consider " + view.compared(i).name,
                                    fmt::format("with {}, {}", first.name, harm_text(back))));
  }
  if (sentences.empty() && verdicts[best].reason == Reason::kCrowdsOut) {
    const std::string& name = view.compared(best).name;
    sentences.push_back(
        {fmt::format("Keep {}: {} can leave pods Pending if all pods are placed again.", first.name,
                     name),
         true, fmt::format("{} {} {}.", kSeparateCheck, name, loss_text(placements[best]))});
  }
  const bool tells_harm = verdicts[best].is_chosen() || sentences.empty();
  if (sentences.empty()) {
    const Recommendation& verdict = verdicts[best];
    const std::string& name = view.compared(best).name;
    std::string why = name + " is not safer";
    if (verdict.harm.exists()) {
      why = fmt::format("with {}, {}", name, harm_text(verdict));
    } else if (verdict.is_harmful() || cost_place(forecaster)) {
      why = name + " " +
            refusal_text(verdict, placements[best], !forecaster.scenario().pays_empty_nodes());
    }
    sentences.push_back(with_reason("Keep " + first.name, why));
    sentences.back().is_risk = verdict.is_harmful() || verdict.harm.exists();
    if (verdict.risks_quorums()) {
      Statement& keep = sentences.back();
      keep.claim = fmt::format("Keep {}: {} risks a quorum.", first.name, name);
      keep.why = with_capital(why) + ".";
      keep.fixes = {{spread_advice("each StatefulSet with a quorum", verdict.harmed), true}};
      keep.add(spread_advice("such a workload", verdict.harmed));
    }
  }
  for (std::size_t i = 1; i < view.count(); ++i) {
    if (i == best) continue;
    const Recommendation& own = verdicts[i];
    sentences.front().why += fmt::format(
        "{}{} {}.", sentences.front().why.empty() ? "" : " ", view.compared(i).name,
        own.reason == Reason::kCrowdsOut ? loss_text(placements[i])
        : own.reason == Reason::kSaves   ? "saves " + estimate_text(own.saving.share)
        : own.is_chosen()                ? "gains less"
        : own.harm.exists() || cost_place(forecaster)
            ? refusal_text(own, placements[i], !forecaster.scenario().pays_empty_nodes())
            : "is not safer");
  }
  for (std::size_t i = 1; i < view.count(); ++i) {
    if (!placements[i].loses_pods || !placements[i].crowding) continue;
    sentences.front().add(fmt::format("If all pods are placed again, {} {}", view.compared(i).name,
                                      crowding_advice(*placements[i].crowding)));
  }
  return with_added_risks(std::move(sentences), view,
                          tells_harm && verdicts[best].risks_quorums() ? best : 0);
}

}  // namespace tightfit
