// SPDX-License-Identifier: Apache-2.0
#include "kube/devices/device_shares.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>

namespace tightfit {
namespace {

// In thousandths, some 4 Pi. The sum of two such amounts fits in int64.
constexpr std::int64_t kMostCapacity = (std::int64_t{1} << 62) - 1;
// Of pairs of a model and a request. Further requests are not sure.
constexpr std::size_t kMostShares = 2'000'000;

std::int64_t milli_of(const Quantity& amount) {
  return std::min(amount.milli_value(), kMostCapacity);
}

bool is_exact(const Quantity& amount) {
  return std::is_eq(amount.compare(Quantity::of(milli_of(amount), -3)));
}

// What a request for this amount takes, or nothing if the policy does not allow it.
std::optional<std::int64_t> rounded_up(std::int64_t wanted, const CapacityPolicy& policy) {
  if (policy.has_range) {
    const std::int64_t min = policy.min ? milli_of(*policy.min) : 0;
    const std::int64_t step = policy.step ? std::max<std::int64_t>(milli_of(*policy.step), 1) : 1;
    const std::int64_t taken = min + (std::max(wanted, min) - min + step - 1) / step * step;
    return policy.max && taken > milli_of(*policy.max) ? std::nullopt : std::optional(taken);
  }
  for (const Quantity& value : policy.values) {
    if (wanted <= milli_of(value)) {
      return milli_of(value);
    }
  }
  return policy.values.empty() ? std::optional(wanted) : std::nullopt;
}

std::int64_t default_of(const DeviceCapacity& capacity) {
  const bool is_set = capacity.policy != nullptr && capacity.policy->standard;
  return milli_of(is_set ? *capacity.policy->standard : capacity.value);
}

// The amounts of a capacity and its policy, each at its place.
std::vector<std::optional<Quantity>> amounts_in(const DeviceCapacity& capacity) {
  std::vector<std::optional<Quantity>> all = {capacity.value};
  if (const CapacityPolicy* const policy = capacity.policy.get()) {
    all.insert(all.end(), {policy->standard, policy->min, policy->max, policy->step});
    all.insert(all.end(), policy->values.begin(), policy->values.end());
  }
  return all;
}

bool is_usual(const DeviceCapacity& capacity) {
  if (!std::ranges::all_of(amounts_in(capacity),
                           [](const auto& each) { return !each || is_exact(*each); })) {
    return false;
  }
  const CapacityPolicy* const policy = capacity.policy.get();
  if (policy == nullptr) {
    return true;
  }
  if (policy->has_range && (!policy->min || !policy->values.empty())) {
    return false;
  }
  // Fractions are rounded otherwise with the feature gate DRAFractionalCapacityRange.
  if (policy->step && policy->min &&
      (policy->step->is_zero() || milli_of(*policy->step) % 1000 != 0 ||
       milli_of(*policy->min) % 1000 != 0)) {
    return false;
  }
  const std::int64_t standard = default_of(capacity);
  return standard <= milli_of(capacity.value) && rounded_up(standard, *policy) == standard;
}

// Equal for lists that are allocated alike.
std::string capacities_key(const std::vector<DeviceCapacity>& capacities) {
  std::string key;
  for (const DeviceCapacity& capacity : capacities) {
    key += fmt::format("\n{}:{} {}", capacity.name.size(), capacity.name,
                       capacity.policy != nullptr && capacity.policy->has_range);
    for (const std::optional<Quantity>& amount : amounts_in(capacity)) {
      key += fmt::format(" {}", amount ? milli_of(*amount) : -1);
    }
  }
  return key;
}

}  // namespace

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

bool names_capacity_twice(const std::vector<DeviceCapacity>& capacities) {
  std::set<std::string_view> names;
  for (const DeviceCapacity& each : capacities) names.insert(each.name);
  return std::ranges::any_of(names, [&](std::string_view name) {
    const std::size_t slash = name.find('/');
    return slash != std::string_view::npos && names.contains(name.substr(slash + 1));
  });
}

void DeviceShares::add(const DeviceProperties& properties, schedule::Device& device) {
  const auto mark_unusual = [&device] {
    if (device.form == schedule::DeviceForm::kPlain) {
      device.form = schedule::DeviceForm::kUnusualCapacity;
    }
  };
  if (!properties.allows_multiple_allocations) {
    if (std::ranges::any_of(properties.capacity,
                            [](const DeviceCapacity& each) { return each.policy != nullptr; })) {
      mark_unusual();
    }
    if (const auto shared = shared_.find(device.first); shared != shared_.end()) {
      shared->second.always = false;
    }
    return;
  }
  if (!std::ranges::all_of(properties.capacity, is_usual) ||
      (devices_.semantics >= Semantics::k138 && names_capacity_twice(properties.capacity))) {
    mark_unusual();
  }
  device.model = model_of(properties);
  devices_.counts_shares = true;
  Shared& shared = shared_[device.first];
  shared.always =
      shared.always && devices_.devices[device.first].model != schedule::Device::kNotShared;
  for (const DeviceCapacity& capacity : properties.capacity) {
    const auto [slot, is_new] =
        shared.slots.try_emplace(slot_name(properties.driver, capacity.name),
                                 static_cast<std::uint32_t>(devices_.slots.size()));
    if (is_new) {
      devices_.slots.push_back(0);
      held_.push_back(0);
    }
    devices_.slots[slot->second] = std::max(devices_.slots[slot->second], milli_of(capacity.value));
    device.slots.push_back(slot->second);
  }
}

std::uint32_t DeviceShares::model_of(const DeviceProperties& properties) {
  const auto [known, is_new] =
      known_models_.try_emplace(properties.driver + capacities_key(properties.capacity),
                                static_cast<std::uint32_t>(examples_.size()));
  if (!is_new) {
    return known->second;
  }
  examples_.push_back(&properties);
  std::vector<schedule::SharedCapacity>& model = devices_.models.emplace_back();
  model.reserve(properties.capacity.size());
  for (const DeviceCapacity& capacity : properties.capacity) {
    model.push_back({capacity.name, milli_of(capacity.value),
                     capacity.value.format() == QuantityFormat::kBinarySI});
  }
  devices_.shares.front().push_back(share_of({}, known->second));
  return known->second;
}

std::string DeviceShares::slot_name(const std::string& driver, const std::string& name) const {
  const bool is_short = devices_.semantics >= Semantics::k138 && name.find('/') == name.npos;
  return is_short ? driver + "/" + name : name;
}

schedule::DeviceShare DeviceShares::share_of(const std::vector<DeviceCapacity>& wanted,
                                             std::uint32_t model) const {
  const DeviceProperties& device = *examples_[model];
  schedule::DeviceShare share;
  share.amounts.reserve(device.capacity.size());
  for (const DeviceCapacity& capacity : device.capacity) {
    share.amounts.push_back(default_of(capacity));
  }
  for (const DeviceCapacity& each : wanted) {
    const DeviceCapacity* const own = find_capacity(device, each.name, devices_.semantics);
    if (own == nullptr) {
      return {};
    }
    const std::optional<std::int64_t> taken =
        own->policy ? rounded_up(milli_of(each.value), *own->policy) : milli_of(each.value);
    if (!taken || *taken > milli_of(own->value)) {
      return {};
    }
    share.amounts[static_cast<std::size_t>(own - device.capacity.data())] = *taken;
  }
  share.is_possible = true;
  share.thousandths = std::max<std::int64_t>(
      largest_part(devices_.models[model], [&](std::size_t i) { return share.amounts[i]; }), 1);
  return share;
}

std::uint32_t DeviceShares::shares_of(const ClaimSpec::Choice& choice, std::string& doubt) {
  if (examples_.empty()) {
    return 0;
  }
  if (choice.choice.admin_access && devices_.semantics >= Semantics::k138) {
    return schedule::DeviceChoice::kNoShare;
  }
  if (choice.capacity.empty()) {
    return 0;
  }
  if (doubt.empty() && !std::ranges::all_of(choice.capacity, is_exact, &DeviceCapacity::value)) {
    doubt = "a request for an extreme amount of a capacity";
  }
  std::string key = capacities_key(choice.capacity);
  if (const auto known = known_shares_.find(key); known != known_shares_.end()) {
    return known->second;
  }
  if (devices_.shares.size() * examples_.size() > kMostShares) {
    doubt = "too many different shares";
    return 0;
  }
  std::vector<schedule::DeviceShare>& by_model = devices_.shares.emplace_back();
  by_model.reserve(examples_.size());
  for (std::uint32_t model = 0; model < examples_.size(); ++model) {
    by_model.push_back(share_of(choice.capacity, model));
  }
  return known_shares_[std::move(key)] = static_cast<std::uint32_t>(devices_.shares.size() - 1);
}

void DeviceShares::add_held(const ClaimObject::Result& result, schedule::DeviceId first,
                            std::vector<schedule::HeldDevice>& to) {
  const auto doubt = [&](std::string_view what) {
    if (devices_.use_doubt.empty()) {
      devices_.use_doubt = fmt::format("device {} {}", devices_.title(first), what);
    }
  };
  const auto shared = shared_.find(first);
  const bool has_slots = shared != shared_.end() && !shared->second.slots.empty();
  if (result.is_share && (shared == shared_.end() || !shared->second.always)) {
    doubt("has shares in use, but does not allow them");
  }
  if (!result.is_share && shared != shared_.end()) {
    doubt("is shared, but a claim has it without a shareID");
  }
  if (!has_slots) {
    to.push_back({first});
    return;
  }
  for (const auto& [name, slot] : shared->second.slots) {
    std::int64_t amount = result.is_share ? 0 : devices_.slots[slot];
    for (const DeviceCapacity& consumed : result.consumed) {
      if (result.is_share && slot_name(result.driver, consumed.name) == name) {
        amount = milli_of(consumed.value);
        if (!is_exact(consumed.value)) doubt("has an extreme amount in use");
      }
    }
    to.push_back({first, slot, amount});
    held_[slot] += amount;
    if (held_[slot] > devices_.slots[slot]) {
      doubt("has more in use than its capacity");
    }
  }
}

}  // namespace tightfit
