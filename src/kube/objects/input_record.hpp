// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "document/findings.hpp"
#include "manifest/field_check.hpp"

namespace tightfit {

// Why objects are missing; kube/source/input_gaps.hpp has the values.
enum class GapReason : std::uint8_t;

// A part of the cluster that an input lacks, or seems to lack.
struct InputGap {
  GapReason reason{};
  std::string message;  // what is missing: one line, without a full stop
  std::string remedy;   // how to get it; may be empty
};

// Puts the object in front of the field, where to_string() shows it.
inline Finding with_object(Finding finding) {
  finding.field.insert(0, finding.field.empty() ? finding.object : finding.object + ": ");
  return finding;
}

// What is known about an input as a whole. Every answer consults it, and a snapshot keeps all but
// what is about manifests.
struct InputRecord {
  std::vector<InputGap> gaps;
  // How many pods the API server has, if it was asked for all of them.
  std::optional<std::size_t> listed_pods;
  // Whether the objects of resource.k8s.io could be listed, if the API server was asked for them.
  std::optional<bool> listed_devices;
  std::string version;         // of Kubernetes, such as "1.34"; "": not known
  std::string version_source;  // "server", "kube-scheduler" or "kubelet"

  std::vector<ManifestError> manifest_errors{};  // the first ones, if there are hundreds
  std::vector<Finding> skipped_hooks{};          // of Helm
  // If a manifest seems to be meant for the pods of another namespace: a sentence on that.
  std::string namespace_doubt{};
  // The first kind of a manifest that was skipped although it may create pods; "": none.
  std::string skipped_kind{};
  bool takes_namespace = false;  // a manifest names none
  // Of all objects, if it was asked for. Layout, format and the order of keys do not count.
  std::optional<std::uint64_t> digest{};
  // Of a redacted snapshot, whose nodes no longer show it: a name of cluster/provider.hpp.
  std::string provider{};
};

}  // namespace tightfit
