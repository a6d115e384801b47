// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	componentbaseconfig "k8s.io/component-base/config"
	configoptions "k8s.io/component-base/config/options"
	"k8s.io/component-base/version"

	"tightfit.dev/plugins/internal/desk"
)

// Name is the name of the program, of its lease, and of the manager of the fields that it writes.
const Name = "tightfit-autoscaler"

// Settings decide how the autoscaler computes replicas. It has these fields:
//
//	Minor                   uint32 // of the Kubernetes release whose rules apply, such as 37
//	Tolerance               float64
//	DownscaleStabilization  time.Duration
//	CPUInitializationPeriod time.Duration
//	InitialReadinessDelay   time.Duration
type Settings = desk.Options

// Options are the program's flags. Those that kube-controller-manager has keep their names and defaults.
type Options struct {
	SyncPeriod time.Duration
	Syncs      int
	Settings   Settings

	Kubeconfig string
	Master     string
	QPS        float32
	Burst      int
	Leader     componentbaseconfig.LeaderElectionConfiguration

	MetricsAge      time.Duration
	MetricsRequests int
	Address         string

	RecordFile  string
	RecordSize  int64
	RecordFiles int
	Resume      bool

	DryRun      bool
	DryRunNotes bool
	WhatIfFile  string

	// TakeOver is the operator's word that the built-in controller is off.
	TakeOver bool
}

// NewOptions returns the defaults, with the rules of the linked Kubernetes release.
func NewOptions() *Options {
	o := &Options{
		SyncPeriod: 15 * time.Second,
		Syncs:      5,
		Settings: desk.Options{
			Tolerance:               0.1,
			DownscaleStabilization:  5 * time.Minute,
			CPUInitializationPeriod: 5 * time.Minute,
			InitialReadinessDelay:   30 * time.Second,
		},
		QPS: 100, Burst: 200,
		Leader: componentbaseconfig.LeaderElectionConfiguration{
			LeaderElect:   true,
			LeaseDuration: metav1.Duration{Duration: 15 * time.Second}, RenewDeadline: metav1.Duration{Duration: 10 * time.Second}, RetryPeriod: metav1.Duration{Duration: 2 * time.Second},
			ResourceLock: "leases", ResourceName: Name, ResourceNamespace: "kube-system",
		},
		MetricsAge: 5 * time.Second, MetricsRequests: 20,
		Address:    ":10269",
		RecordSize: 100 << 20, RecordFiles: 5,
	}
	var major uint32
	if _, err := fmt.Sscanf(version.DefaultKubeBinaryVersion, "%d.%d", &major, &o.Settings.Minor); err != nil {
		panic(err) // a constant of Kubernetes
	}
	return o
}

// AddFlags adds the flags.
func (o *Options) AddFlags(flags *pflag.FlagSet) {
	const prefix = "horizontal-pod-autoscaler-"
	flags.DurationVar(&o.SyncPeriod, prefix+"sync-period", o.SyncPeriod, "How often each autoscaler is synced.")
	flags.IntVar(&o.Syncs, "concurrent-horizontal-pod-autoscaler-syncs", o.Syncs, "How many syncs may compute, or call the API server, at the same time. Those that wait for metrics do not count.")
	flags.Float64Var(&o.Settings.Tolerance, prefix+"tolerance", o.Settings.Tolerance, "How much the ratio of usage to target may differ from 1 without a change.")
	flags.DurationVar(&o.Settings.DownscaleStabilization, prefix+"downscale-stabilization", o.Settings.DownscaleStabilization, "For how long a recommendation keeps the replicas from going below it.")
	flags.DurationVar(&o.Settings.CPUInitializationPeriod, prefix+"cpu-initialization-period", o.Settings.CPUInitializationPeriod, "For how long after a pod's start its cpu samples may be left out.")
	flags.DurationVar(&o.Settings.InitialReadinessDelay, prefix+"initial-readiness-delay", o.Settings.InitialReadinessDelay, "For how long after a pod's start a change of readiness counts as its first.")

	flags.StringVar(&o.Kubeconfig, "kubeconfig", o.Kubeconfig, "The file with the address and credentials of the API server; in a pod none is needed.")
	flags.StringVar(&o.Master, "master", o.Master, "The address of the API server, instead of that in the file.")
	flags.Float32Var(&o.QPS, "kube-api-qps", o.QPS, "Requests to the API server per second.")
	flags.IntVar(&o.Burst, "kube-api-burst", o.Burst, "How many of them may come at once.")
	configoptions.BindLeaderElectionFlags(&o.Leader, flags)

	flags.DurationVar(&o.MetricsAge, "metrics-age", o.MetricsAge, "For how long all autoscalers share an answer of the metrics APIs.")
	flags.IntVar(&o.MetricsRequests, "metrics-requests", o.MetricsRequests, "How many requests each of the metrics APIs gets at the same time.")
	flags.StringVar(&o.Address, "metrics-bind-address", o.Address, "The address for /metrics, /healthz and /readyz.")

	flags.StringVar(&o.RecordFile, "record", o.RecordFile, "A file for every decision with all that it depends on, one line each, for tightfit hpa explain and replay.")
	flags.Int64Var(&o.RecordSize, "record-max-bytes", o.RecordSize, "The size at which a new file is begun.")
	flags.IntVar(&o.RecordFiles, "record-files", o.RecordFiles, "How many older files are kept, as FILE.1, FILE.2 and so on.")

	flags.BoolVar(&o.Resume, "resume", o.Resume, "With --record, begin with the recommendations and scalings of the last hour that the file has.")

	flags.BoolVar(&o.TakeOver, "take-over", o.TakeOver, "You confirm that the built-in controller is off. Without this nothing is scaled until the pods of kube-controller-manager show that it is.")

	flags.BoolVar(&o.DryRun, "dry-run", o.DryRun, "Write nothing: only decide, beside the controller that scales.")
	flags.BoolVar(&o.DryRunNotes, "dry-run-annotate", o.DryRunNotes, "With --dry-run, write the replicas that would be set to the autoscaler's annotation "+answerAnnotation+".")
	flags.StringVar(&o.WhatIfFile, "what-if", o.WhatIfFile, "With --dry-run, a file with other targets and specs by autoscaler.")
}

// Validate returns the first thing that is wrong.
func (o *Options) Validate() error {
	switch {
	case o.Syncs < 1:
		return errors.New("--concurrent-horizontal-pod-autoscaler-syncs must be at least 1")
	case o.SyncPeriod <= 0:
		return errors.New("--horizontal-pod-autoscaler-sync-period must be positive")
	case o.Settings.Tolerance < 0:
		return errors.New("--horizontal-pod-autoscaler-tolerance must not be negative")
	case o.MetricsRequests < 1:
		return errors.New("--metrics-requests must be at least 1")
	case o.MetricsAge < 0 || o.MetricsAge >= o.SyncPeriod:
		return errors.New("--metrics-age must be shorter than --horizontal-pod-autoscaler-sync-period")
	case o.RecordSize < 1 || o.RecordFiles < 1:
		return errors.New("--record-max-bytes and --record-files must be at least 1")
	case o.Resume && o.RecordFile == "":
		return errors.New("--resume needs --record")
	case !o.DryRun && (o.WhatIfFile != "" || o.DryRunNotes):
		return errors.New("--what-if and --dry-run-annotate need --dry-run")
	}
	return nil
}
