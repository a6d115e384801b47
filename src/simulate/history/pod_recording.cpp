// SPDX-License-Identifier: Apache-2.0
// Finds the jobs in what kubectl's watch of pods has written. A pod appears once for each change,
// and again whenever the watch was started anew.
#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <map>
#include <set>
#include <unordered_map>
#include <utility>

#include "api/pod_request.hpp"
#include "base/text.hpp"
#include "base/time.hpp"
#include "cluster/predicates.hpp"
#include "document/document.hpp"
#include "kube/schema/object_document.hpp"
#include "kube/source/object_reader.hpp"
#include "kube/source/repeated_keys.hpp"
#include "kube/source/tape_format.hpp"
#include "simulate/history/appended_objects.hpp"
#include "simulate/history/job_history.hpp"
#include "simulate/history/pod_times.hpp"

namespace tightfit {
namespace {

constexpr DocumentLimits kRecordedLimits{.text_bytes = AppendedObjects::kMostObjectBytes,
                                         .values = 4'000'000};
constexpr std::uint32_t kNoJob = ~std::uint32_t{0};

struct RecordedPod {
  std::int64_t created = 0;
  std::int64_t started = 0;
  std::int64_t ended = 0;
  std::uint32_t kind = kNoJob;  // kNoJob: it does not end by itself
  bool was_gated = false;
  std::size_t watch = 0;    // the run of kubectl that showed it last
  std::size_t version = 0;  // a hash of its last resourceVersion
};

// Makes one template of the pods that are scheduled alike. Refers to its argument.
class JobKinds {
 public:
  JobKinds(std::deque<SnapshotPod>& kinds, const Snapshot& snapshot) : kinds_(kinds) {
    for (const SnapshotPod& pod : snapshot.pods) note_selectors(pod);
    for (const auto& budget : snapshot.surroundings.disruption_budgets) note(budget.selector);
    for (const auto& service : snapshot.surroundings.services) {
      if (service.selector) note(schedule::LabelSelector{*service.selector, {}});
    }
  }

  std::uint32_t add(SnapshotPod pod, Semantics semantics) {
    make_template(pod, semantics);
    drop_own_labels(pod);
    std::string key = fmt::format(
        "{} {} {} {} {} {} {} {}", pod.namespace_name, pod.workload_kind, pod.scheduler_name,
        pod.priority, pod.filter_request.milli_cpu, pod.filter_request.memory,
        pod.empty_dirs.size() > pod.memory_dirs.size(), pod.host_paths.empty());
    for (const schedule::Labels* labels : {&pod.labels, &pod.annotations, &pod.node_selector}) {
      for (const schedule::Label& label : *labels) {
        key += fmt::format(" {}={}", label.key, label.value);
      }
    }
    std::vector<std::uint32_t>& alike = by_key_[key];
    for (const std::uint32_t kind : alike) {
      if (static_cast<const schedule::PodRequirements&>(kinds_[kind]) == pod) return kind;
    }
    kinds_.push_back(std::move(pod));
    return alike.emplace_back(static_cast<std::uint32_t>(kinds_.size() - 1));
  }

 private:
  // The volumes and device claims of a pod that has ended are gone with it.
  static void make_template(SnapshotPod& pod, Semantics semantics) {
    pod.pod.status = {};
    set_requests(pod.pod, semantics, pod);
    pod.state = PodState::kTemplate;
    pod.workload_kind = pod.controller ? pod.controller->kind : "Pod";
    if (pod.controller) pod.name = pod.controller->name;
    pod.node_name = pod.nominated_node_name = "";
    pod.terminating = pod.preempted = pod.gated = pod.pinned = false;
    pod.start_time = pod.creation_time = pod.deletion_time = 0;
    pod.membership = {};  // The pods of many jobs share one template.
    pod.images.clear();
    pod.claims.clear();
    pod.resource_claims.clear();
    pod.unmodelled.clear();
  }

  void note(const std::optional<schedule::LabelSelector>& selector) {
    if (!selector) return;
    for (const auto& [key, value] : selector->match_labels) named_.emplace(key, value);
    for (const schedule::SelectorRequirement& each : selector->match_expressions) {
      if (each.values.empty()) named_keys_.insert(each.key);
      for (const std::string& value : each.values) named_.emplace(each.key, value);
    }
  }

  void note_selectors(const SnapshotPod& pod) {
    for (const auto& constraint : pod.spread_constraints) note(constraint.label_selector);
    for (const schedule::PodAffinity* affinity : {&pod.pod_affinity, &pod.pod_anti_affinity}) {
      for (const auto& term : affinity->required) note(term.label_selector);
      for (const auto& each : affinity->preferred) note(each.term.label_selector);
    }
  }

  // A label such as job-name has another value for every job, and would keep all of them apart.
  // A pod rule of the scheduler or a later job may select a label with few values, so these stay
  // while the kinds are few.
  void drop_own_labels(SnapshotPod& pod) {
    constexpr std::size_t kMostValues = 50;
    note_selectors(pod);
    schedule::Labels kept;
    for (schedule::Label& label : pod.labels) {
      std::set<std::string>& values = values_[label.key];
      if (values.size() <= kMostValues) values.insert(label.value);
      if ((values.size() <= kMostValues && kinds_.size() < kMostJobKinds / 4) ||
          named_.contains({label.key, label.value})) {
        kept.push_back(std::move(label));
      } else if (named_keys_.contains(label.key)) {
        kept.push_back({std::move(label.key), "other"});
      }
    }
    pod.labels = std::move(kept);
  }

  std::set<std::pair<std::string, std::string>> named_;  // by a selector
  std::set<std::string> named_keys_;                     // by Exists or DoesNotExist
  std::deque<SnapshotPod>& kinds_;
  std::unordered_map<std::string, std::vector<std::uint32_t>> by_key_;
  std::map<std::string, std::set<std::string>> values_;  // by the key of a label
};

// Refers to its arguments.
class RecordingReader {
 public:
  RecordingReader(TextBlocks& blocks, const std::string& file, const Snapshot& snapshot,
                  JobHistory& history)
      : objects_(blocks),
        file_(file),
        semantics_(snapshot.semantics),
        history_(history),
        kinds_(history.kinds, snapshot) {}

  std::vector<Finding> read() {
    while (findings_.empty()) {
      std::optional<JsonTape> tape;
      const std::optional<std::string_view> text = objects_.next([&](std::string_view likely) {
        if (has_known_tape_) tape = parse_(likely);
        return tape.has_value();
      });
      if (!text) break;
      text_ = *text;
      if (!tape || !read_quickly(TapeValue(*tape))) read_object();
    }
    text_ = "";
    if (!objects_.problem().empty()) refuse(0, objects_.problem());
    history_.cut_objects = objects_.cut_objects();
    if (findings_.empty()) add_runs();
    if (findings_.empty() && history_.empty()) {
      findings_.push_back(
          {{file_, 1, 1}, "has no pod that ran and ends by itself, such as that of a Job"});
    }
    return std::move(findings_);
  }

 private:
  void refuse(std::size_t offset, std::string message, std::string field = "") {
    const std::string_view before = text_.substr(0, offset);
    const auto line =
        objects_.line() + static_cast<std::uint32_t>(std::ranges::count(before, '\n'));
    const auto column = static_cast<std::uint32_t>(before.size() - (before.rfind('\n') + 1) + 1);
    findings_.push_back({{file_, line, column}, std::move(message), std::move(field)});
  }

  // Takes one valid pod. Returns false, and changes nothing, for whatever else the text is.
  bool read_quickly(TapeValue root) {
    const std::string_view event = text_below(root, {"type"});
    const TapeValue object = event.empty() ? root : member_in(root, "object");
    const PodTimes times(object);
    if (text_below(object, {"kind"}) != "Pod" || times.created == 0) return false;
    std::string identity = identity_of(object, times);
    if (!places_.contains(identity)) {
      std::string_view own = text_;
      if (!event.empty()) own = own.substr(0, own.rfind('}')).substr(own.find('{', 1));
      padded_.assign(own).append(TextWindow::kPadding, ' ');
      std::optional<ReadObject> read = dom_.read({padded_.data(), own.size()}, "Pod", semantics_);
      if (!read) return false;
      add_pod(std::move(read->pod), times.created);
    }
    follow(std::move(identity), times, event, text_below(object, {"metadata", "resourceVersion"}));
    return true;
  }

  template <typename Node>
  static std::string identity_of(Node pod, const PodTimes& times) {
    const Node metadata = member_in(pod, "metadata");
    return fmt::format("{} {}/{} {}", text_below(metadata, {"uid"}),
                       text_below(metadata, {"namespace"}), text_below(metadata, {"name"}),
                       times.created);
  }

  void read_object() {
    Document document = read_json(text_, kRecordedLimits);
    keep_last_keys(document, text_);
    if (document.error) return refuse(document.error_offset, *document.error);
    const std::string_view event = text_below(document.root, {"type"});
    if (event == "ERROR" || event == "BOOKMARK" ||
        text_below(document.root, {"kind"}) == "Status") {
      return;
    }
    const Value* const object = event.empty() ? document.root : document.root->find("object");
    if (object == nullptr) return refuse(0, "required, got nothing", "object");
    const Value* const items = object->find("items");
    if (items == nullptr) return read_pod(document, *object, event);
    for (const Value* item : items->items) {
      if (findings_.empty()) read_pod(document, *item, "");
    }
  }

  void read_pod(const Document& document, const Value& object, std::string_view event) {
    if (const std::string_view kind = text_below(&object, {"kind"});
        !kind.empty() && kind != "Pod") {
      return refuse(object.offset,
                    "expected a Pod, got " + tightfit::quoted(kind) +
                        "; a dump of the cluster is no history, and belongs after -f",
                    "kind");
    }
    const PodTimes times(&object);
    if (times.created == 0) {
      return refuse(object.offset, "must be a time", "metadata.creationTimestamp");
    }
    std::string identity = identity_of(&object, times);
    if (!places_.contains(identity)) {
      std::vector<Finding> errors;
      ReadObject read = read_document(document, object, FieldPath(), "Pod", semantics_, errors);
      if (!errors.empty()) {
        return refuse(errors.front().offset, errors.front().message, errors.front().field);
      }
      add_pod(std::move(read.pod), times.created);
    }
    follow(std::move(identity), times, event, text_below(&object, {"metadata", "resourceVersion"}));
  }

  // REQUIRES: if the pod is new, add_pod() has just added it.
  void follow(std::string identity, const PodTimes& times, std::string_view event,
              std::string_view version) {
    latest_ = std::max(latest_, times.latest);
    const auto [known, is_new] = places_.try_emplace(std::move(identity), pods_.size() - 1);
    RecordedPod& pod = pods_[known->second];
    // Each run of kubectl begins with a list of all pods.
    const std::size_t hash = std::hash<std::string_view>()(version);
    const bool is_listed_again =
        event == "ADDED" || (event.empty() && !version.empty() && hash == pod.version);
    if (!is_new && is_listed_again && pod.watch == watch_ends_.size()) {
      watch_ends_.push_back(last_change_);
    }
    pod.version = hash;
    pod.watch = watch_ends_.size();
    if (pod.started == 0 && times.started != 0) note_start(times, is_new);
    const auto learn = [&](std::int64_t& time, std::int64_t shown) {
      if (time != 0 || shown == 0) return;
      time = shown;
      if (is_new) return;
      first_change_ = std::min(first_change_, shown);
      last_change_ = std::max(last_change_, shown);
    };
    learn(pod.started, times.started);
    learn(pod.ended, times.ended == 0 && event == "DELETED" ? latest_ : times.ended);
  }

  // A watch that runs sees every pod before its start. So a new pod that has started shows a gap,
  // which lies between the last start that was seen and the next one.
  void note_start(const PodTimes& times, bool is_new) {
    if (is_new) {
      is_in_gap_ = is_in_gap_ || (last_start_ != 0 && times.created > last_start_);
      return;
    }
    if (std::exchange(is_in_gap_, false)) {
      history_.missed_time += std::max<std::int64_t>(0, times.started - last_start_);
    }
    last_start_ = std::max(last_start_, times.started);
  }

  void add_pod(SnapshotPod&& read, std::int64_t created) {
    RecordedPod& pod = pods_.emplace_back(RecordedPod{.created = created, .was_gated = read.gated});
    if (!ends_by_itself(read)) return;
    history_.pods_with_claims += read.claims.empty() && read.resource_claims.empty() ? 0 : 1;
    pod.kind = kinds_.add(std::move(read), semantics_);
    if (pods_.size() > kMostJobs || history_.kinds.size() > kMostJobKinds) {
      refuse(0, fmt::format(
                    "a history may have at most {} pods, of {} different kinds; take fewer days",
                    kMostJobs, kMostJobKinds));
    }
  }

  // A watch begins with all pods that exist, also those that ended days ago. Only from the first
  // change that it saw are all jobs known.
  void add_runs() {
    const std::int64_t begin = first_change_ == INT64_MAX ? 0 : first_change_;
    history_.shows_no_change = first_change_ == INT64_MAX;
    if (is_in_gap_) history_.missed_time += latest_ - last_start_;
    for (const RecordedPod& pod : pods_) {
      // A pod that a later run of kubectl does not list has gone meanwhile.
      const std::int64_t last_seen =
          pod.watch < watch_ends_.size() ? watch_ends_[pod.watch] : latest_;
      const std::int64_t ended = pod.ended != 0 ? pod.ended : last_seen;
      if (pod.kind == kNoJob || pod.started == 0 || ended < begin) continue;
      // Kubernetes' times have whole seconds.
      const std::int64_t duration =
          std::max<std::int64_t>(1000, ended - std::max(pod.started, begin));
      history_.runs.push_back(
          {std::max(pod.was_gated ? pod.started : pod.created, begin), duration, pod.kind});
    }
  }

  AppendedObjects objects_;
  const std::string& file_;
  Semantics semantics_;
  JobHistory& history_;
  JobKinds kinds_;
  TapeParser parse_ = simdjson_tape_parser();
  bool has_known_tape_ = writes_known_tape(parse_);
  ObjectDom dom_;
  std::string padded_;
  std::string_view text_;  // of the object that is being read
  std::vector<RecordedPod> pods_;
  std::unordered_map<std::string, std::size_t> places_;  // in `pods_`
  std::int64_t latest_ = 0;
  // The times of starts and ends that the watch has seen happen.
  std::int64_t first_change_ = INT64_MAX;
  std::int64_t last_change_ = 0;
  std::int64_t last_start_ = 0;
  std::vector<std::int64_t> watch_ends_;  // `last_change_` of each earlier run of kubectl
  bool is_in_gap_ = false;
  std::vector<Finding> findings_;
};

}  // namespace

std::vector<Finding> read_pod_recording(TextBlocks& blocks, const std::string& file,
                                        const Snapshot& snapshot, JobHistory& history) {
  std::vector<Finding> findings = RecordingReader(blocks, file, snapshot, history).read();
  // A packed file that was still being written ends in an error, but all before it is whole.
  if (!blocks.error().empty() && !history.empty()) {
    history.cut_objects = std::max<std::int64_t>(1, history.cut_objects);
  }
  if (!blocks.error().empty() && history.empty()) return {{{file, 0, 0}, blocks.error()}};
  return findings;
}

}  // namespace tightfit
