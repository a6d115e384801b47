// SPDX-License-Identifier: Apache-2.0
// What is behind the metric that decides a sync.
#include <algorithm>
#include <cmath>
#include <compare>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "base/require.hpp"
#include "core/arithmetic.hpp"
#include "hpa/input/diagnose.hpp"
#include "hpa/input/scaling_steps.hpp"

namespace tightfit::hpa {
namespace {

// Sums over some of the pods that count, in milli-units.
struct UsageSums {
  double usage = 0;
  double base = 0;
  double limit = 0;
  double pods = 0;

  void add(const PodsUsage::Pod& pod) {
    usage += static_cast<double>(pod.usage);
    base += static_cast<double>(pod.base);
    limit += static_cast<double>(pod.limit);
    ++pods;
  }
  double mean() const { return pods > 0 ? usage / pods : 0; }
};

// Looks at the metric with the highest recommendation. Refers to both arguments.
class DecidingMetric {
 public:
  DecidingMetric(const DiagnosedSync& sync, Diagnosis& diagnosis)
      : sync_(sync), diagnosis_(diagnosis) {}

  void diagnose() {
    if (spec_.type == MetricSourceType::kObject || spec_.type == MetricSourceType::kExternal) {
      diagnose_value();
      return;
    }
    collect_pods();
    if (usage_.pods.empty()) return;
    const std::size_t before = diagnosis_.causes.size();
    find_missing_samples();
    find_foreign_pods();
    const bool surges = find_surge();
    if (!find_starting_pods()) find_busy_pod();
    if (is_utilization()) find_other_containers();
    const bool is_plain = diagnosis_.causes.size() == before;
    if (!surges) find_memory();
    if (is_utilization() && !find_low_limit() && is_plain) find_steps();
    diagnosis_.pods = std::move(usage_);
  }

 private:
  bool is_utilization() const { return effective_type(spec_) == MetricTargetType::kUtilization; }
  std::int32_t target_percent() const { return spec_.target.average_utilization.value_or(0); }
  bool is_starting(const AutoscaledPod& pod) const {
    return pod.start && *pod.start <= decision_.at &&
           saturating_add(*pod.start, sync_.config.cpu_initialization_period) > decision_.at;
  }
  std::int32_t percent_of_usage(double part) const {
    return saturate_int32(std::round(100 * part / all_.usage));
  }

  // Evaluates a metric as the sync has, but with these pods. Empty if it fails.
  std::optional<Proposal> try_with(const MetricSpec& spec, std::span<const AutoscaledPod> pods,
                                   const MetricAnswer& answer,
                                   std::span<const ResourceSample> samples) const {
    const MetricOutcome outcome = evaluate_metric(spec, answer,
                                                  {.scale = view_.scale,
                                                   .pods = pods,
                                                   .resource_samples = samples,
                                                   .tolerances = decision_.tolerances,
                                                   .config = &sync_.config,
                                                   .basis = view_.basis,
                                                   .now = decision_.at,
                                                   .texts = false});
    return outcome.error ? std::nullopt : std::optional(outcome.proposal);
  }

  void diagnose_value() {
    const std::int64_t value =
        answer_.object ? answer_.object->value : external_average_sum(answer_.external);
    const bool is_average = effective_type(spec_) == MetricTargetType::kAverageValue;
    diagnosis_.value = {index_, value, std::max<std::size_t>(1, answer_.external.size()),
                        is_average ? view_.scale.status_replicas : 0};
    if (is_average || asked_ <= current_ || current_ == 0) return;
    MetricSpec average = spec_;
    average.target = {.type = MetricTargetType::kAverageValue, .average_value = spec_.target.value};
    const std::optional<Proposal> tried = try_with(average, view_.pods, answer_, {});
    if (tried && tried->replicas < asked_) {
      diagnosis_.causes.emplace_back(cause::ValueMultiplies{index_, tried->replicas});
    }
  }

  std::int64_t amount_of(const AutoscaledPod& pod, UtilizationBasis basis) const {
    const BaseAmount base =
        utilization_base(pod, {spec_.name, spec_.container, basis}, sync_.config.rules);
    const auto* const amount = std::get_if<std::int64_t>(&base);
    return amount != nullptr ? *amount : 0;
  }

  // Returns the values of the pods that are ready for the controller, by their names.
  std::unordered_map<std::string_view, std::int64_t> counted_values() const {
    std::unordered_map<std::string_view, std::int64_t> values;
    for (const PodValueSample& sample : answer_.pods) values[sample.pod] = sample.value;
    for (const ResourceSample& sample : view_.resource_samples) {
      if (spec_.type == MetricSourceType::kPods) break;
      if (const auto own = resource_usage(sample, spec_.name, spec_.container)) {
        values[sample.pod] = own->value;
      }
    }
    for (const std::string& name : outcome_.unready) values.erase(name);
    return values;
  }

  void collect_pods() {
    const auto values = counted_values();
    // A negative value has no share of a total.
    if (std::ranges::any_of(values, [](const auto& each) { return each.second < 0; })) return;
    for (const AutoscaledPod& pod : view_.pods) {
      const auto value = values.find(pod.name);
      if (value == values.end() ||
          is_ignored(pod.deleting, pod.phase, sync_.config.rules.succeeded_ignored)) {
        continue;
      }
      PodsUsage::Pod& counted = usage_.pods.emplace_back(PodsUsage::Pod{pod.name, value->second});
      if (is_utilization()) {
        counted.base = amount_of(pod, view_.basis);
        counted.limit = amount_of(pod, UtilizationBasis::kLimit);
      }
      if (is_starting(pod)) counted.age = decision_.at - pod.start.value_or(0);
      all_.add(counted);
    }
  }

  void find_missing_samples() {
    cause::MissingSamples cause;
    for (const AutoscaledPod& pod : view_.pods) {
      if (pod.ready == ReadyStatus::kTrue && pod.start && !is_starting(pod) &&
          std::ranges::count(outcome_.missing, pod.name) > 0) {
        cause.pods.push_back(pod.name);
      }
    }
    if (cause.pods.empty()) return;
    std::set<std::string_view> without;
    std::set<std::string_view> with_sample;
    for (const SnapshotPod& pod : sync_.cluster.objects.pods) {
      if (pod.namespace_name != diagnosis_.namespace_name) continue;
      if (std::ranges::count(cause.pods, pod.name) > 0) without.insert(pod.node_name);
      if (std::ranges::count(usage_.pods, pod.name, &PodsUsage::Pod::name) > 0) {
        with_sample.insert(pod.node_name);
      }
    }
    if (without.size() == 1 && !with_sample.contains(*without.begin())) {
      cause.node = *without.begin();
    }
    diagnosis_.causes.emplace_back(std::move(cause));
  }

  void find_foreign_pods() {
    std::set<std::string_view> names;
    for (const ForeignPod& pod : view_.foreign) names.insert(pod.name);
    if (names.empty()) return;
    std::vector<AutoscaledPod> pods = view_.pods;
    std::erase_if(pods, [&](const AutoscaledPod& pod) { return names.contains(pod.name); });
    std::vector<ResourceSample> samples = view_.resource_samples;
    std::erase_if(samples, [&](const ResourceSample& each) { return names.contains(each.pod); });
    MetricAnswer answer = answer_;
    std::erase_if(answer.pods,
                  [&](const PodValueSample& each) { return names.contains(each.pod); });
    const std::optional<Proposal> tried = try_with(spec_, pods, answer, samples);
    if (tried && tried->replicas != asked_) {
      diagnosis_.causes.emplace_back(cause::ForeignPods{index_, tried->replicas});
    }
  }

  // Below its target, a metric asks for more only because it multiplies by too many pods.
  bool find_surge() {
    const double ratio = outcome_.proposal.ratio;
    if (asked_ <= current_ || all_.pods <= current_ || ratio >= 1 || !view_.foreign.empty()) {
      return false;
    }
    diagnosis_.causes.emplace_back(
        cause::SurgePods{saturate_int32(all_.pods), saturate_int32(std::ceil(ratio * current_))});
    return true;
  }

  // Only for cpu does the controller leave out the samples of pods that are not Ready.
  bool find_starting_pods() {
    constexpr double kTimesTheOthers = 2;
    if (outcome_.resource != "cpu" || asked_ <= current_) return false;
    UsageSums starting;
    UsageSums older;
    std::set<std::string> names;
    for (const PodsUsage::Pod& pod : usage_.pods) {
      (pod.age ? starting : older).add(pod);
      if (pod.age) names.insert(pod.name);
    }
    if (starting.mean() <= kTimesTheOthers * older.mean()) return false;
    std::vector<AutoscaledPod> pods = view_.pods;
    for (AutoscaledPod& pod : pods) {
      if (names.contains(pod.name)) pod.ready = ReadyStatus::kFalse;
    }
    const std::optional<Proposal> tried = try_with(spec_, pods, answer_, view_.resource_samples);
    if (!tried || tried->replicas >= asked_) return false;
    diagnosis_.causes.emplace_back(cause::StartingPods{
        {names.begin(), names.end()}, percent_of_usage(starting.usage), tried->replicas});
    return true;
  }

  void find_busy_pod() {
    constexpr double kTimesTheOthers = 4;
    if (all_.pods < 2) return;
    const PodsUsage::Pod& busiest =
        *std::ranges::max_element(usage_.pods, {}, &PodsUsage::Pod::usage);
    const auto own = static_cast<double>(busiest.usage);
    const double target = is_utilization()
                              ? static_cast<double>(busiest.base) * target_percent() / 100
                              : static_cast<double>(spec_.target.average_value.value_or(0));
    if (own <= target * (1 + decision_.tolerances.up) ||
        own <= kTimesTheOthers * (all_.usage - own) / (all_.pods - 1) ||
        std::ranges::count(view_.foreign, busiest.name, &ForeignPod::name) > 0) {
      return;
    }
    diagnosis_.causes.emplace_back(cause::BusyPod{busiest.name, percent_of_usage(own)});
  }

  // The first container of the template counts as the application: webhooks add the others, and
  // may put them in front.
  void find_other_containers() {
    if (spec_.type != MetricSourceType::kResource) return;
    const AutoscaledPod next =
        sync_.target != nullptr ? template_of(*sync_.target) : AutoscaledPod();
    const Pod& model = next.spec.containers.empty() ? view_.pods.front().spec : next.spec;
    if (model.containers.empty()) return;
    MetricSpec alone = spec_;
    alone.type = MetricSourceType::kContainerResource;
    alone.container = model.containers.front().name;
    const std::optional<Proposal> tried =
        try_with(alone, view_.pods, answer_, view_.resource_samples);
    const auto direction = [&](std::int32_t replicas) {
      return std::max(replicas, decision_.range.min) <=> current_;
    };
    // A few percent can tip the direction, but are no reason to change the metric.
    constexpr double kLeastDifference = 0.25;
    if (!tried || direction(tried->replicas) == direction(asked_) ||
        std::fabs(tried->ratio - outcome_.proposal.ratio) < kLeastDifference) {
      return;
    }
    diagnosis_.causes.emplace_back(
        cause::OtherContainers{index_, alone.container, tried->utilization, tried->replicas});
  }

  void find_memory() {
    if (outcome_.resource != "memory" || asked_ <= decision_.range.min) return;
    const std::optional<std::int32_t> others = asked_by_others(decision_, index_);
    // If another metric needs the replicas too, then there is load.
    if (others ? *others > current_ || *others >= asked_ : asked_ < current_) return;
    cause::MemoryHolds holds{index_, others};
    if (is_utilization() && asked_ > current_ && outcome_.proposal.ratio > 1 &&
        view_.basis == UtilizationBasis::kRequest) {
      holds.request_at_target = saturate_int64(std::ceil(all_.mean() * 100 / target_percent()));
    }
    diagnosis_.causes.emplace_back(holds);
  }

  bool find_low_limit() {
    if (all_.base <= 0 || asked_ > current_ || decision_.range.min == decision_.range.max ||
        std::ranges::count(usage_.pods, 0, &PodsUsage::Pod::limit) > 0) {
      return false;
    }
    const std::int32_t highest = saturate_int32(100 * all_.limit / all_.base);
    if (highest >= step_up_percent(target_percent(), decision_.tolerances)) return false;
    diagnosis_.causes.emplace_back(cause::LimitBelowTarget{index_, highest});
    return true;
  }

  // With pods that do not count, the steps are elsewhere, and only for a while.
  void find_steps() {
    if (asked_ != current_ || decision_.rescale || std::ssize(usage_.pods) != current_ ||
        !outcome_.unready.empty() || !outcome_.missing.empty()) {
      return;
    }
    cause::BetweenSteps steps{index_, std::nullopt, std::nullopt};
    if (current_ < decision_.range.max) {
      steps.up = step_up_percent(target_percent(), decision_.tolerances);
    }
    const std::int32_t down = step_down_percent(target_percent(), current_, decision_.tolerances);
    if (current_ > decision_.range.min && down > 0) steps.down = down;
    if (steps.up || steps.down) diagnosis_.causes.emplace_back(steps);
  }

  const DiagnosedSync& sync_;
  Diagnosis& diagnosis_;
  const SyncView& view_ = sync_.view;
  const Decision& decision_ = sync_.explanation.decision;
  const std::size_t index_ = decision_.winner;
  const MetricSpec& spec_ = sync_.autoscaler.loaded.spec.metrics[index_];
  const MetricAnswer& answer_ = view_.answers[index_];
  const MetricOutcome& outcome_ = decision_.metrics[index_];
  const std::int32_t current_ = decision_.current_replicas;
  const std::int32_t asked_ = outcome_.proposal.replicas;
  PodsUsage usage_{index_, view_.basis};
  UsageSums all_;
};

}  // namespace

void diagnose_usage(const DiagnosedSync& sync, Diagnosis& diagnosis) {
  TIGHTFIT_REQUIRE(sync.explanation.decision.winner != kNoMetric);
  DecidingMetric(sync, diagnosis).diagnose();
}

}  // namespace tightfit::hpa
