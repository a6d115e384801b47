// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"os"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// save reaches no registry, so the reference need not name one.
func save(archive, reference, executable string, files []string) error {
	tag, err := name.NewTag(reference)
	if err != nil {
		return err
	}
	image, err := build(executable, files)
	if err != nil {
		return err
	}
	partial := fmt.Sprint(archive, ".", os.Getpid())
	if err = tarball.WriteToFile(partial, tag, image); err == nil {
		err = os.Rename(partial, archive)
	}
	if err != nil {
		return errors.Join(err, os.RemoveAll(partial))
	}
	fmt.Printf("Wrote %s to %s\n", reference, archive)
	return nil
}

func join(tag name.Tag, archives []string) error {
	index := mutate.IndexMediaType(empty.Index, types.DockerManifestList)
	seen := map[string]string{}
	for _, archive := range archives {
		image, err := tarball.ImageFromPath(archive, nil)
		if err != nil {
			return fmt.Errorf("%s: %w", archive, err)
		}
		config, err := image.ConfigFile()
		if err != nil {
			return fmt.Errorf("%s: %w", archive, err)
		}
		if other := seen[config.Architecture]; other != "" {
			return fmt.Errorf("%s and %s are both for %s", other, archive, config.Architecture)
		}
		seen[config.Architecture] = archive
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: image, Descriptor: v1.Descriptor{Platform: config.Platform()}})
	}
	if err := remote.WriteIndex(tag, index, remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
		return fmt.Errorf("cannot push %s: %w", tag, err)
	}
	fmt.Println("Pushed", tag)
	return nil
}
