// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// DependsOnPatch reports whether patch releases of the linked minor disagree about the namespaceSelector of a pod
// affinity term. One that only excludes labels selects all namespaces in 1.35.4 and 1.36.3; 1.35.11 and 1.36.7 have the
// fix of 1.37.
func DependsOnPatch(namespaces *metav1.LabelSelector) bool {
	return Minor < "1.37" && namespaces != nil && len(namespaces.MatchLabels) == 0 && len(namespaces.MatchExpressions) > 0 &&
		!slices.ContainsFunc(namespaces.MatchExpressions, func(r metav1.LabelSelectorRequirement) bool {
			return r.Operator == metav1.LabelSelectorOpIn || r.Operator == metav1.LabelSelectorOpExists
		})
}
