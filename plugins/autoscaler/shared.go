// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"
	customapi "k8s.io/metrics/pkg/apis/custom_metrics/v1beta2"
	externalapi "k8s.io/metrics/pkg/apis/external_metrics/v1beta1"
	metricsapi "k8s.io/metrics/pkg/apis/metrics/v1beta1"
	resourceclient "k8s.io/metrics/pkg/client/clientset/versioned/typed/metrics/v1beta1"
	"k8s.io/metrics/pkg/client/custom_metrics"
	"k8s.io/metrics/pkg/client/external_metrics"
)

// MetricsAPIs are the clients of the three metrics APIs.
type MetricsAPIs struct {
	Resource resourceclient.PodMetricsesGetter
	Custom   custom_metrics.CustomMetricsClient
	External external_metrics.ExternalMetricsClient
}

// Share returns upstream's client on top of the APIs, with answers that all autoscalers share: one list of usage for
// each namespace, and one query for each other metric. An answer counts for `age`. Each API has at most `inFlight`
// requests at a time, so a slow one delays only its own metrics.
func (apis MetricsAPIs) Share(age time.Duration, inFlight int) metrics.MetricsClient {
	return metrics.NewRESTMetricsClient(
		&sharedUsage{api: apis.Resource, lists: newShared[*usageList]("resource", age, inFlight)},
		&sharedCustom{api: apis.Custom, values: newShared[*customapi.MetricValue]("custom", age, inFlight),
			lists: newShared[*customapi.MetricValueList]("custom", age, inFlight)},
		&sharedExternal{api: apis.External, lists: newShared[*externalapi.ExternalMetricValueList]("external", age, inFlight)},
	)
}

// shared keeps the answers of an API.
type shared[Answer any] struct {
	api   string
	age   time.Duration
	slots chan struct{}

	mu    sync.Mutex
	calls map[any]*call[Answer]
	swept time.Time
}

type call[Answer any] struct {
	begun  time.Time
	done   chan struct{}
	answer Answer
	err    error
}

func newShared[Answer any](api string, age time.Duration, inFlight int) *shared[Answer] {
	return &shared[Answer]{api: api, age: age, slots: make(chan struct{}, inFlight), calls: map[any]*call[Answer]{}}
}

func (c *call[Answer]) finished() bool {
	select {
	case <-c.done:
		return true
	default:
		return false
	}
}

// get returns the answer to the question, which `ask` gets if nobody has asked lately. Errors are answers, too.
func (s *shared[Answer]) get(ctx context.Context, question any, ask func() (Answer, error)) (Answer, error) {
	s.mu.Lock()
	now := time.Now()
	known := s.calls[question]
	if known != nil && (now.Sub(known.begun) < s.age || !known.finished()) {
		s.mu.Unlock()
		select {
		case <-known.done:
			return known.answer, known.err
		case <-ctx.Done():
			var none Answer
			return none, ctx.Err()
		}
	}
	s.sweep(now)
	c := &call[Answer]{begun: now, done: make(chan struct{})}
	s.calls[question] = c
	s.mu.Unlock()

	defer close(c.done)
	s.slots <- struct{}{}
	defer func() { <-s.slots }()
	asked := time.Now()
	c.answer, c.err = ask()
	observeRequest(s.api, time.Since(asked), c.err)
	return c.answer, c.err
}

// sweep removes answers that are too old, now and then.
func (s *shared[Answer]) sweep(now time.Time) {
	if now.Sub(s.swept) < s.age {
		return
	}
	s.swept = now
	for question, c := range s.calls {
		if now.Sub(c.begun) >= s.age && c.finished() {
			delete(s.calls, question)
		}
	}
}

// usageList is the usage of all pods of a namespace.
type usageList struct {
	items   []metricsapi.PodMetrics
	byLabel map[label][]int
	// Whether every item has labels. An API that leaves them out has to select itself.
	labelled bool
}

func newUsageList(list *metricsapi.PodMetricsList) *usageList {
	u := &usageList{items: list.Items, byLabel: map[label][]int{}, labelled: true}
	for i := range u.items {
		u.labelled = u.labelled && len(u.items[i].Labels) > 0
		for key, value := range u.items[i].Labels {
			u.byLabel[label{key, value}] = append(u.byLabel[label{key, value}], i)
		}
	}
	return u
}

func (u *usageList) selected(selector labels.Selector) *metricsapi.PodMetricsList {
	list := &metricsapi.PodMetricsList{}
	add := func(i int) {
		if selector.Matches(labels.Set(u.items[i].Labels)) {
			list.Items = append(list.Items, u.items[i])
		}
	}
	required := requiredLabels(selector)
	if len(required) == 0 {
		for i := range u.items {
			add(i)
		}
		return list
	}
	fewest := u.byLabel[required[0]]
	for _, l := range required[1:] {
		if found := u.byLabel[l]; len(found) < len(fewest) {
			fewest = found
		}
	}
	for _, i := range fewest {
		add(i)
	}
	return list
}

type sharedUsage struct {
	api   resourceclient.PodMetricsesGetter
	lists *shared[*usageList]
	// When the list of a whole namespace failed, by namespace.
	failed sync.Map
}

// listBackoff is for how long a namespace is not listed as a whole after that failed. A list that is too large often
// fails by a timeout, which would otherwise delay every sync.
const listBackoff = 5 * time.Minute

func (s *sharedUsage) failedLately(namespace string) bool {
	at, failed := s.failed.Load(namespace)
	if failed && time.Since(at.(time.Time)) >= listBackoff {
		s.failed.CompareAndDelete(namespace, at)
		return false
	}
	return failed
}

func (s *sharedUsage) PodMetricses(namespace string) resourceclient.PodMetricsInterface {
	return usageOf{shared: s, namespace: namespace}
}

// usageOf can only list, which is all that upstream's client does.
type usageOf struct {
	resourceclient.PodMetricsInterface
	shared    *sharedUsage
	namespace string
}

func (u usageOf) List(ctx context.Context, options metav1.ListOptions) (*metricsapi.PodMetricsList, error) {
	selector, err := labels.Parse(options.LabelSelector)
	if err != nil {
		return nil, err
	}
	list := func(options metav1.ListOptions) (*usageList, error) {
		return u.shared.lists.get(ctx, [2]string{u.namespace, options.LabelSelector}, func() (*usageList, error) {
			answer, err := u.shared.api.PodMetricses(u.namespace).List(ctx, options)
			if err != nil {
				return nil, err
			}
			return newUsageList(answer), nil
		})
	}
	if !u.shared.failedLately(u.namespace) {
		if all, err := list(metav1.ListOptions{}); err != nil || len(all.items) == 0 {
			u.shared.failed.Store(u.namespace, time.Now())
		} else if found := all.selected(selector); all.labelled && len(found.Items) > 0 {
			return found, nil
		}
	}
	// The shared list only saves requests. Whether a metric fails is decided by the built-in controller's own query:
	// prometheus-adapter answers a query that is too large with an empty list.
	own, err := list(options)
	if err != nil {
		return nil, err
	}
	return &metricsapi.PodMetricsList{Items: own.items}, nil
}

// customQuestion is a query to the custom metrics API. name is empty for all objects that are selected.
type customQuestion struct {
	root      bool
	namespace string
	kind      schema.GroupKind
	name      string
	objects   string
	metric    string
	selector  string
}

type sharedCustom struct {
	api    custom_metrics.CustomMetricsClient
	values *shared[*customapi.MetricValue]
	lists  *shared[*customapi.MetricValueList]
}

func (s *sharedCustom) RootScopedMetrics() custom_metrics.MetricsInterface {
	return customOf{s, customQuestion{root: true}, s.api.RootScopedMetrics()}
}

func (s *sharedCustom) NamespacedMetrics(namespace string) custom_metrics.MetricsInterface {
	return customOf{s, customQuestion{namespace: namespace}, s.api.NamespacedMetrics(namespace)}
}

type customOf struct {
	shared   *sharedCustom
	question customQuestion
	api      custom_metrics.MetricsInterface
}

func (c customOf) GetForObject(kind schema.GroupKind, name, metric string, selector labels.Selector) (*customapi.MetricValue, error) {
	question := c.question
	question.kind, question.name, question.metric, question.selector = kind, name, metric, selector.String()
	return c.shared.values.get(context.Background(), question, func() (*customapi.MetricValue, error) {
		return c.api.GetForObject(kind, name, metric, selector)
	})
}

func (c customOf) GetForObjects(kind schema.GroupKind, objects labels.Selector, metric string, selector labels.Selector) (*customapi.MetricValueList, error) {
	question := c.question
	question.kind, question.objects, question.metric, question.selector = kind, objects.String(), metric, selector.String()
	return c.shared.lists.get(context.Background(), question, func() (*customapi.MetricValueList, error) {
		return c.api.GetForObjects(kind, objects, metric, selector)
	})
}

type sharedExternal struct {
	api   external_metrics.ExternalMetricsClient
	lists *shared[*externalapi.ExternalMetricValueList]
}

func (s *sharedExternal) NamespacedMetrics(namespace string) external_metrics.MetricsInterface {
	return externalOf{s, namespace}
}

type externalOf struct {
	shared    *sharedExternal
	namespace string
}

func (e externalOf) List(metric string, selector labels.Selector) (*externalapi.ExternalMetricValueList, error) {
	question := [3]string{e.namespace, metric, selector.String()}
	return e.shared.lists.get(context.Background(), question, func() (*externalapi.ExternalMetricValueList, error) {
		return e.shared.api.NamespacedMetrics(e.namespace).List(metric, selector)
	})
}
