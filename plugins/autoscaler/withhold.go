// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"time"

	autoscaling "k8s.io/api/autoscaling/v2"
)

// Why decisions are not written: values of the metric withheld_syncs_total.
const (
	withheldDryRun = "dry_run"
	withheldOther  = "other_controller"
)

// builtinManager is the name under which kube-controller-manager writes the status of autoscalers.
const builtinManager = "kube-controller-manager"

// quietPeriods is for how many periods the built-in controller must not have written an autoscaler's status before
// this one does. A write proves that it runs; silence proves nothing (see builtinDetector).
const quietPeriods = 4

// DryRun withholds every decision.
func DryRun(*autoscaling.HorizontalPodAutoscaler) string { return withheldDryRun }

// BuiltinWrites returns a function that withholds decisions on autoscalers whose status the built-in controller has
// written lately, so that two controllers do not scale one workload.
func BuiltinWrites(period time.Duration) func(*autoscaling.HorizontalPodAutoscaler) string {
	return func(autoscaler *autoscaling.HorizontalPodAutoscaler) string {
		for _, entry := range autoscaler.ManagedFields {
			if entry.Manager == builtinManager && entry.Subresource == "status" && entry.Time != nil && time.Since(entry.Time.Time) < quietPeriods*period {
				return withheldOther
			}
		}
		return ""
	}
}
