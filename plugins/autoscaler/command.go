// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	typedcore "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/scale"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/client-go/tools/record"
	"k8s.io/component-base/metrics/legacyregistry"
	_ "k8s.io/component-base/metrics/prometheus/clientgo"  // client-go's metrics
	_ "k8s.io/component-base/metrics/prometheus/workqueue" // how late syncs are
	"k8s.io/component-base/version"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/monitor"
	resourceclient "k8s.io/metrics/pkg/client/clientset/versioned/typed/metrics/v1beta1"
	"k8s.io/metrics/pkg/client/custom_metrics"
	"k8s.io/metrics/pkg/client/external_metrics"
)

// NewCommand returns the program.
func NewCommand() *cobra.Command {
	options := NewOptions()
	command := &cobra.Command{
		Use:   Name,
		Short: "Scales workloads as the horizontal pod autoscaler of kube-controller-manager does",
		Long: "Scales workloads as the horizontal pod autoscaler of kube-controller-manager " + version.Get().GitVersion + " does, with the same\n" +
			"flags. Run it instead of that controller, or beside it with --dry-run. See docs/autoscaler.md.",
		Args:         cobra.NoArgs,
		SilenceUsage: true,
		RunE: func(command *cobra.Command, _ []string) error {
			if err := options.Validate(); err != nil {
				return err
			}
			ctx, stop := signal.NotifyContext(command.Context(), os.Interrupt, syscall.SIGTERM)
			defer stop()
			return options.Run(ctx)
		},
	}
	options.AddFlags(command.Flags())
	return command
}

// Run runs the controller until the context ends or the lease is lost.
func (o *Options) Run(ctx context.Context) error {
	config, err := clientcmd.BuildConfigFromFlags(o.Master, o.Kubeconfig)
	if err != nil {
		return err
	}
	config.QPS, config.Burst = o.QPS, o.Burst
	config.UserAgent = Name + "/" + version.Get().GitVersion
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	controller, err := o.build(ctx, config, client)
	if err != nil {
		return err
	}
	if controller.syncer.Record != nil {
		defer controller.syncer.Record.Close()
	}
	var ready atomic.Bool
	if err := serve(ctx, o.Address, &ready); err != nil {
		return err
	}
	ready.Store(true)
	work := func(ctx context.Context) {
		if !o.DryRun && !o.TakeOver {
			detector := &builtinDetector{client: client}
			detector.start(ctx, o.SyncPeriod)
			controller.syncer.Withhold = detector.guard(controller.syncer.Withhold)
		}
		controller.Run(ctx)
	}
	if !o.Leader.LeaderElect || o.DryRun {
		work(ctx)
		return nil
	}
	return o.lead(ctx, client, work)
}

// lastSyncs is how long syncs may go on that have begun before the end. They cannot write any more.
const lastSyncs = 10 * time.Second

// lead runs the work while this process has the lease. Without it the process ends, as kube-controller-manager does.
func (o *Options) lead(ctx context.Context, client kubernetes.Interface, work func(context.Context)) error {
	host, err := os.Hostname()
	if err != nil {
		return err
	}
	lock, err := resourcelock.New(o.Leader.ResourceLock, o.Leader.ResourceNamespace, o.Leader.ResourceName, client.CoreV1(), client.CoordinationV1(),
		resourcelock.ResourceLockConfig{Identity: host + "_" + string(uuid.NewUUID())})
	if err != nil {
		return err
	}
	done := make(chan struct{})
	var leads atomic.Bool
	elector, err := leaderelection.NewLeaderElector(leaderelection.LeaderElectionConfig{
		Lock: lock, Name: Name, ReleaseOnCancel: false,
		LeaseDuration: o.Leader.LeaseDuration.Duration, RenewDeadline: o.Leader.RenewDeadline.Duration, RetryPeriod: o.Leader.RetryPeriod.Duration,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(ctx context.Context) {
				leads.Store(true)
				defer close(done)
				work(ctx)
			},
			OnStoppedLeading: func() {},
		},
	})
	if err != nil {
		return err
	}
	elector.Run(ctx)
	if leads.Load() {
		select {
		case <-done:
		case <-time.After(lastSyncs):
		}
	}
	if ctx.Err() != nil {
		return nil
	}
	return errors.New("the lease was lost")
}

// build connects the controller with the API server.
func (o *Options) build(ctx context.Context, config *rest.Config, client *kubernetes.Clientset) (*Controller, error) {
	discovery := memory.NewMemCacheClient(client.Discovery())
	mapper := restmapper.NewDeferredDiscoveryRESTMapper(discovery)
	go wait.UntilWithContext(ctx, func(context.Context) { mapper.Reset() }, 30*time.Second)
	scales, err := scale.NewForConfig(config, mapper, dynamic.LegacyAPIPathResolverFunc, scale.NewDiscoveryScaleKindResolver(client.Discovery()))
	if err != nil {
		return nil, err
	}
	versions := custom_metrics.NewAvailableAPIsGetter(client.Discovery())
	go custom_metrics.PeriodicallyInvalidate(versions, o.SyncPeriod, ctx.Done())
	apis := MetricsAPIs{Custom: custom_metrics.NewForConfig(config, mapper, versions)}
	if apis.Resource, err = resourceclient.NewForConfig(config); err != nil {
		return nil, err
	}
	if apis.External, err = external_metrics.NewForConfig(config); err != nil {
		return nil, err
	}

	factory := informers.NewSharedInformerFactoryWithOptions(client, 0, informers.WithTransform(trim))
	pods := factory.Core().V1().Pods().Informer()
	if err := indexByLabel(pods); err != nil {
		return nil, err
	}
	broadcaster := record.NewBroadcaster(record.WithContext(ctx))
	broadcaster.StartRecordingToSink(&typedcore.EventSinkImpl{Interface: client.CoreV1().Events("")})
	syncer := &Syncer{
		Settings:    o.Settings,
		Scales:      NewCachedScales(scales, factory.Apps().V1().Deployments(), factory.Apps().V1().StatefulSets()),
		Autoscalers: client.AutoscalingV2(),
		Mapper:      mapper,
		Metrics:     apis.Share(o.MetricsAge, o.MetricsRequests),
		Pods: func(namespace string, selector labels.Selector) ([]*v1.Pod, error) {
			return selectedPods(pods.GetIndexer(), namespace, selector)
		},
		Events:   broadcaster.NewRecorder(scheme.Scheme, v1.EventSource{Component: "horizontal-pod-autoscaler"}),
		Monitor:  monitor.New(),
		Slots:    make(chan struct{}, o.Syncs),
		Withhold: BuiltinWrites(o.SyncPeriod),
	}
	if o.DryRun {
		if err := o.dry(syncer); err != nil {
			return nil, err
		}
	}
	if o.Resume {
		if err := resume(syncer, o.RecordFile); err != nil {
			return nil, fmt.Errorf("--resume: %w", err)
		}
	}
	if o.RecordFile != "" {
		if syncer.Record, err = OpenRecord(o.RecordFile, o.RecordSize, o.RecordFiles); err != nil {
			return nil, err
		}
	}
	controller, err := NewController(syncer, factory.Autoscaling().V2().HorizontalPodAutoscalers(), o.SyncPeriod, pods.HasSynced)
	if err != nil {
		return nil, err
	}
	factory.Start(ctx.Done())
	return controller, nil
}

func (o *Options) dry(syncer *Syncer) error {
	syncer.Withhold = DryRun
	syncer.Annotate = o.DryRunNotes
	assumptions := map[string]WhatIf{}
	if o.WhatIfFile != "" {
		var err error
		if assumptions, err = ReadWhatIf(o.WhatIfFile); err != nil {
			return err
		}
	}
	syncer.Adjust = Assume(assumptions)
	return nil
}

// serve answers at /metrics, /healthz and /readyz.
func serve(ctx context.Context, address string, ready *atomic.Bool) error {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	handler := http.NewServeMux()
	handler.Handle("/metrics", legacyregistry.Handler())
	handler.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	handler.HandleFunc("/readyz", func(w http.ResponseWriter, _ *http.Request) {
		if !ready.Load() {
			http.Error(w, "starting", http.StatusServiceUnavailable)
			return
		}
		fmt.Fprintln(w, "ok")
	})
	web := &http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second}
	go func() {
		if err := web.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
			klog.ErrorS(err, "No metrics any more")
		}
	}()
	context.AfterFunc(ctx, func() { _ = web.Close() })
	return nil
}
