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

bool has_capacity(const DeviceProperties& device, const DeviceCapacity& wanted,
                  Semantics semantics) {
  const DeviceCapacity* const own = find_capacity(device, wanted.name, semantics);
  return own != nullptr && std::is_gteq(own->value.compare(wanted.value));
}

std::string_view doubt_about(const schedule::Device& device, DeviceMatch match,
                             Semantics semantics) {
  if (match == DeviceMatch::kNotSure) return "a selector that is not evaluated";
  if (match != DeviceMatch::kYes) return "";
  // Their feature gate is off by default, and brings another allocator.
  if (device.model != schedule::Device::kNotShared && semantics < Semantics::k136) {
    return "shares of devices before Kubernetes 1.36";
  }
  switch (device.form) {
    case schedule::DeviceForm::kPlain:
      break;
    case schedule::DeviceForm::kUnusualCapacity:
      return "a capacity with a fractional step, an invalid policy or an extreme amount";
    case schedule::DeviceForm::kPartition:
      return "partitions of devices";
    case schedule::DeviceForm::kOther:
      return "node resources or other new features of devices";
  }
  return "";
}

}  // namespace

DeviceInventory::DeviceInventory(DeviceObjects& objects, schedule::Devices& devices)
    : devices_(devices), shares_(devices) {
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
      has_moved_device_ =
          has_moved_device_ || devices_.devices[device.first].nodes.name != device.nodes.name;
      device.attributes = constraint_values(each.properties);
      note_lists(each.properties, device);
      shares_.add(each.properties, device);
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
    if (devices_.semantics < Semantics::k138 && device.form == schedule::DeviceForm::kPlain) {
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
    const std::uint32_t place = narrow(std::nullopt, each->selectors, {}, 0);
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
      choice.shares = shares_.shares_of(each, doubt);
      choice.matches = matches_of(each, choice.shares);
      const MatchFacts facts = choice.matches != schedule::DeviceChoice::kNoClass
                                   ? facts_[choice.matches]
                                   : MatchFacts();
      note(facts.doubt);
      // 1.36 leaves full devices out of All, and compares only the last device of each request.
      const bool is_old = facts.has_shared && devices_.semantics < Semantics::k137;
      if (is_old && choice.all) note("all shared devices before Kubernetes 1.37");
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
          if (is_old && distinct) note("distinct shared devices before Kubernetes 1.37");
        }
      }
    }
  }
  if (has_invalid_counters_) note("a pool with invalid counters");
  note(devices_.use_doubt);
  return requests;
}

bool DeviceInventory::is_local(const schedule::DeviceNeeds& needs) const {
  // A vain search for more may be given up.
  constexpr std::int64_t kMostDevices = 16;
  if (!needs.refusal.empty() || !needs.extended.empty() || needs.claims.size() != 1) return false;
  const schedule::PodDeviceClaim& claim = needs.claims.front();
  if (claim.shared != schedule::PodDeviceClaim::kOwn || claim.requests.size() != 1 ||
      claim.requests.front().prioritized) {
    return false;
  }
  const schedule::DeviceChoice& choice = claim.requests.front().choices.front();
  return !choice.all && choice.count <= kMostDevices && choice.constraints.empty() &&
         choice.matches != schedule::DeviceChoice::kNoClass && facts_[choice.matches].are_local;
}

std::uint32_t DeviceInventory::matches_of(const ClaimSpec::Choice& choice, std::uint32_t shares) {
  const schedule::DeviceClass* const found = devices_.find_class(choice.choice.device_class);
  if (found == nullptr) return schedule::DeviceChoice::kNoClass;
  if (choice.selectors.empty() && choice.capacity.empty()) return found->matches;
  std::vector<std::string> key = {found->name, std::to_string(shares),
                                  std::to_string(choice.selectors.size())};
  key.insert(key.end(), choice.selectors.begin(), choice.selectors.end());
  for (const DeviceCapacity& wanted : choice.capacity) {
    key.push_back(wanted.name + " " + wanted.value.canonical_text(Semantics::k138));
  }
  const auto [known, is_new] = known_matches_.try_emplace(std::move(key), 0);
  if (is_new) known->second = narrow(found->matches, choice.selectors, choice.capacity, shares);
  return known->second;
}

std::uint32_t DeviceInventory::narrow(std::optional<std::uint32_t> from,
                                      const std::vector<std::string>& selectors,
                                      const std::vector<DeviceCapacity>& capacity,
                                      std::uint32_t shares) {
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
  for (DeviceId id = 0; id < matches.size() && shares != schedule::DeviceChoice::kNoShare; ++id) {
    const schedule::Device& device = devices_.devices[id];
    // An unusual device stays, so that it raises its doubt.
    if (matches[id] == DeviceMatch::kYes && device.model != schedule::Device::kNotShared &&
        device.form == schedule::DeviceForm::kPlain &&
        !devices_.shares[shares][device.model].is_possible) {
      matches[id] = DeviceMatch::kNo;
    }
  }
  return add_matches(std::move(matches));
}

std::uint32_t DeviceInventory::add_matches(std::vector<DeviceMatch> matches) {
  MatchFacts& facts = facts_.emplace_back();
  for (DeviceId id = 0; id < matches.size(); ++id) {
    if (matches[id] == DeviceMatch::kNo) continue;
    const schedule::Device& device = devices_.devices[id];
    if (facts.doubt.empty()) facts.doubt = doubt_about(device, matches[id], devices_.semantics);
    facts.has_shared = facts.has_shared || device.model != schedule::Device::kNotShared;
    facts.are_local = facts.are_local && matches[id] != DeviceMatch::kError &&
                      !device.nodes.name.empty() && !has_moved_device_;
  }
  devices_.matches.push_back(std::move(matches));
  return static_cast<std::uint32_t>(devices_.matches.size() - 1);
}

schedule::DeviceAllocation DeviceInventory::allocation_of(const ClaimObject& claim) {
  schedule::DeviceAllocation allocation{{}, claim.nodes, 0};
  std::set<std::string_view> requests;
  for (const ClaimObject::Result& result : claim.results) {
    requests.insert(result.request);
    const auto device = by_name_.find({result.driver, result.pool, result.device});
    if (device != by_name_.end() && !result.admin_access) {
      shares_.add_held(result, device->second, allocation.devices);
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
