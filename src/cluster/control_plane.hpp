// SPDX-License-Identifier: Apache-2.0
// Whether the control plane outlives the loss of nodes.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "cluster/scene.hpp"

namespace tightfit {

// Whether a static pod with this name is a member of etcd.
constexpr bool is_etcd_name(std::string_view pod) { return pod.starts_with("etcd-"); }

// Without it the API server takes no write, so no pod is created, bound or deleted.
struct ControlPlaneFailure {
  enum class Cause : std::uint8_t {
    kQuorum,         // half of etcd's members or more are gone
    kAssumedQuorum,  // the same if etcd runs on the control-plane nodes; the input does not show it
    kNoApiServer,    // no control-plane node is left
  };
  Cause cause = Cause::kQuorum;
  std::int64_t members = 0;  // of etcd, or control-plane nodes
  std::int64_t left = 0;     // those that are Ready and not lost
};

// The nodes of a scene that run etcd and the API server. A managed cluster shows none. Many threads
// can read it.
class ControlPlane {
 public:
  explicit ControlPlane(const Scene& scene);

  // Returns nothing if it goes on working without these nodes.
  std::optional<ControlPlaneFailure> without(const std::vector<schedule::NodeId>& lost) const;

 private:
  struct Member {
    schedule::NodeId node = schedule::kNoNode;
    bool is_ready = false;
  };
  std::vector<Member> servers_;
  std::vector<Member> etcd_;  // by the role label, or a static pod
};

}  // namespace tightfit
