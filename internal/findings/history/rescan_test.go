// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestTheLastImageIsAFormerOneOnceTheFindingHasEnded(t *testing.T) {
	last := &candorv1alpha1.Evidence{Artifact: candorv1alpha1.Artifact{Digest: "last"}}

	for name, test := range map[string]struct {
		observed candorv1alpha1.Outcome
		evidence *candorv1alpha1.Evidence
		want     []string
	}{
		"open":        {"StillPresent", last, []string{"first"}},
		"resolved":    {"Resolved", last, []string{"last", "first"}},
		"no digest":   {"Resolved", &candorv1alpha1.Evidence{}, []string{"first"}},
		"no evidence": {"Resolved", nil, []string{"first"}},
	} {
		spec := candorv1alpha1.FindingSpec{Observed: test.observed, Evidence: test.evidence, EarlierDigests: []string{"first"}}
		NewWithT(t).Expect(FormerDigests(&candorv1alpha1.Finding{Spec: spec})).To(Equal(test.want), name)
	}
}

func TestOnlyAReportFromBeforeAnIDAppearedAwaitsARescan(t *testing.T) {
	for name, test := range map[string]struct {
		report findings.Report
		want   bool
	}{
		"an older report":             {findings.Report{Updated: onDay(1)}, true},
		"an older report with the ID": {findings.Report{Updated: onDay(1), Entries: parseEntries("A:LOW")}, false},
		"a newer report":              {findings.Report{Updated: onDay(3)}, false},
		"a report without a time":     {findings.Report{}, false},
	} {
		NewWithT(t).Expect(AwaitsRescan(test.report, parseItem(t, "firstSeenTime: @2"))).To(Equal(test.want), name)
	}
}
