// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "cluster/scene.hpp"

namespace tightfit {

// Counts the pods of a PodMix that would fit into the free room of a node. A large cluster has ten
// thousand sizes of pods, so they are kept in k-d trees. Many threads can read it.
class FittingPods {
 public:
  // The mix must outlive this. Requests of other resources than these are ignored.
  FittingPods(const PodMix& mix, const std::vector<schedule::ResourceId>& resources);

  // Of the pods that may go to the node and request a resource.
  struct Count {
    std::int64_t pods = 0;
    std::int64_t fitting = 0;  // with all their requests
  };
  // `free` and the result have an entry for each resource. kNoNode stands for a node that allows
  // all pods.
  std::vector<Count> count(schedule::NodeId node, std::span<const std::int64_t> free) const;

 private:
  struct Size {
    std::vector<std::int64_t> amounts;  // in the order of Group::resources
    std::int64_t pods = 0;
  };
  // A subtree. Its first half follows it directly.
  struct Box {
    std::int64_t pods = 0;
    std::size_t second = 0;  // the index of its other half; 0 if it has only one size
  };
  // Kinds that may go to the same nodes, and request the same resources.
  struct Group {
    std::size_t example = 0;             // in PodMix::kinds()
    std::vector<std::size_t> resources;  // indexes in the constructor's list
    std::vector<Box> boxes;
    std::vector<std::int64_t> bounds;  // by box and resource: the lowest and the highest request

    void add_box(std::span<Size> sizes, std::size_t depth);
    std::int64_t fitting(std::size_t box, std::span<const std::int64_t> free) const;
  };

  const PodMix* mix_;
  std::vector<Group> groups_;
};

}  // namespace tightfit
