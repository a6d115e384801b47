// SPDX-License-Identifier: Apache-2.0
#include "simulate/forecast/node_addition.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "base/text.hpp"
#include "simulate/forecast/scenario_run.hpp"
#include "simulate/loop/scale_up.hpp"

namespace tightfit {
namespace {

void add_nodes(NodeAdditions& additions, const NodeShape* shape, std::int64_t nodes) {
  if (nodes == 0) return;
  // Shapes lie in the order of their names.
  const auto place = std::ranges::lower_bound(additions, shape, {}, &NodeAddition::shape);
  if (place != additions.end() && place->shape == shape) {
    place->nodes += nodes;
  } else {
    additions.insert(place, {shape, nodes});
  }
}

// In cores. A core counts as 7.5 GiB, as in capacity_cost(), whose rounding would break ties here.
double size_of(std::int64_t milli_cpu, std::int64_t memory) {
  return static_cast<double>(milli_cpu) / 1000 + static_cast<double>(memory) / (7.5 * 0x1p30);
}

class AdditionSearch {
 public:
  AdditionSearch(const Forecaster& forecaster, const Configuration& configuration,
                 const std::vector<std::uint64_t>& seeds)
      : forecaster_(forecaster),
        configuration_(configuration),
        seeds_(seeds),
        by_price_(has_all_prices(forecaster.groups())) {
    const auto pods = std::ssize(forecaster.measurer().scene().snapshot().pods);
    runs_left_ = std::clamp<std::int64_t>(3'000'000 / (pods + 1), 30, 3000);
  }

  NodeAdditions search() {
    // Starts: the best value at each step, and each group as long as it helps.
    constexpr std::size_t kMostStarts = 12;
    constexpr std::size_t kMostTrimmed = 3;
    std::vector<std::string> favourites = {""};
    std::vector<Plan> plans;
    for (std::size_t i = 0; i < std::min(favourites.size(), kMostStarts); ++i) {
      Plan plan{{}, favourites[i], 0};
      ScenarioRun run = start(plan, seeds_.front());
      run.run();
      grow(run, plan);
      plan.shortfall = shortfall(run);
      if (i == 0) favourites.insert(favourites.end(), useful_.begin(), useful_.end());
      const auto is_same = [&](const Plan& other) { return other.nodes == plan.nodes; };
      if (std::ranges::none_of(plans, is_same)) plans.push_back(std::move(plan));
    }
    const auto rank = [&](const Plan& plan) { return std::pair(plan.shortfall, cost(plan)); };
    std::ranges::stable_sort(plans, {}, rank);
    plans.resize(std::min(plans.size(), kMostTrimmed));
    for (Plan& plan : plans) {
      confirm(plan);
      trim(plan);
    }
    return all_additions(*std::ranges::min_element(plans, {}, rank));
  }

 private:
  struct Plan {
    std::map<const NodeShape*, std::int64_t> nodes;
    std::string favourite;       // a group
    std::int64_t shortfall = 0;  // that remains
  };

  double cost(const NodeShape& shape) const {
    const schedule::Resources& has = shape.node.allocatable;
    // Among free nodes, fewer are better.
    return 1e-6 +
           (by_price_ ? static_cast<double>(*shape.price) : size_of(has.milli_cpu, has.memory));
  }
  double cost(const Plan& plan) const {
    double sum = 0;
    for (const auto& [shape, nodes] : plan.nodes) sum += cost(*shape) * static_cast<double>(nodes);
    return sum;
  }

  NodeAdditions all_additions(const Plan& plan) const {
    NodeAdditions additions = forecaster_.scenario().additions;
    for (const auto& [shape, nodes] : plan.nodes) add_nodes(additions, shape, nodes);
    return additions;
  }

  ScenarioRun start(const Plan& plan, std::uint64_t seed) {
    --runs_left_;
    return {forecaster_, configuration_, all_additions(plan), seed};
  }

  // Pods that a StatefulSet or a rollout has not created yet count, too.
  static std::int64_t shortfall(ScenarioRun& run) {
    const loop::ClusterState& state = run.events().state();
    std::int64_t pods = 0;
    for (const loop::LiveWorkload& workload : state.workloads()) {
      if (workload.pods.empty() || workload.kind == loop::WorkloadKind::kDaemonSet) continue;
      pods += std::max<std::int64_t>(0, workload.replicas - workload.running);
    }
    return pods + run.stalled_rollouts();
  }

  // Adds nodes to the end of a run until none helps. Returns whether any did.
  bool grow(ScenarioRun& run, Plan& plan) {
    constexpr std::int64_t kMostAdded = 5000;
    loop::ClusterState& state = run.events().state();
    std::int64_t added = 0;
    while (added < kMostAdded) {
      std::vector<loop::Expansion> offers;
      for (const NodeShape& shape : forecaster_.groups().shapes()) {
        if (is_lost(shape, forecaster_.scenario().loss, run.loss())) continue;
        offers.push_back({&shape, kMostAdded - added});
      }
      std::vector<loop::Demand> demand = loop::find_demand(state, configuration_, state.now());
      const std::vector<loop::Expansion> expansions =
          loop::estimate_expansions(state, demand, offers);
      if (expansions.empty()) break;
      for (const loop::Expansion& each : expansions) useful_.insert(each.shape->group);
      const auto& best = *std::ranges::max_element(expansions, {}, [&](const auto& each) {
        const double size = size_of(each.placed.milli_cpu + each.placed.pods, each.placed.memory);
        // Among equals the zones take turns.
        const auto chosen = plan.nodes.find(each.shape);
        return std::tuple(each.shape->group == plan.favourite,
                          size / cost(*each.shape) / static_cast<double>(each.nodes),
                          chosen != plan.nodes.end() ? -chosen->second : 0);
      });
      // The last node is seldom full, and a smaller one may do.
      const std::int64_t nodes = std::max<std::int64_t>(1, best.nodes - 1);
      const std::int64_t placed = state.counts().bound;
      for (std::int64_t i = 0; i < nodes; ++i) loop::join_node(state, *best.shape);
      const std::int64_t daemons = state.counts().bound - placed;
      run.events().settle();
      // The scheduler may see it otherwise than the estimate.
      if (state.counts().bound == placed + daemons) break;
      plan.nodes[best.shape] += nodes;
      added += nodes;
    }
    return added > 0;
  }

  // Nodes that are there from the beginning fill differently, and runs differ.
  void confirm(Plan& plan) {
    constexpr int kMostRounds = 10;
    bool has_grown = true;
    for (int round = 0; has_grown && round <= kMostRounds; ++round) {
      has_grown = false;
      plan.shortfall = 0;
      for (const std::uint64_t seed : seeds_) {
        ScenarioRun run = start(plan, seed);
        run.run();
        plan.shortfall = std::max(plan.shortfall, shortfall(run));
        if (round < kMostRounds && grow(run, plan)) has_grown = true;
      }
    }
  }

  bool suffices(const Plan& plan) {
    return std::ranges::all_of(seeds_, [&](std::uint64_t seed) {
      ScenarioRun run = start(plan, seed);
      run.run();
      return shortfall(run) <= plan.shortfall;
    });
  }

  // Takes away the dearest nodes first, in steps that double while they succeed.
  void trim(Plan& plan) {
    std::vector<const NodeShape*> shapes;
    shapes.reserve(plan.nodes.size());
    for (const auto& [shape, nodes] : plan.nodes) shapes.push_back(shape);
    std::ranges::stable_sort(shapes, {}, [&](const auto* shape) { return -cost(*shape); });
    for (const NodeShape* shape : shapes) {
      std::int64_t& nodes = plan.nodes[shape];
      for (std::int64_t step = 1; step > 0 && nodes > 0 && runs_left_ > 0;) {
        step = std::min(step, nodes);
        nodes -= step;
        if (suffices(plan)) {
          step *= 2;
        } else {
          nodes += step;
          step /= 2;
        }
      }
    }
  }

  const Forecaster& forecaster_;
  const Configuration& configuration_;
  const std::vector<std::uint64_t>& seeds_;
  bool by_price_;
  std::int64_t runs_left_ = 0;    // trimming ends without any
  std::set<std::string> useful_;  // groups that would take some pod
};

}  // namespace

void spread_nodes(const loop::ClusterState& state, const loop::NodeGroups& groups,
                  const std::vector<const NodeShape*>& shapes, std::int64_t nodes,
                  NodeAdditions& additions) {
  std::map<const NodeShape*, std::int64_t> sizes;
  for (const auto& [shape, count] : additions) sizes[shape] = count;
  for (schedule::NodeId id = 0; id < state.nodes().size(); ++id) {
    const loop::LiveNode& node = state.nodes()[id];
    for (const NodeShape* shape : shapes) {
      if (groups.group_of(id, node) == shape->group && zone_name(*node.source) == shape->zone) {
        ++sizes[shape];
      }
    }
  }
  for (; nodes > 0; --nodes) {
    const NodeShape* const smallest =
        *std::ranges::min_element(shapes, {}, [&](const auto* shape) { return sizes[shape]; });
    ++sizes[smallest];
    add_nodes(additions, smallest, 1);
  }
}

std::vector<ExceededLimit> find_exceeded_limits(loop::EventLoop& events,
                                                const Forecaster& forecaster,
                                                const NodeAdditions& additions) {
  const std::optional<Period>& period = forecaster.scenario().period;
  if (!period && additions.empty()) return {};
  loop::ClusterState& state = events.state();
  const ClusterAutoscalerFlags flags =
      period ? period->autoscaling.flags
             : find_node_autoscaling(state.scene().snapshot(), state.semantics(), {}, {}).flags;
  std::vector<const NodeShape*> shapes;
  shapes.reserve(additions.size());
  for (const NodeAddition& each : additions) shapes.push_back(each.shape);
  auto exceeded = loop::limits_of(state, forecaster.groups(), flags, {}).exceeded(shapes);
  if (!period || !exceeded.empty()) return exceeded;
  std::vector<loop::Demand> demand = loop::find_demand(state, events.configuration(), state.now());
  std::erase_if(demand, [&](const loop::Demand& each) { return flags.ignores(*each.pod); });
  return loop::limits_in_the_way(state, forecaster.groups(), flags, std::move(demand));
}

bool has_all_prices(const loop::NodeGroups& groups) {
  return std::ranges::all_of(groups.shapes(),
                             [](const NodeShape& shape) { return shape.price.has_value(); });
}

NodeAdditions find_additions(const Forecaster& forecaster, const Configuration& configuration,
                             const std::vector<std::uint64_t>& seeds) {
  return AdditionSearch(forecaster, configuration, seeds).search();
}

std::string find_added_nodes(const std::vector<std::string>& words, const loop::ClusterState& state,
                             const loop::NodeGroups& groups, Scenario& scenario) {
  constexpr std::int64_t kMostAddedNodes = 5000;
  std::int64_t all = 0;
  for (const std::string& word : words) {
    if (word == "auto") {
      scenario.finds_additions = true;
      continue;
    }
    const std::string name = word.substr(0, word.rfind('='));
    const char* const last = word.data() + word.size();
    std::int64_t nodes = -1;
    if (name == word || std::from_chars(&word[name.size()] + 1, last, nodes).ptr != last ||
        nodes < 1 || nodes > kMostAddedNodes - all) {
      return fmt::format("must be auto or GROUP=N, with 1 to {} nodes in all, got {}",
                         kMostAddedNodes, tightfit::quoted(word));
    }
    all += nodes;
    const std::vector<const NodeShape*> shapes = groups.find(name);
    if (shapes.empty()) {
      std::vector<std::string> names;
      for (const auto* shape : groups.find(name.substr(0, name.rfind('/')))) {
        names.push_back(shape_name(*shape));
      }
      if (names.empty()) names = groups.names();
      return fmt::format(
          "there is no node group {}; the groups are: {} "
          "(--node-group takes another one)",
          tightfit::quoted(name), fmt::join(names, ", "));
    }
    spread_nodes(state, groups, shapes, nodes, scenario.additions);
  }
  return "";
}

}  // namespace tightfit
