// SPDX-License-Identifier: Apache-2.0
// The answer of `suggest` as JSON. Its member `steps` shows the options in an older form, in which
// each change has what it adds to the changes before it.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "report/suggest/suggest_steps.hpp"
#include "report/suggest/suggest_words.hpp"

namespace tightfit {
namespace {

// In the order of SuggestOutcome and of Baseline.
constexpr std::string_view kOutcomeNames[] = {"Change", "ChangeNothing", "NotSure", "NotJudged"};
constexpr std::string_view kBaselineNames[] = {"Autoscaler", "AssumedAutoscaler", "TodaysNodes"};

Json saving_json(const ShownSaving& saving) {
  return {{"percent", saving.percent},
          {"lowPercent", saving.low},
          {"highPercent", saving.high},
          {"monthlyPrice", text_or_null(saving.money)}};
}

Json evictions_json(const OptionRow& row) {
  return row.evictions ? Json(static_cast<double>(*row.evictions)) : Json();
}

Json idle_json(const IdleWorkload& workload) {
  Json json = {{"workload", workload.title}, {"pods", workload.pods}};
  for (const auto& [resource, amount] :
       {std::pair(kCpu, workload.cpu), std::pair(kMemory, workload.memory)}) {
    json[std::string(resource)] = {{"request", amount_json(resource, amount.request)},
                                   {"lowered", amount_json(resource, amount.lowered)}};
  }
  json["autoscaler"] = text_or_null(workload.autoscaler);
  json["scalesOut"] = workload.scale_out.has_value();
  return json;
}

// Sets the members that say which settings an option has.
void add_settings(const SuggestView& view, const OptionChanges& changes, Json& json) {
  const Candidate* const candidate =
      changes.candidate() == 0 ? nullptr : &view.suggestion.tried[changes.candidate()].candidate;
  const bool is_taint = candidate != nullptr && candidate->route == Route::kTaint;
  if (is_taint) json["taintedNodes"] = candidate->taint.nodes;
  json["configuration"] = candidate != nullptr && !is_taint ? Json(candidate->name()) : Json();
  json["needsPlugin"] = candidate != nullptr && candidate->needs_plugin;
  json["threshold"] = nullptr;
  json["consolidationPolicy"] = nullptr;
  for (const PlannedChange* each : changes.list) {
    if (each->traits.member.empty()) continue;
    std::visit([&](const auto& value) { json[each->traits.member] = value; }, each->traits.value);
  }
}

std::string_view standing_of(const SuggestView& view, std::size_t place) {
  const Option& option = view.option(place);
  if (place == view.suggestion.choice.chosen) return "Chosen";
  if (place == 0) return "Baseline";
  if (option.is_as_good) return "AsGood";
  if (option.verdict.is_chosen()) return "Worse";
  if (option.verdict.is_harmful()) return "Harmful";
  return option.verdict.reason == Recommendation::Reason::kUnclear ? "Unclear" : "NotWorthIt";
}

Json option_json(const SuggestView& view, const SuggestWords& words, std::size_t place) {
  const Option& option = view.option(place);
  const OptionRow& row = words.rows[place];
  Json json = {
      {"name", row.json_name},
      {"recommended", view.advice.recommends() && place == view.suggestion.choice.chosen},
      {"standing", standing_of(view, place)},
      {"saving", saving_json(row.first)},
      {"lastingSaving", option.is_lasting ? saving_json(row.saving) : Json()},
      {"pendingPods", std::round(option.pending * 10) / 10},
      {"usableDevices",
       option.usable_devices ? Json(std::round(*option.usable_devices * 10) / 10) : Json()},
      {"nodes", row.nodes},
      {"evictions", evictions_json(row)},
      {"runs", option.costs.size()},
      {"youChange", row.to_change},
      {"action", row.action},
      {"removesNodes", option.changes.has(ChangeRole::kRemoval)}};
  json["meanJobWaitSeconds"] = or_null(option.job_wait, &JobWait::mean);
  json["p95JobWaitSeconds"] = or_null(option.job_wait, &JobWait::p95);
  add_settings(view, option.changes, json);
  json["detail"] = words.row_details[place];
  json["risks"] = words.risks[place];
  return json;
}

// Refers to its arguments. REQUIRES: the view has options.
class StepList {
 public:
  StepList(const SuggestView& view, const SuggestWords& words)
      : view_(view), words_(words), suggestion_(view.suggestion) {}

  Json make() const {
    const OptionChanges& chosen = suggestion_.chosen().changes;
    Json steps = Json::array();
    const auto add = [&](Json made) {
      if (!made.is_null()) steps.push_back(std::move(made));
    };
    add(autoscaler_step());
    const bool tunes_first = chosen.has(ChangeRole::kTuning) && chosen.candidate() == 0;
    if (!tunes_first) add(scheduler_step({}));
    OptionChanges tunings;
    for (const OwnedChange& each : suggestion_.changes) {
      if (each->traits.role != ChangeRole::kTuning) continue;
      const bool is_taken = chosen.includes({{each.get()}});
      add(tuning_step(*each, tunings, is_taken));
      if (is_taken) tunings = tunings.with(each.get());
    }
    if (tunes_first) add(scheduler_step(tunings));
    for (const SavingBound& bound : words_.bounds) {
      steps.push_back(step(bound.kind, bound.name, "check", nullptr));
      steps.back()["saving"] = saving_json(bound.saving);
      steps.back()["detail"] = bound.detail;
    }
    return steps;
  }

 private:
  const char* advice(bool is_taken) const {
    return !is_taken ? "skip" : view_.advice.recommends() ? "do" : "check";
  }

  // `after`: the option that the step arrives at; null if it was not forecast.
  Json step(std::string_view kind, const std::string& name, std::string_view advice,
            const Option* after) const {
    Json json = {{"kind", kind},      {"name", name},     {"advice", advice},
                 {"saving", nullptr}, {"nodes", nullptr}, {"evictions", nullptr},
                 {"detail", ""}};
    if (after == nullptr) return json;
    const auto place = static_cast<std::size_t>(after - suggestion_.options.data());
    json["nodes"] = words_.rows[place].nodes;
    json["evictions"] = evictions_json(words_.rows[place]);
    json["detail"] = words_.row_details[place];
    return json;
  }

  Json added_saving(const Option* before, const Option* after) const {
    if (before == nullptr || after == nullptr) return nullptr;
    const Option& baseline = suggestion_.options.front();
    if (before->changes.has(ChangeRole::kRemoval) && !after->changes.has(ChangeRole::kRemoval)) {
      before = &baseline;
    }
    const std::size_t runs =
        std::min({before->costs.size(), after->costs.size(), baseline.costs.size()});
    const Estimate share = estimate_difference(before->costs, after->costs,
                                               mean_of(std::span(baseline.costs).first(runs)));
    return saving_json(shown_saving(view_, share, suggestion_.baseline_monthly));
  }

  Json autoscaler_step() const {
    const bool runs = suggestion_.baseline != Baseline::kTodaysNodes;
    const Option* const alone = suggestion_.find(0);
    // Nobody is surprised that restarts alone empty no node.
    if (!suggestion_.autoscales() &&
        std::llround(suggestion_.with_todays_settings.mean * 100) == 0) {
      return nullptr;
    }
    const std::string name = !view_.period() ? "remove empty nodes"
                             : suggestion_.baseline == Baseline::kAutoscaler
                                 ? node_autoscaler_name(view_) + ", as it is"
                                 : node_autoscaler_name(view_);
    Json json =
        step("NodeAutoscaler", name,
             runs ? "runs" : advice(suggestion_.chosen().changes.has(ChangeRole::kRemoval)), alone);
    json["saving"] = saving_json(shown_saving(view_, suggestion_.with_todays_settings,
                                              static_cast<double>(suggestion_.monthly)));
    json["detail"] = words_.baseline;
    return json;
  }

  Json scheduler_step(const OptionChanges& tunings) const {
    if (suggestion_.leads.empty()) return nullptr;
    const std::size_t lead = suggestion_.best != 0   ? suggestion_.best
                             : suggestion_.lead != 0 ? suggestion_.lead
                                                     : suggestion_.leads.front();
    const Option* const after = suggestion_.find(lead, tunings);
    Json json =
        step(suggestion_.tried[lead].candidate.route == Route::kTaint ? "Taint" : "Scheduler",
             suggestion_.tried[lead].candidate.name(), advice(suggestion_.best != 0), after);
    json["saving"] = added_saving(suggestion_.find(0, tunings), after);
    if (after == nullptr) json["detail"] = why_no_option(view_, lead);
    return json;
  }

  Json tuning_step(const PlannedChange& tuning, const OptionChanges& earlier, bool is_taken) const {
    const Option* const after = suggestion_.find(suggestion_.best, earlier.with(&tuning));
    Json json = step(tuning.traits.step_kind, tuning.traits.step_name, advice(is_taken), after);
    json["saving"] = added_saving(suggestion_.find(suggestion_.best, earlier), after);
    return json;
  }

  const SuggestView& view_;
  const SuggestWords& words_;
  const Suggestion& suggestion_;
};

Json release_json(const SuggestView& view) {
  const ReleaseState& state = view.advice.release->state;
  return {{"namespace", view.cluster().today.release->namespace_name},
          {"name", view.cluster().today.release->name},
          {"policy", text_or_null(view.advice.release->policy)},
          {"ready", state.is_ready},
          {"placedPods", state.placed_pods},
          {"pods", state.pods}};
}

void add_options(const SuggestView& view, const SuggestWords& words, Json& json) {
  const Suggestion& suggestion = view.suggestion;
  const std::size_t chosen = suggestion.choice.chosen;
  json["runs"] = suggestion.chosen().costs.size();
  json["saving"] = saving_json(words.rows[chosen].first);
  if (suggestion.chosen().is_lasting) {
    json["lastingSaving"] = saving_json(words.rows[chosen].saving);
  }
  if (suggestion.period) {
    json["rolloutIntervalSeconds"] = suggestion.period->rollout_interval / 1000;
  }
  json["baseline"] = {{"kind", kBaselineNames[static_cast<int>(suggestion.baseline)]},
                      {"monthlyPrice", text_or_null(words.baseline_cost.money)},
                      {"detail", words.baseline}};
  for (std::size_t place = 0; place < words.rows.size(); ++place) {
    json["options"].push_back(option_json(view, words, place));
  }
  json["steps"] = StepList(view, words).make();
  json["risks"] = words.risks[chosen];
}

void add_route_members(const SuggestView& view, const SuggestWords& words, Json& json) {
  json["linesToAdd"] = nullptr;
  json["next"] = script_lines(view, request_section(view));
  json["undo"] = Json::array();
  json["routes"] = Json::array();
  const std::vector<StepSection> sections = route_sections(view);
  for (std::size_t i = 0; i < view.advice.routes.size(); ++i) {
    const std::vector<std::string> next = script_lines(view, sections[2 * i]);
    const std::vector<std::string> undo = script_lines(view, sections[2 * i + 1]);
    json["routes"].push_back({{"title", sections[2 * i].heading},
                              {"option", words.rows[view.advice.routes[i].option].json_name},
                              {"next", next},
                              {"undo", undo}});
    for (const UserStep& step : sections[2 * i].steps) {
      if (json["linesToAdd"].is_null()) json["linesToAdd"] = text_or_null(step.yaml);
    }
    if (i > 0) continue;
    for (const std::string& line : next) json["next"].push_back(line);
    json["undo"] = undo;
  }
}

}  // namespace

Json suggestion_json(const SuggestView& view, const SuggestWords& words) {
  Json json = make_document("Suggestion");
  json["certain"] = true;
  json["cluster"] = view.cluster_name;
  json["provider"] = view.provider().name;
  json["verdict"] = words.verdict();
  json["outcome"] = kOutcomeNames[static_cast<int>(view.advice.outcome)];
  json["marginal"] = view.advice.is_marginal;
  add_settings(view, view.has_options() ? view.suggestion.chosen().changes : OptionChanges(), json);
  json["nodes"] = view.suggestion.nodes;
  json["runs"] = 0;
  json["currency"] = text_or_null(view.prices.currency);
  json["saving"] = saving_json({});
  json["lastingSaving"] = nullptr;
  json["rolloutIntervalSeconds"] = nullptr;
  json["drainableNodes"] = or_null(view.suggestion.drainable);
  json["baseline"] = nullptr;
  json["history"] = view.history;
  for (const char* list : {"options", "steps", "risks", "blockingWorkloads", "idleRequests"}) {
    json[list] = Json::array();
  }
  if (view.has_options()) add_options(view, words, json);
  for (const BlockingWorkload& each : view.suggestion.blocked.workloads) {
    json["blockingWorkloads"].push_back(
        {{"workload", each.name}, {"nodes", each.nodes.size()}, {"rule", each.example.rule->name}});
  }
  json["idleRequests"] = json_list(view.idle.workloads, idle_json);
  json["details"] = concatenated(words.details, words.idle_notes);
  json["folder"] = text_or_null(view.folder);
  json["files"] = json_list(view.advice.files.files, [&](const SuggestedFile& each) -> Json {
    return {{"name", each.name}, {"text", each.text}};
  });
  json["otherFiles"] = json_list(view.advice.files.tools, &SuggestedFile::name);
  if (!view.advice.routes.empty()) json["otherFiles"].push_back(kStepsFile);
  json["replacedFiles"] = view.replaced;
  json["notRestarted"] =
      json_list(left_out_workloads(view), [&](const ListedWorkload* each) -> Json {
        return {{"workload", each->title}, {"reason", each->hazard}};
      });
  json["release"] = view.advice.release ? release_json(view) : Json();
  add_route_members(view, words, json);
  json["assumptions"] = words.assumptions;
  return json;
}

}  // namespace tightfit
