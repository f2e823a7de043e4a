// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command licenses collects the licenses for all code compiled into binaries: this module, Go itself and all dependencies. For a package in
// another module, the command copies the licenses in the package's directory and in all parent directories, up to the module root. Run the
// command in the directory that contains go.mod.
//
//	go run ./hack/licenses DIR PACKAGE...
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// licenseFile matches the names of license and copyright notice files.
var licenseFile = regexp.MustCompile(`(?i)^(un)?(licen[cs]e|copying|notice|patents|copyright)([-._].*)?$`)

// dependency describes a package in the output of "go list".
type dependency struct {
	Dir      string
	Standard bool
	Module   *struct {
		Path, Dir string
		Main      bool
	}
}

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "usage: licenses DIR PACKAGE...")
		os.Exit(2)
	}
	if err := saveLicenses(os.Args[1], os.Args[2:]...); err != nil {
		fmt.Fprintln(os.Stderr, "licenses:", err)
		os.Exit(1)
	}
}

func saveLicenses(outDir string, packages ...string) error {
	dependencies, err := listDependencies(packages)
	if err != nil {
		return err
	}
	goroot, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return fmt.Errorf("finding GOROOT: %w", err)
	}
	if err := copyRequiredLicenses("Go", strings.TrimSpace(string(goroot)), filepath.Join(outDir, "go")); err != nil {
		return err
	}
	for _, d := range dependencies {
		switch {
		case d.Standard:
		case d.Module.Main:
			err = copyRequiredLicenses(d.Module.Path, d.Module.Dir, outDir)
		default:
			err = saveModuleLicenses(d, filepath.Join(outDir, filepath.FromSlash(d.Module.Path)))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// listDependencies returns the packages and their transitive dependencies.
func listDependencies(packages []string) ([]dependency, error) {
	command := exec.Command("go", append([]string{"list", "-deps", "-json=Dir,Standard,Module"}, packages...)...)
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("listing the dependencies of %s: %w", strings.Join(packages, " "), err)
	}
	var all []dependency
	for decoder := json.NewDecoder(strings.NewReader(string(out))); ; {
		var d dependency
		if err := decoder.Decode(&d); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return nil, fmt.Errorf("reading the output of go list: %w", err)
		}
		all = append(all, d)
	}
}

// saveModuleLicenses copies the licenses that apply to d into outDir. It searches every directory from d.Dir up to the module root.
func saveModuleLicenses(d dependency, outDir string) error {
	for dir := d.Dir; dir != d.Module.Dir; dir = filepath.Dir(dir) {
		relative, err := filepath.Rel(d.Module.Dir, dir)
		if err != nil {
			return err
		}
		if _, err := copyLicenses(dir, filepath.Join(outDir, relative)); err != nil {
			return err
		}
	}
	return copyRequiredLicenses(d.Module.Path, d.Module.Dir, outDir)
}

// copyRequiredLicenses is like copyLicenses, but returns an error if it finds no licenses.
func copyRequiredLicenses(name, from, to string) error {
	n, err := copyLicenses(from, to)
	if err == nil && n == 0 {
		err = fmt.Errorf("%s has no license in %s, so Candor cannot redistribute it", name, from)
	}
	return err
}

// copyLicenses copies the license files from one directory to another and returns the number of files copied.
func copyLicenses(from, to string) (int, error) {
	entries, err := os.ReadDir(from)
	if err != nil {
		return 0, err
	}
	n := 0
	for _, e := range entries {
		if !e.Type().IsRegular() || !licenseFile.MatchString(e.Name()) || strings.HasSuffix(e.Name(), ".go") {
			continue
		}
		content, err := os.ReadFile(filepath.Join(from, e.Name()))
		if err != nil {
			return n, err
		}
		if err := os.MkdirAll(to, 0o755); err != nil {
			return n, err
		}
		if err := os.WriteFile(filepath.Join(to, e.Name()), content, 0o644); err != nil {
			return n, err
		}
		n++
	}
	return n, nil
}
