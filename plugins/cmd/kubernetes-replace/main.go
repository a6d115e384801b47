// SPDX-License-Identifier: Apache-2.0

// Command kubernetes-replace prints the replace lines that the go.mod of a program with k8s.io/kubernetes
// needs for a version of Kubernetes:
//
//	go run tightfit.dev/plugins/cmd/kubernetes-replace v1.MINOR.PATCH >>go.mod
//
// That module takes its parts, such as k8s.io/api, from folders of its own repository. Other modules must
// name their release.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
)

func main() {
	if len(os.Args) != 2 || !regexp.MustCompile(`^v1\.\d+\.\d+(-[a-z]+\.\d+)?$`).MatchString(os.Args[1]) {
		fmt.Fprintln(os.Stderr, "usage: kubernetes-replace v1.MINOR.PATCH")
		os.Exit(2)
	}
	lines, err := replaceLines(os.Args[1])
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
	fmt.Print(lines)
}

const kubernetes = "k8s.io/kubernetes"

func replaceLines(version string) (string, error) {
	var module struct{ GoMod, Error string }
	// Runs outside of any module, so that the caller's go.mod and go.sum do not change.
	if err := run(&module, "mod", "download", "-json", kubernetes+"@"+version); module.Error != "" {
		return "", fmt.Errorf("%s %s: %s", kubernetes, version, module.Error)
	} else if err != nil {
		return "", err
	}
	var file struct {
		Replace []struct{ Old, New struct{ Path string } }
	}
	if err := run(&file, "mod", "edit", "-json", module.GoMod); err != nil {
		return "", err
	}
	text := &strings.Builder{}
	fmt.Fprintf(text, "\nreplace (\n\t%s => %[1]s %s\n", kubernetes, version)
	for _, r := range file.Replace {
		if strings.HasPrefix(r.New.Path, "./staging/") {
			fmt.Fprintf(text, "\t%s => %[1]s v0%s\n", r.Old.Path, strings.TrimPrefix(version, "v1"))
		}
	}
	text.WriteString(")\n")
	return text.String(), nil
}

// run decodes the JSON that a go command prints, which it does on some failures too.
func run(out any, args ...string) error {
	command := exec.Command("go", args...)
	command.Dir = os.TempDir()
	command.Stderr = os.Stderr
	text, err := command.Output()
	if len(text) > 0 {
		if bad := json.Unmarshal(text, out); bad != nil {
			return bad
		}
	}
	if err != nil {
		return fmt.Errorf("go %s: %w", strings.Join(args, " "), err)
	}
	return nil
}
