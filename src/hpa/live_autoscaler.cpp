// SPDX-License-Identifier: Apache-2.0
#include "hpa/live_autoscaler.hpp"

#include <limits>
#include <utility>

#include "document/document.hpp"

namespace tightfit::hpa {

KeptInputs::KeptInputs(std::size_t metrics) : observed(metrics), answers(metrics) {
  prepared.reserve(metrics);
  for (const ObservedPods& each : observed) prepared.push_back(&each);
}

LiveAutoscaler::LiveAutoscaler(LoadedAutoscaler loaded)
    : spec(std::move(loaded.spec)),
      generation(loaded.object.generation),
      basis(loaded.basis.value_or(UtilizationBasis::kRequest)),
      inputs(spec.metrics.size()) {
  const std::string name_space = loaded.object.name_space.value.value_or("");
  name = (name_space.empty() ? "" : name_space + '/') + loaded.object.name.value.value_or("");
}

SyncInput LiveAutoscaler::input(bool texts) const {
  return {.spec = &spec,
          .generation = generation,
          .scale = inputs.scale,
          .selector = inputs.selector,
          .selector_detail = inputs.selector_detail,
          .pods = inputs.pods,
          .answers = inputs.answers,
          .prepared = inputs.prepared,
          .basis = basis,
          .texts = texts};
}

void LiveAutoscaler::decide(const ControllerConfig& config, bool texts, Millis now) {
  decision = hpa::decide(input(texts), config, memory, status, now);
  scaled = false;
}

void LiveAutoscaler::complete_rescale(const ControllerConfig& config, const std::string& error,
                                      bool texts, Millis now) {
  hpa::complete_rescale(decision, input(texts), config, error, memory, status, now);
  scaled = true;
  if (error.empty()) inputs.scale.spec_replicas = decision.desired_replicas;
}

namespace {

// Reads values and keeps the first problem; after one, what it returns does not matter.
class LineReader {
 public:
  std::string problem;

  void fail(const FieldPath& at, std::string_view expected) {
    if (problem.empty()) problem = at.str() + ": must be " + std::string(expected);
  }

  template <typename Int>
  Int number(const Value* value, const FieldPath& at, Int lowest = std::numeric_limits<Int>::min(),
             Int highest = std::numeric_limits<Int>::max()) {
    const bool whole = value != nullptr && value->kind == ValueKind::kNumber && value->integral;
    if (!whole || value->integer < lowest || value->integer > highest) {
      fail(at, "an integer from " + std::to_string(lowest) + " to " + std::to_string(highest));
      return lowest;
    }
    return static_cast<Int>(value->integer);
  }

  std::string text(const Value* value, const FieldPath& at) {
    if (value == nullptr) return "";
    if (value->kind != ValueKind::kString) fail(at, "a string");
    return value->text;
  }

  // The items of a list, or none. `size`: how many there must be; 0: any number.
  const std::vector<const Value*>& items(const Value* value, const FieldPath& at,
                                         std::size_t size = 0) {
    static const std::vector<const Value*> kNone;
    if (value == nullptr && size == 0) return kNone;
    const bool fits = value != nullptr && value->kind == ValueKind::kList &&
                      (size == 0 || value->items.size() == size);
    if (fits) return value->items;
    fail(at, size == 0 ? "a list" : "a list of " + std::to_string(size));
    return kNone;
  }
};

// [name, phase, ready, flags, start, since when it is Ready]
ObservedPod read_pod(const Value* value, const FieldPath& at, LineReader& reader,
                     std::string* name) {
  enum : std::size_t { kName, kPhase, kReady, kFlags, kStart, kSince, kSize };
  const auto& items = reader.items(value, at, kSize);
  if (items.empty()) return {};
  constexpr int kDeleting = 1;
  constexpr int kStarted = 2;
  const int flags = reader.number<int>(items[kFlags], at, 0, kDeleting | kStarted);
  if (name != nullptr) *name = reader.text(items[kName], at);
  return {.phase = static_cast<PodPhase>(reader.number<int>(items[kPhase], at, 0, 4)),
          .ready = static_cast<ReadyStatus>(reader.number<int>(items[kReady], at, 0, 3)),
          .deleting = (flags & kDeleting) != 0,
          .has_start = (flags & kStarted) != 0,
          .start = reader.number<Millis>(items[kStart], at),
          .ready_since = reader.number<Millis>(items[kSince], at),
          .sample = {}};
}

// Adds to each pod its [time, window, usage, base], or null for a pod without a sample.
void read_samples(const Value& metric, const FieldPath& at, LineReader& reader,
                  ObservedPods& observed) {
  const FieldPath samples_at = at.child("samples");
  if (const Value* samples = metric.find("samples")) {
    const auto& items = reader.items(samples, samples_at);
    if (items.size() != observed.pods.size()) {
      return reader.fail(samples_at, "a list with an entry for each pod");
    }
    for (std::size_t i = 0; i < items.size(); ++i) {
      enum : std::size_t { kTime, kWindow, kUsage, kBase, kSize };
      const FieldPath item_at = samples_at.index(i);
      ObservedPod& pod = observed.pods[i];
      const auto& parts = reader.items(items[i], item_at, kSize);
      if (parts.empty()) continue;
      pod.base = reader.number<std::int64_t>(parts[kBase], item_at);
      if (parts[kTime]->kind == ValueKind::kNull) continue;
      pod.has_sample = true;
      pod.sample = {.value = reader.number<std::int64_t>(parts[kUsage], item_at),
                    .at = reader.number<Millis>(parts[kTime], item_at),
                    .window = reader.number<Millis>(parts[kWindow], item_at)};
    }
  }
  const FieldPath foreign_at = at.child("foreign");
  if (const Value* foreign = metric.find("foreign")) {
    const auto& parts = reader.items(foreign, foreign_at, 2);
    if (parts.empty()) return;
    observed.foreign.count = reader.number<std::int64_t>(parts[0], foreign_at, 0);
    observed.foreign.sum = reader.number<std::int64_t>(parts[1], foreign_at);
  }
}

void read_metric(const Value& metric, const MetricSpec& spec, const FieldPath& at,
                 LineReader& reader, ObservedPods& observed, MetricAnswer& answer) {
  read_samples(metric, at, reader, observed);
  const FieldPath error_at = at.child("error");
  if (const Value* error = metric.find("error")) answer.api_error = reader.text(error, error_at);
  const FieldPath base_at = at.child("baseError");
  if (const Value* error = metric.find("baseError")) {
    observed.base_error = MetricError{.kind = MetricErrorKind::kMissingRequest,
                                      .detail = reader.text(error, base_at)};
  }
  const Value* values = metric.find("values");
  if (values == nullptr) return;
  const FieldPath values_at = at.child("values");
  const FieldPath time_at = at.child("atMs");
  const Millis time = reader.number<Millis>(metric.find("atMs"), time_at);
  for (const Value* value : reader.items(values, values_at)) {
    const ValueSample sample{time, reader.number<std::int64_t>(value, values_at)};
    if (spec.type == MetricSourceType::kObject) {
      answer.object = sample;
    } else {
      answer.external.push_back(sample);
    }
  }
}

SelectorState read_selector(const std::string& state, const FieldPath& at, LineReader& reader) {
  if (state.empty()) return SelectorState::kUsable;
  if (state == "Missing") return SelectorState::kMissing;
  if (state == "Invalid") return SelectorState::kInvalid;
  if (state == "Ambiguous") return SelectorState::kAmbiguous;
  reader.fail(at, "Missing, Invalid or Ambiguous");
  return SelectorState::kUsable;
}

KeptInputs read_inputs(const Value& line, const AutoscalerSpec& spec, bool names,
                       LineReader& reader) {
  const FieldPath top;
  KeptInputs inputs(spec.metrics.size());
  const FieldPath replicas_at = top.child("replicas");
  const FieldPath status_at = top.child("statusReplicas");
  inputs.scale = {reader.number<std::int32_t>(line.find("replicas"), replicas_at, 0),
                  reader.number<std::int32_t>(line.find("statusReplicas"), status_at, 0)};
  const FieldPath selector_at = top.child("selector");
  inputs.selector =
      read_selector(reader.text(line.find("selector"), selector_at), selector_at, reader);
  const FieldPath detail_at = top.child("selectorDetail");
  inputs.selector_detail = reader.text(line.find("selectorDetail"), detail_at);

  const FieldPath pods_at = top.child("pods");
  std::vector<ObservedPod> pods;
  for (const Value* each : reader.items(line.find("pods"), pods_at)) {
    const FieldPath at = pods_at.index(pods.size());
    std::string* name = names ? &inputs.pods.emplace_back().name : nullptr;
    pods.push_back(read_pod(each, at, reader, name));
  }
  const FieldPath metrics_at = top.child("metrics");
  const Value* metrics = line.find("metrics");
  if (metrics == nullptr) return inputs;  // none was read
  const auto& items = reader.items(metrics, metrics_at, spec.metrics.size());
  for (std::size_t i = 0; i < items.size(); ++i) {
    const FieldPath at = metrics_at.index(i);
    inputs.observed[i].pods = pods;
    read_metric(*items[i], spec.metrics[i], at, reader, inputs.observed[i], inputs.answers[i]);
  }
  return inputs;
}

// Recommendations and events are lists of [replicas, time].
template <typename Entry>
std::vector<Entry> read_memory(const Value& memory, std::string_view name, LineReader& reader) {
  const FieldPath top;
  const FieldPath memory_at = top.child("memory");
  const FieldPath at = memory_at.child(name);
  std::vector<Entry> entries;
  for (const Value* each : reader.items(memory.find(name), at)) {
    const auto& parts = reader.items(each, at, 2);
    if (parts.empty()) break;
    entries.push_back(
        {reader.number<std::int32_t>(parts[0], at, 0), reader.number<Millis>(parts[1], at)});
  }
  return entries;
}

// [from, to, time]: another controller has scaled the target since the last sync.
void take_foreign_scaling(const Value& scaled, const AutoscalerSpec& spec, LineReader& reader,
                          ControllerMemory& memory) {
  const FieldPath top;
  const FieldPath at = top.child("scaled");
  const auto& parts = reader.items(&scaled, at, 3);
  if (parts.empty() || !spec.behavior) return;
  store_scale_event(memory, *spec.behavior, reader.number<std::int32_t>(parts[0], at, 0),
                    reader.number<std::int32_t>(parts[1], at, 0),
                    reader.number<Millis>(parts[2], at));
}

RecordedOutcome read_outcome(std::string_view text, const Value& line, LineReader& reader) {
  const FieldPath top;
  const FieldPath time_at = top.child("atMs");
  RecordedOutcome outcome{.at = reader.number<Millis>(line.find("atMs"), time_at)};
  if (const Value* written = line.find("written")) {
    const FieldPath at = top.child("written");
    const FieldPath written_at = at.child("atMs");
    const FieldPath error_at = at.child("error");
    outcome.written = {.at = reader.number<Millis>(written->find("atMs"), written_at),
                       .error = reader.text(written->find("error"), error_at)};
  }
  if (const Value* decision = line.find("decision")) {
    outcome.decision = text.substr(decision->offset, decision->end - decision->offset);
  }
  return outcome;
}

std::string load_object(std::string_view text, const Value& line, const LoadOptions& options,
                        std::optional<LiveAutoscaler>& loaded) {
  const Value* object = line.find("object");
  if (object == nullptr) return "";
  Findings findings(text);
  LoadedAutoscaler result = load_autoscaler(*object, true, options, findings);
  for (const Finding& finding : findings.take()) {
    if (finding.stage == Stage::kDecode) return "object: " + to_string(finding);
  }
  loaded.emplace(std::move(result));
  return "";
}

// The only part of the last status that a sync reads.
AutoscalerStatus status_of(const Value& line, LineReader& reader) {
  AutoscalerStatus status;
  const Value* mark = line.find("scaledToZero");
  if (mark == nullptr) return status;
  const FieldPath top;
  const FieldPath at = top.child("scaledToZero");
  if (mark->kind != ValueKind::kBool) reader.fail(at, "true or false");
  const bool value = mark->boolean;
  status.conditions.push_back(
      {.type = ConditionType::kScaledToZero,
       .status = value,
       .reason = value ? reasons::kScaledToZero : reasons::kNotScaledToZero});
  return status;
}

}  // namespace

std::string memory_json(const ControllerMemory& memory) {
  const auto list = [](const auto& entries, auto number_of) {
    std::string out = "[";
    for (const auto& each : entries) {
      if (out.size() > 1) out += ',';
      out += '[' + std::to_string(number_of(each)) + ',' + std::to_string(each.at) + ']';
    }
    return out + ']';
  };
  const auto change = [](const ScaleEvent& event) { return event.change; };
  return "{\"recommendations\":" +
         list(memory.recommendations, [](const Recommendation& each) { return each.replicas; }) +
         ",\"up\":" + list(memory.up, change) + ",\"down\":" + list(memory.down, change) + '}';
}

std::string take_sync(std::string_view line, const RecordOptions& options,
                      LiveAutoscaler& autoscaler, RecordedOutcome* outcome) {
  const Document document = read_json(line, kRecordLimits);
  if (document.error) return *document.error;
  return take_sync(line, *document.root, options, autoscaler, outcome);
}

std::string unknown_record_version(const Value& line) {
  const Value* const version = line.find("version");
  if (version == nullptr || (version->integral && version->integer == 1)) return "";
  return "version: unknown record version " +
         (version->integral ? std::to_string(version->integer) : describe(*version)) +
         ": this release reads version 1";
}

std::string take_sync(std::string_view line, const Value& root, const RecordOptions& options,
                      LiveAutoscaler& autoscaler, RecordedOutcome* outcome) {
  if (root.kind != ValueKind::kMap) return "must be a JSON object";
  std::optional<LiveAutoscaler> loaded;
  std::string problem = unknown_record_version(root);
  if (problem.empty()) problem = load_object(line, root, options.load, loaded);
  if (!problem.empty()) return problem;
  if (!loaded && autoscaler.name.empty())
    return "object: must be in the first line of an autoscaler";

  LineReader reader;
  const AutoscalerSpec& spec = loaded ? loaded->spec : autoscaler.spec;
  KeptInputs inputs = read_inputs(root, spec, options.names, reader);
  AutoscalerStatus status = status_of(root, reader);
  std::optional<ControllerMemory> memory;
  if (const Value* given = root.find("memory")) {
    memory = ControllerMemory{read_memory<Recommendation>(*given, "recommendations", reader),
                              read_memory<ScaleEvent>(*given, "up", reader),
                              read_memory<ScaleEvent>(*given, "down", reader)};
  }
  RecordedOutcome result;
  if (outcome != nullptr) result = read_outcome(line, root, reader);
  if (const Value* scaled = root.find("scaled")) {
    if (!memory) memory = autoscaler.memory;
    take_foreign_scaling(*scaled, spec, reader, *memory);
  }
  if (!reader.problem.empty()) return reader.problem;

  // Nothing can fail from here on.
  if (loaded) {
    loaded->memory = std::move(autoscaler.memory);
    autoscaler = std::move(*loaded);
  }
  autoscaler.inputs = std::move(inputs);
  autoscaler.status = std::move(status);
  if (memory) autoscaler.memory = std::move(*memory);
  if (outcome != nullptr) *outcome = std::move(result);
  return "";
}

}  // namespace tightfit::hpa
