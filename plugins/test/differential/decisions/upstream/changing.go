// SPDX-License-Identifier: Apache-2.0

package upstream

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/go-logr/logr"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/podgroup"
)

// Changing is a scheduler whose nodes and pods change between the cycles: plugins that remember something have to
// notice.
type Changing struct {
	*run
	cancel     context.CancelFunc
	random     *rand.Rand
	nodes      []*v1.Node // that are in the cluster
	gone       []*v1.Node
	pods       []*v1.Pod // that have a node
	unassigned []*v1.Pod
}

// NewChanging starts with the objects of a scene. It has the profile default-scheduler.
func NewChanging(s *scene.Scene, random *rand.Rand) (*Changing, error) {
	ctx, cancel := context.WithCancel(klog.NewContext(context.Background(), logr.Discard()))
	c := &Changing{cancel: cancel, random: random}
	if err := c.fillFrom(ctx, s); err != nil {
		cancel()
		return nil, err
	}
	return c, nil
}

func (c *Changing) fillFrom(ctx context.Context, s *scene.Scene) (err error) {
	empty := *s
	empty.Nodes, empty.Pods, empty.Pending = nil, nil, nil
	if c.run, err = start(ctx, &empty); err != nil {
		return err
	}
	for _, node := range s.Nodes {
		stored, err := storedNode(node)
		if err != nil {
			return errors.Join(ErrRefused, err)
		}
		c.gone = append(c.gone, stored)
	}
	for len(c.gone) > 0 {
		c.addNode()
	}
	for _, pod := range append(s.Pods[:len(s.Pods):len(s.Pods)], s.Pending...) {
		pod = pod.DeepCopy()
		pod.Spec.NodeName, pod.DeletionTimestamp = "", nil
		stored, err := storedPod(pod)
		if err != nil {
			return errors.Join(ErrRefused, err)
		}
		c.unassigned = append(c.unassigned, stored)
	}
	for range s.Pods {
		c.assign()
	}
	return nil
}

// Close ends the scheduler.
func (c *Changing) Close() error {
	defer c.cancel()
	return c.scheduler.Profiles.Close()
}

// Handle is for plugins of the profile.
func (c *Changing) Handle() fwk.Handle { return c.scheduler.Profiles[v1.DefaultSchedulerName] }

// Nodes returns the nodes as the next cycle sees them.
func (c *Changing) Nodes() ([]fwk.NodeInfo, error) {
	if err := c.scheduler.Cache.UpdateSnapshot(klog.FromContext(c.ctx), c.snapshot); err != nil {
		return nil, err
	}
	return c.snapshot.NodeInfos().List()
}

// Pod returns a pod without a node, or nil.
func (c *Changing) Pod() *v1.Pod {
	if len(c.unassigned) == 0 {
		return nil
	}
	return c.unassigned[c.random.IntN(len(c.unassigned))]
}

// Change makes one change, of those that a scheduler's event handlers report.
func (c *Changing) Change() {
	changes := []func(){c.assign, c.assign, c.assign, c.deletePod, c.deletePod, c.changePod, c.changePod, c.removeNode, c.addNode, c.changeNode}
	changes[c.random.IntN(len(changes))]()
}

// InGroup does what the cycle of a pod group does: one pod of the group already has a node, but only in the snapshot.
func (c *Changing) InGroup(try func(fwk.CycleState) error) error {
	pod := c.Pod()
	if pod == nil || len(c.nodes) == 0 {
		return nil
	}
	pod = pod.DeepCopy()
	pod.Spec.NodeName = c.nodes[c.random.IntN(len(c.nodes))].Name
	info, err := framework.NewPodInfo(pod)
	if err != nil {
		return err
	}
	snapshot := any(c.snapshot).(podgroup.Snapshot)
	if err := snapshot.AssumePod(info); err != nil {
		return err
	}
	return errors.Join(try(podgroup.NewState()), snapshot.ForgetPod(klog.FromContext(c.ctx), pod))
}

func (c *Changing) assign() {
	if len(c.unassigned) == 0 || len(c.nodes) == 0 {
		return
	}
	pod := take(c.random, &c.unassigned).DeepCopy()
	pod.Spec.NodeName = c.nodes[c.random.IntN(len(c.nodes))].Name
	must(c.scheduler.Cache.AddPod(klog.FromContext(c.ctx), pod))
	c.pods = append(c.pods, pod)
}

func (c *Changing) deletePod() {
	if len(c.pods) == 0 {
		return
	}
	pod := take(c.random, &c.pods)
	must(c.scheduler.Cache.RemovePod(klog.FromContext(c.ctx), pod))
	pod = pod.DeepCopy()
	pod.Spec.NodeName, pod.DeletionTimestamp = "", nil
	c.unassigned = append(c.unassigned, pod)
}

// changePod gives a pod the labels of another one, or begins to delete it.
func (c *Changing) changePod() {
	if len(c.pods) == 0 {
		return
	}
	old := take(c.random, &c.pods)
	pod := old.DeepCopy()
	if c.random.IntN(4) == 0 {
		pod.DeletionTimestamp = &metav1.Time{Time: time.Unix(1, 0)}
	} else if other := c.Pod(); other != nil {
		pod.Labels = other.DeepCopy().Labels
	}
	must(c.scheduler.Cache.UpdatePod(klog.FromContext(c.ctx), old, pod))
	c.pods = append(c.pods, pod)
}

func (c *Changing) addNode() {
	if len(c.gone) > 0 {
		node := take(c.random, &c.gone)
		c.scheduler.Cache.AddNode(klog.FromContext(c.ctx), node)
		c.nodes = append(c.nodes, node)
	}
}

// removeNode leaves the node's pods, as the API server does for a while.
func (c *Changing) removeNode() {
	if len(c.nodes) > 0 {
		node := take(c.random, &c.nodes)
		must(c.scheduler.Cache.RemoveNode(klog.FromContext(c.ctx), node))
		c.gone = append(c.gone, node)
	}
}

// changeNode gives a node the labels and taints of another one, or of none.
func (c *Changing) changeNode() {
	if len(c.nodes) < 2 {
		return
	}
	old := take(c.random, &c.nodes)
	node, other := old.DeepCopy(), c.nodes[c.random.IntN(len(c.nodes))].DeepCopy()
	node.Labels, node.Spec.Taints = other.Labels, other.Spec.Taints
	if c.random.IntN(8) == 0 {
		node.Labels = nil
	}
	c.scheduler.Cache.UpdateNode(klog.FromContext(c.ctx), old, node)
	c.nodes = append(c.nodes, node)
}

// take removes one of them.
func take[T any](random *rand.Rand, all *[]T) T {
	i, last := random.IntN(len(*all)), len(*all)-1
	taken := (*all)[i]
	(*all)[i] = (*all)[last]
	*all = (*all)[:last]
	return taken
}

func must(err error) {
	if err != nil {
		panic(fmt.Sprint("the changes are at fault: ", err))
	}
}
