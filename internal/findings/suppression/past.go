// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// PastEntry is an ID that a history shows as suppressed. The history records neither its packages nor the version of the image.
type PastEntry struct {
	ID          string
	IsExploited bool
	// SuppressionTime is the time when the suppression began.
	SuppressionTime time.Time
}

// MatchPastStatements returns, for each VEXSource that was active at a time, the newest statement that can have suppressed an entry in some
// version of f's image. The result only explains a suppression, and must not cause one.
func MatchPastStatements(rules Rules, f *candorv1alpha1.Finding, entry PastEntry, at time.Time) []Match {
	ids := []string{findings.NormalizeID(entry.ID)}
	for _, r := range f.Spec.Tracking.RenamedIDs { // newest first
		if slices.Contains(ids, findings.NormalizeID(r.ID)) {
			ids = append(ids, findings.NormalizeID(r.FormerID))
		}
	}
	isEntry := func(id string) bool { return slices.Contains(ids, findings.NormalizeID(id)) }

	var matches []Match
	for i := range rules {
		r := &rules[i]
		switch {
		case r.Source == nil, f.Spec.Evidence == nil, !r.IsActive(at), !r.Selects(f):
			continue
		case entry.IsExploited && !r.Source.Spec.AllowExploited:
			continue
		}

		var newest *candorv1alpha1.VEXStatement
		image := newSourceImage(r.Source, f.Spec.Evidence.Artifact)
		for s := range r.Source.Status.Statements {
			statement := &r.Source.Status.Statements[s]
			isNewest := newest == nil || newest.Time.Before(&statement.Time)
			if isNewest && slices.ContainsFunc(statement.VulnerabilityIDs, isEntry) && canHaveSuppressed(statement, image, entry) {
				newest = statement
			}
		}
		if newest != nil {
			matches = append(matches, Match{Rule: r, Statement: newest})
		}
	}
	return matches
}

// canHaveSuppressed reports whether a statement about an entry's ID suppresses it in some version of an image.
func canHaveSuppressed(statement *candorv1alpha1.VEXStatement, image sourceImage, entry PastEntry) bool {
	return slices.ContainsFunc(statement.Products, func(p candorv1alpha1.VEXProduct) bool {
		if !image.isNamedBy(p) {
			return false
		}
		if statement.Status != candorv1alpha1.VEXFixed {
			return statement.Status == candorv1alpha1.VEXNotAffected
		}

		// A later statement is about the release that has removed the entry.
		hasVersion := func(pkg candorv1alpha1.VEXPackage) bool { return pkg.Version != "" }
		isVersioned := p.Digest != "" || slices.ContainsFunc(p.Packages, hasVersion)
		return isVersioned && !statement.Time.After(entry.SuppressionTime)
	})
}
