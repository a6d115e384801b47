// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"fmt"

	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/pressure"
	"tightfit.dev/plugins/internal/release"
)

// newTracker is nil without scarceNodeLabels.
func newTracker(loaded *fitargs.Loaded) *pressure.Tracker {
	if len(loaded.ScarceNodeLabels) == 0 {
		return nil
	}
	var scarce []string
	for _, resource := range loaded.Resources {
		if resource.Scarce {
			scarce = append(scarce, string(resource.Name))
		}
	}
	return pressure.New(loaded.ScarceNodeLabels, scarce)
}

// pressures are those among all nodes of the snapshot, not only the feasible ones. They are nil without
// scarceNodeLabels, and without a snapshot.
func (p *Plugin) pressures(state fwk.CycleState) (*pressure.Table, error) {
	if p.tracker == nil || p.handle == nil || p.handle.SnapshotSharedLister() == nil {
		return nil, nil
	}
	all, err := p.handle.SnapshotSharedLister().NodeInfos().List()
	if err != nil {
		return nil, fmt.Errorf("listing the nodes for scarceNodeLabels: %w", err)
	}
	if p.untested || release.InPodGroupCycle(state) {
		return p.tracker.Recount(all), nil
	}
	return p.tracker.Follow(all), nil
}
