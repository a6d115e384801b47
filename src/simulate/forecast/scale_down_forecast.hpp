// SPDX-License-Identifier: Apache-2.0
// Which of today's nodes cluster-autoscaler removes, by the loop of the forecasts.
#pragma once

#include "cluster/configuration.hpp"
#include "cluster/scene.hpp"
#include "disruption/autoscaler/scale_down.hpp"

namespace tightfit {

// Lets cluster-autoscaler and the scheduler act until the cluster is at rest, without rollouts.
// Evicted pods go where the configuration puts them, which decides whether the next node is still
// below the threshold. The scene must keep all running pods on their nodes. The result does not
// depend on the number of threads.
ScaleDownAnswer forecast_scale_down(const Scene& scene, const Configuration& configuration,
                                    const NodeAutoscaling& autoscaling, const Prices& prices);

}  // namespace tightfit
