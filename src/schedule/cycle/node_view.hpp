// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "schedule/cycle/decide.hpp"
#include "schedule/cycle/node_worth.hpp"
#include "schedule/cycle/related_pods.hpp"

namespace tightfit::schedule {

// How one kind of pod sees a node: the node's group, and its worth within the group. A default key
// means that the node is refused whatever pods are on it.
struct NodeKey {
  static constexpr std::uint32_t kWorthBits = 14;
  static constexpr std::uint32_t kRefused = (1u << kWorthBits) - 1;  // instead of a worth
  static constexpr std::uint32_t kMostGroups = (1u << (32 - kWorthBits)) - 1;

  std::uint32_t bits = ~std::uint32_t{0};

  static constexpr NodeKey of(std::uint32_t group, std::uint32_t worth) {
    return {group << kWorthBits | worth};
  }
  constexpr std::uint32_t group() const { return bits >> kWorthBits; }
  constexpr std::uint32_t worth() const { return bits & kRefused; }
  constexpr bool is_refused() const { return worth() == kRefused; }
  constexpr bool is_refused_for_good() const { return *this == NodeKey(); }
  // One byte of its hash, and never 0.
  constexpr std::uint8_t tag() const {
    const auto tag = static_cast<std::uint8_t>(bits * 0x9E3779B1u >> 24);
    return tag != 0 ? tag : 1;
  }
  bool operator==(const NodeKey&) const = default;
};

// One bit for each node, set if the pod fits there.
class NodeBits {
 public:
  explicit NodeBits(std::size_t places = 0) : words_(places / 64 + 1) {}
  void set(std::size_t place) { words_[place / 64] |= std::uint64_t{1} << place % 64; }
  void clear(std::size_t place) { words_[place / 64] &= ~(std::uint64_t{1} << place % 64); }

  // How many bits are set from index `first` up to, but not including, `last`.
  std::size_t count(std::size_t first, std::size_t last) const;
  // Skips `count` set bits from `first` on and returns the index after the last of them, or `last`
  // if there are fewer. Subtracts the skipped bits from `count`.
  std::size_t skip(std::size_t first, std::size_t last, std::size_t& count) const;

 private:
  std::vector<std::uint64_t> words_;
};

// The keys of all nodes in the order in which the scheduler tries them.
class NodeKeys {
 public:
  explicit NodeKeys(std::size_t places) : keys_(places), tags_(places, 0), bits_(places) {}

  std::size_t size() const { return keys_.size(); }
  NodeKey operator[](std::size_t place) const { return keys_[place]; }
  void set(std::size_t place, NodeKey key) {
    if (key.is_refused()) {
      bits_.clear(place);
    } else if (keys_[place].is_refused()) {
      bits_.set(place);
    }
    keys_[place] = key;
    tags_[place] = key.is_refused() ? 0 : key.tag();
  }
  void expect(std::size_t place) const {  // set() will soon be called
    __builtin_prefetch(&keys_[place], 1);
    __builtin_prefetch(&tags_[place], 1);
  }
  const NodeBits& feasible() const { return bits_; }

  // The first index from `first` on that has one of these keys, or `last`.
  std::size_t find(const std::vector<NodeKey>& wanted, std::size_t first, std::size_t last) const;

  // Of the nodes with one of the keys, the one that is at the top of kube-scheduler's heap after it
  // went over the `count` nodes from index `start` on, without those that are not in `feasible`.
  // There must be one.
  std::size_t find_heap_top(const std::vector<NodeKey>& wanted, const NodeBits& feasible,
                            std::size_t start, std::size_t count) const;
  // Of the nodes with one of the keys, the one that follows `passed` others from index `start` on.
  std::size_t find_after(const std::vector<NodeKey>& wanted, std::size_t passed,
                         std::size_t start) const;

 private:
  std::vector<NodeKey> keys_;
  std::vector<std::uint8_t> tags_;  // for fast searching; 0: refused
  NodeBits bits_;
};

// All nodes as one kind of pod sees them. It is kept while other pods come and go. Most nodes
// differ only in what they are worth by themselves, so they form groups, and only the best node of
// each group has to be compared.
class NodeView {
 public:
  // All references must outlive this. No plugin may refuse the pod before any node, or fail.
  NodeView(const Cycle& cycle, const Relations& relations, const NodeAmounts& amounts,
           const WorthScale& scale);
  NodeView(const NodeView&) = delete;
  NodeView& operator=(const NodeView&) = delete;

  // Decides like schedule::decide() for a pod of this kind. `amounts` must be up to date.
  Decision decide(Memory& memory);

 private:
  void start_anew();
  bool has_other_images();
  void catch_up();
  void place_nodes();
  void judge(std::span<const NodeId> nodes);
  void regroup(std::span<const NodeId> nodes);
  void replace(std::size_t place, NodeKey now);

  Traits related_traits(NodeGroups::GroupId group) const;
  std::size_t find_allowed_groups();
  void add_alike(NodeGroups::GroupId group, const NodeTally& tally);
  std::size_t take_sample(std::size_t start, std::size_t wanted);
  const NodeBits& feasible(std::size_t start, std::size_t count);
  void add_scores();
  std::size_t find_only(std::size_t start);
  std::size_t find_best(std::size_t start, std::size_t count, Memory& memory, std::size_t& ties);

  const Cycle& cycle_;
  const Relations& relations_;
  const NodeAmounts& amounts_;
  const WorthScale& scale_;

  std::uint64_t node_version_ = 0;
  std::uint64_t image_version_ = 0;
  std::uint64_t fit_version_ = 0;
  std::uint64_t image_state_ = 0;  // of the pod's images, see image_state()
  std::uint64_t seen_ = 0;         // changes of nodes' pods
  std::unique_ptr<NodeWorth> worth_;
  std::unique_ptr<RelatedPods> related_;
  NodeKeys keys_{0};
  NodeGroups groups_;
  std::vector<std::int32_t> traits_;  // of one node

  struct AlikeGroup {
    NodeGroups::GroupId group;
    std::uint32_t top;  // the highest worth of the nodes that are compared, and how many have it
    std::uint32_t top_count;
  };

  // The members below are valid during one decision.
  std::vector<std::uint8_t> allowed_;  // by group
  bool allows_all_ = true;             // all groups that have nodes are allowed
  NodeBits allowed_nodes_;
  std::vector<NodesAlike> alike_;
  std::vector<AlikeGroup> alike_groups_;  // of alike_
  std::vector<NodeKey> best_;
  std::vector<NodeTally> tallies_;  // of the sampled nodes, by group; all 0 between two decisions
};

}  // namespace tightfit::schedule
