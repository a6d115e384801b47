// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"fmt"
	"slices"
	"strings"
)

// A Finding is one mistake in a configuration, a pod or a node.
type Finding struct {
	// Line and Column begin at 1, and Column counts bytes. Both are 0 if the mistake has no place in a text.
	Line, Column int
	// Field is a path such as "profiles[0].pluginConfig[0].args". It may be empty.
	Field   string
	Message string
	// Rule is the name under which `tightfit validate` reports the mistake, such as "unknown-plugin". It may be empty.
	Rule string
	// Warning means that a scheduler starts in spite of the mistake.
	Warning bool
}

// String returns "LINE:COLUMN: warning: FIELD: MESSAGE", without the parts that do not apply.
func (f Finding) String() string {
	parts := []string{"", "", f.Field, f.Message}
	if f.Line > 0 {
		parts[0] = fmt.Sprintf("%d:%d", f.Line, f.Column)
	}
	if f.Warning {
		parts[1] = "warning"
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ": ")
}

// An Error says why a configuration, a pod or a node is refused.
type Error struct {
	// Source is the path of the file, or names the object, as in "pod shop/web". It is empty for a text.
	Source string
	// Findings are the reasons, in the order of the text. There is at least one.
	Findings []Finding
}

// Error returns one line for each finding. Each line begins with the source.
func (e *Error) Error() string {
	lines := make([]string, len(e.Findings))
	for i, f := range e.Findings {
		switch {
		case e.Source == "":
			lines[i] = f.String()
		case f.Line > 0:
			lines[i] = e.Source + ":" + f.String()
		default:
			lines[i] = e.Source + ": " + f.String()
		}
	}
	return strings.Join(lines, "\n")
}

func refusal(source, field, message string) error {
	return &Error{Source: source, Findings: []Finding{{Field: field, Message: message}}}
}
