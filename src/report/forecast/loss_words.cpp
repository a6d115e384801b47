// SPDX-License-Identifier: Apache-2.0
#include "report/forecast/loss_words.hpp"

#include <fmt/format.h>

#include <array>

#include "base/require.hpp"
#include "base/text.hpp"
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

std::string_view cause_name(ControlPlaneFailure::Cause cause) {
  constexpr std::array<std::string_view, 3> kNames = {"QuorumLost", "QuorumAssumedLost",
                                                      "NoAPIServer"};
  return kNames[static_cast<std::size_t>(cause)];
}

std::string_view cause_name(DelayedWorkload::Cause cause) {
  return kDelayWords[static_cast<std::size_t>(cause)].name;
}

}  // namespace tightfit
