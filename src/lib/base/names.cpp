// SPDX-License-Identifier: Apache-2.0
#include "base/names.hpp"

#include <algorithm>
#include <cstddef>
#include <limits>

#include "base/text.hpp"

namespace tightfit {

namespace {

constexpr std::size_t kMaxName = 63;
constexpr std::size_t kMaxPrefix = 253;

bool is_lower_alphanumeric(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); }
bool is_alphanumeric(char c) { return is_lower_alphanumeric(c) || (c >= 'A' && c <= 'Z'); }

bool starts_with(std::string_view text, std::string_view prefix) {
  return text.substr(0, prefix.size()) == prefix;
}

bool is_name(std::string_view name) {
  return !name.empty() && is_alphanumeric(name.front()) && is_alphanumeric(name.back()) &&
         std::all_of(name.begin(), name.end(),
                     [](char c) { return is_alphanumeric(c) || c == '-' || c == '_' || c == '.'; });
}

// What is wrong with `name`, which has no prefix. Messages call it `what`.
std::string name_problem(std::string_view name, const std::string& what) {
  if (name.size() > kMaxName) return what + " must be at most 63 bytes long";
  if (is_name(name)) return {};
  return what + " may contain only A-Z a-z 0-9 - _ . and must begin and end with a letter or digit";
}

// The parts of a subdomain have no length limit of their own.
bool is_subdomain_part(std::string_view label) {
  return !label.empty() && is_lower_alphanumeric(label.front()) &&
         is_lower_alphanumeric(label.back()) && std::all_of(label.begin(), label.end(), [](char c) {
           return is_lower_alphanumeric(c) || c == '-';
         });
}

bool contains_native_domain(std::string_view name) {
  return name.find("kubernetes.io/") != std::string_view::npos;
}

}  // namespace

bool is_dns_label(std::string_view name) {
  return name.size() <= kMaxName && is_subdomain_part(name);
}

bool is_dns_subdomain(std::string_view name) {
  if (name.size() > kMaxPrefix) return false;
  while (true) {
    const std::size_t dot = name.find('.');
    if (!is_subdomain_part(name.substr(0, dot))) return false;
    if (dot == std::string_view::npos) return true;
    name.remove_prefix(dot + 1);
  }
}

bool is_group_version(std::string_view text) {
  return std::count(text.begin(), text.end(), '/') <= 1;
}

std::string_view api_group(std::string_view api_version) {
  const std::size_t slash = api_version.find('/');
  return slash == std::string_view::npos ? std::string_view() : api_version.substr(0, slash);
}

std::string qualified_name_problem(std::string_view name) {
  const std::size_t slash = name.find('/');
  if (slash != std::string_view::npos) {
    const std::string_view prefix = name.substr(0, slash);
    name.remove_prefix(slash + 1);
    if (name.find('/') != std::string_view::npos) return "must have at most one '/'";
    if (prefix.size() > kMaxPrefix) return "the part before '/' must be at most 253 bytes long";
    if (!is_dns_subdomain(prefix)) return "the part before '/' must be a lower-case DNS subdomain";
  }
  if (name.empty()) return "the name must not be empty";
  return name_problem(name, "the name");
}

std::string label_value_problem(std::string_view value) {
  return value.empty() ? "" : name_problem(value, "the value");
}

bool is_extended_resource_name(std::string_view name) {
  if (name.find('/') == std::string_view::npos || contains_native_domain(name) ||
      starts_with(name, "requests.")) {
    return false;
  }
  return qualified_name_problem("requests." + std::string(name)).empty();
}

bool is_scalar_resource_name(std::string_view name) {
  return is_extended_resource_name(name) || starts_with(name, "hugepages-") ||
         contains_native_domain(name) || starts_with(name, "attachable-volumes-");
}

bool matches_name(std::string_view pattern, std::string_view name) noexcept {
  if (!pattern.ends_with('*')) return name == pattern;
  return name.starts_with(pattern.substr(0, pattern.size() - 1));
}

namespace {

// Longer names are not compared: the time is the product of both lengths.
constexpr std::size_t kMaxLength = 100;

// Optimal string alignment distance: Damerau-Levenshtein where no substring is edited twice.
std::size_t distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> before_last(b.size() + 1);
  std::vector<std::size_t> last(b.size() + 1);
  std::vector<std::size_t> row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) row[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    before_last.swap(last);
    last.swap(row);
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const bool same = lower_case(a[i - 1]) == lower_case(b[j - 1]);
      row[j] = std::min({last[j] + 1, row[j - 1] + 1, last[j - 1] + (same ? 0 : 1)});
      if (i > 1 && j > 1 && lower_case(a[i - 1]) == lower_case(b[j - 2]) &&
          lower_case(a[i - 2]) == lower_case(b[j - 1])) {
        row[j] = std::min(row[j], before_last[j - 2] + 1);
      }
    }
  }
  return row[b.size()];
}

}  // namespace

std::size_t name_distance(std::string_view a, std::string_view b) {
  if (a.size() > kMaxLength || b.size() > kMaxLength) {
    return std::numeric_limits<std::size_t>::max();
  }
  return distance(a, b);
}

namespace {

// Whether `part` is some of the words at the front or the end of `whole`.
bool is_part(std::string_view part, std::string_view whole) {
  const auto is_upper = [](char c) { return c >= 'A' && c <= 'Z'; };
  if (part.empty() || part.size() >= whole.size()) return false;
  const std::size_t rest = whole.size() - part.size();
  // A new word begins with a capital letter.
  return (equals_but_for_case(whole.substr(0, part.size()), part) &&
          is_upper(whole[part.size()])) ||
         (equals_but_for_case(whole.substr(rest), part) && is_upper(whole[rest]));
}

}  // namespace

std::string_view related_name(std::string_view written,
                              const std::vector<std::string_view>& candidates) {
  std::string_view part;
  std::string_view whole;
  std::size_t wholes = 0;
  for (const std::string_view candidate : candidates) {
    if (candidate.size() > part.size() && is_part(candidate, written)) part = candidate;
    if (!is_part(written, candidate)) continue;
    whole = candidate;
    ++wholes;
  }
  if (!part.empty()) return part;
  return wholes == 1 ? whole : std::string_view();
}

std::string_view nearest_name(std::string_view name,
                              const std::vector<std::string_view>& candidates) {
  std::string_view nearest;
  if (name.size() > kMaxLength) return nearest;
  std::size_t best = std::clamp<std::size_t>(name.size() / 3, 1, 3) + 1;
  for (const std::string_view candidate : candidates) {
    const std::size_t changes = name_distance(name, candidate);
    if (changes < best) {
      best = changes;
      nearest = candidate;
    }
  }
  return nearest;
}

}  // namespace tightfit
