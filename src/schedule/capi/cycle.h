// SPDX-License-Identifier: Apache-2.0
// What plugins/internal/engine calls. Both sides are always compiled from the same sources, so this
// is not part of the C ABI and may change at any time.
#ifndef TIGHTFIT_CAPI_CYCLE_H
#define TIGHTFIT_CAPI_CYCLE_H

#include <stddef.h>
#include <stdint.h>

#include "tightfit/tightfit.h"

#ifdef __cplusplus
extern "C" {
#endif

// The nodes and pods of a cluster, and one profile by which pods are placed there.
typedef struct tightfit_cycle tightfit_cycle;

// Bytes in the form that flat_values.hpp reads.
typedef struct tightfit_flat {
  const uint8_t* bytes;
  size_t length;
} tightfit_flat;

typedef struct tightfit_choice {
  uint32_t node;  // by the caller's number
  uint32_t found;
  uint32_t feasible;
  uint32_t tied;
} tightfit_choice;

// `policies` has the profile's own policy, then those of its rules. They are copied.
tightfit_status tightfit_cycle_new(tightfit_flat profile, const tightfit_policy* const* policies,
                                   size_t policy_count, tightfit_cycle** out,
                                   tightfit_error* error);
void tightfit_cycle_free(tightfit_cycle* cycle);

// How many there are in this process.
int64_t tightfit_cycle_count(void);

// Empties the cluster.
tightfit_status tightfit_cycle_clear(tightfit_cycle* cycle, tightfit_error* error);

// Applies the changes. On an error the cluster is empty afterwards, here and below.
tightfit_status tightfit_cycle_change(tightfit_cycle* cycle, tightfit_flat changes,
                                      tightfit_error* error);

// Applies the changes, then chooses the best of all nodes for the pod.
tightfit_status tightfit_cycle_choose(tightfit_cycle* cycle, tightfit_flat changes,
                                      tightfit_flat pod, tightfit_choice* out,
                                      tightfit_error* error);

// Applies the changes, then removes the nodes where the pod does not fit from a list of `*count`
// node numbers. The others keep their order.
tightfit_status tightfit_cycle_filter(tightfit_cycle* cycle, tightfit_flat changes,
                                      tightfit_flat pod, uint32_t* nodes, size_t* count,
                                      tightfit_error* error);

// Applies the changes, then writes `columns` times `node_count` scores. The first column has the
// weighted sum of each node, by its number. A node that does not exist or where the pod does not
// fit gets INT64_MIN there. Further columns have the weighted points of the profile's score
// plugins, or INT64_MIN where a plugin has not run. `keeps_order` gets 1 if the nodes would rank in
// the same order with some of them taken away.
tightfit_status tightfit_cycle_score(tightfit_cycle* cycle, tightfit_flat changes,
                                     tightfit_flat pod, int64_t* out, size_t node_count,
                                     size_t columns, uint32_t* keeps_order, tightfit_error* error);

// Applies the changes, then writes a number for each node, by its number, that is the same for
// nodes which refuse the pod for the same reasons. `reasons` gets how many such numbers there are:
// 0 if the pod fits somewhere, or if the filters would not see every node.
tightfit_status tightfit_cycle_diagnose(tightfit_cycle* cycle, tightfit_flat changes,
                                        tightfit_flat pod, uint32_t* out, size_t node_count,
                                        uint32_t* reasons, tightfit_error* error);

#ifdef __cplusplus
}
#endif

#endif
