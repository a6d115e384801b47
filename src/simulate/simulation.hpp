// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/profile.hpp"
#include "base/status.hpp"
#include "cluster/configuration.hpp"
#include "cluster/scene.hpp"
#include "explain/deciding_cause.hpp"
#include "explain/not_considered.hpp"
#include "simulate/measures.hpp"

namespace tightfit {

// Where the pods of a scene go under one configuration.

// Pods that get no node for the same reason.
struct Refused {
  std::string message;            // in kube-scheduler's words
  std::vector<std::size_t> pods;  // in the scene
};

// A pod that would be preempted by one with a higher priority.
struct Preempted {
  std::size_t pod = 0;  // both are indexes in the scene
  std::size_t by = 0;
  schedule::NodeId node = schedule::kNoNode;
};

// What became of the pods of a scene.
struct SimulationRun {
  std::vector<schedule::NodeId> nodes;  // by pod of the scene; kNoNode: it waits
  // The same: how many nodes shared the highest score when the pod was placed; 0: it was not.
  std::vector<std::uint32_t> ties;
  std::vector<Refused> refused;      // the largest first
  std::vector<Preempted> preempted;  // in the order in which they are removed
  // Pods whose schedulerName has no profile. Running ones stay where they are.
  std::size_t others = 0;
  std::vector<PendingCause> causes;  // only if they were asked for
};

// How much of a placement is chance: kube-scheduler may take any of the nodes that share the
// highest score.
struct TieWidth {
  std::int64_t pods = 0;    // that had several such nodes
  std::int64_t median = 0;  // over all placed pods; of two middle values the lower one
  std::int64_t most = 0;
};
TieWidth tie_width(const SimulationRun& run);

// A pod that an answer is about. Nodes and the reason are "" if there are none.
struct PodOutcome {
  std::string title;
  std::string name;
  std::string node_now;
  std::string node;
  std::string reason;
};

struct WaitingPods {
  std::string message;
  std::int64_t pods = 0;
  std::string example;
};

struct PreemptionOutcome {
  std::string pod;
  std::string node;
  std::string by;
};

// What ReadWriteOnce volumes do to new pods that have a node. No measure of waiting pods or stalls
// counts those, so --fail-on has to ask.
struct VolumeConflicts {
  std::string stuck;          // the pod_does_not_start() of one of them; "": all start
  std::string doubted_claim;  // pods on two nodes have it, and its Attachment is kUnknown

  // `is_told`: the answer itself says which pod does not start.
  Caveats caveats(const schedule::Volumes& volumes, bool is_told) const;
};
// "the volume of claim data is ReadWriteOnce, and attached to another node"
std::string why_unattached(std::string_view claim);
// "pod of shop/deployment/web does not start: ", and that.
std::string pod_does_not_start(std::string_view title, std::string_view claim);
VolumeConflicts find_volume_conflicts(const Scene& scene, const SimulationRun& run);

// The end of a run as reports show it, whether the run placed pods or was a forecast.
struct Outcomes {
  std::vector<PodOutcome> pods;
  std::vector<WaitingPods> waiting;  // the most pods first
  std::vector<PreemptionOutcome> preempted;
  std::vector<NodeFill> fill;
  TieWidth ties;
  std::vector<PendingCause> causes{};
};
// Leaves `pods` empty unless `lists_pods`.
Outcomes outcomes_of(const Measurer& measurer, const SimulationRun& run, bool lists_pods);

// Whether the answer is about the pod. It is not if the pod runs and stays where it is.
inline bool is_asked(const Scene& scene, const SimulationRun& run, std::size_t place) {
  return !scene.pods()[place].stays || run.nodes[place] != scene.pods()[place].before;
}

// With `seed` 0 the pods are placed in the order of the scene. Any other number shuffles them
// first; the same seed gives the same result. Progress counts pods.
SimulationRun run_simulation(const Scene& scene, const Configuration& configuration,
                             std::uint64_t seed, Progress* progress = nullptr,
                             bool finds_causes = false);

}  // namespace tightfit
