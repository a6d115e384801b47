// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"context"

	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/shadow"
)

// ShadowOptions let in-tree plugins answer some questions as well, to show that ours agree. It has these fields:
//
//	Fraction    float64 // of all scores or pods that is compared, from 0 (off) to 1
//	UseUpstream bool    // use the in-tree plugin's answer if the two differ
//	LogLimit    int     // how many mismatches each plugin of a profile logs with their inputs
type ShadowOptions = shadow.Options

// Shadow returns the options for new plugins.
func Shadow() ShadowOptions { return shadow.Current() }

// SetShadow sets the options for plugins that are created from now on.
func SetShadow(options ShadowOptions) error { return shadow.Set(options) }

// sampled depends only on pod and node, so that the same pair is always or never in the sample.
func (p *Plugin) sampled(pod *v1.Pod, node fwk.NodeInfo) bool {
	name := ""
	if n := node.Node(); n != nil {
		name = n.Name
	}
	return p.shadow.Sampled(string(pod.UID), pod.Name, name)
}

// compare scores the node again, with NodeResourcesFit or with the library's reference, and returns the score
// to use.
func (p *Plugin) compare(ctx context.Context, c *cycle, pod *v1.Pod, node fwk.NodeInfo, ours int64) (int64, *fwk.Status) {
	theirs, status := p.expected(ctx, c, pod, node)
	equal := status.IsSuccess() && theirs == ours
	if p.shadow.Count(equal) {
		p.logMismatch(ctx, c, pod, node, ours, theirs, status)
	}
	if !equal && p.shadow.UseUpstream {
		return theirs, status
	}
	return ours, nil
}

// expected is NodeResourcesFit's score. If NodeResourcesFit does not have the strategy, it is the library's
// integer score for the single node.
func (p *Plugin) expected(ctx context.Context, c *cycle, pod *v1.Pod, node fwk.NodeInfo) (int64, *fwk.Status) {
	if c.upstreams {
		return c.upstream.score(ctx, c.by.fit, pod, node)
	}
	score, err := c.by.scorer.node(node, p.requestOn(c, pod, node), c.devices)
	return int64(score), fwk.AsStatus(err)
}

func (p *Plugin) logMismatch(ctx context.Context, c *cycle, pod *v1.Pod, node fwk.NodeInfo, ours, theirs int64, status *fwk.Status) {
	allocatable, allocated := make([]int64, len(c.by.resources)), make([]int64, len(c.by.resources))
	c.by.resources.readAny(node, allocatable, allocated)
	c.devices.add(node, allocatable, allocated)
	podRequest := p.requestOn(c, pod, node)
	explanation, err := c.by.scorer.explain(allocatable, allocated, podRequest)
	if err != nil {
		explanation = err.Error()
	}
	klog.FromContext(ctx).Error(status.AsError(), "Score differs from that of NodeResourcesFit", "plugin", Name,
		"pod", klog.KObj(pod), "node", klog.KObj(node.Node()), "tightfitScore", ours, "nodeResourcesFitScore", theirs,
		"overflow", overflow(allocatable, allocated, podRequest), "resources", c.by.resources.names(), "podRequest", podRequest, "allocatable", allocatable, "allocated", allocated,
		"explanation", explanation)
}
