// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"errors"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	metricsclient "k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"
	custom "k8s.io/metrics/pkg/apis/custom_metrics/v1beta2"
	external "k8s.io/metrics/pkg/apis/external_metrics/v1beta1"
	usage "k8s.io/metrics/pkg/apis/metrics/v1beta1"
	usageclient "k8s.io/metrics/pkg/client/clientset/versioned/typed/metrics/v1beta1"
	customclient "k8s.io/metrics/pkg/client/custom_metrics"
	externalclient "k8s.io/metrics/pkg/client/external_metrics"
)

type podSample struct {
	Pod            string
	AtMs, WindowMs Millis
	Containers     []struct {
		Name  string
		Usage amounts
	}
}

type valueSample struct {
	Pod           string
	AtMs          Millis
	WindowSeconds *int64
	Value         int64
}

func (s valueSample) object() custom.MetricValue {
	return custom.MetricValue{DescribedObject: v1.ObjectReference{Name: s.Pod}, Timestamp: s.AtMs.stamp(), WindowSeconds: s.WindowSeconds, Value: milli(s.Value)}
}

// metrics has the answers of the three metrics APIs. The maps are by the name of the metric.
type metrics struct {
	PodSamples                              []podSample
	Custom, External                        map[string][]valueSample
	Object                                  map[string]*valueSample
	ResourceError                           string
	CustomError, ExternalError, ObjectError map[string]string
}

// Client returns upstream's client on top of these answers, also after they change.
func (m *metrics) Client() metricsclient.MetricsClient {
	return metricsclient.NewRESTMetricsClient(usageAPI{metrics: m}, customAPI{m}, externalAPI{m})
}

func failure(text string) error {
	if text == "" {
		return nil
	}
	return errors.New(text)
}

type usageAPI struct {
	usageclient.PodMetricsInterface
	*metrics
}

func (a usageAPI) PodMetricses(string) usageclient.PodMetricsInterface { return a }

func (a usageAPI) List(context.Context, metav1.ListOptions) (*usage.PodMetricsList, error) {
	list := &usage.PodMetricsList{}
	for _, sample := range a.PodSamples {
		item := usage.PodMetrics{Timestamp: sample.AtMs.stamp(), Window: metav1.Duration{Duration: sample.WindowMs.Duration()}}
		item.Name = sample.Pod
		for _, c := range sample.Containers {
			item.Containers = append(item.Containers, usage.ContainerMetrics{Name: c.Name, Usage: c.Usage.list()})
		}
		list.Items = append(list.Items, item)
	}
	return list, failure(a.ResourceError)
}

type customAPI struct{ *metrics }

func (a customAPI) RootScopedMetrics() customclient.MetricsInterface       { return a }
func (a customAPI) NamespacedMetrics(string) customclient.MetricsInterface { return a }

func (a customAPI) GetForObject(_ schema.GroupKind, _, metric string, _ labels.Selector) (*custom.MetricValue, error) {
	if a.Object[metric] == nil {
		return nil, errors.New("unknown metric")
	}
	return new(a.Object[metric].object()), failure(a.ObjectError[metric])
}

func (a customAPI) GetForObjects(_ schema.GroupKind, _ labels.Selector, metric string, _ labels.Selector) (*custom.MetricValueList, error) {
	list := &custom.MetricValueList{}
	for _, sample := range a.Custom[metric] {
		list.Items = append(list.Items, sample.object())
	}
	return list, failure(a.CustomError[metric])
}

type externalAPI struct{ *metrics }

func (a externalAPI) NamespacedMetrics(string) externalclient.MetricsInterface { return a }

func (a externalAPI) List(metric string, _ labels.Selector) (*external.ExternalMetricValueList, error) {
	list := &external.ExternalMetricValueList{}
	for _, sample := range a.External[metric] {
		list.Items = append(list.Items, external.ExternalMetricValue{Timestamp: sample.AtMs.stamp(), Value: milli(sample.Value)})
	}
	return list, failure(a.ExternalError[metric])
}
