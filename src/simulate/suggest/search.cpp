// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/search.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/require.hpp"
#include "simulate/forecast/enough_runs.hpp"
#include "simulate/forecast/scale_down_forecast.hpp"
#include "simulate/suggest/device_taint.hpp"
#include "simulate/suggest/forecast_risks.hpp"
#include "simulate/suggest/option_forecasts.hpp"
#include "simulate/suggest/options.hpp"
#include "simulate/suggest/room_gain.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kRunsOfTrace = 5;

// Few runs of a small cluster are much like chance, and more of them cost little.
std::size_t runs_for_harm(const SuggestionInput& input, const SuggestionOptions& options) {
  constexpr std::size_t kFewPods = 500;
  if (options.runs > 0) return options.runs;
  if (is_large(input, options)) return 5;
  return input.scene.snapshot().pods.size() < kFewPods && !options.trace ? 101 : 31;
}

// Not thread-safe. Refers to its arguments.
class Search {
 public:
  Search(const SuggestionInput& input, const SuggestionOptions& options, Suggestion& made)
      : input_(input),
        options_(options),
        cluster_(options.situation),
        made_(made),
        plans_(made.usual_runs, runs_for_harm(input, options), options.progress),
        forecasts_(made, plans_),
        // All runs may show a rare harm.
        full_runs_(options.runs > 0 || !is_large(input, options) ? made.usual_runs : next_look(0)),
        horizons_(made, plans_, full_runs_) {}

  void run(const std::vector<Policies>& routes) {
    make_changes();
    place_candidates();
    made_.baseline = find_baseline();
    OptionJudge::Baselines baselines = make_baselines();
    baselines.ignores_savings = made_.needs_history && !options_.wants_one_file;
    baselines.device = made_.by_nodes.device;
    OptionJudge judge(plans_, horizons_, baselines, [this](std::size_t before, std::size_t after) {
      return placing(before, after);
    });
    if (baselines.removal != nullptr) add_option({}, judge);
    // Nobody is surprised that restarts alone empty no node.
    if (!made_.period &&
        (plans_.judge(baselines.unchanged, plan_of(0)).is_chosen() || gains_room(0))) {
      add_option(changes_of(0), judge);
    }
    for (const OptionChanges& each : tunings_) add_option(each, judge);
    for (const Policies& policies : routes) add_options(policies, judge);
    choose(judge);
    // Our image has to beat every stock configuration, also those that began badly.
    if (made_.tried_of(made_.chosen()).candidate.needs_plugin) {
      const OptionChanges tunings =
          made_.chosen().changes.without(ChangeRole::kPlacement).without(ChangeRole::kRemoval);
      for (const std::size_t each : stock_) add_candidate(each, tunings, judge);
      choose(judge);
    }
    summarize(baselines.unchanged);
    bound_gke_profile();
    if (options_.wants_one_file) return;
    // Whoever learns which workloads rule an option out can spread them, and then take the option.
    for (std::size_t i = 1; i < made_.options.size(); ++i) {
      Option& option = made_.options[i];
      if (!option.verdict.is_harmful() || !option.verdict.risks_quorums()) continue;
      option.risks =
          find_forecast_risks(baselines.unchanged, judge.plan(i), /*starts_evicting=*/false);
    }
    for (const std::size_t option : made_.offered()) {
      examine(baselines.unchanged, judge.plan(option), made_.options[option]);
    }
    weigh_left_out();
    weigh_rollouts(judge.plan(made_.choice.chosen));
    find_blocked_nodes();
  }

 private:
  const PlannedChange* keep(OwnedChange change) {
    return change ? made_.changes.emplace_back(std::move(change)).get() : nullptr;
  }

  void make_changes() {
    for (const auto make : kTunings) {
      const PlannedChange* const tuning = keep(make(made_));
      if (tuning == nullptr) continue;
      const std::vector<OptionChanges> earlier = tunings_;
      tunings_.push_back({{tuning}});
      for (const OptionChanges& each : earlier) tunings_.push_back(each.with(tuning));
    }
    RestartList& all = made_.tried.front().restarts;
    all = list_restarts(input_.cluster.state, cluster_.today.configuration,
                        options_.loses_empty_dirs);
    // A rollout that stalls only with a candidate is that candidate's harm, so it stays listed.
    if (!made_.period) forecasts_.leave_out_stalls(all, 0, false, full_runs_);
    placements_.push_back(made_.period ? nullptr : keep(change_scheduler(made_, 0)));
    const UnroutedPods unrouted = find_unrouted_pods(input_.scene.snapshot());
    for (std::size_t i = 1; i < made_.tried.size(); ++i) {
      Candidate& candidate = made_.tried[i].candidate;
      // The cluster's own scheduler also packs the pods that routing has to leave out.
      if (candidate.route == Route::kFileOrChart && unrouted.are_many_of(made_.pods)) {
        candidate.has_chart = false;
      }
      const bool is_routed = candidate.has_chart && candidate.route != Route::kRelease;
      made_.tried[i].restarts =
          candidate.route == Route::kTaint
              ? restarts_for_taint(all, input_.cluster.state, candidate)
              : restarts_for(all, candidate, is_routed ? unrouted : UnroutedPods());
      placements_.push_back(keep(change_scheduler(made_, i)));
    }
  }

  OptionChanges changes_of(std::size_t candidate, const OptionChanges& tunings = {}) const {
    return tunings.with(placements_[candidate]);
  }
  Plan& plan_of(std::size_t candidate) { return forecasts_.of(changes_of(candidate)); }
  int effort(std::size_t candidate) const { return placements_[candidate]->traits.effort; }
  void add_option(const OptionChanges& changes, OptionJudge& judge) {
    judge.add(changes, forecasts_.of(changes));
  }

  // Also adds the options that the steps may lead through.
  void add_candidate(std::size_t candidate, const OptionChanges& tunings, OptionJudge& judge) {
    add_option(changes_of(candidate), judge);
    for (const OptionChanges& each : tunings_) {
      if (tunings.includes(each)) add_option(changes_of(candidate, each), judge);
    }
  }

  OptionJudge::Baselines make_baselines() {
    if (made_.baseline != Baseline::kTodaysNodes || options_.trace) return {plan_of(0), plan_of(0)};
    Scenario scenario = forecasts_.scenario_of({});
    if (scenario.period) scenario.period->autoscaling.flags.scale_down_enabled = false;
    return {made_.period ? forecasts_.of(scenario, 0) : forecasts_.of({}), plan_of(0),
            keep(remove_nodes(made_)), cost_today()};
  }

  void choose(OptionJudge& judge) {
    // Two runs may settle a verdict, but the saving of a history is worth a narrower range.
    if (options_.trace) judge.extend_all(kRunsOfTrace);
    // The baseline alone has no harm to find.
    judge.extend_all(judge.options().size() > 1 || options_.runs > 0 ? full_runs_ : next_look(0));
    made_.choice = judge.choose();
    made_.options = judge.options();
  }

  const PlacementVerdict& placing(std::size_t before, std::size_t after) {
    const auto [known, is_new] = placings_.try_emplace({before, after});
    if (is_new) {
      known->second = input_.placement.judge(
          placed_[before], placed_[after],
          growth_of(*made_.forecaster, made_.tried[after].candidate.configuration));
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
    if (!made_.autoscales()) return Baseline::kTodaysNodes;
    // GKE's packing profile is a setting of its autoscaler.
    const bool has_profile = cluster_.provider == Provider::kGke &&
                             cluster_.today.source == TodaysScheduler::Source::kPackingProfile;
    if (has_profile || !cluster_.autoscaling.is_assumed()) return Baseline::kAutoscaler;
    if (options_.trace) return Baseline::kAssumedAutoscaler;
    const bool grows = input_.cluster.state.counts().waiting > 0 &&
                       plans_.weigh(cost_today(), plan_of(0)).share.mean <= -kWorthwhile;
    return grows ? Baseline::kAssumedAutoscaler : Baseline::kTodaysNodes;
  }

  Recommendation judge_candidate(std::size_t candidate) {
    TriedCandidate& tried = made_.tried[candidate];
    const Recommendation verdict = plans_.judge(plan_of(0), plan_of(candidate), tried.placement);
    tried.harms = verdict.reason == Recommendation::Reason::kHarms;
    tried.risks_quorums = tried.harms && verdict.risks_quorums();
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

  bool is_taint(std::size_t candidate) const {
    return made_.tried[candidate].candidate.route == Route::kTaint;
  }
  bool packs(std::size_t candidate) const {
    return made_.tried[candidate].candidate.policy != "default";
  }

  bool has_gke_threshold() const {
    return cluster_.provider == Provider::kGke && made_.autoscales() &&
           !cluster_.autoscaling.consolidates() &&
           cluster_.autoscaling.flags.threshold < kHigherThreshold;
  }

  bool may_gain_room() const {
    return !made_.autoscales() &&
           (options_.trace || made_.pending > 0 || !made_.by_nodes.device.empty());
  }

  bool gains_room(std::size_t candidate) {
    if (!may_gain_room()) return false;
    Plan& unchanged = forecasts_.of({});
    plans_.extend({&unchanged, &plan_of(candidate)}, full_runs_);
    return find_room_gain(unchanged, plan_of(candidate), made_.by_nodes.device).exists();
  }

  bool is_worth_a_forecast(std::size_t candidate) const {
    const PlacementVerdict& placement = made_.tried[candidate].placement;
    // GKE's profile also changes the autoscaler, so it may pay where packing alone does not.
    const bool is_gke_profile =
        has_gke_threshold() && made_.tried[candidate].candidate.route == Route::kPackingProfile;
    // Today's pods tell nothing about those of a trace.
    // Under Karpenter, packing may spare evictions where it frees no node.
    return is_gke_profile || is_taint(candidate) ||
           ((options_.trace || cluster_.autoscaling.consolidates()) && packs(candidate)) ||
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
        const int further_effort = effort(other) - effort(lead);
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

  // A tuning that frees no node of today's scheduler hardly frees one of a scheduler that packs.
  // Only in a large cluster would the forecast of both take long.
  bool may_gain_by(const OptionChanges& tunings) {
    return !is_large(input_, options_) ||
           plans_.weigh(plan_of(0), forecasts_.of(tunings)).verdict != Saving::Verdict::kNone;
  }

  void add_options(const Policies& policies, OptionJudge& judge) {
    std::vector<std::size_t> contenders = safe_variants(policies);
    const auto packing = std::ranges::find_if(contenders, [&](std::size_t i) { return packs(i); });
    const bool is_safe = packing != contenders.end();
    std::size_t lead = is_safe ? *packing : policies.front().front();
    std::erase_if(contenders,
                  [&](std::size_t i) { return !is_worth_a_forecast(i) && !gains_room(i); });
    for (const std::size_t each : contenders) {
      if (!made_.tried[each].candidate.needs_plugin) stock_.push_back(each);
    }
    std::vector<std::size_t> shown;
    if (!contenders.empty()) lead = choose_lead(contenders, shown);
    made_.leads.push_back(lead);
    if (made_.lead == 0 && (is_safe || !contenders.empty()) && !is_taint(lead)) made_.lead = lead;
    if (contenders.empty()) return;

    shown.push_back(lead);
    std::ranges::copy_if(contenders, std::back_inserter(shown),
                         [&](std::size_t each) { return gains_room(each); });
    std::ranges::sort(shown);
    for (const std::size_t each : shown) add_candidate(each, {}, judge);
    for (const OptionChanges& tunings : tunings_) {
      if (!may_gain_by(tunings)) continue;
      for (const std::size_t each : shown) {
        if (each == lead || effort(each) < effort(lead)) add_candidate(each, tunings, judge);
      }
    }
  }

  void summarize(const Plan& unchanged) {
    made_.limits = plan_of(0).limits;
    made_.stalled_anyway = usually_troubled(unchanged, &Troubles::stalled);
    made_.options.front().risks.stopping = usually_troubled(unchanged, &Troubles::short_of_pods);
    made_.best = made_.chosen().changes.candidate();
    if (made_.best != 0 && !is_taint(made_.best)) made_.lead = made_.best;
    const std::vector<std::int64_t> forecast = made_.find(0)->costs;
    const auto today = static_cast<double>(cost_today());
    made_.with_todays_settings =
        estimate_difference(std::vector(forecast.size(), cost_today()), forecast, today);
    const std::vector<std::int64_t>& baseline = made_.options.front().costs;
    made_.baseline_monthly =
        today > 0 ? static_cast<double>(made_.monthly) * mean_of(baseline) / today : 0;
    made_.lasting_monthly = made_.baseline == Baseline::kTodaysNodes
                                ? made_.baseline_monthly
                                : horizons_.lasting_monthly(plan_of(0));
  }

  // `before` counts only if an autoscaler runs today.
  Estimate lasting_saving(Plan& before, Plan& after) {
    const bool keeps_nodes = made_.baseline == Baseline::kTodaysNodes;
    const Saving searched =
        keeps_nodes ? plans_.weigh(cost_today(), after) : plans_.weigh(before, after);
    return horizons_.lasting(searched, keeps_nodes ? nullptr : &before, after, false)
        .value_or(searched)
        .share;
  }

  // Google does not publish the threshold of its profile, so a higher one is tried too.
  void bound_gke_profile() {
    const auto profile = std::ranges::find_if(made_.options, [&](const Option& each) {
      return each.changes.candidate() != 0 &&
             made_.tried_of(each).candidate.route == Route::kPackingProfile;
    });
    if (!has_gke_threshold() || profile == made_.options.end()) return;
    Scenario scenario = forecasts_.scenario_of({});
    scenario.period->autoscaling.flags.threshold = kHigherThreshold;
    Plan& eager = forecasts_.of(scenario, profile->changes.candidate());
    plans_.extend({&eager}, profile->costs.size());
    const Estimate saving = lasting_saving(plan_of(0), eager);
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

  void examine(const Plan& unchanged, const Plan& plan, Option& option) {
    option.risks = find_forecast_risks(unchanged, plan, option.changes.has(ChangeRole::kRemoval));
    option.risks.may_harm = option.verdict.harm.chance() < kLikelyLuck;
    const std::size_t candidate = option.changes.candidate();
    if (candidate == 0) return;
    option.risks.crowded = find_crowded_groups(input_.placement, placed_[0], placed_[candidate]);
    if (!made_.period) return;
    forecasts_.leave_out_stalls(made_.tried[candidate].restarts, candidate,
                                made_.baseline == Baseline::kAutoscaler, full_runs_);
  }

  // A period rolls out all workloads, because their stalls are harm. But the saving must not
  // silently count on those that the restarts leave out.
  void weigh_left_out() {
    const Option& chosen = made_.chosen();
    if (!made_.period || made_.best == 0 ||
        chosen.verdict.reason != Recommendation::Reason::kSaves) {
      return;
    }
    Scenario scenario = forecasts_.scenario_of(chosen.changes);
    for (const ListedWorkload& each : made_.tried_of(chosen).restarts) {
      if (!each.hazard.empty() && !each.only_changes) scenario.spared.insert(each.index);
    }
    if (scenario.spared.empty()) return;
    Plan& after = forecasts_.of(scenario, made_.best);
    scenario.period = made_.forecaster->scenario().period;
    Plan& before = forecasts_.of(scenario, 0);
    const bool keeps_nodes = made_.baseline == Baseline::kTodaysNodes;
    plans_.extend({&after, keeps_nodes ? &after : &before}, full_runs_);
    const auto searched = [&](Plan& from, Plan& to) {
      return (keeps_nodes ? plans_.weigh(cost_today(), to) : plans_.weigh(from, to)).share;
    };
    const Estimate left = searched(before, after);
    const Estimate full = searched(plan_of(0), forecasts_.of(chosen.changes));
    if (left.high >= full.low || left.mean + kWorthwhile >= full.mean) return;
    const Estimate lasting = lasting_saving(before, after);
    if (lasting.mean < chosen.verdict.saving.share.mean) made_.without_left_out = lasting;
  }

  void weigh_rollouts(Plan& chosen) {
    const bool saves = made_.chosen().verdict.reason == Recommendation::Reason::kSaves;
    const double drift = made_.with_todays_settings.mean;
    if (!made_.autoscales() || made_.period->rollout_interval == 0 || made_.period->has_trace ||
        (!saves && drift < kWorthwhile)) {
      return;
    }
    const auto cost = [&](Plan& plan) { return mean_of(horizons_.without_rollouts(plan).costs()); };
    const auto today = static_cast<double>(cost_today());
    const bool keeps_nodes = made_.baseline == Baseline::kTodaysNodes;
    const double before = keeps_nodes ? today : cost(plan_of(0));
    if (today <= 0 || before <= 0) return;
    made_.drift_needs_rollouts = !keeps_nodes && 1 - before / today + kWorthwhile <= drift;
    const double left = saves ? 1 - cost(chosen) / before : 0;
    if (saves && left + kWorthwhile <= made_.chosen().verdict.saving.share.mean) {
      made_.without_rollouts = left;
    }
  }

  void find_blocked_nodes() {
    // The jobs that hold nodes now will end, and the history says what follows them.
    if (!made_.autoscales() || made_.period->has_history) return;
    const Prices& prices = input_.measurer.prices();
    BlockedNodes& blocked = made_.blocked;
    blocked.all = forecast_scale_down(
        input_.scene, cluster_.today.configuration,
        forecasts_.scenario_of(made_.chosen().changes).period->autoscaling, prices);
    blocked.workloads = std::move(blocked.all.workloads);
    blocked.nodes = blocked.all.blocked.size();
    for (const SnapshotNode* node : blocked.all.blocked) {
      blocked.share += static_cast<double>(monthly_cost(prices, *node)) /
                       static_cast<double>(std::max<Money>(1, made_.monthly));
    }
  }

  const SuggestionInput& input_;
  const SuggestionOptions& options_;
  const Situation& cluster_;
  Suggestion& made_;
  Plans plans_;
  OptionForecasts forecasts_;
  std::size_t full_runs_;  // of every option
  Horizons horizons_;
  std::vector<OptionChanges> tunings_;            // all combinations
  std::vector<const PlannedChange*> placements_;  // by candidate; null: today's needs no restart
  std::vector<std::size_t> stock_;  // the candidates without our plugin that have a forecast
  std::vector<Placements> placed_;  // by candidate
  std::map<std::pair<std::size_t, std::size_t>, PlacementVerdict> placings_;
};

}  // namespace

bool is_large(const SuggestionInput& input, const SuggestionOptions& options) {
  const std::size_t jobs = options.trace ? options.trace->trace->jobs.runs.size() : 0;
  return input.scene.snapshot().pods.size() + jobs >= kLeastPodsToEndEarly;
}

Money monthly_cost(const Prices& prices, const SnapshotNode& node) {
  const Money hourly =
      prices.empty() ? capacity_cost(node.allocatable) : prices.of(node).value_or(0);
  return saturated(Int128{hourly} * kHoursAMonth);
}

void search_options(const SuggestionInput& input, const SuggestionOptions& options,
                    const std::vector<Policies>& routes, Suggestion& made) {
  TIGHTFIT_REQUIRE(!made.tried.empty() && made.forecaster);
  Int128 monthly = 0;
  for (const SnapshotNode& node : input.scene.snapshot().nodes) {
    monthly += monthly_cost(input.measurer.prices(), node);
  }
  made.monthly = saturated(monthly);
  Search(input, options, made).run(routes);
}

}  // namespace tightfit
