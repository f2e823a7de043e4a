// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

func newRuleUntilFix(reason string, isUntilFix bool) *suppression.Rule {
	spec := &candorv1alpha1.SuppressionSpec{Reason: reason, UntilFixAvailable: isUntilFix}
	return &suppression.Rule{Kind: suppression.KindSuppression, Name: "accepted", Spec: spec}
}

func TestARecordWithoutUntilFixAvailableKeepsItsDigestAndContinues(t *testing.T) {
	g, h, start := NewWithT(t), &candorv1alpha1.History{}, time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	record := func(isUntilFix bool, at time.Time) string {
		applied := Applied{suppression.VersionOf(newRuleUntilFix("No fix", isUntilFix), nil): sets.New("CVE-1")}
		RecordExceptions(h, applied, at, func(string) time.Time { return time.Time{} }, 0)
		return h.ExceptionsDigest
	}

	stored := record(false, start)
	want := h.Exceptions[0]
	want.UntilFixAvailable = true

	g.Expect(record(true, start.Add(time.Hour))).To(Equal(stored))
	g.Expect(h.Exceptions).To(ConsistOf(want))
}

func TestARuleOfTheSameVersionCompletesARecord(t *testing.T) {
	for name, test := range map[string]struct {
		isRecorded, hasEnded bool
		rule                 *suppression.Rule
		want                 bool
	}{
		"an older record":              {false, false, newRuleUntilFix("No fix", true), true},
		"an older record that ended":   {false, true, newRuleUntilFix("No fix", true), true},
		"another version":              {false, true, newRuleUntilFix("Edited", true), false},
		"a deleted or unreadable rule": {true, false, nil, true},
		"the rule has lost the field":  {true, false, newRuleUntilFix("No fix", false), false},
		"the record ended before that": {true, true, newRuleUntilFix("No fix", false), true},
	} {
		e := &candorv1alpha1.AppliedException{Rule: newRuleUntilFix("", false).Reference(), Reason: "No fix", UntilFixAvailable: test.isRecorded}
		if test.hasEnded {
			e.EndTime = metav1.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
		}
		NewWithT(t).Expect(EndsWithFix(e, test.rule)).To(Equal(test.want), name)
	}
}
