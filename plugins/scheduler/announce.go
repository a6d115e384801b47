// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"github.com/spf13/cobra"
	logsapi "k8s.io/component-base/logs/api/v1"
	"k8s.io/component-base/logs/json"
	"k8s.io/klog/v2"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/dropin"
	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/release"
)

// startLogger writes in the format of --logging-format, which kube-scheduler applies only later.
func startLogger(c *cobra.Command) klog.Logger {
	if c.Flag("logging-format").Value.String() != logsapi.JSONLogFormat {
		return klog.Background()
	}
	logger, _ := json.NewJSONLogger(0, json.AddNopSync(c.ErrOrStderr()), nil, nil)
	return logger
}

// announce writes the first line of the log: what is not as in kube-scheduler.
func announce(logger klog.Logger) {
	message := "TightFit scores in place of NodeResourcesFit"
	if dropin.ReplacesOtherPods() {
		message += "; TightFitPodTopologySpread and TightFitInterPodAffinity replace PodTopologySpread and InterPodAffinity," +
			" also in the plugin label of metrics (--tightfit-replace-spread-and-affinity=false keeps those two)"
	}
	logger.Info(message, "tightfit", capi.Version(), "kubernetes", release.Minor, "cycle", cycleargs.Chosen())
}
