// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cluster/configuration.hpp"
#include "cluster/creation.hpp"
#include "cluster/placement.hpp"
#include "core/domain_rule.hpp"
#include "core/node_score.hpp"
#include "core/replica_rule.hpp"
#include "explain/caveat.hpp"
#include "explain/deciding_cause.hpp"
#include "explain/device_offers.hpp"
#include "explain/free_room.hpp"
#include "explain/idle_scheduler.hpp"
#include "explain/surprises.hpp"
#include "explain/ways_out.hpp"
#include "explain/workload_cause.hpp"
#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit {

enum class DoubtKind : std::uint8_t {
  kDevices,        // devices that the pod claims, or gets by a DeviceClass
  kVolumes,        // volumes of kinds that are not simulated
  kClaim,          // a PersistentVolumeClaim, if the input has none
  kPodGroup,       // the pods that are scheduled together with it
  kPlugin,         // an enabled plugin or an extender that is not known here
  kMissingObject,  // an object that the pod names is not in the input
  kMissingKind,    // the input has no objects of a kind
  kSampling,       // the scheduler tries only some nodes, and it is not known which
};

// Something that may make kube-scheduler decide differently.
struct Doubt {
  DoubtKind kind = DoubtKind::kPlugin;
  std::string what;  // "persistentVolumeClaim data-0", "Coscheduling", "Services", ""
  // What it could change about where the pod fits; neither: only the choice among those nodes.
  bool refuses = false;  // it could keep the pod from a node where it fits here
  bool admits = false;   // it could let the pod on a node that refuses it here

  Caveat caveat() const;
};

std::vector<Doubt> find_doubts(const SnapshotCluster& cluster, const Placement& placement);

// How one entry of replicaLimits judges a node.
struct ReplicaShare {
  const ReplicaLimit* limit = nullptr;  // of the profile
  std::int64_t replicas = 0;            // of the workload, with the pod
  std::int64_t in_domain = 0;           // with the pod
  std::int64_t most = 0;

  bool is_exceeded() const { return in_domain > most; }
};

// What packDomains knows of a node's domain.
struct DomainOfNode {
  std::string value;  // of the label; empty if the node is in no domain
  DomainTally tally;
  std::optional<DomainChoice> choice;  // It is set if the pod's group goes to this domain.
  std::int64_t score_before = 0;       // the node's score without packDomains
};

// How NodeResourcesFit scores one node for one pod.
struct FitArithmetic {
  NodeExplanation node;                   // refers to the profile
  std::vector<std::int64_t> requested;    // on the node, without defaults, by resource
  std::vector<std::int64_t> allocatable;  // also for resources that are left out
  std::int64_t pressure = 0;  // of scarceNodeLabels, 0..100; node.score is already lowered by it
  std::vector<std::int64_t> largest;    // by resource: the largestNode that the cluster gives, or 0
  std::vector<ReplicaShare> shares;     // empty if no replica limit applies to the pod
  std::int64_t score_by_resources = 0;  // node.score before the replica limits and the replica rule
  Replica replica;                      // what protectReplicas and avoidNodes know of the pod
  ReplicaNode facts;                    // and of the node
  DomainOfNode domain;

  // The part that comes from defaults for containers without a request; 0 if the resource is left
  // out.
  std::int64_t defaults(std::size_t resource) const;
};

// For each of the nodes, in their order. The pod must not be on a node.
std::vector<FitArithmetic> fit_arithmetic(schedule::Cluster& cluster,
                                          const schedule::Profile& profile,
                                          const schedule::Pod& pod,
                                          const std::vector<schedule::NodeId>& nodes);

// A pod on a node with containers for which scoring counts a default request.
struct DefaultedPod {
  const SnapshotPod* pod = nullptr;
  std::int64_t milli_cpu = 0;  // added by the defaults
  std::int64_t memory = 0;
};
// Without the pod itself. The pods with the largest defaults come first.
std::vector<DefaultedPod> defaulted_pods(const SnapshotCluster& cluster, const Placement& placement,
                                         schedule::NodeId node);

// How NodeResourcesBalancedAllocation scores one node for one pod.
struct BalanceArithmetic {
  struct Share {
    std::string resource;
    std::int64_t without_pod = 0;  // whole percent of what is allocatable
    std::int64_t with_pod = 0;
  };
  std::vector<Share> shares;     // of the resources that count
  std::int64_t without_pod = 0;  // how even these are: 100 if all are equal
  std::int64_t with_pod = 0;
  bool by_change = true;  // since 1.36 the difference counts
  std::int64_t score = 0;
};

// The pod must not be on a node.
BalanceArithmetic balance_arithmetic(SnapshotCluster& cluster, const Placement& placement,
                                     schedule::NodeId node);

// Why a pod does not fit on nodes, and which pods use them.

// Why one plugin refuses one node.
struct Obstacle {
  schedule::Refusal refusal;
  // Details, if the reason has any.
  std::vector<schedule::Shortage> shortages;  // NodeResourcesFit
  std::optional<schedule::Taint> taint;       // TaintToleration: the first that is not tolerated
  std::optional<schedule::Label>
      selector;  // NodeAffinity: the first entry of nodeSelector that does not match
  std::optional<std::string> value;  // the node's value for that key, if it has one
  std::optional<std::int32_t> port;  // NodePorts: the first that is taken
  // The first pod that is in the way: it has the port, the claim, or an affinity that matters.
  const SnapshotPod* pod = nullptr;
  // PodTopologySpread and InterPodAffinity: the node's domain, such as zone=a; a value of "" if the
  // node has no such label.
  std::optional<schedule::Label> domain;
  // PodTopologySpread: how many pods count there, and where there are the fewest.
  struct Skew {
    std::int64_t pods = 0;
    std::int64_t fewest = 0;
    std::string emptiest;     // the value of the label there; "": too few domains
    std::int64_t max = 0;     // maxSkew
    bool is_tainted = false;  // no node of the emptiest domain takes the pod, for its taints
  };
  std::optional<Skew> skew;
  bool has_partners = false;  // Pods that its podAffinity selects run in another domain.
  // For the other reasons: the claim, label or feature at fault. For pod affinity: the selector.
  std::string cause;
  std::string change;  // what would lift this obstacle, as a sentence
  WaysOut ways;        // the parts of that sentence
};

// Nodes that are refused for the same reason, and for the same taint.
struct RefusedNodes {
  schedule::Refusal refusal;
  std::vector<schedule::NodeId> nodes;           // in the order in which the scheduler tried them
  Obstacle example;                              // why the first of them refuses the pod
  schedule::NodeId closest = schedule::kNoNode;  // the one that lacks the least
  std::vector<schedule::Shortage> least{};       // what it lacks
};

// For these functions the pod must not be on a node.

// The refusals of a placement, the most frequent first.
std::vector<RefusedNodes> refused_nodes(SnapshotCluster& cluster, const Placement& placement);

// The profile without other filters than this one.
schedule::Profile with_only_filter(schedule::Profile profile, schedule::Plugin plugin);

// All plugins that refuse this node, while the scheduler stops at the first one. Empty if none
// does.
std::vector<Obstacle> find_obstacles(SnapshotCluster& cluster, const Placement& placement,
                                     schedule::NodeId node);

// All that has to change for the pod to fit on some nodes.
struct Fix {
  std::vector<std::string> changes;     // sentences as in Obstacle::change; at least one
  std::vector<schedule::NodeId> nodes;  // at least one
  bool not_everywhere = false;          // other nodes need these changes and more
  // Of the first node, which is the one of its kind that lacks the least.
  std::vector<schedule::Refusal> refusals{};
  std::vector<schedule::Shortage> shortages{};
  std::vector<WaysOut> ways{};  // by change
  TriedWays tried{};            // The answer about one pod shows these sentences.
};

// What holds behind the first refusal of each node, which is all that kube-scheduler reports.
struct HiddenReasons {
  std::map<std::string, std::size_t> nodes;     // by kube-scheduler's reason: for how many it holds
  std::vector<schedule::Label> missing_labels;  // of its nodeSelector, which no node has
  std::vector<std::string>
      everywhere;          // other reasons that hold for all nodes, but are hidden on some
  std::vector<Fix> fixes;  // the shortest first; none contains another one
};
// `refused`: as refused_nodes() returns it.
// REQUIRES: the pod fits nowhere.
HiddenReasons find_hidden_reasons(SnapshotCluster& cluster, const Placement& placement,
                                  const std::vector<RefusedNodes>& refused);

// The pods of the answer to "when will there be room": these are being deleted.
struct Departure {
  schedule::NodeId node = schedule::kNoNode;  // where the pod will go once they have ended
  std::vector<const SnapshotPod*> pods;       // at least one
};
// Where a pod that fits nowhere will fit once terminating pods have ended, if that is enough.
std::optional<Departure> find_departure(SnapshotCluster& cluster, const Placement& placement);

// How many other waiting pods there are, if the pod that was placed fits nowhere any more once they
// have their nodes; otherwise 0. Pods of a lower priority come later, so they do not count.
std::size_t count_competitors(SnapshotCluster& cluster, const Placement& placement);

// The largest share of a request that a node lacks: 0 is none, 1 is all of it.
double lacking_share(const std::vector<schedule::Shortage>& shortages);

// Of the nodes that only NodeResourcesFit refuses, the one that lacks the least. `if_empty`: only
// nodes where the pod would fit if they were empty.
std::optional<schedule::NodeId> nearest_node(SnapshotCluster& cluster, const Placement& placement,
                                             bool if_empty = false);

// A request that is too large even for an empty node.
struct Oversize {
  std::string resource;
  std::int64_t requested = 0;
  std::int64_t largest = 0;                   // the largest allocatable amount of a node
  bool listed = false;                        // if no node has any: some nodes list it with 0
  std::string meant;                          // a similar name that nodes do have
  schedule::NodeId node = schedule::kNoNode;  // the node with that amount; none if no node has any
  // What the request adds up from, or the init container that sets it: "container web". Empty for
  // a pod with one container, and if these do not explain it.
  std::vector<std::pair<std::string, std::int64_t>> parts{};
};
// The first such request of the pod, in the order in which the scheduler checks them.
std::optional<Oversize> find_oversize(SnapshotCluster& cluster, const Placement& placement);

// A pod on a node, and how much of a resource it uses there.
struct Holder {
  const SnapshotPod* pod = nullptr;
  std::int64_t amount = 0;
  bool nominated = false;  // it is not there yet, but its room is reserved
};
struct Holders {
  schedule::NodeId node = schedule::kNoNode;
  std::string resource;
  std::int64_t allocatable = 0;
  std::vector<Holder> pods;  // that request some of it, the largest first
};
// `asked`: the pod that does not fit. Of the resource "pods", each pod has 1.
Holders find_holders(const SnapshotCluster& cluster, const Placement& asked, schedule::NodeId node,
                     const std::string& resource);

enum class RemedyKind : std::uint8_t {
  kSelector,    // nodeSelector has a label that no node has, but nodes have a similar one
  kUncordon,    // the pod fits on a cordoned node
  kUnit,        // cpu 500 where 500m was meant
  kRequest,     // a slightly smaller request for one resource
  kToleration,  // for a taint that somebody has set on purpose
  kMove,        // other pods go to other nodes
};

// One small change after which a pod that fits nowhere has a node.
struct Remedy {
  RemedyKind kind = RemedyKind::kRequest;
  schedule::Label selector;      // kSelector: the label that would match
  schedule::Label selector_now;  // and the current one
  std::string resource;          // kUnit and kRequest
  std::int64_t from = 0;         // its amounts: milli-CPU for cpu, else bytes
  std::int64_t to = 0;
  schedule::Taint taint;                      // kToleration
  schedule::NodeId node = schedule::kNoNode;  // where the pod would go then
  std::vector<std::pair<const SnapshotPod*, schedule::NodeId>>
      moves;                  // kMove: from `node` to there
  bool needs_cordon = false;  // kMove: a moved pod could return to `node`
};

/*
 * Returns those of these kinds that help, or none if only larger changes would. Each one is
 * tried by a full scheduling cycle with the changed pod. A label counts as misspelled only if it is
 * clear which one was meant. A request shrinks by half at most, to a round amount. Taints by which
 * Kubernetes marks a node's condition or its control plane are not tolerated. The pod must not be
 * on a node.
 */
std::vector<Remedy> find_remedies(SnapshotCluster& cluster, const Placement& placement);

// Returns up to three pods whose eviction frees a node for the pod, and that all find another node
// afterwards, each by a full scheduling cycle. Only pods that their controllers create again move,
// and none with a claim, a protecting annotation or a budget that forbids it.
// REQUIRES: the pod is on no node.
std::optional<Remedy> find_moves(SnapshotCluster& cluster, const Placement& placement,
                                 const FreeRoom& room);

// Why a pod is on its node, where it would go, or why it waits.
struct PodAnswer {
  Placement placement;
  std::vector<Doubt> doubts;  // what may make kube-scheduler decide differently

  std::optional<CreationRefusal> creation;  // set if the pod would not be created at all
  std::string rejection;  // by the kubelet, of a pod whose template names its node
  // Set if no scheduler seems to run for its schedulerName: to a similar name, or to "".
  std::optional<std::string> unserved;
  std::vector<std::string> given_profiles;  // then: the names of those that -c has given
  std::vector<std::string>
      other_profiles;               // of a pod of default-scheduler: what else it could name
  std::vector<DeviceOffer> offers;  // if it fits nowhere
  std::optional<IdleScheduler> idle;
  // Topology keys of its preferences and anti-affinity that no node has.
  std::vector<std::string> missing_spread_keys;
  std::vector<std::string> missing_affinity_keys;

  std::vector<RefusedNodes> refused;
  HiddenReasons hidden;  // if the pod fits nowhere

  // The rank of the node that the chosen one is compared with: the requested node, the node that
  // the pod runs on, or the next best. Nothing if there is no other node.
  std::optional<std::size_t> rival;
  std::vector<PluginDuel> duels;
  // The scores of NodeResourcesFit, in the order of Account::feasible. Empty if it does not score.
  std::vector<FitArithmetic> fit;
  std::vector<BalanceArithmetic> balance;  // of the chosen node and its rival, if it scores
  std::optional<FitInfluence> influence;

  // The requested node, or the node that the pod runs on, if the pod would not fit there now.
  std::optional<schedule::NodeId> refused_rival;
  std::vector<Obstacle> obstacles;  // all reasons why it does not fit there
  TriedWays to_rival;               // what would bring it there

  // Set if the pod fits nowhere because it is too large for every node.
  std::optional<Oversize> oversize;
  // The pods that use what this pod needs, on the requested node or on the one that lacks the
  // least.
  std::optional<Holders> holders;
  std::optional<FreeRoom> room;  // if it fits nowhere, and is not too large
  std::vector<Remedy> remedies;  // the best first
  std::optional<Remedy> remedy;  // the one that documents have
  DecidingCause cause;           // if it fits nowhere
  std::vector<Surprise> surprises;
  WorkloadCause workload_cause;
  // The pods that kube-scheduler would delete to make room, if the pod fits nowhere.
  std::optional<schedule::Victims> victims;
  bool other_victims = false;  // with PodDisruptionBudgets it could choose others
  // Pods that are being deleted, after which the pod fits. There is no remedy then.
  std::optional<Departure> departure;
  std::size_t competitors = 0;  // other pods that wait for the same room

  // Of a new DaemonSet for which a quota admits only some pods: how many, and why no more.
  std::size_t admitted = 0;
  std::optional<CreationRefusal> rest_refused;

  // On how many nodes the pod fits.
  std::size_t fitting() const { return placement.ranking.size() + placement.passed_over.size(); }
};

// REQUIRES: the pod fits nowhere and is on no node, and the answer has its hidden reasons.
WorkloadCause find_workload_cause(SnapshotCluster& cluster, const PodAnswer& answer);

// Counting them places all other waiting pods, which is too slow for a list of these.
enum class Competitors : std::uint8_t { kCount, kIgnore };

// `rival`: the node to compare with, if the user named one.
PodAnswer explain_pod(SnapshotCluster& cluster, const SnapshotPod& pod,
                      const schedule::Profile& profile,
                      std::optional<schedule::NodeId> rival = std::nullopt,
                      Competitors competitors = Competitors::kCount);
// The same with the profile that places the pod, and with what is known of its scheduler.
PodAnswer explain_pod(SnapshotCluster& cluster, const SnapshotPod& pod,
                      const Configuration& configuration,
                      std::optional<schedule::NodeId> rival = std::nullopt,
                      Competitors competitors = Competitors::kCount);

}  // namespace tightfit
