// SPDX-License-Identifier: Apache-2.0

// Package cycle lets tightfit's engine choose the node of a pod, from all nodes of the cluster, instead of
// kube-scheduler's filters and scores. Its plugin asks the engine at the end of PreFilter and leaves only the
// winner, so that kube-scheduler runs its filters on one node and scores nothing. For a pod that fits nowhere it
// leaves one node for each reason. What the engine does not know is left to kube-scheduler. In the mode "shadow" it
// decides nothing, and compares.
package cycle

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/names"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/internal/release"
	"tightfit.dev/plugins/internal/shadow"
	"tightfit.dev/plugins/otherpods"
)

// Name is the plugin's name in the registry and in configurations.
const Name = cycleargs.Name

// New is the plugin's factory, for app.WithPlugin(cycle.Name, cycle.New). Its arguments are cycleargs.Args.
func New(_ context.Context, object runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
	var text []byte
	if unknown, ok := object.(*runtime.Unknown); ok {
		text = unknown.Raw
	}
	args, err := cycleargs.Read(text)
	if err != nil {
		return nil, err
	}
	if handle == nil {
		return nil, fmt.Errorf("%s needs the handle of a scheduler", Name)
	}
	registerMetrics()
	release.Report()
	d := &decider{handle: handle, args: args, open: openEngine}
	switch args.Mode {
	case cycleargs.Native:
		return &native{decider: d, binds: allBinds, checker: &observer{decider: d, check: shadow.NewWithDefault(Name, 0)}}, nil
	case cycleargs.Shadow:
		return &observer{decider: d, check: shadow.NewWithDefault(Name, 1)}, nil
	}
	return nil, fmt.Errorf("%s is enabled in mode %s", Name, args.Mode)
}

// native decides.
type native struct {
	*decider
	binds
	checker  *observer              // compares the share of the answers that --tightfit-shadow-fraction asks for
	refused  sets.Set[types.UID]    // pods for which kube-scheduler's own cycle is next
	statuses map[string]*fwk.Status // of the last diagnosis
	logged   int
}

var (
	_ fwk.PreFilterPlugin   = &native{}
	_ fwk.PostFilterPlugin  = &native{}
	_ fwk.ReservePlugin     = &native{}
	_ fwk.BindPlugin        = &native{}
	_ fwk.PostBindPlugin    = &native{}
	_ fwk.SignPlugin        = &native{}
	_ fwk.EnqueueExtensions = &native{}
)

// Name is TightFitCycle.
func (p *native) Name() string { return Name }

// PreFilterExtensions is nil: the plugin has no filter.
func (p *native) PreFilterExtensions() fwk.PreFilterExtensions { return nil }

// PreFilter returns the best of all nodes, or the examples of a diagnosis. If it returns none, kube-scheduler's own cycle
// goes on.
func (p *native) PreFilter(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) (*fwk.PreFilterResult, *fwk.Status) {
	if stored(state, comparisonKey) {
		return nil, nil
	}
	begin := time.Now()
	left, reason := p.choose(ctx, state, pod, nodes)
	seconds.Add(time.Since(begin).Seconds())
	if reason != "" {
		fallbacks.WithLabelValues(reason).Inc()
		return nil, nil
	}
	return &fwk.PreFilterResult{NodeNames: left}, nil
}

// Reserve compares the engine's choice with kube-scheduler's answers for all nodes, if the pod is in the sample. Then it
// waits until a binding could begin.
func (p *native) Reserve(ctx context.Context, state fwk.CycleState, assumed *v1.Pod, node string) *fwk.Status {
	if stored(state, string(stateKey)) {
		p.checker.Reserve(ctx, state, assumed, node)
	}
	return p.binds.Reserve(ctx, state, assumed, node)
}

// Bind counts a binding only if the plugin will hear of its end. Otherwise it would count until its time is up.
func (p *native) Bind(ctx context.Context, state fwk.CycleState, pod *v1.Pod, node string) *fwk.Status {
	if !p.seesBindingsEnd {
		return fwk.NewStatus(fwk.Skip)
	}
	return p.binds.Bind(ctx, state, pod, node)
}

// SignPod lets kube-scheduler reuse its rankings for pods that may be left to its own cycle. For other pods, a ranking
// would overrule the library's choice. The queue calls this with its lock held, for which choose may be waiting.
func (p *native) SignPod(_ context.Context, pod *v1.Pod) ([]fwk.SignFragment, *fwk.Status) {
	if p.hasEngine.Load() && !engine.MayBeUnmodelled(p.handle.SharedDRAManager(), pod) {
		return nil, fwk.NewStatus(fwk.Unschedulable, "the native cycle chooses this pod's node")
	}
	return nil, nil
}

// choose returns the names of the nodes that are left to the filters, or the reason why all are.
func (p *native) choose(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) (left sets.Set[string], reason string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.refused.Has(pod.UID) {
		p.refused.Delete(pod.UID)
		return nil, reasonRefused
	}
	if reason := p.unmodelled(pod); reason != "" {
		return nil, reason
	}
	var best fwk.NodeInfo
	var checked []string
	var refusals engine.Refusals
	if err := p.ask(nodes, func() error {
		decision, err := p.engine.Decide(ctx, state, pod)
		switch {
		case err != nil:
		case decision.Found:
			best = p.mirror.byNumber[decision.Node].info
			if decision.HasDevices {
				checked = []string{names.DynamicResources}
			}
		case slices.Index(p.postFilters, Name) == 0: // no other may see the diagnosis before it is complete
			refusals, err = p.engine.Diagnose(pod)
		}
		return err
	}); errors.Is(err, engine.ErrClaims) {
		return nil, engine.ReasonClaims
	} else if err != nil {
		p.log(ctx, err, "The engine failed", pod)
		return nil, reasonError
	}
	if best == nil {
		return p.diagnose(ctx, state, pod, refusals)
	}
	if status := p.confirm(ctx, state, pod, best, checked...); !status.IsSuccess() {
		if len(release.NominatedPods(p.handle, best.Node().Name)) > 0 {
			return nil, reasonNominated
		}
		if status.Plugin() == names.DynamicResources {
			return nil, reasonDevices
		}
		p.log(ctx, status.AsError(), "kube-scheduler refuses the node that the engine chose, and looks for another one", pod, "node", klog.KObj(best.Node()))
		return nil, reasonRefused
	}
	p.logRanking(ctx, state, pod, nodes, best.Node().Name)
	decided.Inc()
	state.Write(stateKey, chosen{})
	return sets.New(best.Node().Name), ""
}

// confirm runs the filters on a node, with the pods that are nominated for it, as kube-scheduler will do
// right after PreFilter. If they disagree with the engine here, the same cycle can still go on with all nodes.
// The checked filters are left out here, but kube-scheduler still runs them.
func (p *native) confirm(ctx context.Context, state fwk.CycleState, pod *v1.Pod, node fwk.NodeInfo, checked ...string) *fwk.Status {
	state.SetSkipFilterPlugins(withoutFilter(state, pod).Insert(checked...)) // the scheduler does so when PreFilter has ended
	return p.handle.RunFilterPluginsWithNominatedPods(ctx, state, pod, node)
}

// The scheduler leaves a filter out if the plugin's PreFilter has found nothing to do for it, and such a filter may
// not even be able to run. It keeps their list to itself until PreFilter has ended.
var (
	// withState store a state for their filter exactly if it has something to do.
	withState = []string{names.InterPodAffinity, names.NodeDeclaredFeatures, names.NodePorts, names.PodTopologySpread,
		names.VolumeRestrictions, names.VolumeZone}
	// forClaims have something to do exactly if the pod has a PersistentVolumeClaim: the engine leaves pods with other
	// volumes that they look at to kube-scheduler.
	forClaims = []string{names.NodeVolumeLimits, names.VolumeBinding}
)

// withoutFilter returns the plugins whose filter has nothing to do.
func withoutFilter(state fwk.CycleState, pod *v1.Pod) sets.Set[string] {
	idle := sets.New[string]()
	if len(pod.Spec.ResourceClaims) == 0 { // the engine takes no other pod that needs devices by DRA
		idle.Insert(names.DynamicResources)
	}
	if !slices.ContainsFunc(pod.Spec.Volumes, func(v v1.Volume) bool { return v.PersistentVolumeClaim != nil || v.Ephemeral != nil }) {
		idle.Insert(forClaims...)
	}
	for _, name := range withState {
		if !stored(state, "PreFilter"+name) {
			idle.Insert(name, otherpods.InPlaceOf[name]) // "" does no harm
		}
	}
	return idle
}

func stored(state fwk.CycleState, key string) bool {
	_, err := state.Read(fwk.StateKey(key))
	return err == nil
}

// stateKey is the key under which PreFilter notes that it has chosen a node, or stores a diagnosis.
const stateKey fwk.StateKey = "PreFilter" + Name

type chosen struct{}

func (chosen) Clone() fwk.StateData { return chosen{} }

// mostRefused bounds the memory for pods that were deleted before their next cycle.
const mostRefused = 1000

// PostFilter runs when no node is left for a pod, before preemption. It completes a diagnosis. But if a pod was nominated
// for the winner just after confirm, other nodes may have room. Then it stops preemption, and the pod is tried again,
// by kube-scheduler's own cycle.
func (p *native) PostFilter(ctx context.Context, state fwk.CycleState, pod *v1.Pod, filtered fwk.NodeToStatusReader) (*fwk.PostFilterResult, *fwk.Status) {
	data, err := state.Read(stateKey)
	if err != nil {
		return p.pass()
	}
	if made, ok := data.(*diagnosis); ok {
		if statuses, ok := filtered.(*framework.NodeToStatus); ok {
			state.Delete(stateKey)
			p.checker.observeRefused(ctx, state, pod, statuses)
			return p.complete(ctx, state, pod, made, statuses)
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.refused == nil || len(p.refused) == mostRefused {
		p.refused = sets.New[types.UID]()
	}
	p.refused.Insert(pod.UID)
	p.log(ctx, nil, "A filter refuses the node that the engine chose; the pod is tried again", pod)
	// The pod is in flight, so the queue notes this and takes it back at once, or after its backoff.
	p.handle.Activate(klog.FromContext(ctx), map[string]*v1.Pod{string(pod.UID): pod})
	return nil, fwk.NewStatus(fwk.UnschedulableAndUnresolvable, "the pod will be tried again on all nodes")
}

// log writes the first few messages of a profile; the metrics count all.
func (p *native) log(ctx context.Context, err error, message string, pod *v1.Pod, more ...any) {
	if p.logged++; p.logged <= shadow.Current().LogLimit {
		klog.FromContext(ctx).Error(err, message, append([]any{"plugin", Name, "pod", klog.KObj(pod)}, more...)...)
	}
}
