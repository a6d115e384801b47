// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"encoding/json"
	"regexp"
	"strings"

	"tightfit.dev/plugins/test/vectors/vector"
)

// A pattern recognises one kind of upstream's messages. The files keep the kind and the named groups, not the words.
type pattern struct{ kind, expression string }

var metricErrors = []pattern{
	{"ApiFailed", `unable to fetch`},
	{"NothingReturned", `no metrics returned from`},
	{"NoKnownPods", `matched known pods`},
	{"NoPodsSelected", `no pods returned`},
	{"NoUsableSamples", `did not receive`},
	{"MissingRequest", `request for (?P<resource>\S+) in container (?P<container>\S+) of Pod (?P<pod>\S+)`},
	{"MissingPodRequest", `pod-level request for (?P<resource>\S+) in Pod (?P<pod>\S+)`},
	{"ContainerNotFound", `container (?P<container>\S+) not found in Pod (?P<pod>\S+)`},
	{"NoTarget", `source: neither`},
}

var syncErrors = []pattern{
	{"AllMetricsFailed", `^failed to compute`},
	{"SomeMetricsFailed", `^invalid metrics`},
	{"ScaleReadFailed", `^failed to query`},
	{"ScaleWriteFailed", `^failed to rescale`},
	{"StatusWriteFailed", `^failed to update`},
	{"UnknownKind", `^unable to determine`},
	{"InvalidApiVersion", `^invalid API version`},
}

var causes = []pattern{
	{"AboveMaxReplicas", `MaxReplicas$`}, {"BelowMinReplicas", `MinReplicas$`}, {"AllMetricsBelowTarget", `^All`}, {"", `^$`},
}

func classify(patterns []pattern, message string) vector.Object {
	for _, p := range patterns {
		expression := regexp.MustCompile(p.expression)
		if match := expression.FindStringSubmatch(message); match != nil {
			parts := vector.Object{"kind": p.kind}
			for i, name := range expression.SubexpNames()[1:] {
				parts[name] = match[i+1]
			}
			return parts
		}
	}
	panic("no pattern for the message: " + message)
}

func groups(expression, message string) []string {
	match := regexp.MustCompile(expression).FindStringSubmatch(message)
	if match == nil {
		panic("no pattern for the message: " + message)
	}
	return match[1:]
}

func cause(text string) any {
	if metric, ok := strings.CutSuffix(text, " above target"); ok {
		return vector.Object{"metricAboveTarget": metric}
	}
	return classify(causes, text)["kind"]
}

// variableParts returns what the files keep of the message of an event or a condition, or nil.
func variableParts(reason, message string) vector.Object {
	switch reason {
	case "SucceededRescale":
		return vector.Object{"newSize": json.Number(groups(`(\d+)$`, message)[0])}
	case "ValidMetricFound":
		return vector.Object{"metric": groups(` from (.*)`, message)[0]}
	case "SuccessfulRescale", "FailedRescale":
		found := groups(`(\d+); reason: ([^;]*)`, message)
		parts := vector.Object{"newSize": json.Number(found[0]), "cause": cause(found[1])}
		if reason == "FailedRescale" {
			parts["conflict"] = strings.Contains(message, errConflict.Error())
		}
		return parts
	case "FailedComputeMetricsReplicas":
		found := groups(`(\d+) invalid out of (\d+)`, message)
		return vector.Object{"invalid": json.Number(found[0]), "of": json.Number(found[1]), "error": classify(metricErrors, message)}
	}
	if strings.HasPrefix(reason, "FailedGet") && strings.HasSuffix(reason, "Metric") {
		return vector.Object{"error": classify(metricErrors, message)}
	}
	return nil
}
