/* SPDX-License-Identifier: Apache-2.0 */
/* One table in C and one in C++, which take the same steps. A failed call aborts. */
#ifndef TIGHTFIT_TEST_TABLES_H_
#define TIGHTFIT_TEST_TABLES_H_

#ifdef __cplusplus
extern "C" {
#endif

enum { kNames = 8 }; /* The nodes of a table are named from "0" to "7". */
enum { kClear, kSetNode, kRemoveNode, kAddPod, kRemovePod, kRank, kRankReplica };

typedef struct table_step {
  int kind;
  int name;
  int object;           /* the index of a node or a pod in the manifests */
  int most;             /* the length of a ranking: 1 or kNames */
  int replicas[kNames]; /* by name, for kRankReplica */
} table_step;

typedef struct table_answer {
  int count;
  int names[kNames];
  int scores[kNames];
  unsigned left_out;
} table_answer;

void load_in_c(const char* config, const char* manifests);
void load_in_cpp(const char* config, const char* manifests);
table_answer step_in_c(table_step step);
table_answer step_in_cpp(table_step step);

#ifdef __cplusplus
}
#endif

#endif /* TIGHTFIT_TEST_TABLES_H_ */
