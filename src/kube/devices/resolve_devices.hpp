// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/semantics.hpp"
#include "kube/objects/device_objects.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Sets Surroundings::devices, and connects the snapshot's pods with their claims. A claim that
// cannot be resolved stays in Pod::unmodelled. The requests of the pods must be set. Of objects
// that are repeated the last one counts. It cannot fail.
void resolve_devices(DeviceObjects objects, Semantics semantics, Snapshot& snapshot);

}  // namespace tightfit
