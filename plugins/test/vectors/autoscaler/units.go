// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// epoch is where testing/synctest starts its clock.
var epoch = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// Millis is a duration, or a time relative to the start of a row, in milliseconds.
type Millis int64

// MillisOf is the inverse of Millis.Time.
func MillisOf(t time.Time) Millis { return Millis(t.Sub(epoch).Milliseconds()) }

// Duration reads m as a duration.
func (m Millis) Duration() time.Duration { return time.Duration(m) * time.Millisecond }

// Time reads m as a time of the virtual clock.
func (m Millis) Time() time.Time { return epoch.Add(m.Duration()) }

func (m Millis) stamp() metav1.Time { return metav1.NewTime(m.Time()) }

func milli(amount int64) resource.Quantity {
	return *resource.NewMilliQuantity(amount, resource.DecimalSI)
}

type amounts map[v1.ResourceName]int64

func (a amounts) list() v1.ResourceList {
	if a == nil {
		return nil
	}
	list := v1.ResourceList{}
	for name, amount := range a {
		list[name] = milli(amount)
	}
	return list
}
