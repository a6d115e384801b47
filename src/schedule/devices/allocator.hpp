// SPDX-License-Identifier: Apache-2.0
// Finds devices for the claims of one pod on one node: the same that kube-scheduler finds.
// Source: the incubating allocator of k8s.io/dynamic-resource-allocation/structured.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "schedule/device_model.hpp"
#include "schedule/devices/node_devices.hpp"

namespace tightfit::schedule {

struct WantedRequest {
  const DeviceRequest* request = nullptr;
  std::size_t claim = 0;  // ascending from 0 in a list of these; a claim may have no request
};

enum class SearchResult : std::uint8_t {
  kFound,
  kNone,
  kError,   // kube-scheduler's whole attempt fails
  kGaveUp,  // upstream's search would be long, and may end in its timeout
};

// Not thread-safe. It reuses its memory from one search to the next.
class DeviceAllocator {
 public:
  // About as many calls of upstream's recursive search, which takes a second for them.
  static constexpr std::int64_t kMostSteps = 200'000;

  struct Pick {
    std::size_t request = 0;  // in the list that was searched for
    std::size_t choice = 0;
    DeviceId device = 0;
  };

  // `tally`: what other claims have. Both must outlive this.
  DeviceAllocator(const Devices& devices, const DeviceTally& tally)
      : devices_(devices), tally_(tally) {}

  // The classes of all choices must exist. Both arguments must live as long as the results are
  // read.
  SearchResult search(const NodeDevices& node, std::span<const WantedRequest> wanted);

  // After kFound.
  const std::vector<Pick>& picks() const { return picks_; }
  DeviceAllocation allocation(std::size_t claim) const;
  // After kError. After kNone: the reason if a pool of the node is unusable, else empty.
  const std::string& error() const { return error_; }

 private:
  // As SearchResult, and: the claim would have too many devices.
  enum class Step : std::uint8_t { kFound, kNone, kError, kGaveUp, kTooMany };
  struct Place {
    std::size_t request = 0;
    std::size_t choice = 0;
  };

  Step check_requests();
  Step count_all(const DeviceChoice& choice, std::int64_t& count);
  Step fill_request(std::size_t request);
  Step fill_all(Place place);
  Step fill_count(Place place, std::int64_t missing, std::size_t from);
  Step look_ahead(Place place, std::int64_t missing, std::size_t from);

  const DeviceChoice& choice_at(Place place) const;
  DeviceMatch match(const DeviceChoice& choice, NodeDevices::Candidate candidate) const;
  bool is_taken(Place place, DeviceId device) const;
  bool has_capacity_left(Place place, DeviceId device) const;
  bool meets_constraints(Place place, DeviceId device) const;
  std::int64_t room_in_claim(Place place) const;
  Step fail(const DeviceChoice& choice, const std::string& why);
  Step fail_selector(const DeviceChoice& choice, DeviceId device);

  const Devices& devices_;
  const DeviceTally& tally_;
  const NodeDevices* node_ = nullptr;
  std::span<const WantedRequest> wanted_;
  std::vector<Pick> picks_;
  std::int64_t steps_ = 0;
  std::string error_;
};

}  // namespace tightfit::schedule
