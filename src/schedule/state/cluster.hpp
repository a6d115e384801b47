// SPDX-License-Identifier: Apache-2.0
// The nodes and the pods on them, as in kube-scheduler's cache, in a form that plugins can use.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "api/model.hpp"
#include "schedule/devices/device_use.hpp"
#include "schedule/state/group_index.hpp"
#include "schedule/state/node_state.hpp"
#include "schedule/state/objects.hpp"
#include "schedule/state/pod_counters.hpp"
#include "schedule/state/pod_facts.hpp"
#include "schedule/state/replica_index.hpp"
#include "schedule/state/volume_use.hpp"

namespace tightfit::schedule {

struct ImageState {
  std::int64_t size = 0;   // bytes, as reported by the first node that has it
  std::int64_t nodes = 0;  // how many have it
  // The Cluster::image_version() in which a node got it or lost it.
  std::uint64_t changed = 0;
};

bool is_same_pod(const Pod& a, const Pod& b);

// A pod on a node, with what preemption reads of it in one place.
struct RankedPod {
  PodState state;  // its position may be out of date
  PodId id = 0;
  bool has_scalars = false;  // it requests other resources than these, too
  std::array<std::int64_t, kCommonResources> requested = {};
};

// A waiting pod for which room is kept on a node. Its state is as it would be on the node, but
// without one, and it has no id.
struct Nomination : RankedPod {
  std::uint64_t name_hash = 0;  // by TextHash
  Pod pod;
};

// The pods that are nominated to one node, and what they have in common.
struct NominatedOnNode {
  std::vector<Nomination> pods;
  std::array<std::int64_t, kCommonResources> requested = {};  // by all, if `is_plain`
  std::uint64_t name_bits = 0;                                // the name_bit() of each
  std::int32_t lowest_priority = 0;
  bool is_plain = false;  // none is gated, or requests scalars or vast amounts

  static std::uint64_t name_bit(std::uint64_t name_hash) {
    return std::uint64_t{1} << name_hash % 64;
  }
  void add_up();
};

// The room that a node would have if all its pods below some priority were preempted.
struct PreemptedRoom {
  std::int32_t priority = 0;
  bool has_lower = false;     // there are such pods
  std::uint64_t version = 0;  // another one whenever anything here may differ; 0: not known
  NodeRoom room;
  // Less what the nominated pods of at least that priority take. It does not hold for a pod whose
  // name_bit() is among these.
  std::uint64_t name_bits = 0;
  NodeRoom beside_nominated;
};

// When a pod has started. One that has not counts as if it started now.
constexpr std::int64_t started(const PodState& pod) noexcept {
  return pod.start_time == 0 ? std::numeric_limits<std::int64_t>::max() : pod.start_time;
}

enum class NodeMatch : std::uint8_t { kUnknown, kNo, kYes };

// Allows one writer at a time, and no readers meanwhile. A copy is independent.
class Cluster {
 public:
  explicit Cluster(const Surroundings& surroundings = {});
  // These are compiled once, for the reason in base/special_members.hpp.
  Cluster(const Cluster&);
  Cluster(Cluster&&);
  ~Cluster();

  // Call it in the order in which the scheduler learned of the nodes. A node with the same name as
  // an earlier one replaces it and keeps its pods. If only its amounts or images are others, nearly
  // all that is remembered of nodes stays valid.
  NodeId set_node(const Node& node);
  // Its pods stay, and count again if a node with that name is added.
  void remove_node(NodeId node);
  std::optional<NodeId> find_node(std::string_view name) const;
  // As `kubectl cordon`: the node becomes unschedulable, and gets the taint that the node
  // lifecycle controller adds then.
  void cordon(NodeId node);

  // Adds or replaces a namespace. A Scheduler for this cluster must be made anew.
  void set_namespace(const Namespace& object) { objects_.set_namespace(object, facts_.texts()); }

  // The pod counts on the node with the name `node_name`. As long as there is no such node, it does
  // not count. On the node where it has been running it gets its devices back, if they are free;
  // otherwise as by place_pod().
  PodId add_pod(const Pod& pod, std::string_view node_name);
  PodId add_pod(const Pod& pod, NodeId node);
  // As add_pod(), for a pod that a scheduler has just placed: it gets the first devices that fit,
  // and new claims from its templates.
  PodId place_pod(const Pod& pod, NodeId node);
  // Frees the devices of each claim that no other pod uses.
  void remove_pod(PodId pod);
  // Gives a pod on a node a deletionTimestamp. It keeps its room until it is removed.
  void set_terminating(PodId pod);

  // Checkpoints nest, and each ends with one call of rollback() or commit(); see Trial. While one
  // is open, memory grows with the number of changes.
  void checkpoint();
  // Restores pods, nodes, cordons, nominations, reserved volumes and devices, with their ids and
  // their order. Namespaces are not restored. Schedulers stay valid; a PodRun that has changed the
  // cluster since the checkpoint does not.
  void rollback();
  // Keeps the changes. An outer checkpoint can still roll them back.
  void commit();
  bool has_checkpoint() const { return !checkpoints_.empty(); }

  // Takes a pod off its node for a while. It does not count until it is put back, but keeps its
  // devices, as in preemption.
  void set_aside(PodId pod) { take_off_node(pod); }
  void put_back(PodId pod, NodeId node) { put_on_node(pod, node); }
  // The same for filters that are prepared already: only the node's pods and volumes change, and
  // not its room or any counter. Until the pod is shown again, it must not move otherwise.
  void hide_pod(PodId pod);
  void show_pod(PodId pod, NodeId node);

  // Keeps room for a waiting pod on its nominated node: pods of the same or a lower priority cannot
  // use it, until the pod is placed, refused or removed. Does nothing for a pod without a nominated
  // node.
  void nominate(const Pod& pod);
  void end_nomination(const Pod& pod);
  const std::vector<Nomination>& nominations(NodeId node) const { return nominated(node).pods; }
  const NominatedOnNode& nominated(NodeId node) const {
    return nominated_[nominated_count_ == 0 ? 0 : nominated_place(nodes_[node].name)];
  }
  bool has_nominated_pods() const { return nominated_count_ != 0; }
  // Increases whenever a nomination begins or ends.
  std::uint64_t nomination_version() const { return nomination_version_; }

  // The pods of the node, the most important first: by priority, start time and id. Valid until the
  // next call or change.
  const std::vector<RankedPod>& ranked_pods(NodeId node);
  // Fast while the node is asked about the same priority. Valid until the next call for the node.
  // REQUIRES: none of its pods is hidden.
  const PreemptedRoom& preempted_room(NodeId node, std::int32_t priority) {
    const PreemptedRoom& known = preempted_rooms_[node];
    if (known.version == 0 || known.priority != priority) measure_preempted_room(node, priority);
    return known;
  }
  // By NodeId: a place to remember whether a node matches the terms, until it changes. Thousands of
  // volumes have the same few terms.
  std::shared_ptr<std::vector<NodeMatch>> node_matches(const std::vector<NodeSelectorTerm>& terms);

  // The indexes in Objects::disruption_budgets() of those that select pods with this number of
  // PodLabels. Valid until the next call.
  const std::vector<std::uint32_t>& budgets_of(std::uint32_t labels);

  // The order in which the scheduler tries the nodes. Valid until a node is added or removed.
  const std::vector<NodeId>& order() { return order_.list(); }
  // By NodeId: the index of the node in order().
  const std::vector<std::uint32_t>& places() { return order_.places(); }
  std::size_t node_count() const { return node_ids_.size(); }

  const NodeState& node(NodeId id) const { return nodes_[id]; }
  const NodeResources& resources(NodeId id) const { return resources_[id]; }
  const NodeRoom& room(NodeId id) const { return rooms_[id]; }
  std::int64_t allocatable(NodeId id, ResourceId resource) const {
    return resource < kCommonResources ? resources_[id].allocatable[resource]
                                       : scalar(id, resource).allocatable;
  }
  Int128 requested(NodeId id, ResourceId resource) const {
    return resource < kCommonResources ? resources_[id].requested[resource]
                                       : scalar(id, resource).requested;
  }
  std::string_view node_name(NodeId id) const { return facts_.texts()[nodes_[id].name]; }
  const std::vector<NodeState>& nodes() const { return nodes_; }  // by NodeId; some may not exist
  const std::vector<PodState>& pods() const { return pods_; }     // by PodId; some have no node
  const ImageState* image(TextId name) const;

  const NodeChanges& changes() const { return changes_; }
  // Call it when the cluster is again in the state that it had after `count` changes.
  void take_back_changes(std::uint64_t count) { changes_.take_back(count); }
  // Increases whenever a node is added or removed, or changes in more than its amounts and images.
  std::uint64_t node_version() const { return changed_nodes_.count(); }
  // The nodes that have caused this. Some may be beyond nodes(), after a rollback.
  const NodeChanges& changed_nodes() const { return changed_nodes_; }
  // While it is the same, or again after a rollback, the same nodes have the same labels.
  std::uint64_t label_version() const { return label_version_; }
  // No node has less than this.
  std::int64_t least_allocatable(ResourceId common) const { return least_allocatable_[common]; }
  // Increases whenever the images of a node may have changed.
  std::uint64_t image_version() const { return image_version_; }
  // Counts these pods and keeps the counts up to date.
  PodCounters::CounterId counter(const CountedPods& counted);
  PodCounters& counters() { return counters_; }
  const PodCounters& counters() const { return counters_; }
  // The index is kept up to date from the first call on. REQUIRES: no pod is hidden.
  const ReplicaIndex& replica_index();
  const GroupIndex& groups() const { return groups_; }

  PodFacts& facts() { return facts_; }
  const PodFacts& facts() const { return facts_; }
  const Objects& objects() const { return objects_; }
  Volumes& volumes() { return volumes_; }
  const Volumes& volumes() const { return volumes_; }
  VolumeUse& volume_use() { return volume_use_; }
  const DeviceUse& devices() const { return devices_; }
  // From now on, scores count devices in thousandths.
  void note_device_share() { devices_.note_share(); }

 private:
  struct Checkpoint {
    std::size_t undo_steps = 0;
    std::size_t reservations = 0;
  };

  bool is_recording() const { return !checkpoints_.empty() && !rolls_back_; }
  // These record how to restore what is about to change. `images`: those that the node will have.
  void record_node(TextId name, const std::vector<NodeImage>& images);
  template <typename Map>
  void record_entry(Map Cluster::*map, TextId key);
  void record_pod(PodId pod);
  void record_nominations(TextId node_name);

  std::uint32_t nominated_place(TextId node_name) const {
    return node_name < nominated_places_.size() ? nominated_places_[node_name] : 0;
  }

  // These are in cluster_devices.cpp.
  void set_devices(NodeState& state, const Node& node);
  void take_devices(PodId id, const Pod& pod, bool returns);
  void free_devices(PodId id);
  void record_devices(PodId id, std::uint32_t needs);

  void resize_nodes(std::size_t count);
  PodState state_of(const Pod& pod, TextId node_name);
  PodId make_pod(const Pod& pod, TextId node_name);
  void put_on_node(PodId pod, NodeId node);
  void take_off_node(PodId pod);
  void set_images(NodeState& state, const std::vector<NodeImage>& images);
  void add_images(NodeState& state, const std::vector<NodeImage>& images);
  void remove_images(NodeState& state);
  void change_node(NodeId node, std::uint64_t label_version);
  void list_pod(PodId pod, NodeId node);
  void unlist_pod(PodId pod);
  void move_in_list(PodId pod, std::uint32_t position);
  RankedPod ranked(const PodState& state, PodId id) const;
  void rank(PodId pod, int sign);
  void count_load(NodeId node, const PodLoad& load, int sign);
  void measure_room(NodeId node);
  void measure_preempted_room(NodeId node, std::int32_t priority);
  void change_nominations(TextId node_name);
  ScalarResource& scalar(NodeId node, ResourceId resource);
  const ScalarResource& scalar(NodeId node, ResourceId resource) const;

  PodFacts facts_;
  Objects objects_;
  Volumes volumes_;
  VolumeUse volume_use_;
  DeviceUse devices_;

  std::vector<NodeState> nodes_;
  AlignedColumn<NodeResources> resources_;            // by NodeId
  AlignedColumn<NodeRoom> rooms_;                     // likewise
  std::vector<PreemptedRoom> preempted_rooms_;        // likewise
  std::vector<std::vector<ScalarResource>> scalars_;  // by NodeId and ResourceId - kCommonResources
  std::vector<NodeId> free_nodes_;
  std::unordered_map<TextId, NodeId> node_ids_;  // by name
  NodeOrder order_;
  std::unordered_map<TextId, ImageState> images_;  // by name

  NodeChanges changes_;
  NodeChanges changed_nodes_{1 << 12};
  std::uint64_t label_version_ = 0;
  std::array<std::int64_t, kCommonResources> least_allocatable_ = {INT64_MAX, INT64_MAX, INT64_MAX};
  std::uint64_t image_version_ = 0;
  PodCounters counters_;
  std::optional<ReplicaIndex> replica_index_;
  GroupIndex groups_;

  std::vector<PodState> pods_;
  std::vector<PodId> free_pods_;
  std::unordered_map<TextId, std::vector<PodId>> waiting_;  // by the name of the missing node
  // Nominations are looked up for each node that a pod fits on, so without a hash.
  std::vector<NominatedOnNode> nominated_{1};    // the first list stays empty
  std::vector<std::uint32_t> nominated_places_;  // in nominated_, by the node's name
  std::size_t nominated_count_ = 0;
  std::uint64_t nomination_version_ = 0;
  std::uint64_t preempted_room_version_ = 0;

  struct Ranking {
    std::vector<RankedPod> pods;  // empty if it is not known
    std::uint32_t changes = 0;    // since it was last read
  };
  // What is computed on first use. A copy begins without it, since it would share the matches.
  struct Caches {
    Caches() = default;
    Caches(const Caches& /*other*/) {}
    Caches& operator=(const Caches& other) {
      if (this != &other) {
        budgets.clear();
        ranked.clear();
        matches.clear();
      }
      return *this;
    }

    std::vector<std::optional<std::vector<std::uint32_t>>> budgets;  // by PodState::labels
    std::vector<Ranking> ranked;                                     // by NodeId
    std::vector<std::pair<std::vector<NodeSelectorTerm>, std::shared_ptr<std::vector<NodeMatch>>>>
        matches;
  } caches_;

  std::vector<Checkpoint> checkpoints_;
  // The steps take the cluster as an argument, so that a copy can roll back on its own.
  std::vector<std::function<void(Cluster&)>> undo_;
  bool rolls_back_ = false;
};

// A checkpoint that is rolled back at the end of its scope, unless it is committed.
class Trial {
 public:
  explicit Trial(Cluster& cluster) : cluster_(&cluster) { cluster.checkpoint(); }
  Trial(const Trial&) = delete;
  Trial& operator=(const Trial&) = delete;
  // Rolling back allocates. If that fails, or the stack unwinds, discard the cluster.
  ~Trial() noexcept(false) {
    if (cluster_ != nullptr && std::uncaught_exceptions() == exceptions_) cluster_->rollback();
  }

  // Call it at most once.
  void commit() { std::exchange(cluster_, nullptr)->commit(); }

 private:
  Cluster* cluster_;
  int exceptions_ = std::uncaught_exceptions();
};

}  // namespace tightfit::schedule
