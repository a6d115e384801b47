// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>

#include "document/document.hpp"
#include "document/findings.hpp"
#include "kube/objects/input_record.hpp"

// The member "snapshot" of the List that `tightfit snapshot` writes: the version of the format, and
// the record of the input. A List without it is of version 1. These functions keep no state.

namespace tightfit {

// The member with its name and a comma behind it; "" if the record is empty. `redacted`: without
// the names of files and objects.
std::string stored_record_member(const InputRecord& record, bool redacted);

// Adds what the List has stored to `record`. Returns an error, with an offset but no place, for an
// unknown version or a damaged record.
std::optional<Finding> read_stored_record(const Value& list, InputRecord& record);

}  // namespace tightfit
