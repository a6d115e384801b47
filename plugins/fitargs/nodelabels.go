// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// mostNodeLabels is a limit because each label takes time for every pod.
const mostNodeLabels = 16

func nodeLabelProblems(keys []string, path *field.Path) (problems field.ErrorList) {
	if len(keys) > mostNodeLabels {
		return field.ErrorList{field.TooMany(path, len(keys), mostNodeLabels)}
	}
	for i, key := range keys {
		if len(validation.IsQualifiedName(key)) > 0 {
			problems = append(problems, field.Invalid(path.Index(i), key, "must be the key of a label, such as nvidia.com/gpu.product"))
		} else if slices.Contains(keys[:i], key) {
			problems = append(problems, field.Duplicate(path.Index(i), key))
		}
	}
	return problems
}
