// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "kube/redact/text_meaning.hpp"

namespace tightfit {

// Replaces every text in the objects by a made-up one, unless it is well known (well_known.hpp), or
// is an amount or a time in a field that takes one. Each object is valid JSON as PartsReader writes
// it. All objects of a cluster must be passed at once. Thread-safe.
void redact(const std::vector<std::string*>& objects, TextMeaning meaning);

}  // namespace tightfit
