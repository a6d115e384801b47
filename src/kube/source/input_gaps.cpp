// SPDX-License-Identifier: Apache-2.0
#include "kube/source/input_gaps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <system_error>
#include <unordered_set>
#include <utility>

#include "kube/source/byte_source.hpp"

namespace tightfit {
namespace {

constexpr GapTraits kGapTraits[] = {
    {GapReason::kMissingPages, "MissingPages", GapLevel::kProvable, "pages of a list are missing"},
    {GapReason::kForbidden, "Forbidden", GapLevel::kProvable,
     "listing all nodes or pods is forbidden"},
    {GapReason::kListingFailed, "ListingFailed", GapLevel::kProvable, "kubectl failed"},
    {GapReason::kUnreadableObjects, "UnreadableObjects", GapLevel::kDropped,
     "some objects cannot be read"},
    {GapReason::kSkippedWorkloads, "SkippedWorkloads", GapLevel::kDropped,
     "some workloads were skipped"},
    {GapReason::kForbiddenKinds, "ForbiddenKinds", GapLevel::kProbable,
     "listing some kinds is forbidden"},
    {GapReason::kUnreadableFiles, "UnreadableFiles", GapLevel::kProbable,
     "some files cannot be read"},
    {GapReason::kUnreadFolders, "UnreadFolders", GapLevel::kProbable, "subfolders were not read"},
    {GapReason::kOpenList, "OpenList", GapLevel::kProbable, "a list may end early"},
    {GapReason::kCutInLog, "CutInLog", GapLevel::kProbable, "a dump ends within a log"},
    {GapReason::kSomeNamespaces, "SomeNamespaces", GapLevel::kProbable,
     "it has the pods of some namespaces only"},
    {GapReason::kNoPods, "NoPods", GapLevel::kProbable, "it has no pods"},
    {GapReason::kEmptyNodes, "EmptyNodes", GapLevel::kProbable, "most nodes have no pod"},
    {GapReason::kMissingNodes, "MissingNodes", GapLevel::kProbable,
     "it lacks the nodes of some pods"},
};

constexpr const char* kListAllPods = "add the output of kubectl get pods -A -o json";

bool has_inputs_below(const std::string& folder) {
  using Walk = std::filesystem::recursive_directory_iterator;
  std::error_code error;
  for (Walk it(folder, std::filesystem::directory_options::skip_permission_denied, error);
       !error && it != Walk(); it.increment(error)) {
    const std::string name = it->path().filename().string();
    // Such as .git, and the folder behind the links of a mounted ConfigMap.
    if (name.starts_with('.')) it.disable_recursion_pending();
    if (it.depth() > 0 && is_input_name(name)) return true;
  }
  return false;
}

// Where the pods of a snapshot are. Templates do not count.
struct PodCensus {
  explicit PodCensus(const Snapshot& snapshot) {
    for (const SnapshotPod& pod : snapshot.pods) {
      if (pod.state == PodState::kTemplate) continue;
      namespaces.insert(pod.namespace_name);
      if (pod.state != PodState::kBound) continue;
      running_namespaces.insert(pod.namespace_name);
      nodes.insert(pod.node_name);
    }
  }

  std::unordered_set<std::string_view> namespaces;
  std::set<std::string_view> running_namespaces;
  std::unordered_set<std::string_view> nodes;
};

// A node with a real kubelet runs the pods of DaemonSets. One of an example need not run any.
bool has_real_kubelet(const SnapshotNode& node) {
  return !node.kubelet_version.empty() && !node.images.empty();
}

// Whether the input lists the Namespaces, and shows of each that it was asked for its pods. The
// two others that Kubernetes creates have no pods.
bool covers_all_namespaces(const Snapshot& snapshot, const PodCensus& pods) {
  const schedule::Surroundings& all = snapshot.surroundings;
  const auto is_covered = [&](const schedule::Namespace& each) {
    return pods.namespaces.contains(each.name) || each.name == "kube-public" ||
           each.name == "kube-node-lease" ||
           (each.name == "default" &&
            std::ranges::count(all.services, each.name, &schedule::Service::namespace_name) > 0);
  };
  return std::ranges::count(all.namespaces, "kube-system", &schedule::Namespace::name) > 0 &&
         std::ranges::count(all.namespaces, "default", &schedule::Namespace::name) > 0 &&
         std::ranges::all_of(all.namespaces, is_covered);
}

}  // namespace

const GapTraits& gap_traits(GapReason reason) {
  return *std::find_if(std::begin(kGapTraits), std::end(kGapTraits),
                       [&](const GapTraits& each) { return each.reason == reason; });
}

std::optional<GapReason> parse_gap_reason(std::string_view name) {
  for (const GapTraits& each : kGapTraits) {
    if (each.name == name) return each.reason;
  }
  return std::nullopt;
}

void add_gap(InputRecord& record, InputGap gap) {
  if (has_gap(record, gap.reason)) return;
  const auto place = std::find_if(record.gaps.begin(), record.gaps.end(),
                                  [&](const InputGap& each) { return each.reason > gap.reason; });
  record.gaps.insert(place, std::move(gap));
}

bool has_gap(const InputRecord& record, GapReason reason) {
  return std::any_of(record.gaps.begin(), record.gaps.end(),
                     [&](const InputGap& gap) { return gap.reason == reason; });
}

bool has_gap(const InputRecord& record, GapLevel level) {
  return std::any_of(record.gaps.begin(), record.gaps.end(),
                     [&](const InputGap& gap) { return gap_traits(gap.reason).level == level; });
}

void find_unread_folders(const std::vector<std::string>& names, InputRecord& record) {
  const auto folder = std::find_if(names.begin(), names.end(), has_inputs_below);
  if (folder == names.end()) return;
  add_gap(record, {GapReason::kUnreadFolders,
                   fmt::format("the subfolders of {} were not read", *folder), "use -R"});
}

bool has_all_pods(const Snapshot& snapshot) {
  const std::optional<std::size_t>& listed = snapshot.record.listed_pods;
  const auto is_pod = [](const SnapshotPod& pod) { return pod.state != PodState::kTemplate; };
  return listed && std::cmp_greater_equal(
                       std::count_if(snapshot.pods.begin(), snapshot.pods.end(), is_pod), *listed);
}

const InputGap* gap_of_most_pods(const InputRecord& record) {
  const auto found = std::ranges::find_if(record.gaps, [](const InputGap& gap) {
    return gap_traits(gap.reason).level == GapLevel::kProvable ||
           gap.reason == GapReason::kSomeNamespaces || gap.reason == GapReason::kNoPods ||
           gap.reason == GapReason::kEmptyNodes;
  });
  return found != record.gaps.end() ? &*found : nullptr;
}

std::optional<InputGap> guess_missing_pods(const Snapshot& snapshot) {
  const auto& nodes = snapshot.nodes;
  if (nodes.empty() || has_all_pods(snapshot)) return std::nullopt;
  const PodCensus pods(snapshot);
  const bool real = std::any_of(nodes.begin(), nodes.end(), has_real_kubelet);
  if (pods.namespaces.empty()) return InputGap{GapReason::kNoPods, "it has no pods", kListAllPods};
  if (pods.nodes.empty()) {
    // A trace has empty nodes and pending pods.
    if (!real) return std::nullopt;
    return InputGap{GapReason::kNoPods, "it has no running pods", kListAllPods};
  }

  const std::string one_namespace =
      pods.running_namespaces.size() == 1
          ? fmt::format("all running pods are in namespace {}", *pods.running_namespaces.begin())
          : "";
  const auto empty = std::count_if(nodes.begin(), nodes.end(), [&](const SnapshotNode& node) {
    return !node.unschedulable && !pods.nodes.contains(node.name);
  });
  constexpr int kSpareNodes = 2;  // as many as an example has, for a pod to choose from
  if (std::cmp_greater(2 * empty, nodes.size()) && (real || empty > kSpareNodes)) {
    return InputGap{GapReason::kEmptyNodes,
                    fmt::format("{} of {} nodes have no pod{}{}", empty, nodes.size(),
                                one_namespace.empty() ? "" : ", and ", one_namespace),
                    kListAllPods};
  }
  const bool is_small = covers_all_namespaces(snapshot, pods);
  if (!is_small && !one_namespace.empty() &&
      (real || pods.running_namespaces.contains("kube-system"))) {
    return InputGap{GapReason::kSomeNamespaces, one_namespace, kListAllPods};
  }
  // What kubectl cluster-info dump prints without -A.
  if (!is_small && real && pods.namespaces.size() == 2 && pods.namespaces.contains("kube-system") &&
      pods.namespaces.contains("default")) {
    return InputGap{GapReason::kSomeNamespaces,
                    "all pods are in the namespaces kube-system and default", kListAllPods};
  }
  for (const schedule::DisruptionBudget& budget : snapshot.surroundings.disruption_budgets) {
    if (budget.current_healthy <= 0 || pods.namespaces.contains(budget.namespace_name)) continue;
    return InputGap{GapReason::kSomeNamespaces,
                    object_title("PodDisruptionBudget", budget.namespace_name, budget.name) +
                        " counts healthy pods, but no pod of its namespace was read",
                    kListAllPods};
  }
  for (const Workload& workload : snapshot.workloads) {
    if (workload.status_replicas.value_or(0) == 0) continue;
    if (pods.namespaces.contains(workload.namespace_name)) continue;
    return InputGap{GapReason::kSomeNamespaces,
                    object_title(workload.kind, workload.namespace_name, workload.name) +
                        " has replicas, but no pod of its namespace was read",
                    kListAllPods};
  }
  return std::nullopt;
}

}  // namespace tightfit
