// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/suggest.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "cluster/job_share.hpp"
#include "simulate/forecast/enough_runs.hpp"
#include "simulate/forecast/scale_down_forecast.hpp"
#include "simulate/suggest/plans.hpp"

namespace tightfit {
namespace {

// From this size on, the forecast is shorter and makes no run that the verdict does not need. One
// run of such a cluster has more rollouts than all runs of a small one.
bool is_large(const SuggestionInput& input, const SuggestionOptions& options) {
  const std::size_t jobs = options.trace ? options.trace->trace->jobs.runs.size() : 0;
  return input.scene.snapshot().pods.size() + jobs >= kLeastPodsToEndEarly;
}

constexpr std::size_t kRunsOfTrace = 5;

// Only clouds set these labels on every node.
bool could_have_autoscaler(const Snapshot& snapshot) {
  return std::ranges::any_of(snapshot.nodes, [](const SnapshotNode& node) {
    return !zone_name(node).empty() || !node_group(node).empty() ||
           !value_at(node.labels, "node.kubernetes.io/instance-type").empty();
  });
}

Scenario scenario_for(const SuggestionInput& input, const SuggestionOptions& options,
                      bool needs_history) {
  Scenario scenario;
  const NodeAutoscaling& autoscaling = options.autoscaling;
  const bool has_no_autoscaler =
      options.has_fixed_nodes ||
      (!autoscaling.flags.scale_down_enabled && !autoscaling.has(NodeAutoscaler::kKarpenter)) ||
      (autoscaling.is_assumed() && !could_have_autoscaler(input.scene.snapshot()));
  if (needs_history || (has_no_autoscaler && !options.trace)) {
    scenario.restarts.rounds = 3;
    return scenario;
  }
  Period& period = scenario.period.emplace();
  period.duration = (is_large(input, options) ? 4 : 7) * loop::Millis{24} * loop::kHour;
  period.trace = options.trace;
  if (period.trace) {
    period.duration =
        std::max(loop::kMinute, period.trace->trace->end - period.trace->trace->begin);
  }
  period.autoscaling = autoscaling;
  return scenario;
}

// Returns whether there was anything to change.
bool tune(const Snapshot& snapshot, NodeAutoscaling& autoscaling) {
  if (autoscaling.main() == NodeAutoscaler::kKarpenter) {
    autoscaling.karpenter.consolidates_all = true;
    return !pools_to_tune(snapshot).empty();
  }
  return std::exchange(autoscaling.flags.threshold, kHigherThreshold) < kHigherThreshold;
}

Money monthly_cost(const Prices& prices, const SnapshotNode& node) {
  const Money hourly =
      prices.empty() ? capacity_cost(node.allocatable) : prices.of(node).value_or(0);
  return saturated(Int128{hourly} * kHoursAMonth);
}

// A flag of the autoscaler takes least. A scheduler that the user has to run takes more than a
// setting of the one that runs, and most if its image has to be built.
constexpr int kThresholdEffort = 1;
int effort_of(const Candidate& candidate) {
  constexpr int kSetting = 2;
  constexpr int kSecondScheduler = 4;
  constexpr int kOwnImage = 6;
  if (candidate.route == Route::kRelease) return kSetting + (candidate.needs_plugin ? 2 : 0);
  if (candidate.needs_plugin) return kOwnImage;
  return candidate.route == Route::kSecondScheduler ? kSecondScheduler : kSetting;
}

// Places in Suggestion::tried: for each policy of one route, its variants.
using Policies = std::vector<std::vector<std::size_t>>;

// Not thread-safe. Refers to its arguments.
class Search {
 public:
  Search(const SuggestionInput& input, const SuggestionOptions& options, Suggestion& made)
      : input_(input),
        options_(options),
        made_(made),
        plans_(options.runs > 0 ? options.runs : made.forecaster->default_runs(),
               options.progress) {
    Scenario scenario = made.forecaster->scenario();
    if (!scenario.period || !tune(input.scene.snapshot(), scenario.period->autoscaling)) return;
    raised_.emplace(input.measurer, input.cluster, input.groups, std::move(scenario));
    may_raise_ = options.has_karpenter() ||
                 (!options.keeps_threshold && provider_rules(options.provider).allows_threshold);
  }

  void run(const std::vector<Policies>& routes) {
    if (options_.progress != nullptr) {
      options_.progress->total = plans_.most_runs() * (may_raise_ ? 4 : 2) + 1;
    }
    place_candidates();
    made_.baseline = find_baseline();
    const bool keeps_nodes = made_.baseline == Baseline::kTodaysNodes;
    OptionJudge judge(
        plans_, plan_of(0), keeps_nodes ? std::optional(cost_today()) : std::nullopt,
        [this](std::size_t before, std::size_t after) { return placing(before, after); });
    if (keeps_nodes) judge.add({}, 0, plan_of(0));
    if (may_raise_) judge.add({.tunes_autoscaler = true}, kThresholdEffort, plan_of(0, true));
    for (const Policies& policies : routes) add_options(policies, judge);
    // Two runs may settle a verdict, but the saving of a history is worth a narrower range.
    if (options_.trace) judge.extend_all(kRunsOfTrace);
    // All runs may show a rare harm.
    judge.extend_all(options_.runs > 0 || !is_large(input_, options_) ? plans_.most_runs()
                                                                      : next_look(0));
    made_.choice = judge.choose();
    made_.options = judge.options();
    summarize();
    bound_gke_profile();
    for (const std::size_t option : {made_.choice.chosen, made_.choice.alternative}) {
      if (option != 0) add_risks(judge.plan(option), made_.options[option]);
    }
  }

 private:
  Plan& plan_of(std::size_t candidate, bool raises = false) {
    return plans_.of(raises ? *raised_ : *made_.forecaster,
                     made_.tried[candidate].candidate.configuration);
  }

  const PlacementVerdict& placing(std::size_t before, std::size_t after) {
    const auto [known, is_new] = placings_.try_emplace({before, after});
    if (is_new) {
      known->second = input_.placement.judge(placed_[before], placed_[after],
                                             made_.forecaster->scenario().period.has_value());
    }
    return known->second;
  }

  void place_candidates() {
    std::vector<Configuration> configurations;
    configurations.reserve(made_.tried.size());
    for (const TriedCandidate& each : made_.tried) {
      configurations.push_back(each.candidate.configuration);
    }
    placed_ = input_.placement.place(configurations);
    for (std::size_t i = 0; i < placed_.size(); ++i) {
      made_.tried[i].placed = placed_[i].measured;
      if (i > 0) made_.tried[i].placement = placing(0, i);
    }
  }

  // In the unit of Plan::costs().
  std::int64_t cost_today() const {
    const Forecaster& forecaster = *made_.forecaster;
    if (forecaster.counts_capacity()) return capacity_of_nodes(input_.cluster.state);
    const std::optional<Period>& period = forecaster.scenario().period;
    if (!period) return made_.monthly;
    return saturated(Int128{made_.monthly} / kHoursAMonth * period->duration / loop::kHour);
  }

  Baseline find_baseline() {
    if (!made_.forecaster->scenario().period) return Baseline::kTodaysNodes;
    // GKE's packing profile is a setting of its autoscaler.
    const bool has_profile = options_.provider == Provider::kGke &&
                             options_.today.source == TodaysScheduler::Source::kPackingProfile;
    if (has_profile || !options_.autoscaling.is_assumed()) return Baseline::kAutoscaler;
    if (options_.trace) return Baseline::kAssumedAutoscaler;
    const bool grows = input_.cluster.state.counts().waiting > 0 &&
                       plans_.weigh(cost_today(), plan_of(0)).share.mean <= -kWorthwhile;
    return grows ? Baseline::kAssumedAutoscaler : Baseline::kTodaysNodes;
  }

  Recommendation judge_candidate(std::size_t candidate) {
    TriedCandidate& tried = made_.tried[candidate];
    const Recommendation verdict = plans_.judge(plan_of(0), plan_of(candidate), tried.placement);
    tried.harms = verdict.reason == Recommendation::Reason::kHarms;
    return verdict;
  }

  // Returns of each policy the variant that places most pods, if it loses none.
  std::vector<std::size_t> safe_variants(const Policies& policies) const {
    const auto pending = [&](std::size_t i) {
      const std::size_t waiting = input_.placement.measurer().place(MeasureId::kPodsWaiting);
      return mean_of(placed_[i].measured.column(waiting));
    };
    std::vector<std::size_t> safe;
    for (std::vector<std::size_t> variants : policies) {
      std::erase_if(variants, [&](std::size_t i) { return made_.tried[i].placement.loses_pods; });
      if (!variants.empty()) safe.push_back(*std::ranges::min_element(variants, {}, pending));
    }
    return safe;
  }

  bool packs(std::size_t candidate) const {
    return made_.tried[candidate].candidate.policy != "default";
  }

  bool is_worth_a_forecast(std::size_t candidate) const {
    const PlacementVerdict& placement = made_.tried[candidate].placement;
    // GKE's profile also changes the autoscaler, so it may pay where packing alone does not.
    const bool is_gke_profile = options_.provider == Provider::kGke && raised_ &&
                                made_.tried[candidate].candidate.route == Route::kPackingProfile;
    // Today's pods tell nothing about those of a trace.
    // Under Karpenter, packing may spare evictions where it frees no node.
    return is_gke_profile || ((options_.trace || options_.has_karpenter()) && packs(candidate)) ||
           placement.places_more() ||
           (packs(candidate) && (placement.frees_capacity || placement.is_too_full));
  }

  // Returns the best of the contenders. A later one has to be clearly better than an earlier one
  // that pays. Those that come close, or take less effort, are added to `rivals`.
  std::size_t choose_lead(const std::vector<std::size_t>& contenders,
                          std::vector<std::size_t>& rivals) {
    // All at once, to keep the processors busy.
    const std::size_t first_runs =
        is_large(input_, options_) ? 1 : made_.forecaster->default_runs() / 3;
    std::vector<Plan*> all = {&plan_of(0)};
    for (const std::size_t each : contenders) all.push_back(&plan_of(each));
    plans_.extend(all, first_runs);
    const auto early_cost = [&](std::size_t candidate) {
      const std::vector<std::int64_t> costs = plan_of(candidate).costs();
      return mean_of(std::span(costs).first(std::min(costs.size(), first_runs)));
    };
    std::size_t lead = contenders.front();
    for (const std::size_t other : std::span(contenders).subspan(1)) {
      const Recommendation held = judge_candidate(lead);
      const bool places_more = made_.tried[other].placement.places_more();
      if (!held.is_harmful() && (held.is_chosen() || !places_more)) {
        const int further_effort =
            effort_of(made_.tried[other].candidate) - effort_of(made_.tried[lead].candidate);
        const bool is_cheaper = early_cost(other) <= early_cost(lead) * (1 - kWorthwhile);
        // A policy that saves too little alone may still pay together with a higher threshold.
        if (is_cheaper && further_effort <= 0 && !held.is_chosen() &&
            !judge_candidate(other).is_harmful()) {
          lead = other;
          continue;
        }
        if (!is_cheaper || !plans_.judge(plan_of(lead), plan_of(other)).is_chosen()) {
          if (further_effort < 0 || (is_cheaper && further_effort > 0)) rivals.push_back(other);
          continue;
        }
      }
      if (judge_candidate(other).is_chosen()) rivals.push_back(std::exchange(lead, other));
    }
    judge_candidate(lead);
    return lead;
  }

  // A threshold that frees no node of today's scheduler hardly frees one of a scheduler that packs.
  // Only in a large cluster would the forecast of both take long.
  bool may_gain_by_threshold() {
    return !is_large(input_, options_) ||
           plans_.weigh(plan_of(0), plan_of(0, true)).verdict != Saving::Verdict::kNone;
  }

  void add_options(const Policies& policies, OptionJudge& judge) {
    std::vector<std::size_t> contenders = safe_variants(policies);
    const auto packing = std::ranges::find_if(contenders, [&](std::size_t i) { return packs(i); });
    const bool is_safe = packing != contenders.end();
    std::size_t lead = is_safe ? *packing : policies.front().front();
    std::erase_if(contenders, [&](std::size_t i) { return !is_worth_a_forecast(i); });
    std::vector<std::size_t> shown;
    if (!contenders.empty()) lead = choose_lead(contenders, shown);
    made_.leads.push_back(lead);
    if (made_.lead == 0 && (is_safe || !contenders.empty())) made_.lead = lead;
    if (contenders.empty()) return;

    shown.push_back(lead);
    std::ranges::sort(shown);
    for (const std::size_t each : shown) {
      judge.add({.candidate = each}, effort_of(made_.tried[each].candidate), plan_of(each));
    }
    if (!may_raise_ || !may_gain_by_threshold()) return;
    for (const std::size_t each : shown) {
      const int effort = effort_of(made_.tried[each].candidate);
      if (each != lead && effort >= effort_of(made_.tried[lead].candidate)) continue;
      judge.add({.tunes_autoscaler = true, .candidate = each}, effort + kThresholdEffort,
                plan_of(each, true));
    }
  }

  void summarize() {
    made_.limits = plan_of(0).limits;
    made_.best = made_.chosen().changes.candidate;
    if (made_.best != 0) made_.lead = made_.best;
    const std::vector<std::int64_t> forecast = plan_of(0).costs();
    const auto today = static_cast<double>(cost_today());
    made_.with_todays_settings =
        estimate_difference(std::vector(forecast.size(), cost_today()), forecast, today);
    const std::vector<std::int64_t>& baseline = made_.options.front().costs;
    made_.baseline_monthly =
        today > 0 ? static_cast<double>(made_.monthly) * mean_of(baseline) / today : 0;
  }

  // Google does not publish the threshold of its profile, so a higher one is tried too.
  void bound_gke_profile() {
    const auto profile = std::ranges::find_if(made_.options, [&](const Option& each) {
      return each.changes.candidate != 0 &&
             made_.tried[each.changes.candidate].candidate.route == Route::kPackingProfile;
    });
    if (!raised_ || options_.has_karpenter() || options_.provider != Provider::kGke ||
        profile == made_.options.end()) {
      return;
    }
    Plan& eager = plan_of(profile->changes.candidate, true);
    plans_.extend({&eager}, profile->costs.size());
    const std::vector<std::int64_t>& baseline = made_.options.front().costs;
    const Estimate saving = estimate_difference(baseline, eager.costs(), mean_of(baseline));
    made_.profile_with_threshold = saving;
    const Option& chosen = made_.chosen();
    const bool keeps_up = chosen.verdict.reason != Recommendation::Reason::kPlacesMore &&
                          saving.mean + kWorthwhile > chosen.verdict.saving.share.mean;
    if (&*profile == &chosen || profile->verdict.is_harmful() || saving.mean < kWorthwhile ||
        !keeps_up) {
      return;
    }
    made_.profile_to_try = static_cast<std::size_t>(profile - made_.options.begin());
  }

  void add_risks(const Plan& plan, Option& option) const {
    option.risks = find_forecast_risks(plan);
    if (const std::size_t candidate = option.changes.candidate; candidate != 0) {
      option.risks.packing = find_packing_risks(input_.placement, placed_[0], placed_[candidate]);
    }
  }

  const SuggestionInput& input_;
  const SuggestionOptions& options_;
  Suggestion& made_;
  std::optional<Forecaster> raised_;  // after tune(), if that changes anything
  bool may_raise_ = false;            // the user can make that change
  Plans plans_;
  std::vector<Placements> placed_;  // by candidate
  std::map<std::pair<std::size_t, std::size_t>, PlacementVerdict> placings_;
};

// Adds the candidates of all routes to Suggestion::tried, and returns their places by route. A
// policy that an easier route offers is not tried again.
std::vector<Policies> add_candidates(const SuggestionInput& input, const SuggestionOptions& options,
                                     Suggestion& made) {
  std::vector<Policies> routes;
  for (const Route route : options.routes) {
    auto candidates = make_candidates(input.scene.snapshot(), made.by_nodes, input.placement.sets(),
                                      options.today, route, options.semantics);
    if (!candidates.ok()) {
      made.scheduler_problem = candidates.status();
      continue;
    }
    const auto earlier = static_cast<std::ptrdiff_t>(made.tried.size());
    Policies policies;
    for (std::vector<Candidate>& variants : candidates.value()) {
      const auto is_same = [&](const TriedCandidate& each) {
        return each.candidate.policy == variants.front().policy;
      };
      if (std::any_of(made.tried.begin() + 1, made.tried.begin() + earlier, is_same)) continue;
      policies.emplace_back();
      for (Candidate& candidate : variants) {
        policies.back().push_back(made.tried.size());
        made.tried.push_back({std::move(candidate)});
      }
    }
    if (!policies.empty()) routes.push_back(std::move(policies));
  }
  return routes;
}

}  // namespace

SuggestionInput::SuggestionInput(const Snapshot& snapshot, const Prices& prices,
                                 Semantics semantics)
    : scene(snapshot, {}),
      measurer(scene, prices),
      cluster(scene, {}, prices, semantics),
      groups(scene, prices, {}),
      placement(snapshot) {}

const Option* Suggestion::find(std::size_t candidate, bool tunes_autoscaler) const {
  // Without a node autoscaler, today's settings are those of the baseline and of a later option.
  const auto found = std::find_if(options.rbegin(), options.rend(), [&](const Option& each) {
    return each.changes.candidate == candidate && each.changes.tunes_autoscaler == tunes_autoscaler;
  });
  return found != options.rend() ? &*found : nullptr;
}

Result<Suggestion, std::string> make_suggestion(const SuggestionInput& input,
                                                const SuggestionOptions& options) {
  const Snapshot& snapshot = input.scene.snapshot();
  Suggestion made{suggest_policy(snapshot)};
  made.tried.push_back({unchanged_candidate(
      options.today, options.routes.empty() ? Route::kSchedulerFile : options.routes.front())});
  const std::vector<Policies> routes = add_candidates(input, options, made);
  if (input.placement.measurer().scene().asked_count() == 0 && !options.trace) {
    if (!routes.empty()) made.tried.erase(made.tried.begin());
    made.tried.erase(made.tried.begin() + 1, made.tried.end());
    return made;
  }

  if (options.trace && options.trace->trace->end - options.trace->trace->begin > kLongestPeriod) {
    return std::string("--trace: it must not span more than 92 days");
  }
  made.needs_history = !options.trace && has_many_ending_pods(snapshot);
  made.forecaster = std::make_unique<Forecaster>(input.measurer, input.cluster, input.groups,
                                                 scenario_for(input, options, made.needs_history));
  if (const Status status = check_scenario(*made.forecaster); !status.ok()) return status.message;
  Int128 monthly = 0;
  for (const SnapshotNode& node : snapshot.nodes) {
    monthly += monthly_cost(input.measurer.prices(), node);
  }
  made.monthly = saturated(monthly);
  Search(input, options, made).run(routes);
  return made;
}

std::vector<const NodePool*> pools_to_tune(const Snapshot& snapshot) {
  std::vector<const NodePool*> pools;
  for (const NodePool& pool : snapshot.node_pools) {
    if (karpenter::consolidating(pool)) pools.push_back(&pool);
  }
  return pools;
}

BlockedNodes find_blocked_nodes(const SuggestionInput& input, const SuggestionOptions& options,
                                const Suggestion& suggestion) {
  if (!suggestion.forecaster || !suggestion.forecaster->scenario().period) return {};
  // The jobs that hold nodes now will end, and the history says what follows them.
  if (suggestion.forecaster->scenario().history() != nullptr) return {};
  NodeAutoscaling autoscaling = options.autoscaling;
  if (suggestion.chosen().changes.tunes_autoscaler) tune(input.scene.snapshot(), autoscaling);
  ScaleDownAnswer answer = forecast_scale_down(input.scene, options.today.configuration,
                                               autoscaling, input.measurer.prices());
  BlockedNodes blocked{std::move(answer.workloads), answer.blocked.size(), 0};
  for (const SnapshotNode* node : answer.blocked) {
    blocked.share += static_cast<double>(monthly_cost(input.measurer.prices(), *node)) /
                     static_cast<double>(std::max<Money>(1, suggestion.monthly));
  }
  blocked.all = std::move(answer);
  return blocked;
}

}  // namespace tightfit
