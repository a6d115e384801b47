// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "api/label_selector.hpp"
#include "base/names.hpp"
#include "cluster/spread.hpp"
#include "explain/causes.hpp"
#include "explain/pod_answer.hpp"
#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit {
namespace {

using schedule::Plugin;

void add_port(SnapshotCluster& cluster, const schedule::Pod& pod, schedule::NodeId node,
              Obstacle& obstacle) {
  schedule::Cluster& scheduled = cluster.scheduled();
  schedule::PodFacts& facts = scheduled.facts();
  for (const schedule::Port& wanted : facts.ports_of(pod)) {
    for (const schedule::PodId other : scheduled.node(node).pods) {
      for (const schedule::Port& used : facts.load(scheduled.pods()[other].load).ports) {
        if (!schedule::ports_clash(wanted, used, facts.texts())) continue;
        obstacle.port = wanted.number;
        obstacle.pod = &cluster.pod(other);
        return;
      }
    }
  }
}

void add_selector(const SnapshotCluster& cluster, const schedule::Pod& pod, schedule::NodeId node,
                  Obstacle& obstacle) {
  const schedule::Cluster& scheduled = cluster.scheduled();
  const schedule::Texts& texts = scheduled.facts().texts();
  for (const schedule::Label& wanted : pod.node_selector) {
    const schedule::TextId* value =
        schedule::find_label(scheduled.node(node).labels, texts.find(wanted.key));
    if (value != nullptr && texts[*value] == wanted.value) continue;
    obstacle.selector = wanted;
    if (value != nullptr) obstacle.value = texts[*value];
    return;
  }
}

schedule::Label domain_of(const schedule::Cycle& cycle, schedule::NodeId node,
                          schedule::TextId key) {
  const schedule::TextId* value = schedule::find_label(cycle.cluster.node(node).labels, key);
  return {cycle.texts()[key], value != nullptr ? cycle.texts()[*value] : ""};
}

// Finds the first constraint that refuses the node, and its counts.
// Source: Filter of the plugin podtopologyspread.
void add_skew(const schedule::Cycle& cycle, schedule::NodeId node, Obstacle& obstacle) {
  const auto constraints = schedule::spread_constraints(cycle, /*do_not_schedule=*/true);
  if (!constraints) return;
  for (const schedule::SpreadConstraint& constraint : *constraints) {
    obstacle.domain = domain_of(cycle, node, constraint.topology_key);
    if (obstacle.domain->value.empty()) return;
    const auto domains = pods_by_domain(cycle, *constraints, constraint);
    const auto own = domains.find(obstacle.domain->value);
    Obstacle::Skew skew{own != domains.end() ? own->second : 0, 0, "", constraint.max_skew};
    if (static_cast<std::int64_t>(domains.size()) >= constraint.min_domains) {
      const auto least =
          std::min_element(domains.begin(), domains.end(),
                           [](const auto& a, const auto& b) { return a.second < b.second; });
      if (least != domains.end()) std::tie(skew.emptiest, skew.fewest) = *least;
    }
    const bool counts_itself = constraint.selector.matches(cycle.labels.labels, cycle.texts());
    if (skew.pods + (counts_itself ? 1 : 0) - skew.fewest <= skew.max) continue;
    schedule::SpreadConstraint honoring = constraint;
    honoring.honor_node_taints = true;
    skew.is_tainted = !pods_by_domain(cycle, *constraints, honoring).contains(skew.emptiest);
    obstacle.skew = skew;
    return;
  }
}

// Finds the first pod in the node's domain for which `is_in_way` holds.
template <typename IsInWay>
bool add_pod_in_way(const SnapshotCluster& cluster, const schedule::Cycle& cycle,
                    schedule::NodeId node, schedule::TextId key, IsInWay is_in_way,
                    Obstacle& obstacle) {
  const schedule::Cluster& scheduled = cycle.cluster;
  const schedule::TextId* const own = schedule::find_label(scheduled.node(node).labels, key);
  if (own == nullptr) return false;
  const std::vector<schedule::PodState>& pods = scheduled.pods();
  for (schedule::PodId id = 0; id < pods.size(); ++id) {
    if (pods[id].node == schedule::kNoNode || !is_in_way(pods[id])) continue;
    const schedule::TextId* const its =
        schedule::find_label(scheduled.node(pods[id].node).labels, key);
    if (its == nullptr || *its != *own) continue;
    obstacle.pod = &cluster.pod(id);
    obstacle.domain = domain_of(cycle, node, key);
    return true;
  }
  return false;
}

void add_related_pod(const SnapshotCluster& cluster, const schedule::Cycle& cycle,
                     schedule::NodeId node, schedule::Reason reason, Obstacle& obstacle) {
  const schedule::PodFacts& facts = cycle.cluster.facts();
  if (reason == schedule::Reason::kExistingPodsAntiAffinity) {
    const schedule::LabelSet& space =
        cycle.cluster.objects().namespace_labels(cycle.labels.namespace_name);
    for (schedule::TermId id = 0; id < facts.term_count(); ++id) {
      const schedule::AffinityTerm& term = facts.term(id);
      if (!term.matches(cycle.labels, space, cycle.texts())) continue;
      const auto has_term = [&](const schedule::PodState& pod) {
        const auto& terms = facts.terms(pod.terms).required_anti_affinity;
        return std::find(terms.begin(), terms.end(), id) != terms.end();
      };
      if (add_pod_in_way(cluster, cycle, node, term.topology_key, has_term, obstacle)) return;
    }
    return;
  }
  const bool is_anti = reason == schedule::Reason::kPodAntiAffinity;
  const schedule::PodAffinity& own = is_anti ? cycle.pod.pod_anti_affinity : cycle.pod.pod_affinity;
  const auto terms = schedule::incoming_terms(cycle, own.required);
  if (!terms) return;
  for (const schedule::AffinityTerm& term : *terms) {
    const auto matches = [&](const schedule::PodState& pod) {
      return term.matches(facts.labels(pod.labels), {}, cycle.texts());
    };
    const bool found = add_pod_in_way(cluster, cycle, node, term.topology_key, matches, obstacle);
    if (found && is_anti) return;
    obstacle.pod = nullptr;
    obstacle.domain.reset();
    if (found || is_anti) continue;
    obstacle.has_partners = std::ranges::any_of(cycle.cluster.pods(), [&](const auto& pod) {
      return pod.node != schedule::kNoNode && matches(pod);
    });
    obstacle.domain = domain_of(cycle, node, term.topology_key);
    const auto& selector =
        own.required[static_cast<std::size_t>(&term - terms->data())].label_selector;
    if (selector) obstacle.cause = selector_query(*selector);
    return;
  }
}

// Finds the pod that uses a claim which only one pod may use.
void add_claim_user(const SnapshotCluster& cluster, const schedule::Pod& asked,
                    Obstacle& obstacle) {
  const schedule::Cluster& scheduled = cluster.scheduled();
  for (const schedule::PodClaim& claim : asked.claims) {
    const auto* const known = scheduled.volumes().claim(asked.namespace_name, claim.name);
    if (known == nullptr || !schedule::is_for_one_pod(*known)) continue;
    for (schedule::PodId id = 0; id < scheduled.pods().size(); ++id) {
      if (scheduled.pods()[id].node == schedule::kNoNode) continue;
      const SnapshotPod& pod = cluster.pod(id);
      const bool uses = pod.namespace_name == asked.namespace_name &&
                        std::find(pod.claims.begin(), pod.claims.end(), claim) != pod.claims.end();
      if (!uses) continue;
      obstacle.pod = &pod;
      obstacle.cause = claim.name;
      return;
    }
  }
}

// Those with the pods that are nominated to the node only if it is they who have the room.
std::vector<schedule::Shortage> shortages_on(const schedule::Cycle& cycle,
                                             const schedule::FitRequest& request,
                                             schedule::NodeId node) {
  std::vector<schedule::Shortage> shortages = request.shortages(cycle.cluster, node);
  if (!shortages.empty()) return shortages;
  const schedule::NominatedPods nominated(cycle, node);
  return request.shortages(cycle.cluster, node);
}

Obstacle particulars(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                     schedule::Refusal refusal) {
  Obstacle obstacle;
  const schedule::NodeState& state = cluster.scheduled().node(node);
  const schedule::Cycle cycle = make_cycle(cluster, *placement.profile, placement.asked);
  const schedule::Reason reason = refusal.verdict.reason;
  switch (reason) {
    case schedule::Reason::kResources:
      obstacle.shortages = shortages_on(cycle, schedule::FitRequest(cycle), node);
      break;
    case schedule::Reason::kSkew:
    case schedule::Reason::kMissingTopologyLabel:
      add_skew(cycle, node, obstacle);
      break;
    case schedule::Reason::kPodAffinity:
    case schedule::Reason::kPodAntiAffinity:
    case schedule::Reason::kExistingPodsAntiAffinity:
      add_related_pod(cluster, cycle, node, reason, obstacle);
      break;
    case schedule::Reason::kVolumes:
      if (refusal.plugin == Plugin::kVolumeRestrictions) {
        add_claim_user(cluster, placement.asked, obstacle);
      }
      break;
    case schedule::Reason::kTaint:
      if (const auto* taint =
              schedule::untolerated_taint(state.taints, placement.asked.tolerations)) {
        obstacle.taint = *taint;
      }
      break;
    case schedule::Reason::kNodeAffinity:
      add_selector(cluster, placement.asked, node, obstacle);
      break;
    case schedule::Reason::kPorts:
      add_port(cluster, placement.asked, node, obstacle);
      break;
    default:
      break;
  }
  obstacle.refusal = std::move(refusal);
  name_cause(cluster, placement, node, obstacle);
  return obstacle;
}

// Gives each taint a group of its own, because kube-scheduler's reason does not name it.
void split_by_taint(const SnapshotCluster& cluster, const Placement& placement,
                    std::vector<RefusedNodes>& groups) {
  std::vector<RefusedNodes> split;
  for (RefusedNodes& group : groups) {
    if (group.refusal.verdict.reason != schedule::Reason::kTaint) {
      split.push_back(std::move(group));
      continue;
    }
    std::map<std::tuple<std::string_view, std::string_view, schedule::TaintEffect>, std::size_t>
        places;
    for (const schedule::NodeId node : group.nodes) {
      const schedule::Taint& taint = *schedule::untolerated_taint(
          cluster.scheduled().node(node).taints, placement.asked.tolerations);
      const auto [place, is_new] =
          places.try_emplace({taint.key, taint.value, taint.effect}, split.size());
      if (is_new) split.push_back({group.refusal, {}, {}});
      split[place->second].nodes.push_back(node);
    }
  }
  groups = std::move(split);
}

// Nodes whose devices are taken tell more than the many that have none.
void split_by_devices(const SnapshotCluster& cluster, const Placement& placement,
                      std::vector<RefusedNodes>& groups) {
  std::vector<RefusedNodes> split;
  for (RefusedNodes& group : groups) {
    auto without = group.nodes.end();
    if (group.refusal.verdict.reason == schedule::Reason::kDevices) {
      without = std::stable_partition(group.nodes.begin(), group.nodes.end(), [&](auto node) {
        return has_matching_devices(cluster, placement, node);
      });
    }
    if (without != group.nodes.begin()) {
      split.push_back({group.refusal, {group.nodes.begin(), without}, {}});
    }
    if (without != group.nodes.end()) {
      split.push_back({group.refusal, {without, group.nodes.end()}, {}});
    }
  }
  groups = std::move(split);
}

}  // namespace

std::vector<RefusedNodes> refused_nodes(SnapshotCluster& cluster, const Placement& placement) {
  const schedule::Account& account = placement.account;
  std::vector<RefusedNodes> groups(account.refusals.size());
  for (std::size_t i = 0; i < groups.size(); ++i) groups[i].refusal = account.refusals[i];
  for (const schedule::RefusedNode& refused : account.refused) {
    groups[refused.refusal].nodes.push_back(refused.node);
  }
  // The same shortage may be permanent on one node and temporary on another.
  for (std::size_t i = 0; i < groups.size(); ++i) {
    for (std::size_t j = i + 1; j < groups.size(); ++j) {
      if (schedule::reason_texts(groups[i].refusal) != schedule::reason_texts(groups[j].refusal)) {
        continue;
      }
      auto& nodes = groups[i].nodes;
      nodes.insert(nodes.end(), groups[j].nodes.begin(), groups[j].nodes.end());
      groups[j].nodes.clear();
    }
  }
  std::erase_if(groups, [](const RefusedNodes& group) { return group.nodes.empty(); });
  split_by_taint(cluster, placement, groups);
  split_by_devices(cluster, placement, groups);
  std::stable_sort(groups.begin(), groups.end(), [](const RefusedNodes& a, const RefusedNodes& b) {
    return a.nodes.size() > b.nodes.size();
  });
  const schedule::Cycle cycle = make_cycle(cluster, *placement.profile, placement.asked);
  const schedule::FitRequest request(cycle);
  for (RefusedNodes& group : groups) {
    group.example = particulars(cluster, placement, group.nodes.front(), group.refusal);
    group.closest = group.nodes.front();
    if (group.example.shortages.empty()) continue;
    group.closest = std::ranges::min(group.nodes, {}, [&](schedule::NodeId node) {
      return lacking_share(shortages_on(cycle, request, node));
    });
    group.least = shortages_on(cycle, request, group.closest);
  }
  return groups;
}

schedule::Profile with_only_filter(schedule::Profile profile, Plugin plugin) {
  profile.filter = {plugin};
  std::erase_if(profile.pre_filter, [plugin](Plugin other) { return other != plugin; });
  return profile;
}

std::vector<Obstacle> find_obstacles(SnapshotCluster& cluster, const Placement& placement,
                                     schedule::NodeId node) {
  std::vector<Obstacle> obstacles;
  const schedule::Profile& whole = *placement.profile;
  for (const Plugin plugin : whole.filter) {
    const schedule::Profile alone = with_only_filter(whole, plugin);
    const schedule::Cycle cycle = make_cycle(cluster, alone, placement.asked);
    schedule::NodeFilters filters(cycle);
    std::optional<schedule::Refusal> refusal = filters.refused_pod();
    if (!refusal) refusal = filters.refuse(node);
    if (refusal) obstacles.push_back(particulars(cluster, placement, node, std::move(*refusal)));
  }
  return obstacles;
}

double lacking_share(const std::vector<schedule::Shortage>& shortages) {
  double most = 0;
  for (const schedule::Shortage& shortage : shortages) {
    const double free =
        static_cast<double>(shortage.allocatable) - static_cast<double>(shortage.used);
    most = std::max(most, 1 - free / static_cast<double>(shortage.requested));
  }
  return most;
}

std::optional<schedule::NodeId> nearest_node(SnapshotCluster& cluster, const Placement& placement,
                                             bool if_empty) {
  const schedule::Cycle cycle = make_cycle(cluster, *placement.profile, placement.asked);
  const schedule::FitRequest request(cycle);
  std::optional<schedule::NodeId> nearest;
  double least = 0;
  for (const schedule::RefusedNode& refused : placement.account.refused) {
    const schedule::Refusal& refusal = placement.account.refusals[refused.refusal];
    if (refusal.verdict.reason != schedule::Reason::kResources) continue;
    const auto shortages = shortages_on(cycle, request, refused.node);
    if (if_empty && std::any_of(shortages.begin(), shortages.end(), [](const auto& shortage) {
          return shortage.requested > shortage.allocatable;
        })) {
      continue;
    }
    const double lacking = lacking_share(shortages);
    if (nearest && lacking >= least) continue;
    nearest = refused.node;
    least = lacking;
  }
  return nearest;
}

namespace {

// Adds what is known about a resource that no node has.
void look_for_name(const Snapshot& snapshot, Oversize& oversize) {
  std::set<std::string_view> names;
  for (const SnapshotNode& node : snapshot.nodes) {
    for (const schedule::ScalarAmount& scalar : node.allocatable.scalars) {
      oversize.listed = oversize.listed || scalar.name == oversize.resource;
      if (scalar.amount > 0) names.insert(scalar.name);
    }
  }
  if (!oversize.listed)
    oversize.meant = nearest_name(oversize.resource, {names.begin(), names.end()});
}

// The containers that run together, or else the init container that requests more than they do.
void split_request(const Pod& pod, Oversize& oversize) {
  const auto amount_in = [&](const ResourceList& requests) -> std::int64_t {
    const Quantity* const quantity = requests.find(oversize.resource);
    return quantity != nullptr ? counted_amount(oversize.resource, *quantity) : 0;
  };
  Int128 sum = 0;
  const auto add = [&](std::string name, std::int64_t amount) {
    if (amount > 0) oversize.parts.emplace_back(std::move(name), amount);
    sum += amount;
  };
  for (const Container& each : pod.containers) {
    add("container " + each.name, amount_in(each.requests));
  }
  for (const Container& each : pod.init_containers) {
    if (each.restartable) add("sidecar " + each.name, amount_in(each.requests));
  }
  add("spec.overhead", amount_in(pod.overhead));
  if (sum == oversize.requested && pod.containers.size() + oversize.parts.size() > 2) return;
  oversize.parts.clear();
  if (sum == oversize.requested) return;
  for (const Container& each : pod.init_containers) {
    if (amount_in(each.requests) != oversize.requested) continue;
    oversize.parts = {{"init container " + each.name, oversize.requested}};
  }
}

}  // namespace

std::optional<Oversize> find_oversize(SnapshotCluster& cluster, const Placement& placement) {
  if (!schedule::has_filter(*placement.profile, Plugin::kNodeResourcesFit)) return std::nullopt;
  const schedule::Cluster& scheduled = cluster.scheduled();
  const schedule::FitRequest request(make_cycle(cluster, *placement.profile, placement.asked));
  for (const schedule::Amount& asked : request.amounts()) {
    if (request.is_provided_by_devices(asked.resource)) continue;
    Oversize oversize;
    oversize.resource = scheduled.facts().resource_name(asked.resource);
    oversize.requested = asked.amount;
    for (schedule::NodeId node = 0; node < scheduled.nodes().size(); ++node) {
      if (!scheduled.node(node).exists) continue;
      const std::int64_t allocatable = scheduled.allocatable(node, asked.resource);
      if (allocatable <= oversize.largest) continue;
      oversize.largest = allocatable;
      oversize.node = node;
    }
    if (oversize.largest >= oversize.requested) continue;
    if (oversize.largest == 0) look_for_name(cluster.snapshot(), oversize);
    split_request(placement.pod->pod, oversize);
    return oversize;
  }
  return std::nullopt;
}

Holders find_holders(const SnapshotCluster& cluster, const Placement& asked, schedule::NodeId node,
                     const std::string& resource) {
  const schedule::Cluster& scheduled = cluster.scheduled();
  const schedule::PodFacts& facts = scheduled.facts();
  Holders holders{node, resource, 0, {}};
  for (schedule::ResourceId id = 0; id < facts.resource_count(); ++id) {
    if (facts.resource_name(id) == resource) holders.allocatable = scheduled.allocatable(node, id);
  }
  if (resource == kPods) holders.allocatable = cluster.node(node).allowed_pods;
  for (const schedule::PodId pod : scheduled.node(node).pods) {
    if (resource == kPods) holders.pods.push_back({&cluster.pod(pod), 1, false});
    for (const schedule::Amount& amount : facts.load(scheduled.pods()[pod].load).requested) {
      if (facts.resource_name(amount.resource) != resource) continue;
      holders.pods.push_back({&cluster.pod(pod), amount.amount, false});
    }
  }
  for (const SnapshotPod& pod : cluster.snapshot().pods) {
    if (pod.state != PodState::kPending || pod.nominated_node_name != cluster.node(node).name ||
        pod.priority < asked.asked.priority || &pod == asked.pod) {
      continue;
    }
    const std::int64_t amount = amount_of(pod.filter_request, resource);
    if (amount > 0) holders.pods.push_back({&pod, amount, true});
  }
  std::stable_sort(holders.pods.begin(), holders.pods.end(),
                   [](const Holder& a, const Holder& b) { return a.amount > b.amount; });
  return holders;
}

}  // namespace tightfit
