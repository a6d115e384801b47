// SPDX-License-Identifier: Apache-2.0
#include "kube/schema/field_rules.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/names.hpp"
#include "base/text.hpp"
#include "kube/schema/manifest_check.hpp"
#include "manifest/api_types.hpp"

namespace tightfit::validation {
namespace {

std::string invalid(std::string_view text, std::string_view problem) {
  return problem.empty() ? ""
                         : fmt::format("invalid value {}: {}", tightfit::quoted(text), problem);
}

void check_form(const Spot& spot, bool is_valid, std::string_view problem) {
  if (!is_valid && !spot.text().empty()) spot.refuse(invalid(spot.text(), problem));
}

void string_entry(const Spot& entry, const std::string& key_problem) {
  if (!key_problem.empty()) entry.refuse("invalid key: " + key_problem);
  if (entry && !entry.is_string()) {
    entry.refuse("expected a string, got " + describe(*entry.value()));
  }
}

}  // namespace

Spot::Spot(const Value& value, std::string path, std::vector<ManifestError>& errors)
    : value_(&value), offset_(value.offset), path_(std::move(path)), errors_(&errors) {}

Spot Spot::below(const Value* value, std::string path, std::string_view key) const {
  Spot spot = *this;
  spot.value_ = value != nullptr && value->kind != ValueKind::kNull ? value : nullptr;
  if (value != nullptr) spot.offset_ = value->offset;
  spot.path_ = std::move(path);
  spot.key_ = key;
  return spot;
}

Spot Spot::operator[](std::string_view field) const {
  return below(value_ == nullptr ? nullptr : value_->find(field),
               fmt::format("{}{}{}", path_, path_.empty() ? "" : ".", field));
}

std::vector<Spot> Spot::items() const {
  std::vector<Spot> all;
  if (value_ == nullptr) return all;
  all.reserve(value_->items.size());
  for (const Value* item : value_->items) {
    all.push_back(below(item, fmt::format("{}[{}]", path_, all.size())));
  }
  return all;
}

std::vector<Spot> Spot::entries() const {
  std::vector<Spot> all;
  if (value_ == nullptr) return all;
  const FieldPath root;
  for (const Member& member : value_->members) {
    if (member.shadowed) continue;
    all.push_back(below(member.value, path_ + root.key(member.key).str(), member.key));
  }
  return all;
}

bool Spot::is_empty() const {
  return value_ == nullptr || (is_string() && value_->text.empty()) ||
         (value_->kind == ValueKind::kList && value_->items.empty());
}

std::string_view Spot::text(std::string_view otherwise) const {
  return value_ == nullptr || value_->text.empty() ? otherwise : std::string_view(value_->text);
}

std::int64_t Spot::number(std::int64_t otherwise) const {
  return value_ != nullptr && value_->integral ? value_->integer : otherwise;
}

void Spot::apply(std::initializer_list<FieldRule> rules) const {
  for (const FieldRule& rule : rules) walk(rule.pattern, rule.check);
}

void Spot::walk(std::string_view pattern, Check check) const {
  if (pattern.empty()) return check != nullptr ? check(*this) : void();
  std::string_view step = take_until(pattern, '.');
  const bool is_required = step.ends_with('!');
  step.remove_suffix(is_required ? 1 : 0);
  const bool is_list = step.ends_with("[]");
  step.remove_suffix(is_list ? 2 : 0);
  while (!step.empty()) {
    const std::string_view field = take_until(step, '|');
    if (!is_required && (value_ == nullptr || value_->find(field) == nullptr)) continue;
    const Spot next = (*this)[field];
    if (is_required && next.is_empty()) {
      next.refuse("required");
    } else if (is_list) {
      for (const Spot& item : next.items()) item.walk(pattern, check);
    } else {
      next.walk(pattern, check);
    }
  }
}

void Spot::refuse(std::string message) const {
  const auto is_here = [&](const ManifestError& each) { return each.finding.field == path_; };
  if (message.empty() || errors_->size() >= kMostManifestErrors ||
      std::ranges::any_of(*errors_, is_here)) {
    return;
  }
  errors_->push_back({{.message = std::move(message), .field = path_, .offset = offset_}});
}

void Spot::refuse_if(bool condition, std::string_view message) const {
  if (condition) refuse(std::string(message));
}

void Spot::misspelt(std::string message, std::string_view meant) const {
  const std::size_t before = errors_->size();
  refuse(std::move(message));
  if (errors_->size() == before) return;
  errors_->back().misread = true;
  errors_->back().meant = meant;
}

void Spot::one_of(Names fields, bool or_none) const {
  std::vector<std::string_view> set;
  for (const std::string_view field : fields) {
    if (value_ != nullptr && value_->find(field) != nullptr) set.push_back(field);
  }
  if (set.size() > 1) refuse(fmt::format("may have only one of {}", fmt::join(set, " and ")));
  if (set.empty() && !or_none) refuse(fmt::format("needs one of {}", fmt::join(fields, ", ")));
}

void unique(const std::vector<Spot>& items, std::string_view field, Names others) {
  std::set<std::vector<std::string_view>> seen;
  for (const Spot& item : items) {
    const Spot own = item[field];
    if (own.is_empty() || (!own.is_string() && own.number() == 0)) continue;
    std::vector<std::string_view> key = {own.text()};
    key.reserve(1 + others.size());
    for (const std::string_view other : others) {
      key.push_back(item[other].text(other == "protocol" ? "TCP" : ""));
    }
    if (!seen.insert(std::move(key)).second) {
      own.refuse("duplicate value " + tightfit::quoted(own.text()));
    }
  }
}

void dns_label(const Spot& spot) {
  check_form(spot, is_dns_label(spot.text()),
             "must be at most 63 of a-z, 0-9 and -, with a letter or digit at both ends");
}

void dns_subdomain(const Spot& spot) {
  check_form(spot, is_dns_subdomain(spot.text()),
             "must be at most 253 of a-z, 0-9, - and ., with a letter or digit at both ends");
}

void label_key(const Spot& spot) {
  if (!spot.text().empty()) spot.refuse(invalid(spot.text(), qualified_name_problem(spot.text())));
}

void label_value(const Spot& spot) {
  spot.refuse(invalid(spot.text(), label_value_problem(spot.text())));
}

void port_name(const Spot& spot) {
  const std::string_view name = spot.text();
  const bool has_letter = name.find_first_not_of("0123456789-") != name.npos;
  check_form(spot, has_letter, "a port's name needs a letter; write a number without quotes");
  check_form(spot, name.size() <= 15 && is_dns_label(name) && name.find("--") == name.npos,
             "must be at most 15 of a-z, 0-9 and single inner -");
}

void ip_address(const Spot& spot) {
  const std::string_view text = spot.text();
  const bool is_v6 = text.find(':') != text.npos;
  check_form(
      spot,
      text.find_first_not_of(is_v6 ? "0123456789abcdefABCDEF:." : "0123456789.") == text.npos &&
          (is_v6 ? std::ranges::count(text, ':') > 1 : std::ranges::count(text, '.') == 3),
      "must be an IP address");
}

void check_range(const Spot& spot, std::int64_t least, std::int64_t most) {
  const std::int64_t number = spot.number(least);
  if (number >= least && number <= most) return;
  spot.refuse(most == std::numeric_limits<std::int64_t>::max()
                  ? fmt::format("must be at least {}, got {}", least, number)
                  : fmt::format("must be from {} to {}, got {}", least, most, number));
}

void port_number_or_name(const Spot& spot) {
  if (spot.is_string()) return port_name(spot);
  spot.refuse_if(!spot.value()->integral, "expected a number or a name");
  range<1, 65535>(spot);
}

std::string data_key_problem(std::string_view key) {
  const bool is_plain = std::ranges::all_of(key, [](char c) {
    return (lower_case(c) >= 'a' && lower_case(c) <= 'z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '_' || c == '.';
  });
  const bool is_valid =
      is_plain && !key.empty() && key.size() <= 253 && key != "." && !key.starts_with("..");
  return is_valid ? "" : "must be a file name of A-Z a-z 0-9 - _ .";
}

void labels(const Spot& spot) {
  for (const Spot& entry : spot.entries()) {
    string_entry(entry, qualified_name_problem(entry.key()));
    label_value(entry);
  }
}

void labels_and_annotations(const Spot& metadata) {
  labels(metadata["labels"]);
  std::size_t bytes = 0;
  for (const Spot& entry : metadata["annotations"].entries()) {
    string_entry(entry, qualified_name_problem(lower_case(entry.key())));
    bytes += entry.key().size() + entry.text().size();
  }
  metadata["annotations"].refuse_if(bytes > std::size_t{256} << 10, "may have at most 256 KiB");
}

void requirement(const Spot& spot) {
  spot.apply({{"key!", label_key}, {"operator!"}});
  const std::string_view op = spot["operator"].text();
  const Spot values = spot["values"];
  values.refuse_if((op == "In" || op == "NotIn") && values.is_empty(), "required");
  values.refuse_if((op == "Exists" || op == "DoesNotExist") && !values.is_empty(),
                   "may not be set with Exists or DoesNotExist");
  values.refuse_if((op == "Gt" || op == "Lt") && values.items().size() != 1,
                   "must be one value for Gt or Lt");
}

void label_selector(const Spot& spot) {
  spot.apply({{"matchLabels", labels},
              {"matchExpressions[]", requirement},
              {"matchExpressions[].values[]", label_value}});
}

}  // namespace tightfit::validation
