// SPDX-License-Identifier: Apache-2.0
#include "api/resource_list.hpp"

#include <algorithm>

#include "base/names.hpp"

namespace tightfit {
namespace {

bool name_before(const ResourceList::Entry& entry, std::string_view name) {
  return entry.first < name;
}

bool before(const ResourceList::Entry& a, const ResourceList::Entry& b) {
  return a.first < b.first;
}

}  // namespace

ResourceList::ResourceList(std::vector<Entry> entries) : entries_(std::move(entries)) {
  // In kubectl's output they are sorted already.
  const auto not_before = [](const Entry& a, const Entry& b) { return !before(a, b); };
  if (std::adjacent_find(entries_.begin(), entries_.end(), not_before) == entries_.end()) return;
  std::stable_sort(entries_.begin(), entries_.end(), before);
  // Goes backwards, so that the last entry of a name is found first.
  const auto same = [](const Entry& a, const Entry& b) { return a.first == b.first; };
  entries_.erase(entries_.begin(), std::unique(entries_.rbegin(), entries_.rend(), same).base());
}

// The position of the name, or where it would be inserted.
std::vector<ResourceList::Entry>::iterator ResourceList::place_of(std::string_view name) {
  return std::lower_bound(entries_.begin(), entries_.end(), name, name_before);
}

const Quantity* ResourceList::find(std::string_view name) const {
  const auto place = std::lower_bound(entries_.begin(), entries_.end(), name, name_before);
  return place != entries_.end() && place->first == name ? &place->second : nullptr;
}

void ResourceList::set(std::string_view name, Quantity quantity) {
  const auto place = place_of(name);
  if (place != entries_.end() && place->first == name) {
    place->second = std::move(quantity);
  } else {
    entries_.emplace(place, name, std::move(quantity));
  }
}

void ResourceList::erase(std::string_view name) {
  const auto place = place_of(name);
  if (place != entries_.end() && place->first == name) entries_.erase(place);
}

template <typename F>
void ResourceList::merge(const ResourceList& other, F both) {
  if (entries_.empty()) {
    entries_ = other.entries_;
    return;
  }
  const auto old_size = static_cast<std::ptrdiff_t>(entries_.size());
  for (const Entry& entry : other.entries_) {
    const auto old_end = entries_.begin() + old_size;
    const auto place = std::lower_bound(entries_.begin(), old_end, entry.first, name_before);
    if (place != old_end && place->first == entry.first) {
      both(place->second, entry.second);
    } else {
      entries_.push_back(entry);
    }
  }
  const auto fresh = entries_.begin() + old_size;
  const bool in_order = fresh == entries_.end() || before(*(fresh - 1), *fresh);
  if (!in_order) std::inplace_merge(entries_.begin(), fresh, entries_.end(), before);
}

void ResourceList::set_all(const ResourceList& other) {
  merge(other, [](Quantity& own, const Quantity& others) { own = others; });
}

void ResourceList::add(const ResourceList& other) {
  merge(other, [](Quantity& own, const Quantity& others) { own.add(others); });
}

void ResourceList::reduce_by(const ResourceList& other) {
  for (auto& [name, quantity] : entries_) {
    if (const Quantity* const less = other.find(name)) quantity.reduce_by(*less);
  }
}

void ResourceList::raise_to(const ResourceList& other) {
  merge(other, [](Quantity& own, const Quantity& others) {
    if (others.compare(own) > 0) own = others;
  });
}

void ResourceList::fill_in(const ResourceList& defaults) {
  merge(defaults, [](Quantity& /*own*/, const Quantity& /*others*/) {});
}

std::int64_t counted_amount(std::string_view name, const Quantity& quantity) {
  return name == kCpu ? quantity.milli_value() : quantity.value();
}

schedule::Resources to_resources(const ResourceList& list) {
  schedule::Resources resources;
  for (const auto& [name, quantity] : list) {
    const std::int64_t amount = counted_amount(name, quantity);
    if (name == kCpu) {
      resources.milli_cpu = amount;
    } else if (name == kMemory) {
      resources.memory = amount;
    } else if (name == kEphemeralStorage) {
      resources.ephemeral_storage = amount;
    } else if (is_scalar_resource_name(name)) {
      resources.scalars.push_back({name, amount});
    }
  }
  return resources;
}

ResourceList to_resource_list(const schedule::Resources& resources) {
  ResourceList list;
  if (resources.milli_cpu != 0) list.set(kCpu, Quantity::of(resources.milli_cpu, -3));
  if (resources.memory != 0) list.set(kMemory, Quantity::of(resources.memory));
  if (resources.ephemeral_storage != 0) {
    list.set(kEphemeralStorage, Quantity::of(resources.ephemeral_storage));
  }
  for (const auto& [name, amount] : resources.scalars) list.set(name, Quantity::of(amount));
  return list;
}

}  // namespace tightfit
