// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
)

func markStale(f *candorv1alpha1.Finding, day int) {
	f.Spec.Observed = candorv1alpha1.OutcomeStale
	f.Status.LastChangeTime = march(day)
	f.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionVerified, Status: metav1.ConditionFalse, LastTransitionTime: march(day)}}
}

func TestAnExportWarnsIfAStaleFindingCanChangeIt(t *testing.T) {
	for name, test := range map[string]struct {
		provider string
		closedAs candorv1alpha1.Outcome
		day      int
		warns    bool
	}{
		"the scans stopped in the period":     {"trivy", "", 20, true},
		"the scans stopped before the period": {"trivy", "", 5, true},
		"the scans stopped after the period":  {"trivy", "", 35, false},
		"the scanner dropped the last ID":     {"trivy", candorv1alpha1.OutcomeStale, 5, true},
		"the Finding was resolved":            {"trivy", candorv1alpha1.OutcomeResolved, 20, false},
		"a check has no report":               {"trivy/config", "", 5, true},
		"a check has ended with its policy":   {"policyreport", candorv1alpha1.OutcomeStale, 20, false},
		"a signal was not repeated":           {"webhook", "", 20, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newRecordedFinding("shop", test.provider, group("A", 1, nil))
			f.Spec.History.Digest = "open"
			if test.closedAs != "" {
				closeAll(&f, test.day, test.closedAs)
			}
			markStale(&f, test.day)

			e := exportOf(t, load.Snapshot{Time: march(40).Time, Findings: []candorv1alpha1.Finding{f}}, 10, 31)
			if test.warns {
				g.Expect(e.Missing).To(ConsistOf(ContainSubstring("Finding shop/web")))
			} else {
				g.Expect(e.Missing).To(BeEmpty())
			}
		})
	}
}

func TestALaterGapDoesNotChangeAnEndedPeriod(t *testing.T) {
	f := newRecordedFinding("shop", "trivy")
	applyScan(&f, 5, "")
	closeAll(&f, 20, candorv1alpha1.OutcomeStale)
	applyScan(&f, 33, "")
	rows, period, _ := exportMarch(t, 34, f)

	markStale(&f, 35)
	laterRows, laterPeriod, _ := exportMarch(t, 36, f)
	NewWithT(t).Expect(laterRows).To(Equal(rows))
	NewWithT(t).Expect(laterPeriod).To(Equal(period))
}

func TestSuppressingAStaleFindingDoesNotChangeAnEndedPeriod(t *testing.T) {
	f := newRecordedFinding("shop", "trivy")
	applyScan(&f, 5, "")
	markStale(&f, 20)
	rows, _, _ := exportMarch(t, 32, f)

	applyScan(&f, 35, "suppressed")
	f.Status.LastChangeTime = march(35)
	laterRows, _, _ := exportMarch(t, 36, f)
	NewWithT(t).Expect(laterRows).To(Equal(rows))
}
