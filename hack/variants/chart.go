// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

const (
	chart = "charts/candor/"
	// valuesHeading starts the last section of the chart's README, which writeValuesDocs generates.
	valuesHeading = "## Values\n"
)

// writeVersion copies the version from the Makefile to config/, the chart and the documentation.
func writeVersion() error {
	makefile, err := os.ReadFile("Makefile")
	if err != nil {
		return err
	}
	version := regexp.MustCompile(`(?m)^VERSION \?= (\S+)$`).FindSubmatch(makefile)
	if version == nil {
		return errors.New("the Makefile does not set VERSION")
	}
	old := regexp.MustCompile(`(?m)(ghcr\.io/candor-dev/candor(?:-scorecard)?:v|newTag: v|>=0\.0\.0 <|^version: |^appVersion: v|\?ref=v)\d\S*\d`)
	for _, file := range []string{
		"config/manager/kustomization.yaml", "config/scorecard/patches/candor.config.yaml",
		"config/manifests/bases/candor.clusterserviceversion.yaml", chart + "Chart.yaml",
		"docs/operations/hardening.md",
	} {
		content, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		if err := writeFile(file, old.ReplaceAll(content, append([]byte("${1}"), version[1]...))); err != nil {
			return err
		}
	}
	return nil
}

// writeChart writes the generated parts of the Helm chart. variables maps each API group to the environment variables that enable its
// controllers.
func writeChart(variables map[string][]string) error {
	if err := os.RemoveAll(chart + "files"); err != nil {
		return err
	}
	for from, to := range map[string]string{
		"config/crd/bases/*.yaml":             "crds/",
		"config/rbac/*role*.yaml":             "rbac/",
		"config/network-policy/allow-*.yaml":  "network-policy/",
		"config/network-policy/egress/*.yaml": "network-policy/",
		"config/webhook/manifests.yaml":       "webhooks.yaml",
		"config/prometheus/rules.yaml":        "alerts.yaml",
		"config/grafana/candor.json":          "dashboard.json",
	} {
		if err := copyFiles(from, chart+"files/"+to); err != nil {
			return err
		}
	}
	controllers, err := yaml.Marshal(map[string][]string{
		"signals": variables[candorv1alpha1.GroupVersion.Group],
		"fleet":   variables[fleetmanagementv1alpha1.GroupVersion.Group],
	})
	if err != nil {
		return err
	}
	if err := writeFile(chart+"files/controllers.yaml", controllers); err != nil {
		return err
	}
	return writeValuesDocs()
}

// copyFiles copies the files that match pattern. The destination is treated as a directory if it ends with a slash, and as a file
// otherwise.
func copyFiles(pattern, to string) error {
	files, err := filepath.Glob(pattern)
	if err != nil {
		return fmt.Errorf("finding the files for %s: %w", pattern, err)
	}
	if len(files) == 0 {
		return fmt.Errorf("no file matches %s", pattern)
	}
	for _, file := range files {
		if filepath.Base(file) == "kustomization.yaml" {
			continue
		}
		content, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		target := to
		if strings.HasSuffix(to, "/") {
			target += filepath.Base(file)
		}
		if err := writeFile(target, content); err != nil {
			return err
		}
	}
	return nil
}

// writeValuesDocs writes values.schema.json and the table of values in the chart's README.
func writeValuesDocs() error {
	content, err := os.ReadFile(chart + "values.yaml")
	if err != nil {
		return err
	}
	var document yamlv3.Node
	if err := yamlv3.Unmarshal(content, &document); err != nil {
		return err
	}
	table := bytes.NewBufferString(valuesHeading + "\n| Value | Default | Meaning |\n|---|---|---|\n")
	schema, err := describeMapping(document.Content[0], "", table)
	if err != nil {
		return err
	}
	schema["$schema"] = "http://json-schema.org/draft-07/schema#"
	schema["properties"].(map[string]any)["global"] = map[string]any{"type": "object"} // Helm sets this value if the chart is a dependency
	text, err := json.MarshalIndent(schema, "", "  ")
	if err != nil {
		return err
	}
	if err := writeFile(chart+"values.schema.json", append(text, '\n')); err != nil {
		return err
	}
	readme, err := os.ReadFile(chart + "README.md")
	if err != nil {
		return err
	}
	introduction, _, found := strings.Cut(string(readme), valuesHeading)
	if !found {
		return fmt.Errorf("%sREADME.md does not contain the heading %q", chart, strings.TrimSpace(valuesHeading))
	}
	return writeFile(chart+"README.md", append([]byte(introduction), table.Bytes()...))
}

// describeMapping returns the JSON schema for values. It also writes a row to table for each value that has a comment.
func describeMapping(values *yamlv3.Node, prefix string, table *bytes.Buffer) (map[string]any, error) {
	properties := map[string]any{}
	for pair := range slices.Chunk(values.Content, 2) {
		key, value := pair[0], pair[1]
		name := prefix + key.Value
		comment := strings.Join(strings.Fields(strings.ReplaceAll("\n"+key.HeadComment, "\n# ", " ")), " ")
		if comment == "" {
			if value.Kind != yamlv3.MappingNode {
				return nil, fmt.Errorf("%svalues.yaml: %s has no comment", chart, name)
			}
			nested, err := describeMapping(value, name+".", table)
			if err != nil {
				return nil, err
			}
			properties[key.Value] = nested
			continue
		}
		var content any
		if err := value.Decode(&content); err != nil {
			return nil, err
		}
		text, err := json.Marshal(content)
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(table, "| `%s` | `%s` | %s |\n", name, text, comment)
		properties[key.Value] = map[string]any{"type": schemaType(value), "description": comment}
	}
	return map[string]any{"type": "object", "additionalProperties": false, "properties": properties}, nil
}

func schemaType(value *yamlv3.Node) string {
	switch {
	case value.Kind == yamlv3.MappingNode:
		return "object"
	case value.Kind == yamlv3.SequenceNode:
		return "array"
	case value.Tag == "!!bool":
		return "boolean"
	case value.Tag == "!!int":
		return "number"
	default:
		return "string"
	}
}
