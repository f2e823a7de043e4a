// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// FormerDigests returns the images that had selected entries in f, and that its workload has left. Another workload can still run them.
func FormerDigests(f *candorv1alpha1.Finding) []string {
	if !verify.HasEnded(f.Spec.Observed) || f.Spec.Evidence == nil || f.Spec.Evidence.Artifact.Digest == "" {
		return f.Spec.EarlierDigests
	}
	return append([]string{f.Spec.Evidence.Artifact.Digest}, f.Spec.EarlierDigests...)
}

// AwaitsRescan reports whether a report about one of a Finding's FormerDigests may lack one of that Finding's IDs only because of its age.
// The scanner rescans each workload on its own schedule, so one workload can gain and lose an ID between two scans of another.
func AwaitsRescan(report findings.Report, item Item) bool {
	if report.Updated.IsZero() || !report.Updated.Before(item.FirstSeenTime.Time) {
		return false
	}
	return !slices.ContainsFunc(report.Entries, func(e findings.Entry) bool { return findings.SameID(e.ID, item.ID) })
}
