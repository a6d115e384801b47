// SPDX-License-Identifier: Apache-2.0

package native

import (
	"maps"
	"math/rand/v2"
	"strconv"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/test/differential/counter"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
)

// cluster changes the cluster of a scheduler and that of an engine in the same way.
type cluster struct {
	live   *upstream.Live
	engine *engine.Engine
	nodes  map[string]uint32
	byNode []*node // by number; nil: free
	pods   []*v1.Pod
	gone   []*v1.Node
}

type node struct {
	object *v1.Node
	pods   map[uint32]bool
}

// fill tells the engine of the scheduler's cluster. The order of the nodes matters where they report different sizes
// of an image.
func fill(live *upstream.Live, e *engine.Engine, order []*v1.Node) (*cluster, error) {
	c := &cluster{live: live, engine: e, nodes: map[string]uint32{}}
	infos, err := live.Nodes()
	if err != nil {
		return nil, err
	}
	byName := map[string]fwk.NodeInfo{}
	for _, info := range infos {
		byName[info.Node().Name] = info
	}
	for _, node := range order {
		info := byName[node.Name]
		number := c.setNode(info.Node())
		for _, pod := range info.GetPods() {
			c.add(pod.GetPod(), number)
		}
	}
	return c, nil
}

func (c *cluster) setNode(object *v1.Node) uint32 {
	number, known := c.nodes[object.Name]
	if !known {
		number = free(&c.byNode, &node{pods: map[uint32]bool{}})
		c.nodes[object.Name] = number
	}
	c.byNode[number].object = object
	c.engine.SetNode(number, object)
	return number
}

// free puts the value at the first free number.
func free[T any](all *[]*T, value *T) uint32 {
	for i := range *all {
		if (*all)[i] == nil {
			(*all)[i] = value
			return uint32(i)
		}
	}
	*all = append(*all, value)
	return uint32(len(*all) - 1)
}

func (c *cluster) add(pod *v1.Pod, node uint32) {
	number := free(&c.pods, pod)
	c.byNode[node].pods[number] = true
	info, _ := framework.NewPodInfo(pod) // the scheduler ignores invalid terms, too
	c.engine.AddPod(number, node, info)
}

// place puts a pod on a node, as binding does.
func (c *cluster) place(pod *v1.Pod, node uint32) error {
	bound := pod.DeepCopy()
	bound.Spec.NodeName = c.byNode[node].object.Name
	c.add(bound, node)
	return c.live.Cache.AddPod(c.live.Logger, bound)
}

func (c *cluster) remove(pod uint32) error {
	object := c.pods[pod]
	c.pods[pod] = nil
	delete(c.byNode[c.nodes[object.Spec.NodeName]].pods, pod)
	c.engine.RemovePod(pod)
	return c.live.Cache.RemovePod(c.live.Logger, object)
}

func (c *cluster) removeNode(number uint32) error {
	object := c.byNode[number].object
	for pod := range c.byNode[number].pods {
		if err := c.remove(pod); err != nil {
			return err
		}
	}
	c.engine.RemoveNode(number)
	delete(c.nodes, object.Name)
	c.byNode[number] = nil
	return c.live.Cache.RemoveNode(c.live.Logger, object)
}

// change lets pods end, and nodes change, go and come back.
func (c *cluster) change(random *rand.Rand, seen counter.Counter) error {
	for range random.IntN(3) {
		if len(c.pods) == 0 {
			break
		}
		if pod := uint32(random.IntN(len(c.pods))); c.pods[pod] != nil {
			seen["end of a pod"]++
			if err := c.remove(pod); err != nil {
				return err
			}
		}
	}
	if len(c.byNode) == 0 || random.IntN(4) > 0 {
		return nil
	}
	number := uint32(random.IntN(len(c.byNode)))
	if c.byNode[number] == nil {
		if len(c.gone) > 0 {
			seen["return of a node"]++
			object := c.gone[0]
			c.gone = c.gone[1:]
			c.live.Cache.AddNode(c.live.Logger, object)
			c.setNode(object)
		}
		return nil
	}
	before := c.byNode[number].object
	if random.IntN(3) == 0 {
		seen["end of a node"]++
		c.gone = append(c.gone, before)
		return c.removeNode(number)
	}
	seen["change of a node"]++
	other := c.byNode[random.IntN(len(c.byNode))]
	if other == nil {
		other = c.byNode[number]
	}
	after := before.DeepCopy()
	switch random.IntN(5) {
	case 0:
		after.Labels = other.object.Labels
	case 1:
		after.Spec = other.object.Spec
	case 2:
		after.Status.Allocatable = other.object.Status.Allocatable
	case 3:
		after.Status.Images = other.object.Status.Images
	case 4: // only a heartbeat
	}
	if len(after.Status.Images) > 0 { // see SetNode: the size of an image could change by a heartbeat
		after.Labels = maps.Clone(after.Labels)
		after.Labels["changes"] = strconv.Itoa(seen["change of a node"])
	}
	c.live.Cache.UpdateNode(c.live.Logger, before, after)
	c.setNode(after)
	return nil
}
