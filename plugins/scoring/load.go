// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"

	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/library"
)

// An Option changes how a configuration is read.
type Option struct{ apply func(*library.Options) error }

// Profile chooses the profile with this schedulerName. It is needed if the configuration has several profiles.
func Profile(schedulerName string) Option {
	return Option{func(o *library.Options) error { o.Profile = schedulerName; return nil }}
}

// OwnPlugins names the plugins that you have built into your scheduler. Those of kube-scheduler and of tightfit are always
// known.
func OwnPlugins(names ...string) Option {
	return Option{func(o *library.Options) error { o.Plugins = append(o.Plugins, names...); return nil }}
}

// Strict refuses a configuration in which [Check] finds anything, also a warning. Use it in tests of your configuration.
// Without it, warnings, unknown plugins and the errors of the rule "start-up" only appear among [Scorer.Warnings].
func Strict() Option {
	return Option{func(o *library.Options) error { o.Strict = true; return nil }}
}

var patchVersion = regexp.MustCompile(`^v?(\d+\.\d+)(\.\d.*)?$`)

// KubernetesVersion applies the rules of a release from 1.34 to 1.38, with its default feature gates. Write "1.36" or
// "v1.36.2". Without this option, the rules are those of 1.37. A later release of tightfit may raise that default.
func KubernetesVersion(version string) Option {
	return Option{func(o *library.Options) (err error) {
		if o.Semantics, err = capi.ParseSemantics("k8s-" + patchVersion.ReplaceAllString(version, "$1")); err != nil {
			return fmt.Errorf("expected a Kubernetes version from 1.34 to 1.38, got %q", version)
		}
		return nil
	}}
}

func settingsOf(options []Option) (settings library.Options, err error) {
	for _, option := range options {
		if option.apply != nil {
			err = errors.Join(err, option.apply(&settings))
		}
	}
	return settings, err
}

// Load reads a KubeSchedulerConfiguration, a ConfigMap around one, or NodeResourcesFitArgs or TightFitArgs alone. The text is
// YAML or JSON of at most 1 MiB. The shortest one is "scoringStrategy: {type: MostAllocated}". An empty text is refused.
//
// The error is an [*Error] if the configuration is refused, lacks the profile, or scores with neither NodeResourcesFit nor
// TightFit in it.
func Load(config []byte, options ...Option) (*Scorer, error) {
	return load("", textOf(config), options)
}

// Default returns the scorer of a kube-scheduler without a configuration. It fails only for an invalid option.
func Default(options ...Option) (*Scorer, error) { return load("", "", options) }

// LoadFile is [Load] for a file. It also returns the errors of package os.
func LoadFile(path string, options ...Option) (*Scorer, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	// One byte more than the limit is enough for the library to refuse a longer file.
	config, err := io.ReadAll(io.LimitReader(file, library.MaxConfigBytes+1))
	if err != nil {
		return nil, err
	}
	return load(path, textOf(config), options)
}

// textOf keeps an empty file from passing for the defaults: kube-scheduler refuses it, as it refuses an empty line.
func textOf(config []byte) string {
	if len(config) == 0 {
		return "\n"
	}
	return string(config)
}

func load(source, text string, options []Option) (*Scorer, error) {
	settings, err := settingsOf(options)
	if err != nil {
		return nil, err
	}
	scorer, err := library.Load(text, settings)
	if err == nil {
		return &Scorer{scorer: scorer, objects: &converter{semantics: settings.Semantics}}, nil
	}
	why, _ := errors.AsType[*capi.Error](err)
	refused := &Error{Source: source}
	if why.Status == capi.InvalidConfig {
		refused.Findings = slices.DeleteFunc(Check([]byte(text), options...), func(f Finding) bool { return f.Warning && !settings.Strict })
	}
	if len(refused.Findings) == 0 {
		refused.Findings = []Finding{{Line: why.Line, Column: why.Column, Message: why.Message}}
	}
	return nil, refused
}

// Check returns the mistakes in all profiles of a configuration, in the order of its text. It takes the same texts as [Load],
// and does not use the options [Profile] and [Strict]. An invalid option is a finding too.
//
// A finding that is no warning keeps a scheduler from starting. These findings are the errors of `tightfit validate`.
// Warnings are about plugins, arguments and resources that have no effect or count twice. The comment
// "# tightfit: ignore RULE -- reason" silences a warning on its line. The command has further advice, such as on packing.
func Check(config []byte, options ...Option) []Finding {
	settings, invalid := settingsOf(options)
	problems, failure := library.Validate(textOf(config), settings)
	if err := errors.Join(invalid, failure); err != nil {
		return []Finding{{Message: err.Error()}}
	}
	var findings []Finding
	for _, p := range problems {
		findings = append(findings, Finding{Line: p.Line, Column: p.Column, Field: p.Field, Message: p.Message, Rule: p.Rule, Warning: !p.IsError})
	}
	return findings
}
