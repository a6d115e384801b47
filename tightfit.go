// SPDX-License-Identifier: Apache-2.0

// Package tightfit embeds the C++ sources that packages of plugins/internal compile, so that Go's build cache
// notices changes to them and `go mod vendor` copies them. To score nodes, import tightfit.dev/plugins/scoring.
// The scheduler plugin is tightfit.dev/plugins/tightfit.
package tightfit

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
)

//go:embed include/tightfit/tightfit.h include/tightfit/hpa.h src/hpa src/schedule src/threads
//go:embed src/lib/api src/lib/base src/lib/capi src/lib/choice src/lib/config src/lib/core src/lib/document
//go:embed src/lib/kernels src/lib/manifest src/lib/rules src/lib/table
var sources embed.FS

// SourceDigest is a sha256 of the library's sources and their names, in hexadecimal. It tells builds of one
// version apart. It is safe for concurrent use.
func SourceDigest() string {
	sum := sha256.New()
	// Neither embedded files nor a hash can fail.
	_ = fs.WalkDir(sources, ".", func(path string, entry fs.DirEntry, _ error) error {
		if !entry.IsDir() {
			text, _ := sources.ReadFile(path)
			_, _ = fmt.Fprintf(sum, "%x  %s\n", sha256.Sum256(text), path)
		}
		return nil
	})
	return fmt.Sprintf("%x", sum.Sum(nil))
}
