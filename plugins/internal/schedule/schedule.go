// SPDX-License-Identifier: Apache-2.0

// Package schedule compiles the sources for package engine, so that a change of that package does not compile them
// again. Each .cpp file here has a folder of src/. What package capi compiles is missing, and what is missing in both
// is an undefined symbol when an executable is linked.
package schedule

/*
#cgo CPPFLAGS: -I${SRCDIR}/../../../src -I${SRCDIR}/../../../src/lib -I${SRCDIR}/../../../include -D_FORTIFY_SOURCE=2
#cgo arm64 amd64.v3 CPPFLAGS: -DTIGHTFIT_GO_FUSES
#cgo CXXFLAGS: -std=c++20 -O3 -g0 -DNDEBUG -fvisibility=hidden -fvisibility-inlines-hidden -fstack-protector-strong
*/
import "C"

import (
	_ "tightfit.dev" // the sources
	_ "tightfit.dev/plugins/internal/capi"
)
