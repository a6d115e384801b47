// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"context"
	"math"
	"slices"
	"strings"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	schedutil "k8s.io/kubernetes/pkg/scheduler/util"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/devices"
)

// dra is what a profile knows of dynamic resource allocation.
type dra struct {
	manager fwk.SharedDRAManager // nil: the scheduler has no DRA, or the profile scores no extended resource
	counter *devices.Counter     // nil without deviceClasses
	// extended means that a DeviceClass may provide an extended resource.
	extended bool
}

func newDRA(loaded *fitargs.Loaded, handle fwk.Handle, extended bool) dra {
	named := len(loaded.DeviceClasses) > 0 || slices.ContainsFunc(loaded.Resources, mayBeDevices) ||
		slices.ContainsFunc(loaded.Rules, func(rule fitargs.Rule) bool {
			return mayBeDevices(fitargs.Resource{Name: v1.ResourceName(rule.Requests), Pattern: strings.HasSuffix(rule.Requests, "*")}) ||
				slices.ContainsFunc(rule.Resources, mayBeDevices)
		})
	if !named || handle == nil || handle.SharedDRAManager() == nil {
		return dra{}
	}
	manager := handle.SharedDRAManager()
	return dra{manager: manager, counter: devices.Open(manager, loaded.DeviceClasses), extended: extended}
}

func mayBeDevices(resource fitargs.Resource) bool {
	return resource.Pattern || schedutil.IsDRAExtendedResourceName(resource.Name)
}

// requests is what a pod requests for scoring, with the devices that count as resources, and all that it claims.
func (d dra) requests(rules *requestRules, pod *v1.Pod) (requests v1.ResourceList, claimed []devices.Request) {
	requests = rules.of(pod)
	if d.manager != nil {
		claimed = devices.Claimed(d.manager, d.counter, pod)
	}
	if d.counter != nil {
		d.counter.Add(requests, claimed)
	}
	return requests, claimed
}

// onlyUpstreamCounts reports whether the pod requests a scored resource that a DeviceClass provides, and
// NodeResourcesFit has to score it: then it takes the capacity of nodes from ResourceSlices.
func (d dra) onlyUpstreamCounts(s *strategy, podRequest []int64) bool {
	if !d.extended || d.counter != nil || !s.upstreams {
		return false
	}
	for i, resource := range s.resources {
		if podRequest[i] != 0 && mayBeDevices(resource.Resource) && d.manager.DeviceClassResolver().GetDeviceClass(resource.Name) != nil {
			return true
		}
	}
	return false
}

// counts returns the devices of all nodes, or nil. They are not brought up to date for a pod whose scores do not depend
// on them.
func (d dra) counts(ctx context.Context, s *strategy, pod *v1.Pod, requests v1.ResourceList) *devices.Counts {
	if d.counter == nil {
		return nil
	}
	allocates := len(pod.Spec.ResourceClaims) > 0 || d.counter.Requested(requests)
	if allocates || slices.ContainsFunc(s.devices, func(c deviceColumn) bool { return s.resources[c.column].Unrequested }) {
		return d.counter.Counts(ctx, allocates)
	}
	return d.counter.Last()
}

// reportUncounted counts a pod whose scores lack the devices of a class that is not listed.
func (d dra) reportUncounted(ctx context.Context, c *cycle) {
	for _, request := range c.claimed {
		if !d.counter.Lists(request.Class) {
			devices.Uncounted(ctx, devices.ReasonClaim, request.Class)
			break
		}
	}
	if c.fallback != "" || !d.extended || c.by.upstreams && d.counter == nil {
		return
	}
	classes, err := d.manager.DeviceClasses().List()
	if err != nil {
		return
	}
	for _, class := range classes {
		name := class.Spec.ExtendedResourceName
		if name == nil || d.counter.Lists(class.Name) {
			continue
		}
		for i, resource := range c.by.resources {
			if (resource.Unrequested || c.podRequest[i] != 0) && c.by.resources.includes(i, v1.ResourceName(*name)) {
				devices.Uncounted(ctx, devices.ReasonExtendedResource, class.Name, "resource", *name)
				return
			}
		}
	}
}

// deviceColumn says that the devices that count as a resource are part of a scored one.
type deviceColumn struct {
	column  int // in the strategy's resources
	counted int // in the counter's
	name    v1.ResourceName
}

func deviceColumnsOf(scored resources, counter *devices.Counter) (columns []deviceColumn) {
	for counted, name := range counter.Resources() {
		for column := range scored {
			if scored.includes(column, name) {
				columns = append(columns, deviceColumn{column, counted, name})
			}
		}
	}
	return columns
}

// deviceCounts are the devices by which one pod is scored. The zero value has none.
type deviceCounts struct {
	columns []deviceColumn
	counts  *devices.Counts
}

// inThousandths multiplies the amounts of the columns that have devices.
func (d deviceCounts) inThousandths(amounts []int64) {
	for i, c := range d.columns {
		if !slices.ContainsFunc(d.columns[:i], func(earlier deviceColumn) bool { return earlier.column == c.column }) {
			amounts[c.column] = thousandths(amounts[c.column])
		}
	}
}

func thousandths(amount int64) int64 {
	return min(max(amount, math.MinInt64/devices.Whole), math.MaxInt64/devices.Whole) * devices.Whole
}

// each visits the columns for which the node's devices count: of resources that its allocatable lacks.
func (d deviceCounts) each(node fwk.NodeInfo, visit func(deviceColumn, devices.Amount)) {
	if node.Node() == nil {
		return
	}
	amounts := d.counts.Of(node.Node().Name)
	if amounts == nil {
		return
	}
	has := node.GetAllocatable().GetScalarResources()
	for _, c := range d.columns {
		if amount := amounts[c.counted]; amount.Total > 0 && has[c.name] == 0 {
			visit(c, amount)
		}
	}
}

// add completes the amounts that were read from a node. If there are shares, the columns with devices become
// thousandths.
func (d deviceCounts) add(node fwk.NodeInfo, allocatable, allocated []int64) {
	if d.counts == nil {
		return
	}
	shares := d.counts.HasShares()
	if shares {
		d.inThousandths(allocatable)
		d.inThousandths(allocated)
	}
	d.each(node, func(c deviceColumn, amount devices.Amount) {
		// Pods that request the extended resource on this node have got devices for it, so they would count twice.
		twice := node.GetRequested().GetScalarResources()[c.name]
		if shares {
			twice = thousandths(twice)
		} else {
			amount = devices.Amount{Total: amount.Total / devices.Whole, Used: amount.Used / devices.Whole}
		}
		allocatable[c.column] = saturatingAdd(allocatable[c.column], amount.Total)
		allocated[c.column] = saturatingAdd(allocated[c.column]-twice, amount.Used)
	})
}

// request is a pod's request on a node if there are shares. In whole, each device counts as 1.
func (d deviceCounts) request(node fwk.NodeInfo, whole []int64, wanted [][]devices.Wanted) []int64 {
	request := slices.Clone(whole)
	d.inThousandths(request)
	d.each(node, func(c deviceColumn, _ devices.Amount) {
		for _, some := range wanted[c.counted] {
			less := devices.Whole - d.counts.Part(node.Node().Name, c.counted, some)
			request[c.column] = max(request[c.column]-thousandths(some.Count)/devices.Whole*less, 1)
		}
	})
	return request
}
