// SPDX-License-Identifier: Apache-2.0
// The short names that tables give to nodes, and the way back. All functions only read.
#pragma once

#include <string>
#include <string_view>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

// What the names of all nodes share.
struct NameAffixes {
  std::string begin;  // "gke-prod-"
  std::string end;    // ".eu-west-1.compute.internal"
};

// Both are "" unless the names are long.
NameAffixes shared_affixes(const Snapshot& snapshot);

// Returns the name of the node that `word` stands for: its whole name, the name without the shared
// affixes, or without its domain. Returns "" if there is none, or more than one. No other part of a
// name counts: the node may be gone, and the answer would be about another one.
std::string_view whole_node_name(const Snapshot& snapshot, std::string_view word);

// Returns whether a label with this key holds the node's own name, so that a new node has another
// value. The drivers of local volumes, such as TopoLVM and OpenEBS, have such labels. Thread-safe.
bool is_key_of_node_name(std::string_view key);

}  // namespace tightfit
