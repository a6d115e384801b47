// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/go-logr/logr"
	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/runtime"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/klog/v2"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/validation"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/names"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/pluginargs"
	"tightfit.dev/plugins/tightfit"
)

// refusals finds everything that kube-scheduler refuses in a text: what cannot be decoded, and invalid values
// in the rest.
func refusals(text []byte) (document, []finding) {
	// The defaulting logs before kube-scheduler's flags for logging apply, and it will log again later.
	defer klog.CaptureState().Restore()
	klog.SetLoggerWithOptions(logr.Discard(), klog.ContextualLogger(true))
	configuration, refused := decode(text)
	d, unreadable := parse(text)
	r := reader{document: d}
	switch {
	case refused != nil && unreadable != nil:
		return d, []finding{*unreadable}
	case refused != nil:
		r.configuration()
		if len(r.found) == 0 {
			return d, []finding{{message: refused.Error()}}
		}
		if mended, err := yaml.Marshal(d.root); err == nil {
			text = mended
			configuration, _ = decode(mended)
		}
	}
	if configuration != nil {
		r.scoringArguments(text)
		r.invalid(validation.ValidateKubeSchedulerConfiguration(configuration))
	}
	slices.SortStableFunc(r.found, byPlace)
	return d, r.found
}

// decode reads a text as kube-scheduler does.
func decode(text []byte) (*config.KubeSchedulerConfiguration, error) {
	object, kind, err := scheme.Codecs.UniversalDecoder().Decode(text, nil, nil)
	if err != nil {
		return nil, err
	}
	configuration, ok := object.(*config.KubeSchedulerConfiguration)
	if !ok {
		return nil, fmt.Errorf("expected kind KubeSchedulerConfiguration, got %s", kind.Kind)
	}
	configuration.APIVersion = kind.GroupVersion().String()
	return configuration, nil
}

// invalid adds the findings of validation, except those about removed values.
func (r *reader) invalid(errs error) {
	var list []error
	if aggregate := utilerrors.Aggregate(nil); errors.As(errs, &aggregate) {
		list = utilerrors.Flatten(aggregate).Errors()
	} else if errs != nil {
		list = []error{errs}
	}
	for _, err := range list {
		f := finding{message: err.Error(), validation: true}
		if detail := (&field.Error{}); errors.As(err, &detail) {
			if slices.ContainsFunc(r.bad, func(path string) bool { return within(detail.Field, path) }) {
				continue
			}
			f.at, f.field, f.message = r.document.find(detail.Field), detail.Field, detail.ErrorBody()
			if first, ok := detail.BadValue.(*field.Path); ok { // which ErrorBody shows as {}
				f.message = fmt.Sprintf("%s: the same as %s", detail.Type, first)
			}
		}
		r.found = append(r.found, f)
	}
}

// scoringArguments validates the arguments of NodeResourcesFit and TightFit. kube-scheduler does this only
// when it creates the plugins, so only if they are enabled.
func (r *reader) scoringArguments(text []byte) {
	defaults := defaultPlugins()
	for i, profile := range profiles(text) {
		active := activePlugins{defaults: defaults, custom: profile.Plugins}
		for j, entry := range profile.PluginConfig {
			if entry.Name != names.NodeResourcesFit && entry.Name != tightfit.Name || !active.anywhere(entry.Name) {
				continue
			}
			path := field.NewPath("profiles").Index(i).Child("pluginConfig").Index(j).Child("args")
			invalid, want, err := checkArguments(entry, path)
			if err == nil {
				r.invalid(invalid)
				continue
			}
			before := len(r.found)
			if node, whole := r.document.lookUp(path.String()); whole {
				r.value(node, want, path.String())
			}
			if len(r.found) == before {
				r.found = append(r.found, finding{at: r.document.find(path.String()), field: path.String(), message: err.Error()})
			}
		}
	}
}

// checkArguments decodes arguments as their plugin does. It returns their invalid values, or why they cannot
// be decoded and the type.
func checkArguments(entry configv1.PluginConfig, path *field.Path) (invalid error, want reflect.Type, err error) {
	if entry.Name == tightfit.Name && fitargs.IsOwn(entry.Args.Raw) {
		args, err := fitargs.DecodeOwn(entry.Args.Raw)
		if err != nil {
			return nil, reflect.TypeFor[fitargs.WrittenArgs](), err
		}
		return args.Validate(path), nil, nil
	}
	args, err := fitargs.Decode(object(entry.Args))
	if err != nil {
		return nil, reflect.TypeFor[configv1.NodeResourcesFitArgs](), err
	}
	return pluginargs.ValidateFit(path, args), nil, nil
}

// object is what the plugin's factory would get.
func object(args runtime.RawExtension) runtime.Object {
	if args.Object != nil || len(args.Raw) == 0 {
		return args.Object
	}
	return &runtime.Unknown{Raw: args.Raw, ContentType: runtime.ContentTypeJSON}
}

// within reports whether a field is the one at path or a part of it.
func within(field, path string) bool {
	rest, found := strings.CutPrefix(field, path)
	return found && (rest == "" || rest[0] == '.' || rest[0] == '[')
}
