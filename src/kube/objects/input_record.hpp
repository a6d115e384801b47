// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tightfit {

// Why objects are missing; kube/source/input_gaps.hpp has the values.
enum class GapReason : std::uint8_t;

// A part of the cluster that an input lacks, or seems to lack.
struct InputGap {
  GapReason reason{};
  std::string message;  // what is missing: one line, without a full stop
  std::string remedy;   // how to get it; may be empty
};

// What is known about an input as a whole. Every answer consults it, and a snapshot keeps it.
struct InputRecord {
  std::vector<InputGap> gaps;
  // How many pods the API server has, if it was asked for all of them.
  std::optional<std::size_t> listed_pods;
  // Whether the objects of resource.k8s.io could be listed, if the API server was asked for them.
  std::optional<bool> listed_devices;
  std::string version;         // of Kubernetes, such as "1.34"; "": not known
  std::string version_source;  // "server", "kube-scheduler" or "kubelet"
};

}  // namespace tightfit
