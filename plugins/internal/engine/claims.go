// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/devices"
	"tightfit.dev/plugins/tightfit"
)

// ErrClaims means that the engine cannot tell where the pod's claims fit. Its copy of the cluster is still good.
var ErrClaims = errors.New("the engine cannot judge the pod's resource claims")

// claims tells the engine where a pod's ResourceClaims can be allocated. For each kind of claims that came lately, the
// nodes where it is known to fit have a label in the engine, and the pod selects that label. So the engine needs no copy of
// devices, pods with equal claims are alike to it, and only a node whose devices have changed is judged again.
type claims struct {
	searcher
	kinds [32]claimKind
	fits  []uint32 // by node: a bit for each kind
	pods  uint64   // that have asked
}

type claimKind struct {
	key      string
	lastUsed uint64   // by which of the pods
	nodes    []answer // by node
}

// answer is what a search for devices has found on a node.
type answer uint8

const (
	notSearched answer = iota
	fitting
	notFitting
	failed // only upstream's filter can tell
)

func claimLabel(kind int) string { return "engine.tightfit.dev/claims-" + strconv.Itoa(kind) }

// labelsOf returns the labels that a node has in the engine.
func (c *claims) labelsOf(number uint32, node *v1.Node) map[string]string {
	if int(number) >= len(c.fits) || c.fits[number] == 0 {
		return node.Labels
	}
	labels := make(map[string]string, len(node.Labels)+1)
	maps.Copy(labels, node.Labels)
	for kind := range c.kinds {
		if c.fits[number]&(1<<kind) != 0 {
			labels[claimLabel(kind)] = ""
		}
	}
	return labels
}

// forgetNode is for a node that is new or has changed.
func (c *claims) forgetNode(number uint32) {
	for i := range c.kinds {
		if nodes := c.kinds[i].nodes; int(number) < len(nodes) {
			nodes[number] = notSearched
		}
	}
}

// kindOf returns the place of the key, which takes that of the least recently used one if it is new.
func (c *claims) kindOf(key string, nodes int) (place int, isNew bool) {
	place = slices.IndexFunc(c.kinds[:], func(kind claimKind) bool { return kind.key == key })
	if isNew = place < 0; isNew {
		oldest := slices.MinFunc(c.kinds[:], func(a, b claimKind) int { return cmp.Compare(a.lastUsed, b.lastUsed) })
		place = slices.IndexFunc(c.kinds[:], func(kind claimKind) bool { return kind.lastUsed == oldest.lastUsed })
		c.kinds[place] = claimKind{key: key}
	}
	kind := &c.kinds[place]
	c.pods++
	kind.lastUsed = c.pods
	kind.nodes = append(kind.nodes, make([]answer, max(0, nodes-len(kind.nodes)))...)
	c.fits = append(c.fits, make([]uint32, max(0, nodes-len(c.fits)))...)
	return place, isNew
}

// claimed is what a pod's claims add to the question about it.
type claimed struct {
	nodes     nodeSelector
	requests  v1.ResourceList           // for scoring, with the devices of deviceClasses; nil: the pod's own
	unclaimed map[v1.ResourceName]int64 // thousandths of these devices that its shares leave to others
}

// askWithClaims brings the nodes' labels for the pod's claims, and their counts of devices, up to date, and writes the pod.
func (e *Engine) askWithClaims(ctx context.Context, state fwk.CycleState, pod *v1.Pod, searched reach) error {
	judge := e.claims.judge
	own := judge.ClaimsOf(pod)
	if own == nil {
		return ErrClaims
	}
	outdated, canAnswer := judge.Follow(ctx, state)
	if !canAnswer {
		return ErrClaims
	}
	if outdated.All {
		clear(e.claims.kinds[:])
	}
	for _, name := range outdated.Nodes {
		if number, exists := e.numbers[name]; exists {
			e.claims.forgetNode(number)
		}
	}
	if e.counter != nil {
		e.setCounts(e.counter.CountsOf(ctx, judge))
	}
	place, isNew := e.claims.kindOf(own.Key, len(e.nodes))
	bit, answers := uint32(1)<<place, e.claims.kinds[place].nodes
	if err := (&search{Engine: e, pod: pod, own: own, isNew: isNew, answers: answers}).run(ctx, searched); err != nil {
		return err
	}
	for number, node := range e.nodes {
		if node != nil && (answers[number] == fitting) != (e.claims.fits[number]&bit != 0) {
			e.claims.fits[number] ^= bit
			e.sendNode(uint32(number))
		}
	}
	made := claimed{nodes: nodeSelector{{MatchExpressions: []v1.NodeSelectorRequirement{{Key: claimLabel(place), Operator: v1.NodeSelectorOpExists}}}}}
	if err := e.countClaimed(pod, func(number int) bool { return answers[number] == fitting }, &made); err != nil {
		return err
	}
	e.write(pod, made)
	return nil
}

// countClaimed sets the amounts by which TightFit scores the pod. The engine has one request for all nodes, so this
// fails for a share that is another part of a device on some of the nodes where it fits.
func (e *Engine) countClaimed(pod *v1.Pod, fits func(number int) bool, made *claimed) error {
	if e.counter == nil {
		return nil
	}
	requests := devices.Claimed(e.objects.devices, e.counter, pod)
	made.requests = tightfit.PodRequests(pod)
	e.counter.Add(made.requests, requests)
	if !e.counts.HasShares() {
		return nil
	}
	made.unclaimed = map[v1.ResourceName]int64{}
	for index, wanted := range e.counter.Wanted(made.requests, requests) {
		name := e.counter.Resources()[index]
		for number, node := range e.nodes {
			if len(wanted) == 0 || node == nil || !fits(number) {
				continue
			}
			if amounts := e.counts.Of(node.Name); amounts == nil || amounts[index].Total == 0 {
				continue
			}
			var left int64
			for _, some := range wanted {
				left += some.Count * (devices.Whole - e.counts.Part(node.Name, index, some))
			}
			if other, has := made.unclaimed[name]; has && other != left {
				return ErrClaims
			}
			if made.unclaimed[name] = left; e.counts.IsUniform() {
				break
			}
		}
	}
	return nil
}
