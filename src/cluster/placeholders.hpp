// SPDX-License-Identifier: Apache-2.0
// Pods that hold spare room on purpose, as cluster-autoscaler's FAQ describes for overprovisioning.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

inline bool is_pause_image(std::string_view image) {
  image.remove_prefix(image.rfind('/') + 1);
  return image.substr(0, image.find_first_of(":@")) == "pause" || image.starts_with("pause-");
}

inline bool is_placeholder_class(std::string_view name) {
  return std::ranges::any_of(std::array{"overprovision", "placeholder", "balloon"},
                             [&](const char* word) { return name.find(word) != name.npos; });
}

// Whether every ordinary pod may preempt the pod, and it does nothing: it runs only the image
// pause, or its PriorityClass is named for the purpose. Batch jobs have a negative priority too.
inline bool is_placeholder(const SnapshotPod& pod) {
  if (pod.priority >= 0) return false;
  return (!pod.images.empty() && std::ranges::all_of(pod.images, is_pause_image)) ||
         is_placeholder_class(pod.priority_class);
}

}  // namespace tightfit
