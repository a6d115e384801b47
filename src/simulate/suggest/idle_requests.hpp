// SPDX-License-Identifier: Apache-2.0
// What pods request and do not use, by one sample of the metrics API. Thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "hpa/input/cluster_reader.hpp"

namespace tightfit {

// A lowered request is the usage of the busiest replica, and so many percent more.
inline constexpr std::int64_t kUsageMargin = 30;

// Of one resource, in milli-CPU or bytes.
struct IdleAmount {
  std::int64_t request = 0;  // of a pod; the largest
  std::int64_t lowered = 0;
  std::int64_t idle = 0;  // over all pods
};

// With the lowered request, an HPA would add replicas.
struct ScaleOut {
  std::string resource;
  std::int64_t target = 0;  // utilization in percent, as is the next
  std::int64_t then = 0;
  std::int64_t safe_request = 0;  // of a pod; it keeps the utilization at the target
};

struct IdleWorkload {
  std::string title;  // "shop/deployment/web"
  std::int64_t pods = 0;
  IdleAmount cpu{};
  IdleAmount memory{};
  std::string autoscaler{};  // the name of its HPA; "": none in the input
  std::optional<ScaleOut> scale_out{};
};

struct IdleRequests {
  std::vector<IdleWorkload> workloads;  // those with idle requests, the most first
  std::int64_t sampled_pods = 0;
  std::int64_t running_pods = 0;
  bool has_autoscalers = false;  // the input has any HPA
  double share = 0;              // of all requests, weighted by capacity_cost()
  // Titles of the workloads that hold spare room on purpose. They are not among `workloads`.
  std::vector<std::string> placeholders{};
  // A sentence on why a live cluster gave no PodMetrics; "" if it did, or was not asked.
  std::string unavailable{};
};

// Pods without a sample keep their requests.
IdleRequests find_idle_requests(const hpa::Cluster& cluster);

}  // namespace tightfit
