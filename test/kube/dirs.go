// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

const (
	module     = "github.com/candor-dev/candor"
	assetsHint = "run make test, or set " + assetsVariable + " to the directory that `go run -C test/controlplane .` prints"
)

// checkAssetsDir checks that dir contains the etcd and kube-apiserver binaries. Without this check, a missing binary would go unnoticed
// until envtest timed out.
func checkAssetsDir(dir string) (string, error) {
	if dir == "" {
		return "", fmt.Errorf("%s is not set: %s", assetsVariable, assetsHint)
	}
	for _, name := range []string{"etcd", "kube-apiserver"} {
		if _, err := os.Stat(filepath.Join(dir, name)); err != nil {
			return "", fmt.Errorf("%s has no %s (%w): %s", assetsVariable, name, err, assetsHint)
		}
	}
	return dir, nil
}

// moduleRoot returns the module's root directory. It searches upwards from the working directory because source file paths are not
// available in builds that use -trimpath.
func moduleRoot() (string, error) {
	start, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for dir := start; ; dir = filepath.Dir(dir) {
		name, err := moduleName(filepath.Join(dir, "go.mod"))
		if err != nil {
			return "", err
		}
		if name == module {
			return dir, nil
		}
		if dir == filepath.Dir(dir) {
			return "", fmt.Errorf("no go.mod for %s in %s or above: run the command from inside the checkout", module, start)
		}
	}
}

// moduleName returns the module name declared in the go.mod file at path, or an empty string if the file does not exist.
func moduleName(path string) (string, error) {
	file, err := os.Open(path)
	if errors.Is(err, os.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	defer file.Close()
	for lines := bufio.NewScanner(file); lines.Scan(); {
		if name, found := strings.CutPrefix(lines.Text(), "module "); found {
			return strings.TrimSpace(name), nil
		}
	}
	return "", nil
}
