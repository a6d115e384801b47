// SPDX-License-Identifier: Apache-2.0

package library

// #include <tightfit/tightfit.h>
import "C"

import (
	"strings"
	"unsafe"

	"tightfit.dev/plugins/internal/capi"
)

// MaxConfigBytes is the length of the longest configuration that is read.
const MaxConfigBytes = C.TIGHTFIT_MAX_CONFIG_BYTES

// Options are the arguments of tightfit_scorer_load.
type Options struct {
	Semantics capi.Semantics
	Profile   string
	Plugins   []string
	Strict    bool
}

// Problem is a tightfit_problem, or the reason why a manifest is refused.
type Problem struct {
	Line, Column                int
	Field, Message, Rule, Stage string
	IsError                     bool
}

func (p Problem) Error() string { return p.Field + ": " + p.Message }

func problemOf(from *C.tightfit_finding) Problem {
	return Problem{Line: int(from.line), Column: int(from.column), Field: C.GoString(&from.field[0]), Message: C.GoString(&from.message[0])}
}

// Validate is tightfit_config_validate.
func Validate(text string, options Options) ([]Problem, error) {
	plugins := strings.Join(options.Plugins, "\n")
	found, err := list(func(out *C.tightfit_problem, capacity C.size_t, count *C.size_t) error {
		var detail C.tightfit_error
		return result(C.tightfit_config_validate(C.tightfit_semantics(options.Semantics), chars(text), size(text),
			chars(plugins), size(plugins), out, capacity, count, &detail), &detail)
	})
	var problems []Problem
	for _, each := range found {
		p := problemOf(&each.finding)
		p.Rule, p.Stage, p.IsError = C.GoString(&each.rule[0]), C.GoString(&each.stage[0]), each.is_error != 0
		problems = append(problems, p)
	}
	return problems, err
}

// Load is tightfit_scorer_load.
func Load(text string, options Options) (*Scorer, error) {
	plugins := strings.Join(options.Plugins, "\n")
	var made *C.tightfit_scorer
	var detail C.tightfit_error
	err := result(C.tightfit_scorer_load(C.tightfit_semantics(options.Semantics), chars(text), size(text),
		chars(options.Profile), size(options.Profile), chars(plugins), size(plugins), flag(options.Strict), &made, &detail), &detail)
	return ownScorer(made, err)
}

// Expand is tightfit_config_expand.
func Expand(text string) ([]byte, error) {
	for length := C.size_t(len(text)); ; {
		out := make([]byte, length+1)
		var detail C.tightfit_error
		status := C.tightfit_config_expand(chars(text), size(text), (*C.char)(unsafe.Pointer(&out[0])), C.size_t(len(out)), &length, &detail)
		if int(length) < len(out) {
			return out[:length], result(status, &detail)
		}
	}
}
