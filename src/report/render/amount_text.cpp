// SPDX-License-Identifier: Apache-2.0
#include "report/render/amount_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "core/arithmetic.hpp"

namespace tightfit {

std::string amount_text(std::string_view resource, std::int64_t amount) {
  if (resource == kCpu && (amount >= 1000 || amount <= -1000)) return in_units(resource, amount);
  if (!is_in_bytes(resource)) return quantity_text(resource, amount);
  if (amount < 0) return "-" + amount_text(resource, amount == INT64_MIN ? INT64_MAX : -amount);
  constexpr std::string_view kUnits[] = {"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};
  std::size_t unit = 0;
  while (unit + 1 < std::size(kUnits) && amount >> (10 * unit) >= 1000) ++unit;
  const Int128 half = unit == 0 ? Int128{0} : Int128{1} << (10 * unit - 1);
  const auto hundredths =
      static_cast<std::int64_t>((static_cast<Int128>(amount) * 100 + half) >> (10 * unit));
  std::string text = std::to_string(hundredths / 100);
  if (const std::int64_t rest = hundredths % 100; rest != 0) {
    text += "." + std::to_string(rest / 10);
    if (rest % 10 != 0) text += std::to_string(rest % 10);
  }
  return text + std::string(kUnits[unit]);
}

std::string amount_text(std::string_view resource, std::int64_t amount, OutputFormat format) {
  if (format == OutputFormat::kCsv) return std::to_string(amount);
  return format == OutputFormat::kWide ? quantity_text(resource, amount)
                                       : amount_text(resource, amount);
}

std::string device_share_text(std::int64_t thousandths) { return in_units(kCpu, thousandths); }

std::string exact_text(std::string_view resource, std::int64_t amount) {
  constexpr std::size_t kReadable = 8;
  std::string exact = quantity_text(resource, amount);
  if (exact.size() <= kReadable || !is_in_bytes(resource)) return exact;
  return exact + " (about " + amount_text(resource, amount) + ")";
}

bool ResourceColumnChoice::has(std::string_view resource) const {
  return resource == kCpu || resource == kMemory || objects_.find(resource) != objects_.end();
}

std::vector<std::string> ResourceColumnChoice::names(OutputFormat format) const {
  std::vector<std::pair<std::size_t, std::string>> others;
  for (const auto& [name, objects] : objects_) {
    if (name != kCpu && name != kMemory) others.emplace_back(objects, name);
  }
  const std::size_t most = format == OutputFormat::kTable  ? 6
                           : format == OutputFormat::kWide ? 20
                                                           : 100;
  if (others.size() > most) {
    std::stable_sort(others.begin(), others.end(),
                     [](const auto& a, const auto& b) { return a.first > b.first; });
    others.resize(most);
  }
  auto names = mapped(others, [](const auto& other) { return other.second; });
  std::sort(names.begin(), names.end());
  names.insert(names.begin(), {std::string(kCpu), std::string(kMemory)});
  return names;
}

std::string ResourceColumnChoice::left_out_text(OutputFormat format) const {
  std::size_t all = objects_.size();
  for (const std::string_view name : {kCpu, kMemory}) all += objects_.contains(name) ? 0 : 1;
  const std::size_t left = all - names(format).size();
  return left == 0 ? "" : counted(left, "more resource") + " with -o json.";
}

std::vector<std::string> resource_headings(const std::vector<std::string>& names,
                                           OutputFormat format) {
  const auto last_part = [](const std::string& name) { return name.substr(name.rfind('/') + 1); };
  std::map<std::string, std::size_t> parts;
  for (const std::string& name : names) ++parts[last_part(name)];
  std::vector<std::string> headings;
  for (const std::string& name : names) {
    const std::string part = last_part(name);
    const bool is_short = format == OutputFormat::kTable && parts[part] == 1;
    headings.push_back(heading_name(is_short ? part : name));
  }
  return headings;
}

std::string progress_text(std::string_view what, bool bytes, std::uint64_t done,
                          std::uint64_t total, double seconds) {
  std::string text = std::string(what) + ": ";
  if (total == 0 && bytes) return text + std::to_string(done / 1'000'000) + " MB";
  // Work whose end is not known, or that goes on after its count, must not look as if it hung.
  const std::string so_far = std::to_string(static_cast<int>(seconds)) + " s so far";
  if (total == 0 && done > 0) return text + std::to_string(done) + " done, " + so_far;
  if (done >= total && !bytes) return text + so_far;
  // A file may grow while it is read.
  const double share = done < total ? static_cast<double>(done) / static_cast<double>(total) : 1.0;
  text += std::to_string(static_cast<int>(share * 100)) + " %";
  // The beginning often takes longer than its share.
  if (share < 0.01 && !bytes) return text + ", " + so_far;
  if (share < 0.01 || done >= total) return text;
  const double left = seconds / share - seconds;
  // An estimate of more than an hour is too inexact for digits.
  if (left > 3600) return text + ", more than an hour left";
  return text + ", about " + std::to_string(static_cast<int>(left) + 1) + " s left";
}

}  // namespace tightfit
