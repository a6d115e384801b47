// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"context"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/noderesources"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/devices"
)

// strategy scores some of a profile's pods.
type strategy struct {
	pods fitargs.PodChoice // of a rule
	fit  *noderesources.Fit
	// upstreams means that fit gives the same scores. Otherwise it is used only if the library fails.
	upstreams bool
	scorer    *scorer // nil when there is no resource to score
	resources resources
	devices   []deviceColumn
	from      fitargs.Strategy
	// withShares is the same with the columns of devices in thousandths; nil without such columns.
	withShares *strategy
}

func newStrategy(ctx context.Context, from fitargs.Strategy, handle fwk.Handle, features plfeature.Features) (*strategy, error) {
	fit, err := noderesources.NewFit(ctx, from.Args, handle, features)
	if err != nil {
		return nil, err
	}
	s := &strategy{fit: fit.(*noderesources.Fit), upstreams: from.Upstreams, from: from}
	if from.Policy == nil {
		return s, nil
	}
	s.resources = resourcesOf(from.Resources)
	s.scorer = newScorer(from.Policy, s.resources)
	return s, nil
}

// countDevices makes the counter's devices, if there is one, part of the scored resources.
func (s *strategy) countDevices(counter *devices.Counter) error {
	if s.devices = deviceColumnsOf(s.resources, counter); len(s.devices) == 0 {
		return nil
	}
	columns := make([]int, len(s.devices))
	for i, c := range s.devices {
		columns[i] = c.column
	}
	policy, err := s.from.InThousandths(columns)
	if err != nil {
		return err
	}
	withShares := *s
	withShares.scorer = newScorer(policy, s.resources)
	s.withShares = &withShares
	return nil
}

func (s *strategy) close() {
	if s.scorer != nil {
		s.scorer.close()
	}
	if s.withShares != nil {
		s.withShares.close()
	}
}

// newStrategies are the strategies of the rules, in their order, then that of all other pods.
func newStrategies(ctx context.Context, loaded *fitargs.Loaded, handle fwk.Handle, features plfeature.Features) ([]*strategy, error) {
	var all []*strategy
	for _, rule := range append(loaded.Rules, fitargs.Rule{Strategy: loaded.Strategy}) {
		s, err := newStrategy(ctx, rule.Strategy, handle, features)
		if err != nil {
			return nil, err
		}
		s.pods = rule.PodChoice
		all = append(all, s)
	}
	return all, nil
}

// choose is the index of the strategy for a pod with these requests.
func (p *Plugin) choose(pod *v1.Pod, requests v1.ResourceList) int {
	last := len(p.strategies) - 1
	for i, s := range p.strategies[:last] {
		if s.pods.IsFor(pod, requests) {
			return i
		}
	}
	return last
}
