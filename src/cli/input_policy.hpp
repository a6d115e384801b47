// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "cli/command.hpp"
#include "kube/objects/snapshot.hpp"

// What a command may answer if its input is incomplete. docs/input.md has the rules.

namespace tightfit::cli {

// What the answer of a command is about.
enum class Scope : std::uint8_t {
  kObjects,    // single objects, whatever else the cluster has
  kPlacement,  // where single pods go
  kNewPods,    // room for new pods in the whole cluster, which may be empty
  kCluster,    // the whole cluster as it is
};

// Call it after reading: puts the record of the input into the invocation, and takes the rules of
// the cluster's release unless the user chose some. Fails if too much is missing for `scope`.
std::optional<Failure> accept_input(const Snapshot& snapshot, Scope scope, Invocation& invocation);

// Call it after the command: adds the caveats about the input to its answer, and keeps --fail-on
// from passing if a caveat could make it fail.
Outcome qualify_outcome(Outcome outcome, const Invocation& invocation);

// For an answer that scripts act on. Returns whether the input is incomplete, or a manifest is
// misread; if so, a list of names is withheld.
bool withhold_if_incomplete(const Invocation& invocation, Answer& answer);

}  // namespace tightfit::cli
