// SPDX-License-Identifier: Apache-2.0
#include "schedule/devices/allocator.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace tightfit::schedule {
namespace {

const std::string* find_attribute(const Device& device, const std::string& name) {
  for (const Label& attribute : device.attributes) {
    if (attribute.key == name) return &attribute.value;
  }
  return nullptr;
}

// Whether a device that one claim of a pod gets with admin access is lost to its later claims. That
// is a fault, and 1.35.12, 1.36.8 and 1.38 have the fix; 1.34.4 and 1.37.3 do not.
constexpr bool admin_access_blocks(Semantics semantics) {
  return semantics == Semantics::k134 || semantics == Semantics::k137;
}

// Whether upstream looks at a device before the node's first unusable pool. Pools come in the order
// of their slices, and those with binding conditions last.
bool precedes_unusable_pool(const Devices& devices, const NodeDevices& node, DeviceId device) {
  const auto pool_of = [&](DeviceId id) {
    return devices.slices[devices.devices[id].slice].pool_begin;
  };
  return pool_of(device) < node.unusable_slice &&
         std::none_of(node.candidates.begin(), node.candidates.end(), [&](auto other) {
           return devices.devices[other.device].has_binding_conditions &&
                  pool_of(other.device) == pool_of(device);
         });
}

void add_new(const std::vector<SelectorRequirement>& from, std::vector<SelectorRequirement>& to) {
  for (const SelectorRequirement& requirement : from) {
    if (std::find(to.begin(), to.end(), requirement) == to.end()) to.push_back(requirement);
  }
}

void add_held(const Device& device, const DeviceShare* share, std::vector<HeldDevice>& to) {
  if (device.slots.empty()) to.push_back({device.first});
  for (std::size_t i = 0; i < device.slots.size(); ++i) {
    to.push_back({device.first, device.slots[i], share->amounts[i]});
  }
}

}  // namespace

SearchResult DeviceAllocator::search(const NodeDevices& node,
                                     std::span<const WantedRequest> wanted) {
  node_ = &node;
  wanted_ = wanted;
  picks_.clear();
  steps_ = 0;
  error_.clear();
  const Step checked = check_requests();
  switch (checked == Step::kFound ? fill_request(0) : checked) {
    case Step::kFound:
      return SearchResult::kFound;
    case Step::kNone:
      return SearchResult::kNone;
    case Step::kGaveUp:
      return SearchResult::kGaveUp;
    case Step::kTooMany:
      error_ = "allocation max size exceeded";
      break;
    case Step::kError:
      break;
  }
  return SearchResult::kError;
}

// What upstream refuses before it searches; kFound if nothing.
DeviceAllocator::Step DeviceAllocator::check_requests() {
  std::int64_t of_claim = 0;
  for (std::size_t i = 0; i < wanted_.size(); ++i) {
    if (i > 0 && wanted_[i].claim != wanted_[i - 1].claim) of_claim = 0;
    std::int64_t least = std::numeric_limits<std::int64_t>::max();
    for (const DeviceChoice& choice : wanted_[i].request->choices) {
      std::int64_t count = choice.count;
      const Step step = choice.all ? count_all(choice, count) : Step::kFound;
      if (step != Step::kFound) return step;
      least = std::min(least, count);
    }
    if (least > kMostDevicesOfClaim - of_claim) {
      return fail(wanted_[i].request->choices.front(),
                  "a claim can have at most " + std::to_string(kMostDevicesOfClaim) + " devices");
    }
    of_claim += least;
  }
  return Step::kFound;
}

DeviceAllocator::Step DeviceAllocator::count_all(const DeviceChoice& choice, std::int64_t& count) {
  if (node_->unusable_slice) {
    for (const NodeDevices::Candidate candidate : node_->candidates) {
      if (match(choice, candidate) == DeviceMatch::kError &&
          precedes_unusable_pool(devices_, *node_, candidate.device)) {
        return fail_selector(choice, candidate.device);
      }
    }
    const ResourceSlice& slice = devices_.slices[*node_->unusable_slice];
    fail(choice, "asks for all devices, but resource pool " + slice.driver + "/" + slice.pool +
                     " is being updated or invalid");
    // From 1.38 on the other nodes are still tried.
    return devices_.semantics < Semantics::k138 ? Step::kError : Step::kNone;
  }
  count = 0;
  for (const NodeDevices::Candidate candidate : node_->candidates) {
    const DeviceMatch matched = match(choice, candidate);
    if (matched == DeviceMatch::kError) return fail_selector(choice, candidate.device);
    count += may_match(matched) ? 1 : 0;
  }
  return Step::kFound;
}

// Fills this request and all later ones.
DeviceAllocator::Step DeviceAllocator::fill_request(std::size_t request) {
  if (request == wanted_.size()) return Step::kFound;
  const std::vector<DeviceChoice>& choices = wanted_[request].request->choices;
  bool all_too_many = true;
  for (std::size_t i = 0; i < choices.size(); ++i) {
    const Step step =
        choices[i].all ? fill_all({request, i}) : fill_count({request, i}, choices[i].count, 0);
    if (step != Step::kNone && step != Step::kTooMany) return step;
    all_too_many = all_too_many && step == Step::kTooMany;
  }
  // Other choices in the same claim may make it smaller. For an earlier claim it is a plain miss.
  const std::size_t claim_before = request == 0 ? 0 : wanted_[request - 1].claim;
  return all_too_many && wanted_[request].claim == claim_before ? Step::kTooMany : Step::kNone;
}

DeviceAllocator::Step DeviceAllocator::fill_all(Place place) {
  const DeviceChoice& choice = choice_at(place);
  std::int64_t count = 0;
  count_all(choice, count);
  steps_ += 1 + count;
  if (steps_ > kMostSteps) return Step::kGaveUp;
  if (count == 0) return Step::kNone;
  if (count > room_in_claim(place)) return Step::kTooMany;

  const std::size_t before = picks_.size();
  const auto take_all = [&] {
    for (const NodeDevices::Candidate candidate : node_->candidates) {
      if (!may_match(match(choice, candidate))) continue;
      const DeviceId id = candidate.device;
      if (is_taken(place, id) ||
          blocking_taint(devices_.devices[id], choice.tolerations) != nullptr) {
        return Step::kNone;
      }
      if (!meets_constraints(place, id)) {
        return fail(choice, "cannot add device " + devices_.title(id) +
                                " because a claim constraint would not be satisfied");
      }
      if (!has_capacity_left(place, id)) return Step::kNone;
      picks_.push_back({place.request, place.choice, id});
    }
    return fill_request(place.request + 1);
  };
  const Step step = take_all();
  if (step != Step::kFound) picks_.resize(before);
  return step;
}

// `from`: the first candidate to try. Earlier ones would only give the same set in another order.
DeviceAllocator::Step DeviceAllocator::fill_count(Place place, std::int64_t missing,
                                                  std::size_t from) {
  if (++steps_ > kMostSteps) return Step::kGaveUp;
  if (missing == 0) return fill_request(place.request + 1);
  if (missing > room_in_claim(place)) return Step::kTooMany;
  if (const Step step = look_ahead(place, missing, from); step != Step::kFound) return step;

  const DeviceChoice& choice = choice_at(place);
  for (std::size_t i = from; i < node_->candidates.size(); ++i) {
    const DeviceId id = node_->candidates[i].device;
    const DeviceMatch matched = match(choice, node_->candidates[i]);
    if (matched == DeviceMatch::kNo || is_taken(place, id)) continue;
    if (matched == DeviceMatch::kError) return fail_selector(choice, id);
    if (blocking_taint(devices_.devices[id], choice.tolerations) != nullptr ||
        !has_capacity_left(place, id) || !meets_constraints(place, id)) {
      continue;
    }
    picks_.push_back({place.request, place.choice, id});
    const Step step = fill_count(place, missing - 1, i + 1);
    if (step == Step::kFound) return step;
    picks_.pop_back();
    if (step != Step::kNone) return step;
  }
  return Step::kNone;
}

// kFound if enough candidates are left. Otherwise upstream tries every subset of them in vain, so
// that only its steps are counted here.
DeviceAllocator::Step DeviceAllocator::look_ahead(Place place, std::int64_t missing,
                                                  std::size_t from) {
  const DeviceChoice& choice = choice_at(place);
  std::int64_t left = 0;
  for (std::size_t i = from; i < node_->candidates.size(); ++i) {
    const DeviceId id = node_->candidates[i].device;
    const DeviceMatch matched = match(choice, node_->candidates[i]);
    if (matched == DeviceMatch::kNo || is_taken(place, id)) continue;
    if (matched == DeviceMatch::kError) return fail_selector(choice, id);
    if (blocking_taint(devices_.devices[id], choice.tolerations) != nullptr ||
        !has_capacity_left(place, id)) {
      continue;
    }
    if (++left == missing) return Step::kFound;
  }
  steps_ += (std::int64_t{1} << left) - 1;
  return steps_ > kMostSteps ? Step::kGaveUp : Step::kNone;
}

const DeviceChoice& DeviceAllocator::choice_at(Place place) const {
  return wanted_[place.request].request->choices[place.choice];
}

// Selectors run, and can fail, before upstream sees that the node cannot reach the device.
DeviceMatch DeviceAllocator::match(const DeviceChoice& choice,
                                   NodeDevices::Candidate candidate) const {
  const DeviceMatch matched = devices_.matches[choice.matches][candidate.device];
  return candidate.reachable || matched == DeviceMatch::kError ? matched : DeviceMatch::kNo;
}

bool DeviceAllocator::is_taken(Place place, DeviceId device) const {
  const Device& wanted = devices_.devices[device];
  if (wanted.model != Device::kNotShared) return false;
  const bool admin = choice_at(place).admin_access;
  if (!admin && tally_.users[wanted.first] > 0) return true;
  return std::any_of(picks_.begin(), picks_.end(), [&](const Pick& pick) {
    if (pick.device != device) return false;
    if (wanted_[pick.request].claim == wanted_[place.request].claim) return true;
    return !admin && (!choice_at({pick.request, pick.choice}).admin_access ||
                      admin_access_blocks(devices_.semantics));
  });
}

// Beside the other claims, and the requests of this pod that have the device so far.
bool DeviceAllocator::has_capacity_left(Place place, DeviceId device) const {
  const Device& wanted = devices_.devices[device];
  const DeviceShare* const share = devices_.share_of(choice_at(place), wanted);
  if (share == nullptr) return true;
  for (std::size_t i = 0; i < share->amounts.size(); ++i) {
    Int128 sum = tally_.consumed[wanted.slots[i]] + share->amounts[i];
    for (const Pick& pick : picks_) {
      if (pick.device != device) continue;
      const DeviceShare* const other =
          devices_.share_of(choice_at({pick.request, pick.choice}), wanted);
      if (other != nullptr) sum += other->amounts[i];
    }
    if (sum > devices_.models[wanted.model][i].amount) return false;
  }
  return share->is_possible;
}

bool DeviceAllocator::meets_constraints(Place place, DeviceId device) const {
  for (const DeviceConstraint& constraint : choice_at(place).constraints) {
    const std::string* const value = find_attribute(devices_.devices[device], constraint.attribute);
    if (value == nullptr) return false;
    for (const Pick& pick : picks_) {
      if (wanted_[pick.request].claim != wanted_[place.request].claim) continue;
      const auto& others = choice_at({pick.request, pick.choice}).constraints;
      if (std::find(others.begin(), others.end(), constraint) == others.end()) continue;
      const bool same =
          *value == *find_attribute(devices_.devices[pick.device], constraint.attribute);
      if (same == constraint.distinct) return false;
    }
  }
  return true;
}

std::int64_t DeviceAllocator::room_in_claim(Place place) const {
  return kMostDevicesOfClaim - std::count_if(picks_.begin(), picks_.end(), [&](const Pick& pick) {
           return wanted_[pick.request].claim == wanted_[place.request].claim;
         });
}

DeviceAllocator::Step DeviceAllocator::fail(const DeviceChoice& choice, const std::string& why) {
  error_ = "request " + choice.name + ": " + why;
  return Step::kError;
}

DeviceAllocator::Step DeviceAllocator::fail_selector(const DeviceChoice& choice, DeviceId device) {
  return fail(choice, "CEL runtime error on device " + devices_.title(device));
}

DeviceAllocation DeviceAllocator::allocation(std::size_t claim) const {
  DeviceAllocation made;
  NodeSelectorTerm term;
  bool is_local = false;
  std::size_t scored = wanted_.size();  // the last request that has added to the score
  for (const Pick& pick : picks_) {
    const WantedRequest& wanted = wanted_[pick.request];
    if (wanted.claim != claim) continue;
    const Device& device = devices_.devices[pick.device];
    const DeviceChoice& choice = wanted.request->choices[pick.choice];
    if (!choice.admin_access) add_held(device, devices_.share_of(choice, device), made.devices);
    if (wanted.request->prioritized && std::exchange(scored, pick.request) != pick.request) {
      made.score += kMostSubrequests - static_cast<std::int64_t>(pick.choice);
    }
    is_local = is_local || !device.nodes.name.empty() || device.binds_to_node;
    if (!device.nodes.term) continue;
    add_new(device.nodes.term->match_expressions, term.match_expressions);
    add_new(device.nodes.term->match_fields, term.match_fields);
  }
  if (is_local) term = {{}, {{"metadata.name", SelectorOperator::kIn, {node_->node_name}}}};
  if (term != NodeSelectorTerm()) made.nodes.emplace().push_back(std::move(term));
  return made;
}

}  // namespace tightfit::schedule
