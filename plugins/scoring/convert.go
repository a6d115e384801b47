// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"encoding/json"
	"errors"
	"path"
	"strings"
	"sync"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/library"
)

// converter passes objects to the library's reader of manifests. It leaves out the fields that the library does not read,
// so that the replicas of a workload have the same manifest and are read once.
type converter struct {
	semantics capi.Semantics
	pods      cache[library.Pod]
	nodes     cache[library.Node] // without pods
}

type manifest struct {
	text   string
	stored bool
}

type converted[Handle any] struct {
	manifest
	handle *Handle
}

type cache[Handle any] struct {
	lock  sync.RWMutex
	known map[manifest]converted[Handle]
}

// mostCached bounds a cache to some megabytes.
const mostCached = 2048

func (c *cache[Handle]) get(object any, meta *metav1.ObjectMeta, semantics capi.Semantics,
	read func(capi.Semantics, string, bool) (*Handle, error)) (converted[Handle], error) {
	text, err := json.Marshal(object)
	if err != nil {
		return converted[Handle]{}, err
	}
	key := manifest{string(text), !meta.CreationTimestamp.IsZero()}
	c.lock.RLock()
	found, ok := c.known[key]
	c.lock.RUnlock()
	if ok {
		return found, nil
	}
	found.manifest = key
	if found.handle, err = read(semantics, key.text, key.stored); err != nil {
		return found, err
	}
	c.lock.Lock()
	defer c.lock.Unlock()
	if c.known == nil || len(c.known) >= mostCached {
		c.known = map[manifest]converted[Handle]{}
	}
	c.known[key] = found
	return found, nil
}

// about names the object in an error. The line in a manifest that the caller has never seen would not help.
func about(kind string, meta *metav1.ObjectMeta, err error) error {
	if problem, ok := errors.AsType[library.Problem](err); ok {
		return refusal(strings.TrimSpace(kind+" "+path.Join(meta.Namespace, meta.Name)), problem.Field, problem.Message)
	}
	return err
}

func (c *converter) node(node *v1.Node) (converted[library.Node], error) {
	if node == nil {
		return converted[library.Node]{}, refusal("", "", "the node is nil")
	}
	object := nodeManifest{Kind: "Node"}
	if object.Status.Allocatable = node.Status.Allocatable; len(node.Status.Allocatable) == 0 {
		object.Status.Capacity = node.Status.Capacity
	}
	made, err := c.nodes.get(&object, &node.ObjectMeta, c.semantics, library.ReadNode)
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
	object := manifestOf(pod)
	if onNode {
		object.Spec.NodeName = "any"
	} else {
		object.Metadata = metadataOf(pod)
	}
	made, err := c.pods.get(object, &pod.ObjectMeta, c.semantics, library.ReadPod)
	return made.handle, about("pod", &pod.ObjectMeta, err)
}
