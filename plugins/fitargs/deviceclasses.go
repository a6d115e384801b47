// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"math"
	"slices"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	v1helper "k8s.io/kubernetes/pkg/apis/core/v1/helper"

	"tightfit.dev/plugins/internal/capi"
)

// DeviceClass makes the devices of a DeviceClass count as an extended resource when scoring. Several classes may
// count as the same resource.
type DeviceClass struct {
	Name     string          `json:"name"`
	Resource v1.ResourceName `json:"resource"`
}

// InThousandths makes a policy that gives the same scores when the resources with these indexes are counted in
// thousandths, as shares of devices are. The caller closes it. The strategy must be of TightFitArgs.
func (s *Strategy) InThousandths(indexes []int) (*Policy, error) {
	scored := slices.Clone(s.scored)
	for _, i := range indexes {
		scored[i].LargestNode = min(s.scored[i].LargestNode, math.MaxInt64/1000) * 1000
	}
	return capi.NewMixedPolicy(s.Policy.Semantics(), scored)
}

func deviceClassProblems(classes []DeviceClass, path *field.Path) (problems field.ErrorList) {
	seen := sets.New[string]()
	for i, class := range classes {
		at := path.Index(i)
		if len(validation.IsDNS1123Subdomain(class.Name)) > 0 {
			problems = append(problems, field.Invalid(at.Child("name"), class.Name, "must be the name of a DeviceClass, such as gpu.nvidia.com"))
		} else if seen.Has(class.Name) {
			problems = append(problems, field.Duplicate(at.Child("name"), class.Name))
		}
		seen.Insert(class.Name)
		if !v1helper.IsExtendedResourceName(class.Resource) {
			problems = append(problems, field.Invalid(at.Child("resource"), class.Resource, "must be the name of an extended resource, such as nvidia.com/gpu"))
		}
	}
	return problems
}
