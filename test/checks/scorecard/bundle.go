// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/operator-framework/api/pkg/manifests"
	operatorsv1alpha1 "github.com/operator-framework/api/pkg/operators/v1alpha1"
	"sigs.k8s.io/yaml"
)

// Bundle is an OLM bundle, loaded from a directory that contains manifests/ and metadata/.
type Bundle struct {
	*manifests.Bundle
	// Annotations holds the annotations from metadata/annotations.yaml.
	Annotations map[string]string
	// Properties and Dependencies come from metadata/properties.yaml and metadata/dependencies.yaml.
	Properties, Dependencies []property
}

// property is an entry in metadata/properties.yaml or metadata/dependencies.yaml. OLM uses these entries to resolve dependencies.
type property struct {
	Type  string          `json:"type"`
	Value json.RawMessage `json:"value"`
}

// Read loads the bundle from dir.
func Read(dir string) (*Bundle, error) {
	read, err := manifests.GetBundleFromDir(dir)
	if err != nil {
		return nil, fmt.Errorf("reading the bundle in %s: %w", dir, err)
	}
	var metadata struct {
		Annotations              map[string]string
		Properties, Dependencies []property
	}
	for _, name := range []string{"annotations", "properties", "dependencies"} {
		path := filepath.Join(dir, "metadata", name+".yaml")
		content, err := os.ReadFile(path)
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return nil, err
		}
		if err := yaml.Unmarshal(content, &metadata); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	return &Bundle{read, metadata.Annotations, metadata.Properties, metadata.Dependencies}, nil
}

func (b *Bundle) strategy() *operatorsv1alpha1.StrategyDetailsDeployment {
	return &b.CSV.Spec.InstallStrategy.StrategySpec
}
