// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "schedule/cycle/decide.hpp"
#include "schedule/cycle/node_rules.hpp"
#include "schedule/cycle/node_scan.hpp"
#include "schedule/cycle/node_view.hpp"
#include "schedule/cycle/node_worth.hpp"

namespace tightfit::schedule {

// What matters of a pod for a decision. Equal parts of different pods share a number.
struct KnownPod {
  std::uint32_t requirements = 0;
  std::uint32_t labels = 0;
  std::uint32_t controller = 0;
  bool operator==(const KnownPod&) const = default;
};

// How much a Scheduler may remember. Beyond one of these it forgets everything.
struct MostKnown {
  std::size_t pods = 1'000'000;             // that differ in anything
  std::size_t nodes_in_views = 50'000'000;  // by all kinds of pods together
};

// For which kinds of pods a Scheduler keeps a NodeView. Decisions are the same.
enum class Views : std::uint8_t { kWhereFaster, kAlways, kNever };

// Decides like decide(), for one pod after another, and reuses results. Pods and nodes may come and
// go between two decisions.
//
// A kind of pod that comes often gets a NodeView. Others, pods with claims or ranked nodes, and
// all pods while some are nominated, take a NodeScan. A full cycle of decide() is left for pods
// with devices that are not DeviceNeeds::is_local, for those that a plugin refuses outright, and
// for profiles that enable a filter plugin at only one of its extension points.
class Scheduler {
 public:
  // The cluster must outlive the scheduler.
  Scheduler(Cluster& cluster, Profile profile, MostKnown most = {},
            Views views = Views::kWhereFaster);
  Scheduler(const Scheduler&) = delete;
  Scheduler& operator=(const Scheduler&) = delete;
  ~Scheduler();

  Decision decide(const Pod& pod);
  // As best_victims(). REQUIRES: decide() has just found the pod unschedulable.
  std::optional<Victims> preempt(const Pod& pod);
  // Returns the filters for questions about single nodes, or null if the pod needs NodeFilters.
  // They are valid until the next call of any method or a change of the cluster. The pod must live
  // as long. It does not read Cluster::changes().
  NodeScan* filters_for(const Pod& pod);

  const Profile& profile() const { return profile_; }
  Memory& memory() { return memory_; }

 private:
  struct RequirementsHash {
    std::uint64_t operator()(const PodRequirements& pod) const noexcept;
  };
  struct ControllerHash {
    std::uint64_t operator()(const ControllerReference& controller) const noexcept;
  };
  struct KnownPodHash {
    std::uint64_t operator()(const KnownPod& pod) const noexcept;
  };
  // Pods that are filtered and scored alike, but for their claims.
  struct Kind {
    Kind(const Cycle& example, Relations related, const NodeAmounts& amounts,
         const WorthScale& scale);

    Pod pod;  // without claims
    Cycle cycle;
    Relations relations;
    NodeWorth worth;
    NodeRules* rules = nullptr;
    NodeScan::Roomless roomless;
    std::unique_ptr<NodeView> view;
    std::uint64_t last_change = 0;   // NodeChanges::count() at the last decision,
    std::uint64_t node_version = 0;  // and Cluster::node_version()
    std::uint64_t saving = 0;        // in nodes: the work that a view would have saved lately
    bool uses_view = false;          // the last decision did
  };
  struct KindOfPod {
    Kind* kind = nullptr;   // null: the pod needs a full cycle
    std::size_t terms = 0;  // the PodFacts::terms_count() for which the kind was found
  };

  bool can_remember(const Pod& pod) const;
  bool can_use_view(const Pod& pod) const;
  std::optional<Decision> decide_among_named(const Pod& pod);
  std::optional<Decision> decide_by_kind(const Pod& pod);
  Kind* ask_about(const Pod& pod);
  Kind* find_kind(const Cycle& cycle, std::uint32_t labels);
  Kind* make_kind(const Cycle& cycle, std::uint32_t requirements);
  bool prefers_view(Kind& kind) const;
  void forget_if_full();

  Cluster& cluster_;
  Profile profile_;
  MostKnown most_;
  Views views_;
  Memory memory_;
  bool is_regular_ = true;
  WorthScale scale_;
  NodeAmounts amounts_;
  std::optional<Cycle> asked_;  // of ask_about()
  NodeScan scan_;

  Distinct<PodRequirements, RequirementsHash> requirements_;
  Distinct<ControllerReference, ControllerHash> controllers_;
  Distinct<KnownPod, KnownPodHash> known_;
  std::vector<KindOfPod> kind_of_;                         // by number in known_
  std::vector<std::vector<std::unique_ptr<Kind>>> kinds_;  // by number in requirements_
  Distinct<PodRequirements, RequirementsHash> rule_keys_;
  std::deque<NodeRules> rules_;  // by number in rule_keys_
  std::size_t kind_count_ = 0;
  std::size_t view_count_ = 0;
};

}  // namespace tightfit::schedule
