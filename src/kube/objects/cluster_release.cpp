// SPDX-License-Identifier: Apache-2.0
#include "kube/objects/cluster_release.hpp"

#include <algorithm>
#include <charconv>

#include "document/document.hpp"

namespace tightfit {
namespace {

// 0 if the text is not a version of Kubernetes.
unsigned minor_number(std::string_view version) {
  if (version.starts_with('v')) version.remove_prefix(1);
  unsigned minor = 0;
  if (version.starts_with("1.")) {
    std::from_chars(version.data() + 2, version.data() + version.size(), minor);
  }
  return minor;
}

std::string release_name(unsigned minor) { return minor == 0 ? "" : "1." + std::to_string(minor); }

// Applications such as JupyterHub bring a kube-scheduler of their own, of any release.
bool is_cluster_scheduler(const SnapshotPod& pod) {
  if (pod.state != PodState::kBound || pod.namespace_name != "kube-system") return false;
  return pod.name.starts_with("kube-scheduler") ||
         std::any_of(pod.labels.begin(), pod.labels.end(), [](const schedule::Label& label) {
           return label.key == "component" && label.value == "kube-scheduler";
         });
}

// 0 for the image of a sidecar, or one without a tag.
unsigned scheduler_minor(std::string_view image) {
  image = image.substr(0, image.find('@'));
  image.remove_prefix(image.rfind('/') + 1);
  const bool known = image.starts_with("kube-scheduler") || image.starts_with("hyperkube") ||
                     image.starts_with("hardened-kubernetes");
  return known ? minor_number(image.substr(image.find(':') + 1)) : 0;
}

}  // namespace

std::string minor_release(std::string_view version) { return release_name(minor_number(version)); }

std::string server_release(std::string_view json) {
  const Document document = read_json(json, DocumentLimits());
  if (document.error) return "";
  const auto text = [&](std::string_view name) {
    const Value* const value = document.root->find(name);
    return value == nullptr ? std::string() : value->text;
  };
  for (const std::string& version : {text("emulationMajor") + "." + text("emulationMinor"),
                                     text("major") + "." + text("minor"), text("gitVersion")}) {
    if (minor_number(version) != 0) return minor_release(version);
  }
  return "";
}

void find_release(Snapshot& snapshot) {
  InputRecord& record = snapshot.record;
  if (!record.version.empty()) return;
  unsigned scheduler = 0;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (!is_cluster_scheduler(pod)) continue;
    for (const std::string& image : pod.images) {
      scheduler = std::max(scheduler, scheduler_minor(image));
    }
  }
  // No kubelet may be newer than the control plane, so the newest is the nearest to it.
  unsigned kubelet = 0;
  for (const SnapshotNode& node : snapshot.nodes) {
    kubelet = std::max(kubelet, minor_number(node.kubelet_version));
  }
  if (scheduler == 0 && kubelet == 0) return;
  record.version = release_name(scheduler != 0 ? scheduler : kubelet);
  record.version_source = scheduler != 0 ? "kube-scheduler" : "kubelet";
}

std::optional<Semantics> nearest_semantics(std::string_view release) {
  const unsigned minor = minor_number(release);
  if (minor == 0) return std::nullopt;
  const auto of = [](std::string_view name) {
    return minor_number(name.substr(name.find('-') + 1));
  };
  return parse_release(
      release_name(std::clamp(minor, of(kSemanticsNames.front()), of(kSemanticsNames.back()))));
}

}  // namespace tightfit
