// SPDX-License-Identifier: Apache-2.0

// Package cycleargs has the arguments of the plugin TightFitCycle and its flag. It is apart from package cycle, so
// that dropin and preflight need not compile the engine.
package cycleargs

import (
	"encoding/json"
	"fmt"
	"sync/atomic"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/runtime"
	configv1 "k8s.io/kube-scheduler/config/v1"
)

// Name is the plugin's name in the registry and in configurations.
const Name = "TightFitCycle"

// Args are the plugin's arguments.
type Args struct {
	// Mode is Native if it is empty.
	Mode Mode `json:"mode,omitempty"`
	// PluginConfig has the arguments of all other plugins of the profile, because the framework does not tell them.
	// Package dropin writes them.
	PluginConfig []configv1.PluginConfig `json:"pluginConfig,omitempty"`
}

// Read reads arguments as a configuration has them. Without text it returns the defaults.
func Read(text []byte) (Args, error) {
	args := Args{}
	if len(text) > 0 {
		if err := json.Unmarshal(text, &args); err != nil {
			return args, fmt.Errorf("arguments of %s: %w", Name, err)
		}
	}
	if args.Mode == "" {
		args.Mode = Native
	}
	return args, args.Mode.check()
}

// Objects returns the other plugins' arguments, by name.
func (a Args) Objects() map[string]runtime.Object {
	objects := map[string]runtime.Object{}
	for _, entry := range a.PluginConfig {
		objects[entry.Name] = &runtime.Unknown{Raw: entry.Args.Raw, ContentType: runtime.ContentTypeJSON}
	}
	return objects
}

// Mode is what the plugin does in a profile.
type Mode string

const (
	Off    Mode = "off"    // the plugin is not in the profile
	Shadow Mode = "shadow" // kube-scheduler decides, and the engine's answers are compared
	Native Mode = "native" // the engine decides
)

func (m Mode) check() error {
	switch m {
	case Off, Shadow, Native:
		return nil
	}
	return fmt.Errorf("mode %q: expected %s, %s or %s", string(m), Off, Shadow, Native)
}

var chosen atomic.Value

func init() { chosen.Store(Off) }

// Chosen is the mode of the command line, for profiles that do not set their own.
func Chosen() Mode { return chosen.Load().(Mode) }

// AddFlags registers the flag for the mode, which applies to the whole process.
func AddFlags(flags *pflag.FlagSet) {
	flags.Var(modeFlag{}, "tightfit-cycle",
		"Who chooses a pod's node: off (kube-scheduler), shadow (kube-scheduler, and the native cycle's answers are compared), native (the native cycle, from all nodes).")
}

type modeFlag struct{}

func (modeFlag) Type() string   { return "string" }
func (modeFlag) String() string { return string(Chosen()) }

func (modeFlag) Set(text string) error {
	mode := Mode(text)
	if err := mode.check(); err != nil {
		return err
	}
	chosen.Store(mode)
	return nil
}
