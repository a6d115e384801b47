// SPDX-License-Identifier: Apache-2.0

// Package desk decides for horizontal pod autoscalers with the library of include/tightfit/hpa.h. It compiles that
// library's sources, apart from package capi, because the scheduler does not need them.
package desk

/*
#cgo CPPFLAGS: -I${SRCDIR}/../../../src -I${SRCDIR}/../../../src/lib -I${SRCDIR}/../../../include -D_FORTIFY_SOURCE=2
#cgo CXXFLAGS: -std=c++20 -O2 -g0 -DNDEBUG -fvisibility=hidden -fvisibility-inlines-hidden -fstack-protector-strong
#include <tightfit/hpa.h>
*/
import "C"

import (
	"encoding/json"
	"fmt"
	"time"
	"unsafe"

	_ "tightfit.dev"                          // the sources
	_ "tightfit.dev/plugins/internal/library" // the readers of texts
)

// Options are the controller's flags, and the minor of the Kubernetes release whose rules apply.
type Options struct {
	Minor                   uint32
	Tolerance               float64
	DownscaleStabilization  time.Duration
	CPUInitializationPeriod time.Duration
	InitialReadinessDelay   time.Duration
}

// Autoscaler is one autoscaler with its spec, inputs and memory. Only one goroutine may use it at a time.
type Autoscaler struct {
	fleet  *C.tightfit_hpa_fleet
	buffer []byte
}

// New returns an autoscaler that has no object yet. The caller closes it.
func New(o Options) (*Autoscaler, error) {
	// For the library 0 is the default.
	milliseconds := func(d time.Duration) C.int64_t { return C.int64_t(max(d.Milliseconds(), 1)) }
	options := C.tightfit_hpa_options{
		release:                      C.uint32_t(o.Minor),
		tolerance:                    C.double(o.Tolerance),
		downscale_stabilization_ms:   milliseconds(o.DownscaleStabilization),
		cpu_initialization_period_ms: milliseconds(o.CPUInitializationPeriod),
		initial_readiness_delay_ms:   milliseconds(o.InitialReadinessDelay),
	}
	if o.Tolerance == 0 {
		options.tolerance = -1
	}
	options.struct_size = C.uint32_t(unsafe.Sizeof(options))
	a := &Autoscaler{buffer: make([]byte, 4096)}
	var detail C.tightfit_error
	return a, failure(C.tightfit_hpa_fleet_new(&options, &a.fleet, &detail), &detail)
}

// Close frees the autoscaler. Closing twice is allowed.
func (a *Autoscaler) Close() {
	C.tightfit_hpa_fleet_free(a.fleet)
	a.fleet = nil
}

// Decide runs a sync with the inputs of a record's line, and returns whether the scale must be written.
func (a *Autoscaler) Decide(line []byte, now time.Time) (rescale bool, err error) {
	var detail C.tightfit_error
	status := C.tightfit_hpa_set_sync(a.fleet, 0, text(line), C.size_t(len(line)), &detail)
	if status != C.TIGHTFIT_OK {
		return false, failure(status, &detail)
	}
	var decision C.tightfit_hpa_decision
	status = C.tightfit_hpa_decide(a.fleet, C.int64_t(now.UnixMilli()), 1, C.TIGHTFIT_HPA_RECORD, &decision, 1, &detail)
	return decision.rescale != 0, failure(status, &detail)
}

// Scaled tells that the scale of the last decision was written, or why it was not.
func (a *Autoscaler) Scaled(now time.Time, problem error) error {
	var detail C.tightfit_error
	if problem == nil {
		return failure(C.tightfit_hpa_scaled(a.fleet, 0, C.int64_t(now.UnixMilli()), &detail), &detail)
	}
	reason := []byte(problem.Error() + " ") // never empty
	return failure(C.tightfit_hpa_not_scaled(a.fleet, 0, text(reason), C.size_t(len(reason)-1), C.int64_t(now.UnixMilli()), &detail), &detail)
}

// Record returns the record of the last decision, and the same as JSON, which is valid until the next call.
func (a *Autoscaler) Record() (*Record, []byte, error) {
	line, err := a.read(func(out *C.char, capacity C.size_t, length *C.size_t, detail *C.tightfit_error) C.tightfit_status {
		return C.tightfit_hpa_record(a.fleet, 0, out, capacity, length, detail)
	})
	if err != nil {
		return nil, nil, err
	}
	record := &Record{}
	return record, line, json.Unmarshal(line, record)
}

// Memory returns what the controller remembers, for another Autoscaler's line.
func (a *Autoscaler) Memory() ([]byte, error) {
	return a.read(func(out *C.char, capacity C.size_t, length *C.size_t, detail *C.tightfit_error) C.tightfit_status {
		return C.tightfit_hpa_memory(a.fleet, 0, out, capacity, length, detail)
	})
}

// read calls a function that returns a text, again with more room if there was too little.
func (a *Autoscaler) read(call func(*C.char, C.size_t, *C.size_t, *C.tightfit_error) C.tightfit_status) ([]byte, error) {
	for {
		var length C.size_t
		var detail C.tightfit_error
		if status := call(text(a.buffer), C.size_t(len(a.buffer)), &length, &detail); status != C.TIGHTFIT_OK {
			return nil, failure(status, &detail)
		}
		if int(length) <= len(a.buffer) {
			return a.buffer[:length], nil
		}
		a.buffer = make([]byte, 2*int(length))
	}
}

// LiveAutoscalers is how many are not closed yet, in the whole process.
func LiveAutoscalers() int64 { return int64(C.tightfit_hpa_live_fleets()) }

func text(bytes []byte) *C.char { return (*C.char)(unsafe.Pointer(unsafe.SliceData(bytes))) }

func failure(status C.tightfit_status, detail *C.tightfit_error) error {
	if status == C.TIGHTFIT_OK {
		return nil
	}
	return fmt.Errorf("tightfit: %s", C.GoString(&detail.message[0]))
}
