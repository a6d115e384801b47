// SPDX-License-Identifier: Apache-2.0
#include "simulate/comparison.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "api/resource_list.hpp"
#include "base/names.hpp"
#include "base/text.hpp"
#include "disruption/drain/drain.hpp"
#include "threads/for_each_index.hpp"

namespace tightfit {

namespace {

std::vector<std::int64_t> sorted(const std::vector<std::vector<std::int64_t>>& runs,
                                 std::size_t measure) {
  std::vector<std::int64_t> values;
  for (const std::vector<std::int64_t>& run : runs) values.push_back(run[measure]);
  std::sort(values.begin(), values.end());
  return values;
}

}  // namespace

std::int64_t ComparedConfiguration::median(std::size_t measure) const {
  return sorted(runs, measure)[(runs.size() - 1) / 2];
}

std::int64_t ComparedConfiguration::lowest(std::size_t measure) const {
  return sorted(runs, measure).front();
}

std::int64_t ComparedConfiguration::highest(std::size_t measure) const {
  return sorted(runs, measure).back();
}

Comparison compare(const Measurer& measurer, const std::vector<Configuration>& configurations,
                   const ComparisonOptions& options) {
  const Scene& scene = measurer.scene();
  Comparison comparison;
  comparison.now = measurer.measure_now();
  comparison.baseline = measurer.measure(nodes_now(scene));
  for (const Configuration& configuration : configurations) {
    comparison.configurations.push_back({configuration.name, {}, {}});
    comparison.configurations.back().runs.resize(options.orders);
  }
  std::vector<std::size_t> runs;
  for (std::size_t run = 0; run < configurations.size() * options.orders; ++run) {
    const std::size_t place = run / options.orders;
    const std::size_t seed = run % options.orders;
    if (!options.known.empty()) comparison.configurations[place].runs = options.known[place];
    const bool known = !comparison.configurations[place].runs[seed].empty() && seed > 0;
    if (!known && run % options.shard.count == options.shard.index) runs.push_back(run);
  }
  if (options.progress != nullptr) options.progress->total = runs.size() * scene.asked_count();
  for_each_index(runs.size(), 1, options.threads, [&](std::size_t job) {
    const std::size_t run = runs[job];
    const std::size_t place = run / options.orders;
    const std::size_t seed = run % options.orders;
    ComparedConfiguration& compared = comparison.configurations[place];
    SimulationRun result =
        run_simulation(scene, configurations[place], options.seed + seed, options.progress);
    compared.runs[seed] = measurer.measure(result.nodes);
    if (seed == 0) compared.first = std::move(result);
  });
  return comparison;
}

void check_drains(const Measurer& measurer, const Configuration& today, Comparison& comparison) {
  constexpr std::size_t kMostPods = 2'000;
  const Snapshot& snapshot = measurer.scene().snapshot();
  if (snapshot.pods.size() > kMostPods) return;
  const Scene running(snapshot, {});
  for (std::size_t i = 1; i < comparison.configurations.size(); ++i) {
    ComparedConfiguration& compared = comparison.configurations[i];
    const std::vector<NodeFill> fill = measurer.fill(compared.first.nodes);
    NodeList empty;
    for (schedule::NodeId node = 0; node < fill.size(); ++node) {
      if (!fill[node].used) empty.push_back(node);
    }
    const bool is_typical = std::ssize(empty) >= compared.median(measurer.place("nodesEmpty"));
    compared.drain_suffices = !empty.empty() && is_typical && can_drain(running, today, empty, {});
  }
}

namespace {

constexpr std::pair<std::string_view, Condition::Operator> kOperators[] = {
    // The longer ones first.
    {"<=", Condition::Operator::kLessEqual}, {">=", Condition::Operator::kGreaterEqual},
    {"==", Condition::Operator::kEqual},     {"!=", Condition::Operator::kOther},
    {"<", Condition::Operator::kLess},       {">", Condition::Operator::kGreater}};

Status error(std::string message) {
  return {StatusCode::kInvalidArgument, 0, 0, std::move(message)};
}

std::optional<std::int64_t> parse_number(std::string_view text, const Measure& measure) {
  constexpr Money kOne = 1'000'000;
  if (measure.unit == MeasureUnit::kAmount) {
    const auto parsed = parse_quantity(text, kDefaultSemantics);
    const auto* quantity = std::get_if<Quantity>(&parsed);
    if (quantity == nullptr) return std::nullopt;
    return counted_amount(measure.resource(), *quantity);
  }
  const bool percent = measure.unit == MeasureUnit::kPercent;
  if (percent && text.ends_with('%')) text = trimmed(text.substr(0, text.size() - 1));
  const std::optional<Money> number = parse_money(text);
  if (!number || measure.unit == MeasureUnit::kMoney) return number;
  const Money step = percent ? kOne / 10 : kOne;
  return *number % step == 0 ? std::optional(*number / step) : std::nullopt;
}

std::string_view without_extension(std::string_view name) {
  return name.substr(0, name.rfind('.'));
}

std::optional<std::size_t> find_name(std::string_view name, const std::vector<std::string>& names) {
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (names[i] == name) return i;
  }
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (without_extension(names[i]) == name) return i;
  }
  return std::nullopt;
}

std::string listed(const std::vector<std::string_view>& names) {
  std::string text;
  for (const std::string_view name : names) (text += text.empty() ? "" : ", ") += name;
  return text;
}

}  // namespace

bool Condition::holds(std::int64_t value, std::int64_t than) const {
  switch (op) {
    case Operator::kLess:
      return value < than;
    case Operator::kLessEqual:
      return value <= than;
    case Operator::kGreater:
      return value > than;
    case Operator::kGreaterEqual:
      return value >= than;
    case Operator::kEqual:
      return value == than;
    case Operator::kOther:
      return value != than;
  }
  return false;
}

Result<Condition> parse_condition(std::string_view text, const std::vector<Measure>& measures,
                                  const std::vector<std::string>& names) {
  Condition condition;
  condition.text = text;
  const std::size_t at = text.find_first_of("<>=!");
  const auto* const op =
      std::find_if(std::begin(kOperators), std::end(kOperators), [&](const auto& known) {
        return at != text.npos && text.substr(at).starts_with(known.first);
      });
  if (op == std::end(kOperators)) {
    return error("must be such as \"nodesUsed > " + (names.empty() ? "10" : names.front()) +
                 "\", got " + quoted(text));
  }
  condition.op = op->second;

  const std::string_view name = trimmed(text.substr(0, at));
  std::vector<std::string_view> known;
  for (const Measure& measure : measures) known.push_back(measure.name);
  const auto found = std::find(known.begin(), known.end(), name);
  if (found == known.end() && name.ends_with("Price") &&
      std::count(known.begin(), known.end(), "monthlyPrice") == 0) {
    return error(std::string(name) + " needs node prices: --price, --prices or --price-label");
  }
  if (found == known.end()) {
    const std::string_view near = nearest_name(name, known);
    return error("there is no measure " + quoted(name) +
                 (near.empty() ? "; it is one of " + listed(known)
                               : "; did you mean " + std::string(near) + "?"));
  }
  condition.measure = static_cast<std::size_t>(found - known.begin());

  const std::string_view other = trimmed(text.substr(at + op->first.size()));
  if (other == "now") {
    condition.other = Condition::Other::kNow;
  } else if (const auto configuration = find_name(other, names)) {
    condition.other = Condition::Other::kConfiguration;
    condition.configuration = *configuration;
  } else if (const auto number = parse_number(other, measures[condition.measure])) {
    condition.number = *number;
  } else {
    std::vector<std::string_view> all = {"a number", "now"};
    all.insert(all.end(), names.begin(), names.end());
    return error("must be compared with one of " + listed(all) + ", got " + quoted(other));
  }
  return condition;
}

std::vector<std::size_t> find_failed(const Condition& condition, const Comparison& comparison) {
  const std::vector<ComparedConfiguration>& all = comparison.configurations;
  std::int64_t than = condition.number;
  if (condition.other == Condition::Other::kNow) than = comparison.baseline[condition.measure];
  if (condition.other == Condition::Other::kConfiguration) {
    than = all[condition.configuration].median(condition.measure);
  }
  std::vector<std::size_t> failed;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all.size() > 1 && i == condition.configuration) continue;
    if (condition.holds(all[i].median(condition.measure), than)) failed.push_back(i);
  }
  return failed;
}

}  // namespace tightfit
