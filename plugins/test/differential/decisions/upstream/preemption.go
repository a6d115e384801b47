// SPDX-License-Identifier: Apache-2.0

package upstream

import (
	"cmp"
	"context"
	"slices"

	v1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	extenderv1 "k8s.io/kube-scheduler/extender/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/defaultpreemption"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"

	"tightfit.dev/plugins/test/differential/decisions/decision"
)

// preemption returns which pods would be evicted from each node for a pod that fits nowhere, and the node
// that is chosen. It evicts nothing.
func (r *run) preemption(state fwk.CycleState, pod *v1.Pod, visits []visit, failure *framework.FitError) ([]decision.Victims, string, error) {
	profile := r.scheduler.Profiles[pod.Spec.SchedulerName]
	if !slices.ContainsFunc(profile.ListPlugins().PostFilter.Enabled, func(p config.Plugin) bool { return p.Name == defaultpreemption.Name }) {
		return nil, "", nil
	}
	args := &config.DefaultPreemptionArgs{MinCandidateNodesPercentage: 100, MinCandidateNodesAbsolute: 100}
	plugin, err := defaultpreemption.New(r.ctx, args, profile, feature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate))
	if err != nil {
		return nil, "", err
	}
	statuses := failure.Diagnosis.NodeToStatus
	if eligible, _ := plugin.PodEligibleToPreemptOthers(r.ctx, pod, statuses.Get(pod.Status.NominatedNodeName)); !eligible {
		return nil, "", nil
	}
	nodes, err := statuses.NodesForStatusCode(r.snapshot.NodeInfos(), fwk.Unschedulable)
	if err != nil || len(nodes) == 0 {
		return nil, "", err
	}
	// A plugin that fails on a node, as one without its PreFilter does, takes the node out.
	candidates, _, _ := plugin.Evaluator.DryRunPreemption(r.ctx, state, pod, nodes, r.budgets, 0, int32(len(nodes)))
	if len(candidates) == 0 {
		return nil, "", nil
	}
	return victims(candidates), chosen(r.ctx, plugin.Evaluator.SelectCandidate, candidates, visits), nil
}

// candidate is a node with its victims. Upstream's type for it has moved in 1.38.
type candidate interface {
	Name() string
	Victims() *extenderv1.Victims
}

func victims[C candidate](candidates []C) []decision.Victims {
	var all []decision.Victims
	for _, candidate := range candidates {
		one := decision.Victims{Node: candidate.Name(), Violations: candidate.Victims().NumPDBViolations}
		for _, pod := range candidate.Victims().Pods {
			one.Pods = append(one.Pods, pod.Namespace+"/"+pod.Name)
		}
		all = append(all, one)
	}
	slices.SortFunc(all, func(a, b decision.Victims) int { return cmp.Compare(a.Node, b.Node) })
	return all
}

// chosen returns the node that upstream chooses. If the order of a Go map decides between equal nodes, it is
// the first one checked.
func chosen[C candidate](ctx context.Context, choose func(context.Context, []C) C, candidates []C, visits []visit) string {
	best := choose(ctx, candidates)
	place := func(node string) int {
		return slices.IndexFunc(visits, func(v visit) bool { return v.node == node })
	}
	first := best.Name()
	for _, other := range candidates {
		if place(other.Name()) >= place(first) {
			continue
		}
		// The chance that 40 tosses of a coin are all equal is 1 in 10^12.
		for range 40 {
			if choose(ctx, []C{best, other}).Name() == other.Name() {
				first = other.Name()
				break
			}
		}
	}
	return first
}

// keepBudgets stores the PodDisruptionBudgets, which the scheduler gets from an informer.
func (r *run) keepBudgets(budgets []*policyv1.PodDisruptionBudget) {
	for _, budget := range budgets {
		r.budgets = append(r.budgets, defaulted(budget))
	}
}
