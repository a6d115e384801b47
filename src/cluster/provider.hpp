// SPDX-License-Identifier: Apache-2.0
// Who runs a cluster's control plane, and what they let its users change. docs/deploy.md
// has the sources. All functions only read.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

enum class Provider : std::uint8_t {
  kSelfManaged,
  kEks,
  kAks,
  kGke,
  kGkeAutopilot,
  kOpenShift,
  kK3s,
};

// What the cluster's own scheduler takes.
enum class SchedulerAccess : std::uint8_t {
  kFile,            // any KubeSchedulerConfiguration
  kEksSetting,      // a scoring strategy
  kAksObject,       // a KubeSchedulerConfiguration with in-tree plugins, within an object
  kPackingProfile,  // a switch for the provider's own profile
  kNone,
};

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the order is that of its small table.
struct ProviderRules {
  Provider provider;
  std::string_view name;   // for --target and in JSON
  std::string_view title;  // in sentences
  SchedulerAccess scheduler = SchedulerAccess::kFile;
  std::string_view packing_profile{};  // "" if the provider has none
  std::string_view default_profile{};  // what runs in its place
  // The namespaces that the provider manages. A name that ends in a hyphen is a prefix.
  std::array<std::string_view, 6> namespaces{};
  bool allows_threshold = true;  // cluster-autoscaler's scale-down-utilization-threshold
  bool allows_second_scheduler = true;
  bool hides_autoscaler = false;  // it runs in the control plane, so no pod shows whether it is on
  bool bills_requests = false;    // it bills what pods request, so fewer nodes save nothing
};

const ProviderRules& provider_rules(Provider provider);
// By ProviderRules::name.
std::optional<Provider> parse_provider(std::string_view name);
std::vector<std::string> provider_names();

// Whether Kubernetes or any provider manages the namespace. The chart, which cannot tell all
// providers apart, routes the pods of none of them.
bool is_provider_namespace(std::string_view name);

// Whether a provider manages the pod's workload: by its namespace, or by a label of the pod or of
// that namespace.
bool is_add_on(const SnapshotPod& pod, const Snapshot& snapshot);
// Whether is_add_on() knows the text as a namespace, or as the key or value of a label.
bool may_mark_add_on(std::string_view text);

struct DetectedProvider {
  Provider provider = Provider::kSelfManaged;
  // A clause, such as "node n1 has the label cloud.google.com/gke-nodepool"; "" for kSelfManaged.
  std::string evidence{};
};

// Goes by the labels, names, versions and providerIDs of the nodes. A cloud alone tells nothing,
// because kops and kubeadm run there too.
DetectedProvider detect_provider(const Snapshot& snapshot);

// Whether the cluster is known to run AKS in a release before the first one whose scheduler takes
// a configuration.
inline constexpr std::string_view kFirstConfigurableAks = "1.33";
bool is_too_old_for_configuration(const Snapshot& snapshot, Provider provider);

// The schedulerName that GKE gives pods while its profile optimize-utilization is on.
inline constexpr std::string_view kGkePackingScheduler = "gke.io/optimize-utilization-scheduler";

// Returns a clause on why the provider's packing profile is on already, or "" if nothing shows it.
// Only GKE's profile shows in nodes and pods.
std::string packing_profile_evidence(const Snapshot& snapshot, Provider provider);

}  // namespace tightfit
