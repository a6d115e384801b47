// SPDX-License-Identifier: Apache-2.0
#include "schedule/cycle/node_view.hpp"

#include <algorithm>
#include <bit>
#include <cstring>
#include <limits>
#include <utility>

#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {

NodeView::NodeView(const Cycle& cycle, const Relations& relations, const NodeAmounts& amounts,
                   const WorthScale& scale)
    : cycle_(cycle), relations_(relations), amounts_(amounts), scale_(scale) {
  start_anew();
}

void NodeView::start_anew() {
  related_.reset();
  node_version_ = cycle_.cluster.node_version();
  image_version_ = cycle_.cluster.image_version();
  image_state_ = image_state(cycle_.cluster, cycle_.pod);
  fit_version_ = amounts_.fit_version();
  worth_ = std::make_unique<NodeWorth>(cycle_, amounts_, scale_);
  related_ = std::make_unique<RelatedPods>(cycle_, relations_, /*scores=*/true);
  place_nodes();
  judge(cycle_.cluster.order());
  seen_ = cycle_.cluster.changes().count();
}

// Whether nodes have got or lost an image of the pod since the last call.
bool NodeView::has_other_images() {
  if (image_version_ == cycle_.cluster.image_version()) return false;
  image_version_ = cycle_.cluster.image_version();
  return image_state_ != image_state(cycle_.cluster, cycle_.pod);
}

// Puts each node into its group.
void NodeView::place_nodes() {
  const std::vector<NodeId>& order = cycle_.cluster.order();
  keys_ = NodeKeys(order.size());
  groups_ = NodeGroups();
  for (std::size_t place = 0; place < order.size(); ++place) {
    traits_.assign(NodeWorth::kTraits + related_->trait_count(), 0);
    if (!worth_->read_traits(order[place], traits_.data())) continue;
    related_->read_traits(order[place], traits_.data() + NodeWorth::kTraits);
    keys_.set(place, NodeKey::of(groups_.find_or_add(traits_), NodeKey::kRefused));
  }
}

void NodeView::catch_up() {
  const Cluster& cluster = cycle_.cluster;
  const auto regrouped = related_->take_changed();
  // Groups without nodes are kept until there are too many groups. Then everything starts again.
  if (!regrouped || groups_.size() + keys_.size() > NodeKey::kMostGroups) return start_anew();
  regroup(*regrouped);
  const auto changed = cluster.changes().since(seen_);
  const bool others_stay =
      std::exchange(fit_version_, amounts_.fit_version()) == amounts_.fit_version();
  if (others_stay && changed && changed->size() < keys_.size()) {
    judge(*changed);
  } else {
    judge(cycle_.cluster.order());
  }
  seen_ = cluster.changes().count();
}

// Gives nodes their groups again after pods that count for this one have come or gone.
void NodeView::regroup(std::span<const NodeId> nodes) {
  const std::vector<std::uint32_t>& places = cycle_.cluster.places();
  for (const NodeId node : nodes) {
    const std::size_t place = places[node];
    const NodeKey before = keys_[place];
    if (before.is_refused_for_good()) continue;
    const Traits known = groups_.traits(before.group());
    traits_.assign(known.begin(), known.end());
    related_->read_traits(node, traits_.data() + NodeWorth::kTraits);
    replace(place, NodeKey::of(groups_.find_or_add(traits_), before.worth()));
  }
}

void NodeView::judge(std::span<const NodeId> nodes) {
  // The keys come from memory, because there are as many views as kinds of pods. Processors drop
  // requests if there are too many at once.
  constexpr std::size_t kAhead = 24;
  const std::vector<std::uint32_t>& places = cycle_.cluster.places();
  for (const NodeId node : nodes.first(std::min(nodes.size(), kAhead))) keys_.expect(places[node]);
  std::array<std::uint32_t, NodeWorth::kBatch> worths;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const std::size_t judged = i % worths.size();
    if (judged == 0) {
      const auto batch = nodes.subspan(i, std::min(nodes.size() - i, worths.size()));
      worth_->judge(batch, NodeKey::kRefused, worths.data());
    }
    if (i + kAhead < nodes.size()) keys_.expect(places[nodes[i + kAhead]]);
    const std::size_t place = places[nodes[i]];
    const NodeKey before = keys_[place];
    if (before.is_refused_for_good()) continue;
    const std::uint32_t worth = related_->keeps_away(nodes[i]) ? NodeKey::kRefused : worths[judged];
    replace(place, NodeKey::of(before.group(), worth));
  }
}

inline void NodeView::replace(std::size_t place, NodeKey now) {
  const NodeKey before = keys_[place];
  if (now == before) return;
  if (now.group() == before.group() && !now.is_refused() && !before.is_refused()) {
    groups_.change_worth(now.group(), before.worth(), now.worth());
  } else {
    if (!before.is_refused()) groups_.remove_node(before.group(), before.worth());
    if (!now.is_refused()) groups_.add_node(now.group(), now.worth());
  }
  keys_.set(place, now);
}

Decision NodeView::decide(Memory& memory) {
  if (node_version_ != cycle_.cluster.node_version() || has_other_images()) {
    start_anew();
  } else {
    catch_up();
  }
  const std::size_t nodes = keys_.size();
  const std::size_t start = memory.next_start %= nodes;
  std::size_t feasible = find_allowed_groups();
  if (feasible == 0) return {Outcome::kUnschedulable, kNoNode, nodes, 0};
  const std::size_t wanted =
      anything_scores(cycle_.profile) ? wanted_nodes(cycle_.profile, nodes) : 1;
  alike_.clear();
  alike_groups_.clear();
  std::size_t evaluated = nodes;
  const bool ends_at_last = cycle_.profile.semantics >= Semantics::k138;
  if (feasible > wanted || (ends_at_last && feasible == wanted && wanted < nodes)) {
    feasible = wanted;
    evaluated = take_sample(start, wanted);
    memory.next_start = (start + evaluated) % nodes;
  } else {
    for (const NodeGroups::GroupId group : groups_.live()) {
      if (allowed_[group] != 0) add_alike(group, groups_.tally(group));
    }
  }
  std::size_t ties = 1;
  const std::size_t place =
      feasible == 1 ? find_only(start) : find_best(start, evaluated, memory, ties);
  return {Outcome::kScheduled, cycle_.cluster.order()[place], evaluated, feasible, ties};
}

void NodeView::add_alike(NodeGroups::GroupId group, const NodeTally& tally) {
  alike_.push_back({related_traits(group), tally.nodes});
  alike_groups_.push_back({group, tally.top, tally.top_count});
}

// The search ends at the first feasible node too many, or from 1.38 on after the last one that is
// wanted. Returns how many nodes came before that end.
std::size_t NodeView::take_sample(std::size_t start, std::size_t wanted) {
  tallies_.resize(groups_.size());
  const bool ends_at_last = cycle_.profile.semantics >= Semantics::k138;
  const auto search = [&, tallies = tallies_.data(), allowed = allowed_.data()](std::size_t place,
                                                                                std::size_t last) {
    for (; place < last; ++place) {
      const NodeKey key = keys_[place];
      if (key.is_refused() || allowed[key.group()] == 0) continue;
      if (wanted == 0) break;
      --wanted;
      tallies[key.group()].add(key.worth());
      if (wanted == 0 && ends_at_last) return place + 1;
    }
    return place;
  };
  std::size_t end = search(start, keys_.size());
  if (end == keys_.size() && (wanted > 0 || !ends_at_last)) end += search(0, start);
  for (const NodeGroups::GroupId group : groups_.live()) {
    if (tallies_[group].nodes > 0) add_alike(group, std::exchange(tallies_[group], {}));
  }
  return end - start;
}

// The index of the only feasible node. It is taken without scoring.
std::size_t NodeView::find_only(std::size_t start) {
  best_ = {NodeKey::of(alike_groups_.front().group, alike_groups_.front().top)};
  return keys_.find_after(best_, 0, start);
}

Traits NodeView::related_traits(NodeGroups::GroupId group) const {
  return groups_.traits(group).subspan(NodeWorth::kTraits);
}

// Returns how many nodes these groups have.
std::size_t NodeView::find_allowed_groups() {
  related_->look();
  allows_all_ = true;
  allowed_.resize(groups_.size());
  std::size_t nodes = 0;
  for (const NodeGroups::GroupId group : groups_.live()) {
    const bool allowed = related_->allows_all() || related_->allows(related_traits(group));
    allowed_[group] = allowed ? 1 : 0;
    allows_all_ = allows_all_ && allowed;
    if (allowed) nodes += groups_.node_count(group);
  }
  return nodes;
}

// The feasible nodes among the `count` nodes from `start` on.
const NodeBits& NodeView::feasible(std::size_t start, std::size_t count) {
  if (allows_all_) return keys_.feasible();
  allowed_nodes_ = NodeBits(keys_.size());
  for (std::size_t place = start; count > 0; --count) {
    const NodeKey key = keys_[place];
    if (!key.is_refused() && allowed_[key.group()] != 0) allowed_nodes_.set(place);
    if (++place == keys_.size()) place = 0;
  }
  return allowed_nodes_;
}

void NodeView::add_scores() {
  std::array<std::int32_t, NodeWorth::kTraits> most = {};
  for (const AlikeGroup& alike : alike_groups_) {
    for (std::size_t i = 0; i < most.size(); ++i) {
      most[i] = std::max(most[i], groups_.traits(alike.group)[i]);
    }
  }
  for (std::size_t i = 0; i < alike_.size(); ++i) {
    alike_[i].total = worth_->score(groups_.traits(alike_groups_[i].group), most);
  }
  related_->add_scores(alike_);
}

// The index of the winner among the feasible ones of the `count` nodes from `start` on. Sets how
// many of them share the highest score.
std::size_t NodeView::find_best(std::size_t start, std::size_t count, Memory& memory,
                                std::size_t& ties) {
  add_scores();
  std::int64_t most = std::numeric_limits<std::int64_t>::min();
  ties = 0;
  best_.clear();
  for (std::size_t i = 0; i < alike_.size(); ++i) {
    const auto& [group, top, top_count] = alike_groups_[i];
    const std::int64_t total = alike_[i].total + scale_.sum(top);
    if (total < most) continue;
    if (total > most) {
      most = total;
      ties = 0;
      best_.clear();
    }
    best_.push_back(NodeKey::of(group, top));
    ties += top_count;
  }
  if (cycle_.profile.semantics < Semantics::k135) {
    return keys_.find_after(best_, random_tie(ties, memory), start);
  }
  if (ties == 1) return keys_.find_after(best_, 0, start);
  return keys_.find_heap_top(best_, feasible(start, count), start, count);
}

namespace {

constexpr std::uint64_t from(std::size_t place) { return ~std::uint64_t{0} << place % 64; }

// Most pods fit on most nodes, and not every processor can count bits.
std::size_t ones(std::uint64_t word) {
  return word == ~std::uint64_t{0} ? 64 : static_cast<std::size_t>(std::popcount(word));
}

}  // namespace

std::size_t NodeBits::count(std::size_t first, std::size_t last) const {
  if (first >= last) return 0;
  std::size_t word = first / 64;
  std::uint64_t bits = words_[word] & from(first);
  std::size_t count = 0;
  for (; word != last / 64; bits = words_[++word]) count += ones(bits);
  return count + ones(bits & ~from(last));
}

std::size_t NodeBits::skip(std::size_t first, std::size_t last, std::size_t& count) const {
  if (count == 0) return first;
  std::size_t word = first / 64;
  std::uint64_t bits = words_[word] & from(first);
  for (; word <= last / 64; bits = words_[++word]) {
    if (word == last / 64) bits &= ~from(last);
    const std::size_t here = ones(bits);
    if (count > here) {
      count -= here;
      if (word == last / 64) break;
      continue;
    }
    for (; count > 1; --count) bits &= bits - 1;
    count = 0;
    return word * 64 + static_cast<std::size_t>(std::countr_zero(bits)) + 1;
  }
  return last;
}

std::size_t NodeKeys::find(const std::vector<NodeKey>& wanted, std::size_t first,
                           std::size_t last) const {
  for (const NodeKey key : wanted) {
    const std::uint8_t tag = key.tag();
    for (std::size_t place = first; place < last; ++place) {
      const void* found = std::memchr(&tags_[place], tag, last - place);
      if (found == nullptr) break;
      place = static_cast<std::size_t>(static_cast<const std::uint8_t*>(found) - tags_.data());
      if (keys_[place] == key) last = place;
    }
  }
  return last;
}

std::size_t NodeKeys::find_heap_top(const std::vector<NodeKey>& wanted, const NodeBits& feasible,
                                    std::size_t start, std::size_t count) const {
  std::size_t best = 0;
  std::uint64_t best_key = ~std::uint64_t{0};
  std::size_t rank = 0;     // of the next feasible node
  std::size_t skipped = 0;  // feasible nodes that still have to be skipped
  const auto search = [&](std::size_t place, std::size_t last) {
    while (true) {
      place = feasible.skip(place, last, skipped);
      const std::size_t found = find(wanted, place, last);
      rank += feasible.count(place, found);
      if (found == last) return;
      if (preorder_key(rank) < best_key) {
        best_key = preorder_key(rank);
        best = found;
      }
      // The other nodes of this level of the tree come later.
      const std::size_t next_level = std::bit_ceil(rank + 2) - 1;
      skipped = next_level - rank;
      rank = next_level;
      place = found;
    }
  };
  search(start, std::min(start + count, size()));
  if (start + count > size()) search(0, start + count - size());
  return best;
}

std::size_t NodeKeys::find_after(const std::vector<NodeKey>& wanted, std::size_t passed,
                                 std::size_t start) const {
  std::size_t place = find(wanted, start, size());
  while (true) {
    if (place == size()) place = find(wanted, 0, start);
    if (passed-- == 0) return place;
    place = find(wanted, place + 1, place < start ? start : size());
  }
}

}  // namespace tightfit::schedule
