// SPDX-License-Identifier: Apache-2.0
#include "cluster/provider.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cluster/predicates.hpp"
#include "cluster/workloads.hpp"

namespace tightfit {
namespace {

constexpr ProviderRules kProviders[] = {
    {.provider = Provider::kSelfManaged,
     .name = "self-managed",
     .title = "a self-managed cluster",
     .namespaces = {"kube-system"}},
    {.provider = Provider::kEks,
     .name = "eks",
     .title = "EKS",
     .scheduler = SchedulerAccess::kEksSetting,
     .namespaces = {"amazon-cloudwatch", "amazon-guardduty"}},
    {.provider = Provider::kAks,
     .name = "aks",
     .title = "AKS",
     .scheduler = SchedulerAccess::kAksObject,
     .namespaces = {"aks-command", "aks-istio-", "app-routing-system", "calico-system",
                    "gatekeeper-system", "tigera-operator"},
     .hides_autoscaler = true},
    {.provider = Provider::kGke,
     .name = "gke",
     .title = "GKE",
     .scheduler = SchedulerAccess::kPackingProfile,
     .packing_profile = "optimize-utilization",
     .default_profile = "balanced",
     .namespaces = {"config-management-", "gke-connect", "gke-gmp-system", "gke-managed-",
                    "gke-mcs", "gmp-system"},
     .allows_threshold = false,
     .hides_autoscaler = true},
    {.provider = Provider::kGkeAutopilot,
     .name = "gke-autopilot",
     .title = "GKE Autopilot",
     .scheduler = SchedulerAccess::kNone,
     .packing_profile = "optimize-utilization",
     .allows_threshold = false,
     .allows_second_scheduler = false,
     .hides_autoscaler = true,
     .bills_requests = true},
    {.provider = Provider::kOpenShift,
     .name = "openshift",
     .title = "OpenShift",
     .scheduler = SchedulerAccess::kPackingProfile,
     .packing_profile = "HighNodeUtilization",
     .default_profile = "LowNodeUtilization",
     .namespaces = {"openshift", "openshift-"}},
    {.provider = Provider::kK3s, .name = "k3s", .title = "k3s"},
};

struct ProviderSign {
  Provider provider;
  std::string_view label_prefix;
  std::string_view in_version;  // of the kubelet; "": the version tells nothing
};

// Distributions come first, because they also run on the machines of a cloud.
constexpr ProviderSign kProviderSigns[] = {
    {Provider::kOpenShift, "node.openshift.io/", ""},
    {Provider::kK3s, "k3s.io/", "+k3s"},
    {Provider::kGke, "cloud.google.com/gke-nodepool", "-gke."},
    {Provider::kAks, "kubernetes.azure.com/", ""},
    {Provider::kEks, "eks.amazonaws.com/", "-eks-"},
    {Provider::kEks, "alpha.eksctl.io/", ""},
};

// Returns what the node has of the sign, or "".
std::string sign_on(const SnapshotNode& node, const ProviderSign& sign) {
  for (const schedule::Label& label : node.labels) {
    if (label.key.starts_with(sign.label_prefix)) return "the label " + label.key;
  }
  if (!sign.in_version.empty() && node.kubelet_version.find(sign.in_version) != std::string::npos) {
    return "the version " + visible_text(node.kubelet_version);
  }
  return sign.provider == Provider::kK3s && node.has_k3s_id ? "a providerID of k3s" : "";
}

// The labels of add-ons. An empty value stands for any.
constexpr std::pair<std::string_view, std::string_view> kAddOnLabels[] = {
    {"kubernetes.azure.com/managedby", "aks"},
    {"addonmanager.kubernetes.io/mode", "Reconcile"},
    {"configmanagement.gke.io/system", "true"},
    {"eks.amazonaws.com/component", ""}};

// Released charts route the pods of the last two, so ProviderRules does not list them.
bool has_only_add_ons(std::string_view name) {
  return is_provider_namespace(name) || name == "gke-system" || name == "resource-group-system";
}

}  // namespace

const ProviderRules& provider_rules(Provider provider) {
  return *std::ranges::find(kProviders, provider, &ProviderRules::provider);
}

std::optional<Provider> parse_provider(std::string_view name) {
  const auto* const found = std::ranges::find(kProviders, name, &ProviderRules::name);
  return found != std::end(kProviders) ? std::optional(found->provider) : std::nullopt;
}

std::vector<std::string> provider_names() {
  std::vector<std::string> names;
  for (const ProviderRules& rules : kProviders) names.emplace_back(rules.name);
  return names;
}

bool is_provider_namespace(std::string_view name) {
  const auto matches = [&](std::string_view own) {
    return own.ends_with('-') ? name.starts_with(own) : !own.empty() && name == own;
  };
  return std::ranges::any_of(kProviders, [&](const ProviderRules& rules) {
    return std::ranges::any_of(rules.namespaces, matches);
  });
}

bool may_mark_add_on(std::string_view text) {
  return has_only_add_ons(text) || std::ranges::any_of(kAddOnLabels, [&](const auto& label) {
           return text == label.first || text == label.second;
         });
}

bool is_add_on(const SnapshotPod& pod, const Snapshot& snapshot) {
  const auto has_mark = [](const schedule::Labels& labels) {
    return std::ranges::any_of(kAddOnLabels, [&](const auto& label) {
      const std::string_view value = value_at(labels, label.first);
      return label.second.empty() ? !value.empty() : value == label.second;
    });
  };
  const std::string& name = pod.namespace_name;
  const auto& spaces = snapshot.surroundings.namespaces;
  const auto space = std::ranges::find(spaces, name, &schedule::Namespace::name);
  return has_only_add_ons(name) || has_mark(pod.labels) ||
         (space != spaces.end() && has_mark(space->labels));
}

DetectedProvider detect_provider(const Snapshot& snapshot) {
  if (const std::optional<Provider> stored = parse_provider(snapshot.record.provider)) {
    return {*stored, "the snapshot says so"};
  }
  for (const ProviderSign& sign : kProviderSigns) {
    for (const SnapshotNode& node : snapshot.nodes) {
      const std::string found = sign_on(node, sign);
      if (found.empty()) continue;
      // The nodes of a Standard cluster have names that begin with gke-.
      const auto is_autopilot = [](const SnapshotNode& each) {
        return each.name.starts_with("gk3-");
      };
      if (sign.provider == Provider::kGke && std::ranges::all_of(snapshot.nodes, is_autopilot)) {
        return {Provider::kGkeAutopilot, "the names of all nodes begin with gk3-"};
      }
      return {sign.provider, fmt::format("node {} has {}", node.name, found)};
    }
  }
  return {};
}

bool is_too_old_for_configuration(const Snapshot& snapshot, Provider provider) {
  const std::string_view version = snapshot.record.version;
  return provider == Provider::kAks && !version.empty() &&
         std::pair(version.size(), version) <
             std::pair(kFirstConfigurableAks.size(), kFirstConfigurableAks);
}

std::string packing_profile_evidence(const Snapshot& snapshot, Provider provider) {
  if (provider == Provider::kGkeAutopilot) return "Autopilot always uses it";
  if (provider != Provider::kGke) return "";
  const auto found = std::ranges::find_if(snapshot.pods, [](const SnapshotPod& pod) {
    return is_reschedulable(pod) && pod.scheduler_name == kGkePackingScheduler;
  });
  if (found == snapshot.pods.end()) return "";
  return fmt::format("pod {} has the schedulerName {}", pod_title(*found), kGkePackingScheduler);
}

}  // namespace tightfit
