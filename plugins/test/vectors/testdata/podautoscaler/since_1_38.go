// SPDX-License-Identifier: Apache-2.0

//go:build kubernetes_1_38

package podautoscaler

import "k8s.io/client-go/util/consistency"

var alwaysConsistent = consistency.NewNoopConsistencyStore
