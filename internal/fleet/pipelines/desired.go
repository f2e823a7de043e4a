// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/alloy"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/matcher"
	"github.com/candor-dev/candor/internal/fleet/otelcol"
)

// These field names are used to report differences in status.drift, events and metrics.
const (
	fieldName       = "name"
	fieldContents   = "contents"
	fieldMatchers   = "matchers"
	fieldEnabled    = "enabled"
	fieldConfigType = "configType"
	fieldSource     = "source"
	// fieldPipeline means that the whole pipeline was deleted.
	fieldPipeline = "pipeline"
)

// Desired builds a Fleet Management pipeline from p's spec. The result has no ID or metadata. The name argument must be p's
// RemoteName.
func Desired(p *fleetmanagementv1alpha1.Pipeline, name string) fleetclient.Pipeline {
	want := fleetclient.Pipeline{
		Name: name, Contents: p.Spec.Contents, Enabled: p.Spec.Enabled == nil || *p.Spec.Enabled, ConfigType: p.Spec.ConfigType,
	}
	if want.ConfigType == "" {
		want.ConfigType = fleetmanagementv1alpha1.ConfigTypeAlloy
	}
	for _, text := range p.Spec.Matchers {
		if m, err := matcher.Parse(text); err == nil {
			text = m.Text()
		}
		want.Matchers = append(want.Matchers, text)
	}
	if s := p.Spec.Source; s != nil && (s.Type == fleetmanagementv1alpha1.SourceGit || s.Type == fleetmanagementv1alpha1.SourceTerraform) {
		want.Source = &fleetclient.Source{Type: s.Type, Namespace: s.Namespace}
	}
	return want
}

// Hash returns the hexadecimal SHA-256 hash of a pipeline. Pipelines that differ only in formatting or metadata have the same hash.
func Hash(p fleetclient.Pipeline) string { return HashWithContents(p, normalizeContents(p)) }

// HashWithContents hashes p with the given normalized contents. The result is stored in status.syncedHash, so it must never change.
func HashWithContents(p fleetclient.Pipeline, contents string) string {
	// The error is ignored because marshaling strings and booleans cannot fail.
	text, _ := json.Marshal(struct {
		Name, Contents string
		Matchers       []string
		Enabled        bool
		ConfigType     fleetmanagementv1alpha1.ConfigType
		Source         *fleetclient.Source
	}{p.Name, contents, matcher.CanonicalSet(p.Matchers), p.Enabled, p.ConfigType, p.Source})
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])
}

// Diff returns the names of the fields that differ between the desired pipeline and the live pipeline. Metadata is ignored. The source is
// compared only if the desired pipeline sets one.
func Diff(want, live fleetclient.Pipeline) []string {
	var fields []string
	compare := func(field string, differs bool) {
		if differs {
			fields = append(fields, field)
		}
	}
	compare(fieldName, want.Name != live.Name)
	compare(fieldContents, want.Contents != live.Contents && normalizeContents(want) != normalizeContents(live))
	compare(fieldMatchers, !slices.Equal(matcher.CanonicalSet(want.Matchers), matcher.CanonicalSet(live.Matchers)))
	compare(fieldEnabled, want.Enabled != live.Enabled)
	compare(fieldConfigType, want.ConfigType != live.ConfigType)
	compare(fieldSource, want.Source != nil && (live.Source == nil || *want.Source != *live.Source))
	return fields
}

// RunsAlike reports whether two pipelines give the same configuration to the same collectors. Their names and sources can differ.
func RunsAlike(want, live fleetclient.Pipeline) bool {
	want.Name, want.Source = live.Name, nil
	return len(Diff(want, live)) == 0
}

// normalizeContents normalizes p.Contents so that reformatting by Fleet Management does not count as a change. If the contents cannot be
// parsed, normalizeContents only trims the surrounding whitespace.
func normalizeContents(p fleetclient.Pipeline) string {
	format := alloy.Format
	if p.ConfigType == fleetmanagementv1alpha1.ConfigTypeOTel {
		format = otelcol.Format
	}
	if text, valid := format(p.Contents); valid {
		return text
	}
	return strings.TrimSpace(p.Contents)
}
