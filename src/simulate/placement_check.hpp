// SPDX-License-Identifier: Apache-2.0
// Places all pods of a cluster afresh, to find what a configuration does once every pod has moved.
// A forecast may be too short to show that some pods are crowded out.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "simulate/added_risks.hpp"
#include "simulate/comparison.hpp"
#include "simulate/paired_runs.hpp"
#include "simulate/required_nodes.hpp"

namespace tightfit {

// Pods have no node because others have filled the nodes that they require.
struct Crowding {
  RequiredNodes set;
  std::int64_t pods = 0;
  std::int64_t others = 0;
};

// Returns the set of nodes whose pods lose most from `before` to `after`. Thread-safe.
std::optional<Crowding> find_crowding(const Scene& scene, const std::vector<RequiredNodes>& sets,
                                      const SimulationRun& before, const SimulationRun& after);

// The placements of one configuration, by order of arrival.
struct Placements {
  ComparedConfiguration measured;
  std::vector<SimulationRun> runs;
  std::vector<std::int64_t> costs;    // capacity_cost() of the used nodes
  std::vector<std::int64_t> devices;  // that are allocated
};

// What a configuration does against another one. Refers to the snapshot.
struct PlacementVerdict {
  bool is_checked = false;
  Excess loss{};  // of Pending pods, or of running ones without a node
  bool loses_pods = false;
  // Of the order with the largest loss.
  std::vector<const SnapshotPod*> victims{};
  std::optional<Crowding> crowding{};

  bool frees_capacity = false;
  // The pods without room get new nodes, so they are no loss.
  bool is_too_full = false;
  // Means of the orders. Set only for a significant gain, where pods are Pending or nodes have
  // devices.
  struct Gain {
    double today = 0;
    double before = 0;
    double after = 0;
  };
  std::optional<Gain> pending{};
  std::optional<Gain> devices{};  // that are allocated
  std::string device{};
  bool may_place_more = false;  // the means show such a gain, significant or not
  // Only a frequent harm. It also covers the workloads that no forecast restarts, such as those of
  // operators.
  std::optional<QuorumHarm> quorums{};

  bool places_more() const { return pending || devices; }
};

// The snapshot must have nodes, and outlive this. Many threads can read it.
class PlacementCheck {
 public:
  explicit PlacementCheck(const Snapshot& snapshot);
  PlacementCheck(const PlacementCheck&) = delete;
  PlacementCheck& operator=(const PlacementCheck&) = delete;

  const Measurer& measurer() const { return measurer_; }
  const std::vector<RequiredNodes>& sets() const { return sets_; }
  // It depends on the cluster alone, so that all commands come to the same verdict.
  std::size_t orders() const;

  std::vector<Placements> place(const std::vector<Configuration>& configurations) const;
  // Whether the node autoscaler is known to add nodes for all these pods.
  using Growth = std::function<bool(const std::vector<const SnapshotPod*>&)>;
  // `growth` is null with fixed nodes.
  PlacementVerdict judge(const Placements& before, const Placements& after,
                         const Growth& growth) const;

 private:
  std::int64_t allocated_devices(const std::vector<schedule::NodeId>& nodes) const;
  void find_gains(const Placements& before, const Placements& after,
                  PlacementVerdict& verdict) const;

  Scene scene_;
  Measurer measurer_;
  std::vector<RequiredNodes> sets_;
  std::string device_;  // "": the nodes have none
};

}  // namespace tightfit
