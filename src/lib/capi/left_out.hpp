// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>

#include "api/profile.hpp"
#include "tightfit/tightfit.h"

namespace tightfit::capi {

// Returns the parts of a profile, as it was read, that the score of a single node leaves out.
inline tightfit_parts left_out_of_one_node(const schedule::Profile& profile) noexcept {
  tightfit_parts parts = 0;
  for (std::size_t number = 0; number <= profile.fit_rules.size(); ++number) {
    if (depends_on_cluster(numbered_policy(profile, number), profile.ignores_absent)) {
      parts |= TIGHTFIT_LARGEST_NODES;
    }
  }
  if (profile.protects_replicas || !profile.replica_limits.empty()) {
    parts |= TIGHTFIT_REPLICAS | TIGHTFIT_POD_PREFERENCES;
  }
  if (!profile.avoided_resources.empty()) parts |= TIGHTFIT_AVOID_NODES;
  if (profile.ignores_unusable) parts |= TIGHTFIT_UNUSABLE_NODES;
  if (!profile.scarce_node_labels.empty()) parts |= TIGHTFIT_SCARCE_NODE_LABELS;
  if (!profile.device_classes.empty()) parts |= TIGHTFIT_DEVICE_CLASSES;
  if (!profile.domain_key.empty()) parts |= TIGHTFIT_PACK_DOMAINS;
  return parts;
}

}  // namespace tightfit::capi
