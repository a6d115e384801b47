// SPDX-License-Identifier: Apache-2.0
#include "explain/idle_scheduler.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <string_view>

#include "cluster/predicates.hpp"
#include "cluster/scheduler_names.hpp"
#include "cluster/workloads.hpp"
#include "kube/objects/chart_pods.hpp"

namespace tightfit {
namespace {

bool runs_scheduler(const SnapshotPod& pod, const std::string& name) {
  if ((pod.state != PodState::kBound && pod.state != PodState::kPending) || pod.terminating) {
    return false;
  }
  if (name == kDefaultScheduler) {
    return pod.namespace_name == "kube-system" &&
           value_at(pod.labels, "component") == "kube-scheduler";
  }
  if (release_of(pod) == name) return true;
  const std::string_view workload = workload_name(pod).name;
  // Volcano and YuniKorn leave the word out of their schedulerName.
  return (workload == name || workload == name + "-scheduler") &&
         (tells_of_scheduler(workload) || std::ranges::any_of(pod.images, tells_of_scheduler));
}

// The number that follows `mark`; 0 if there is none.
int minor_after(std::string_view text, std::string_view mark) {
  const std::size_t at = text.find(mark);
  if (at == text.npos) return 0;
  text.remove_prefix(at + mark.size());
  int minor = 0;
  std::from_chars(text.data(), text.data() + text.size(), minor);
  return minor;
}

void compare_releases(const Snapshot& snapshot, IdleScheduler& idle) {
  int own = 0;
  for (const std::string& image : idle.pod->images) {
    own = std::max(own, minor_after(image, "kube-scheduler:v1."));
  }
  int kubelets = 0;
  for (const SnapshotNode& node : snapshot.nodes) {
    kubelets = std::max(kubelets, minor_after(node.kubelet_version, "v1."));
  }
  if (kubelets == 0 || own <= kubelets) return;
  idle.release = fmt::format("1.{}", own);
  idle.kubelet_release = fmt::format("1.{}", kubelets);
}

}  // namespace

std::optional<IdleScheduler> find_idle_scheduler(const Snapshot& snapshot,
                                                 const SnapshotPod& waiting, bool is_served) {
  if (!is_untried(waiting)) return std::nullopt;
  IdleScheduler idle{ignored_seconds(snapshot, waiting)};
  for (const SnapshotPod& pod : snapshot.pods) {
    if (idle.is_ready || &pod == &waiting || !runs_scheduler(pod, waiting.scheduler_name)) continue;
    idle.pod = &pod;
    idle.is_ready = pod.state == PodState::kBound && pod.pod.status.ready != ReadyStatus::kFalse;
  }
  if (idle.pod == nullptr) {
    // Managed clusters hide their scheduler, and trimmed inputs lack the condition.
    const bool is_ignored = idle.ignored_seconds > 0 && waiting.scheduler_name != kDefaultScheduler;
    return is_ignored ? std::optional(idle) : std::nullopt;
  }
  if (is_served && idle.is_ready && idle.ignored_seconds == 0) return std::nullopt;
  compare_releases(snapshot, idle);
  return idle;
}

Caveat idle_caveat(const SnapshotPod& waiting, const IdleScheduler& idle) {
  const std::string why = idle.pod != nullptr && idle.ignored_seconds == 0
                              ? fmt::format("its pod {} is not Ready", pod_title(*idle.pod))
                              : fmt::format("it has not tried {} for minutes", pod_title(waiting));
  return {CaveatKind::kAssumption,
          fmt::format("{} may not be running: {}", waiting.scheduler_name, why), kMayBeWorse};
}

}  // namespace tightfit
