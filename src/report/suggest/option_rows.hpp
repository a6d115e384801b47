// SPDX-License-Identifier: Apache-2.0
// The names and figures of the options. They are rounded here, once, and every format and sentence
// takes them from here. All functions only read.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "report/suggest/suggest_view.hpp"

namespace tightfit {

// A saving in percent with its 90 % interval, rounded to tenths. A negative one is a further cost.
// Texts have the whole percent that is nearest to these tenths.
struct ShownSaving {
  double percent = 0;
  double low = 0;
  double high = 0;
  std::string money{};     // a month, with two significant digits; "" without prices
  std::string currency{};  // may be ""

  std::string percent_text() const;  // "10%"
  std::string range_text() const;    // "8 to 11%"
  std::string with_range() const;    // "10% (8 to 11%)"
  std::string monthly_text() const;  // "380 USD a month"; "" without prices
  std::string with_money() const;    // "10% (380 USD a month)"
};

// `monthly`: the cost that the saving is a share of.
ShownSaving shown_saving(const SuggestView& view, const Estimate& share, double monthly);

struct OptionRow {
  std::string name;       // "threshold 0.7"
  std::string json_name;  // the name, or "both" where released versions wrote that
  std::string action;     // what to do, as an imperative: "raise the autoscaler's threshold to 0.7"
  std::string to_change;  // in a few words: "one flag"; "" for the baseline
  ShownSaving saving;     // of the baseline's cost; the lasting one if it is known
  ShownSaving first;      // the same in the first days
  double nodes = 0;       // in tenths, and from 100 on in whole nodes
  std::optional<std::int64_t> evictions;  // absent with fixed nodes

  std::string nodes_text() const;
};

// Returns a row for each of Suggestion::options.
std::vector<OptionRow> option_rows(const SuggestView& view);

// "cluster-autoscaler" or "Karpenter".
std::string node_autoscaler_name(const SuggestView& view);

}  // namespace tightfit
