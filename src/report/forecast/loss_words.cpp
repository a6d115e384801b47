// SPDX-License-Identifier: Apache-2.0
#include "report/forecast/loss_words.hpp"

#include <fmt/format.h>

#include <array>

#include "base/require.hpp"
#include "base/text.hpp"
#include "report/cluster_report.hpp"
#include "report/explain_words.hpp"

namespace tightfit {
namespace {

struct DelayWords {
  std::string_view name;
  std::string_view reason;
  std::string_view remedy;
};

constexpr std::string_view kEndOutage =
    "The taint node.kubernetes.io/out-of-service ends that, once the machine is off.";

// By DelayedWorkload::Cause.
constexpr std::array<DelayWords, 4> kDelayWords = {{
    {"TopologySpread", "NotReady nodes still count for topology spread",
     "Set nodeTaintsPolicy: Honor."},
    {"StatefulSet", "a StatefulSet waits for its terminating pods", kEndOutage},
    {"Volume", "a terminating pod keeps its ReadWriteOnce volume", kEndOutage},
    {"Toleration", "a toleration keeps pods on unreachable nodes", "Narrow that toleration."},
}};

// Returns "" if there is no such workload.
std::string unready_text(const std::string& what, const LostReadiness& workloads) {
  if (workloads.empty()) return "";
  const auto text = [](const auto& one) { return one.first + " without " + one.second; };
  return fmt::format("The loss of {} leaves {}.", what, listed_names(mapped(workloads, text), 5));
}

}  // namespace

Statement control_plane_text(const LossResult& loss) {
  TIGHTFIT_REQUIRE(loss.control_plane.has_value());
  using Cause = ControlPlaneFailure::Cause;
  const auto [cause, members, left] = *loss.control_plane;
  if (cause == Cause::kNoApiServer) {
    return {"The control plane fails: none of its nodes is left, so no pod is replaced."};
  }
  const bool is_known = cause == Cause::kQuorum;
  return with_clause(
      is_known ? "The control plane fails" : "The control plane fails if etcd runs on its nodes",
      fmt::format("{} of {} {} left, which is no quorum, so no pod is replaced", left,
                  is_known ? counted(members, "etcd member") : std::to_string(members),
                  left == 1 ? "is" : "are"));
}

std::vector<std::string> delay_texts(const LossResult& loss) {
  std::vector<std::string> texts;
  for (const DelayWords& words : kDelayWords) {
    std::vector<std::string> titles;
    std::int64_t pods = 0;
    for (const DelayedWorkload& each : loss.delayed) {
      if (cause_name(each.cause) != words.name) continue;
      titles.push_back(each.title);
      pods += each.pods;
    }
    if (titles.empty()) continue;
    texts.push_back(fmt::format("Until the Node objects are deleted, {} {} {}: {}. {}",
                                listed_names(titles), titles.size() == 1 ? "lacks" : "lack",
                                counted(pods, "pod"), words.reason, words.remedy));
  }
  return texts;
}

std::vector<std::string> unready_texts(const LossResult& loss, const std::string& lost) {
  constexpr std::size_t kMostNamed = 3;
  std::vector<std::string> texts;
  LostReadiness rest = loss.unready_losses.empty() ? loss.unready : LostReadiness();
  for (const UnreadyLoss& each : loss.unready_losses) {
    if (texts.size() < kMostNamed) {
      texts.push_back(unready_text(each.name, each.workloads));
    } else {
      rest.insert(each.workloads.begin(), each.workloads.end());
    }
  }
  const char* const other = loss.zone.empty() ? "another node" : "another zone";
  if (!rest.empty()) texts.push_back(unready_text(texts.empty() ? lost : other, rest));
  return texts;
}

void tell_zones(std::vector<ZoneLoss> zones, Answer& out) {
  const auto is_lasting = [](const ZoneLoss& zone) {
    return zone.stops_control_plane || !zone.stays_down.empty();
  };
  std::ranges::stable_sort(zones, std::greater<>(), [](const ZoneLoss& zone) {
    return std::tuple(zone.stops_control_plane, zone.stays_down.size(), zone.most_missing,
                      zone.down.size(), zone.unready.size());
  });
  std::vector<std::string> names;
  for (const ZoneLoss& zone : zones) {
    if (is_lasting(zone)) names.push_back(zone.name);
  }
  const std::size_t lasting = names.size();
  const ZoneLoss& worst = zones.front();
  out.tell({lasting > 0 ? fmt::format("{} of {} zones cannot fail without a lasting outage: {}.",
                                      lasting, zones.size(), listed_names(names, 3))
            : worst.most_missing > 0
                ? fmt::format(
                      "No workload stays down if a zone fails, but up to {} would not come back.",
                      counted(worst.most_missing, "pod"))
            : worst.down.empty() && worst.unready.empty()
                ? "Any zone can fail: every workload keeps a replica, and all pods come back."
                : "All pods come back if a zone fails, but some workloads are down until then.",
            lasting > 0 || worst.most_missing > 0});
  Table table({{"ZONE LOST"},
               {"NODES", true},
               {"STAYS DOWN"},
               {"DOWN BRIEFLY", true},
               {"PODS LOST", true}});
  for (const ZoneLoss& zone : zones) {
    const std::string stays = listed_names({zone.stays_down.begin(), zone.stays_down.end()}, 3);
    std::set<std::string> brief = zone.down;
    for (const auto& each : zone.unready) brief.insert(each.first);
    std::erase_if(brief, [&](const auto& title) { return zone.stays_down.contains(title); });
    table.add(
        {{zone.name},
         {std::to_string(zone.nodes)},
         {zone.stops_control_plane ? "the control plane"
          : stays.empty()          ? "-"
                                   : stays,
          is_lasting(zone) ? CellStyle::kBad : CellStyle::kPlain},
         {std::to_string(brief.size())},
         {(zone.fewest_missing < zone.most_missing ? fmt::format("{} to ", zone.fewest_missing)
                                                   : "") +
          std::to_string(zone.most_missing)}});
    out.risks.push_back(unready_text(zone.name, zone.unready));
    if (zone.down.empty()) continue;
    out.risks.push_back(fmt::format("The loss of {} takes all replicas of {}.", zone.name,
                                    listed_names({zone.down.begin(), zone.down.end()}, 5)));
  }
  std::set<std::string> advised;  // A workload gets the fix for its worst zone only.
  for (const bool of_outage : {true, false}) {
    for (const ZoneLoss& zone : zones) {
      std::vector<PendingCause> causes = zone.causes;
      for (PendingCause& each : causes) {
        std::ranges::stable_partition(
            each.workloads, [&](const auto& title) { return zone.stays_down.contains(title); });
      }
      std::erase_if(causes, [&](const auto& each) {
        return zone.stays_down.contains(each.workloads.front()) != of_outage;
      });
      for (PendingCause& each : causes) {
        if (!each.change.empty() && !advised.insert(each.workloads.front()).second) {
          each.change.clear();
        }
      }
      tell_causes(causes, "Without " + zone.name + ", ", false, out);
    }
  }
  out.add(std::move(table));
  out.keeps_rows = true;
}

std::string_view cause_name(ControlPlaneFailure::Cause cause) {
  constexpr std::array<std::string_view, 3> kNames = {"QuorumLost", "QuorumAssumedLost",
                                                      "NoAPIServer"};
  return kNames[static_cast<std::size_t>(cause)];
}

std::string_view cause_name(DelayedWorkload::Cause cause) {
  return kDelayWords[static_cast<std::size_t>(cause)].name;
}

}  // namespace tightfit
