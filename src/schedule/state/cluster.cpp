// SPDX-License-Identifier: Apache-2.0
#include "schedule/state/cluster.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "api/workload_kind.hpp"
#include "schedule/state/node_state.hpp"

namespace tightfit::schedule {

Cluster::Cluster(const Surroundings& surroundings)
    : objects_(surroundings, facts_.texts()),
      volumes_(surroundings.storage),
      devices_(surroundings.devices) {}

Cluster::Cluster(const Cluster&) = default;
Cluster::Cluster(Cluster&&) = default;
Cluster::~Cluster() = default;

void Cluster::checkpoint() { checkpoints_.push_back({undo_.size(), volumes_.reservation_count()}); }

void Cluster::rollback() {
  const Checkpoint last = checkpoints_.back();
  checkpoints_.pop_back();
  rolls_back_ = true;
  for (; undo_.size() > last.undo_steps; undo_.pop_back()) undo_.back()(*this);
  rolls_back_ = false;
  volumes_.release_after(last.reservations);
}

void Cluster::commit() {
  checkpoints_.pop_back();
  if (checkpoints_.empty()) undo_.clear();
}

template <typename Map>
void Cluster::record_entry(Map Cluster::*map, TextId key) {
  if (!is_recording()) return;
  const auto found = (this->*map).find(key);
  if (found == (this->*map).end()) {
    undo_.emplace_back([map, key](Cluster& cluster) { (cluster.*map).erase(key); });
  } else {
    undo_.emplace_back(
        [map, key, value = found->second](Cluster& cluster) { (cluster.*map)[key] = value; });
  }
}

void Cluster::record_pod(PodId pod) {
  if (!is_recording()) return;
  undo_.emplace_back([pod, state = pods_[pod]](Cluster& cluster) { cluster.pods_[pod] = state; });
}

void Cluster::record_node(TextId name, const std::vector<NodeImage>& images) {
  if (!is_recording()) return;
  const auto known = node_ids_.find(name);
  auto id = free_nodes_.empty() ? static_cast<NodeId>(nodes_.size()) : free_nodes_.back();
  if (known != node_ids_.end()) id = known->second;
  undo_.emplace_back([id, count = nodes_.size(), order = order_, unused = free_nodes_,
                      labels = label_version_](Cluster& cluster) {
    cluster.resize_nodes(count);
    cluster.order_ = order;
    cluster.free_nodes_ = unused;
    ++cluster.image_version_;
    cluster.change_node(id, labels);
  });
  record_entry(&Cluster::node_ids_, name);
  for (const NodeImage& image : images) {
    for (const std::string& text : image.names) {
      record_entry(&Cluster::images_, facts_.texts().insert(text));
    }
  }
  if (id == nodes_.size()) return;
  for (const TextId image : nodes_[id].images) record_entry(&Cluster::images_, image);
  undo_.emplace_back(
      [id, state = nodes_[id], amounts = resources_[id], scalars = scalars_[id]](Cluster& cluster) {
        cluster.nodes_[id] = state;
        cluster.resources_[id] = amounts;
        cluster.scalars_[id] = scalars;
        cluster.measure_room(id);
      });
}

void Cluster::resize_nodes(std::size_t count) {
  nodes_.resize(count);
  resources_.resize(count);
  rooms_.resize(count);
  preempted_rooms_.resize(count);
  scalars_.resize(count);
}

NodeId Cluster::set_node(const Node& node) {
  Texts& texts = facts_.texts();
  const TextId name = texts.insert(node.name);
  record_node(name, node.images);
  const auto known = node_ids_.find(name);
  const bool is_new = known == node_ids_.end();
  NodeId id = is_new ? kNoNode : known->second;
  if (is_new && free_nodes_.empty()) {
    id = static_cast<NodeId>(nodes_.size());
    resize_nodes(nodes_.size() + 1);
  } else if (is_new) {
    id = free_nodes_.back();
    free_nodes_.pop_back();
  }

  NodeState& state = nodes_[id];
  const Zone old_zone = is_new ? Zone{} : zone_of(state.labels, texts);
  LabelSet labels = make_label_set(node.labels, texts);
  const bool keeps_labels = !is_new && state.labels == labels;
  const bool looks_same = keeps_labels && state.taints == node.taints &&
                          state.unschedulable == node.unschedulable &&
                          state.declared_features == node.declared_features;
  state.exists = true;
  state.name = name;
  state.labels = std::move(labels);
  state.taints = node.taints;
  state.unschedulable = node.unschedulable;
  resources_[id].allowed_pods = node.allowed_pods;
  resources_[id].allocatable = {};
  for (ScalarResource& scalar : scalars_[id]) scalar.allocatable = 0;
  for (const Amount& amount : facts_.amounts_of(node.allocatable)) {
    if (amount.resource < kCommonResources) {
      resources_[id].allocatable[amount.resource] = amount.amount;
    } else {
      scalar(id, amount.resource).allocatable = amount.amount;
    }
  }
  for (std::size_t i = 0; i < kCommonResources; ++i) {
    least_allocatable_[i] = std::min(least_allocatable_[i], resources_[id].allocatable[i]);
  }
  measure_room(id);
  state.declared_features = node.declared_features;
  set_images(state, node.images);
  set_devices(state, node);
  if (looks_same) {
    changes_.add(id);
    return id;
  }

  change_node(id, keeps_labels ? label_version_ : node_version() + 1);
  const Zone zone = zone_of(state.labels, texts);
  if (!is_new) {
    order_.move(id, old_zone, zone);
    return id;
  }
  order_.add(id, zone);
  node_ids_[name] = id;
  if (const auto waiting = waiting_.find(name); waiting != waiting_.end()) {
    for (const PodId pod : waiting->second) put_on_node(pod, id);
    record_entry(&Cluster::waiting_, name);
    waiting_.erase(waiting);
  }
  return id;
}

void Cluster::remove_node(NodeId node) {
  NodeState& state = nodes_[node];
  record_entry(&Cluster::waiting_, state.name);
  while (!state.pods.empty()) {
    waiting_[state.name].push_back(state.pods.back());
    take_off_node(state.pods.back());
  }
  record_node(state.name, {});
  remove_images(state);
  order_.remove(node, zone_of(state.labels, facts_.texts()));
  node_ids_.erase(state.name);
  state = NodeState{};
  resources_[node] = NodeResources{};
  measure_room(node);
  scalars_[node].clear();
  free_nodes_.push_back(node);
  change_node(node, node_version() + 1);
}

ScalarResource& Cluster::scalar(NodeId node, ResourceId resource) {
  std::vector<ScalarResource>& scalars = scalars_[node];
  const std::size_t place = resource - kCommonResources;
  if (place >= scalars.size()) scalars.resize(place + 1);
  return scalars[place];
}

const ScalarResource& Cluster::scalar(NodeId node, ResourceId resource) const {
  static const ScalarResource kNone;
  const std::size_t place = resource - kCommonResources;
  return place < scalars_[node].size() ? scalars_[node][place] : kNone;
}

void Cluster::count_load(NodeId node, const PodLoad& load, int sign) {
  NodeResources& resources = resources_[node];
  for (const Amount& amount : load.requested) {
    Int128& requested = amount.resource < kCommonResources
                            ? resources.requested[amount.resource]
                            : scalar(node, amount.resource).requested;
    requested += Int128{amount.amount} * sign;
  }
  resources.non_zero_milli_cpu += Int128{load.non_zero_milli_cpu} * sign;
  resources.non_zero_memory += Int128{load.non_zero_memory} * sign;
  resources.pod_count += sign;
  measure_room(node);
}

void Cluster::measure_room(NodeId node) {
  const NodeResources& resources = resources_[node];
  NodeRoom& room = rooms_[node];
  for (std::size_t i = 0; i < kCommonResources; ++i) {
    room.free[i] = saturated(resources.allocatable[i] - resources.requested[i]);
  }
  room.pods = saturated(Int128{resources.allowed_pods} - resources.pod_count);
  preempted_rooms_[node].version = 0;
}

void Cluster::change_node(NodeId node, std::uint64_t label_version) {
  changed_nodes_.add(node);
  label_version_ = label_version;
  for (const auto& [terms, matches] : caches_.matches) {
    matches->resize(nodes_.size());
    if (node < nodes_.size()) (*matches)[node] = NodeMatch::kUnknown;
  }
  counters_.change_node(nodes_, node);
  volume_use_.change_node(node);
}

PodCounters::CounterId Cluster::counter(const CountedPods& counted) {
  return counters_.counter(counted, facts_);
}

const ReplicaIndex& Cluster::replica_index() {
  if (replica_index_) return *replica_index_;
  ReplicaIndex made;
  for (const NodeState& node : nodes_) {
    for (const PodId pod : node.pods) made.count(pods_[pod], facts_, 1);
  }
  return replica_index_.emplace(std::move(made));
}

void Cluster::cordon(NodeId node) {
  NodeState& state = nodes_[node];
  const Taint taint{"node.kubernetes.io/unschedulable", "", TaintEffect::kNoSchedule};
  const bool tainted =
      std::find(state.taints.begin(), state.taints.end(), taint) != state.taints.end();
  if (state.unschedulable && tainted) return;
  if (is_recording()) {
    undo_.emplace_back([node, tainted, before = state.unschedulable](Cluster& cluster) {
      cluster.nodes_[node].unschedulable = before;
      if (!tainted) cluster.nodes_[node].taints.pop_back();
      cluster.change_node(node, cluster.label_version_);
    });
  }
  state.unschedulable = true;
  if (!tainted) state.taints.push_back(taint);
  change_node(node, label_version_);
}

std::optional<NodeId> Cluster::find_node(std::string_view name) const {
  const auto found = node_ids_.find(facts_.texts().find(name));
  if (found == node_ids_.end()) return std::nullopt;
  return found->second;
}

PodId Cluster::add_pod(const Pod& pod, std::string_view node_name) {
  // This comes first, since the name may point into something that grows below.
  const TextId name = facts_.texts().insert(node_name);
  const PodId id = make_pod(pod, name);
  if (const auto node = node_ids_.find(name); node != node_ids_.end()) {
    put_on_node(id, node->second);
  } else {
    record_entry(&Cluster::waiting_, name);
    waiting_[name].push_back(id);
  }
  if (pod.devices != 0 || pod.allocation != 0) take_devices(id, pod, /*returns=*/true);
  return id;
}

PodId Cluster::add_pod(const Pod& pod, NodeId node) {
  const PodId id = make_pod(pod, nodes_[node].name);
  put_on_node(id, node);
  if (pod.devices != 0 || pod.allocation != 0) take_devices(id, pod, /*returns=*/true);
  return id;
}

// The pod is not on the node yet.
PodId Cluster::make_pod(const Pod& pod, TextId node_name) {
  PodId id = static_cast<PodId>(pods_.size());
  if (free_pods_.empty()) {
    pods_.emplace_back();
    if (is_recording()) undo_.emplace_back([](Cluster& cluster) { cluster.pods_.pop_back(); });
  } else {
    id = free_pods_.back();
    free_pods_.pop_back();
    if (is_recording()) {
      undo_.emplace_back([id](Cluster& cluster) {
        cluster.pods_[id] = PodState{};
        cluster.free_pods_.push_back(id);
      });
    }
  }
  pods_[id] = state_of(pod, node_name);
  return id;
}

PodState Cluster::state_of(const Pod& pod, TextId node_name) {
  PodState state;
  state.labels = facts_.labels_of(pod);
  state.load = facts_.load_of(pod);
  state.terms = facts_.terms_of(pod);
  state.claims = facts_.claims_of(pod);
  state.required_keys = facts_.required_keys_of(pod);
  state.owner = facts_.owner_of(pod);
  state.membership = groups_.number_of(pod, facts_.texts());
  state.is_of_node = workload_kind_of(pod) == WorkloadKind::kOfNode;
  state.node_name = node_name;
  state.priority = pod.priority;
  state.start_time = pod.start_time;
  state.terminating = pod.terminating;
  state.preempted = pod.preempted;
  state.disrupted = objects_.is_disrupted(pod);
  return state;
}

void Cluster::remove_pod(PodId pod) {
  if (devices_.has_pod(pod)) free_devices(pod);
  if (pods_[pod].node != kNoNode) {
    take_off_node(pod);
  } else {
    record_entry(&Cluster::waiting_, pods_[pod].node_name);
    std::erase(waiting_[pods_[pod].node_name], pod);
  }
  record_pod(pod);
  pods_[pod] = PodState{};
  free_pods_.push_back(pod);
  if (is_recording()) undo_.emplace_back([](Cluster& cluster) { cluster.free_pods_.pop_back(); });
}

void Cluster::set_terminating(PodId pod) {
  const NodeId node = pods_[pod].node;
  take_off_node(pod);
  record_pod(pod);
  pods_[pod].terminating = true;
  put_on_node(pod, node);
}

void Cluster::list_pod(PodId pod, NodeId node) {
  PodState& state = pods_[pod];
  std::vector<PodId>& list = nodes_[node].pods;
  state.node = node;
  state.position = static_cast<std::uint32_t>(list.size());
  list.push_back(pod);
  if (state.claims == PodFacts::kNoClaims) return;
  volume_use_.count(node, volume_use_.keys(state.claims, facts_, volumes_), 1);
}

void Cluster::unlist_pod(PodId pod) {
  PodState& state = pods_[pod];
  const NodeId node = std::exchange(state.node, kNoNode);
  std::vector<PodId>& list = nodes_[node].pods;
  list[state.position] = list.back();
  pods_[list.back()].position = state.position;
  list.pop_back();
  if (state.claims == PodFacts::kNoClaims) return;
  volume_use_.count(node, volume_use_.keys(state.claims, facts_, volumes_), -1);
}

// REQUIRES: the pod is the last one of its node.
void Cluster::move_in_list(PodId pod, std::uint32_t position) {
  std::vector<PodId>& list = nodes_[pods_[pod].node].pods;
  std::swap(pods_[list[position]].position, pods_[pod].position);
  std::swap(list[position], list.back());
}

void Cluster::put_on_node(PodId pod, NodeId node) {
  list_pod(pod, node);
  const PodState& state = pods_[pod];
  count_load(node, facts_.load(state.load), 1);
  counters_.count(state, facts_, 1);
  if (replica_index_) replica_index_->count(state, facts_, 1);
  groups_.count(state, 1);
  rank(pod, 1);
  changes_.add(node);
  if (is_recording()) undo_.emplace_back([pod](Cluster& cluster) { cluster.take_off_node(pod); });
}

void Cluster::take_off_node(PodId pod) {
  const PodState& state = pods_[pod];
  if (is_recording()) {
    undo_.emplace_back([pod, node = state.node, position = state.position](Cluster& cluster) {
      cluster.put_on_node(pod, node);
      cluster.move_in_list(pod, position);
    });
  }
  count_load(state.node, facts_.load(state.load), -1);
  counters_.count(state, facts_, -1);
  if (replica_index_) replica_index_->count(state, facts_, -1);
  groups_.count(state, -1);
  rank(pod, -1);
  changes_.add(state.node);
  unlist_pod(pod);
}

void Cluster::hide_pod(PodId pod) {
  if (is_recording()) {
    const PodState& state = pods_[pod];
    undo_.emplace_back([pod, node = state.node, position = state.position](Cluster& cluster) {
      cluster.list_pod(pod, node);
      cluster.move_in_list(pod, position);
    });
  }
  unlist_pod(pod);
}

void Cluster::show_pod(PodId pod, NodeId node) {
  list_pod(pod, node);
  if (is_recording()) undo_.emplace_back([pod](Cluster& cluster) { cluster.unlist_pod(pod); });
}

std::shared_ptr<std::vector<NodeMatch>> Cluster::node_matches(
    const std::vector<NodeSelectorTerm>& terms) {
  constexpr std::size_t kMostTerms = 32;  // local volumes have terms of their own
  for (const auto& [known, matches] : caches_.matches) {
    if (known == terms) return matches;
  }
  if (caches_.matches.size() == kMostTerms) caches_.matches.clear();
  return caches_.matches
      .emplace_back(terms, std::make_shared<std::vector<NodeMatch>>(nodes_.size()))
      .second;
}

const std::vector<std::uint32_t>& Cluster::budgets_of(std::uint32_t labels) {
  if (labels >= caches_.budgets.size()) caches_.budgets.resize(facts_.labels_count());
  std::optional<std::vector<std::uint32_t>>& budgets = caches_.budgets[labels];
  if (!budgets) {
    const PodLabels& pod = facts_.labels(labels);
    budgets = objects_.budgets_of(pod.namespace_name, pod.labels, facts_.texts());
  }
  return *budgets;
}

const ImageState* Cluster::image(TextId name) const {
  const auto found = images_.find(name);
  return found != images_.end() ? &found->second : nullptr;
}

void Cluster::add_images(NodeState& state, const std::vector<NodeImage>& images) {
  for (const NodeImage& image : images) {
    for (const std::string& text : image.names) {
      const TextId name = facts_.texts().insert(text);
      images_.try_emplace(name, ImageState{image.size, 0, image_version_});
      state.images.push_back(name);
    }
  }
  std::sort(state.images.begin(), state.images.end());
  state.images.erase(std::unique(state.images.begin(), state.images.end()), state.images.end());
  for (const TextId name : state.images) ++images_[name].nodes;
}

void Cluster::remove_images(NodeState& state) {
  for (const TextId name : state.images) {
    const auto image = images_.find(name);
    if (--image->second.nodes == 0) images_.erase(image);
  }
  state.images.clear();
}

void Cluster::set_images(NodeState& state, const std::vector<NodeImage>& images) {
  const std::vector<TextId> before = state.images;
  ++image_version_;
  remove_images(state);
  add_images(state, images);
  std::vector<TextId> moved;
  std::set_symmetric_difference(before.begin(), before.end(), state.images.begin(),
                                state.images.end(), std::back_inserter(moved));
  for (const TextId name : moved) {
    if (const auto image = images_.find(name); image != images_.end()) {
      image->second.changed = image_version_;
    }
  }
}

Zone zone_of(const LabelSet& labels, Texts& texts) {
  const auto value = [&](std::string_view old_key, std::string_view key) {
    const TextId* found = find_label(labels, texts.insert(old_key));
    if (found == nullptr) found = find_label(labels, texts.insert(key));
    return found != nullptr ? *found : texts.insert("");
  };
  return {value("failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"),
          value("failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone")};
}

void NodeOrder::put_in(NodeId node, Zone zone) {
  const auto [place, is_new] = places_.try_emplace(zone, zones_.size());
  if (is_new) zones_.emplace_back();
  zones_[place->second].push_back(node);
}

void NodeOrder::take_out(NodeId node, Zone zone) {
  const auto place = places_.find(zone);
  std::vector<NodeId>& nodes = zones_[place->second];
  nodes.erase(std::find(nodes.begin(), nodes.end(), node));
  if (nodes.empty()) places_.erase(place);
}

void NodeOrder::add(NodeId node, Zone zone) {
  put_in(node, zone);
  list_is_old_ = true;
}

void NodeOrder::remove(NodeId node, Zone zone) {
  take_out(node, zone);
  list_is_old_ = true;
}

void NodeOrder::move(NodeId node, Zone from, Zone to) {
  if (from == to) return;
  take_out(node, from);
  put_in(node, to);
}

const std::vector<NodeId>& NodeOrder::list() {
  if (!list_is_old_) return list_;
  list_is_old_ = false;
  list_.clear();
  std::vector<const std::vector<NodeId>*> open;
  for (const auto& nodes : zones_) open.push_back(&nodes);
  for (std::size_t round = 0; !open.empty(); ++round) {
    std::erase_if(open, [round](const auto* nodes) { return nodes->size() <= round; });
    for (const auto* nodes : open) list_.push_back((*nodes)[round]);
  }
  node_places_.clear();
  for (std::size_t place = 0; place < list_.size(); ++place) {
    if (list_[place] >= node_places_.size()) node_places_.resize(list_[place] + 1, 0);
    node_places_[list_[place]] = static_cast<std::uint32_t>(place);
  }
  return list_;
}

const std::vector<std::uint32_t>& NodeOrder::places() {
  list();
  return node_places_;
}

}  // namespace tightfit::schedule
