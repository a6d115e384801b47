// SPDX-License-Identifier: Apache-2.0
// Why node autoscalers keep nodes, for people and for programs.
#pragma once

#include <string>

#include "disruption/autoscaler/growth_limits.hpp"
#include "disruption/autoscaler/scale_down.hpp"
#include "prices/prices.hpp"
#include "report/render/answer.hpp"

namespace tightfit {

// The answer of `explain node/NAME` in any format. kCsv has a row for each blocker, and kName the
// blocking pods.
Answer node_answer_report(const NodeAnswer& answer, const NodeAutoscaling& autoscaling,
                          const Prices& prices, const OutputStyle& style);

// The section of `drain` for kTable and kWide, after an empty line. It is left out if the
// autoscaler is only assumed, no workload blocks, and a higher threshold frees nothing.
void add_scale_down(const ScaleDownAnswer& answer, const Prices& prices, const OutputStyle& style,
                    Answer& out);
Json scale_down_json(const ScaleDownAnswer& answer, const Prices& prices);

// "Node group batch would need 3 nodes, but its maximum is 2.", and what to raise.
std::string limit_text(const ExceededLimit& limit);
Json limits_json(const std::vector<ExceededLimit>& limits);
// Adds to the explanation of a pod, below its first sentence, why no node comes for it.
void add_limits(const std::vector<ExceededLimit>& limits, const OutputStyle& style, Answer& out);

// The sentences on the nodes that Karpenter replaces, and on oversized ones that stay.
// Without `prices` they name no saving. `condition` follows the claim that it can replace nodes.
std::vector<std::string> replacement_sentences(const ScaleDownAnswer& answer, const Prices* prices,
                                               std::string_view condition = "");

}  // namespace tightfit
