// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package unscanned

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
)

func TestTheStoredSummaryNamesTheCause(t *testing.T) {
	g := NewWithT(t)
	for cause, stored := range map[coverage.Cause]string{
		coverage.NeverScanned:   "NeverScanned: no current vulnerability report describes the image of container app",
		coverage.Injected:       "InjectedContainer: no current vulnerability report describes the image of container app",
		coverage.ReportInvalid:  "ReportInvalid: no current vulnerability report describes the image of container app",
		coverage.OtherImage:     "OtherImageRunning: no current vulnerability report describes the image of container app",
		coverage.ReportOutdated: "ReportOutdated: no current vulnerability report describes the image of container app",
	} {
		g.Expect(CauseOf(&candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{Summary: stored}})).To(Equal(cause))
		reports, _ := Containers().Read(NewReport(findings.Identity{Container: "app"}, cause, candorv1alpha1.Artifact{}))
		g.Expect(reports).To(ConsistOf(HaveField("Summary", stored)), "the summary is part of the fingerprint")
	}
}
