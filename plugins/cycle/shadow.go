// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/internal/shadow"
)

// observer decides nothing. When kube-scheduler has found a node for a pod, or none, it compares what the engine and
// kube-scheduler's plugins say about every node.
type observer struct {
	*decider
	check *shadow.Check
}

var (
	_ fwk.PostFilterPlugin  = &observer{}
	_ fwk.ReservePlugin     = &observer{}
	_ fwk.EnqueueExtensions = &observer{}
)

// Name is TightFitCycle.
func (s *observer) Name() string { return Name }

// Unreserve has nothing to undo.
func (s *observer) Unreserve(context.Context, fwk.CycleState, *v1.Pod, string) {}

// Reserve compares for a pod that has got a node.
func (s *observer) Reserve(ctx context.Context, state fwk.CycleState, assumed *v1.Pod, _ string) *fwk.Status {
	if s.check.Sampled(string(assumed.UID)) {
		pod := *assumed
		pod.Spec.NodeName = "" // as it was when the node was found
		s.observe(ctx, state, &pod)
	}
	return nil
}

// PostFilter compares for a pod that the filters have refused on every node.
func (s *observer) PostFilter(ctx context.Context, state fwk.CycleState, pod *v1.Pod, filtered fwk.NodeToStatusReader) (*fwk.PostFilterResult, *fwk.Status) {
	if statuses, ok := filtered.(*framework.NodeToStatus); ok {
		s.observeRefused(ctx, state, pod, statuses)
	}
	return s.pass()
}

// observeRefused compares if the pod is in the sample.
func (s *observer) observeRefused(ctx context.Context, state fwk.CycleState, pod *v1.Pod, statuses *framework.NodeToStatus) {
	// If a PreFilter has refused the pod, no node has a status of its own, and the filters cannot run.
	if statuses.Len() > 0 && s.check.Sampled(string(pod.UID)) {
		s.observe(ctx, state, pod)
	}
}

// observe compares and counts. The snapshot and the state are still those with which the filters ran.
func (s *observer) observe(ctx context.Context, state fwk.CycleState, pod *v1.Pod) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if reason := s.unmodelled(pod); reason != "" {
		fallbacks.WithLabelValues(reason).Inc()
		return
	}
	differences, err := s.compare(ctx, state, pod)
	// Services, ReplicaSets, namespaces, nominations and devices are no part of the snapshot, and may change between the two
	// answers. A fault of the engine shows again.
	for again := 0; again < 2 && len(differences) > 0; again++ {
		if slices.ContainsFunc(s.mirror.nodes.States, func(n *mirroredNode) bool { return s.engine.MissedNominations(pod, n.name) }) {
			fallbacks.WithLabelValues(reasonNominated).Inc()
			return
		}
		differences, err = s.compare(ctx, s.preFiltered(ctx, state, pod), pod)
	}
	if errors.Is(err, engine.ErrClaims) {
		fallbacks.WithLabelValues(engine.ReasonClaims).Inc()
		return
	}
	if err != nil {
		fallbacks.WithLabelValues(reasonError).Inc()
	}
	if s.check.Count(err == nil && len(differences) == 0) {
		klog.FromContext(ctx).Error(err, "The engine and kube-scheduler disagree", "plugin", Name, "pod", klog.KObj(pod),
			"nodes", len(differences), "first", differences[:min(3, len(differences))], "spec", pod.Spec)
	}
}

// comparisonKey marks a state that only serves a comparison. The native cycle must not decide in it.
const comparisonKey = "Compare" + Name

// preFiltered is a new state after PreFilter, or the old one if there can be none.
func (s *observer) preFiltered(ctx context.Context, old fwk.CycleState, pod *v1.Pod) fwk.CycleState {
	if profile, ok := s.handle.(framework.Framework); ok {
		state := framework.NewCycleState()
		state.Write(comparisonKey, chosen{})
		if _, status, _ := profile.RunPreFilterPlugins(ctx, state, pod); status.IsSuccess() {
			return state
		}
	}
	return old
}

// compare returns the nodes about which the two disagree, and how.
func (s *observer) compare(ctx context.Context, state fwk.CycleState, pod *v1.Pod) (differences []string, err error) {
	nodes, err := s.handle.SnapshotSharedLister().NodeInfos().List()
	if err != nil {
		return nil, err
	}
	var ours []int64
	var choice engine.Decision
	var refusals engine.Refusals
	begin := time.Now()
	err = s.ask(nodes, func() (err error) {
		// Decide takes shortcuts that Scores does not. It comes first, because Scores searches all nodes for devices.
		if choice, err = s.engine.Decide(ctx, state, pod); err == nil && !choice.Found {
			refusals, err = s.engine.Diagnose(pod)
		}
		if err == nil {
			ours, err = s.engine.Scores(ctx, state, pod)
		}
		return err
	})
	seconds.Add(time.Since(begin).Seconds())
	if err != nil {
		return nil, fmt.Errorf("engine: %w", err)
	}
	restore, outdated := countImages(nodes, pod)
	theirs, err := s.upstream(ctx, state, pod, nodes)
	restore()
	if err != nil {
		return nil, fmt.Errorf("kube-scheduler: %w", err)
	}
	for i, n := range s.mirror.nodes.States {
		if got, want := ours[n.number], theirs[i]; got != want.total {
			differences = append(differences, fmt.Sprintf("%s: %s, kube-scheduler %s %v", n.object.Name, total(got), total(want.total), want.why))
		}
	}
	if !s.isBest(choice, theirs) {
		differences = append(differences, "the engine's choice is not among kube-scheduler's best nodes")
	}
	if len(differences) == 0 && refusals.Different > 0 {
		differences = s.unlike(refusals, theirs)
	}
	if len(differences) > 0 || !outdated {
		return differences, nil
	}
	// The two agree if images are counted anew. What kube-scheduler's own counts change is a known difference.
	actual, err := s.upstream(ctx, state, pod, nodes)
	switch {
	case err != nil:
		return nil, fmt.Errorf("kube-scheduler: %w", err)
	case !s.isBest(choice, actual):
		imageDifferences.WithLabelValues(effectNode).Inc()
	case !slices.EqualFunc(actual, theirs, func(a, b answer) bool { return a.total == b.total }):
		imageDifferences.WithLabelValues(effectScore).Inc()
	}
	return nil, nil
}

// unlike returns the nodes that kube-scheduler refuses for other reasons than one that the engine takes to be alike.
func (s *observer) unlike(refusals engine.Refusals, theirs []answer) (differences []string) {
	examples := make([]*fwk.Status, refusals.Different)
	for i, n := range s.mirror.nodes.States {
		status, _ := theirs[i].why.(*fwk.Status)
		example := &examples[refusals.OfNode[n.number]]
		if *example == nil {
			*example = status
		}
		if !isSameRefusal(status, *example) {
			differences = append(differences, fmt.Sprintf("%s: %q, kube-scheduler %q", n.object.Name, (*example).Message(), status.Message()))
		}
	}
	return differences
}

// isSameRefusal ignores the order of reasons, which is random for extended resources.
func isSameRefusal(a, b *fwk.Status) bool {
	return a.Code() == b.Code() && a.Plugin() == b.Plugin() && sets.New(a.Reasons()...).Equal(sets.New(b.Reasons()...))
}

// What a difference in ImageLocality changes.
const (
	effectScore = "score"
	effectNode  = "node"
)

// isBest reports whether kube-scheduler could make the engine's choice, if it looked at all nodes.
func (s *observer) isBest(choice engine.Decision, answers []answer) bool {
	chosen := int64(engine.Refused)
	if choice.Found {
		i, _ := s.mirror.nodes.At(s.mirror.byNumber[choice.Node].info)
		chosen = answers[i].total
	}
	return !slices.ContainsFunc(answers, func(other answer) bool { return other.total > chosen })
}

func total(score int64) string {
	if score == engine.Refused {
		return "refused"
	}
	return fmt.Sprint(score)
}

// answer is what kube-scheduler says about a node.
type answer struct {
	total int64 // engine.Refused if a filter refuses it
	why   any   // the filter's status, or the score of each plugin
}

// upstream runs kube-scheduler's filters on all nodes, and scores those that pass.
func (s *observer) upstream(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) ([]answer, error) {
	answers := make([]answer, len(nodes))
	s.handle.Parallelizer().Until(ctx, len(nodes), func(i int) {
		if status := s.handle.RunFilterPluginsWithNominatedPods(ctx, state, pod, nodes[i]); !status.IsSuccess() {
			answers[i] = answer{engine.Refused, status}
		}
	}, "Filter")
	var feasible []fwk.NodeInfo
	var at []int
	for i := range answers {
		if answers[i].why == nil {
			feasible, at = append(feasible, nodes[i]), append(at, i)
		}
	}
	if len(feasible) < 2 { // neither kube-scheduler nor the engine scores the only feasible node
		return answers, nil
	}
	state = state.Clone() // the pod's binding goes on with the other one
	if status := s.handle.RunPreScorePlugins(ctx, state, pod, feasible); !status.IsSuccess() {
		return nil, status.AsError()
	}
	scores, status := s.handle.RunScorePlugins(ctx, state, pod, feasible)
	if !status.IsSuccess() {
		return nil, status.AsError()
	}
	for i, score := range scores {
		answers[at[i]] = answer{score.TotalScore, score.Scores}
	}
	return answers, nil
}
