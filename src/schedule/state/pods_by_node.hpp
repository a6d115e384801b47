// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "schedule/state/node_state.hpp"

namespace tightfit::schedule {

// How many pods of some kind each node has. Most workloads have a few pods among thousands of
// nodes, so only nodes that have any are listed.
class PodsByNode {
 public:
  struct Entry {
    NodeId node = kNoNode;
    std::int32_t pods = 0;  // never 0
  };

  // Sorted by node. Valid until the next add().
  const std::vector<Entry>& entries() const { return entries_; }

  std::int32_t operator[](NodeId node) const {
    const auto found = std::lower_bound(entries_.begin(), entries_.end(), node, is_before);
    return found != entries_.end() && found->node == node ? found->pods : 0;
  }

  // `pods` must not be 0.
  void add(NodeId node, std::int32_t pods) {
    const auto found = std::lower_bound(entries_.begin(), entries_.end(), node, is_before);
    if (found == entries_.end() || found->node != node) {
      entries_.insert(found, {node, pods});
      return;
    }
    found->pods += pods;
    if (found->pods == 0) {
      entries_.erase(found);
    }
  }

 private:
  static bool is_before(const Entry& entry, NodeId node) { return entry.node < node; }

  std::vector<Entry> entries_;
};

// The pods that have the same labels, or the same affinity terms.
struct PodsOfKind {
  PodsByNode running;
  PodsByNode terminating;

  bool empty() const { return running.entries().empty() && terminating.entries().empty(); }

  // Calls f(node, pods), for a node at most twice.
  template <typename F>
  void each(bool with_terminating, F f) const {
    for (const auto& [node, pods] : running.entries()) {
      f(node, pods);
    }
    if (!with_terminating) {
      return;
    }
    for (const auto& [node, pods] : terminating.entries()) {
      f(node, pods);
    }
  }
};

}  // namespace tightfit::schedule
