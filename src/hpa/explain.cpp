// SPDX-License-Identifier: Apache-2.0
#include "hpa/explain.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "api/quantity.hpp"
#include "base/text.hpp"
#include "hpa/autoscaler_model.hpp"
#include "hpa/messages.hpp"
#include "hpa/sync.hpp"

namespace tightfit::hpa {
namespace {

// Writes the members of one object. The caller omits members that do not apply.
class JsonObject {
 public:
  void text(std::string_view name, std::string_view value) {
    key(name);
    append_json_string(out_, value);
  }
  void number(std::string_view name, std::int64_t value) { raw(name, std::to_string(value)); }
  void flag(std::string_view name, bool value) { raw(name, value ? "true" : "false"); }
  void real(std::string_view name, double value) {
    if (std::isnan(value)) return text(name, "NaN");
    if (std::isinf(value)) return text(name, value > 0 ? "+Inf" : "-Inf");
    char buffer[32];
    const auto result = std::to_chars(buffer, buffer + sizeof buffer, value);
    raw(name, std::string_view(buffer, static_cast<std::size_t>(result.ptr - buffer)));
  }
  void raw(std::string_view name, std::string_view value) {
    key(name);
    out_ += value;
  }
  std::string take() { return out_ + '}'; }

 private:
  void key(std::string_view name) {
    if (out_.size() > 1) out_ += ',';
    append_json_string(out_, name);
    out_ += ':';
  }

  std::string out_ = "{";
};

template <typename Items, typename ToJson>
std::string list(const Items& items, ToJson to_json) {
  std::string out = "[";
  for (const auto& item : items) {
    if (out.size() > 1) out += ',';
    out += to_json(item);
  }
  return out + ']';
}

// Writes a calendar time under the first name, or the caller's milliseconds under the second.
void add_time(JsonObject& out, std::string_view name, std::string_view name_ms, Millis time,
              bool calendar) {
  if (calendar) {
    out.text(name, time_text(time));
  } else {
    out.number(name_ms, time);
  }
}

std::string metric_json(const MetricOutcome& metric, bool calendar) {
  JsonObject out;
  out.text("name", metric.name);
  if (metric.error) {
    out.text("error", metric_error_name(metric.error->kind));
    out.text("message", describe(*metric.error));
    return out.take();
  }
  const Proposal& proposal = metric.proposal;
  out.number("proposal", proposal.replicas);
  if (metric.status.average_utilization) out.number("utilizationPercent", proposal.utilization);
  out.number(metric.status.value ? "valueMilli" : "averageMilli", proposal.usage);
  out.real("ratio", proposal.ratio);
  out.real("ratioAfterFills", proposal.filled_ratio);
  if (proposal.counted != PodsCounted::kNone) out.number("ready", proposal.pods.ready);
  if (proposal.counted == PodsCounted::kAll) {
    out.number("unready", proposal.pods.unready);
    out.number("missing", proposal.pods.missing);
    out.number("ignored", proposal.pods.ignored);
  }
  out.number("multiplier", proposal.multiplier);
  if (proposal.guard != Guard::kNone) out.text("heldBy", guard_name(proposal.guard));
  if (metric.sample_time) {
    add_time(out, "sampleTime", "sampleAtMs", *metric.sample_time, calendar);
  }
  return out.take();
}

std::string normalized_json(const Normalized& normalized) {
  JsonObject out;
  out.number("asked", normalized.desired);
  out.number("stabilized", normalized.stabilized);
  out.number("replicas", normalized.replicas);
  out.text("ableToScale", reason_name(normalized.held));
  out.flag("limited", normalized.limited());
  out.text("scalingLimited", reason_name(normalized.limited_by));
  if (normalized.limit) out.number("limit", *normalized.limit);
  if (normalized.policy != kNoPolicy) out.number("policy", normalized.policy);
  return out.take();
}

std::string event_json(const Event& event) {
  JsonObject out;
  out.text("type", event.warning ? "Warning" : "Normal");
  out.text("reason", event.reason);
  out.text("message", event.message);
  return out.take();
}

std::string condition_json(const Condition& condition) {
  JsonObject out;
  out.text("type", condition_name(condition.type));
  out.text("status", condition.status ? "True" : "False");
  out.text("reason", condition.reason);
  out.text("message", condition.message);
  return out.take();
}

std::string text_json(const std::string& text) {
  std::string out;
  append_json_string(out, text);
  return out;
}

}  // namespace

std::string explain_json(const Decision& decision, std::string_view autoscaler,
                         const RecordContext& context) {
  JsonObject out;
  out.text("autoscaler", autoscaler);
  add_time(out, "time", "atMs", decision.at, context.calendar);
  out.text("path", path_name(decision.path));
  out.number("from", decision.current_replicas);
  out.number("to", decision.rescale ? decision.desired_replicas : decision.current_replicas);
  out.flag("rescale", decision.rescale);
  if (decision.cause != Cause::kNone) out.text("cause", cause_name(decision.cause));
  if (!decision.cause_metric.empty()) out.text("causeMetric", decision.cause_metric);
  if (decision.error != SyncError::kNone) out.text("error", sync_error_name(decision.error));
  out.number("minReplicas", decision.range.min);
  out.number("maxReplicas", decision.range.max);
  out.raw("metrics", list(decision.metrics, [&](const MetricOutcome& metric) {
            return metric_json(metric, context.calendar);
          }));
  if (decision.winner != kNoMetric) {
    out.number("winner", static_cast<std::int64_t>(decision.winner));
  }
  if (decision.normalized) out.raw("normalized", normalized_json(*decision.normalized));
  if (decision.raised_to_min) out.flag("raisedToMin", true);
  std::vector<Event> events = decision.events;
  if (decision.last_event) events.push_back(*decision.last_event);
  out.raw("events", list(events, event_json));
  if (!context.conditions.empty()) out.raw("conditions", list(context.conditions, condition_json));
  if (!context.equivalents.empty())
    out.raw("requestEquivalents", list(context.equivalents, text_json));
  if (!context.assumptions.empty()) out.raw("assumptions", list(context.assumptions, text_json));
  return out.take();
}

namespace {

// An amount in milli-units for people: cpu as in kubectl, memory with a unit, others as a plain
// number.
std::string amount_text(std::int64_t milli, std::string_view resource) {
  constexpr double kMebibyte = 1024.0 * 1024.0;
  const double amount = static_cast<double>(milli) / 1000;
  if (resource == "cpu") return Quantity::of(milli, -3).canonical_text(kDefaultSemantics);
  if (resource == "memory" && std::fabs(amount) >= kMebibyte) {
    return plain_number(std::round(10 * amount / kMebibyte) / 10) + "Mi";
  }
  return plain_number(std::round(1000 * amount) / 1000);
}

std::string count_text(std::int64_t count, const char* what) {
  return std::to_string(count) + ' ' + what + (count == 1 ? "" : "s");
}

// The value of the target, in percent or milli-units.
std::int64_t target_of(const MetricOutcome& metric) {
  const MetricTarget& target = metric.target;
  if (metric.status.average_utilization) return target.average_utilization.value_or(0);
  return (metric.status.value ? target.value : target.average_value).value_or(0);
}

// An amount in the target's unit.
std::string measure_text(const MetricOutcome& metric, std::int64_t amount) {
  return metric.status.average_utilization ? std::to_string(amount) + " %"
                                           : amount_text(amount, metric.resource);
}

// "122 % of a 60 % target", "23.75 per pod with a target of 30".
std::string usage_text(const MetricOutcome& metric) {
  const Proposal& proposal = metric.proposal;
  const std::string target = measure_text(metric, target_of(metric));
  if (metric.status.average_utilization) {
    const bool vowel = target.front() == '8' || target_of(metric) == 11 || target_of(metric) == 18;
    return measure_text(metric, proposal.utilization) + (vowel ? " of an " : " of a ") + target +
           " target";
  }
  return measure_text(metric, proposal.usage) + (metric.status.value ? "" : " per pod") +
         " with a target of " + target;
}

// "web-3 and web-4", "web-1, web-2 and 7 more", or "2 pods" if the names are not known.
std::string pod_names(const std::vector<std::string>& names, std::int64_t count) {
  constexpr std::size_t kMostNames = 3;
  if (names.empty()) return count_text(count, "pod");
  std::string text = names.front();
  const std::size_t shown = names.size() > kMostNames ? kMostNames - 1 : names.size();
  for (std::size_t i = 1; i < shown; ++i) {
    text += (i + 1 == names.size() ? " and " : ", ") + names[i];
  }
  if (shown < names.size()) text += " and " + std::to_string(names.size() - shown) + " more";
  return text;
}

// For pods that are not ready or have no sample, the controller assumes a usage that tends to keep
// the current size.
struct Guessed {
  bool unready = false;  // counted as 0
  bool missing = false;  // counted as 0, or as fully used
  std::string usage{};   // of all pods; "" if no pod is counted
};

Guessed guessed_of(const MetricOutcome& metric) {
  const Proposal& proposal = metric.proposal;
  if (proposal.counted != PodsCounted::kAll) return {};
  Guessed guessed{.unready = proposal.pods.unready > 0 && proposal.ratio > 1,
                  .missing = proposal.pods.missing > 0 && proposal.ratio != 1};
  if (guessed.unready || guessed.missing) {
    const double usage = proposal.filled_ratio * static_cast<double>(target_of(metric));
    guessed.usage = measure_text(metric, saturate_int64(std::round(usage)));
  }
  return guessed;
}

// "; web-3 is not ready and counts as 0 %, which makes 91 %".
std::string guessed_text(const MetricOutcome& metric) {
  const Proposal& proposal = metric.proposal;
  if (proposal.counted != PodsCounted::kAll) return "";
  const Guessed guessed = guessed_of(metric);
  const auto part = [&](const std::vector<std::string>& names, std::int64_t count, const char* what,
                        bool counted, std::int64_t as) {
    if (count == 0) return std::string();
    const bool one = count == 1;
    return "; " + pod_names(names, count) + (one ? " is " : " are ") + what + " and " +
           (counted ? (one ? "counts as " : "count as ") + measure_text(metric, as)
                    : std::string("left out"));
  };
  const std::int64_t target = target_of(metric);
  const std::int64_t full =
      metric.status.average_utilization ? std::max<std::int64_t>(100, target) : target;
  std::string text = part(metric.unready, proposal.pods.unready, "not ready", guessed.unready, 0);
  text += part(metric.missing, proposal.pods.missing, "without a sample", guessed.missing,
               proposal.ratio > 1 ? 0 : full);
  return guessed.usage.empty() ? text : text + ", which makes " + guessed.usage;
}

std::string within_tolerance(const Tolerances& tolerances, double ratio) {
  const double tolerance = ratio > 1 ? tolerances.up : tolerances.down;
  return "within the tolerance of " + plain_number(100 * tolerance) + " %";
}

// Why a metric recommends the current size; "" if there is no special reason.
std::string guard_text(const Proposal& proposal, const Tolerances& tolerances) {
  switch (proposal.guard) {
    case Guard::kNone:
      break;
    case Guard::kTolerance:
    case Guard::kToleranceAfterFill:
      return within_tolerance(tolerances, proposal.filled_ratio);
    case Guard::kReversedByFill:
      return "on the other side of the target";
    case Guard::kDirection:
      return proposal.filled_ratio > 1 ? "usage above the target never scales down"
                                       : "usage below the target never scales up";
  }
  return "";
}

std::string metric_line(const MetricOutcome& metric, const Decision& decision) {
  std::string out = metric.shown() + ": ";
  if (metric.error) return out + describe(*metric.error);
  const Proposal& proposal = metric.proposal;
  const std::string guessed = guessed_text(metric);
  const std::string guard = guard_text(proposal, decision.tolerances);
  out += usage_text(metric) + guessed;
  if (!guard.empty()) out += ", " + guard;
  out += (guessed.empty() ? ", asks for " : "; asks for ") + std::to_string(proposal.replicas);
  // The calculation uses another number than the current size, as in a rollout.
  const bool other = proposal.guard == Guard::kNone && proposal.multiplier != 0 &&
                     proposal.multiplier != decision.current_replicas;
  if (other) out += " with " + count_text(proposal.multiplier, "pod");
  return out;
}

// Why the count differs from what the metrics recommend; "" if it does not.
std::string limit_text(const Decision& decision) {
  const Normalized& normalized = *decision.normalized;
  const std::string policy = "policies[" + std::to_string(normalized.policy) + "] allows ";
  const std::string rate = std::to_string(normalized.limit.value_or(0)) + " at this time";
  const bool disabled = normalized.limit == decision.current_replicas;
  switch (normalized.limited_by) {
    case ReplicaLimit::kNone:
      break;
    case ReplicaLimit::kMin:
      return "minReplicas is " + std::to_string(decision.range.min);
    case ReplicaLimit::kMax:
      return "maxReplicas is " + std::to_string(decision.range.max);
    case ReplicaLimit::kUpPolicy:
      if (normalized.policy != kNoPolicy) return "scaleUp." + policy + rate;
      return disabled ? "scaleUp.selectPolicy is Disabled"
                      : "a sync at most doubles the replicas, to " + rate;
    case ReplicaLimit::kDownPolicy:
      if (normalized.policy != kNoPolicy) return "scaleDown." + policy + rate;
      return "scaleDown.selectPolicy is Disabled";
  }
  if (normalized.held == Stabilization::kNone) return "";
  const std::string up_or_down = normalized.held == Stabilization::kUp ? "scale-up" : "scale-down";
  return "the " + up_or_down + " stabilization window holds it at " +
         std::to_string(normalized.stabilized) +
         (normalized.window > 0 ? " for up to " + span_text(normalized.window) : "");
}

// ", which takes 2.15 replicas, rounded up", if this is why the size stays.
std::string rounding_text(const Proposal& proposal, const Decision& decision) {
  const std::int32_t current = decision.current_replicas;
  const std::int64_t pods = proposal.multiplier != 0 ? proposal.multiplier : current;
  const double exact = proposal.filled_ratio * static_cast<double>(pods);
  const double shown = std::ceil(100 * exact) / 100;
  if (proposal.replicas != current || !(shown > 0 && shown < current)) return "";
  return ", which takes " + plain_number(shown) + " replicas, rounded up";
}

// "cpu is at 122 % of a 60 % target", and why this changes nothing, if it does not.
std::string winner_text(const Decision& decision) {
  const MetricOutcome& winner = decision.metrics[decision.winner];
  std::string text = winner.shown() + " is at " + usage_text(winner);
  const std::string guard = guard_text(winner.proposal, decision.tolerances);
  if (guard.empty()) return text + rounding_text(winner.proposal, decision);
  if (const Guessed guessed = guessed_of(winner); !guessed.usage.empty()) {
    std::vector<std::string> names = guessed.unready ? winner.unready : std::vector<std::string>();
    std::int64_t count = guessed.unready ? winner.proposal.pods.unready : 0;
    if (guessed.missing) {
      names.insert(names.end(), winner.missing.begin(), winner.missing.end());
      count += winner.proposal.pods.missing;
    }
    text += ", but " + guessed.usage + " with " + pod_names(names, count);
  }
  return text + ", " + guard;
}

// Explains the result of an evaluation in one line: what decides, and what the metrics say.
std::string evaluated(const Decision& decision) {
  if (decision.raised_to_min) return "minReplicas is " + std::to_string(decision.range.min);
  if (decision.winner == kNoMetric || !decision.normalized) return "";
  const std::string usage = winner_text(decision);
  const std::string limit = limit_text(decision);
  const std::string asked = "the metrics ask for " + std::to_string(decision.normalized->desired);
  if (limit.empty()) return usage;
  return decision.rescale ? usage + ", " + asked + "; " + limit
                          : limit + "; " + asked + ", " + usage;
}

// Names the metrics that fail, so that the others decided; "" if none fails.
std::string missing_text(const Decision& decision) {
  std::string names;
  for (const MetricOutcome& metric : decision.metrics) {
    if (metric.error) names += (names.empty() ? "" : " and ") + metric.shown();
  }
  if (names.empty()) return "";
  return "; " + names + (decision.failed_metrics == 1 ? " fails" : " fail");
}

// Why the metrics did not decide anything.
std::string failed(const Decision& decision) {
  std::string text;
  if (decision.failed_metrics < decision.metrics.size()) {
    text = "nothing scales down while a metric fails: ";
  } else if (decision.metrics.size() > 1) {
    text = "all metrics fail: ";
  }
  for (const MetricOutcome& metric : decision.metrics) {
    if (metric.error) return text + messages::metric_failed(metric);
  }
  return text;
}

std::string outcome(const Decision& decision, std::string_view reason) {
  const std::string current = std::to_string(decision.current_replicas);
  std::string head = "stays at " + current;
  std::string why;
  switch (decision.path) {
    case SyncPath::kDisabled:
      why = messages::scaling_disabled();
      break;
    case SyncPath::kSelectorUnusable:
      if (decision.last_event) why = decision.last_event->message;
      break;
    case SyncPath::kMetricsFailed:
      why = failed(decision);
      break;
    case SyncPath::kOutOfRange:
      why = decision.cause == Cause::kAboveMaxReplicas
                ? "maxReplicas is " + std::to_string(decision.range.max)
                : "minReplicas is " + std::to_string(decision.range.min);
      break;
    case SyncPath::kEvaluated:
      why = evaluated(decision);
      if (!why.empty()) why += missing_text(decision);
      break;
  }
  if (decision.rescale) {
    head = "scales from " + current + " to " + std::to_string(decision.desired_replicas);
  }
  if (!reason.empty()) why = reason;
  return why.empty() ? head : head + ": " + why;
}

}  // namespace

std::string_view guard_name(Guard guard) noexcept {
  switch (guard) {
    case Guard::kNone:
      return "";
    case Guard::kTolerance:
      return "tolerance";
    case Guard::kToleranceAfterFill:
      return "toleranceAfterFills";
    case Guard::kReversedByFill:
      return "reversedByFills";
    case Guard::kDirection:
      return "direction";
  }
  return "";
}

std::vector<std::string> explain_lines(const Decision& decision, std::string_view autoscaler,
                                       bool sure, std::string_view reason) {
  // Names come from outside and must not contain line breaks.
  std::vector<std::string> lines = {visible_text(
      std::string(autoscaler) + (sure ? ": " : ": probably ") + outcome(decision, reason))};
  for (const MetricOutcome& metric : decision.metrics) {
    lines.push_back(visible_text(metric_line(metric, decision)));
  }
  return lines;
}

std::string explain_text(const Decision& decision, std::string_view autoscaler, bool sure,
                         std::string_view reason) {
  std::string out;
  for (const std::string& line : explain_lines(decision, autoscaler, sure, reason)) {
    out += (out.empty() ? "" : "  ") + line + "\n";
  }
  return out;
}

}  // namespace tightfit::hpa
