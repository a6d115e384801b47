// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "schedule/cycle/decide.hpp"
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

// Decides like decide(), for one pod after another, and reuses results. Pods and nodes may come and
// go between two decisions.
//
// Some cases need a full cycle of decide(): pods with PersistentVolumeClaims, nominated pods in the
// cluster, and profiles that enable a filter plugin at only one of its extension points.
class Scheduler {
 public:
  // The cluster must outlive the scheduler.
  Scheduler(Cluster& cluster, Profile profile, MostKnown most = {});
  Scheduler(const Scheduler&) = delete;
  Scheduler& operator=(const Scheduler&) = delete;

  Decision decide(const Pod& pod);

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
  struct ViewOfPod {
    NodeView* view = nullptr;  // null: the pod needs a full cycle
    std::size_t terms = 0;     // the PodFacts::terms_count() for which the view was made
  };

  bool can_remember(const Pod& pod) const;
  std::optional<Decision> decide_among_named(const Pod& pod);
  NodeView* find_view(const Pod& pod);
  NodeView* make_view(const Cycle& cycle, std::uint32_t requirements);
  void forget_if_full();

  Cluster& cluster_;
  Profile profile_;
  MostKnown most_;
  Memory memory_;
  bool is_regular_ = true;
  WorthScale scale_;
  NodeAmounts amounts_;

  Distinct<PodRequirements, RequirementsHash> requirements_;
  Distinct<ControllerReference, ControllerHash> controllers_;
  Distinct<KnownPod, KnownPodHash> known_;
  std::vector<ViewOfPod> view_of_;                             // by number in known_
  std::vector<std::vector<std::unique_ptr<NodeView>>> views_;  // by number in requirements_
  std::size_t view_count_ = 0;
};

}  // namespace tightfit::schedule
