// SPDX-License-Identifier: Apache-2.0
// The sentences of answers. They are the same for people and for programs.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "api/pod_choice.hpp"
#include "cluster/workloads.hpp"
#include "explain/pod_answer.hpp"
#include "report/render/statement.hpp"
#include "report/render/table.hpp"

namespace tightfit {

// "RequestedToCapacityRatio by the shape 0:0, 100:10".
std::string strategy_text(ScoringStrategyType strategy,
                          const std::vector<UtilizationShapePoint>& shape);
// The pods that a rule of TightFitArgs applies to: "pods that request nvidia.com/*".
std::string pods_text(const PodChoice& pods);

// "0:0, 100:10".
std::string shape_text(const std::vector<UtilizationShapePoint>& shape);

// The whole answer in one line: the chosen node and its lead, or why the pod fits nowhere, in
// kube-scheduler's words unless a cause is given.
Statement headline(const SnapshotCluster& cluster, const PodAnswer& answer,
                   const std::string& cause = "");

// Why a pod waits by its status, if that is about something that is not considered here; ""
// otherwise.
std::string_view unconsidered_reason(const PodAnswer& answer);

// Why the pod fits nowhere, as kube-scheduler would write it to the pod's status, without the part
// about preemption. Empty if the pod gets a node.
std::string failure_message(const SnapshotCluster& cluster, const Placement& placement);
// The same in a shorter form for people.
std::string short_failure_message(const SnapshotCluster& cluster, const Placement& placement);
// Such a message without the end of a very long list of reasons.
std::string without_long_end(const std::string& message);

// "Insufficient cpu, Insufficient memory".
std::string reasons_text(const schedule::Refusal& refusal);
// The same in fewer words: "Insufficient cpu, memory".
std::string short_reasons_text(const schedule::Refusal& refusal);
// Its details: "cpu: 2 asked, 1810m of 7910m free"; "" if it has none.
std::string obstacle_text(const Obstacle& obstacle, OutputFormat format);
// How much of each request a node has: "1.81 cores free (needs 2)".
std::string shortages_text(const std::vector<schedule::Shortage>& shortages);

// "It is too large for every node: the largest one has 3.92 of 4 cores."
std::string oversize_text(const Oversize& oversize);

// "It would go to worker-3 if it requested cpu 1800m instead of 2."
std::string remedy_text(const SnapshotCluster& cluster, const Remedy& remedy);

}  // namespace tightfit
