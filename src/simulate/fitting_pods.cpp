// SPDX-License-Identifier: Apache-2.0
#include "simulate/fitting_pods.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace tightfit {

FittingPods::FittingPods(const PodMix& mix, const std::vector<schedule::ResourceId>& resources)
    : mix_(&mix) {
  std::map<std::pair<std::size_t, std::vector<std::size_t>>, std::size_t> places;  // in groups_
  std::vector<std::vector<Size>> sizes;
  for (std::size_t i = 0; i < mix.kinds().size(); ++i) {
    const PodKind& kind = mix.kinds()[i];
    std::vector<std::size_t> requested;
    Size size{{}, kind.pods};
    for (const schedule::Amount& request : kind.requests) {
      const auto found = std::find(resources.begin(), resources.end(), request.resource);
      if (found != resources.end()) {
        requested.push_back(static_cast<std::size_t>(found - resources.begin()));
        size.amounts.push_back(request.amount);
      }
    }
    if (requested.empty()) {
      continue;
    }
    const auto [place, is_new] = places.try_emplace({kind.nodes, requested}, groups_.size());
    if (is_new) {
      groups_.push_back({i, std::move(requested), {}, {}});
      sizes.emplace_back();
    }
    sizes[place->second].push_back(std::move(size));
  }
  for (std::size_t i = 0; i < groups_.size(); ++i) {
    groups_[i].add_box(sizes[i], 0);
  }
}

void FittingPods::Group::add_box(std::span<Size> sizes, std::size_t depth) {
  const std::size_t box = boxes.size();
  boxes.emplace_back();
  for (const Size& size : sizes) {
    boxes[box].pods += size.pods;
  }
  const auto by = [](std::size_t i) {
    return [i](const Size& a, const Size& b) { return a.amounts[i] < b.amounts[i]; };
  };
  for (std::size_t i = 0; i < resources.size(); ++i) {
    const auto [lowest, highest] = std::minmax_element(sizes.begin(), sizes.end(), by(i));
    bounds.push_back(lowest->amounts[i]);
    bounds.push_back(highest->amounts[i]);
  }
  if (sizes.size() == 1) {
    return;
  }
  const std::span<Size> first = sizes.first(sizes.size() / 2);
  std::nth_element(sizes.data(), sizes.data() + first.size(), sizes.data() + sizes.size(),
                   by(depth % resources.size()));
  add_box(first, depth + 1);
  boxes[box].second = boxes.size();
  add_box(sizes.subspan(first.size()), depth + 1);
}

std::int64_t FittingPods::Group::fitting(std::size_t box,
                                         std::span<const std::int64_t> free) const {
  const std::int64_t* bound = &bounds[box * resources.size() * 2];
  bool all_fit = true;
  for (const std::size_t resource : resources) {
    if (bound[0] > free[resource]) {
      return 0;
    }
    all_fit = all_fit && bound[1] <= free[resource];
    bound += 2;
  }
  return all_fit ? boxes[box].pods : fitting(box + 1, free) + fitting(boxes[box].second, free);
}

std::vector<FittingPods::Count> FittingPods::count(schedule::NodeId node,
                                                   std::span<const std::int64_t> free) const {
  std::vector<Count> counts(free.size());
  for (const Group& group : groups_) {
    if (node != schedule::kNoNode && !mix_->allows(group.example, node)) {
      continue;
    }
    const std::int64_t fitting = group.fitting(0, free);
    for (const std::size_t resource : group.resources) {
      counts[resource].pods += group.boxes.front().pods;
      counts[resource].fitting += fitting;
    }
  }
  return counts;
}

}  // namespace tightfit
