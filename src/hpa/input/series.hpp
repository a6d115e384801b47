// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/semantics.hpp"
#include "document/document.hpp"
#include "hpa/autoscaler_model.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit::hpa {

// Values of metrics over time, from CSV and from Prometheus.

struct Point {
  Millis at = 0;           // since 1970
  std::int64_t value = 0;  // milli-units

  friend bool operator==(const Point&, const Point&) = default;
};

struct Series {
  std::string autoscaler{};  // namespace/name; empty: all that have a metric of that name
  std::string metric{};      // a resource's or a metric's name
  std::string pod{};         // empty: the sum of all pods, or not about pods
  std::string container{};
  std::vector<Point> points{};  // in the order of time, without repeated times
};

struct SeriesSet {
  std::vector<Series> series{};
  std::size_t gaps = 0;  // values that were NaN or empty, which give no points
  std::size_t sums = 0;  // series that join_series() dropped
};

// A quantity in milli-units, or what was expected instead.
struct MilliText {
  std::optional<std::int64_t> milli{};
  std::string expected{};
};
MilliText milli_of(std::string_view text, Semantics semantics);

// Bounds on one text; a larger one is refused.
inline constexpr std::size_t kMaxSeriesBytes = std::size_t{256} << 20;
inline constexpr std::size_t kMaxColumns = 10'000;
inline constexpr DocumentLimits kPrometheusLimits{.text_bytes = std::size_t{64} << 20,
                                                  .values = 4'000'000};

// What settles the reading of a table that has several.
struct CsvOptions {
  std::string time_format{};          // as TimeColumn takes it
  bool pod_columns = false;           // with `metric`, every column is a pod, whatever its name
  std::set<std::string> metrics{};    // of the autoscalers: other columns may hold any text
  std::set<std::string> workloads{};  // their targets, by whose names pods are recognized
};

// CSV (RFC 4180) with a header, in the forms that docs/hpa.md lists. Columns: the time,
// optionally "pod" and "container", and one for each metric, named METRIC or NAMESPACE/NAME:METRIC
// for one autoscaler. `metric` names the only column, or all if they are pods. Infinities, repeated
// times and times that change direction are refused. Appends to `set`. Returns the errors; if there
// are any, do not use `set`.
std::vector<Finding> read_csv_series(std::string_view text, const std::string& file,
                                     std::string_view metric, Semantics semantics, SeriesSet& set,
                                     const CsvOptions& options = {});

// Reads Prometheus' answer to a range query, or the parts of it that tools print: "data", or only
// the results. `metric` names the metric like a column of CSV; if it is empty, the label __name__
// does. The labels pod and container are kept. Two results that differ only in other labels are
// refused. Values are as above.
std::vector<Finding> read_prometheus_series(std::string_view text, const std::string& file,
                                            std::string_view metric, Semantics semantics,
                                            SeriesSet& set);

// Reads either format.
std::vector<Finding> read_series(std::string_view text, const std::string& file,
                                 std::string_view metric, Semantics semantics, SeriesSet& set,
                                 const CsvOptions& options = {});

struct SeriesFile {
  std::string name;
  SeriesSet set;
};

// Joins several files, in any order, into one recording that counts nothing twice:
// - If several files have the same series, it goes on from one file to the next. The last point of
//   one may be the first of the next, as range queries include both ends. Files that overlap are
//   refused.
// - A pod's series without a container is dropped if the same file has series for its containers,
//   because it is their sum. Any other sum next to its parts at the same time is refused, and so
//   are series by pod next to series by container.
// - If the recording continues after the last point of a series, that series gets a final 0.
// - Series that are sampled one after another begin and end together.
// Returns the errors; if there are any, do not use `joined`.
std::vector<Finding> join_series(std::vector<SeriesFile> files, SeriesSet& joined);

}  // namespace tightfit::hpa
