// SPDX-License-Identifier: Apache-2.0

package upstream

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/go-logr/logr"
	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/timing"
)

// Rehearsal is a scheduler that places the same pending pods again and again, with any of its profiles. So a large
// cluster is loaded only once.
type Rehearsal struct {
	Live
	queue []*framework.QueuedPodInfo
}

// Turn is one scheduling cycle.
type Turn struct {
	Pod       *v1.Pod
	Node      string        // "": none
	Evaluated int           // nodes that the filters saw, if one was found
	Used      time.Duration // CPU time
}

// NewRehearsal loads a scene; the caller closes it.
func NewRehearsal(s *scene.Scene, replacements ...Replacement) (*Rehearsal, error) {
	ctx, cancel := context.WithCancel(klog.NewContext(context.Background(), logr.Discard()))
	r, err := start(ctx, s, replacements...)
	if err != nil {
		cancel()
		return nil, err
	}
	made := &Rehearsal{Live: Live{Cache: r.scheduler.Cache, Logger: klog.FromContext(ctx), run: r, cancel: cancel}}
	for range r.scheduler.SchedulingQueue.PodsInActiveQ() {
		info, err := nextPod(made.Logger, r.scheduler)
		if err != nil {
			made.Close()
			return nil, err
		}
		made.queue = append(made.queue, info)
	}
	return made, nil
}

// Place places the pending pods with a profile, in the order of the queue, and takes them off their nodes in the end.
// It calls after with each turn, while the snapshot is still the one that the pod saw. Nobody is preempted.
func (r *Rehearsal) Place(profile string, after func(Turn) error) (err error) {
	var assumed []*v1.Pod
	defer func() {
		for _, pod := range assumed {
			err = errors.Join(err, r.Cache.ForgetPod(r.Logger, pod))
		}
	}()
	s := r.run.scheduler
	for _, info := range r.queue {
		begin := timing.CPU()
		if err := r.Cache.UpdateSnapshot(r.Logger, r.run.snapshot); err != nil {
			return err
		}
		result, err := s.SchedulePod(r.run.ctx, s.Profiles[profile], framework.NewCycleState(), toSchedule(info))
		if err == nil {
			pod := info.Pod.DeepCopy()
			pod.Spec.NodeName = result.SuggestedHost
			assumed, err = append(assumed, pod), r.Cache.AssumePod(r.Logger, pod)
		}
		if fit := (*framework.FitError)(nil); err != nil && !errors.As(err, &fit) {
			return err
		}
		if err := after(Turn{info.Pod, result.SuggestedHost, result.EvaluatedNodes, timing.CPU() - begin}); err != nil {
			return err
		}
	}
	return nil
}

// Check returns an error unless a profile that looks at all nodes could have decided the same. Call it from Place.
func (r *Rehearsal) Check(profile string, turn Turn) error {
	scores, err := r.Scores(r.run.scheduler.Profiles[profile], turn.Pod)
	if err != nil || len(scores) == 0 && turn.Node == "" {
		return err
	}
	score, fits := scores[turn.Node]
	if !fits {
		return fmt.Errorf("%s goes to %q, which is not among the %d nodes where it fits", turn.Pod.Name, turn.Node, len(scores))
	}
	if best := slices.Max(slices.Collect(maps.Values(scores))); score != best {
		return fmt.Errorf("%s goes to %s with the score %d, but the best node has %d", turn.Pod.Name, turn.Node, score, best)
	}
	return nil
}
