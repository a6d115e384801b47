// SPDX-License-Identifier: Apache-2.0
// What `explain` says about protectReplicas, avoidNodes, replicaLimits and packDomains of
// TightFitArgs. All functions are thread-safe.
#pragma once

#include <cstddef>
#include <string>

#include "report/explain_report.hpp"

namespace tightfit {

// Says which node the limits have kept the pod from, and which limit its own node exceeds. Returns
// "" if the limits make no difference.
std::string replica_limit_text(const SnapshotCluster& cluster, const PodAnswer& answer);

// Names the sentence of the replica rule for which the pod's node beats the node of this rank.
// Returns "" if something else decides between the two.
std::string replica_rule_text(const SnapshotCluster& cluster, const PodAnswer& answer,
                              std::size_t rank);

// Says how each limit judges one node, and what becomes of the node's score.
void add_replica_arithmetic(const FitArithmetic& fit, Answer& out);

// Adds the members about the limits to a node of the JSON output, if limits apply to the pod.
void add_replica_members(const FitArithmetic& fit, Json& node);

}  // namespace tightfit
