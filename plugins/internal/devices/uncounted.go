// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/component-base/metrics"
	"k8s.io/klog/v2"
)

// The reasons why a pod is scored without devices that may matter.
const (
	ReasonClaim            = "claim"
	ReasonExtendedResource = "extended_resource"
	ReasonError            = "error"
)

var messages = map[string]string{
	ReasonClaim:            "Scores ignore the claimed devices of this class; list it in deviceClasses of TightFitArgs to count them",
	ReasonExtendedResource: "Scores ignore the devices by which this class provides a scored resource; list it in deviceClasses of TightFitArgs to count them",
	ReasonError:            "Devices cannot be counted; scores use the last counts",
}

// UncountedTotal is for all profiles together. Package tightfit registers it.
var UncountedTotal = metrics.NewCounterVec(&metrics.CounterOpts{
	Namespace: "tightfit", Name: "uncounted_devices_total", StabilityLevel: metrics.ALPHA,
	Help: "Pods that were scored without DRA devices: of a class that deviceClasses does not list (claim, extended_resource), or with outdated counts (error).",
}, []string{"reason"})

// Uncounted counts a pod that is scored without the devices of a class, and logs the first one.
func Uncounted(ctx context.Context, reason, class string, more ...any) {
	UncountedTotal.WithLabelValues(reason).Inc()
	logOnce(ctx, messages[reason], class, more...)
}

// mostLogged bounds the memory for classes that come and go.
const mostLogged = 1000

var logged = struct {
	mu   sync.Mutex
	seen sets.Set[[2]string]
}{seen: sets.New[[2]string]()}

// logOnce logs a message once for each class, which may be empty.
func logOnce(ctx context.Context, message, class string, more ...any) {
	logged.mu.Lock()
	defer logged.mu.Unlock()
	if key := [2]string{message, class}; !logged.seen.Has(key) && len(logged.seen) < mostLogged {
		logged.seen.Insert(key)
		if class != "" {
			more = append([]any{"deviceClass", class}, more...)
		}
		klog.FromContext(ctx).Info(message, more...)
	}
}
