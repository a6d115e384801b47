// SPDX-License-Identifier: Apache-2.0

// Package pressure implements scarceNodeLabels of TightFitArgs: how much the nodes with each value of a label are needed
// by pods that require that label. docs/tightfitargs.md has the formula, and src/schedule/plugins/node_pressure.cpp
// computes the same for the native cycle and the command line.
package pressure

import (
	"math/bits"
	"slices"
	"strings"
	"sync"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/followed"
)

const (
	full = 100 // the highest pressure
	// What a node has counts up to 64 Ti, so that sums over all nodes fit into 64 bits.
	mostOfNode = 1 << 46
)

// Requires reports whether the pod's nodeSelector names the label, or every term of its required node affinity does. A
// pod that selects nodes by name, as those of a DaemonSet do, requires no label.
func Requires(pod *v1.Pod, key string) bool {
	var terms []v1.NodeSelectorTerm
	if a := pod.Spec.Affinity; a != nil && a.NodeAffinity != nil && a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution != nil {
		terms = a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
	}
	inAll := len(terms) > 0
	for i := range terms {
		if len(terms[i].MatchFields) > 0 {
			return false
		}
		inAll = inAll && slices.ContainsFunc(terms[i].MatchExpressions, func(r v1.NodeSelectorRequirement) bool { return r.Key == key })
	}
	_, selects := pod.Spec.NodeSelector[key]
	return selects || inAll
}

// sums are of one resource on some nodes.
type sums struct {
	requested, free uint64
	tied            uint64 // requested by pods that require the label
}

// value is that of a label on a node. Nodes without the label are alike, too.
type value struct {
	text    string
	present bool
}

func valueOf(node *v1.Node, key string) value {
	text, present := node.Labels[key]
	return value{text, present}
}

// domain is the nodes with one value of a label.
type domain struct {
	nodes int
	sums  []sums // by resource
}

type label struct {
	key     string
	domains map[value]*domain
	total   []sums // by resource
}

// part is what a node has added for one label.
type part struct {
	value value
	sums  []sums
}

// Tracker keeps the sums of a scheduler's snapshot from one cycle to the next. It is safe for concurrent use.
type Tracker struct {
	keys, scarce []string

	mu     sync.Mutex
	nodes  followed.Nodes[[]part]
	labels []label
	table  *Table // nil after a change
}

// New tracks these label keys. Besides cpu and memory, the scarce resources count; a name may end in *.
func New(keys, scarce []string) *Tracker {
	t := &Tracker{keys: keys, scarce: scarce}
	for _, key := range keys {
		t.labels = append(t.labels, label{key, map[value]*domain{}, make([]sums, 2+len(scarce))})
	}
	return t
}

// Follow returns the pressures among all nodes of the snapshot. It reads only nodes with a new generation.
func (t *Tracker) Follow(all []fwk.NodeInfo) *Table {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.nodes.Follow(all, func(_ fwk.NodeInfo, parts []part) { t.add(parts, -1) }, func(i int) {
		t.add(t.nodes.States[i], -1)
		t.nodes.States[i] = t.read(all[i])
		t.add(t.nodes.States[i], 1)
	})
	if t.table == nil {
		t.table = t.divide()
	}
	return t.table
}

// Recount is Follow for nodes that change without a new generation, as they do while a pod group is placed. It reads
// all of them, and leaves the tracker as it is.
func (t *Tracker) Recount(all []fwk.NodeInfo) *Table { return New(t.keys, t.scarce).Follow(all) }

func addBounded(sum uint64, amount int64) uint64 { return min(sum+uint64(max(amount, 0)), mostOfNode) }

// addAmount adds how much of the i-th resource there is in amounts.
func (t *Tracker) addAmount(sum uint64, amounts fwk.Resource, i int) uint64 {
	switch i {
	case 0:
		return addBounded(sum, amounts.GetMilliCPU())
	case 1:
		return addBounded(sum, amounts.GetMemory())
	}
	prefix, pattern := strings.CutSuffix(t.scarce[i-2], "*")
	for name, amount := range amounts.GetScalarResources() {
		if string(name) == prefix || pattern && strings.HasPrefix(string(name), prefix) {
			sum = addBounded(sum, amount)
		}
	}
	return sum
}

func (t *Tracker) read(node fwk.NodeInfo) []part {
	if node.Node() == nil {
		return nil
	}
	parts := make([]part, len(t.labels))
	for l, label := range t.labels {
		all := make([]sums, len(label.total))
		for _, pod := range node.GetPods() {
			amounts, tied := pod.CalculateResource().Resource, Requires(pod.GetPod(), label.key)
			for i := range all {
				all[i].requested = t.addAmount(all[i].requested, amounts, i)
				if tied {
					all[i].tied = t.addAmount(all[i].tied, amounts, i)
				}
			}
		}
		for i, s := range all {
			allocatable := t.addAmount(0, node.GetAllocatable(), i)
			requested := min(s.requested, allocatable)
			all[i] = sums{requested, allocatable - requested, min(s.tied, allocatable)}
		}
		parts[l] = part{valueOf(node.Node(), label.key), all}
	}
	return parts
}

// add counts a node (sign 1), or takes that back (-1).
func (t *Tracker) add(parts []part, sign int) {
	t.table = nil
	for l, part := range parts {
		label := &t.labels[l]
		d := label.domains[part.value]
		if d == nil {
			d = &domain{sums: make([]sums, len(part.sums))}
			label.domains[part.value] = d
		}
		for i, s := range part.sums {
			for _, to := range []*sums{&d.sums[i], &label.total[i]} {
				to.requested += uint64(sign) * s.requested
				to.free += uint64(sign) * s.free
				to.tied += uint64(sign) * s.tied
			}
		}
		if d.nodes += sign; d.nodes == 0 {
			delete(label.domains, part.value)
		}
	}
}

// millionths needs a part that is at most the whole, which is not 0.
func millionths(part, whole uint64) int64 {
	high, low := bits.Mul64(part, 1_000_000)
	quotient, _ := bits.Div64(high%whole, low, whole)
	return int64(quotient)
}

func (t *Tracker) divide() *Table {
	table := &Table{keys: t.keys, pressures: make([]map[value]int64, len(t.labels))}
	for l, label := range t.labels {
		table.pressures[l] = map[value]int64{}
		for value, d := range label.domains {
			for i, own := range d.sums {
				all := label.total[i]
				if own.tied == 0 || all.requested == 0 || all.free == 0 {
					continue
				}
				demand, supply := millionths(own.tied, all.requested), max(millionths(own.free, all.free), 1)
				table.pressures[l][value] = max(table.pressures[l][value], min(full*demand/supply, full))
			}
		}
	}
	return table
}

// Table has the pressures at one moment. It does not change, so any goroutine may read it.
type Table struct {
	keys      []string
	pressures []map[value]int64 // by key
}

// Of is the pressure on the node, 0 to 100.
func (t *Table) Of(node *v1.Node) (sum int64) {
	for i, key := range t.keys {
		if len(t.pressures[i]) > 0 {
			sum += t.pressures[i][valueOf(node, key)]
		}
	}
	return min(sum, full)
}

// Lower is a score, 0 to 100, under the pressure on the node. It keeps at least half.
func (t *Table) Lower(score int64, node *v1.Node) int64 {
	return score * (2*full - t.Of(node)) / (2 * full)
}
