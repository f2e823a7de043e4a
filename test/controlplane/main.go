// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command controlplane downloads or builds etcd and kube-apiserver, then prints the directory that contains them:
//
//	export KUBEBUILDER_ASSETS=$(go run -C test/controlplane .)
//
// The binaries are cached. On a cache miss, the command first tries to download the envtest release, then falls back to conda-forge, and
// finally builds from source. To force a download or a source build, set CANDOR_CONTROLPLANE to "download" or "build".
//
// The command imports only the standard library so that "go run" starts quickly. It writes the path to standard output and everything else
// to standard error.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"syscall"
)

const sourceVariable = "CANDOR_CONTROLPLANE"

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	dir, err := findControlPlane(ctx)
	if err != nil {
		fmt.Fprintf(os.Stderr, "controlplane: %v\n", err)
		os.Exit(1)
	}
	fmt.Println(dir)
}

func findControlPlane(ctx context.Context) (string, error) {
	root, err := cacheRoot(os.Getenv)
	if err != nil {
		return "", err
	}
	pins, err := readPins(goMod, goSum)
	if err != nil {
		return "", err
	}
	meter := newMeter(os.Stderr, isTerminal(os.Stderr), pins.title())
	s := sources{
		cache:      cache{root: root, files: pins.names(), onWait: meter.printWaiting},
		archive:    prebuiltArchive(runtime.GOOS + "-" + runtime.GOARCH),
		condaEntry: "etcd-" + pins.binaries[0].version + "-conda-" + condaVersion + "-" + runtime.GOOS + "-" + runtime.GOARCH,
		conda:      func(dir string) error { return installFromConda(ctx, pins, dir) },
		buildEntry: pins.cacheEntry(),
		build:      func(dir string) error { return build(ctx, pins, dir, meter) },
		log:        os.Stderr,
	}
	return s.find(ctx, os.Getenv(sourceVariable))
}

// sources provides a control plane from the cache, a download, conda-forge or a source build.
type sources struct {
	cache      cache
	archive    archive
	condaEntry string // name of the cache entry for conda-forge's binaries
	conda      func(dir string) error
	buildEntry string // name of the cache entry for a source build
	build      func(dir string) error
	log        io.Writer
}

// find returns the directory that contains the control plane binaries. The source argument is "download", "build" or an empty string. If
// source is empty, find tries the cache, then a download, then conda-forge, then a build.
func (s sources) find(ctx context.Context, source string) (string, error) {
	switch source {
	case "download":
		return s.download(ctx)
	case "build":
		return s.cache.ensure(ctx, s.buildEntry, s.build)
	case "":
	default:
		return "", fmt.Errorf("%s is %q, but must be download, build or empty", sourceVariable, source)
	}
	for _, entry := range []string{s.buildEntry, s.condaEntry} {
		if dir, found := s.cache.find(entry); found {
			return dir, nil
		}
	}
	dir, err := s.download(ctx)
	if errors.Is(err, errUnavailable) {
		fmt.Fprintf(s.log, "Trying conda-forge because the download failed: %v\n", err)
		dir, err = s.cache.ensure(ctx, s.condaEntry, s.conda)
	}
	if errors.Is(err, errUnavailable) {
		fmt.Fprintf(s.log, "Building the control plane from source because conda-forge is unavailable: %v\n", err)
		return s.cache.ensure(ctx, s.buildEntry, s.build)
	}
	return dir, err
}

func (s sources) download(ctx context.Context) (string, error) {
	return s.cache.ensure(ctx, s.archive.name, func(dir string) error {
		fmt.Fprintf(s.log, "Downloading %s\n", s.archive.url)
		return s.archive.download(ctx, dir, s.cache.files)
	})
}
