// SPDX-License-Identifier: Apache-2.0
// Random clusters in which every plugin has an effect.
#pragma once

#include <random>
#include <string>
#include <utility>
#include <vector>

#include "unit/schedule/small_cluster.hpp"

namespace tightfit::schedule {

class RandomObjects {
 public:
  explicit RandomObjects(unsigned seed) : random_(seed) {}

  int below(int end) { return static_cast<int>(random_() % static_cast<unsigned>(end)); }
  bool chance(int percent) { return below(100) < percent; }

  Surroundings surroundings() {
    Surroundings made;
    made.namespaces = {{"default", {{"env", "prod"}}}, {"dev", {{"env", "dev"}}}};
    for (int i = 0; i < 3; ++i) {
      made.services.push_back({space(), Labels{{"app", app()}}});
    }
    made.controllers = {{"default", {"apps/v1", "ReplicaSet", "owner"}, select({{"app", "a1"}})}};
    return made;
  }

  Node random_node(const std::string& name) {
    Node made = node(name, {{"disk", chance(50) ? "ssd" : "hdd"}});
    if (chance(90)) made.labels.push_back({kZone, "z" + std::to_string(below(3))});
    if (chance(80)) made.labels.push_back({"rack", "r" + std::to_string(below(5))});
    if (chance(10)) made.taints.push_back({"soft", "", TaintEffect::kPreferNoSchedule});
    if (chance(8)) made.taints.push_back({"hard", "", TaintEffect::kNoSchedule});
    made.unschedulable = chance(4);
    made.allocatable.milli_cpu = 2'000 * (1 + below(4));
    made.allocatable.memory = std::int64_t{4} << (30 + below(3));
    if (chance(20)) made.allocatable.scalars = {{"example.com/gpu", 4}};
    made.allowed_pods = 5 + below(20);
    if (chance(40)) made.images = {{{image()}, std::int64_t{100'000'000} * (1 + below(9))}};
    return made;
  }

  Pod random_pod(const std::string& name) {
    Pod made = pod(name, {{"app", app()}, {"tier", chance(50) ? "front" : "back"}});
    if (chance(5)) made.labels.push_back({"only", name});
    made.namespace_name = space();
    const std::int64_t cpu = 100 * below(9);
    const std::int64_t memory = std::int64_t{64 * below(9)} << 20;
    made.filter_request = made.node_request = {cpu, memory, 0, {}};
    if (chance(5))
      made.filter_request.scalars = made.node_request.scalars = {{"example.com/gpu", 1}};
    made.score_request = made.filter_request;
    if (cpu == 0) made.score_request.milli_cpu = 100;
    made.non_zero_milli_cpu = made.score_request.milli_cpu;
    made.non_zero_memory = memory;
    made.terminating = chance(2);
    made.images = {image()};
    if (chance(20))
      made.tolerations = {{"hard", TolerationOperator::kExists, "", TaintEffect::kAny}};
    if (chance(10)) made.node_selector = {{"disk", "ssd"}};
    if (chance(10)) {
      made.node_affinity.preferred = {
          {1 + below(99), {{{"rack", SelectorOperator::kIn, {"r1", "r2"}}}, {}}}};
    }
    if (chance(5)) made.host_ports = {{"", "TCP", 8000 + below(2)}};
    if (chance(20)) made.controller = {"apps/v1", "ReplicaSet", "owner"};
    for (int i = chance(25) ? 1 + below(2) : 0; i > 0; --i) {
      made.spread_constraints.push_back(constraint());
    }
    if (chance(8)) made.pod_affinity.required.push_back(term());
    if (chance(12)) made.pod_anti_affinity.required.push_back(term());
    if (chance(10)) made.pod_affinity.preferred.push_back({1 + below(99), term()});
    if (chance(10)) made.pod_anti_affinity.preferred.push_back({1 + below(99), term()});
    return made;
  }

  // Claims "c0" and up in both namespaces, with volumes in a zone or waiting for a node, and
  // budgets. Nodes "n0" and up can attach few volumes.
  void add_storage_and_budgets(Surroundings& made) {
    Storage& storage = made.storage;
    storage.classes = {{"disk", "csi.example.com", true, {}}};
    for (const std::string name_space : {"default", "dev"}) {
      for (int i = 0; i < kClaims; ++i) {
        PersistentVolumeClaim& claim = storage.claims.emplace_back();
        claim.namespace_name = name_space;
        claim.name = "c" + std::to_string(i);
        claim.storage_class = "disk";
        claim.access_modes = {chance(10) ? "ReadWriteOncePod" : "ReadWriteOnce"};
        if (chance(20)) continue;
        PersistentVolume& volume = storage.volumes.emplace_back();
        claim.bound = true;
        claim.volume_name = volume.name = volume.csi_handle = name_space + claim.name;
        volume.csi_driver = "csi.example.com";
        const std::string zone = "z" + std::to_string(below(3));
        if (chance(50)) volume.node_affinity = {{{{{kZone, SelectorOperator::kIn, {zone}}}, {}}}};
        if (chance(20)) volume.labels = {{kZone, zone}};
      }
    }
    for (int i = 0; i < 300; ++i) {
      storage.csi_nodes.push_back({"n" + std::to_string(i), {{"csi.example.com", below(4)}}});
    }
    for (int i = 0; i < 4; ++i) {
      made.disruption_budgets.push_back({space(), "b", selector(), below(3), {}});
    }
  }

  void add_claim_and_priority(Pod& pod) {
    if (chance(20)) pod.claims = {{"c" + std::to_string(below(kClaims))}};
    pod.priority = below(4);
    pod.start_time = below(5);
  }

 private:
  static constexpr int kClaims = 30;
  std::string app() { return "a" + std::to_string(below(6)); }
  std::string space() { return chance(70) ? "default" : "dev"; }
  std::string image() { return "image:" + std::to_string(below(5)); }
  std::string topology() {
    const char* const keys[] = {kHostname, kZone, "rack"};
    return keys[below(3)];
  }

  LabelSelector selector() {
    LabelSelector made;
    if (chance(10)) return made;
    made = select({{"app", app()}});
    if (chance(20)) made = select("app", SelectorOperator::kNotIn, {app(), app()});
    return made;
  }

  TopologySpreadConstraint constraint() {
    TopologySpreadConstraint made;
    made.max_skew = 1 + below(3);
    made.topology_key = topology();
    made.do_not_schedule = chance(50);
    made.label_selector = selector();
    made.min_domains = made.do_not_schedule ? 1 + below(4) : 1;
    made.honor_node_affinity = chance(70);
    made.honor_node_taints = chance(30);
    return made;
  }

  PodAffinityTerm term() {
    PodAffinityTerm made{selector(), {}, std::nullopt, topology()};
    if (chance(20)) made.namespaces = {space()};
    if (chance(10)) made.namespace_selector = select({{"env", "dev"}});
    if (chance(10)) made.namespace_selector.emplace();
    return made;
  }

  std::mt19937 random_;
};

// All plugins that check nodes, with kube-scheduler's weights.
inline Profile whole_profile() {
  const std::vector<Plugin> filters = {
      Plugin::kNodeName,           Plugin::kNodeUnschedulable, Plugin::kTaintToleration,
      Plugin::kNodeAffinity,       Plugin::kNodePorts,         Plugin::kNodeResourcesFit,
      Plugin::kPodTopologySpread,  Plugin::kInterPodAffinity,  Plugin::kNodeDeclaredFeatures,
      Plugin::kVolumeRestrictions, Plugin::kNodeVolumeLimits,  Plugin::kVolumeBinding,
      Plugin::kVolumeZone};
  Profile profile = profile_of(filters, {});
  profile.score = {{Plugin::kTaintToleration, 3},  {Plugin::kNodeAffinity, 2},
                   {Plugin::kNodeResourcesFit, 1}, {Plugin::kPodTopologySpread, 2},
                   {Plugin::kInterPodAffinity, 2}, {Plugin::kNodeResourcesBalancedAllocation, 1},
                   {Plugin::kImageLocality, 1}};
  for (const ScorePlugin& scorer : profile.score) {
    if (scorer.plugin != Plugin::kImageLocality) profile.pre_score.push_back(scorer.plugin);
  }
  profile.fit.resources.resize(2);
  profile.fit.resources[0].name = "cpu";
  profile.fit.resources[1].name = "memory";
  profile.balanced_resources = {"cpu", "memory"};
  return profile;
}

}  // namespace tightfit::schedule
