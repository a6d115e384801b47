// SPDX-License-Identifier: Apache-2.0
// The pods that the chart's routing must leave alone. A MutatingAdmissionPolicy runs before
// webhooks, and a webhook such as HAMi's passes over a pod that names another scheduler already. So
// routing would take pods from the scheduler that they need.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

struct UnroutedPods {
  // The schedulers whose pods the two lists below leave out.
  std::set<std::string> schedulers{};
  std::set<std::string> resources{};   // routing.exceptResources
  std::set<std::string> namespaces{};  // routing.exceptNamespaces
  std::size_t bystanders = 0;          // pods of the cluster's scheduler in these namespaces
  // Schedulers of pods whose template is not in the input, and which no list can leave out alone.
  std::set<std::string> doubtful{};

  bool includes(const SnapshotPod& pod) const;
  // Whether the bystanders are so many that the chart may miss the saving.
  bool are_many_of(std::size_t pods) const { return 10 * bystanders > pods; }
};

// A pod whose scheduler differs from that of its template shows a webhook. Thread-safe.
UnroutedPods find_unrouted_pods(const Snapshot& snapshot);

}  // namespace tightfit
