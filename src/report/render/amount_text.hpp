// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/quantity_text.hpp"
#include "report/render/table.hpp"

namespace tightfit {

// Amounts of a resource: milli-CPU for cpu, else bytes or counts.

// For people: bytes with a unit, at most three digits before the point and two after it: "1.5Gi".
std::string amount_text(std::string_view resource, std::int64_t amount);
// In the style of the format: exact in kWide, a plain integer in kCsv, and for people in others.
std::string amount_text(std::string_view resource, std::int64_t amount, OutputFormat format);

// Thousandths of devices, in any format: "2", "0.25".
std::string device_share_text(std::int64_t thousandths);

// The exact quantity and, if it has many digits, a rounded one: "22548578303 (about 21Gi)".
std::string exact_text(std::string_view resource, std::int64_t amount);

// Chooses the resources that get a column in a table. Only the most frequent ones do, so that one
// object with thousands of resources does not add a column for each.
class ResourceColumnChoice {
 public:
  void add(std::string_view resource) {
    ++objects_[std::string(resource)];
  }  // call it for each object
  // Always true for cpu and memory.
  bool has(std::string_view resource) const;
  // cpu and memory, then others by name.
  std::vector<std::string> names(OutputFormat format) const;
  // "2994 more resources with -o json."; "" if all have a column.
  std::string left_out_text(OutputFormat format) const;

 private:
  std::map<std::string, std::size_t, std::less<>> objects_;  // how many have it
};

// The headings of such columns: "CPU", "GPU" for nvidia.com/gpu; the whole name if two would be the
// same, and in exact formats.
std::vector<std::string> resource_headings(const std::vector<std::string>& names,
                                           OutputFormat format);

// The progress of something that has taken `seconds` so far: "replaying: 40 %, about 12 s left". A
// total of 0 means that it is unknown: "reading: 812 MB". `bytes`: the numbers count bytes.
std::string progress_text(std::string_view what, bool bytes, std::uint64_t done,
                          std::uint64_t total, double seconds);

}  // namespace tightfit
