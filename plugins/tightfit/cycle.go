// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"fmt"
	"sync"
	"sync/atomic"

	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/internal/devices"
	"tightfit.dev/plugins/internal/pressure"
	"tightfit.dev/plugins/internal/release"
)

var instances atomic.Uint64

// newStateKey is the key under which one plugin's PreScore stores the cycle. Another plugin of the profile may have a
// TightFit of its own, with other arguments.
func newStateKey() fwk.StateKey {
	return fwk.StateKey(fmt.Sprintf("PreScore%s/%d", Name, instances.Add(1)))
}

// fewNodes is the number of nodes below which a batch is not worth it.
const fewNodes = 32

// cycle is the scoring of one pod.
type cycle struct {
	// key is the state that PreScore wrote the cycle to; nil when it is not the scheduler's own type.
	key *framework.CycleState
	// fallback, if not empty, is why NodeResourcesFit scores this cycle.
	fallback   string
	by         *strategy
	podRequest []int64                 // on nodes without extra resources
	extra      *release.ExtraResources // nil: the pod requests the same on all nodes
	claimed    []devices.Request       // what the pod claims of devices
	devices    deviceCounts
	wanted     [][]devices.Wanted // if there are shares, which differ by node, and the pod requests a column of devices
	pressures  *pressure.Table    // nil without scarceNodeLabels
	largest    []int64            // by resource; nil if the scores do not depend on the cluster
	// upstreams means that NodeResourcesFit gives this pod the same scores.
	upstreams bool
	// alone means that there is no batch, because there are few nodes, because the request differs by node, or because
	// the cycle belongs to a pod group: then the snapshot's nodes change in place without a new generation.
	alone bool
	nodes []fwk.NodeInfo // until the batch is done

	calls  atomic.Int32 // of Score, until there is a result
	making sync.RWMutex // held for writing while the batch is made
	result atomic.Pointer[batch]

	upstream upstreamCycle // used if NodeResourcesFit scores, instead or for comparison
}

// Clone returns the cycle itself, because it has nothing that a clone of the state may change.
func (c *cycle) Clone() fwk.StateData { return c }
