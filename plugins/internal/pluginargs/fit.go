// SPDX-License-Identifier: Apache-2.0

package pluginargs

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/validation"
)

// ValidateFit is upstream's validation. It also refuses the missing values that Kubernetes 1.35 accepts and then
// fails or crashes on.
func ValidateFit(path *field.Path, args *config.NodeResourcesFitArgs) error {
	if err := validation.ValidateNodeResourcesFitArgs(path, args); err != nil {
		return err
	}
	switch scoring := args.ScoringStrategy; {
	case scoring == nil:
		return field.ErrorList{field.Required(path.Child("scoringStrategy"), "")}.ToAggregate()
	case scoring.Type == config.RequestedToCapacityRatio && scoring.RequestedToCapacityRatio == nil:
		return field.ErrorList{field.Required(path.Child("scoringStrategy", "requestedToCapacityRatio"), "this type needs a shape")}.ToAggregate()
	}
	return nil
}
