// SPDX-License-Identifier: Apache-2.0

//go:build !tightfit_archive

package library

// #include "events.h"
import "C"

import (
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"unicode/utf8"
)

// parseJSON lets encoding/json judge the text. It then splits the valid text itself, because json.Decoder.Token takes
// several times as long as that check, in each sync of an autoscaler.
func parseJSON(text string, b *builder) {
	if bytes := []byte(text); !json.Valid(bytes) {
		syntax, _ := errors.AsType[*json.SyntaxError](json.Unmarshal(bytes, new(json.RawMessage)))
		b.fail(max(int(syntax.Offset)-1, 0), "not JSON: "+syntax.Error())
		return
	}
	for begin, _ := nextToken(text, 0); begin < len(text) && !b.stopped; {
		e, length := jsonEvent(text[begin:])
		e.begin, e.end = begin, begin+length
		var isKey bool
		if begin, isKey = nextToken(text, e.end); isKey {
			e.kind = C.kGoKey
		}
		b.add(e)
	}
}

// nextToken skips white space and separators.
func nextToken(text string, at int) (begin int, afterColon bool) {
	for ; at < len(text) && (text[at] <= ' ' || text[at] == ',' || text[at] == ':'); at++ {
		afterColon = afterColon || text[at] == ':'
	}
	return at, afterColon
}

// jsonEvent reads the token at the start of the rest of a valid text.
func jsonEvent(rest string) (e event, length int) {
	switch rest[0] {
	case '{':
		return event{kind: C.kGoMap}, 1
	case '[':
		return event{kind: C.kGoList}, 1
	case '}', ']':
		return event{kind: C.kGoEnd}, 1
	case 'n':
		return event{kind: C.kGoNull}, len("null")
	case 'f':
		return event{kind: C.kGoBool}, len("false")
	case 't':
		return event{kind: C.kGoBool, integer: 1}, len("true")
	case '"':
		return jsonString(rest)
	}
	for length < len(rest) && rest[length] > ' ' && rest[length] != ',' && rest[length] != ']' && rest[length] != '}' {
		length++
	}
	return jsonNumber(rest[:length]), length
}

func jsonString(rest string) (e event, length int) {
	last := 1
	for ; rest[last] != '"'; last++ {
		if rest[last] == '\\' {
			last++
		}
	}
	value := rest[1:last]
	if strings.Contains(value, `\`) || !utf8.ValidString(value) {
		var decoded string
		_ = json.Unmarshal([]byte(rest[:last+1]), &decoded) // The text is valid.
		value = decoded
	}
	return event{kind: C.kGoString, value: value}, last + 1
}

func jsonNumber(text string) event {
	if integer, err := strconv.ParseInt(text, 10, 64); err == nil {
		return event{kind: C.kGoInteger, value: text, integer: integer, real: float64(integer)}
	}
	if number, err := strconv.ParseFloat(text, 64); err == nil {
		return event{kind: C.kGoReal, value: text, real: number}
	}
	return event{kind: C.kGoError, value: "not JSON: the number is too large"}
}
