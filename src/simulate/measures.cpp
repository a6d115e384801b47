// SPDX-License-Identifier: Apache-2.0
#include "simulate/measures.hpp"

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <optional>
#include <utility>

#include "base/text.hpp"

namespace tightfit {

namespace {

using schedule::kNoNode;
using schedule::NodeId;

std::int64_t sum(std::int64_t a, std::int64_t b) { return schedule::saturated(Int128{a} + b); }

// In tenths of a percent.
std::int64_t share(Int128 part, Int128 whole) {
  return whole > 0 ? schedule::saturated(part * 1000 / whole) : 0;
}

}  // namespace

Measurer::Measurer(const Scene& scene, const Prices& prices)
    : scene_(scene), has_prices_(!prices.empty()) {
  for (const char* name :
       {"nodesUsed", "nodesEmpty", "podsPlaced", "podsWaiting", "podsLost", "podsMoved"}) {
    measures_.push_back({name, MeasureUnit::kCount});
  }
  if (has_prices_) measures_.push_back({"monthlyPrice", MeasureUnit::kMoney});
  for (NodeId node = 0; node < scene.node_count(); ++node) {
    prices_.push_back(prices.of(scene.node(node)).value_or(0) * kHoursAMonth);
  }

  const schedule::PodFacts& facts = scene.cluster().facts();
  resources_ = {schedule::kMilliCpu, schedule::kMemory};
  std::vector<bool> is_requested(facts.resource_count());
  const auto mark = [&](std::uint32_t load) {
    for (const schedule::Amount& amount : facts.load(load).requested) {
      if (amount.amount > 0) is_requested[amount.resource] = true;
    }
  };
  for (const ScenePod& pod : scene.pods()) mark(pod.load);
  for (const schedule::PodState& pod : scene.cluster().pods()) {
    if (pod.node != kNoNode) mark(pod.load);
  }
  for (schedule::ResourceId id = schedule::kMemory + 1; id < facts.resource_count(); ++id) {
    if (is_requested[id]) resources_.push_back(id);
  }
  std::sort(resources_.begin() + 2, resources_.end(),
            [&](schedule::ResourceId a, schedule::ResourceId b) {
              return facts.resource_name(a) < facts.resource_name(b);
            });
  for (const char* group : {"requested.", "stranded."}) {
    for (const schedule::ResourceId id : resources_) {
      measures_.push_back({group + std::string(facts.resource_name(id)), MeasureUnit::kPercent});
    }
  }
  for (const char* name : {"largestPod.cpu", "largestPod.memory"}) {
    measures_.push_back({name, MeasureUnit::kAmount});
  }
  for (const PodKind& kind : scene.mix().kinds()) {
    std::vector<std::size_t>& wanted = wanted_.emplace_back();
    for (const schedule::Amount& request : kind.requests) {
      const auto found = std::find(resources_.begin(), resources_.end(), request.resource);
      wanted.push_back(static_cast<std::size_t>(found - resources_.begin()));
    }
  }
}

std::optional<std::size_t> Measurer::find(std::string_view name) const {
  for (std::size_t i = 0; i < measures_.size(); ++i) {
    if (measures_[i].name == name) return i;
  }
  return std::nullopt;
}

std::vector<std::vector<std::int64_t>> Measurer::requested(const std::vector<NodeId>& nodes) const {
  const schedule::Cluster& cluster = scene_.cluster();
  std::vector<std::vector<std::int64_t>> all;
  for (const schedule::ResourceId id : resources_) {
    std::vector<std::int64_t>& amounts = all.emplace_back(scene_.node_count());
    for (NodeId node = 0; node < amounts.size(); ++node) {
      amounts[node] = schedule::saturated(cluster.requested(node, id));
    }
  }
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i] == kNoNode) continue;
    for (const schedule::Amount& amount : cluster.facts().load(scene_.pods()[i].load).requested) {
      for (std::size_t place = 0; place < resources_.size(); ++place) {
        if (resources_[place] != amount.resource) continue;
        all[place][nodes[i]] = sum(all[place][nodes[i]], amount.amount);
      }
    }
  }
  return all;
}

std::vector<bool> Measurer::used(const std::vector<NodeId>& nodes) const {
  std::vector<bool> used(scene_.node_count());
  for (NodeId node = 0; node < used.size(); ++node) {
    used[node] = scene_.tenants()[node] > 0 || is_control_plane(scene_.node(node));
  }
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const ScenePod& pod = scene_.pods()[i];
    if (nodes[i] != kNoNode && !belongs_to_node(*pod.source)) used[nodes[i]] = true;
  }
  return used;
}

std::vector<NodeFill> Measurer::fill(const std::vector<NodeId>& nodes) const {
  const std::vector<bool> in_use = used(nodes);
  const std::vector<std::vector<std::int64_t>> amounts = requested(nodes);
  std::vector<NodeFill> all;
  for (NodeId node = 0; node < in_use.size(); ++node) {
    NodeFill& fill = all.emplace_back();
    fill.used = in_use[node];
    for (std::size_t i = 0; i < fill.percent.size(); ++i) {
      const std::int64_t capacity = scene_.cluster().allocatable(node, resources_[i]);
      if (capacity <= 0) continue;
      fill.percent[i] = schedule::saturated(Int128{amounts[i][node]} * 100 / capacity);
    }
  }
  return all;
}

std::array<std::int64_t, NodeFill::kBands> histogram(const std::vector<NodeFill>& nodes) {
  std::array<std::int64_t, NodeFill::kBands> counts{};
  for (const NodeFill& node : nodes) ++counts[node.band()];
  return counts;
}

std::vector<std::int64_t> Measurer::measure(const std::vector<NodeId>& nodes,
                                            const std::vector<bool>& is_there) const {
  std::vector<std::int64_t> values(measures_.size());
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (!is_there.empty() && !is_there[i]) continue;
    const NodeId before = scene_.pods()[i].before;
    const bool placed = nodes[i] != kNoNode;
    if (!scene_.pods()[i].stays || !placed) ++values[place(placed ? "podsPlaced" : "podsWaiting")];
    if (before == kNoNode || before == nodes[i]) continue;
    ++values[place(placed ? "podsMoved" : "podsLost")];
  }
  add_capacity(nodes, values);
  return values;
}

std::vector<std::int64_t> Measurer::measure_now() const {
  std::vector<std::int64_t> values = measure(nodes_now(scene_));
  if (has_prices_) {
    values[place("monthlyPrice")] = std::accumulate(prices_.begin(), prices_.end(), Money{0}, sum);
  }
  return values;
}

void Measurer::add_capacity(const std::vector<NodeId>& nodes,
                            std::vector<std::int64_t>& values) const {
  const schedule::Cluster& cluster = scene_.cluster();
  const std::vector<bool> in_use = used(nodes);
  const auto count = std::count(in_use.begin(), in_use.end(), true);
  values[place("nodesUsed")] = count;
  values[place("nodesEmpty")] = static_cast<std::int64_t>(in_use.size()) - count;

  Free free{requested(nodes), {}};
  const std::size_t first = place("requested.cpu");
  for (std::size_t i = 0; i < resources_.size(); ++i) {
    Int128 requested = 0;
    Int128 allocatable = 0;
    for (NodeId node = 0; node < in_use.size(); ++node) {
      const std::int64_t capacity = cluster.allocatable(node, resources_[i]);
      if (in_use[node]) {
        requested += free.amounts[i][node];
        allocatable += capacity;
      }
      free.amounts[i][node] = std::max<std::int64_t>(0, capacity - free.amounts[i][node]);
    }
    values[first + i] = share(requested, allocatable);
  }
  for (NodeId node = 0; node < in_use.size(); ++node) {
    const schedule::NodeResources& resources = cluster.resources(node);
    free.pods.push_back(resources.allowed_pods - resources.pod_count);
    if (has_prices_ && in_use[node]) values[place("monthlyPrice")] += prices_[node];
  }
  for (const NodeId node : nodes) {
    if (node != kNoNode) --free.pods[node];
  }

  const std::vector<std::int64_t> strandeds = stranded(free);
  std::copy(strandeds.begin(), strandeds.end(),
            values.begin() + static_cast<std::ptrdiff_t>(place("stranded.cpu")));
  const std::int64_t cpu = largest_cpu(free);
  const std::int64_t total = std::max<std::int64_t>(1, scene_.mix().total(schedule::kMilliCpu));
  values[place("largestPod.cpu")] = cpu;
  constexpr std::int64_t kMi = std::int64_t{1} << 20;
  values[place("largestPod.memory")] =
      schedule::saturated(Int128{cpu} * scene_.mix().total(schedule::kMemory) / total / kMi * kMi);
}

std::vector<std::int64_t> Measurer::stranded(const Free& free) const {
  const schedule::Cluster& cluster = scene_.cluster();
  const std::vector<PodKind>& kinds = scene_.mix().kinds();
  std::vector<Int128> lost(resources_.size());
  std::vector<Int128> all(resources_.size());
  std::vector<std::int64_t> wanting(resources_.size());  // pods that may arrive and request some
  std::vector<std::int64_t> fitting(resources_.size());  // and that fit
  for (NodeId node = 0; node < free.pods.size(); ++node) {
    std::fill(wanting.begin(), wanting.end(), 0);
    std::fill(fitting.begin(), fitting.end(), 0);
    for (std::size_t kind = 0; kind < kinds.size(); ++kind) {
      if (!scene_.mix().allows(kind, node)) continue;
      const std::vector<schedule::Amount>& requests = kinds[kind].requests;
      bool fits = free.pods[node] > 0;
      for (std::size_t i = 0; i < requests.size(); ++i) {
        const std::size_t at = wanted_[kind][i];
        if (at == resources_.size()) continue;  // a resource that is not measured
        wanting[at] += kinds[kind].pods;
        fits = fits && requests[i].amount <= free.amounts[at][node];
      }
      for (std::size_t i = 0; fits && i < requests.size(); ++i) {
        if (wanted_[kind][i] < resources_.size()) fitting[wanted_[kind][i]] += kinds[kind].pods;
      }
    }
    for (std::size_t i = 0; i < resources_.size(); ++i) {
      all[i] += cluster.allocatable(node, resources_[i]);
      if (wanting[i] > 0) {
        lost[i] += Int128{free.amounts[i][node]} * (wanting[i] - fitting[i]) / wanting[i];
      }
    }
  }
  std::vector<std::int64_t> shares;
  for (std::size_t i = 0; i < lost.size(); ++i) shares.push_back(share(lost[i], all[i]));
  return shares;
}

std::int64_t Measurer::largest_cpu(const Free& free) const {
  const Int128 cpu = scene_.mix().total(schedule::kMilliCpu);
  const Int128 memory = scene_.mix().total(schedule::kMemory);
  std::int64_t largest = 0;
  for (NodeId node = 0; node < free.pods.size(); ++node) {
    if (free.pods[node] <= 0 || !scene_.mix().is_open(node)) continue;
    std::int64_t fits = free.amounts[0][node];
    if (memory > 0) {
      fits = std::min(fits, schedule::saturated(free.amounts[1][node] * cpu / memory));
    }
    largest = std::max(largest, fits);
  }
  return largest;
}

std::vector<NodeId> nodes_now(const Scene& scene) {
  std::vector<NodeId> nodes;
  for (const ScenePod& pod : scene.pods()) nodes.push_back(pod.before);
  return nodes;
}

}  // namespace tightfit
