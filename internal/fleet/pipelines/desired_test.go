// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

func TestDesired(t *testing.T) {
	source := func(kind fleetmanagementv1alpha1.SourceType) *fleetmanagementv1alpha1.PipelineSource {
		return &fleetmanagementv1alpha1.PipelineSource{Type: kind, Namespace: "repo"}
	}
	for name, test := range map[string]struct {
		spec fleetmanagementv1alpha1.PipelineSpec
		want fleetclient.Pipeline
	}{
		"defaults to Alloy and enabled": {
			fleetmanagementv1alpha1.PipelineSpec{Contents: "a {}"}, fleetclient.Pipeline{Name: "x", Contents: "a {}", Enabled: true, ConfigType: "Alloy"},
		},
		"contains all fields of the spec": {
			fleetmanagementv1alpha1.PipelineSpec{
				Contents: "a: b", Enabled: new(false), ConfigType: "OpenTelemetryCollector", Matchers: []string{` env = "prod" `, "invalid"}, Source: source("Git"),
			},
			fleetclient.Pipeline{
				Name: "x", Contents: "a: b", ConfigType: "OpenTelemetryCollector", Matchers: []string{`env = "prod"`, "invalid"},
				Source: &fleetclient.Source{Type: "Git", Namespace: "repo"},
			},
		},
		"is enabled on request": {
			fleetmanagementv1alpha1.PipelineSpec{Enabled: new(true)}, fleetclient.Pipeline{Name: "x", Enabled: true, ConfigType: "Alloy"},
		},
		"omits a Kubernetes source": {
			fleetmanagementv1alpha1.PipelineSpec{Contents: "a {}", Source: source("Kubernetes")}, fleetclient.Pipeline{Name: "x", Contents: "a {}", Enabled: true, ConfigType: "Alloy"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(Desired(&fleetmanagementv1alpha1.Pipeline{Spec: test.spec}, "x")).To(Equal(test.want))
		})
	}
}

func TestDiffAndHashIgnoreFormatting(t *testing.T) {
	git := &fleetclient.Source{Type: "Git", Namespace: "repo"}
	for name, test := range map[string]struct {
		change func(want, live *fleetclient.Pipeline)
		fields []string
	}{
		"identical":                 {func(_, _ *fleetclient.Pipeline) {}, nil},
		"another name":              {func(_, l *fleetclient.Pipeline) { l.Name = "other" }, []string{"name"}},
		"different contents":        {func(_, l *fleetclient.Pipeline) { l.Contents = "loki.echo \"a\" { }" }, []string{"contents"}},
		"another comment":           {func(_, l *fleetclient.Pipeline) { l.Contents = "// why\nexample { }" }, []string{"contents"}},
		"Windows line endings":      {func(_, l *fleetclient.Pipeline) { l.Contents = "example {\r\n}\r\n" }, nil},
		"no trailing newline":       {func(_, l *fleetclient.Pipeline) { l.Contents = "example { \n}" }, nil},
		"invalid contents, trimmed": {func(w, l *fleetclient.Pipeline) { w.Contents, l.Contents = "invalid {{{", "invalid {{{\n" }, nil},
		"different indentation": {func(w, l *fleetclient.Pipeline) {
			w.Contents, l.Contents = "example {\n  level = \"info\"\n}\n", "example {\n\tlevel = \"info\"\n}"
		}, nil},
		"YAML in a different order": {func(w, l *fleetclient.Pipeline) {
			w.ConfigType, w.Contents = fleetmanagementv1alpha1.ConfigTypeOTel, "receivers: {otlp: {}}\nexporters: {debug: {}}\n"
			l.ConfigType, l.Contents = fleetmanagementv1alpha1.ConfigTypeOTel, "exporters:\n  debug: {}\nreceivers:\n  otlp: {}\n"
		}, nil},
		"an unquoted matcher": {func(_, l *fleetclient.Pipeline) { l.Matchers = []string{"env=prod"} }, nil},
		"matchers in a different order, with a duplicate": {func(w, l *fleetclient.Pipeline) {
			w.Matchers, l.Matchers = []string{"a=1", "b=2"}, []string{"b=2", "a=1", "b=2"}
		}, nil},
		"another matcher":     {func(_, l *fleetclient.Pipeline) { l.Matchers = nil }, []string{"matchers"}},
		"disabled":            {func(_, l *fleetclient.Pipeline) { l.Enabled = false }, []string{"enabled"}},
		"another config type": {func(_, l *fleetclient.Pipeline) { l.ConfigType = "OpenTelemetryCollector" }, []string{"configType"}},
		"different metadata":  {func(_, l *fleetclient.Pipeline) { l.Metadata = map[string]any{"a": "b"} }, nil},
		"a missing source":    {func(w, _ *fleetclient.Pipeline) { w.Source = git }, []string{"source"}},
		"the same source": {func(w, l *fleetclient.Pipeline) {
			w.Source, l.Source = git, &fleetclient.Source{Type: "Git", Namespace: "repo"}
		}, nil},
		"several fields": {func(_, l *fleetclient.Pipeline) { l.Enabled, l.Contents = false, "a { }" }, []string{"contents", "enabled"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			want, live := livePipeline("", "metrics"), livePipeline("", "metrics")
			test.change(&want, &live)
			g.Expect(Diff(want, live)).To(Equal(test.fields))
			if test.fields == nil {
				g.Expect(Hash(live)).To(Equal(Hash(want)))
			} else {
				g.Expect(Hash(live)).NotTo(Equal(Hash(want)))
			}
		})
	}
}
