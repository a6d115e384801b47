// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "hpa/controller_config.hpp"
#include "hpa/input/cluster_reader.hpp"
#include "hpa/input/diagnosis.hpp"
#include "hpa/input/scale_target.hpp"
#include "hpa/sync.hpp"

namespace tightfit::hpa {

// The values of the resource and custom metrics APIs for one namespace.
struct MetricsOfNamespace {
  std::vector<const ResourceMetrics*> resource{};
  std::vector<const CustomValue*> custom{};
  std::unordered_set<std::string> pods{};  // all pods of the namespace in the input
};

// The newest sample of the resource metrics API for each pod with one of these names, and for other
// pods whose labels match `selector` (may be null), as the API would return them.
std::vector<ResourceSample> resource_answer(const MetricsOfNamespace& metrics,
                                            const std::unordered_set<std::string>& pods,
                                            const schedule::LabelSelector* selector);

// The error if the input does not have the pods of the target.
inline constexpr const char* kNoPods = "no pods of the target are among the inputs";

struct FoundAnswer {
  MetricAnswer answer{};
  // Two of Cluster::answers that differ, if it is not clear which one belongs to the metric.
  std::optional<std::pair<std::size_t, std::size_t>> rivals{};
  // Pods that have a value but are not in the input.
  std::set<std::string> unknown_pods{};
};

// The answer of the custom or external metrics API for one metric of a spec, or an API error if the
// input has no value with that name. An external value without labels is matched only by name, and
// a custom one without a selector by name and object: the query that returned it had the selector.
FoundAnswer metric_answer(const MetricSpec& spec, const std::string& namespace_name,
                          const MetricsOfNamespace& metrics,
                          const std::vector<ExternalValue>& external,
                          const std::unordered_set<std::string>& pods);

// A pod from the workload's template; without containers if the template is not known.
AutoscaledPod template_of(const Workload& workload);

// Values that override those of the cluster.
struct ViewOptions {
  std::optional<std::int32_t> replicas{};   // of the target
  std::optional<UtilizationBasis> basis{};  // default: the autoscaler's annotation, or Request
};

// Everything that one autoscaler reads of a cluster. input() turns it into the input of a sync.
struct SyncView {
  ScaleCounts scale{};
  SelectorState selector = SelectorState::kUsable;
  std::string selector_detail{};
  std::vector<AutoscaledPod> pods{};
  std::vector<ResourceSample> resource_samples{};
  std::optional<std::string> resource_error{};
  std::vector<MetricAnswer> answers{};
  UtilizationBasis basis = UtilizationBasis::kRequest;
  bool replicas_known = true;         // false: `scale` is only the number of pods
  std::vector<ForeignPod> foreign{};  // among `pods`
  std::string unscalable{};           // why the controller cannot read the scale; "": it may
  // Assumptions that had to be made, one line each.
  std::vector<std::string> notes{};
  // Problems that no assumption can solve: ambiguous answers, each as "file: why".
  std::vector<std::string> problems{};

  // Valid as long as this and `autoscaler` exist.
  SyncInput input(const AutoscalerObject& autoscaler) const;
};

// Views of a cluster, which must outlive this and not change. The target's scale and selector come
// from the workload in scaleTargetRef. If it is missing, all pods of the namespace count as the
// target's. If several autoscalers select the same pod, the selector of each is ambiguous.
class ClusterViews {
 public:
  ClusterViews(const Cluster& cluster, const ViewOptions& options);

  // The view of the autoscaler with that index.
  SyncView view(std::size_t index) const;

  // Null if it is not in the input.
  const Workload* find_target(const AutoscalerObject& autoscaler) const;
  // Whether the input has all workloads of the target's kind, so that a target that is not among
  // them does not exist.
  bool lists_kind(const ObjectReference& target) const;

  // The other workloads whose pods the target's selector matches, by their templates.
  std::vector<std::string> overlapping(const Workload& target) const;

  // Another autoscaler that has the same target or selects one of the same pods. Then the
  // controller scales for neither of them.
  struct Rival {
    std::string name{};  // empty: there is none
    // False: its target has 0 replicas. It counts only if the target had some since the controller
    // started.
    bool certain = true;
  };
  const Rival& rival(std::size_t index) const { return rivals_[index]; }

 private:
  std::vector<const SnapshotPod*> select(const AutoscalerObject& autoscaler,
                                         const Workload* target) const;
  // By the index in the cluster's autoscalers, followed by the others.
  const AutoscalerObject& known(std::size_t index) const;
  void find_rivals();
  void set_rivals(std::size_t one, std::size_t other);
  void take_pods(const std::vector<const SnapshotPod*>& selected, SyncView& view) const;
  void take_scale(const AutoscalerObject& autoscaler, const Workload* target, SyncView& view) const;
  void take_metrics(const AutoscalerObject& autoscaler, const Workload* target,
                    SyncView& view) const;

  const Cluster& cluster_;
  ViewOptions options_;
  std::unordered_map<std::string, std::vector<const SnapshotPod*>> pods_;       // by namespace
  std::unordered_map<std::string, std::vector<const SnapshotPod*>> templates_;  // the same
  std::unordered_map<std::string, ResourceList> nodes_;                         // allocatable
  std::multimap<std::array<std::string, 2>, const Workload*> workloads_;        // namespace, name
  std::unordered_map<std::string, MetricsOfNamespace> metrics_;
  std::vector<Rival> rivals_;  // by autoscaler, with the others
};

struct ExplainOptions {
  ViewOptions view{};
  // A controller that has just started uses the current size as its first recommendation, so it
  // scales down only after its window.
  bool just_started = false;
  // Otherwise it remembers what the autoscalers' status tells, unless the question is what would be
  // with other settings.
  bool what_if = false;
  unsigned threads = 0;  // 0: one for each processor
};

struct KedaExplanation {
  std::string scaled_object{};
  std::optional<bool> active{};  // empty: not known
  bool decides = false;          // the size is the operator's, and `message` is the reason
  std::string message{};
};

struct Explanation {
  std::string autoscaler{};  // namespace/name
  Decision decision{};
  std::vector<Condition> conditions{};  // of the status, after the sync
  // Utilization targets on another basis than Request, expressed as the controller's percentages,
  // one line each.
  std::vector<std::string> equivalents{};
  std::vector<std::string> notes{};     // assumptions, one line each
  std::vector<std::string> problems{};  // as in SyncView: if there are any, ignore the decision
  std::optional<KedaExplanation> keda{};
  std::vector<ForeignPod> foreign{};
  // Their share of the usage, from 0 to 1, by the resources that metrics name.
  std::map<std::string, double> foreign_usage{};
  std::optional<StatusFailure> failure{};  // as in the autoscaler's status
  Diagnosis diagnosis{};
  bool is_from_status = false;  // The metrics are those of status.currentMetrics.
};

// Runs a sync of each autoscaler at `now`. The scale is assumed to be written successfully.
std::vector<Explanation> explain_cluster(const Cluster& cluster, const ControllerConfig& config,
                                         const ExplainOptions& options, Millis now);

// The status that the controller reads: whether the autoscaler itself scaled to zero.
AutoscalerStatus status_before(const AutoscalerObject& autoscaler, Millis now);

// If the status of every autoscaler says that it fails, the time since which all do. Such an input
// has an answer without metrics.
std::optional<Millis> failing_since(const Cluster& cluster);

// The latest time of a sample; empty if there is none.
std::optional<Millis> latest_sample(const Cluster& cluster);

}  // namespace tightfit::hpa
