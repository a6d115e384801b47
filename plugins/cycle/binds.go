// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"sync"
	"time"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
)

// binds bounds the bindings that are in flight to the API server. kube-scheduler binds each pod in a goroutine of
// its own. A cycle that takes no time would start a thousand of them at once, and each binding would take longer.
//
// Only the request itself counts, not the time that a pod waits for its group (Permit) or for its volumes
// (PreBind): those pods may wait for others that are still to be scheduled.
type binds struct {
	places  chan struct{}
	longest time.Duration // after which a binding no longer counts
}

// allBinds is for all profiles, because they share the client. An API server accepts 100 requests at once on a
// connection; for more, the client opens another one. About 30 of them are the scheduler's watches, and events and
// pod conditions take some.
var allBinds = binds{places: make(chan struct{}, 48), longest: 10 * time.Second}

// bindKey is the key under which Bind stores the function that ends a binding.
const bindKey fwk.StateKey = "Bind" + Name

type end func()

func (e end) Clone() fwk.StateData { return e }

// Reserve makes the next cycle wait until a binding could begin, so that pods are decided in their order and
// with fresh data.
func (b binds) Reserve(ctx context.Context, _ fwk.CycleState, _ *v1.Pod, _ string) *fwk.Status {
	if b.take(ctx) {
		<-b.places
	}
	return nil
}

// Bind waits for a place and leaves the binding to the next plugin.
func (b binds) Bind(ctx context.Context, state fwk.CycleState, _ *v1.Pod, _ string) *fwk.Status {
	if b.take(ctx) {
		// A binding that hangs must not hold up the others for good.
		free := sync.OnceFunc(func() { <-b.places })
		timer := time.AfterFunc(b.longest, func() {
			slowBindings.Inc()
			free()
		})
		state.Write(bindKey, end(func() {
			timer.Stop()
			free()
		}))
	}
	return fwk.NewStatus(fwk.Skip)
}

// take takes a place, unless the scheduler stops.
func (b binds) take(ctx context.Context) bool {
	select {
	case b.places <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}

// PostBind runs after a binding.
func (b binds) PostBind(_ context.Context, state fwk.CycleState, _ *v1.Pod, _ string) { b.end(state) }

// Unreserve runs after one that failed, and for pods that were never bound.
func (b binds) Unreserve(_ context.Context, state fwk.CycleState, _ *v1.Pod, _ string) { b.end(state) }

func (b binds) end(state fwk.CycleState) {
	if data, err := state.Read(bindKey); err == nil {
		data.(end)()
	}
}
