// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {

// NodeResourcesFit's filter for one pod on one node, while other pods are imagined to come and go.
// The cluster does not change.
class SpareRoom {
 public:
  // Begins with what is on the node now.
  void measure(const FitRequest& request, const Cluster& cluster, NodeId node) {
    pods_ = cluster.room(node).pods;
    spare_.clear();
    for (const Amount& amount : request.amounts()) {
      spare_.push_back({cluster.allocatable(node, amount.resource) -
                            cluster.requested(node, amount.resource) - amount.amount,
                        amount.resource});
    }
  }

  // Another pod comes (`sign` 1) or goes (-1).
  void count(const PodLoad& load, int sign) {
    pods_ -= sign;
    for (const Amount& amount : load.requested) {
      for (Spare& spare : spare_) {
        if (spare.resource == amount.resource) {
          spare.amount -= Int128{amount.amount} * sign;
        }
      }
    }
  }

  bool fits() const {
    return pods_ > 0 && std::all_of(spare_.begin(), spare_.end(),
                                    [](const Spare& spare) { return spare.amount >= 0; });
  }

 private:
  struct Spare {
    Int128 amount = 0;  // what would be left beside the pod
    ResourceId resource = 0;
  };

  Int128 pods_ = 0;
  std::vector<Spare> spare_;
};

}  // namespace tightfit::schedule
