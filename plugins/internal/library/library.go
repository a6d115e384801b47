// SPDX-License-Identifier: Apache-2.0

// Package library is the Go side of the calls of tightfit.h that read texts and take amounts by name. It does not depend
// on Kubernetes. The garbage collector frees all handles. The header's rules for threads apply.
package library

// The code that runs for each node is in package capi. This code runs once for a call, so it is compiled quickly.

/*
#cgo CPPFLAGS: -I${SRCDIR}/../../../src/lib -I${SRCDIR}/../../../include -D_FORTIFY_SOURCE=2
#cgo CXXFLAGS: -std=c++20 -O1 -g0 -DNDEBUG -fvisibility=hidden -fvisibility-inlines-hidden -fstack-protector-strong
#include <tightfit/tightfit.h>
*/
import "C"

import (
	"runtime"
	"unsafe"

	_ "tightfit.dev" // the sources
	"tightfit.dev/plugins/internal/capi"
)

func chars(text string) *C.char { return (*C.char)(unsafe.Pointer(unsafe.StringData(text))) }

func size(text string) C.size_t { return C.size_t(len(text)) }

func flag(on bool) C.int32_t {
	if on {
		return 1
	}
	return 0
}

// result is nil or a *capi.Error. It keeps the owners of the call's handles alive until the call has returned.
func result(status C.tightfit_status, detail *C.tightfit_error, owners ...any) error {
	runtime.KeepAlive(owners)
	if status == C.TIGHTFIT_OK {
		return nil
	}
	message := detail.message
	return &capi.Error{Status: capi.Status(status), Line: int(detail.line), Column: int(detail.column), Message: C.GoString(&message[0])}
}

// list calls a function that returns an array, a second time if the array was too short.
func list[Entry any](call func(out *Entry, capacity C.size_t, count *C.size_t) error) ([]Entry, error) {
	for count := C.size_t(2); ; {
		entries := make([]Entry, count)
		if err := call(&entries[0], count, &count); err != nil {
			return nil, err
		}
		if int(count) <= len(entries) {
			return entries[:count], nil
		}
	}
}
