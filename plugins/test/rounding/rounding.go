// SPDX-License-Identifier: Apache-2.0

// Package rounding compiles the floating-point arithmetic of scores as package schedule does, for a comparison with
// Go's. It imports nothing of Kubernetes, so that it is quick to build for another processor (tests/emulated.sh).
package rounding

/*
#cgo CPPFLAGS: -I${SRCDIR}/../../../src -I${SRCDIR}/../../../src/lib -I${SRCDIR}/../../../include -D_FORTIFY_SOURCE=2
#cgo arm64 amd64.v3 CPPFLAGS: -DTIGHTFIT_GO_FUSES
#cgo CXXFLAGS: -std=c++20 -O3 -g0 -DNDEBUG -fvisibility=hidden -fvisibility-inlines-hidden -fstack-protector-strong
#include <stddef.h>
#include <stdint.h>

int64_t rounding_balanced_use(const int64_t* requested, const int64_t* allocatable, size_t count);
double rounding_multiply_add(double a, double b, double c);
double rounding_log(double x);
*/
import "C"

import _ "tightfit.dev" // the sources

func balancedUse(requested, allocatable []int64) int64 {
	return int64(C.rounding_balanced_use((*C.int64_t)(&requested[0]), (*C.int64_t)(&allocatable[0]), C.size_t(len(requested))))
}

func multiplyAdd(a, b, c float64) float64 {
	return float64(C.rounding_multiply_add(C.double(a), C.double(b), C.double(c)))
}

func log(x float64) float64 { return float64(C.rounding_log(C.double(x))) }
