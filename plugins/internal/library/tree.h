/* SPDX-License-Identifier: Apache-2.0 */
/* How Go passes a pod or a node to the library's reader without a text. */
#ifndef TIGHTFIT_GO_TREE_H_
#define TIGHTFIT_GO_TREE_H_

#include <tightfit/tightfit.h>

#ifdef __cplusplus
extern "C" {
#endif

/* A value is one of these bytes, and then its key, which is empty in a list. A text has its content
 * next, and a map or a list has its values and kTreeEnd. Keys and contents stand behind their
 * length in four bytes, in the machine's order. */
enum { kTreeMap, kTreeList, kTreeText, kTreeTrue, kTreeEnd };

/* Reads the tree of one Pod or Node, and writes the matching output. A refused object fills in
 * *finding. The tree comes from tree.go, so its form is not checked. */
tightfit_status tightfit_go_read_tree(tightfit_semantics semantics, const char* tree,
                                      int32_t is_stored, tightfit_pod** out_pod,
                                      tightfit_node** out_node, tightfit_finding* finding,
                                      tightfit_error* error);

#ifdef __cplusplus
}
#endif

#endif /* TIGHTFIT_GO_TREE_H_ */
