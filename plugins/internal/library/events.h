/* SPDX-License-Identifier: Apache-2.0 */
/* How the parsers in Go pass a text's values to the library's DocumentBuilder. */
#ifndef TIGHTFIT_GO_EVENTS_H_
#define TIGHTFIT_GO_EVENTS_H_

/* NOLINTBEGIN(modernize-deprecated-headers): cgo reads this as C. */
#include <stddef.h>
#include <stdint.h>
/* NOLINTEND(modernize-deprecated-headers) */

#ifdef __cplusplus
extern "C" {
#endif

enum {
  kGoError,
  kGoList,
  kGoMap,
  kGoEnd,
  kGoAlias,
  kGoPlainScalar,
  kGoOtherScalar,
  kGoComment,
  kGoDocumentEnd,
  kGoKey,
  kGoNull,
  kGoBool,
  kGoInteger,
  kGoReal,
  kGoString
};

typedef struct tightfit_go_event {
  int kind;
  size_t begin; /* in bytes */
  size_t end;
  size_t tag_length; /* The three texts follow each other in this order. */
  size_t anchor_length;
  size_t value_length;
  int64_t integer;
  double real;
} tightfit_go_event;

/* Returns 0 if the parser must stop. */
int tightfit_go_take(void* reader, tightfit_go_event event, const char* texts);

#ifdef __cplusplus
}
#endif

#endif /* TIGHTFIT_GO_EVENTS_H_ */
