// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "core/policy.hpp"
#include "report/render/table.hpp"

namespace tightfit {

// The value as block YAML, which every YAML 1.1 or 1.2 reader takes for the same value: texts that
// one of them would read as something else are quoted.
std::string yaml_text(const nlohmann::ordered_json& value);

// Escapes a text for an XML element or attribute. Also applies visible_text (base/text.hpp).
std::string xml_text(std::string_view text);

using Json = nlohmann::ordered_json;

// Makes a document with our apiVersion and this kind. Members keep the order in which they are set.
Json make_document(std::string_view kind);

inline Json text_or_null(std::string_view text) { return text.empty() ? Json() : Json(text); }
// Returns what `convert` makes of the target of a pointer or an optional, or null if there is none.
template <typename Maybe, typename Convert = std::identity>
Json or_null(const Maybe& maybe, Convert convert = {}) {
  return maybe ? Json(std::invoke(convert, *maybe)) : Json();
}
// Returns an array with what `convert` makes of each item.
template <typename Items, typename Convert>
Json json_list(const Items& items, Convert convert) {
  Json list = Json::array();
  for (const auto& item : items) list.push_back(std::invoke(convert, item));
  return list;
}

// As indented JSON or as YAML (kJson, kYaml), ended by a newline. Integers are exact, and control
// characters are escaped.
std::string document_text(const Json& document, OutputFormat format);
// The same text in pieces, and then "", for a document with the further member `items`. Only one
// item is in memory at a time. REQUIRES: `next_item` returns at least one before null.
std::function<std::string()> document_pieces(Json head, std::function<Json()> next_item,
                                             OutputFormat format);

// An amount of a resource (milli-CPU for cpu) as {"value": 500, "quantity": "500m"}.
Json amount_json(std::string_view resource, std::int64_t amount);
// The same for thousandths of devices. `value` is rounded up, as Kubernetes reads the quantity.
Json share_json(std::int64_t thousandths);

Json shape_json(const std::vector<UtilizationShapePoint>& shape);

}  // namespace tightfit
