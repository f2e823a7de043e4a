// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"strings"
	"unicode/utf8"

	"github.com/grafana/alloy/syntax/parser"
	"github.com/grafana/alloy/syntax/printer"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	"sigs.k8s.io/yaml"
)

// sourceTypeGrafana is defined here because it is missing from the generated code.
const sourceTypeGrafana pipelinev1.PipelineSource_SourceType = 3

func checkPipeline(pipeline *pipelinev1.Pipeline) error {
	switch {
	case pipeline.GetName() == "":
		return invalidArgument("pipeline name is required")
	case pipeline.GetContents() == "":
		return invalidArgument("pipeline contents are required")
	}
	if _, err := parseMatchers(pipeline.GetMatchers()); err != nil {
		return err
	}
	return checkSource(pipeline.GetSource())
}

// formatContents formats a pipeline's contents the way Fleet Management does. It returns an error if the contents are invalid. For Alloy
// configurations, it preserves comments and block order. The formatting is not idempotent.
func formatContents(configType pipelinev1.ConfigType, contents string) (string, error) {
	if !utf8.ValidString(contents) {
		return "", invalidArgument("pipeline contents are not UTF-8")
	}
	switch configType {
	case pipelinev1.ConfigType_CONFIG_TYPE_UNSPECIFIED, pipelinev1.ConfigType_CONFIG_TYPE_ALLOY:
		file, err := parser.ParseFile("", []byte(contents))
		if err != nil {
			return "", invalidArgument("invalid Alloy configuration: %w", err)
		}
		var printed strings.Builder
		if err := printer.Fprint(&printed, file); err != nil {
			return "", invalidArgument("invalid Alloy configuration: %w", err)
		}
		return printed.String(), nil
	case pipelinev1.ConfigType_CONFIG_TYPE_OTEL:
		var config map[string]any
		if err := yaml.UnmarshalStrict([]byte(contents), &config); err != nil {
			return "", invalidArgument("invalid OpenTelemetry Collector configuration: %w", err)
		}
		printed, err := yaml.Marshal(config)
		return string(printed), err
	default:
		return "", invalidArgument("config type %d is unknown", configType)
	}
}

// checkSource validates a pipeline's source. A source with a type must also have a namespace.
func checkSource(source *pipelinev1.PipelineSource) error {
	switch kind := source.GetType(); {
	case kind < 0 || kind > sourceTypeGrafana:
		return invalidArgument("source type %d is unknown", kind)
	case kind == pipelinev1.PipelineSource_SOURCE_TYPE_UNSPECIFIED && source.GetNamespace() != "":
		return invalidArgument("a source with a namespace needs a type")
	case kind != pipelinev1.PipelineSource_SOURCE_TYPE_UNSPECIFIED && source.GetNamespace() == "":
		return invalidArgument("a source with a type needs a namespace")
	}
	return nil
}
