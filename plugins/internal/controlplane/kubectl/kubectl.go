// SPDX-License-Identifier: Apache-2.0

// Package kubectl runs kubectl's own code in tests, in this process or as an executable.
package kubectl

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
)

// Build writes an executable named kubectl into dir and returns its path. It has the commands get, apply, patch, delete,
// rollout, version, cordon, uncordon and drain. The working directory must be inside this module.
func Build(ctx context.Context, dir string) (string, error) {
	path := filepath.Join(dir, "kubectl")
	build := exec.CommandContext(ctx, "go", "build", "-o", path, "tightfit.dev/plugins/internal/controlplane/kubectl/cmd")
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%s: %w\n%s", build, err, out)
	}
	return path, nil
}
