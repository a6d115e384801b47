// SPDX-License-Identifier: Apache-2.0
#include "hpa/input/sync_view.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "api/label_selector.hpp"
#include "base/names.hpp"
#include "base/text.hpp"
#include "hpa/controller_config.hpp"
#include "hpa/sync.hpp"

namespace tightfit::hpa {

namespace {

// Whether the value may belong to the metric. An answer with a selector belongs to a metric with
// the same selector.
bool may_answer(const CustomValue& value, const MetricSpec& spec,
                const std::unordered_set<std::string>& known_pods,
                const std::unordered_set<std::string>& pods) {
  if (value.metric != spec.name) return false;
  if (value.selector &&
      !same_requirements(*value.selector, spec.selector.value_or(schedule::LabelSelector{}))) {
    return false;
  }
  if (spec.type == MetricSourceType::kPods) {
    // The controller uses all values that the API returns for the target's selector, even for pods
    // that have just been created or deleted.
    return value.kind == "Pod" &&
           (pods.count(value.name) != 0 || known_pods.count(value.name) == 0);
  }
  return value.name == spec.described_object.name &&
         names_kind(spec.described_object, value.api_version, value.kind);
}

// The values of the metric: those with its selector or, if there are none, those without a
// selector.
std::vector<const CustomValue*> custom_values(const MetricSpec& spec,
                                              const MetricsOfNamespace& metrics,
                                              const std::unordered_set<std::string>& pods) {
  std::vector<const CustomValue*> values;
  std::copy_if(
      metrics.custom.begin(), metrics.custom.end(), std::back_inserter(values),
      [&](const CustomValue* value) { return may_answer(*value, spec, metrics.pods, pods); });
  const auto named = [](const CustomValue* value) { return value->selector.has_value(); };
  if (std::any_of(values.begin(), values.end(), named)) std::erase_if(values, std::not_fn(named));
  return values;
}

// Records that two answers without a selector have different values for one object.
void compare(const CustomValue& first, const CustomValue& later, FoundAnswer& found) {
  const bool same = first.at == later.at && first.value == later.value;
  if (first.answer != later.answer && !later.selector && !same) {
    found.rivals = {first.answer, later.answer};
  }
}

// Keeps only the newest sample of each pod. Of equally old ones the last one counts.
template <typename Sample>
void keep_newest(std::vector<Sample>& samples) {
  std::unordered_map<std::string, Millis> newest;
  for (const Sample& sample : samples) {
    Millis& at = newest.try_emplace(sample.pod, sample.at).first->second;
    at = std::max(at, sample.at);
  }
  std::erase_if(samples, [&](const Sample& sample) { return sample.at < newest.at(sample.pod); });
}

FoundAnswer pods_answer(const std::vector<const CustomValue*>& values) {
  FoundAnswer found;
  std::unordered_map<std::string_view, const CustomValue*> seen;
  for (const CustomValue* value : values) {
    compare(*seen.try_emplace(value->name, value).first->second, *value, found);
    found.answer.pods.push_back({value->name, value->at, value->window, value->value});
  }
  keep_newest(found.answer.pods);
  return found;
}

FoundAnswer object_answer(const std::vector<const CustomValue*>& values) {
  FoundAnswer found;
  std::optional<ValueSample>& newest = found.answer.object;
  for (const CustomValue* value : values) {
    compare(*values.front(), *value, found);
    if (!newest || value->at >= newest->at) newest = ValueSample{value->at, value->value};
  }
  return found;
}

struct LabelsBefore {
  bool operator()(const schedule::Labels& a, const schedule::Labels& b) const {
    return std::lexicographical_compare(
        a.begin(), a.end(), b.begin(), b.end(), [](const auto& one, const auto& other) {
          return std::tie(one.key, one.value) < std::tie(other.key, other.value);
        });
  }
};

// Values with the same labels are one series. The answer with its newest value counts; of equally
// old ones the last one.
FoundAnswer external_answer(const MetricSpec& spec, const std::string& namespace_name,
                            const std::vector<ExternalValue>& external) {
  using Entry = std::tuple<schedule::Labels, Millis, std::int64_t>;
  std::map<std::size_t, std::vector<Entry>> answers;
  std::map<schedule::Labels, std::pair<Millis, std::size_t>, LabelsBefore> newest;  // time, answer
  for (const ExternalValue& value : external) {
    const bool selected =
        value.labels.empty() || !spec.selector || selects(*spec.selector, value.labels);
    const bool near = value.namespace_name.empty() || value.namespace_name == namespace_name;
    if (value.metric != spec.name || !selected || !near) continue;
    answers[value.answer].emplace_back(value.labels, value.sample.at, value.sample.value);
    const std::pair candidate{value.sample.at, value.answer};
    auto& best = newest.try_emplace(value.labels, candidate).first->second;
    best = std::max(best, candidate);
  }
  FoundAnswer found;
  for (const auto& [answer, entries] : answers) {
    for (const auto& [labels, at, value] : entries) {
      if (newest.at(labels).second == answer) found.answer.external.push_back({at, value});
    }
    const auto& [first, first_entries] = *answers.begin();
    if (newest.count({}) != 0 && entries != first_entries) found.rivals = {first, answer};
  }
  return found;
}

}  // namespace

std::vector<ResourceSample> resource_answer(const MetricsOfNamespace& metrics,
                                            const std::unordered_set<std::string>& pods,
                                            const schedule::LabelSelector* selector) {
  std::vector<ResourceSample> answer;
  for (const ResourceMetrics* each : metrics.resource) {
    const bool selected =
        selector != nullptr && !each->labels.empty() && selects(*selector, each->labels);
    if (selected || pods.count(each->sample.pod) != 0) answer.push_back(each->sample);
  }
  keep_newest(answer);
  return answer;
}

FoundAnswer metric_answer(const MetricSpec& spec, const std::string& namespace_name,
                          const MetricsOfNamespace& metrics,
                          const std::vector<ExternalValue>& external,
                          const std::unordered_set<std::string>& pods) {
  FoundAnswer found;
  switch (spec.type) {
    case MetricSourceType::kPods:
      if (pods.empty()) break;
      found = pods_answer(custom_values(spec, metrics, pods));
      for (const PodValueSample& sample : found.answer.pods) {
        if (pods.count(sample.pod) == 0) found.unknown_pods.insert(sample.pod);
      }
      break;
    case MetricSourceType::kObject:
      found = object_answer(custom_values(spec, metrics, pods));
      break;
    case MetricSourceType::kExternal:
      found = external_answer(spec, namespace_name, external);
      break;
    case MetricSourceType::kResource:
    case MetricSourceType::kContainerResource:
    case MetricSourceType::kUnknown:
      return found;
  }
  MetricAnswer& answer = found.answer;
  if (answer.pods.empty() && !answer.object && answer.external.empty()) {
    answer.api_error = spec.type == MetricSourceType::kPods && pods.empty()
                           ? kNoPods
                           : "no value of it is among the inputs";
  }
  return found;
}

namespace {

AutoscaledPod autoscaled(const SnapshotPod& pod) {
  AutoscaledPod result{.name = pod.name,
                       .phase = pod.pod.status.phase,
                       .deleting = pod.terminating,
                       .ready = pod.pod.status.ready,
                       .ready_since = pod.pod.status.ready_since.value_or(kZeroTime)};
  if (pod.start_time != 0) result.start = pod.start_time * 1000;
  result.spec.containers = pod.pod.containers;
  result.spec.init_containers = pod.pod.init_containers;
  result.spec.overhead = pod.pod.overhead;
  result.spec.requests = pod.pod.requests;
  result.spec.limits = pod.pod.limits;
  result.spec.status.extra = pod.pod.status.extra;
  return result;
}

std::int32_t count_of(const std::vector<AutoscaledPod>& pods) {
  constexpr std::size_t kMax = std::numeric_limits<std::int32_t>::max();
  return static_cast<std::int32_t>(std::min(pods.size(), kMax));
}

// Takes the selector of a workload, or the reason why it cannot be used.
void take_selector(const Workload& target, SyncView& view) {
  if (!target.selector) {
    view.selector = SelectorState::kMissing;
  } else if (std::string flaw = selector_problem(*target.selector); !flaw.empty()) {
    view.selector = SelectorState::kInvalid;
    view.selector_detail = std::move(flaw);
  }
}

}  // namespace

AutoscaledPod template_of(const Workload& workload) {
  if (workload.pod == nullptr) return {};
  AutoscaledPod pod = autoscaled(*workload.pod);
  pod.phase = PodPhase::kRunning;
  return pod;
}

SyncInput SyncView::input(const AutoscalerObject& autoscaler) const {
  return {.spec = &autoscaler.loaded.spec,
          .generation = autoscaler.loaded.object.generation,
          .scale = scale,
          .selector = selector,
          .selector_detail = selector_detail,
          .pods = pods,
          .resource_samples = resource_samples,
          .resource_error = resource_error,
          .answers = answers,
          .basis = basis};
}

ClusterViews::ClusterViews(const Cluster& cluster, const ViewOptions& options)
    : cluster_(cluster),
      options_(options),
      rivals_(cluster.autoscalers.size() + cluster.others.size()) {
  for (const SnapshotPod& pod : cluster.objects.pods) {
    if (pod.state == PodState::kTemplate) {
      templates_[pod.namespace_name].push_back(&pod);
      continue;
    }
    pods_[pod.namespace_name].push_back(&pod);
    metrics_[pod.namespace_name].pods.insert(pod.name);
  }
  for (const SnapshotNode& node : cluster.objects.nodes) {
    nodes_.emplace(node.name, to_resource_list(node.allocatable));
  }
  for (const Workload& each : cluster.objects.workloads) {
    workloads_.emplace(std::array{each.namespace_name, each.name}, &each);
  }
  for (const ResourceMetrics& each : cluster.resource_metrics) {
    metrics_[each.namespace_name].resource.push_back(&each);
  }
  for (const CustomValue& each : cluster.custom_values) {
    metrics_[each.namespace_name].custom.push_back(&each);
  }
  find_rivals();
}

const AutoscalerObject& ClusterViews::known(std::size_t index) const {
  const std::size_t asked = cluster_.autoscalers.size();
  return index < asked ? cluster_.autoscalers[index] : cluster_.others[index - asked];
}

void ClusterViews::find_rivals() {
  std::map<std::array<std::string, 4>, std::size_t> targets;
  std::unordered_map<const SnapshotPod*, std::size_t> owners;
  for (std::size_t i = 0; i < rivals_.size(); ++i) {
    const AutoscalerObject& autoscaler = known(i);
    // The controller never learns the selectors of these.
    if (autoscaler.keda && autoscaler.keda->paused) continue;
    if (!unscalable_reason(autoscaler.loaded.spec.scale_target).empty()) continue;
    const ObjectReference& reference = autoscaler.loaded.spec.scale_target;
    set_rivals(targets
                   .emplace(std::array{autoscaler.namespace_name,
                                       std::string(api_group(reference.api_version)),
                                       reference.kind, reference.name},
                            i)
                   .first->second,
               i);
    const Workload* target = find_target(autoscaler);
    if (target == nullptr) continue;
    for (const SnapshotPod* pod : select(autoscaler, target)) {
      set_rivals(owners.emplace(pod, i).first->second, i);
    }
  }
}

// The controller learns the selector of an autoscaler in a sync that reads its metrics. This does
// not happen at 0 replicas.
void ClusterViews::set_rivals(std::size_t one, std::size_t other) {
  if (one == other) return;
  const auto is_idle = [&](std::size_t index) {
    const Workload* target = find_target(known(index));
    return target != nullptr && target->replicas == 0 && !known(index).scaled_to_zero;
  };
  const auto set = [&](std::size_t index, std::size_t rival) {
    const bool certain = !is_idle(rival);
    Rival& before = rivals_[index];
    if (before.name.empty() || (certain && !before.certain)) {
      before = {known(rival).name, certain};
    }
  };
  set(one, other);
  set(other, one);
}

const Workload* ClusterViews::find_target(const AutoscalerObject& autoscaler) const {
  const ObjectReference& target = autoscaler.loaded.spec.scale_target;
  const auto [first, last] =
      workloads_.equal_range(std::array{autoscaler.namespace_name, target.name});
  const auto found = std::find_if(first, last, [&](const auto& entry) {
    return names_kind(target, entry.second->api_version, entry.second->kind) ||
           names_kind(target, entry.second->api_version, lower_case(entry.second->kind));
  });
  return found == last ? nullptr : found->second;
}

std::vector<std::string> ClusterViews::overlapping(const Workload& target) const {
  const auto found = templates_.find(target.namespace_name);
  if (found == templates_.end()) return {};
  return overlapping_workloads(
      target, found->second, [&](std::string_view kind, std::string_view name) {
        const auto [first, last] =
            workloads_.equal_range({target.namespace_name, std::string(name)});
        const auto named =
            std::find_if(first, last, [&](const auto& each) { return each.second->kind == kind; });
        return named == last ? nullptr : named->second;
      });
}

bool ClusterViews::lists_kind(const ObjectReference& target) const {
  const auto& workloads = cluster_.objects.workloads;
  return cluster_.complete ||
         std::any_of(workloads.begin(), workloads.end(), [&](const Workload& each) {
           return names_kind(target, each.api_version, each.kind);
         });
}

std::vector<const SnapshotPod*> ClusterViews::select(const AutoscalerObject& autoscaler,
                                                     const Workload* target) const {
  const auto found = pods_.find(autoscaler.namespace_name);
  if (found == pods_.end()) return {};
  if (target == nullptr) return found->second;
  std::vector<const SnapshotPod*> pods;
  if (!target->selector || !selector_problem(*target->selector).empty()) return pods;
  std::copy_if(found->second.begin(), found->second.end(), std::back_inserter(pods),
               [&](const SnapshotPod* pod) { return selects(*target->selector, pod->labels); });
  return pods;
}

void ClusterViews::take_pods(const std::vector<const SnapshotPod*>& selected,
                             SyncView& view) const {
  for (const SnapshotPod* pod : selected) {
    view.pods.push_back(autoscaled(*pod));
    const auto node = nodes_.find(pod->node_name);
    if (node != nodes_.end()) view.pods.back().node_allocatable = node->second;
  }
}

void ClusterViews::take_scale(const AutoscalerObject& autoscaler, const Workload* target,
                              SyncView& view) const {
  if (options_.replicas) {
    view.scale = {*options_.replicas, *options_.replicas};
    return;
  }
  const auto status_replicas = target == nullptr ? std::nullopt : target->status_replicas;
  std::optional<std::int32_t> replicas = target == nullptr ? std::nullopt : target->replicas;
  // A controller that has never read the scale leaves a 0 in the status.
  if (!replicas && !autoscaler.failed_get_scale) replicas = autoscaler.current_replicas;
  if (!replicas) replicas = status_replicas;
  if (!replicas) {
    const bool fresh = target != nullptr && view.pods.empty();
    replicas = fresh ? 1 : count_of(view.pods);
    view.replicas_known = false;
    view.notes.push_back("neither the target nor status.currentReplicas has a replica count: " +
                         std::to_string(*replicas) +
                         (fresh ? ", the API server's default" : " for as many pods"));
  }
  view.scale = {*replicas, status_replicas.value_or(*replicas)};
}

namespace {

// A note about pods that are missing from the input. The controller would know them.
std::string unknown_pods_note(const MetricSpec& spec, const std::set<std::string>& pods) {
  const bool one = pods.size() == 1;
  const std::string& first = *pods.begin();
  return spec.name + " has " +
         (one ? "a value of " + first + ", a pod that is not among the inputs: it counts"
              : "values of " + std::to_string(pods.size()) +
                    " pods that are not among the inputs, such as " + first + ": they count") +
         " as the target's";
}

}  // namespace

void ClusterViews::take_metrics(const AutoscalerObject& autoscaler, const Workload* target,
                                SyncView& view) const {
  static const MetricsOfNamespace kNone;
  const auto of_namespace = metrics_.find(autoscaler.namespace_name);
  const MetricsOfNamespace& metrics = of_namespace == metrics_.end() ? kNone : of_namespace->second;
  std::unordered_set<std::string> names;
  for (const AutoscaledPod& pod : view.pods) names.insert(pod.name);
  const bool labelled = target != nullptr && target->selector;
  view.resource_samples = resource_answer(metrics, names, labelled ? &*target->selector : nullptr);
  if (metrics.resource.empty()) {
    view.resource_error = "no PodMetrics of the namespace are among the inputs";
  } else if (names.empty()) {
    view.resource_error = kNoPods;
  }
  std::set<std::string> unknown_users;
  for (const ResourceSample& sample : view.resource_samples) {
    if (names.count(sample.pod) == 0) unknown_users.insert(sample.pod);
  }
  for (const MetricSpec& spec : autoscaler.loaded.spec.metrics) {
    FoundAnswer found =
        metric_answer(spec, autoscaler.namespace_name, metrics, cluster_.external_values, names);
    view.answers.push_back(std::move(found.answer));
    const bool resource = spec.type == MetricSourceType::kResource ||
                          spec.type == MetricSourceType::kContainerResource;
    const std::set<std::string>& unknown = resource ? unknown_users : found.unknown_pods;
    if (!unknown.empty() && !names.empty()) {
      view.notes.push_back(unknown_pods_note(spec, unknown));
    }
    if (!found.rivals) continue;
    const auto& [first, later] = *found.rivals;
    view.problems.push_back(cluster_.answers[later] + ": has other values of " + spec.name +
                            " than " + cluster_.answers[first] +
                            ", and no labels or selector tell which of them " +
                            full_name(autoscaler) + " means");
  }
}

SyncView ClusterViews::view(std::size_t index) const {
  const AutoscalerObject& autoscaler = cluster_.autoscalers[index];
  const Workload* target = find_target(autoscaler);
  SyncView view;
  view.basis =
      options_.basis.value_or(autoscaler.loaded.basis.value_or(UtilizationBasis::kRequest));
  const ObjectReference& reference = autoscaler.loaded.spec.scale_target;
  view.unscalable = unscalable_reason(reference);
  if (view.unscalable.empty() && target == nullptr && autoscaler.failed_get_scale &&
      !lists_kind(reference)) {
    view.unscalable =
        "the autoscaler's status says so; check the target's apiVersion, kind and name";
  }
  if (!view.unscalable.empty()) {
    view.unscalable = "the controller cannot scale " + reference_text(reference) +
                      " (FailedGetScale): " + view.unscalable;
    view.problems.push_back(full_name(autoscaler) + ": spec.scaleTargetRef: " + view.unscalable);
  } else if (target != nullptr) {
    take_selector(*target, view);
    if (const auto& source = target->workload_ref; source && !target->selector) {
      view.problems.push_back(full_name(autoscaler) + ": the selector of its target is in " +
                              source->kind + ' ' + source->name +
                              " (spec.workloadRef), which is not among the inputs");
    }
    if (autoscaler.failed_get_scale)
      view.notes.emplace_back("its status says FailedGetScale: nothing is scaled while that lasts");
  } else if (lists_kind(reference)) {
    view.problems.push_back(full_name(autoscaler) + ": its target " + reference_text(reference) +
                            " (spec.scaleTargetRef) is not found, so the controller cannot scale "
                            "it");
  } else {
    view.notes.push_back(reference_text(reference) +
                         " is not among the inputs: all pods of the namespace count as its pods");
  }
  if (autoscaler.lacks_trigger) {
    view.notes.push_back("a trigger that is left out may ask for more replicas");
  }
  const Rival& rival = rivals_[index];
  if (view.selector == SelectorState::kUsable && !rival.name.empty() && rival.certain) {
    view.selector = SelectorState::kAmbiguous;
    view.selector_detail = rival.name;
  } else if (!rival.name.empty()) {
    view.notes.push_back("the autoscaler " + rival.name +
                         " selects the same pods; its target has 0 replicas: if it had some since "
                         "the controller started, the controller scales for neither");
  }
  const std::vector<const SnapshotPod*> selected = select(autoscaler, target);
  take_pods(selected, view);
  if (target != nullptr) view.foreign = foreign_pods(*target, selected);
  take_scale(autoscaler, target, view);
  take_metrics(autoscaler, target, view);
  return view;
}

}  // namespace tightfit::hpa
