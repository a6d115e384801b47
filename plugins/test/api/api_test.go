// SPDX-License-Identifier: Apache-2.0

// Package api_test compares the exported Go names with those of each release in testdata, and runs its examples.
package api_test

import (
	"archive/zip"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
)

// collisions are the names that the next release declared in another way. It stands, and the comparison with it
// guards them.
var collisions = map[string][]string{
	"9bfbd0bf": {
		// Now promoted from the embedded Strategy.
		"fitargs.Loaded.Args", "fitargs.Loaded.Policy",
		// ShadowOptions is now an alias of a type with the same fields.
		"tightfit.ShadowOptions", "tightfit.Shadow", "tightfit.SetShadow",
	},
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// compiled imports today's packages and their dependencies from Go's build cache.
func compiled(t *testing.T, set *token.FileSet) types.Importer {
	t.Helper()
	list := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}", "../../...")
	list.Stderr = os.Stderr
	output, err := list.Output()
	check(t, err)
	exports := map[string]string{}
	for line := range strings.SplitSeq(string(output), "\n") {
		name, file, _ := strings.Cut(line, " ")
		exports[name] = file
	}
	return importer.ForCompiler(set, "gc", func(name string) (io.ReadCloser, error) { return os.Open(exports[name]) })
}

// sources parses the archive of a release, by import path.
func sources(t *testing.T, set *token.FileSet, name string) map[string][]*ast.File {
	t.Helper()
	archive, err := zip.OpenReader(name)
	check(t, err)
	defer archive.Close()
	packages := map[string][]*ast.File{}
	for _, entry := range archive.File {
		if path.Ext(entry.Name) != ".go" {
			continue
		}
		text, err := fs.ReadFile(archive, entry.Name)
		check(t, err)
		file, err := parser.ParseFile(set, entry.Name, text, parser.SkipObjectResolution)
		check(t, err)
		importPath := "tightfit.dev/" + path.Dir(entry.Name)
		packages[importPath] = append(packages[importPath], file)
	}
	return packages
}

func TestReleasedNamesRemain(t *testing.T) {
	archives, err := filepath.Glob("testdata/*.zip")
	check(t, err)
	if len(archives) == 0 {
		t.Fatal("testdata has no release")
	}
	set := token.NewFileSet()
	today := compiled(t, set)
	for _, archive := range archives {
		release := strings.TrimSuffix(filepath.Base(archive), ".zip")
		for importPath, files := range sources(t, set, archive) {
			t.Run(release+"/"+path.Base(importPath), func(t *testing.T) {
				// Private declarations may name internal ones that are gone. In an exported declaration
				// that gives an invalid type, which apidiff reports.
				config := types.Config{Importer: today, IgnoreFuncBodies: true, Error: func(error) {}}
				released, _ := config.Check(importPath, set, files, nil)
				if !slices.ContainsFunc(released.Scope().Names(), token.IsExported) {
					t.Fatal("found no exported name to compare")
				}
				current, err := today.Import(importPath)
				check(t, err)
				for _, change := range apidiff.Changes(released, current).Changes {
					name, _, _ := strings.Cut(change.Message, ": ")
					if !change.Compatible && !slices.Contains(collisions[release], current.Name()+"."+name) {
						t.Error(change.Message)
					}
				}
			})
		}
	}
}
