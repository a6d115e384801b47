// SPDX-License-Identifier: Apache-2.0
// Finds Pending pods of different workloads that all filters treat alike, such as a queue of Jobs.
#pragma once

#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <vector>

#include "kube/objects/snapshot.hpp"

namespace tightfit::loop {

// Not thread-safe. Refers to the snapshot, and to the pods that it is given.
class AlikePods {
 public:
  explicit AlikePods(const Snapshot& snapshot);

  // Returns the first pod of all calls that fits exactly where this one does.
  // REQUIRES: default spread constraints do not read the pod's controller.
  const schedule::Pod* first_like(const schedule::Pod& pod);

 private:
  // The namespace, milli-CPU, bytes, and the keys and values of the labels that filters read.
  using Key =
      std::tuple<std::string_view, std::int64_t, std::int64_t, std::vector<std::string_view>>;

  std::set<std::string_view> read_keys_;
  std::map<Key, std::vector<const schedule::Pod*>> known_;
};

}  // namespace tightfit::loop
