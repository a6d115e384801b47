// SPDX-License-Identifier: Apache-2.0
// scarceNodeLabels of TightFitArgs: how much the nodes with each value of a label are needed by
// pods that require that label. plugins/internal/pressure computes the same in Go.
#pragma once

#include <cstddef>
#include <cstdint>
#include <unordered_map>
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
  // Both must outlive this. It is up to date at first. It does no work for a label that no pod
  // requires.
  NodePressure(Cluster& cluster, const Profile& profile);

  // Call it after pods and nodes have come or gone. It reads only the nodes that have changed.
  void catch_up();

  bool is_used() const { return !labels_.empty(); }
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
    std::vector<Domain> domains;  // the first has the nodes without the label
    std::unordered_map<TextId, std::uint32_t> by_value;  // in domains
    std::vector<std::uint32_t> domain_of;                // by NodeId
    std::vector<Sums> counted;  // what each node has added, by NodeId and column
    std::vector<Sums> total;    // by column
  };

  bool find_required_labels();
  void start_anew();
  std::uint32_t find_domain(ScarceLabel& label, NodeId node) const;
  void find_columns();
  Sums read(NodeId node, TextId key, const std::vector<ResourceId>& column) const;
  void update(NodeId node);
  void divide();

  Cluster& cluster_;
  const Profile& profile_;
  std::vector<std::vector<ResourceId>> columns_;  // cpu, memory, then each scarce resource
  std::vector<ScarceLabel> labels_;               // those that a pod requires
  std::uint32_t seen_keys_ = 0;                   // of PodFacts::required_keys()
  std::uint64_t node_version_ = 0;
  std::uint64_t seen_ = 0;     // changes of nodes' pods
  std::size_t resources_ = 0;  // that the columns were chosen from
  std::uint64_t version_ = 0;
};

}  // namespace tightfit::schedule
