// SPDX-License-Identifier: Apache-2.0

//go:build !tightfit_archive

package library

// #include "events.h"
import "C"

import (
	"encoding/json"
	"errors"
	"strings"
)

func parseJSON(text string, b *builder) {
	if syntax, ok := errors.AsType[*json.SyntaxError](json.Unmarshal([]byte(text), new(json.RawMessage))); ok {
		b.fail(max(int(syntax.Offset)-1, 0), "not JSON: "+syntax.Error())
		return
	}
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	for !b.stopped {
		begin := len(text) - len(strings.TrimLeft(text[decoder.InputOffset():], " \t\r\n,:"))
		token, err := decoder.Token()
		if err != nil {
			return // The text is valid, so this is its end.
		}
		e := jsonEvent(token)
		e.begin, e.end = begin, int(decoder.InputOffset())
		if strings.HasPrefix(strings.TrimLeft(text[e.end:], " \t\r\n"), ":") {
			e.kind = C.kGoKey
		}
		b.add(e)
	}
}

func jsonEvent(token json.Token) event {
	switch value := token.(type) {
	case string:
		return event{kind: C.kGoString, value: value}
	case json.Number:
		if integer, err := value.Int64(); err == nil {
			return event{kind: C.kGoInteger, value: value.String(), integer: integer, real: float64(integer)}
		}
		if number, err := value.Float64(); err == nil {
			return event{kind: C.kGoReal, value: value.String(), real: number}
		}
		return event{kind: C.kGoError, value: "not JSON: the number is too large"}
	}
	switch token {
	case nil:
		return event{kind: C.kGoNull}
	case false:
		return event{kind: C.kGoBool}
	case true:
		return event{kind: C.kGoBool, integer: 1}
	case json.Delim('{'):
		return event{kind: C.kGoMap}
	case json.Delim('['):
		return event{kind: C.kGoList}
	}
	return event{kind: C.kGoEnd}
}
