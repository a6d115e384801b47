// SPDX-License-Identifier: Apache-2.0
#include "explain/pod_answer.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "cluster/kubelet.hpp"
#include "cluster/scheduler_names.hpp"
#include "core/arithmetic.hpp"
#include "core/balanced_allocation.hpp"
#include "explain/causes.hpp"
#include "schedule/cycle/scheduler.hpp"
#include "schedule/plugins/domain_facts.hpp"
#include "schedule/plugins/node_pressure.hpp"
#include "schedule/plugins/replica_counts.hpp"
#include "schedule/plugins/replica_facts.hpp"
#include "schedule/plugins/resource_columns.hpp"

namespace tightfit {

namespace {

// For the first insufficient resource that the node would have if it were empty.
void add_holders(SnapshotCluster& cluster, schedule::NodeId node, PodAnswer& answer) {
  for (const Obstacle& obstacle : find_obstacles(cluster, answer.placement, node)) {
    for (const schedule::Shortage& shortage : obstacle.shortages) {
      if (shortage.requested > shortage.allocatable) continue;
      answer.holders = find_holders(cluster, answer.placement, node, shortage.name);
      return;
    }
  }
}

bool has_scores(const Placement& placement, schedule::Plugin plugin) {
  const auto& scores = placement.account.scores;
  return std::any_of(scores.begin(), scores.end(),
                     [plugin](const auto& one) { return one.plugin == plugin; });
}

void find_preemption(SnapshotCluster& cluster, PodAnswer& answer) {
  const Placement& placement = answer.placement;
  if (!placement.profile->preemption.enabled ||
      placement.decision.outcome != schedule::Outcome::kUnschedulable) {
    return;
  }
  schedule::Memory memory;
  std::vector<schedule::Victims> candidates = schedule::find_victims(
      cluster.scheduled(), *placement.profile, placement.asked, placement.account, memory);
  if (candidates.empty()) return;
  const std::size_t chosen = choose_victims(cluster.scheduled(), candidates);
  const bool all_leave =
      std::all_of(candidates[chosen].pods.begin(), candidates[chosen].pods.end(),
                  [&](schedule::PodId pod) { return cluster.pod(pod).terminating; });
  if (all_leave) return;  // so it only waits for them
  const auto& pods = cluster.scheduled().node(candidates[chosen].node).pods;
  const auto lower = std::count_if(pods.begin(), pods.end(), [&](schedule::PodId pod) {
    return cluster.scheduled().pods()[pod].priority < placement.asked.priority;
  });
  answer.other_victims = candidates.size() > 1 || lower > std::ssize(candidates[chosen].pods);
  answer.victims = std::move(candidates[chosen]);
}

// Finds the node to compare the chosen one with, or why the pod does not fit there.
void choose_rival(SnapshotCluster& cluster, std::optional<schedule::NodeId> asked,
                  PodAnswer& answer) {
  Placement& placement = answer.placement;
  const std::optional<schedule::NodeId> other =
      asked ? asked : cluster.scheduled().find_node(placement.pod->node_name);
  if (other) {
    const auto& passed_over = placement.passed_over;
    if (std::find(passed_over.begin(), passed_over.end(), *other) != passed_over.end()) {
      rank_too(cluster, placement, *other);
    }
    answer.rival = placement.rank_of(*other);
    if (!answer.rival) {
      answer.refused_rival = other;
      answer.obstacles = find_obstacles(cluster, placement, *other);
      add_holders(cluster, *other, answer);
      answer.to_rival = try_ways(cluster, placement, *other,
                                 ways_for_node(cluster, *other, placement.asked,
                                               all_obstacles(cluster, placement, *other)),
                                 true);
    }
  }
  // There is no point in comparing a node with itself.
  if (answer.rival.value_or(0) == 0 && !(asked && answer.refused_rival)) {
    answer.rival = placement.ranking.size() > 1 ? std::optional<std::size_t>(1) : std::nullopt;
  }
}

// For a pod that fits nowhere: what it lacks, who has that, and what would give it a node.
void find_ways_out(SnapshotCluster& cluster, PodAnswer& answer) {
  const Placement& placement = answer.placement;
  const SnapshotPod& pod = *placement.pod;
  // It would read as if the resize preempted them.
  if (pending_resize(pod) == nullptr) find_preemption(cluster, answer);
  answer.oversize = find_oversize(cluster, placement);
  for (const schedule::ScalarAmount& each : placement.asked.filter_request.scalars) {
    const auto lacks_it = [&](const schedule::Refusal& refusal) {
      return std::ranges::count(refusal.resources, each.name) > 0;
    };
    if (std::ranges::none_of(placement.account.refusals, lacks_it)) continue;
    for (DeviceOffer& offer : find_device_offers(cluster.snapshot(), each.name)) {
      // The offer tells more than the guesses that the plugin is down or that the name is misspelt.
      if (answer.oversize && answer.oversize->resource == each.name) {
        answer.oversize->listed = false;
        answer.oversize->meant.clear();
      }
      answer.offers.push_back(std::move(offer));
    }
  }
  if (!answer.victims && pod.state == PodState::kPending) {
    answer.departure = find_departure(cluster, placement);
  }
  if (!answer.departure) answer.remedies = find_remedies(cluster, placement);
  if (!answer.remedies.empty()) answer.remedy = answer.remedies.front();
  answer.cause = find_deciding_cause(cluster.scheduled(), *placement.profile, placement.asked);
  if (!answer.oversize && !answer.victims && !answer.departure &&
      placement.decision.outcome == schedule::Outcome::kUnschedulable) {
    answer.room = find_free_room(cluster.scheduled(), *placement.profile, placement.asked);
    if (auto moves = is_daemon(pod) ? std::nullopt : find_moves(cluster, placement, *answer.room)) {
      if (!answer.remedy) answer.remedy = moves;
      // A move leaves the pod as its owner wants it.
      const auto concedes = [](const Remedy& each) { return each.kind >= RemedyKind::kRequest; };
      answer.remedies.insert(std::ranges::find_if(answer.remedies, concedes), std::move(*moves));
    }
  }
  if (!answer.victims && !answer.departure) {
    answer.workload_cause = find_workload_cause(cluster, answer);
  }
  auto nearest = nearest_node(cluster, placement, /*if_empty=*/true);
  if (answer.remedy && answer.remedy->kind == RemedyKind::kMove) nearest = answer.remedy->node;
  if (answer.victims) nearest = answer.victims->node;
  if (answer.departure) nearest = answer.departure->node;
  if (nearest && !answer.refused_rival) add_holders(cluster, *nearest, answer);
}

void add_replica_shares(const schedule::Cycle& cycle, const std::vector<schedule::NodeId>& nodes,
                        std::vector<FitArithmetic>& all) {
  const auto counter = schedule::replica_counter(cycle);
  if (!counter) return;
  schedule::ReplicaCounts counts;
  counts.count(cycle.cluster, cycle.profile, *counter, nodes);
  if (counts.placed() == 0) return;
  std::vector<std::uint8_t> scores;
  for (const FitArithmetic& fit : all) scores.push_back(static_cast<std::uint8_t>(fit.node.score));
  counts.limit(scores);
  for (std::size_t node = 0; node < all.size(); ++node) {
    all[node].node.score = scores[node];
    std::vector<ReplicaShare>& shares = all[node].shares;
    for (const ReplicaLimit& limit : cycle.profile.replica_limits) {
      shares.push_back({&limit, counts.placed() + 1, counts.in_domain(shares.size(), node) + 1,
                        most_replicas(counts.placed(), limit.max_percent)});
    }
  }
}

void add_replica_facts(const schedule::Cycle& cycle, const std::vector<schedule::NodeId>& nodes,
                       std::vector<FitArithmetic>& all) {
  const schedule::ReplicaFacts facts(cycle, nodes);
  std::vector<std::uint8_t> scores;
  for (const FitArithmetic& fit : all) scores.push_back(static_cast<std::uint8_t>(fit.node.score));
  std::vector<std::uint8_t> without_domains = scores;
  rank_after_preferences(facts.pod(), facts.nodes(), without_domains);
  schedule::DomainFacts domains;
  const DomainQuestion& question = domains.ask(cycle, facts, nodes);
  rank_with_domains(question, facts.pod(), facts.nodes(), scores);
  const DomainChoice choice = choose_domain(question, facts.nodes());
  for (std::size_t node = 0; node < all.size(); ++node) {
    all[node].node.score = scores[node];
    all[node].replica = facts.pod();
    all[node].facts = facts.nodes()[node];
    DomainOfNode& own = all[node].domain;
    own.score_before = without_domains[node];
    const std::int32_t domain =
        question.domains.empty() ? kOutsideDomains : question.nodes[node].domain;
    if (domain == kOutsideDomains) continue;
    own.value = domains.value_of(domain);
    own.tally = question.domains[domain];
    if (domain == choice.domain) own.choice = choice;
  }
}

}  // namespace

PodAnswer explain_pod(SnapshotCluster& cluster, const SnapshotPod& pod,
                      const schedule::Profile& profile, std::optional<schedule::NodeId> rival,
                      Competitors competitors) {
  const PodAside aside(cluster, pod);
  PodAnswer answer;
  if (is_static(pod)) {  // there is nothing to decide
    answer.placement.pod = &pod;
    answer.placement.profile = &profile;
    return answer;
  }
  answer.placement = place(cluster, pod, waiting_pod(pod), profile);
  const Placement& placement = answer.placement;
  answer.doubts = find_doubts(cluster, placement);
  if (is_to_be_created(pod))
    answer.creation = PodCreation(cluster.snapshot(), profile.semantics).create(pod);
  if (placement.kubelet) {
    answer.rejection = kubelet_refusal(cluster.scheduled(), pod, profile.semantics);
    choose_rival(cluster, rival, answer);
    return answer;
  }
  find_missing_keys(cluster, answer);
  if (placement.placed()) look_at_rest(cluster, answer.placement);
  answer.refused = refused_nodes(cluster, placement);
  if (!placement.placed()) answer.hidden = find_hidden_reasons(cluster, placement, answer.refused);

  choose_rival(cluster, rival, answer);
  if (is_daemon(pod) && placement.placed()) {
    answer.rival.reset();
    if (is_to_be_created(pod) && !pod.has_workload && !answer.creation) {
      PodCreation creation(cluster.snapshot(), profile.semantics);
      for (; answer.admitted < answer.fitting(); ++answer.admitted) {
        answer.rest_refused = creation.create(pod);
        if (answer.rest_refused) break;
      }
    }
    return answer;
  }
  if (competitors == Competitors::kCount && placement.placed() && pod.state != PodState::kBound &&
      !pod.terminating) {
    answer.competitors = count_competitors(cluster, placement);
  }
  if (answer.rival) answer.duels = compare(placement, 0, *answer.rival);
  if (schedule::score_weight(profile, schedule::Plugin::kNodeResourcesFit)) {
    answer.fit =
        fit_arithmetic(cluster.scheduled(), profile, placement.asked, placement.account.feasible);
  }
  if (answer.rival && has_scores(placement, schedule::Plugin::kNodeResourcesBalancedAllocation)) {
    for (const std::size_t rank : {std::size_t{0}, *answer.rival}) {
      answer.balance.push_back(balance_arithmetic(cluster, placement, placement.node(rank)));
    }
  }
  answer.influence = find_fit_influence(placement);
  if (!placement.placed()) find_ways_out(cluster, answer);
  if (competitors == Competitors::kIgnore) return answer;
  answer.surprises = find_surprises(cluster, answer);
  for (Fix& fix : answer.hidden.fixes) {
    fix.tried = try_ways(cluster, placement, fix.nodes.front(), fix.ways, false);
  }
  std::erase_if(answer.hidden.fixes, [](const Fix& fix) { return fix.tried.sentences.empty(); });
  return answer;
}

PodAnswer explain_pod(SnapshotCluster& cluster, const SnapshotPod& pod,
                      const Configuration& configuration, std::optional<schedule::NodeId> rival,
                      Competitors competitors) {
  const std::optional<std::size_t> own = profile_of(configuration, pod);
  PodAnswer answer =
      explain_pod(cluster, pod, configuration.profiles[own.value_or(0)], rival, competitors);
  if (answer.placement.kubelet) return answer;
  answer.idle = find_idle_scheduler(cluster.snapshot(), pod, own.has_value());
  for (const schedule::Profile& each : configuration.profiles) {
    if (pod.scheduler_name == kDefaultScheduler && !configuration.takes_all &&
        each.scheduler_name != kDefaultScheduler) {
      answer.other_profiles.push_back(each.scheduler_name);
    }
  }
  if (own) return answer;
  answer.unserved = similar_scheduler(configuration, pod.scheduler_name);
  for (const schedule::Profile& each : configuration.profiles) {
    const bool is_given =
        !configuration.name.empty() && !configuration.others.contains(each.scheduler_name);
    if (is_given && std::ranges::count(answer.given_profiles, each.scheduler_name) == 0) {
      answer.given_profiles.push_back(each.scheduler_name);
    }
  }
  return answer;
}

std::vector<FitArithmetic> fit_arithmetic(schedule::Cluster& cluster,
                                          const schedule::Profile& profile,
                                          const schedule::Pod& pod,
                                          const std::vector<schedule::NodeId>& nodes) {
  std::vector<FitArithmetic> all;
  if (nodes.empty()) return all;
  schedule::Pod counted = pod;
  count_claimed_devices(cluster, profile, counted);
  const Policy& policy = schedule::fit_policy(profile, counted);
  const schedule::ResourceColumns amounts(cluster, profile, counted);
  const schedule::NodePressure pressure(cluster, profile);
  for (const schedule::NodeId node : nodes) {
    const schedule::ResourceColumns::Row row = amounts.row(cluster, node);
    FitArithmetic& arithmetic = all.emplace_back();
    arithmetic.node =
        explain_node(amounts.policy(), row.allocatable, row.allocated, row.pod_request);
    for (std::size_t i = 0; i < amounts.size(); ++i) {
      arithmetic.node.resources[i].spec = &policy.resources[i];  // which outlives `amounts`
      arithmetic.node.resources[i].in_thousandths =
          amounts.devices().unit(cluster, amounts.columns()[i]) != 1;
      const bool is_given = policy.resources[i].largest_node != 0;
      arithmetic.largest.push_back(is_given ? 0 : amounts.policy().resources[i].largest_node);
    }
    arithmetic.pressure = pressure.of(node);
    arithmetic.node.score = schedule::under_pressure(arithmetic.node.score, arithmetic.pressure);
    arithmetic.score_by_resources = arithmetic.node.score;
    for (const auto& column : amounts.columns()) {
      arithmetic.requested.push_back(
          schedule::allocated_amount(cluster, node, column, /*non_zero=*/false, amounts.devices()));
      arithmetic.allocatable.push_back(
          schedule::allocatable_amount(cluster, node, column, amounts.devices()));
    }
  }
  const schedule::Cycle cycle = schedule::make_cycle(cluster, profile, pod);
  add_replica_shares(cycle, nodes, all);
  add_replica_facts(cycle, nodes, all);
  return all;
}

std::int64_t FitArithmetic::defaults(std::size_t resource) const {
  const ResourceExplanation& part = node.resources[resource];
  return part.scored() ? saturating_subtract(part.allocated, requested[resource]) : 0;
}

std::vector<DefaultedPod> defaulted_pods(const SnapshotCluster& cluster, const Placement& placement,
                                         schedule::NodeId node) {
  std::vector<DefaultedPod> pods;
  for (const schedule::PodId id : cluster.scheduled().node(node).pods) {
    const SnapshotPod& pod = cluster.pod(id);
    const DefaultedPod defaulted{
        &pod, saturating_subtract(pod.non_zero_milli_cpu, pod.node_request.milli_cpu),
        saturating_subtract(pod.non_zero_memory, pod.node_request.memory)};
    if (&pod == placement.pod || (defaulted.milli_cpu <= 0 && defaulted.memory <= 0)) continue;
    pods.push_back(defaulted);
  }
  std::stable_sort(pods.begin(), pods.end(), [](const DefaultedPod& a, const DefaultedPod& b) {
    return std::pair(a.milli_cpu, a.memory) > std::pair(b.milli_cpu, b.memory);
  });
  return pods;
}

namespace {

std::int64_t percent(std::int64_t amount, std::int64_t of) {
  const auto whole = static_cast<Int128>(std::max<std::int64_t>(amount, 0)) * 100 / of;
  return static_cast<std::int64_t>(std::min<Int128>(whole, 100));
}

}  // namespace

BalanceArithmetic balance_arithmetic(SnapshotCluster& cluster, const Placement& placement,
                                     schedule::NodeId node) {
  const schedule::Profile& profile = *placement.profile;
  const std::vector<std::string>& names = profile.balanced_resources;
  const schedule::ResourceColumns columns =
      balanced_columns(cluster.scheduled(), profile, placement.asked);
  const schedule::ResourceColumns::Row row = columns.row(cluster.scheduled(), node);
  BalanceArithmetic arithmetic;
  std::vector<std::int64_t> with_pod(names.size());
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (row.allocatable[i] == 0) continue;
    with_pod[i] = saturating_add(row.allocated[i], row.pod_request[i]);
    arithmetic.shares.push_back({names[i], percent(row.allocated[i], row.allocatable[i]),
                                 percent(with_pod[i], row.allocatable[i])});
  }
  arithmetic.without_pod = balanced_use(row.allocated, row.allocatable, names.size());
  arithmetic.with_pod = balanced_use(with_pod.data(), row.allocatable, names.size());
  arithmetic.by_change = profile.semantics >= Semantics::k136;
  arithmetic.score = balanced_allocation(with_pod.data(), row.allocated, row.allocatable,
                                         names.size(), profile.semantics);
  return arithmetic;
}

// What other pods change about the place of a pod soon: those that leave, and those that wait, too.

std::optional<Departure> find_departure(SnapshotCluster& cluster, const Placement& placement) {
  schedule::Cluster& scheduled = cluster.scheduled();
  std::vector<std::pair<schedule::PodId, schedule::NodeId>> leaving;
  for (schedule::PodId id = 0; id < scheduled.pods().size(); ++id) {
    const schedule::PodState& pod = scheduled.pods()[id];
    if (pod.terminating && pod.node != schedule::kNoNode) leaving.emplace_back(id, pod.node);
  }
  if (leaving.empty()) return std::nullopt;
  const schedule::Trial trial(scheduled);
  for (const auto& [pod, node] : leaving) scheduled.remove_pod(pod);
  const Placement then = place(cluster, *placement.pod, placement.asked, *placement.profile);
  if (!then.placed()) return std::nullopt;
  Departure departure{then.decision.node, {}};
  const bool any_there = std::any_of(leaving.begin(), leaving.end(), [&](const auto& each) {
    return each.second == departure.node;
  });
  for (const auto& [pod, node] : leaving) {
    // A pod elsewhere can matter only for rules about several nodes.
    if (!any_there || node == departure.node) departure.pods.push_back(&cluster.pod(pod));
  }
  return departure;
}

std::size_t count_competitors(SnapshotCluster& cluster, const Placement& placement) {
  schedule::Cluster& scheduled = cluster.scheduled();
  const schedule::Trial trial(scheduled);
  std::size_t placed = 0;
  schedule::Scheduler scheduler(scheduled, *placement.profile);
  for (const SnapshotPod& other : cluster.snapshot().pods) {
    const bool competes = other.state == PodState::kPending && &other != placement.pod &&
                          !other.gated && !other.terminating && other.nominated_node_name.empty() &&
                          other.scheduler_name == placement.asked.scheduler_name &&
                          other.priority >= placement.asked.priority;
    if (!competes) continue;
    const schedule::Decision first = scheduler.decide(other);
    if (first.outcome != schedule::Outcome::kScheduled) continue;
    scheduled.place_pod(other, first.node);
    ++placed;
  }
  const bool is_full =
      placed > 0 && !place(cluster, *placement.pod, placement.asked, *placement.profile).placed();
  return is_full ? placed : 0;
}

}  // namespace tightfit
