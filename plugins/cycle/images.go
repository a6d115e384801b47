// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"strings"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
)

// withCachedSizes is the node with the image sizes that ImageLocality uses. Nodes report different sizes for a tag that
// has moved or has several architectures, and the scheduler's cache keeps the first that it saw.
func withCachedSizes(info fwk.NodeInfo) *v1.Node {
	return mapImages(info.Node(), func(name string, size int64) (int64, bool) {
		if cached := info.GetImageStates()[name]; cached != nil {
			size = cached.Size
		}
		return size, true
	})
}

// withoutOldImages is a node with only the images that it still has, in the same size.
func withoutOldImages(before *v1.Node, now fwk.NodeInfo) *v1.Node {
	return mapImages(before, func(name string, size int64) (int64, bool) {
		cached := now.GetImageStates()[name]
		return size, cached != nil && cached.Size == size
	})
}

// mapImages returns a copy of the node with images resized or left out, or the node itself if none is.
func mapImages(node *v1.Node, change func(name string, size int64) (_ int64, keep bool)) *v1.Node {
	var images []v1.ContainerImage
	same := true
	for _, image := range node.Status.Images {
		for i, name := range image.Names {
			size, keep := change(name, image.SizeBytes)
			if keep {
				images = append(images, v1.ContainerImage{Names: image.Names[i : i+1], SizeBytes: size})
			}
			same = same && keep && size == image.SizeBytes
		}
	}
	if same {
		return node
	}
	changed := *node
	changed.Status.Images = images
	return &changed
}

// countImages corrects how many nodes have each of a pod's images, which ImageLocality scores by: a node of the
// snapshot has the number from when that node last changed. The engine counts them anew. The function that it
// returns puts the old numbers back, so that later pods get the nodes that they would have got.
func countImages(nodes []fwk.NodeInfo, pod *v1.Pod) (restore func(), outdated bool) {
	names := map[string]bool{}
	for _, containers := range [][]v1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for _, container := range containers {
			names[tagged(container.Image)] = true
		}
	}
	for _, volume := range pod.Spec.Volumes {
		if volume.Image != nil {
			names[tagged(volume.Image.Reference)] = true
		}
	}
	type old struct {
		image *fwk.ImageStateSummary
		nodes int
	}
	var changed []old
	for name := range names {
		first := len(changed)
		for _, node := range nodes {
			if image := node.GetImageStates()[name]; image != nil {
				changed = append(changed, old{image, image.NumNodes})
			}
		}
		for _, one := range changed[first:] {
			one.image.NumNodes = len(changed) - first
			outdated = outdated || one.image.NumNodes != one.nodes
		}
	}
	return func() {
		for _, one := range changed {
			one.image.NumNodes = one.nodes
		}
	}, outdated
}

// tagged is an image's name as nodes report it.
func tagged(image string) string {
	if strings.LastIndex(image, ":") <= strings.LastIndex(image, "/") {
		return image + ":latest"
	}
	return image
}
