// SPDX-License-Identifier: Apache-2.0
// The objects of the API group resource.k8s.io as they are written, before selectors are evaluated.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/quantity.hpp"
#include "schedule/device_model.hpp"

namespace tightfit {

constexpr bool is_device_kind(std::string_view kind) {
  return kind == "DeviceClass" || kind == "ResourceSlice" || kind == "ResourceClaim" ||
         kind == "ResourceClaimTemplate" || kind == "DeviceTaintRule";
}

struct DeviceAttribute {
  enum class Type : std::uint8_t { kBool, kInt, kString, kVersion, kList };

  std::string domain;  // the driver's name, if it has none
  std::string id;
  Type type = Type::kString;
  std::string text{};       // of kString and kVersion
  std::int64_t number = 0;  // of kBool and kInt
};

// The requestPolicy of a capacity.
struct CapacityPolicy {
  std::optional<Quantity> standard;  // `default`
  std::vector<Quantity> values;      // validValues
  bool has_range = false;            // validRange, with these three
  std::optional<Quantity> min;
  std::optional<Quantity> max;
  std::optional<Quantity> step;
};

struct DeviceCapacity {
  std::string name;  // as written
  std::string domain;
  std::string id;
  Quantity value;
  std::shared_ptr<const CapacityPolicy> policy{};  // null: it has none
};

// What a selector sees as `device`.
struct DeviceProperties {
  std::string driver;
  std::vector<DeviceAttribute> attributes;  // those written with a domain come first
  std::vector<DeviceCapacity> capacity;
  bool allows_multiple_allocations = false;
};

// A counter set, or what a device consumes of one.
struct CounterNames {
  std::string set;
  std::vector<std::string> counters;
};

struct DeviceObject {
  schedule::Device device;  // without attributes, and without what depends on other objects
  DeviceProperties properties;
  std::vector<CounterNames> consumes;
};

struct SliceObject {
  schedule::ResourceSlice slice;  // without places in lists
  std::vector<DeviceObject> devices;
  std::vector<CounterNames> counter_sets;
};

struct DeviceClassObject {
  std::string name;
  std::string resource;            // extendedResourceName
  std::int64_t creation_time = 0;  // seconds since 1970
  bool maps_resource = false;      // it has extendedResourceRequest
  std::vector<std::string> selectors;
};

struct ClaimSpec {
  struct Choice {
    schedule::DeviceChoice choice;  // without matches and constraints
    std::vector<std::string> selectors;
    std::vector<DeviceCapacity> capacity;  // of a whole device, the least that it must have
    bool has_derived_attributes = false;
  };
  struct Request {
    std::string name;
    std::vector<Choice> choices;
    bool prioritized = false;
  };
  struct Constraint {
    std::vector<std::string> requests;  // none: all
    std::string attribute;
    bool distinct = false;
  };
  std::vector<Request> requests;
  std::vector<Constraint> constraints;
};

// A ResourceClaim, or a ResourceClaimTemplate.
struct ClaimObject {
  struct Result {
    std::string request;
    std::string driver;
    std::string pool;
    std::string device;
    bool admin_access = false;
    bool is_share = false;  // it has a shareID
    std::vector<DeviceCapacity> consumed{};
  };
  std::string namespace_name;
  std::string name;
  ClaimSpec spec;
  bool terminating = false;
  bool created = false;  // it is no manifest
  bool allocated = false;
  std::vector<Result> results{};
  std::optional<std::vector<schedule::NodeSelectorTerm>> nodes{};
  std::vector<std::string> reserved_for{};  // names of pods; "" for any other consumer
};

// A DeviceTaintRule. Parts of its selector that are absent match all.
struct TaintRuleObject {
  std::string name;
  bool has_selector = false;  // otherwise it matches no device
  std::optional<std::string> driver;
  std::optional<std::string> pool;
  std::optional<std::string> device;
  schedule::Taint taint;
};

struct DeviceObjects {
  std::vector<SliceObject> slices;
  std::vector<DeviceClassObject> classes;
  std::vector<ClaimObject> claims;
  std::vector<ClaimObject> templates;
  std::vector<TaintRuleObject> taint_rules;
};

}  // namespace tightfit
