// SPDX-License-Identifier: Apache-2.0
// The risks of an option, each with its remedy.
#include <fmt/format.h>

#include <algorithm>

#include "base/require.hpp"
#include "report/crowding_text.hpp"
#include "report/explain_words.hpp"
#include "report/render/amount_text.hpp"
#include "report/saving_words.hpp"
#include "report/suggest/suggest_words.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kNamedAtRisk = 3;

std::string trouble_clause(const Risk& risk) {
  using enum Risk::Kind;
  const std::string workloads = (risk.most > 1 ? "up to " : "") + counted(risk.most, "workload");
  if (risk.kind == kShortOfPods) return "Pods of " + workloads + " stay Pending";
  if (risk.kind == kStalled) return "The rollout of " + workloads + " stalls";
  const char* const host =
      risk.kind == kOnOneNode || risk.kind == kQuorumOnOneNode ? "node" : "zone";
  return risk.is_of_quorums()
             ? fmt::format("The quorum of {} comes to depend on one {}", workloads, host)
             : fmt::format("All replicas of {} come to share one {}", workloads, host);
}

std::string trouble_sentence(const SuggestView& view, const Risk& risk, std::size_t runs) {
  return fmt::format("{}, in {} of {}{}{} {}. {}", trouble_clause(risk), risk.runs,
                     counted(runs, "run"),
                     risk.unchanged_runs == 0 ? ""
                     : risk.unchanged_runs < risk.runs
                         ? fmt::format(" ({} if you change nothing)", risk.unchanged_runs)
                         : " (fewer workloads if you change nothing)",
                     risk.workloads.size() > risk.most ? ". Over all runs, this happens to" : ":",
                     listed_names(risk.workloads, kNamedAtRisk),
                     risk.kind > Risk::Kind::kStalled
                         ? "A topology spread constraint keeps replicas apart."
                         : fmt::format("`{} compare` shows the cause.", view.question.program));
}

void add_packing_risks(const OptionRisks& risks, std::vector<std::string>& all) {
  for (const CrowdedGroup& group : risks.crowded) {
    all.push_back(fmt::format(
        "{} can run only on {}, and packing puts {} there. During a restart, other pods can take "
        "the room that such a workload needs. Taint those nodes, or give the workload a higher "
        "priority.",
        listed_names(group.workloads, kNamedAtRisk), group.nodes->text(),
        counted(group.other_pods, "other pod")));
  }
  if (!risks.daemon_sets) return;
  const DaemonSetRoom& room = *risks.daemon_sets;
  all.push_back(fmt::format(
      "A new DaemonSet that requests {} of cpu and {} of memory would find no room on {} (today: "
      "{}).{} Give DaemonSets a priority class, so that their pods preempt others.",
      amount_text(kCpu, room.milli_cpu), amount_text(kMemory, room.memory),
      counted(room.full_nodes, "node"), room.full_nodes_today,
      room.daemon_sets.empty()
          ? ""
          : fmt::format(" Such nodes also lack room for a surge, or for higher requests, of {}.",
                        listed_names(room.daemon_sets, kNamedAtRisk))));
}

// No forecast has two schedulers at work at the same time, or knows how long pods take to stop.
void add_risks_of_steps(const SuggestView& view, const Option& option,
                        std::vector<std::string>& all) {
  const auto first = std::ranges::find_if(view.advice.routes, [&](const AdvisedRoute& route) {
    return &view.option(route.option) == &option;
  });
  if (first == view.advice.routes.end() || !option.changes.has(ChangeRole::kPlacement)) return;
  if (first->means == AdvisedRoute::Means::kChart ||
      (option.changes.candidate() != 0 &&
       view.tried(option).candidate.route == Route::kSecondScheduler)) {
    all.emplace_back(kRiskOfTwoSchedulers);
  }
  if (view.period() ||
      std::ranges::count(view.question.flags, "--pod-stop", &AskedQuestion::Flag::name) > 0) {
    return;
  }
  constexpr std::int64_t kLongGraceSeconds = 120;
  std::vector<std::string> slow;
  for (const ListedWorkload& each : view.tried(option).restarts) {
    if (each.is_restarted() && each.pod->grace_seconds > kLongGraceSeconds) {
      slow.push_back(each.title);
    }
  }
  if (slow.empty()) return;
  all.push_back(
      fmt::format("The pods of {} may take minutes to stop, and keep their room meanwhile. The "
                  "forecast assumes seconds, so ask again with --pod-stop.",
                  listed_names(slow, kNamedAtRisk)));
}

}  // namespace

std::string quorum_remedy(const Option& option) {
  TIGHTFIT_REQUIRE(option.verdict.risks_quorums());
  const bool by_node = option.verdict.harmed == MeasureId::kQuorumsOnOneNode;
  const std::vector<Risk>& troubles = option.risks.troubles;
  const auto risk = std::ranges::find(
      troubles, by_node ? Risk::Kind::kQuorumOnOneNode : Risk::Kind::kQuorumInOneZone, &Risk::kind);
  return spread_advice(
      risk == troubles.end() ? "such a workload" : listed_names(risk->workloads, kNamedAtRisk),
      option.verdict.harmed);
}

std::vector<std::string> risk_sentences(const SuggestView& view, const Option& option) {
  std::vector<std::string> all;
  const OptionRisks& risks = option.risks;
  const TriedCandidate& tried = view.tried(option);
  // Pods that lack room with either configuration get new nodes.
  if (tried.placement.loss.exists() && !tried.placement.is_too_full) {
    all.push_back(fmt::format("{} {}.", tried.candidate.short_name(), loss_text(tried.placement)));
  }
  const bool names_quorums = std::ranges::any_of(risks.troubles, &Risk::is_of_quorums);
  const bool names_workloads =
      option.verdict.risks_quorums()
          ? names_quorums
          : !risks.troubles.empty() && risks.troubles.front().kind <= Risk::Kind::kStalled;
  if (risks.may_harm && !names_workloads) {
    all.push_back(fmt::format("The runs do not rule out harm: {}. --runs makes more runs.",
                              harm_text(option.verdict)));
  }
  const auto has = [&](Risk::Kind kind) {
    return std::ranges::count(risks.troubles, kind, &Risk::kind) > 0;
  };
  for (const Risk& risk : risks.troubles) {
    // Who may lose a node may lose a zone all the more, and one remedy serves both.
    if (risk.kind == Risk::Kind::kInOneZone && has(Risk::Kind::kOnOneNode)) continue;
    if (risk.kind == Risk::Kind::kQuorumInOneZone && has(Risk::Kind::kQuorumOnOneNode)) continue;
    all.push_back(trouble_sentence(view, risk, risks.runs));
  }
  if (tried.placement.quorums && !names_quorums) {
    all.push_back(fmt::format("If all pods are placed again, {}. {}",
                              quorum_text(*tried.placement.quorums),
                              spread_advice("such a workload", tried.placement.quorums->measure)));
  }
  add_risks_of_steps(view, option, all);
  if (risks.memory) {
    all.push_back(with_capital(overcommitment_text(*risks.memory)) +
                  ". Bring memory requests closer to the limits.");
  }
  for (const PlannedChange* each : option.changes.list) {
    if (!each->traits.risk.empty()) all.push_back(each->traits.risk);
  }
  const std::vector<std::string>& single = risks.single_replicas;
  if (!single.empty()) {
    all.push_back(
        fmt::format("An eviction takes down {} with one replica: {}. A second replica avoids that.",
                    counted(single.size(), "workload"), listed_names(single, kNamedAtRisk)));
  }
  const bool has_autoscaler = option.changes.has(ChangeRole::kRemoval) ||
                              view.suggestion.baseline != Baseline::kTodaysNodes;
  // Placeholders wait for new nodes in place of other pods.
  if (has_autoscaler && risks.waits_for_nodes && view.idle.placeholders.empty() &&
      !option.job_wait) {
    const std::int64_t searched = view.period()->searched_interval;
    all.push_back(
        fmt::format("With less room to spare, new pods find no node at first: {1} instead of {2} "
                    "in {3}{4}. They wait until old pods stop, or {0} for a node to boot. "
                    "Placeholder pods of a low priority keep room free.",
                    spelled_period(view.period()->boot), mean_text(risks.waits_for_nodes->after),
                    mean_text(risks.waits_for_nodes->before), rough_period(view.period()->duration),
                    searched == view.period()->rollout_interval
                        ? ""
                        : " with a rollout every " + spelled_period(searched)));
  }
  add_packing_risks(risks, all);
  return all;
}

}  // namespace tightfit
