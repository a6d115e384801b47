// SPDX-License-Identifier: Apache-2.0
#include "report/node_side_words.hpp"

#include <fmt/format.h>

namespace tightfit {

Statement pod_state_text(const std::string& subject, const SnapshotPod& pod) {
  const std::string& reason = pod.status_reason;
  const std::string end = reason.empty() ? "." : " (" + reason + ").";
  if (reason.starts_with("OutOf") || reason == "UnexpectedAdmissionError") {
    return {subject + " has failed" + end, false,
            fmt::format("The kubelet of {} has rejected it.", pod.node_name)};
  }
  if (pod.pod.status.phase == PodPhase::kFailed) return {subject + " has failed" + end};
  if (pod.state == PodState::kTerminal) return {subject + " has finished."};
  const bool has_started = pod.pod.status.phase != PodPhase::kPending;
  if (has_started && reason.empty()) return {subject + " is on " + pod.node_name + "."};
  return {subject + (has_started ? " has a container that does not run" : " has not started") + end,
          false,
          fmt::format("It is on {}, so it waits for the kubelet and not for a scheduler. Its "
                      "events say why (kubectl describe pod).",
                      pod.node_name)};
}

std::vector<std::string> offer_sentences(const PodAnswer& answer) {
  using enum DeviceOffer::Kind;
  constexpr std::size_t kMostTold = 4;
  std::vector<std::string> told;
  bool has_other_form = false;
  for (const DeviceOffer& each : answer.offers) {
    if (each.kind == kUnhealthy) {
      told.push_back(
          fmt::format("{} has a capacity of {} {}, but only {} allocatable. Its device plugin does "
                      "not report the rest as healthy.",
                      each.node->name, each.capacity, each.offered, each.allocatable));
    } else if (told.size() < kMostTold) {
      has_other_form = true;
      told.push_back(fmt::format("{} offers {}: it has {} {}.", each.node->name,
                                 each.kind == kShared   ? "shared GPUs"
                                 : each.kind == kSlices ? "MIG slices"
                                                        : "whole GPUs",
                                 each.allocatable, each.offered));
    }
  }
  if (has_other_form) {
    told.emplace_back("A pod gets these only if it requests them by that name.");
  }
  return told;
}

}  // namespace tightfit
