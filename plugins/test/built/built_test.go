// SPDX-License-Identifier: Apache-2.0

package built

import (
	"fmt"
	"strings"
	"testing"
)

type recorder struct {
	testing.TB
	skipped, failed string
}

func (r *recorder) Skipf(format string, values ...any)  { r.skipped = fmt.Sprintf(format, values...) }
func (r *recorder) Fatalf(format string, values ...any) { r.failed = fmt.Sprintf(format, values...) }

func TestMissingFileFailsOnlyInANamedFolder(t *testing.T) {
	for _, folder := range []string{"", t.TempDir()} {
		t.Setenv("TIGHTFIT_BUILD", folder)
		r := &recorder{TB: t}
		File(r, "absent", "its_target")
		if (r.failed == "") != (folder == "") || !strings.HasSuffix(r.skipped+r.failed, "--target its_target") {
			t.Errorf("TIGHTFIT_BUILD=%s: skipped with %q, failed with %q", folder, r.skipped, r.failed)
		}
	}
}
