// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"path"

	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/internal/library"
)

type podName struct{ namespace, name string }

// SetPod counts a pod on the node that its Spec.NodeName names, whether it fits or not. It replaces the pod of the same namespace
// and name, so call it for every new or changed pod. The pod must have a name. Its node may come later.
func (t *Table) SetPod(pod *v1.Pod) error {
	p, err := t.scorer.objects.runningPod(pod)
	if err != nil {
		return err
	}
	if pod.Name == "" {
		return refusal("pod", "metadata.name", "SetPod needs a name; AddPod counts a pod without one")
	}
	t.lock.Lock()
	defer t.lock.Unlock()
	name, node := podName{pod.Namespace, pod.Name}, pod.Spec.NodeName
	if r := t.named[node]; r != nil {
		if err := r.node.Add(p); err != nil {
			return err
		}
		t.write(r)
	}
	if t.remove(name); node == "" {
		return nil
	}
	if t.podsOn[node] == nil {
		t.podsOn[node] = map[podName]*library.Pod{}
	}
	t.nodeOf[name], t.podsOn[node][name] = node, p
	return nil
}

// RemovePod undoes [Table.SetPod], and reports whether the table had a bound pod of this namespace and name.
func (t *Table) RemovePod(namespace, name string) bool {
	t.lock.Lock()
	defer t.lock.Unlock()
	return t.remove(podName{namespace, name})
}

func (t *Table) remove(name podName) bool {
	node, found := t.nodeOf[name]
	if !found {
		return false
	}
	if r := t.named[node]; r != nil {
		_ = r.node.Remove(t.podsOn[node][name]) // This fails only for a pod that was not added.
		t.write(r)
	}
	delete(t.nodeOf, name)
	if delete(t.podsOn[node], name); len(t.podsOn[node]) == 0 {
		delete(t.podsOn, node)
	}
	return true
}

// AddPod counts one more pod like this one on a node, whether it fits or not. It is for plans: the pod's name and its
// Spec.NodeName do not matter, and [Table.RemovePod] does not undo it. The error is [ErrNodeNotFound] for an unknown node.
func (t *Table) AddPod(pod *v1.Pod, nodeName string) error {
	p, err := t.scorer.objects.runningPod(pod)
	if err != nil {
		return err
	}
	t.lock.Lock()
	defer t.lock.Unlock()
	r, err := t.find(nodeName)
	if err == nil {
		err = r.node.Add(p)
	}
	if err == nil {
		r.added = append(r.added, p)
		t.write(r)
	}
	return err
}

// firstPod takes a pod of NewTable, while nobody else has the table.
func (t *Table) firstPod(pod *v1.Pod) error {
	switch {
	case pod == nil:
		return refusal("", "", "the pod is nil")
	case t.nodeOf[podName{pod.Namespace, pod.Name}] != "":
		return refusal("pod "+path.Join(pod.Namespace, pod.Name), "metadata.name", "the pod is given twice")
	case pod.Name != "":
		return t.SetPod(pod)
	case t.named[pod.Spec.NodeName] != nil:
		return t.AddPod(pod, pod.Spec.NodeName)
	}
	return nil
}
