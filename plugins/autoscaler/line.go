// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"encoding/json"
	"strconv"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"
)

// line is a line of the record while it is built: one JSON object with everything that a sync reads. The
// library decides by exactly this text, so a line that was kept gives the same decision again.
type line []byte

// recordVersion is in every line, because files are rotated, filtered and concatenated.
const recordVersion = 1

func newLine(autoscaler string, now time.Time) line {
	l := line(`{"autoscaler":`)
	l = l.quoted(autoscaler)
	return l.number("version", recordVersion).number("atMs", now.UnixMilli())
}

// key appends the name of the next member.
func (l line) key(name string) line {
	if len(l) > 0 && l[len(l)-1] != '{' {
		l = append(l, ',')
	}
	l = append(append(l, '"'), name...)
	return append(l, `":`...)
}

func (l line) quoted(text string) line {
	encoded, _ := json.Marshal(text) // cannot fail
	return append(l, encoded...)
}

func (l line) text(name, value string) line { return l.key(name).quoted(value) }

func (l line) raw(name string, value []byte) line { return append(l.key(name), value...) }

func (l line) number(name string, value int64) line {
	return strconv.AppendInt(l.key(name), value, 10)
}

func (l line) flag(name string, value bool) line { return strconv.AppendBool(l.key(name), value) }

// list appends numbers, each after a comma.
func (l line) list(numbers ...int64) line {
	for _, n := range numbers {
		l = strconv.AppendInt(append(l, ','), n, 10)
	}
	return l
}

// Phases and statuses have the numbers of hpa.h.
func phaseNumber(phase v1.PodPhase) int64 {
	switch phase {
	case v1.PodPending:
		return 0
	case v1.PodRunning:
		return 1
	case v1.PodSucceeded:
		return 2
	case v1.PodFailed:
		return 3
	}
	return 4
}

func readyNumber(status v1.ConditionStatus) int64 {
	switch status {
	case v1.ConditionTrue:
		return 1
	case v1.ConditionFalse:
		return 2
	}
	return 3
}

// pods appends [name, phase, ready, flags, start, since when it is Ready] for each pod. `ahead` is added to all times.
func (l line) pods(pods []*v1.Pod, ahead int64) line {
	const deleting, started = 1, 2
	l = append(l.key("pods"), '[')
	for i, pod := range pods {
		if i > 0 {
			l = append(l, ',')
		}
		var ready, flags, start, since int64
		if pod.DeletionTimestamp != nil {
			flags |= deleting
		}
		if pod.Status.StartTime != nil {
			flags |= started
			start = pod.Status.StartTime.UnixMilli() + ahead
		}
		for c := range pod.Status.Conditions {
			if condition := &pod.Status.Conditions[c]; condition.Type == v1.PodReady {
				ready, since = readyNumber(condition.Status), condition.LastTransitionTime.UnixMilli()+ahead
				break
			}
		}
		l = append(l, '[').quoted(pod.Name).list(phaseNumber(pod.Status.Phase), ready, flags, start, since)
		l = append(l, ']')
	}
	return append(l, ']')
}

// samples appends [time, window, usage, base] for each pod, with null as the time of a pod without a sample, and
// the number and sum of samples of other pods. bases may be nil.
func (l line) samples(pods []*v1.Pod, samples metrics.PodMetricsInfo, bases []int64, ahead int64) line {
	l = append(l.key("samples"), '[')
	known, foreign := 0, int64(0)
	for i, pod := range pods {
		if i > 0 {
			l = append(l, ',')
		}
		var base int64
		if bases != nil {
			base = bases[i]
		}
		if sample, found := samples[pod.Name]; found {
			known++
			foreign -= sample.Value
			l = strconv.AppendInt(append(l, '['), sample.Timestamp.UnixMilli()+ahead, 10)
			l = l.list(sample.Window.Milliseconds(), sample.Value, base)
		} else {
			l = append(l, "[null"...).list(0, 0, base)
		}
		l = append(l, ']')
	}
	l = append(l, ']')
	if known == len(samples) {
		return l
	}
	for _, sample := range samples {
		foreign += sample.Value
	}
	l = strconv.AppendInt(append(l.key("foreign"), '['), int64(len(samples)-known), 10)
	return append(l.list(foreign), ']')
}

func (l line) values(ahead int64, at time.Time, values ...int64) line {
	l = append(l.number("atMs", at.UnixMilli()+ahead).key("values"), '[')
	for i, value := range values {
		if i > 0 {
			l = append(l, ',')
		}
		l = strconv.AppendInt(l, value, 10)
	}
	return append(l, ']')
}

func (l line) failure(name string, err error) line { return l.text(name, err.Error()) }

// written appends the result of writing the scale.
func (l line) written(at time.Time, problem error) line {
	l = append(l.key("written"), '{').number("atMs", at.UnixMilli())
	if problem != nil {
		l = l.failure("error", problem)
	}
	return append(l, '}')
}
