// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kube/objects/input_record.hpp"
#include "kube/objects/snapshot.hpp"

// Finds out what an input lacks. These functions keep no state and cannot fail.

namespace tightfit {

enum class GapReason : std::uint8_t {
  kMissingPages,
  kForbidden,
  kListingFailed,
  kUnreadableObjects,
  kSkippedWorkloads,
  kForbiddenKinds,
  kUnreadableFiles,
  kUnreadFolders,
  kOpenList,
  kCutInLog,
  kSomeNamespaces,
  kNoPods,
  kEmptyNodes,
  kMissingNodes,
};

enum class GapLevel : std::uint8_t {
  kProvable,  // an unknown part of the cluster is missing
  kDropped,   // objects of the input were left out
  kProbable,  // something that matters seems to be missing; the user may know better
};

struct GapTraits {  // NOLINT(clang-analyzer-optin.performance.Padding): in the order of its table
  GapReason reason;
  std::string_view name;  // in JSON and in snapshots
  GapLevel level;
  std::string_view summary;  // a message without names, for a redacted snapshot
};

const GapTraits& gap_traits(GapReason reason);
std::optional<GapReason> parse_gap_reason(std::string_view name);

// Keeps the first gap of each reason, the gravest reason first.
void add_gap(InputRecord& record, InputGap gap);
bool has_gap(const InputRecord& record, GapReason reason);
bool has_gap(const InputRecord& record, GapLevel level);

// Adds a gap if one of `names` is a folder with inputs in its subfolders.
void find_unread_folders(const std::vector<std::string>& names, InputRecord& record);

// Whether the snapshot is known to have all pods that the API server had.
bool has_all_pods(const Snapshot& snapshot);

// Returns the gap by which the input lacks most pods of the cluster, or may lack them; else null.
// No saving can be told from such an input.
const InputGap* gap_of_most_pods(const InputRecord& record);

// The sign, if any, that pods are missing from a snapshot with nodes.
std::optional<InputGap> guess_missing_pods(const Snapshot& snapshot);

}  // namespace tightfit
