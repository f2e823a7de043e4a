// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command olm fails if OLM v1 would refuse to upgrade the CRDs in one directory to those in another. "make verify" runs it against the
// last release. It is a separate module, so that crdify stays out of the manager's dependencies.
//
//	go run -C hack/compat/olm . RELEASED-DIRECTORY CURRENT-DIRECTORY
//
// The check runs crdify with the settings of OLM v1. It accepts new optional fields and enum values. It refuses a new limit, pattern or CEL
// rule on an existing field, and a change to the schema of a map's values.
package main

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/crdify/pkg/config"
	"sigs.k8s.io/crdify/pkg/runner"
	"sigs.k8s.io/yaml"
)

// settings are those of the crdupgradesafety preflight check in operator-framework/operator-controller. Keep them, and the version of crdify
// in go.mod, equal to that project's.
const settings = `
conversion: Ignore
unhandledEnforcement: Error
validations:
- {name: description, enforcement: None}
- {name: enum, enforcement: Error, configuration: {additionPolicy: Allow}}
`

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: olm RELEASED-DIRECTORY CURRENT-DIRECTORY")
		os.Exit(2)
	}
	if err := check(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func check(releasedDir, currentDir string) error {
	released, releasedErr := readCRDs(releasedDir)
	current, currentErr := readCRDs(currentDir)
	var c config.Config
	if err := errors.Join(releasedErr, currentErr, yaml.UnmarshalStrict([]byte(settings), &c)); err != nil {
		return err
	}
	crdify, err := runner.New(&c, runner.DefaultRegistry())
	if err != nil {
		return err
	}
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(released)) {
		if current[name] == nil {
			errs = append(errs, fmt.Errorf("the CRD %s was removed: restore it", name))
		} else if results := crdify.Run(released[name], current[name]); results.HasFailures() {
			errs = append(errs, fmt.Errorf("OLM v1 would refuse to upgrade %s; undo these changes, or add optional fields instead:\n%s",
				name, results.RenderPlainText()))
		}
	}
	return errors.Join(errs...)
}

// readCRDs returns the CRDs in a directory by name, with the stored versions that an API server would add.
func readCRDs(dir string) (map[string]*apiextensionsv1.CustomResourceDefinition, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
	if err != nil || len(files) == 0 {
		return nil, fmt.Errorf("%s contains no CRDs", dir)
	}
	crds := map[string]*apiextensionsv1.CustomResourceDefinition{}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := yaml.UnmarshalStrict(content, crd); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		for _, version := range crd.Spec.Versions {
			if version.Storage {
				crd.Status.StoredVersions = []string{version.Name}
			}
		}
		crds[crd.Name] = crd
	}
	return crds, nil
}
