// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/provider/fleet"
)

// titleOf describes an entry for chat, or returns "" for a vulnerability. It never quotes the entry's message, which can contain a secret.
func titleOf(f *candorv1alpha1.Finding, entry findings.Entry) string {
	switch class := provider.ClassOf(f.Spec.Source.Provider); {
	case isMissingScan(f): // the ID is the reason why the container has no scan
		return coverage.Cause(entry.ID).Describe()
	case class == findings.ClassConfigurationError: // the result is one of a few fixed sentences
		return fleet.Cause(entry.Message)
	case class == findings.ClassVulnerability:
		return ""
	default:
		return entry.Title
	}
}

// chatSummaryOf returns f's summary for chat. That of a configuration error can quote a secret, so a fixed sentence replaces it.
func chatSummaryOf(f *candorv1alpha1.Finding) string {
	if provider.ClassOf(f.Spec.Source.Provider) == findings.ClassConfigurationError {
		return fleet.Cause(f.Spec.Summary)
	}
	return findings.Clean(findings.WithoutEvidenceHash(f.Spec.Summary), maxSummary)
}

// withCauses returns an event about configuration errors as people read it. The ID of such an error is a hash, so the entries are dropped,
// and their titles become the summary. Other events are unchanged. Only chat calls it, so programs receive the Finding's own summary.
func (e pendingEvent) withCauses() pendingEvent {
	if provider.ClassOf(e.Provider) != findings.ClassConfigurationError {
		return e
	}
	causes := sets.New[string]()
	for _, c := range e.Entries {
		if c.Title != "" {
			causes.Insert(c.Title)
		}
	}
	if e.IsAboutEntries() && len(causes) > 0 {
		// A message does not mention an event about entries that has none, so the further error is presented as a new problem.
		e.Type = candorv1alpha1.EventCreated
	}
	e.Summary = cmp.Or(strings.Join(sets.List(causes), " "), chatSummaryOf(e.source))
	e.Entries, e.OmittedEntries = nil, 0
	return e
}
