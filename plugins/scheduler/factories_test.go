// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"strings"
	"testing"

	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"

	"tightfit.dev/plugins/cycle"
	"tightfit.dev/plugins/deletioncost"
	"tightfit.dev/plugins/otherpods"
)

func TestFactoriesThatNeedAHandleSaySo(t *testing.T) {
	for i, factory := range []frameworkruntime.PluginFactory{cycle.New, deletioncost.New, otherpods.NewSpread, otherpods.NewAffinity} {
		if _, err := factory(t.Context(), nil, nil); err == nil || !strings.Contains(err.Error(), "handle") {
			t.Errorf("factory %d: got %v", i, err)
		}
	}
}
