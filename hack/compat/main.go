// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command compat fails if a CRD, a flag or a metric has changed incompatibly since a release. Run it from the repository root, after
// "make manifests docs":
//
//	go run ./hack/compat
//
// The file in hack/compat/released describes the latest release, so the check does not need the Git history. That release has passed the
// same check, and so stands for all earlier ones. Deliberate changes are listed in hack/compat/exceptions.yaml. To record a release, delete
// the previous file and its exceptions, and pass a name and a directory that contains the release's source:
//
//	go run ./hack/compat record v0.4.0 .
//
// Then add the commit to RELEASED_COMMITS in the Makefile, which hack/compat/olm compares with by the stricter rules of OLM v1, and raise
// VERSION. Keep the stored resources of every release, which the files named upgrade_test.go read.
package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

const (
	releasedDir    = "hack/compat/released"
	exceptionsFile = "hack/compat/exceptions.yaml"
)

// exception allows deliberate changes.
type exception struct {
	Reason string `json:"reason"`
	// Changes lists lines of the command's output. There are no wildcards, because they would also allow future changes.
	Changes []string `json:"changes"`
}

func main() {
	var err error
	switch args := os.Args[1:]; {
	case len(args) == 0:
		err = check(".")
	case len(args) == 3 && args[0] == "record":
		err = record(args[2], filepath.Join(releasedDir, args[1]+".yaml"))
	default:
		err = errors.New("usage: compat [record NAME DIRECTORY]")
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "compat:", err)
		os.Exit(1)
	}
}

// record writes the surface of the source in root to file.
func record(root, file string) error {
	current, err := readSurface(root)
	if err != nil {
		return err
	}
	content, err := current.marshal()
	if err != nil {
		return err
	}
	return os.WriteFile(file, content, 0o644)
}

// check compares the source in root with every release.
func check(root string) error {
	current, err := readSurface(root)
	if err != nil {
		return err
	}
	files, err := findFiles(filepath.Join(root, releasedDir, "*.yaml"))
	if err != nil {
		return err
	}
	var changes []string
	for _, file := range files {
		var released surface
		if err := readYAML(file, &released); err != nil {
			return err
		}
		for _, change := range compare(released, current) {
			changes = append(changes, strings.TrimSuffix(filepath.Base(file), ".yaml")+" "+change)
		}
	}
	var exceptions []exception
	if err := readYAML(filepath.Join(root, exceptionsFile), &exceptions); err != nil {
		return err
	}
	return applyExceptions(changes, exceptions)
}

// applyExceptions returns an error for changes that no exception allows, and for exceptions that allow nothing.
func applyExceptions(changes []string, exceptions []exception) error {
	var errs []error
	remaining := slices.Clone(changes)
	for _, e := range exceptions {
		if strings.TrimSpace(e.Reason) == "" {
			errs = append(errs, fmt.Errorf("%s: add a reason for %q", exceptionsFile, e.Changes))
		}
		for _, change := range e.Changes {
			if i := slices.Index(remaining, change); i >= 0 {
				remaining = slices.Delete(remaining, i, i+1)
			} else {
				errs = append(errs, fmt.Errorf("%s: remove %q, which matches no change or is listed twice", exceptionsFile, change))
			}
		}
	}
	if len(remaining) > 0 {
		errs = append(errs, fmt.Errorf("these changes can break users of a release; undo them, or add them to %s with a reason:\n%s",
			exceptionsFile, strings.Join(remaining, "\n")))
	}
	return errors.Join(errs...)
}

func findFiles(pattern string) ([]string, error) {
	files, err := filepath.Glob(pattern)
	if err == nil && len(files) == 0 {
		err = fmt.Errorf("no file matches %s: run this command from the repository root", pattern)
	}
	return files, err
}

func readYAML(file string, into any) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if err := yaml.Unmarshal(content, into); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return nil
}
