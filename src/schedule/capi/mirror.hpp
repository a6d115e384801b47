// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/profile.hpp"
#include "schedule/capi/flat_values.hpp"
#include "schedule/cycle/scheduler.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit::capi {

// How much may be remembered of pods and nodes that are gone, and of kinds of pods that no longer
// come.
struct MostRemembered {
  std::size_t kinds = 200'000;    // labels, requests and terms of pods, besides three for each pod
  std::size_t texts = 1'000'000;  // besides 10 for each pod and 300 for each node
  std::size_t counted_nodes = 25'000'000;  // by all counters together
  schedule::MostKnown known = {.pods = 200'000, .nodes_in_views = 2'500'000};
};

// The cluster of a scheduler that tells about changes. Nodes and pods have the scheduler's numbers.
class Mirror {
 public:
  explicit Mirror(schedule::Profile profile, MostRemembered most = {})
      : profile_(std::move(profile)), most_(most) {
    clear();
  }

  void clear();

  // Returns what is wrong with the changes, or "". Then some of them have been applied. It is also
  // wrong if too much is remembered.
  std::string_view change(FlatReader& changes);

  // The node has its number here, or kNoNode.
  schedule::Decision choose(const schedule::Pod& pod);

  // Moves the numbers of the nodes where the pod fits to the front, and returns how many they are.
  std::size_t filter(const schedule::Pod& pod, std::span<std::uint32_t> nodes);

  struct Scores {
    std::vector<std::uint32_t> nodes;  // where the pod fits
    // The weighted sums of these nodes, then the weighted points of each score plugin of the
    // profile. The column of a plugin that skips the pod is empty.
    std::vector<std::vector<std::int64_t>> columns;
    bool keeps_order = true;  // also if some of the nodes are taken away
  };
  // A single node is not scored, as in kube-scheduler, and has the sum 0.
  Scores score(const schedule::Pod& pod);

  // Writes, by the node's number, which of the different refusals of the pod is that node's, and
  // returns how many there are. 0 if the pod fits somewhere, if a plugin fails, or if a PreFilter
  // refuses the pod or limits its nodes.
  std::uint32_t diagnose(const schedule::Pod& pod, std::span<std::uint32_t> refusals);

 private:
  // By the scheduler's number; kNone: there is none.
  static constexpr std::uint32_t kNone = ~std::uint32_t{0};
  using Numbers = std::vector<std::uint32_t>;
  static std::uint32_t find(const Numbers& numbers, std::uint32_t number) {
    return number < numbers.size() ? numbers[number] : kNone;
  }
  static bool set(Numbers& numbers, std::uint32_t number, std::uint32_t id);

  bool is_full() const;
  void note_shares_of(const schedule::Pod& pod);
  std::string_view set_node(std::uint32_t number, const schedule::Node& node);

  schedule::Profile profile_;
  MostRemembered most_;
  std::unique_ptr<schedule::Cluster> cluster_;
  std::unique_ptr<schedule::Scheduler> scheduler_;  // null until it is needed
  std::size_t turn_ = 0;
  Numbers nodes_;
  Numbers pods_;
  std::map<std::string, std::vector<schedule::Pod>> nominated_;  // by the node's name
  std::size_t pod_count_ = 0;
  Numbers node_numbers_;  // by NodeId
};

}  // namespace tightfit::capi
