// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

#include "config/embedded_config.hpp"
#include "document/document.hpp"

namespace tightfit {

// The configuration that kubespray, Talos or Amazon EKS would write from this mapping of a
// document, with the apiVersion and kind that they add; nothing if the mapping has none of their
// settings. Offsets refer to `text`, the document's. Thread-safe.
std::optional<EmbeddedConfig> installer_config(const Value& map, const FieldPath& path,
                                               const Document& document, std::string_view text);

}  // namespace tightfit
