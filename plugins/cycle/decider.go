// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/internal/release"
)

// decider asks the engine about the pods of one profile.
type decider struct {
	handle fwk.Handle
	args   cycleargs.Args
	open   func(engine.Config) (decisions, error)

	once            sync.Once
	postFilters     []string    // of the profile, in their order
	seesBindingsEnd bool        // the profile calls the plugin as soon as a binding has succeeded or failed
	hasEngine       atomic.Bool // for callers that must not wait for mu

	mu       sync.Mutex // held while the engine works
	engine   decisions  // nil if it does not know all that the profile does, and after free
	mirror   *mirror
	filled   time.Time // when the mirror began
	failures failures
	givenUp  bool // because of the failures
	memory   memory
	overruns int64 // when the mirror began; after another one the engine is emptied
}

// decisions is the engine.
type decisions interface {
	cluster
	Unmodelled(*v1.Pod) string
	Decide(context.Context, fwk.CycleState, *v1.Pod) (engine.Decision, error)
	Scores(context.Context, fwk.CycleState, *v1.Pod) ([]int64, error)
	Points(context.Context, fwk.CycleState, *v1.Pod) ([]fwk.NodePluginScores, error)
	Diagnose(*v1.Pod) (engine.Refusals, error)
	HasReadNominations(node string) bool
	MissedNominations(pod *v1.Pod, node string) bool
	Clear()
	Close()
}

func openEngine(c engine.Config) (decisions, error) {
	e, err := engine.New(c)
	if err != nil {
		return nil, err // not e, which would be an interface with a nil pointer
	}
	return e, nil
}

// EventsToRegister returns none, because the plugin refuses no pod for good. The scheduler asks for them when a
// profile is complete, so this is the time to find out whether the engine knows all that the profile does.
func (d *decider) EventsToRegister(ctx context.Context) ([]fwk.ClusterEventWithHint, error) {
	return nil, d.begin(ctx)
}

func (d *decider) begin(ctx context.Context) (err error) {
	d.once.Do(func() { err = d.create(ctx) })
	return err
}

func (d *decider) create(ctx context.Context) error {
	logger := klog.LoggerWithValues(klog.FromContext(ctx), "profile", d.handle.ProfileName(), "mode", d.args.Mode)
	profile, ok := d.handle.(interface{ ListPlugins() *config.Plugins })
	if !ok {
		return errors.New("the scheduler's framework does not list its plugins")
	}
	plugins := profile.ListPlugins()
	for _, plugin := range plugins.PostFilter.Enabled {
		d.postFilters = append(d.postFilters, plugin.Name)
	}
	isOwn := func(p config.Plugin) bool { return p.Name == Name }
	d.seesBindingsEnd = slices.IndexFunc(plugins.PostBind.Enabled, isOwn) == 0 && slices.ContainsFunc(plugins.Reserve.Enabled, isOwn)
	if !release.Tested() {
		return nil
	}
	plugins.PreFilter.Enabled = slices.DeleteFunc(slices.Clone(plugins.PreFilter.Enabled), isOwn)
	made, err := d.open(engine.Config{Plugins: plugins, Args: d.args.Objects(), Handle: d.handle})
	var unknown *engine.NotModelled
	switch {
	case errors.As(err, &unknown):
		logger.Info("kube-scheduler's own cycle decides all pods of this profile", "because", unknown.Reasons)
		return nil
	case err != nil:
		return err
	}
	d.engine = made
	d.hasEngine.Store(true)
	d.fill()
	logger.Info("The engine knows all plugins of this profile")
	return nil
}

// The reasons why kube-scheduler's own cycle decides a pod. The engine has more, for what a pod asks for.
const (
	reasonProfile   = "profile"          // the engine does not know all that the profile does
	reasonGivenUp   = "given_up"         // the engine has failed too often
	reasonUntested  = "untested_release" // the linked minor of Kubernetes may have other rules
	reasonExtender  = "extender"         // an extender filters or scores
	reasonNominated = "nominated"        // the room on the best node is kept for pods that are nominated for it
	reasonDevices   = "devices_changed"  // devices were freed after kube-scheduler had looked at them
	reasonNoNode    = "no_node"          // no node has room, and the engine cannot tell why
	reasonRefused   = "refused"          // a filter refuses the node that the engine chose, or accepts one that it refused
	reasonError     = "error"            // the engine failed
)

// unmodelled is the reason why the engine cannot answer for the pod, or "".
func (d *decider) unmodelled(pod *v1.Pod) string {
	if d.engine != nil && d.failures.areTooMany() {
		klog.ErrorS(nil, "The engine has failed too often: kube-scheduler's own cycle decides all pods from now on", "profile", d.handle.ProfileName())
		d.free()
		d.givenUp = true
		givenUp.Inc()
	}
	if d.givenUp {
		return reasonGivenUp
	}
	if d.engine == nil {
		if !release.Tested() {
			return reasonUntested
		}
		return reasonProfile
	}
	for _, extender := range d.handle.Extenders() {
		if (extender.IsFilter() || extender.IsPrioritizer()) && extender.IsInterested(pod) {
			return reasonExtender
		}
	}
	return d.engine.Unmodelled(pod)
}

// pass is the answer of a PostFilter that changes nothing.
func (d *decider) pass() (*fwk.PostFilterResult, *fwk.Status) {
	if len(d.postFilters) == 1 { // without any, the scheduler ends the pod's nomination
		return framework.NewPostFilterResultWithNominatedNode(""), fwk.NewStatus(fwk.Unschedulable)
	}
	return nil, fwk.NewStatus(fwk.Unschedulable)
}

// An engine that has lost its copy of the cluster is told of all nodes and pods again. This can take a second, so a
// second loss within leastPause counts as a failure.
const leastPause = 5 * time.Second

// ask brings the engine up to date and asks it. If the engine has lost its copy of the cluster, it gets a new one and is
// asked once more.
func (d *decider) ask(nodes []fwk.NodeInfo, question func() error) (err error) {
	if d.overruns != overruns.Load() {
		d.engine.Clear()
		d.fill()
		refills.Inc()
	}
	lost := false
	for range 2 {
		d.mirror.follow(nodes)
		if err = question(); !errors.Is(err, engine.ErrStale) {
			break
		}
		lost = lost || time.Since(d.filled) < leastPause
		d.fill()
	}
	if err != nil && !errors.Is(err, engine.ErrClaims) || lost {
		d.failures.add(time.Now())
	}
	if err == nil && d.memory.isExceeded(engine.HeapBytes, len(nodes), d.mirror.podNumbers.taken()) {
		overruns.Add(1)
	}
	return err
}

// fill makes the next ask tell the engine, which is empty, of all nodes and pods.
func (d *decider) fill() {
	d.mirror, d.filled, d.memory, d.overruns = &mirror{cluster: d.engine}, time.Now(), memory{}, overruns.Load()
}

// Close frees the engine. The scheduler calls it when it stops; kube-scheduler's own cycle decides from then on.
func (d *decider) Close() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.free()
	return nil
}

func (d *decider) free() {
	if d.engine != nil {
		d.engine.Close()
		d.engine, d.mirror = nil, nil
		d.hasEngine.Store(false)
	}
}
