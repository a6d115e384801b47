// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"errors"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/test/differential/testcluster"
)

var errNoList = errors.New("no list")

// unlistedSnapshot cannot list its nodes.
type unlistedSnapshot struct{ *cache.Snapshot }

func (s unlistedSnapshot) NodeInfos() fwk.NodeInfoLister { return s }
func (unlistedSnapshot) List() ([]fwk.NodeInfo, error)   { return nil, errNoList }

// A score without the pressure would send the pod to a scarce node, and nobody would be told.
func TestNoScoreWithoutThePressure(t *testing.T) {
	const args = `{"apiVersion": "tightfit.dev/v1alpha1", "kind": "TightFitArgs", "scarceNodeLabels": ["model"]}`
	ctx, snapshot := testcluster.Context(t), cache.NewSnapshot(nil, nodes(2))
	all, err := snapshot.List()
	if err != nil {
		t.Fatal(err)
	}
	handle := testcluster.Handle(t, ctx, unlistedSnapshot{snapshot}, &testcluster.DRA{})
	plugin, err := NewWithFeatures(ctx, &runtime.Unknown{Raw: []byte(args)}, handle, testcluster.Features())
	if err != nil {
		t.Fatal(err)
	}
	p, pending := plugin.(*Plugin), pod("a", "1", "1Gi", "0")
	t.Cleanup(func() { _ = p.Close() })
	if status := p.PreScore(ctx, framework.NewCycleState(), pending, all); !errors.Is(status.AsError(), errNoList) {
		t.Errorf("PreScore: %v", status)
	}
	if _, status := p.Score(ctx, framework.NewCycleState(), pending, all[0]); !errors.Is(status.AsError(), errNoList) {
		t.Errorf("Score: %v", status)
	}
}
