// SPDX-License-Identifier: Apache-2.0

package engine

/*
#include <stdlib.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

static size_t heap_bytes(void) {
#ifndef __GLIBC__
	return 0;
#elif __GLIBC_PREREQ(2, 33)
	const struct mallinfo2 heap = mallinfo2();
	return heap.uordblks + heap.hblkhd;
#else
	const struct mallinfo heap = mallinfo();
	return (size_t)(unsigned)heap.uordblks + (unsigned)heap.hblkhd;
#endif
}

static void trim_heap(void) {
#ifdef __GLIBC__
	malloc_trim(0);
#endif
}
*/
import "C"

// HeapBytes is how much of the C heap is in use: by all engines, and by the little other C code of a scheduler. It is 0
// unless glibc allocates. It goes through all free blocks, so do not call it for each pod. It is safe for concurrent use.
func HeapBytes() int64 { return int64(C.heap_bytes()) }

// trimHeap gives free pages back to the system.
func trimHeap() { C.trim_heap() }
