// SPDX-License-Identifier: Apache-2.0
#include "schedule/state/cluster.cpp"
#include "schedule/state/cluster_preemption.cpp"
#include "schedule/state/objects.cpp"
#include "schedule/state/pod_counters.cpp"
#include "schedule/state/pod_facts.cpp"
#include "schedule/state/selector.cpp"
#include "schedule/state/volume_use.cpp"
