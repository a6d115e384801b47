// SPDX-License-Identifier: Apache-2.0
// What the pods look like that a controller creates. All functions only read.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "cluster/replacement.hpp"
#include "simulate/loop/live_objects.hpp"

namespace tightfit::loop {

// What the new pod is a copy of. A running pod is a better model than a template of the input,
// because it has what webhooks add.
const SnapshotPod& source_of(const LiveWorkload& workload, std::uint32_t revision,
                             std::int64_t ordinal);

// The new pod, without a node. That of a DaemonSet is not yet pinned to one.
schedule::Pod make_spec(const Snapshot& snapshot, const LiveWorkload& workload,
                        std::uint32_t revision, std::int64_t ordinal,
                        const schedule::Volumes& volumes);

// Returns the spec of a new pod once it runs on the node, if that differs: its ephemeral volumes
// hold it to this node or zone, as those of `source` do.
std::optional<schedule::Pod> with_own_volumes(const schedule::Pod& spec, const SnapshotPod& source,
                                              const schedule::Volumes& volumes,
                                              std::string_view node, std::string_view zone);

}  // namespace tightfit::loop
