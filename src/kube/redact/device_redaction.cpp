// SPDX-License-Identifier: Apache-2.0
// All that a selector can compare is replaced word by word, even if it is well known, so that equal
// texts stay equal and drivers and pools keep their order.
#include "kube/redact/device_redaction.hpp"

#include <nlohmann/json.hpp>
#include <string>
#include <variant>

#include "api/quantity.hpp"
#include "base/text.hpp"
#include "kube/devices/cel_selector.hpp"
#include "kube/devices/semantic_version.hpp"

namespace tightfit {
namespace {

std::string redacted_expression(const std::string& text, Pseudonyms& names) {
  const std::optional<CelSelector> selector = CelSelector::parse(text);
  const auto rename = [&names](std::string_view word) { return names.words(word); };
  return (selector ? selector->renamed(rename) : std::nullopt).value_or("redacted");
}

// A version with letters becomes an invalid one, which makes the device's selectors not sure.
bool stays_in_device(std::string_view key, const std::string& text) {
  if (key == "version") {
    return SemanticVersion::parse(text) && text.find_first_of("-+") == std::string::npos;
  }
  return (key == "value" || key == "default" || key == "validValues" || key == "min" ||
          key == "max" || key == "step") &&
         std::holds_alternative<Quantity>(parse_quantity(trimmed(text, " "), Semantics::k138));
}

// The value of an attribute, a capacity or a counter, or the member `key` of one.
nlohmann::ordered_json redacted_value(std::string_view key, nlohmann::ordered_json value,
                                      Pseudonyms& names) {
  if (value.is_string()) {
    const auto& text = value.get_ref<const std::string&>();
    return stays_in_device(key, text) ? value : nlohmann::ordered_json(names.words(text));
  }
  if (!value.is_structured()) return value;
  for (const auto& field : value.items()) {
    field.value() = redacted_value(value.is_array() ? key : std::string_view(field.key()),
                                   field.value(), names);
  }
  return value;
}

// Attributes, capacities or counters.
nlohmann::ordered_json redacted_entries(const nlohmann::ordered_json& map, Pseudonyms& names) {
  auto result = nlohmann::ordered_json::object();
  for (const auto& entry : map.items()) {
    result[names.words(entry.key())] = redacted_value("value", entry.value(), names);
  }
  return result;
}

}  // namespace

std::optional<nlohmann::ordered_json> redact_device_member(std::string_view field,
                                                           std::string_view key,
                                                           const nlohmann::ordered_json& value,
                                                           Pseudonyms& names) {
  using Result = std::optional<nlohmann::ordered_json>;
  const auto made = [](nlohmann::ordered_json json) {
    return Result(std::in_place, std::move(json));
  };
  const bool of_request = field == "requests" || field == "firstAvailable" || field == "exactly";
  if (field == "constraints" && key == "requests" && value.is_array()) {
    auto list = nlohmann::ordered_json::array();
    for (const auto& name : value) {
      list.push_back(name.is_string() ? names.words(name.get_ref<const std::string&>()) : "");
    }
    return made(std::move(list));
  }
  if (value.is_string()) {
    const auto& text = value.get_ref<const std::string&>();
    if (key == "expression") return made(redacted_expression(text, names));
    if (key == "resource" && text == "pods") return made(value);
    if (key == "driver" || key == "pool" || key == "request" || (of_request && key == "name") ||
        key.ends_with("Attribute")) {
      return made(names.words(text));
    }
  }
  if (!value.is_object()) return std::nullopt;
  if (key == "pool") {
    nlohmann::ordered_json pool = value;
    pool["name"] = names.words(value.value("name", ""));
    return made(std::move(pool));
  }
  if (of_request && key == "capacity") {
    auto capacity = nlohmann::ordered_json::object();
    capacity["requests"] =
        redacted_entries(value.value("requests", nlohmann::ordered_json()), names);
    return made(std::move(capacity));
  }
  if (key == "attributes" || key == "capacity" || key == "consumedCapacity" || key == "counters") {
    return made(redacted_entries(value, names));
  }
  return std::nullopt;
}

}  // namespace tightfit
