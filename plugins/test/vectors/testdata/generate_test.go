// SPDX-License-Identifier: Apache-2.0

// The program behind generate.sh. It is a test because Go offers virtual time only to tests, and it is in testdata
// because it compiles only with that script's overlay.
package generate

import (
	"flag"
	"testing"

	"github.com/go-logr/logr"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/component-base/version"
	"k8s.io/klog/v2"

	"tightfit.dev/plugins/test/vectors/autoscaler"
	"tightfit.dev/plugins/test/vectors/scheduler"
	"tightfit.dev/plugins/test/vectors/testdata/noderesources"
	"tightfit.dev/plugins/test/vectors/testdata/podautoscaler"
	"tightfit.dev/plugins/test/vectors/testdata/resource"
)

var (
	in    = flag.String("in", "", "folder with the inputs")
	out   = flag.String("out", "", "folder to write into")
	seed  = flag.Uint64("seed", 0, "seed of random inputs")
	count = flag.Int("count", 0, "random rows in each file; 0: read the inputs")
)

func TestGenerate(t *testing.T) {
	klog.SetLogger(logr.Discard())
	utilruntime.ErrorHandlers = nil // they sleep to limit their rate, which would move the virtual clock
	files := scheduler.Files(noderesources.Vectors{}, resource.WithStatus(resource.PodRequests), resource.WithStatus(resource.PodLimits))
	for _, file := range append(files, autoscaler.Files(podautoscaler.Vectors{})...) {
		// With 1.38.0-rc.0 the recorded quantities do not end.
		if file.Name == "quantity.jsonl" && version.DefaultKubeBinaryVersion >= "1.38" {
			continue
		}
		if *count == 0 {
			file.Write(t, file.Inputs(t, *in), *out)
		} else if file.Draw != nil {
			file.Write(t, file.RandomInputs(*seed, *count), *out)
		}
	}
}
