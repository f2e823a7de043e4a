// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command scaninput pushes made-up images and vulnerability databases for the end-to-end tests in which Trivy scans images. It prints the
// digest of the pushed artifact.
//
//	scaninput image REFERENCE PACKAGE=VERSION...   pushes an Alpine image that lists the packages and runs "scaninput sleep"
//	scaninput large REFERENCE TAR PACKAGE=VERSION...
//	                                               like image, with the archive TAR as another layer
//	scaninput database REFERENCE FILE              pushes a database; each line of FILE is ID PACKAGE FIXED-VERSION SEVERITY SCORE TITLE
//	scaninput sleep                                waits for SIGTERM
//
// If there is no fix, FIXED-VERSION is "-". The image contains this program, so build it for Linux with CGO_ENABLED=0.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/google/go-containerregistry/pkg/crane"
	v1 "github.com/google/go-containerregistry/pkg/v1"
)

// alpineRelease connects the images to the advisories.
const alpineRelease = "3.22"

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "scaninput:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	var artifact v1.Image
	var err error
	switch {
	case len(args) == 1 && args[0] == "sleep":
		ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
		defer stop()
		<-ctx.Done()
		return nil
	case len(args) >= 2 && args[0] == "image":
		artifact, err = buildImage(args[2:])
	case len(args) >= 3 && args[0] == "large":
		artifact, err = buildLargeImage(args[2], args[3:])
	case len(args) == 3 && args[0] == "database":
		artifact, err = buildDatabase(args[2])
	default:
		err = errors.New("expected image REFERENCE PACKAGE=VERSION..., large REFERENCE TAR PACKAGE=VERSION..., database REFERENCE FILE, or sleep")
	}
	if err != nil {
		return err
	}
	if err := crane.Push(artifact, args[1]); err != nil {
		return err
	}
	digest, err := artifact.Digest()
	if err != nil {
		return err
	}
	fmt.Println(digest)
	return nil
}
