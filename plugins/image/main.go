// SPDX-License-Identifier: Apache-2.0

// Command image puts a static tightfit-scheduler into a container image and pushes that image. plugins/image.sh calls
// it. It is a module of its own, so that schedulers which import our plugins do not depend on a registry's client.
//
// usage: image check REFERENCE
//
//	image push REFERENCE EXECUTABLE [FILE=PLACE...]
//	image save ARCHIVE REFERENCE EXECUTABLE [FILE=PLACE...]
//	image join REFERENCE ARCHIVE...
//
// check asks the registry whether the user may push. push adds each FILE to the image as PLACE. save writes the image
// as `docker save` does. join pushes such archives of different architectures under one tag.
package main

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) >= 4 && args[0] == "save" {
		return save(args[1], args[2], args[3], args[4:])
	}
	isCheck := len(args) == 2 && args[0] == "check"
	if !isCheck && (len(args) < 3 || args[0] != "push" && args[0] != "join") {
		return errors.New("expected check, push, save or join with their arguments")
	}
	// A strict reference names its registry, so a forgotten one never means Docker Hub.
	tag, err := name.NewTag(args[1], name.StrictValidation)
	if err != nil {
		return fmt.Errorf("%q is not of the form REGISTRY/NAME:TAG: %w", args[1], err)
	}
	if isCheck {
		if err := remote.CheckPushPermission(tag, authn.DefaultKeychain, remote.DefaultTransport); err != nil {
			return fmt.Errorf("cannot push to %s: %w", tag.Context(), err)
		}
		return nil
	}
	if args[0] == "join" {
		return join(tag, args[2:])
	}
	return push(tag, args[2], args[3:])
}

func build(executable string, pairs []string) (v1.Image, error) {
	files := map[string]string{}
	for _, each := range pairs {
		at := strings.LastIndex(each, "=")
		if at < 0 {
			return nil, fmt.Errorf("%q is not of the form FILE=PLACE", each)
		}
		files[each[at+1:]] = each[:at]
	}
	return schedulerImage(executable, files)
}

func push(tag name.Tag, executable string, files []string) error {
	image, err := build(executable, files)
	if err != nil {
		return err
	}
	if err := remote.Write(tag, image, remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
		return fmt.Errorf("cannot push %s: %w", tag, err)
	}
	digest, err := image.Digest()
	if err != nil {
		return err
	}
	fmt.Printf("Pushed %s@%s\n", tag, digest)
	return nil
}
