// SPDX-License-Identifier: Apache-2.0
#include "document/findings.hpp"

#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "document/scalar_parsers.hpp"

namespace tightfit {

std::string to_string(const FilePosition& place) {
  if (place.line == 0) return place.file;
  return place.file + ":" + std::to_string(place.line) + ":" + std::to_string(place.column);
}

TextLines::TextLines(std::string_view text, std::size_t max_bytes)
    : size_(std::min(text.size(), max_bytes)), starts_{0} {
  text = text.substr(0, size_);
  if (text.substr(0, kByteOrderMark.size()) == kByteOrderMark) {
    starts_[0] = kByteOrderMark.size();
  }
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\n') starts_.push_back(i + 1);
  }
}

TextPosition TextLines::position(std::size_t offset) const {
  offset = std::max(std::min(offset, size_), starts_.front());
  const auto line = std::upper_bound(starts_.begin(), starts_.end(), offset) - 1;
  return {static_cast<std::uint32_t>(line - starts_.begin() + 1),
          static_cast<std::uint32_t>(offset - *line + 1)};
}

std::size_t TextLines::line_start(std::uint32_t line) const {
  return line > starts_.size() ? size_ : starts_[line - 1];
}

void TextLines::locate(Finding& finding) const {
  const TextPosition at = position(finding.offset);
  finding.place.line = at.line;
  finding.place.column = at.column;
}

std::string_view stage_name(Stage stage) noexcept {
  switch (stage) {
    case Stage::kDecode:
      return "decode";
    case Stage::kStrict:
      return "strict";
    case Stage::kValidation:
      return "validation";
    case Stage::kPluginInit:
      return "plugin-init";
  }
  return "";
}

std::string_view kind_name(Kind kind) noexcept {
  switch (kind) {
    case Kind::kDecode:
      return "Decode";
    case Kind::kUnknown:
      return "Unknown";
    case Kind::kDuplicateKey:
      return "DuplicateKey";
    case Kind::kRequired:
      return "Required";
    case Kind::kInvalid:
      return "Invalid";
    case Kind::kNotSupported:
      return "NotSupported";
    case Kind::kForbidden:
      return "Forbidden";
    case Kind::kDuplicate:
      return "Duplicate";
  }
  return "";
}

std::string_view severity_name(Severity severity) noexcept {
  switch (severity) {
    case Severity::kError:
      return "error";
    case Severity::kWarning:
      return "warning";
    case Severity::kNote:
      return "note";
  }
  return "";
}

std::string field_and_message(const Finding& finding) {
  return finding.field.empty() ? finding.message : finding.field + ": " + finding.message;
}

std::string to_string(const Finding& finding) {
  const std::string text = field_and_message(finding);
  return finding.place.file.empty() ? text : to_string(finding.place) + ": " + text;
}

Findings::Findings(std::string_view text, std::size_t max_bytes) : lines_(text, max_bytes) {}

void Findings::add(std::size_t offset, const FieldPath& path, Stage stage, Kind kind,
                   std::string message, FindingDetail detail) {
  if (count_[static_cast<std::size_t>(stage)]++ >= kMaxPerStage) return;
  findings_.push_back({.message = std::move(message),
                       .field = path.str(),
                       .offset = offset,
                       .stage = stage,
                       .kind = kind,
                       .detail = std::move(detail)});
  lines_.locate(findings_.back());
}

void Findings::add(const Value& value, const FieldPath& path, Stage stage, Kind kind,
                   std::string message, FindingDetail detail) {
  bad_.insert(&value);
  add(value.offset, path, stage, kind, std::move(message), std::move(detail));
}

std::vector<Finding> Findings::take() {
  std::stable_sort(findings_.begin(), findings_.end(),
                   [](const Finding& a, const Finding& b) { return a.offset < b.offset; });
  count_ = {};
  return std::exchange(findings_, {});
}

namespace {

const Value* find(const Value* map, std::string_view name) {
  return map == nullptr ? nullptr : map->find(name);
}

}  // namespace

const Value* field(const Value* map, std::string_view name, const Findings& findings) {
  const Value* value = find(map, name);
  return findings.is_bad(value) ? nullptr : value;
}

std::optional<std::int64_t> int_field(const Value* map, std::string_view name,
                                      std::int64_t fallback, const Findings& findings) {
  const Value* value = find(map, name);
  if (value == nullptr) return fallback;
  if (findings.is_bad(value)) return std::nullopt;
  return value->integer;
}

std::optional<std::string_view> string_field(const Value* map, std::string_view name,
                                             std::string_view fallback, const Findings& findings) {
  const Value* value = find(map, name);
  if (value == nullptr) return fallback;
  if (findings.is_bad(value)) return std::nullopt;
  return value->text;
}

std::optional<bool> bool_field(const Value* map, std::string_view name, bool fallback,
                               const Findings& findings) {
  const Value* value = find(map, name);
  if (value == nullptr) return fallback;
  if (findings.is_bad(value)) return std::nullopt;
  return value->boolean;
}

std::optional<std::int64_t> duration_field(const Value* map, std::string_view name,
                                           std::int64_t fallback, const Findings& findings) {
  const auto text = string_field(map, name, "0", findings);
  if (!text) return std::nullopt;
  const std::int64_t value = parse_duration(*text).value_or(0);
  return value == 0 ? fallback : value;
}

const std::vector<const Value*>& list_field(const Value* map, std::string_view name,
                                            const Findings& findings) {
  static const std::vector<const Value*> kNone;
  const Value* value = field(map, name, findings);
  return value == nullptr ? kNone : value->items;
}

bool lists_name(const std::vector<const Value*>& items, std::string_view name,
                const Findings& findings) {
  return std::any_of(items.begin(), items.end(), [&](const Value* item) {
    return (item->kind == ValueKind::kString && item->text == name) ||
           string_field(item, "name", "", findings) == name;
  });
}

std::size_t field_offset(const Value& map, std::string_view name) {
  const Member* entry = map.member(name);
  return entry == nullptr ? map.offset : entry->value->offset;
}

void FieldReporter::report(std::string_view field, Kind kind, std::string message,
                           FindingDetail detail) {
  report(field, field, kind, std::move(message), std::move(detail));
}

void FieldReporter::report(std::string_view field, std::string_view cause, Kind kind,
                           std::string message, FindingDetail detail) {
  const bool given = map_->find(field) != nullptr;
  findings_.add(field_offset(*map_, given ? field : cause), path_.child(field), stage_, kind,
                std::move(message), std::move(detail));
}

std::optional<std::int64_t> FieldReporter::check_range(std::string_view field,
                                                       std::int64_t fallback, std::int64_t min,
                                                       std::int64_t max, FindingCode code) {
  const auto value = int_field(map_, field, fallback, findings_);
  if (value && (*value < min || *value > max)) {
    const bool open = max == std::numeric_limits<std::int64_t>::max();
    report(field, Kind::kInvalid,
           (open ? "must be at least " + std::to_string(min)
                 : "must be between " + std::to_string(min) + " and " + std::to_string(max)) +
               ", got " + std::to_string(*value),
           {code, {}});
  }
  return value;
}

}  // namespace tightfit
