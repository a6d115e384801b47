// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"errors"
	"path"
	"runtime"
	"strings"
	"sync"
	"weak"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/library"
)

// converter passes objects to the library's reader of manifests.
type converter struct {
	semantics capi.Semantics
	pods      cache[library.Pod]
	nodes     cache[library.Node] // without pods and labels
}

// A cache lets equal trees share a handle for as long as anything uses that handle, so it needs no limit.
type cache[Handle any] struct {
	lock  sync.RWMutex
	known map[string]weak.Pointer[Handle]
}

var manifests = sync.Pool{New: func() any { return &manifest{} }}

func (c *cache[Handle]) get(tree []byte, semantics capi.Semantics, read func(capi.Semantics) (*Handle, error)) (*Handle, error) {
	c.lock.RLock()
	entry := c.known[string(tree)]
	c.lock.RUnlock()
	if handle := entry.Value(); handle != nil {
		return handle, nil
	}
	handle, err := read(semantics)
	if err != nil {
		return nil, err
	}
	c.lock.Lock()
	defer c.lock.Unlock()
	if c.known == nil {
		c.known = map[string]weak.Pointer[Handle]{}
	}
	key := string(tree)
	c.known[key] = weak.Make(handle)
	runtime.AddCleanup(handle, c.forget, key)
	return handle, nil
}

func (c *cache[Handle]) forget(key string) {
	c.lock.Lock()
	defer c.lock.Unlock()
	if c.known[key].Value() == nil { // Otherwise the tree has been read again.
		delete(c.known, key)
	}
}

// about names the object in an error.
func about(kind string, meta *metav1.ObjectMeta, err error) error {
	if problem, ok := errors.AsType[library.Problem](err); ok {
		return refusal(strings.TrimSpace(kind+" "+path.Join(meta.Namespace, meta.Name)), problem.Field, problem.Message)
	}
	return err
}

// node converts a node without its pods. Only a node for a table has its labels, and may be changed.
func (c *converter) node(node *v1.Node, forTable bool) (made *library.Node, err error) {
	if node == nil {
		return nil, refusal("", "", "the node is nil")
	}
	m := manifests.Get().(*manifest)
	defer manifests.Put(m)
	if m.node(node, forTable); forTable {
		made, err = m.Node(c.semantics)
	} else {
		made, err = c.nodes.get(m.Bytes(), c.semantics, m.Node)
	}
	return made, about("node", &node.ObjectMeta, err)
}

// newPod converts a pod that is to be scored, with what the rules of TightFitArgs look at.
func (c *converter) newPod(pod *v1.Pod) (*library.Pod, error) { return c.pod(pod, false) }

// runningPod converts a pod that counts on a node.
func (c *converter) runningPod(pod *v1.Pod) (*library.Pod, error) { return c.pod(pod, true) }

func (c *converter) pod(pod *v1.Pod, onNode bool) (*library.Pod, error) {
	if pod == nil {
		return nil, refusal("", "", "the pod is nil")
	}
	m := manifests.Get().(*manifest)
	defer manifests.Put(m)
	m.pod(pod, onNode)
	made, err := c.pods.get(m.Bytes(), c.semantics, m.Pod)
	return made, about("pod", &pod.ObjectMeta, err)
}
