// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apimachinery/pkg/util/wait"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	componentversion "k8s.io/component-base/version"
	"k8s.io/klog/v2"
)

// A kube-scheduler that is newer than its API server waits for ever for APIs that the server lacks, while its
// liveness probe passes. So ours emulates the server's minor, or stops.

const (
	emulationFlag = "emulated-version"
	// emulatedMinors is how many older minors a Kubernetes component can emulate.
	emulatedMinors = 3
	// The start waits only briefly for the API server, because nothing answers the kubelet's probes meanwhile.
	startTimeout = 3 * time.Second
	laterTimeout = 30 * time.Second
)

var builtFrom = utilversion.MustParse(componentversion.DefaultKubeBinaryVersion)

// match sets --emulated-version if the server answers and needs it, and calls apply, which sets the feature gates.
func (s *apiServer) match(c *cobra.Command, apply func() error) error {
	if s.client == nil || !s.ask(c.Context(), startTimeout) {
		return apply()
	}
	if s.needsEmulation(c) {
		if err := c.Flags().Set(emulationFlag, s.minor.String()); err != nil {
			return err
		}
	}
	if err := apply(); err != nil {
		if s.minor.LessThan(builtFrom) {
			return s.skewError("use only flags that are valid in %s: %w", s.minor, err)
		}
		return err
	}
	return s.checkSkew()
}

func (s *apiServer) needsEmulation(c *cobra.Command) bool {
	return !c.Flags().Changed(emulationFlag) && s.minor.LessThan(builtFrom) && s.minor.AtLeast(builtFrom.SubtractMinor(emulatedMinors))
}

// checkSkew returns an error if the scheduler, as its flags have set it up, is newer than the server.
func (s *apiServer) checkSkew() error {
	emulated, oldest := utilfeature.DefaultMutableFeatureGate.EmulationVersion(), builtFrom.SubtractMinor(emulatedMinors)
	switch {
	case s.minor.LessThan(oldest):
		return s.skewError("upgrade the cluster to %s or later, or keep its own kube-scheduler", oldest)
	case s.minor.LessThan(emulated):
		return s.skewError("remove --%s=%s, or set it to %s", emulationFlag, emulated, s.minor)
	}
	return nil
}

func (s *apiServer) skewError(remedy string, values ...any) error {
	return fmt.Errorf("the API server is Kubernetes %s and this scheduler is built from %s: %w", s.minor, builtFrom, fmt.Errorf(remedy, values...))
}

// report logs what match has found. If the server has not answered, it goes on asking in the background.
func (s *apiServer) report(c *cobra.Command, logger klog.Logger) {
	switch {
	case errors.Is(s.err, errKubeconfigIgnored):
		logger.Error(s.err, "No connection to the API server is configured")
	case s.client == nil:
	case s.minor == nil:
		logger.Info("The API server's version will be checked when it answers", "reason", s.err.Error())
		go s.matchLater(c, logger)
	case s.minor.LessThan(builtFrom):
		logger.Info("Emulating an older Kubernetes: its APIs and feature gates apply, but not its older scoring rules",
			"apiServer", s.minor, "emulated", utilfeature.DefaultMutableFeatureGate.EmulationVersion(), "builtFrom", builtFrom)
	case s.minor.GreaterThan(builtFrom):
		logger.Info("The API server is newer than this scheduler, which ignores newer fields: use the build for its minor",
			"apiServer", s.minor, "builtFrom", builtFrom)
	}
}

// matchLater waits for the server. By then informers and plugins have been made for the feature gates, so emulation
// takes a new start. Executing the program again keeps the process ID, and the kubelet sees no crash.
func (s *apiServer) matchLater(c *cobra.Command, logger klog.Logger) {
	if wait.PollUntilContextCancel(c.Context(), time.Second, false, func(ctx context.Context) (bool, error) {
		return s.ask(ctx, laterTimeout), nil
	}) != nil {
		return
	}
	err := s.checkSkew()
	if s.needsEmulation(c) {
		flag := fmt.Sprintf("--%s=%s", emulationFlag, s.minor)
		logger.Info("The API server is older than this scheduler: starting again", "flag", flag)
		err = s.skewError("add %s (starting again failed: %w)", flag, execWith(flag))
	}
	if err != nil {
		logger.Error(err, "Stopping")
		klog.FlushAndExit(klog.ExitFlushTimeout, 1)
	}
	s.report(c, logger)
}

// execWith replaces the process by the same program with one more flag. It returns only if that fails.
func execWith(flag string) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	klog.Flush()
	return syscall.Exec(program, append(slices.Clone(os.Args), flag), os.Environ())
}
