// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace tightfit {

// Why objects are missing; kube/input_gaps.hpp has the values.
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
  std::string version;         // of Kubernetes, such as "v1.34.2-eks-1"; "": not known
  std::string version_source;  // "server", "kube-scheduler" or "kubelet"
};

}  // namespace tightfit
