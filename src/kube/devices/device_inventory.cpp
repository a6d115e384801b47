// SPDX-License-Identifier: Apache-2.0
#include "kube/devices/device_inventory.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "kube/devices/cel_selector.hpp"

namespace tightfit {
namespace {

using schedule::DeviceId;
using schedule::DeviceMatch;

// Some seconds, and 60 MB of matches. Selectors beyond that are not sure.
constexpr std::int64_t kMostSelectorWork = 2'000'000'000;
constexpr std::int64_t kWorkOfDevice = 32;

schedule::Labels constraint_values(const DeviceProperties& properties) {
  schedule::Labels values;
  for (const DeviceAttribute& attribute : properties.attributes) {
    values.push_back({attribute.domain + "/" + attribute.id,
                      std::to_string(static_cast<int>(attribute.type)) + " " +
                          std::to_string(attribute.number) + " " + attribute.text});
  }
  return values;
}

// Whether a counter set is there twice, or a device consumes a counter that is not there.
bool has_invalid_counters(const std::vector<const SliceObject*>& generation) {
  std::set<std::string_view> sets;
  std::set<std::pair<std::string_view, std::string_view>> counters;
  for (const SliceObject* slice : generation) {
    for (const CounterNames& set : slice->counter_sets) {
      if (!sets.insert(set.set).second) return true;
      for (const std::string& counter : set.counters) counters.emplace(set.set, counter);
    }
  }
  const auto is_unknown = [&](const CounterNames& used) {
    return !sets.contains(used.set) ||
           std::any_of(used.counters.begin(), used.counters.end(), [&](const std::string& counter) {
             return !counters.contains({used.set, counter});
           });
  };
  for (const SliceObject* slice : generation) {
    for (const DeviceObject& device : slice->devices) {
      if (std::any_of(device.consumes.begin(), device.consumes.end(), is_unknown)) return true;
    }
  }
  return false;
}

// From 1.38 on NAME and DRIVER/NAME are the same. Of a device that has both, the second counts.
const DeviceCapacity* find_capacity(const DeviceProperties& device, const std::string& name,
                                    Semantics semantics) {
  const auto written_as = [&](std::string_view text) -> const DeviceCapacity* {
    const auto found = std::ranges::find(device.capacity, text, &DeviceCapacity::name);
    return found != device.capacity.end() ? &*found : nullptr;
  };
  if (semantics < Semantics::k138) return written_as(name);
  const std::string domain = device.driver + "/";
  const std::string id = name.starts_with(domain) ? name.substr(domain.size()) : name;
  if (id.find('/') != std::string::npos) return written_as(name);
  const DeviceCapacity* const qualified = written_as(domain + id);
  return qualified != nullptr ? qualified : written_as(id);
}

bool has_capacity(const DeviceProperties& device, const DeviceCapacity& wanted,
                  Semantics semantics) {
  const DeviceCapacity* const own = find_capacity(device, wanted.name, semantics);
  return own != nullptr && std::is_gteq(own->value.compare(wanted.value));
}

// Whether a request has both NAME and DOMAIN/NAME, which is an error for devices of that driver.
bool names_capacity_twice(const std::vector<DeviceCapacity>& wanted) {
  std::set<std::string_view> names;
  for (const DeviceCapacity& each : wanted) names.insert(each.name);
  return std::ranges::any_of(names, [&](std::string_view name) {
    const std::size_t slash = name.find('/');
    return slash != std::string_view::npos && names.contains(name.substr(slash + 1));
  });
}

std::string_view doubt_about(const schedule::Device& device, DeviceMatch match) {
  if (match == DeviceMatch::kNotSure) return "a selector that is not evaluated";
  if (match != DeviceMatch::kYes) return "";
  switch (device.form) {
    case schedule::DeviceForm::kWhole:
      break;
    case schedule::DeviceForm::kShareable:
      return "shares of devices";
    case schedule::DeviceForm::kPartition:
      return "partitions of devices";
    case schedule::DeviceForm::kOther:
      return "node resources or other new features of devices";
  }
  return "";
}

}  // namespace

DeviceInventory::DeviceInventory(DeviceObjects& objects, schedule::Devices& devices)
    : devices_(devices) {
  add_slices(objects.slices);
  for (const TaintRuleObject& rule : objects.taint_rules) apply(rule);
  add_classes(objects.classes);
}

void DeviceInventory::add_slices(std::vector<SliceObject>& slices) {
  std::sort(slices.begin(), slices.end(), [](const SliceObject& a, const SliceObject& b) {
    return std::tie(a.slice.driver, a.slice.pool, a.slice.name) <
           std::tie(b.slice.driver, b.slice.pool, b.slice.name);
  });
  for (std::uint32_t begin = 0, end = 0; begin < slices.size(); begin = end) {
    const schedule::ResourceSlice& first = slices[begin].slice;
    while (end < slices.size() && slices[end].slice.driver == first.driver &&
           slices[end].slice.pool == first.pool) {
      ++end;
    }
    add_pool(slices, begin, end);
  }
}

void DeviceInventory::add_pool(const std::vector<SliceObject>& slices, std::uint32_t begin,
                               std::uint32_t end) {
  std::map<std::int64_t, std::vector<const SliceObject*>> generations;
  for (std::uint32_t i = begin; i < end; ++i) {
    generations[slices[i].slice.generation].push_back(&slices[i]);
  }
  for (const auto& [number, generation] : generations) {
    has_invalid_counters_ = has_invalid_counters_ || has_invalid_counters(generation);
  }
  const auto& [newest, current] = *generations.rbegin();
  const bool complete = std::ssize(current) == current.front()->slice.slice_count;

  std::set<DeviceId> counted;
  for (std::uint32_t place = begin; place < end; ++place) {
    const SliceObject& object = slices[place];
    schedule::ResourceSlice& slice = devices_.slices.emplace_back(object.slice);
    slice.pool_begin = begin;
    slice.pool_end = end;
    slice.begin = static_cast<DeviceId>(devices_.devices.size());
    for (const DeviceObject& each : object.devices) {
      const auto id = static_cast<DeviceId>(devices_.devices.size());
      schedule::Device& device = devices_.devices.emplace_back(each.device);
      device.slice = place;
      device.first =
          by_name_.try_emplace({object.slice.driver, object.slice.pool, each.device.name}, id)
              .first->second;
      device.attributes = constraint_values(each.properties);
      note_lists(each.properties, device);
      device.counts = complete && slice.generation == newest && !device.nodes.name.empty() &&
                      counted.insert(device.first).second;
      properties_.push_back(&each.properties);
    }
    slice.end = static_cast<DeviceId>(devices_.devices.size());
    (slice.nodes.name.empty() ? devices_.network_slices : devices_.slices_of_node[slice.nodes.name])
        .push_back(place);
  }
}

// From 1.38 on a list changes nothing unless a selector or a constraint looks at it. Before, it
// shows that the scheduler has another allocator.
void DeviceInventory::note_lists(const DeviceProperties& properties, schedule::Device& device) {
  for (const DeviceAttribute& attribute : properties.attributes) {
    if (attribute.type != DeviceAttribute::Type::kList) continue;
    list_attributes_.insert(attribute.domain + "/" + attribute.id);
    if (devices_.semantics < Semantics::k138 && device.form == schedule::DeviceForm::kWhole) {
      device.form = schedule::DeviceForm::kOther;
    }
  }
}

// Source: applyPatches of k8s.io/dynamic-resource-allocation/resourceslice/tracker.
void DeviceInventory::apply(const TaintRuleObject& rule) {
  const auto selects = [](const std::optional<std::string>& wanted, const std::string& name) {
    return !wanted || *wanted == name;
  };
  if (!rule.has_selector) return;
  for (const schedule::ResourceSlice& slice : devices_.slices) {
    if (!selects(rule.pool, slice.pool) || !selects(rule.driver, slice.driver)) continue;
    for (DeviceId id = slice.begin; id < slice.end; ++id) {
      schedule::Device& device = devices_.devices[id];
      if (selects(rule.device, device.name)) device.taints.push_back(rule.taint);
    }
  }
}

// Of classes with one extendedResourceName the newest provides it, then the first by name.
void DeviceInventory::add_classes(const std::vector<DeviceClassObject>& classes) {
  std::vector<const DeviceClassObject*> ordered;
  ordered.reserve(classes.size());
  for (const DeviceClassObject& each : classes) ordered.push_back(&each);
  std::sort(ordered.begin(), ordered.end(), [](const auto* a, const auto* b) {
    return std::tie(b->creation_time, a->name) < std::tie(a->creation_time, b->name);
  });
  for (const DeviceClassObject* each : ordered) {
    const std::string implicit = std::string(schedule::kDeviceClassPrefix) + each->name;
    providers_[implicit] = each->name;
    const bool provides =
        !each->resource.empty() && providers_.try_emplace(each->resource, each->name).second;
    const std::uint32_t place = narrow(std::nullopt, each->selectors, {});
    const std::vector<DeviceMatch>& matches = devices_.matches[place];
    devices_.classes[each->name] = {
        each->name, provides ? each->resource : implicit, place,
        std::find(matches.begin(), matches.end(), DeviceMatch::kNotSure) == matches.end()};
  }
}

const std::string* DeviceInventory::provider(std::string_view resource) const {
  const auto found = providers_.find(resource);
  return found != providers_.end() ? &found->second : nullptr;
}

std::vector<schedule::DeviceRequest> DeviceInventory::requests_of(const ClaimSpec& spec,
                                                                  std::string& doubt) {
  const auto note = [&doubt](std::string_view reason) {
    if (doubt.empty()) doubt = reason;
  };
  std::vector<schedule::DeviceRequest> requests;
  for (const ClaimSpec::Request& written : spec.requests) {
    schedule::DeviceRequest& request = requests.emplace_back();
    request.prioritized = written.prioritized;
    for (const ClaimSpec::Choice& each : written.choices) {
      schedule::DeviceChoice& choice = request.choices.emplace_back(each.choice);
      choice.matches = matches_of(each);
      if (choice.matches != schedule::DeviceChoice::kNoClass) note(doubts_[choice.matches]);
      if (each.has_derived_attributes) note("derived attributes");
      if (devices_.semantics >= Semantics::k138 && names_capacity_twice(each.capacity)) {
        note("a capacity under two names");
      }
      for (std::size_t i = 0; i < spec.constraints.size(); ++i) {
        const auto& [names, attribute, distinct] = spec.constraints[i];
        const auto is_own = [&](const std::string& name) {
          return name == written.name || name == choice.name;
        };
        if (names.empty() || std::any_of(names.begin(), names.end(), is_own)) {
          choice.constraints.push_back({i, attribute, distinct});
          if (list_attributes_.contains(attribute)) note("a constraint on a list attribute");
        }
      }
    }
  }
  if (has_invalid_counters_) note("a pool with invalid counters");
  return requests;
}

std::uint32_t DeviceInventory::matches_of(const ClaimSpec::Choice& choice) {
  const schedule::DeviceClass* const found = devices_.find_class(choice.choice.device_class);
  if (found == nullptr) return schedule::DeviceChoice::kNoClass;
  if (choice.selectors.empty() && choice.capacity.empty()) return found->matches;
  std::vector<std::string> key = {found->name, std::to_string(choice.selectors.size())};
  key.insert(key.end(), choice.selectors.begin(), choice.selectors.end());
  for (const DeviceCapacity& wanted : choice.capacity) {
    key.push_back(wanted.name + " " + wanted.value.canonical_text(Semantics::k138));
  }
  const auto [known, is_new] = known_matches_.try_emplace(std::move(key), 0);
  if (is_new) known->second = narrow(found->matches, choice.selectors, choice.capacity);
  return known->second;
}

std::uint32_t DeviceInventory::narrow(std::optional<std::uint32_t> from,
                                      const std::vector<std::string>& selectors,
                                      const std::vector<DeviceCapacity>& capacity) {
  std::int64_t work = kWorkOfDevice * (1 + std::ssize(selectors) + std::ssize(capacity));
  for (const std::string& text : selectors) work += std::ssize(text);
  work *= std::ssize(properties_);
  if (work > kMostSelectorWork - work_) {
    if (!all_unsure_) {
      all_unsure_ = add_matches(std::vector(properties_.size(), DeviceMatch::kNotSure));
    }
    return *all_unsure_;
  }
  work_ += work;

  std::vector<DeviceMatch> matches =
      from ? devices_.matches[*from] : std::vector(properties_.size(), DeviceMatch::kYes);
  // The first selector that is not true decides.
  for (const std::string& text : selectors) {
    const std::optional<CelSelector> selector = CelSelector::parse(text);
    for (DeviceId id = 0; id < matches.size(); ++id) {
      if (matches[id] != DeviceMatch::kYes) continue;
      matches[id] = selector ? selector->evaluate(*properties_[id]) : DeviceMatch::kNotSure;
    }
  }
  for (const DeviceCapacity& wanted : capacity) {
    for (DeviceId id = 0; id < matches.size(); ++id) {
      if (matches[id] == DeviceMatch::kYes &&
          !has_capacity(*properties_[id], wanted, devices_.semantics)) {
        matches[id] = DeviceMatch::kNo;
      }
    }
  }
  return add_matches(std::move(matches));
}

std::uint32_t DeviceInventory::add_matches(std::vector<DeviceMatch> matches) {
  std::string_view& doubt = doubts_.emplace_back();
  for (DeviceId id = 0; id < matches.size() && doubt.empty(); ++id) {
    doubt = doubt_about(devices_.devices[id], matches[id]);
  }
  devices_.matches.push_back(std::move(matches));
  return static_cast<std::uint32_t>(devices_.matches.size() - 1);
}

schedule::DeviceAllocation DeviceInventory::allocation_of(const ClaimObject& claim) const {
  schedule::DeviceAllocation allocation{{}, claim.nodes, 0};
  std::set<std::string_view> requests;
  for (const ClaimObject::Result& result : claim.results) {
    requests.insert(result.request);
    const auto device = by_name_.find({result.driver, result.pool, result.device});
    if (device != by_name_.end() && !result.admin_access) {
      allocation.devices.push_back(device->second);
    }
  }
  for (const ClaimSpec::Request& request : claim.spec.requests) {
    for (std::size_t i = 0; request.prioritized && i < request.choices.size(); ++i) {
      if (!requests.contains(request.choices[i].choice.name)) continue;
      allocation.score += schedule::kMostSubrequests - static_cast<std::int64_t>(i);
    }
  }
  return allocation;
}

}  // namespace tightfit
