// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "disruption/drain/eviction.hpp"

namespace tightfit {

// A maximum matching of pods and nodes. A group gives up a node if it can have another one.
// Not thread-safe.
class NodeMatching {
 public:
  static constexpr auto kNobody = static_cast<std::size_t>(-1);

  explicit NodeMatching(std::size_t nodes) : owners_(nodes, kNobody) {}

  // Adds a group of so many pods, and returns whether each got a node. Groups are numbered from 0.
  // `choices` has the preferred node first.
  bool add(std::size_t pods, NodeList choices) {
    choices_.push_back(std::move(choices));
    visited_.push_back(false);
    while (pods > 0 && give_node(choices_.size() - 1)) --pods;
    return pods == 0;
  }
  // The group that has the node, or kNobody.
  std::size_t owner(schedule::NodeId node) const { return owners_[node]; }

 private:
  // The group would give `node` to the group of the step `taker`.
  struct Step {
    std::size_t group = 0;
    schedule::NodeId node = schedule::kNoNode;
    std::size_t taker = 0;
  };

  bool give_node(std::size_t group) {
    std::vector<Step> steps{{group}};
    visited_[group] = true;
    for (std::size_t i = 0; i < steps.size(); ++i) {
      for (const schedule::NodeId node : choices_[steps[i].group]) {
        const std::size_t rival = owners_[node];
        if (rival == kNobody) {
          pass_on(steps, i, node);
          return true;
        }
        if (!visited_[rival]) steps.push_back({rival, node, i});
        visited_[rival] = true;
      }
    }
    // These groups can never reach a free node, so they stay visited.
    for (const Step& step : steps) choices_[step.group] = NodeList();
    return false;
  }

  void pass_on(const std::vector<Step>& steps, std::size_t last, schedule::NodeId free) {
    owners_[free] = steps[last].group;
    for (std::size_t i = last; i != 0; i = steps[i].taker) {
      owners_[steps[i].node] = steps[steps[i].taker].group;
    }
    for (const Step& step : steps) visited_[step.group] = false;
  }

  std::vector<NodeList> choices_;    // by group
  std::vector<bool> visited_;        // by group
  std::vector<std::size_t> owners_;  // by node
};

}  // namespace tightfit
