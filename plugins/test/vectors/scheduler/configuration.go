// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/runtime"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	configv1 "k8s.io/kubernetes/pkg/scheduler/apis/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/validation"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	"k8s.io/kubernetes/pkg/scheduler/metrics"

	"tightfit.dev/plugins/test/vectors/vector"
)

func recordConfiguration(row vector.Object) { row["want"] = load(row["doc"].(string)) }

func load(document string) vector.Object {
	object, kind, err := scheme.Codecs.UniversalDecoder().Decode([]byte(document), nil, nil)
	if runtime.IsStrictDecodingError(err) {
		return vector.Object{"stage": "strict"}
	}
	loaded, ok := object.(*config.KubeSchedulerConfiguration)
	if err != nil || !ok {
		return vector.Object{"stage": "decode"}
	}
	loaded.APIVersion = kind.GroupVersion().String()
	if err := validation.ValidateKubeSchedulerConfiguration(loaded); err != nil {
		return withFields(vector.Object{"stage": "validation"}, err)
	}
	var profiles []vector.Object
	for _, profile := range loaded.Profiles {
		described, err := start(&profile)
		if err != nil {
			return withFields(vector.Object{"stage": "plugin-init", "profile": profile.SchedulerName}, err)
		}
		profiles = append(profiles, described)
	}
	return vector.Object{"stage": "ok", "profiles": profiles}
}

func withFields(want vector.Object, err error) vector.Object {
	if all, ok := errors.AsType[utilerrors.Aggregate](err); ok {
		var fields []vector.Object
		for _, one := range utilerrors.Flatten(all).Errors() {
			if invalid, ok := errors.AsType[*field.Error](one); ok {
				fields = append(fields, vector.Object{"field": invalid.Field, "type": invalid.Type})
				want["errors"] = fields
			}
		}
	}
	return want
}

func start(profile *config.KubeSchedulerProfile) (vector.Object, error) {
	metrics.Register()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	framework, err := frameworkruntime.NewFramework(ctx, registry(), profile)
	if err != nil {
		return nil, err
	}
	members := map[string]string{fit: "fit", balanced: "balanced"}
	weights := vector.Object{}
	for _, plugin := range framework.ListPlugins().Score.Enabled {
		if members[plugin.Name] != "" {
			weights[plugin.Name] = plugin.Weight
		}
	}
	described := vector.Object{"schedulerName": profile.SchedulerName, "scoreWeights": weights}
	for _, entry := range profile.PluginConfig {
		if member := members[entry.Name]; member != "" {
			described[member] = asWritten(entry.Args)
		}
	}
	return described, framework.Close()
}

// asWritten returns a plugin's arguments as they stand in a configuration file.
func asWritten(args runtime.Object) vector.Object {
	written := vector.As[vector.Object](vector.Must(configv1.GetPluginArgConversionScheme().ConvertToVersion(args, configv1.SchemeGroupVersion)))
	delete(written, "kind")
	delete(written, "apiVersion")
	return written
}

// placeholder stands for a plugin that may need a cluster. It can be given a weight, and is never called.
type placeholder struct {
	fwk.ScorePlugin
	name string
}

func (p placeholder) Name() string { return p.name }

func registry() frameworkruntime.Registry {
	all := plugins.NewInTreeRegistry()
	for name := range all {
		if name != fit && name != balanced && name != "PrioritySort" && name != "DefaultBinder" {
			all[name] = func(context.Context, runtime.Object, fwk.Handle) (fwk.Plugin, error) {
				return placeholder{name: name}, nil
			}
		}
	}
	return all
}
