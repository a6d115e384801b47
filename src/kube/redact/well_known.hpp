// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

// The exact lists of texts that are the same in everybody's cluster, and that `snapshot --redact`
// therefore keeps. A text that code compares an object's field with must be in one of them, or have
// a meaning in cli/text_meanings.cpp. These functions are thread-safe.

namespace tightfit {

// A kind, a value of an enumeration, a public label, annotation, taint, driver or device.
bool is_well_known(std::string_view text);

// These are ordinary words, which count only in their own place.
bool is_well_known_resource(std::string_view name);
bool is_well_known_volume_type(std::string_view name);
bool is_well_known_api_part(std::string_view group_or_version);
bool is_scheduler_word(std::string_view word);  // of kube-scheduler's messages

}  // namespace tightfit
