// SPDX-License-Identifier: Apache-2.0

//go:build !tightfit_archive

package library

/*
#include "events.h"

#cgo noescape tightfit_go_take
#cgo nocallback tightfit_go_take
*/
import "C"

import (
	"fmt"
	"unsafe"
)

// event is a tightfit_go_event with its texts.
type event struct {
	kind               C.int
	begin, end         int
	tag, anchor, value string
	integer            int64
	real               float64
}

// builder passes events to the library until that refuses one.
type builder struct {
	reader  unsafe.Pointer
	stopped bool
}

func (b *builder) add(e event) {
	b.stopped = b.stopped || C.tightfit_go_take(b.reader, C.tightfit_go_event{
		kind: e.kind, begin: C.size_t(e.begin), end: C.size_t(e.end),
		tag_length: size(e.tag), anchor_length: size(e.anchor), value_length: size(e.value),
		integer: C.int64_t(e.integer), real: C.double(e.real),
	}, chars(e.tag+e.anchor+e.value)) == 0
}

func (b *builder) fail(offset int, message string) {
	b.add(event{kind: C.kGoError, begin: offset, value: message})
}

//export tightfit_go_parse
func tightfit_go_parse(reader unsafe.Pointer, text *C.char, length C.size_t, isJSON C.int) { //nolint:revive // C++ calls it.
	b := &builder{reader: reader}
	// A panic would skip the destructors of the C++ caller.
	defer func() {
		if failure := recover(); failure != nil {
			b.fail(0, fmt.Sprint("the parser failed: ", failure))
		}
	}()
	if own := C.GoStringN(text, C.int(length)); isJSON != 0 {
		parseJSON(own, b)
	} else {
		parseYAML(own, b)
	}
}
