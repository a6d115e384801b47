/* SPDX-License-Identifier: Apache-2.0 */
#include <stdlib.h>
#include <string.h>
#include <tightfit/tightfit.h>

#include "tables.h"

static tightfit_scorer* scorer;
static tightfit_manifests* objects;
static tightfit_nodes* table;
static tightfit_node* nodes[kNames]; /* by name */
static int names[kNames];            /* by row */

static void must(tightfit_status status) {
  if (status != TIGHTFIT_OK) abort();
}

void load_in_c(const char* config, const char* manifests) {
  tightfit_scorer_free(scorer);
  tightfit_manifests_free(objects);
  must(tightfit_scorer_new(0, config, strlen(config), NULL, 0, &scorer, NULL));
  must(tightfit_manifests_new(0, manifests, strlen(manifests), 0, &objects, NULL, NULL));
}

static TableAnswer rank(TableStep step, const tightfit_pod* pod) {
  const size_t rows = tightfit_nodes_count(table);
  tightfit_row_replicas replicas[kNames];
  for (size_t row = 0; row < rows; row++) {
    replicas[row] = (tightfit_row_replicas){row, step.replicas[names[row]]};
  }
  tightfit_ranked_row ranked[kNames];
  size_t count = 0;
  must(step.kind == kRank ? tightfit_nodes_rank(table, pod, ranked, step.most, &count, NULL)
                          : tightfit_nodes_rank_replica(table, pod, replicas, rows, NULL, 0, ranked,
                                                        step.most, &count, NULL));
  TableAnswer answer = {.count = (int)count, .left_out = tightfit_nodes_left_out(table, pod)};
  for (size_t i = 0; i < count; i++) {
    answer.names[i] = names[ranked[i].row];
    answer.scores[i] = ranked[i].score;
  }
  return answer;
}

static void change(TableStep step, const tightfit_pod* pod) {
  size_t row = 0;
  while (row < tightfit_nodes_count(table) && names[row] != step.name) row++;
  if (step.kind == kRemoveNode) {
    must(tightfit_nodes_remove(table, row, NULL));
    names[row] = names[tightfit_nodes_count(table)];
    return;
  }
  if (step.kind == kSetNode) {
    tightfit_node_free(nodes[step.name]);
    must(tightfit_manifests_node(objects, step.object, &nodes[step.name], NULL));
  }
  if (step.kind == kAddPod) must(tightfit_node_add_pod(nodes[step.name], pod, NULL));
  if (step.kind == kRemovePod) must(tightfit_node_remove_pod(nodes[step.name], pod, NULL));
  const char name = (char)('0' + step.name);
  must(tightfit_nodes_set_named(table, row, nodes[step.name], &name, 1, NULL));
  names[row] = step.name;
}

TableAnswer step_in_c(TableStep step) {
  TableAnswer answer = {0};
  tightfit_pod* pod = NULL;
  if (step.kind >= kAddPod) must(tightfit_manifests_pod(objects, step.object, &pod, NULL));
  if (step.kind == kClear) {
    tightfit_nodes_free(table);
    must(tightfit_nodes_new(scorer, &table, NULL));
  } else if (step.kind >= kRank) {
    answer = rank(step, pod);
  } else {
    change(step, pod);
  }
  tightfit_pod_free(pod);
  return answer;
}
