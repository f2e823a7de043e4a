// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command controlplane downloads or builds etcd and kube-apiserver, then prints the directory that contains them:
//
//	export KUBEBUILDER_ASSETS=$(go run -C test/controlplane .)
//
// The binaries are cached. On a cache miss, the command first tries to download the envtest release, then falls back to conda-forge, and
// finally builds from source. To force a method, set CANDOR_CONTROLPLANE to "download", "conda" or "build".
//
// With conda-forge's etcd, an API server that has a watch cache refuses streaming lists, and clients fall back to paginated lists. The
// tests are not affected, because they turn that cache off. The benchmarks and the end-to-end tests need the behavior of a real cluster, so
// they pass -streaming-lists, which builds etcd instead.
//
// The command imports only the standard library so that "go run" starts quickly. It writes the path to standard output and everything else
// to standard error.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"syscall"
)

const sourceVariable = "CANDOR_CONTROLPLANE"

func main() {
	needsStreaming := flag.Bool("streaming-lists", false, "do not use conda-forge's etcd, which is too old for streaming lists")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	dir, err := findControlPlane(ctx, *needsStreaming)
	if err != nil {
		fmt.Fprintf(os.Stderr, "controlplane: %v\n", err)
		os.Exit(1)
	}
	fmt.Println(dir)
}

func findControlPlane(ctx context.Context, needsStreaming bool) (string, error) {
	root, err := cacheRoot(os.Getenv)
	if err != nil {
		return "", err
	}
	pins, err := readPins(goMod, goSum)
	if err != nil {
		return "", err
	}
	meter := newMeter(os.Stderr, isTerminal(os.Stderr), pins.title())
	platform := runtime.GOOS + "-" + runtime.GOARCH
	condaEntry := func(etcd string) string { return "etcd-" + etcd + "-conda-" + condaVersion + "-" + platform }
	s := sources{
		cache:   cache{root: root, files: pins.names(), onWait: meter.printWaiting},
		archive: prebuiltArchive(platform),
		conda: []method{
			{condaEntry("v" + condaEtcdVersion), func(dir string) error { return installFromConda(ctx, dir) }},
			{condaEntry(pins.binaries[0].version), func(dir string) error { return installWithBuiltEtcd(ctx, pins, dir) }},
		},
		build: method{pins.cacheEntry(), func(dir string) error { return build(ctx, pins, dir, meter) }},
		log:   os.Stderr,
	}
	if needsStreaming {
		s.conda = s.conda[1:]
	}
	return s.find(ctx, os.Getenv(sourceVariable))
}

// method is a way to fill an entry of the cache.
type method struct {
	entry string
	fill  func(dir string) error
}

// sources provides a control plane from the cache, a download, conda-forge or a source build.
type sources struct {
	cache   cache
	archive archive
	// conda holds the methods that use conda-forge, fastest first.
	conda []method
	build method
	log   io.Writer
}

// find returns the directory that contains the control plane binaries. The source argument is "download", "conda", "build" or an empty
// string. If source is empty, find tries the cache, then a download, then conda-forge, then a build.
func (s sources) find(ctx context.Context, source string) (string, error) {
	switch source {
	case "download":
		return s.download(ctx)
	case "conda":
		return s.installFromConda(ctx)
	case "build":
		return s.cache.ensure(ctx, s.build.entry, s.build.fill)
	case "":
	default:
		return "", fmt.Errorf("%s is %q, but must be download, conda, build or empty", sourceVariable, source)
	}
	for _, m := range slices.Backward(append(slices.Clone(s.conda), s.build)) { // the slower methods give newer versions
		if dir, found := s.cache.find(m.entry); found {
			return dir, nil
		}
	}
	dir, err := s.download(ctx)
	if errors.Is(err, errUnavailable) {
		fmt.Fprintf(s.log, "Trying conda-forge because the download failed: %v\n", err)
		dir, err = s.installFromConda(ctx)
	}
	if errors.Is(err, errUnavailable) {
		fmt.Fprintf(s.log, "Building the control plane from source because conda-forge is unavailable: %v\n", err)
		return s.cache.ensure(ctx, s.build.entry, s.build.fill)
	}
	return dir, err
}

// installFromConda uses the first method that is available. A platform can have one of the two packages and lack the other.
func (s sources) installFromConda(ctx context.Context) (dir string, err error) {
	for _, m := range s.conda {
		if dir, err = s.cache.ensure(ctx, m.entry, m.fill); !errors.Is(err, errUnavailable) {
			break
		}
	}
	return dir, err
}

func (s sources) download(ctx context.Context) (string, error) {
	return s.cache.ensure(ctx, s.archive.name, func(dir string) error {
		fmt.Fprintf(s.log, "Downloading %s\n", s.archive.url)
		return s.archive.download(ctx, dir, s.cache.files)
	})
}
