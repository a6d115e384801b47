// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "base/status.hpp"
#include "kube/objects/snapshot.hpp"

// Reads a live cluster through kubectl. Only one thread may call these functions at a time.

namespace tightfit {

// Reads the kinds of kClusterKinds with `reader`, which fills `snapshot`. If pods are forbidden in
// the whole cluster, it reads those of the user's namespace. What is missing goes to the record,
// and a failure without any object to the errors. Returns whether nothing is missing.
bool read_live_cluster(const SnapshotInputs& inputs, ObjectReader& reader, Snapshot& snapshot,
                       Progress* progress);

// Reads the kinds of resource.k8s.io/v1, if the API server has them, and notes in the record
// whether that has worked. A failure is at most a warning. Call it after all pods are read.
void read_live_devices(const SnapshotInputs& inputs, ObjectReader& reader, Snapshot& snapshot,
                       Progress* progress);

// Puts the API server's release into the record, if the server tells it.
void read_server_release(const SnapshotInputs& inputs, InputRecord& record);

}  // namespace tightfit
