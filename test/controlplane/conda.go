// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// condaVersion is the version of conda-forge's kubernetes-server package.
const condaVersion = "1.34.3"

// installFromConda installs conda-forge's kube-apiserver in dir. It builds etcd from source because conda-forge's etcd is too old to
// support streaming lists. If the package cannot be installed, the error wraps errUnavailable.
func installFromConda(ctx context.Context, p pins, dir string) error {
	prefix := filepath.Join(dir, "conda")
	defer os.RemoveAll(prefix)
	output, err := exec.CommandContext(ctx, "micromamba", "create", "--quiet", "--yes", "--prefix", prefix, "--no-deps",
		"--override-channels", "--channel", "conda-forge", "kubernetes-server="+condaVersion).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w from conda-forge: %w %s", errUnavailable, err, bytes.TrimSpace(output))
	}
	if err := os.Rename(filepath.Join(prefix, "bin", "kube-apiserver"), filepath.Join(dir, "kube-apiserver")); err != nil {
		return err
	}
	fmt.Fprintf(os.Stderr, "Installed kube-apiserver %s from conda-forge\n", condaVersion)
	p.binaries = slices.DeleteFunc(slices.Clone(p.binaries), func(b binary) bool { return b.name != "etcd" })
	return build(ctx, p, dir, newMeter(os.Stderr, isTerminal(os.Stderr), p.title()))
}
