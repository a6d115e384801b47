// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tightfit {

// A scheduler configuration within another file: in the data of a ConfigMap, the rawConfig of an
// AKS SchedulerConfiguration, Helm values, the files of an installer, the setting of EKS.
struct EmbeddedConfig {
  enum class Origin : std::uint8_t {
    kNested,         // a string or a mapping in another object
    kInstaller,      // kops, kubespray or Talos completes it for the cluster's own scheduler
    kHelmValues,     // a chart completes it, in a way that the file does not show
    kLaterDocument,  // a YAML document behind objects of other kinds
    kEks,            // Amazon EKS's kubeSchedulerConfig: the arguments of NodeResourcesFit alone
  };

  std::string text;   // the configuration alone, as kube-scheduler would read it
  std::string field;  // its path in the file, such as data[scheduler.yaml]; may be empty
  // For each byte of `text`, and for its end, the offset in the file that it comes from.
  std::vector<std::uint32_t> offsets;
  Origin origin = Origin::kNested;
};

// The configurations within a file of YAML documents or JSON, in order. None if the file itself is
// a configuration. Thread-safe.
std::vector<EmbeddedConfig> find_embedded_configs(std::string_view file);

// Whether a file is or contains a configuration or NodeResourcesFitArgs. An invalid configuration
// counts if it names the kind. Thread-safe.
bool has_configuration(std::string_view file);

}  // namespace tightfit
