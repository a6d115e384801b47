// SPDX-License-Identifier: Apache-2.0
#include "report/lead_words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cluster/predicates.hpp"
#include "explain/phrases.hpp"
#include "report/replica_words.hpp"

namespace tightfit {
namespace {

struct PluginWish {
  std::string_view prefers;  // This follows "it prefers".
  std::string_view cure;
};

PluginWish wish_of(schedule::Plugin plugin, const schedule::Pod& pod) {
  using enum schedule::Plugin;
  switch (plugin) {
    case kPodTopologySpread:
      return {"nodes and zones with fewer replicas of the workload",
              pod.spread_constraints.empty()
                  ? "Its defaultConstraints ask for that. Without them all replicas can share one "
                    "node, unless protectReplicas of TightFit takes their place."
                  : "The pod's topologySpreadConstraints with ScheduleAnyway ask for that, and can "
                    "be removed."};
    case kNodeResourcesBalancedAllocation:
      return {"nodes whose cpu and memory are equally full",
              "A profile that packs can disable it under plugins.score."};
    case kImageLocality:
      return {"nodes that have the pod's images", "A profile can disable it under plugins.score."};
    case kNodeAffinity:
      return {"nodes that match the preferred node affinity",
              "To end that, remove the preference."};
    case kInterPodAffinity:
      return {"nodes that meet the affinity and anti-affinity between pods",
              "To end that, remove the preferred terms."};
    case kTaintToleration:
      return {"nodes without PreferNoSchedule taints",
              "A toleration of those taints would end that."};
    case kTightFitReplicas:
      return {"the nodes that the replica rule puts first",
              "protectReplicas in TightFitArgs asks for that."};
    default:
      return {"that node for the pod's volumes or devices", ""};
  }
}

// Returns "render:7" for "docker.io/library/render:7".
std::string bare_image(std::string_view image) {
  const std::string last(image.substr(image.rfind('/') + 1));
  return last.find(':') == std::string::npos ? last + ":latest" : last;
}

// Refers to its arguments. REQUIRES: the answer has a rival.
class LeadTeller {
 public:
  LeadTeller(const SnapshotCluster& cluster, const PodAnswer& answer)
      : cluster_(cluster), answer_(answer), rival_(*answer.rival) {}

  std::vector<std::string> tell() {
    tell_profile();
    const auto top = std::ranges::max_element(answer_.duels, {}, &PluginDuel::lead);
    if (top != answer_.duels.end() && placement_.total(0) > placement_.total(rival_)) {
      if (std::string text = replica_rule_text(cluster_, answer_, rival_); !text.empty()) {
        told_.push_back(std::move(text));
      } else if (top->plugin == schedule::Plugin::kNodeResourcesFit) {
        tell_resources();
        tell_missing_requests();
      } else {
        told_.push_back(fmt::format("The lead comes from {}, which prefers {}.",
                                    schedule::plugin_name(top->plugin),
                                    wish_of(top->plugin, placement_.asked).prefers));
      }
    }
    tell_images();
    return std::move(told_);
  }

 private:
  const SnapshotNode& node(std::size_t rank) const { return cluster_.node(placement_.node(rank)); }
  const FitArithmetic& fit(std::size_t rank) const { return answer_.fit[placement_.ranking[rank]]; }

  void tell_profile() {
    std::vector<std::string> strategies;
    for (const ResourceSpec& each :
         schedule::fit_policy(*placement_.profile, placement_.asked).resources) {
      const std::string name(strategy_name(each.strategy));
      const bool counts = each.strategy != ScoringStrategyType::kCompanion &&
                          each.strategy != ScoringStrategyType::kScarce &&
                          (!each.scalar || !placement_.asked.filter_request.scalars.empty());
      if (counts && std::ranges::count(strategies, name) == 0) strategies.push_back(name);
    }
    const std::string& profile = placement_.profile->scheduler_name;
    if (placement_.pod->routing != Routing::kNone && placement_.pod->scheduler_name == profile) {
      told_.push_back(
          fmt::format("The chart routes such a pod to {} when it is created.", profile));
    }
    told_.push_back(answer_.fit.empty() || strategies.empty()
                        ? fmt::format("The profile {} does not score the pod's requests.", profile)
                        : fmt::format("The profile {} scores requests by {}.", profile,
                                      listed_names(strategies)));
    if (answer_.other_profiles.empty()) return;
    told_.push_back(
        fmt::format("The pod does not have the schedulerName {}, so no other profile applies.",
                    listed_names(answer_.other_profiles)));
  }

  std::string fill_text(std::size_t resource) const {
    const auto on = [&](std::size_t rank) {
      const ResourceExplanation& part = fit(rank).node.resources[resource];
      return part.scored() ? fmt::format("{}% on {}", part.utilization, node(rank).name)
                           : "none on " + node(rank).name;
    };
    return fmt::format("With the pod, the requested share is {} and {}.", on(0), on(rival_));
  }

  void tell_resources() {
    const FitArithmetic& own = fit(0);
    const FitArithmetic& other = fit(rival_);
    if (own.score_by_resources <= other.score_by_resources && !own.shares.empty()) {
      told_.push_back(fmt::format("The lead comes from replicaLimits, which {} would exceed.",
                                  node(rival_).name));
      return;
    }
    // A resource that is left out on a node has the effect of that node's mean score.
    std::vector<std::int64_t> leads(own.node.resources.size());
    for (std::size_t i = 0; i < leads.size(); ++i) {
      const ResourceExplanation& a = own.node.resources[i];
      const ResourceExplanation& b = other.node.resources[i];
      if (!a.counted() && !b.counted()) continue;
      leads[i] = (a.counted() ? a.term : own.node.score * a.spec->weight) -
                 (b.counted() ? b.term : other.node.score * b.spec->weight);
    }
    if (own.pressure < other.pressure) {
      told_.push_back(
          fmt::format("{} loses points for scarceNodeLabels, because other pods need such nodes.",
                      node(rival_).name));
    }
    const auto [least, most] = std::ranges::minmax_element(leads);
    if (leads.empty() || *most <= 0 || own.pressure < other.pressure) return;
    const auto best = static_cast<std::size_t>(most - leads.begin());
    const ResourceSpec& spec = *own.node.resources[best].spec;
    if (spec.strategy == ScoringStrategyType::kScarce) {
      told_.push_back(fmt::format(
          "The lead comes from scarceResources: {} has {}, which the pod does not request.",
          node(rival_).name, spec.name));
      return;
    }
    told_.push_back(
        fmt::format("The resource {} adds most to the lead. {}", spec.name, fill_text(best)));
    const auto worst = static_cast<std::size_t>(least - leads.begin());
    const ResourceSpec& loser = *own.node.resources[worst].spec;
    if (*least >= 0 || !loser.scalar || loser.strategy == ScoringStrategyType::kScarce) return;
    told_.push_back(fmt::format(
        "The resource {} favours {}, but its weight of {} in the strategy is too low to decide. {}",
        loser.name, node(rival_).name, loser.weight, fill_text(worst)));
  }

  void tell_missing_requests() {
    for (const std::size_t rank : {std::size_t{0}, rival_}) {
      const auto pods = std::ranges::count_if(
          defaulted_pods(cluster_, placement_, placement_.node(rank)),
          [](const DefaultedPod& each) {
            return !belongs_to_node(*each.pod) && each.pod->filter_request.memory == 0 &&
                   each.pod->filter_request.milli_cpu == 0;
          });
      if (pods == 0) continue;
      told_.push_back(fmt::format("{} has {} without requests, whose usage does not count.",
                                  node(rank).name, counted(pods, "pod")));
    }
  }

  // Short names are common, so they are news only to somebody who has raised the plugin's weight.
  void tell_images() {
    const auto duel =
        std::ranges::find(answer_.duels, schedule::Plugin::kImageLocality, &PluginDuel::plugin);
    if (duel == answer_.duels.end() || duel->weight <= 1) return;
    for (const std::string& wanted : placement_.asked.images) {
      for (const SnapshotNode& each : cluster_.snapshot().nodes) {
        for (const auto& image : each.images) {
          const auto same = std::ranges::find(image.names, bare_image(wanted), bare_image);
          if (same == image.names.end() || std::ranges::count(image.names, wanted) > 0 ||
              std::ranges::count(image.names, wanted + ":latest") > 0) {
            continue;
          }
          told_.push_back(
              fmt::format("ImageLocality compares whole names. The pod names {}, and {} lists {}.",
                          wanted, each.name, *same));
          return;
        }
      }
    }
  }

  const SnapshotCluster& cluster_;
  const PodAnswer& answer_;
  const Placement& placement_ = answer_.placement;
  std::size_t rival_;
  std::vector<std::string> told_;
};

}  // namespace

std::vector<std::string> lead_sentences(const SnapshotCluster& cluster, const PodAnswer& answer) {
  if (!answer.rival || answer.unserved || belongs_to_node(*answer.placement.pod)) return {};
  return LeadTeller(cluster, answer).tell();
}

std::string outvoting_text(const PodAnswer& answer) {
  if (!answer.influence || !answer.influence->outvoted) return "";
  const std::vector<PluginDuel> duels = compare(answer.placement, 0, answer.influence->favourite);
  const PluginDuel top = std::ranges::max(duels, {}, &PluginDuel::lead);
  if (top.lead() <= 0) return "";
  const std::string text =
      fmt::format("{} outvotes NodeResourcesFit", schedule::plugin_name(top.plugin));
  const auto& resources =
      schedule::fit_policy(*answer.placement.profile, answer.placement.asked).resources;
  const auto spreads = [](const ResourceSpec& each) {
    return each.strategy == ScoringStrategyType::kLeastAllocated;
  };
  // Nothing needs a cure if the profile does not try to pack.
  if (std::ranges::all_of(resources, spreads)) return text + ".";
  const PluginWish wish = wish_of(top.plugin, answer.placement.asked);
  std::string told = fmt::format("{}, because it prefers {}.{}{}", text, wish.prefers,
                                 wish.cure.empty() ? "" : " ", wish.cure);
  std::int64_t rest = -top.lead();
  std::vector<std::string> allies;
  for (const PluginDuel& each : duels) {
    rest += each.lead();
    if (each.lead() > 0 && each.plugin != top.plugin) {
      allies.emplace_back(schedule::plugin_name(each.plugin));
    }
  }
  if (rest >= 0) told += " That is not enough, because of " + listed_names(allies) + ".";
  return told;
}

}  // namespace tightfit
