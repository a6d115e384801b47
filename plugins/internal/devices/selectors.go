// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"context"
	"reflect"
	"strings"

	resourceapi "k8s.io/api/resource/v1"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/component-base/featuregate"
	"k8s.io/dynamic-resource-allocation/cel"
)

// selectors evaluates the selectors of classes with upstream's CEL.
type selectors struct{ compiled *cel.Cache }

// match reports whether the device of that name belongs to the class. If a selector fails, it does not.
func (s *selectors) match(ctx context.Context, class *resourceapi.DeviceClass, name string, device cel.Device) bool {
	for _, selector := range class.Spec.Selectors {
		if selector.CEL == nil {
			continue
		}
		matches, err := s.evaluate(ctx, selector.CEL.Expression, device)
		if err != nil {
			logOnce(ctx, "Devices for which a selector fails are not counted", class.Name, "device", name, "err", err)
		}
		if err != nil || !matches {
			return false
		}
	}
	return true
}

func (s *selectors) evaluate(ctx context.Context, expression string, device cel.Device) (bool, error) {
	if s.compiled == nil {
		s.compiled = cel.NewCache(100, celFeatures())
	}
	program := s.compiled.GetOrCompile(expression)
	if program.Error != nil {
		return false, program.Error
	}
	// The result outlives the scheduling cycle, so it must not depend on the cycle's end.
	matches, _, err := program.DeviceMatches(context.WithoutCancel(ctx), device)
	return matches, err
}

// celFeatures sets each field EnableX by the feature gate DRAX. The fields differ between minors.
func celFeatures() (features cel.Features) {
	known := utilfeature.DefaultMutableFeatureGate.GetAll()
	fields := reflect.ValueOf(&features).Elem()
	for i := range fields.NumField() {
		gate := featuregate.Feature("DRA" + strings.TrimPrefix(fields.Type().Field(i).Name, "Enable"))
		if _, exists := known[gate]; exists {
			fields.Field(i).SetBool(utilfeature.DefaultFeatureGate.Enabled(gate))
		}
	}
	return features
}
