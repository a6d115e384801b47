// SPDX-License-Identifier: Apache-2.0
// Pods that hold spare room on purpose, as cluster-autoscaler's FAQ describes for overprovisioning.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Whether every ordinary pod may preempt the pod, and it does nothing: it runs only the image
// pause, or its PriorityClass is named for the purpose. Batch jobs have a negative priority too.
inline bool is_placeholder(const SnapshotPod& pod) {
  if (pod.priority >= 0) return false;
  const auto is_pause = [](std::string_view image) {
    image.remove_prefix(image.rfind('/') + 1);
    return image.substr(0, image.find_first_of(":@")) == "pause" || image.starts_with("pause-");
  };
  const auto names_class = [&](const char* word) {
    return pod.priority_class.find(word) != std::string::npos;
  };
  return (!pod.images.empty() && std::ranges::all_of(pod.images, is_pause)) ||
         std::ranges::any_of(std::array{"overprovision", "placeholder", "balloon"}, names_class);
}

}  // namespace tightfit
