// SPDX-License-Identifier: Apache-2.0

package upstream

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/go-logr/logr"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/features"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/timing"
)

// Quiet is Set for a command: no log, and no pod gets what was second best for the one before it.
func Quiet() error {
	klog.LogToStderr(false)
	klog.SetOutput(io.Discard)
	return utilfeature.DefaultMutableFeatureGate.Set(string(features.OpportunisticBatching) + "=false")
}

// Placed is what became of the pending pods.
type Placed struct {
	Nodes []string        // the node of each, "" for none
	Used  []time.Duration // CPU time of each cycle, with what the collector takes meanwhile
	Heap  int64           // bytes that the scheduler has in use at the end
	// Memory is what the whole process needs then, in bytes, see memory.
	Memory int64
}

// Place places the pending pods as Decide does, without a record of it.
func Place(s *scene.Scene, replacements ...Replacement) (*Placed, error) {
	ctx, cancel := context.WithCancel(klog.NewContext(context.Background(), logr.Discard()))
	defer cancel()
	before := heap()
	r, err := start(ctx, s, replacements...)
	if err != nil {
		return nil, err
	}
	defer r.scheduler.Profiles.Close()
	placed := &Placed{}
	for range r.scheduler.SchedulingQueue.PodsInActiveQ() {
		begin := timing.CPU()
		node, err := r.place()
		if err != nil {
			return nil, err
		}
		placed.Nodes, placed.Used = append(placed.Nodes, node), append(placed.Used, timing.CPU()-begin)
	}
	placed.Heap = heap() - before
	placed.Memory, err = memory()
	return placed, err
}

// heap returns how many bytes are in use, once what ended before has let go of its memory.
func heap() int64 {
	for last := int64(math.MaxInt64); ; time.Sleep(50 * time.Millisecond) {
		runtime.GC()
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		if now := int64(stats.HeapAlloc); now > last-last/100 {
			return now
		} else {
			last = now
		}
	}
}

// memory returns twice what Go's heap has in use, since with GOGC=100 it grows so far between two collections, and
// all that the process has outside of it. The resident memory alone differs from run to run by a tenth, because the
// objects from which the cluster was made leave holes in the heap.
func memory() (int64, error) {
	debug.FreeOSMemory()
	text, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		return 0, err
	}
	var size, pages int64
	if _, err := fmt.Sscan(string(text), &size, &pages); err != nil {
		return 0, err
	}
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return 2*int64(stats.HeapAlloc) + pages*int64(os.Getpagesize()) - int64(stats.Sys-stats.HeapReleased), nil
}

func (r *run) place() (string, error) {
	logger := klog.FromContext(r.ctx)
	info, err := nextPod(logger, r.scheduler)
	if err != nil {
		return "", err
	}
	defer r.scheduler.SchedulingQueue.Done(info.Pod.UID)
	if err := r.scheduler.Cache.UpdateSnapshot(logger, r.snapshot); err != nil {
		return "", err
	}
	profile := r.scheduler.Profiles[info.Pod.Spec.SchedulerName]
	result, err := r.scheduler.SchedulePod(r.ctx, profile, framework.NewCycleState(), toSchedule(info))
	var fit *framework.FitError
	if errors.As(err, &fit) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	assumed := info.Pod.DeepCopy()
	assumed.Spec.NodeName = result.SuggestedHost
	return result.SuggestedHost, r.scheduler.Cache.AssumePod(logger, assumed)
}
