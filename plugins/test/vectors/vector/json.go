// SPDX-License-Identifier: Apache-2.0

package vector

import (
	"bytes"
	"encoding/json"
)

// Object is a JSON object. Numbers that were read stay text, because many do not fit in a double.
type Object = map[string]any

// Check panics on an error. File.Write reports it with the line that it came from.
func Check(err error) {
	if err != nil {
		panic(err)
	}
}

// Must is Check for functions that also return a value.
func Must[T any](value T, err error) T {
	Check(err)
	return value
}

// JSON encodes a value.
func JSON(value any) json.RawMessage { return Must(json.Marshal(value)) }

// As converts a value through JSON. The result shares no memory with it.
func As[T any](value any) (result T) {
	decoder := json.NewDecoder(bytes.NewReader(JSON(value)))
	decoder.UseNumber()
	Check(decoder.Decode(&result))
	return result
}

// Same reports whether two values have the same JSON text.
func Same(a, b any) bool { return bytes.Equal(JSON(a), JSON(b)) }

// Mark sets a member that is either true or absent.
func Mark(object Object, name string, condition bool) {
	if condition {
		object[name] = true
	}
}
