// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/semantics.hpp"
#include "kube/objects/snapshot.hpp"

// Which release of Kubernetes a cluster runs. These functions keep no state.

namespace tightfit {

// "1.34" for "v1.34.2-eks-1" and "1.34+"; "" if the text is not a version of Kubernetes.
std::string minor_release(std::string_view version);

// The release that an API server behaves as, from its answer to /version; "" if that names none.
std::string server_release(std::string_view json);

// Unless the record has a release: takes that of kube-scheduler's image, else of the newest
// kubelet.
void find_release(Snapshot& snapshot);

// The rules of that release, or of the nearest one that is known here. Empty if it is no release.
std::optional<Semantics> nearest_semantics(std::string_view release);

}  // namespace tightfit
