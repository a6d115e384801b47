// SPDX-License-Identifier: Apache-2.0
#include "hpa/input/series.hpp"

#include <array>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "api/object_fields.hpp"
#include "api/quantity.hpp"
#include "base/text.hpp"
#include "document/document.hpp"
#include "document/findings.hpp"
#include "document/table_text.hpp"
#include "hpa/autoscaler_model.hpp"
#include "hpa/input/series_value.hpp"

namespace tightfit::hpa {

namespace {

bool is_infinite(std::string_view text) {
  if (!text.empty() && (text.front() == '+' || text.front() == '-')) text.remove_prefix(1);
  return text == "Inf" || text == "inf" || text == "Infinity" || text == "infinity";
}

// Reads short decimal numbers, which nearly all values are, faster than parse_quantity().
std::optional<std::int64_t> short_decimal(std::string_view text) {
  constexpr std::size_t kDigitsOfSafety = 15;
  if (text.empty() || text.size() > kDigitsOfSafety) return std::nullopt;
  std::int64_t value = 0;
  std::size_t decimals = 0;
  bool point = false;
  bool digit = false;
  bool rest = false;  // there are digits after the third decimal: round up
  for (const char c : text) {
    if (c == '.' && !point) {
      point = true;
      continue;
    }
    if (c < '0' || c > '9') return std::nullopt;
    digit = true;
    if (point && ++decimals > 3) {
      rest = rest || c != '0';
    } else {
      value = value * 10 + (c - '0');
    }
  }
  if (!digit) return std::nullopt;
  for (std::size_t i = decimals; i < 3; ++i) value *= 10;
  return value + (rest ? 1 : 0);
}

}  // namespace

MilliText milli_of(std::string_view text, Semantics semantics) {
  const auto parsed = parse_quantity(trimmed(text, " "), semantics);
  if (const auto* error = std::get_if<QuantityError>(&parsed)) {
    return {{}, "a quantity (expected " + std::string(describe(*error)) + ")"};
  }
  const auto& quantity = std::get<Quantity>(parsed);
  if (!quantity.milli_fits()) return {{}, "a quantity whose thousandths fit in 64 bits"};
  return {quantity.milli_value(), {}};
}

SeriesValue series_value(std::string_view text, Semantics semantics) {
  if (const auto value = short_decimal(text)) return {.milli = value};
  if (text.empty() || text == "NaN" || text == "nan") return {.milli = {}, .gap = true};
  if (is_infinite(text)) return {.milli = {}, .expected = "a finite quantity"};
  MilliText result = milli_of(text, semantics);
  return {.milli = result.milli, .expected = std::move(result.expected)};
}

void set_name(Series& series, std::string_view name) {
  const std::size_t colon = name.find(':');
  // Kubernetes' names have no colon, so the first one ends NAMESPACE/NAME.
  const bool addressed = colon != name.npos && name.substr(0, colon).find('/') != name.npos;
  if (addressed) series.autoscaler = name.substr(0, colon);
  series.metric = addressed ? name.substr(colon + 1) : name;
}

std::string order_flaw(const Series& series, Millis at) {
  if (series.points.empty() || series.points.back().at < at) return "";
  const std::string last = time_text(series.points.back().at);
  if (series.points.back().at == at) return "must not set a time twice, got " + last + " again";
  return "must not go back in time, got " + time_text(at) + " after " + last;
}

namespace {

using Fields = ObjectFields<ValueNode, ValueReport>;

class PrometheusReader {
 public:
  PrometheusReader(Fields& fields, std::string_view metric, SeriesSet& set)
      : fields_(fields), metric_(metric), set_(set) {}

  void read(const ValueNode& root) {
    const FieldPath top;
    if (root.kind() == ValueKind::kList) return read_results(root, top);
    const auto [status, error, data, type] =
        fields_.members<4>(root, top, {"status", "error", "data", "resultType"});
    if (status.kind() == ValueKind::kNull && type.kind() != ValueKind::kNull) {
      return read_data(root, top);
    }
    if (status.kind() == ValueKind::kNull) {
      return refuse(root, top.child("status"),
                    "must be set, as in Prometheus' answer to a range query");
    }
    const std::string_view said = fields_.text(status, top.child("status"));
    if (said != "success") {
      const std::string_view why = fields_.text(error, top.child("error"));
      refuse(status, top.child("status"),
             "must be \"success\", got " + quoted(said) +
                 (why.empty() ? "" : " (" + quoted(why) + ")"));
      return;
    }
    const FieldPath path = top.child("data");
    if (data.kind() == ValueKind::kNull) return refuse(root, path, "must be set");
    read_data(data, path);
  }

 private:
  void refuse(const ValueNode& node, const FieldPath& path, const std::string& message) {
    fields_.report().say(node, path, message);
  }

  void read_data(const ValueNode& data, const FieldPath& path) {
    const auto [type, result] = fields_.members<2>(data, path, {"resultType", "result"});
    const std::string_view kind = fields_.text(type, path.child("resultType"));
    if (kind == "matrix") return read_results(result, path.child("result"));
    refuse(type, path.child("resultType"),
           "must be \"matrix\", the answer to a range query (/api/v1/query_range), got " +
               quoted(kind));
  }

  void read_results(const ValueNode& results, const FieldPath& path) {
    fields_.items(results, path,
                  [&](const ValueNode& item, const FieldPath& at) { read_result(item, at); });
  }

  void read_result(const ValueNode& item, const FieldPath& path) {
    const auto [metric, values, histograms, value] =
        fields_.members<4>(item, path, {"metric", "values", "histograms", "value"});
    if (value.kind() != ValueKind::kNull) {
      refuse(value, path.child("value"),
             "must be \"values\", the answer to a range query (/api/v1/query_range)");
      return;
    }
    const FieldPath metric_path = path.child("metric");
    Series series;
    std::string name(metric_);
    for (const schedule::Label& label : fields_.labels(metric, metric_path)) {
      if (label.key == "pod") series.pod = label.value;
      if (label.key == "container") series.container = label.value;
      if (label.key == "__name__" && metric_.empty()) name = label.value;
    }
    set_name(series, name);
    if (series.metric.empty()) {
      refuse(metric, metric_path, "must have the label __name__, or a name be given with the file");
      return;
    }
    if (!seen_.insert({series.metric, series.pod, series.container}).second) {
      refuse(metric, metric_path,
             "must differ from the other results in the labels pod or container: aggregate in the "
             "query");
      return;
    }
    if (histograms.kind() != ValueKind::kNull) {
      refuse(histograms, path.child("histograms"),
             "must be numbers, got a native histogram: the query must turn it into a number");
    }
    fields_.items(values, path.child("values"), [&](const ValueNode& sample, const FieldPath& at) {
      read_sample(sample, at, series);
    });
    set_.series.push_back(std::move(series));
  }

  void read_sample(const ValueNode& node, const FieldPath& path, Series& series) {
    const Value& sample = *node.value();
    const bool pair = sample.kind == ValueKind::kList && sample.items.size() == 2 &&
                      sample.items[0]->kind == ValueKind::kNumber &&
                      (sample.items[1]->kind == ValueKind::kString ||
                       sample.items[1]->kind == ValueKind::kNumber);
    const auto at = pair ? parse_unix_time(sample.items[0]->text) : std::nullopt;
    if (!at) {
      refuse(node, path,
             "must be [seconds since 1970, \"value\"], got " +
                 (pair ? describe(*sample.items[0]) : describe(sample)));
      return;
    }
    const Value& written = *sample.items[1];
    const SeriesValue value = series_value(written.text, fields_.semantics());
    if (value.gap) {
      ++set_.gaps;
    } else if (!value.milli) {
      refuse(ValueNode(&written, true), path.index(1),
             "must be " + value.expected + ", got " + quoted(written.text));
    } else if (const std::string flaw = order_flaw(series, *at); !flaw.empty()) {
      refuse(ValueNode(sample.items[0], true), path.index(0), flaw);
    } else {
      series.points.push_back({*at, *value.milli});
    }
  }

  Fields& fields_;
  std::string_view metric_;
  SeriesSet& set_;
  std::set<std::array<std::string, 3>> seen_;
};

}  // namespace

std::vector<Finding> read_prometheus_series(std::string_view text, const std::string& file,
                                            std::string_view metric, Semantics semantics,
                                            SeriesSet& set) {
  const Document document = read_json(text, kPrometheusLimits);
  std::vector<Finding> errors;
  if (document.error) {
    errors.push_back({.message = *document.error, .offset = document.error_offset});
  } else {
    ValueReport report(errors, 0);
    Fields fields(semantics, report);
    PrometheusReader(fields, metric, set).read(ValueNode(document.root, document.json));
  }
  if (errors.empty()) return errors;
  const TextLines lines(text, kPrometheusLimits.text_bytes);
  for (Finding& error : errors) {
    error.place.file = file;
    lines.locate(error);
  }
  return errors;
}

std::vector<Finding> read_series(std::string_view text, const std::string& file,
                                 std::string_view metric, Semantics semantics, SeriesSet& set,
                                 const CsvOptions& options) {
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  std::string_view begin = text;
  begin.remove_prefix(std::min(begin.find_first_not_of(" \t\r\n"), begin.size()));
  const std::string_view first_line = begin.substr(0, begin.find('\n'));
  if (first_line.ends_with(" =>")) {
    return {{{file, 1, 1}, "this is promtool's output for people: run it with -o json"}};
  }
  const bool json = begin.starts_with('{') || begin.starts_with('[');
  return json ? read_prometheus_series(text, file, metric, semantics, set)
              : read_csv_series(text, file, metric, semantics, set, options);
}

}  // namespace tightfit::hpa
