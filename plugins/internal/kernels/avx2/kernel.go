// SPDX-License-Identifier: Apache-2.0

//go:build amd64

// Package avx2 compiles the scoring kernel of that name with its instruction set, which cgo can only
// choose for a whole package.
package avx2

/*
#cgo CPPFLAGS: -I${SRCDIR}/../../../../src -I${SRCDIR}/../../../../src/lib -D_FORTIFY_SOURCE=2
#cgo CXXFLAGS: -std=c++20 -O3 -g0 -DNDEBUG -fvisibility=hidden -fvisibility-inlines-hidden -fstack-protector-strong
#cgo CXXFLAGS: -mavx2
*/
import "C"

import _ "tightfit.dev" // the sources
