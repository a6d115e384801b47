// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/model.hpp"
#include "api/quantity.hpp"

namespace tightfit {

inline constexpr std::string_view kCpu = "cpu";
inline constexpr std::string_view kMemory = "memory";
inline constexpr std::string_view kEphemeralStorage = "ephemeral-storage";
inline constexpr std::string_view kPods = "pods";

// Amounts by resource name (v1.ResourceList), sorted by name. A name with 0 is not the same as an
// absent name.
class ResourceList {
 public:
  using Entry = std::pair<std::string, Quantity>;

  ResourceList() = default;
  // The entries may be in any order. If a name is repeated, the last one counts.
  explicit ResourceList(std::vector<Entry> entries);

  bool empty() const { return entries_.empty(); }
  auto begin() const { return entries_.begin(); }
  auto end() const { return entries_.end(); }

  const Quantity* find(std::string_view name) const;  // null where absent
  void set(std::string_view name, Quantity quantity);
  void set_all(const ResourceList& other);
  void erase(std::string_view name);

  // Adds name by name.
  void add(const ResourceList& other);
  // Subtracts from the amounts that it has, down to 0.
  void reduce_by(const ResourceList& other);
  // Raises each amount to the other's where that is larger or the name is absent.
  void raise_to(const ResourceList& other);
  // Adds the entries of `defaults` whose names are absent.
  void fill_in(const ResourceList& defaults);

 private:
  std::vector<Entry>::iterator place_of(std::string_view name);
  // Inserts the entries with new names, all at once, and calls both(own, other's) for the others.
  template <typename F>
  void merge(const ResourceList& other, F both);

  std::vector<Entry> entries_;
};

// The number that a scheduler uses for an amount: milli-CPU for cpu, else units, rounded away from
// zero.
std::int64_t counted_amount(std::string_view name, const Quantity& quantity);

// The amounts that a scheduler keeps: integers for cpu, memory, storage and scalar resources
// (base/names.hpp). Source: framework.Resource.
schedule::Resources to_resources(const ResourceList& list);
// Leaves out cpu, memory and storage if they are 0.
ResourceList to_resource_list(const schedule::Resources& resources);

}  // namespace tightfit
