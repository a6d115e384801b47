// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/chart_plan.hpp"

#include <algorithm>
#include <climits>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "base/version.hpp"
#include "cluster/predicates.hpp"
#include "kube/objects/chart_pods.hpp"
#include "kube/objects/cluster_release.hpp"
#include "lint/rewrite.hpp"

namespace tightfit {
namespace {

// The chart refuses the same configurations for its stock image.
bool names_our_plugin(const Tree& tree) {
  if (!tree.is_structured()) return false;
  if (tree.is_object() && tree.contains("name") && tree["name"].is_string() &&
      tree["name"].get<std::string>().starts_with("TightFit")) {
    return true;
  }
  return std::any_of(tree.begin(), tree.end(), names_our_plugin);
}

std::string tag_of_image(std::string_view image) {
  image.remove_prefix(image.rfind('/') + 1);
  const std::size_t colon = image.find(':');
  const bool has_tag = colon < image.find('@');
  return has_tag ? std::string(image.substr(colon + 1)) : "";
}

// The tags of plugins/image.sh show a release, and so does a release's bare number.
bool is_of_older_release(std::string tag) {
  if (tag.starts_with('v')) tag.erase(0, 1);
  const auto numbers = [](const std::string& text) {
    std::istringstream parts(text);
    std::pair<int, int> version;
    char dot = 0;
    return parts >> version.first >> dot >> version.second ? version : std::pair(INT_MAX, 0);
  };
  return tag == "0.1.0" || tag == "0.2.0" || tag == "0.3.0" ||
         (tag.find("-k8s") != tag.npos && numbers(tag) < numbers(std::string(kVersion)));
}

void survey_node_kinds(const Snapshot& snapshot, ChartPlan& plan) {
  std::map<std::string_view, std::size_t> counts;
  for (const SnapshotNode& node : snapshot.nodes) {
    const bool is_windows = value_at(node.labels, "kubernetes.io/os") == "windows";
    plan.has_windows_nodes |= is_windows;
    const std::string_view architecture = value_at(node.labels, "kubernetes.io/arch");
    if (!is_windows && !architecture.empty()) ++counts[architecture];
  }
  if (!plan.needs_build || counts.size() == counts.count("amd64")) return;
  plan.architecture =
      std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; })->first;
}

}  // namespace

ReleaseState release_state(const Snapshot& snapshot, const ChartRelease& release) {
  ReleaseState state;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (pod.namespace_name == release.namespace_name && release_of(pod) == release.name) {
      // During an upgrade that fails, the Ready pods are those that count.
      if (state.is_ready) continue;
      const ReadyStatus ready = pod.pod.status.ready;
      state.is_ready = ready == ReadyStatus::kTrue || ready == ReadyStatus::kAbsent;
      state.is_stock = value_at(pod.labels, "tightfit.dev/image") == "stock";
      state.image_tag = pod.images.empty() ? "" : tag_of_image(pod.images.front());
    } else if (is_reschedulable(pod)) {
      ++state.pods;
      const bool is_own = std::ranges::count(release.scheduler_names, pod.scheduler_name) > 0;
      // A pod with a routing has the name that only its successor will get.
      const bool is_placed = pod.state == PodState::kBound && pod.routing == Routing::kNone;
      state.placed_pods += is_own && is_placed ? 1 : 0;
    }
  }
  return state;
}

ChartPlan plan_chart(const std::string& config, const TodaysScheduler& today, bool is_upgrade,
                     Semantics semantics, const Snapshot& snapshot) {
  ChartPlan plan{.is_upgrade = is_upgrade, .routes = semantics >= Semantics::k136};
  const bool suits_stock = !names_our_plugin(read_tree(config));
  if (is_upgrade) {
    const ReleaseState state = release_state(snapshot, *today.release);
    plan.name = today.release->name;
    plan.namespace_name = today.release->namespace_name;
    plan.is_stock = state.is_stock && suits_stock;
    plan.needs_build = !suits_stock && (state.is_stock || is_of_older_release(state.image_tag));
    plan.needs_plugin = !suits_stock;
    if (!state.is_stock && !plan.needs_build &&
        !state.image_tag.starts_with(std::string(kVersion) + "-k8s")) {
      plan.kept_tag = state.image_tag;
    }
  } else {
    // These two keep kube-system for themselves.
    const bool is_reserved =
        today.provider == Provider::kGke || today.provider == Provider::kOpenShift;
    plan.name = "tightfit-scheduler";
    plan.namespace_name = is_reserved ? "tightfit" : "kube-system";
    plan.is_stock = suits_stock;
    plan.needs_build = !suits_stock;
    plan.unrouted = find_unrouted_pods(snapshot);
  }
  // There is no build from 1.34. The one from 1.35 emulates it.
  const std::string_view release = semantics_name(std::max(semantics, Semantics::k135));
  plan.minor = release.substr(release.find('-') + 1);
  const std::string& version = snapshot.record.version;
  plan.is_too_old =
      nearest_semantics(version) == Semantics::k134 && version != kFirstReleaseOfChart;
  survey_node_kinds(snapshot, plan);
  return plan;
}

}  // namespace tightfit
