// SPDX-License-Identifier: Apache-2.0
// scarceNodeLabels of TightFitArgs: how much the nodes with each value of a label are needed by
// pods that require that label. plugins/internal/pressure computes the same in Go.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "api/profile.hpp"
#include "core/policy.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit::schedule {

// A score, 0..100, on a node with this pressure, 0..100. It keeps at least half: if pressure
// outweighed packing, pods would fill the other nodes completely, which some pods require too.
constexpr std::int64_t under_pressure(std::int64_t score, std::int64_t pressure) noexcept {
  return score * (2 * kMaxNodeScore - pressure) / (2 * kMaxNodeScore);
}

// The pressure on each node, by the pods that are on nodes. docs/tightfitargs.md has the formula.
// For one thread.
class NodePressure {
 public:
  // Both must outlive this. It is up to date at first. Without scarce node labels it does no work.
  NodePressure(Cluster& cluster, const Profile& profile);

  // Call it after pods and nodes have come or gone. It reads only the nodes that have changed.
  void catch_up();

  bool is_used() const { return !profile_.scarce_node_labels.empty(); }
  // 0..100, for a node that exists.
  std::int64_t of(NodeId node) const;
  // Increases whenever the pressure on a node may have changed.
  std::uint64_t version() const { return version_; }

 private:
  // Of one resource on some nodes.
  struct Sums {
    std::uint64_t requested = 0;
    std::uint64_t free = 0;
    std::uint64_t tied = 0;  // requested by pods that require the label
  };
  // The nodes with one value of a label, or those without the label.
  struct Domain {
    std::vector<Sums> sums;  // by column
    std::int64_t pressure = 0;
  };
  struct ScarceLabel {
    TextId key = 0;
    std::vector<Domain> domains;
    std::vector<std::uint32_t> domain_of;  // by NodeId
    std::vector<Sums> counted;             // what each node has added, by NodeId and column
    std::vector<Sums> total;               // by column
  };

  void start_anew();
  void find_columns();
  Sums read(NodeId node, TextId key, const std::vector<ResourceId>& column) const;
  void update(NodeId node);
  void divide();

  Cluster& cluster_;
  const Profile& profile_;
  std::vector<std::vector<ResourceId>> columns_;  // cpu, memory, then each scarce resource
  std::vector<ScarceLabel> labels_;
  std::uint64_t node_version_ = 0;
  std::uint64_t seen_ = 0;     // changes of nodes' pods
  std::size_t resources_ = 0;  // that the columns were chosen from
  std::uint64_t version_ = 0;
};

}  // namespace tightfit::schedule
