// SPDX-License-Identifier: Apache-2.0

// Package preflight checks a scheduler's configuration file before kube-scheduler reads it, so that an
// invalid one stops the start with all errors and their positions. kube-scheduler's own decoding and
// validation decide what is an error, and the library adds what would stop the scheduler later.
package preflight

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Options is what Check must know about the scheduler that will read the file.
type Options struct {
	// Plugins are the names of its plugins that are not in kube-scheduler itself.
	Plugins []string
	// Overridden are top-level fields, such as leaderElection, some of whose values flags replace: whether
	// their values are valid is left to kube-scheduler.
	Overridden []string
}

// Check reads the KubeSchedulerConfiguration in file and reports whether kube-scheduler may start with it. It
// writes one line per finding to w:
//
//	FILE:LINE:COLUMN: FIELD: MESSAGE            refused
//	FILE:LINE:COLUMN: warning: FIELD: MESSAGE   accepted, but probably a mistake
//
// LINE and COLUMN are missing if there is no position, and FIELD if it is not about a field. LINE and COLUMN
// begin at 1; COLUMN counts bytes. Feature gates must be set before.
func Check(file string, w io.Writer, options Options) bool {
	findings := Findings(file, options)
	for _, f := range findings {
		kind := ""
		if f.Warning {
			kind = "warning"
		}
		report(w, file, position{f.Line, f.Column}, kind, f.Field, f.Message)
	}
	return len(findings) == 0 || findings[0].Warning
}

// A Finding is one line of Check. Line and Column are 0 if there is no position.
type Finding struct {
	Line, Column   int
	Field, Message string
	// Warning means that kube-scheduler starts in spite of it.
	Warning bool
}

// Findings returns what Check writes: the errors in the order of the file or, if there is none, the warnings. A file that
// cannot be read gives one error. It silences klog while it runs, so it is not safe for concurrent use.
func Findings(file string, options Options) []Finding {
	text, err := read(file)
	if err != nil {
		return []Finding{{Message: err.Error()}}
	}
	d, found := refusals(text)
	known := knownPlugins(options.Plugins)
	found = append(found, missingPlugins(text, d, known)...)
	found = append(found, startupErrors(text, known, found)...)
	found = slices.DeleteFunc(found, func(f finding) bool {
		top, _, _ := strings.Cut(f.field, ".")
		return f.validation && slices.Contains(options.Overridden, top)
	})
	slices.SortStableFunc(found, byPlace)
	starts := len(found) == 0
	if starts {
		found = warnings(text, d, known)
	}
	var findings []Finding
	for _, f := range found {
		findings = append(findings, Finding{f.at.line, f.at.column, f.field, f.message, starts})
	}
	return findings
}

// finding is one error or warning.
type finding struct {
	at             position
	field, message string
	// validation means that the value can be read but is not allowed.
	validation bool
}

func byPlace(a, b finding) int {
	return cmp.Or(cmp.Compare(a.at.line, b.at.line), cmp.Compare(a.at.column, b.at.column))
}

// report writes one line, without the parts that are empty.
func report(w io.Writer, file string, at position, parts ...string) {
	if at.line > 0 {
		file = fmt.Sprintf("%s:%d:%d", file, at.line, at.column)
	}
	line := file
	for _, part := range parts {
		if part != "" {
			line += ": " + part
		}
	}
	fmt.Fprintln(w, strings.ReplaceAll(line, "\n", " "))
}
