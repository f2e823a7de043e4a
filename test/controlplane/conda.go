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

// The versions of conda-forge's packages kubernetes-server and etcd.
const condaVersion, condaEtcdVersion = "1.34.3", "3.4.16"

// installFromConda installs conda-forge's kube-apiserver and etcd in dir. If a package cannot be installed, the error wraps errUnavailable.
func installFromConda(ctx context.Context, dir string) error {
	if err := installPackage(ctx, dir, "etcd", "etcd", condaEtcdVersion); err != nil {
		return err
	}
	return installPackage(ctx, dir, "kube-apiserver", "kubernetes-server", condaVersion)
}

// installWithBuiltEtcd is like installFromConda, but builds etcd from source.
func installWithBuiltEtcd(ctx context.Context, p pins, dir string) error {
	if err := installPackage(ctx, dir, "kube-apiserver", "kubernetes-server", condaVersion); err != nil {
		return err
	}
	p.binaries = slices.DeleteFunc(slices.Clone(p.binaries), func(b binary) bool { return b.name != "etcd" })
	return build(ctx, p, dir, newMeter(os.Stderr, isTerminal(os.Stderr), p.title()))
}

// installPackage puts one program from a package into dir.
func installPackage(ctx context.Context, dir, program, name, version string) error {
	prefix := filepath.Join(dir, "conda")
	defer os.RemoveAll(prefix)
	output, err := exec.CommandContext(ctx, "micromamba", "create", "--quiet", "--yes", "--prefix", prefix, "--no-deps",
		"--override-channels", "--channel", "conda-forge", name+"="+version).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w from conda-forge: %w %s", errUnavailable, err, bytes.TrimSpace(output))
	}
	if err := os.Rename(filepath.Join(prefix, "bin", program), filepath.Join(dir, program)); err != nil {
		return err
	}
	fmt.Fprintf(os.Stderr, "Installed %s %s from conda-forge\n", program, version)
	return nil
}
