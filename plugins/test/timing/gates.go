// SPDX-License-Identifier: Apache-2.0

package timing

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
)

// ReadGates reads the bounds of the entry with this name in a file of gates. Its errors name the file.
// A gate that `into` lacks is an error, because a misspelt gate would check nothing.
func ReadGates(path, name string, into any) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var file map[string]any
	if err := json.Unmarshal(text, &file); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	if file[name] == nil {
		return fmt.Errorf("%s: no gates under %q", path, name)
	}
	if text, err = json.Marshal(boundsOf(file[name])); err == nil {
		decoder := json.NewDecoder(bytes.NewReader(text))
		decoder.DisallowUnknownFields()
		err = decoder.Decode(into)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return nil
}

// boundsOf replaces each pair of a goal and a bound with the bound.
func boundsOf(value any) any {
	switch value := value.(type) {
	case map[string]any:
		if bound, isPair := value["bound"]; isPair {
			return bound
		}
		for name, member := range value {
			value[name] = boundsOf(member)
		}
	case []any:
		for i, item := range value {
			value[i] = boundsOf(item)
		}
	}
	return value
}
