// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

func TestOnlyAChangedIDHasEarlierStates(t *testing.T) {
	g := NewWithT(t)
	first := Update(nil, scanOf("A:HIGH", "B:HIGH", "C:HIGH"), start).History
	h := Update(first, scanOf("A:CRITICAL", "B:HIGH"), onDay(2)).History
	items := slices.Concat(OpenEntries(h), ClosedEntries(h))
	g.Expect(items).To(HaveExactElements(HaveField("EarlierStates", Not(BeEmpty())), HaveField("EarlierStates", ""), HaveField("EarlierStates", "")))
	before, _ := StateAt(items[0].EntryDates, onDay(1))
	after, _ := StateAt(items[0].EntryDates, onDay(2))
	g.Expect([]candorv1alpha1.Severity{before.Severity, after.Severity}).To(HaveExactElements(BeEquivalentTo("HIGH"), BeEquivalentTo("CRITICAL")))

	heir := Update(nil, scanOf("A:CRITICAL", "B:HIGH").with(func(s *Scan) { s.Inherited = items }), onDay(3)).History
	g.Expect(OpenEntries(heir)).To(HaveEach(HaveField("EarlierStates", "")))
	g.Expect(heir.Digest).To(Equal(h.Digest))
}

func TestEarlierStatesAreLimitedAndCauseNoWrite(t *testing.T) {
	g := NewWithT(t)
	var h *candorv1alpha1.History
	for day := range maxStates + 4 {
		g.Expect(TruncatedUntil(h).IsZero()).To(Equal(day <= maxStates+1), "day %d", day)
		h = Update(h, scanOf([]string{"A:HIGH", "A:CRITICAL"}[day%2]), onDay(day)).History
	}
	g.Expect(strings.Fields(h.Open[0].EarlierStates)).To(HaveLen(1 + maxStates))
	g.Expect(TruncatedUntil(h)).To(Equal(onDay(3)))
	for _, day := range []int{0, 3} {
		oldest, _ := StateAt(h.Open[0].EntryDates, onDay(day))
		g.Expect(oldest.Severity).To(Equal(candorv1alpha1.SeverityCritical))
	}
	g.Expect(Update(h, scanOf("A:CRITICAL"), onDay(200)).History).To(BeIdenticalTo(h))
	g.Expect(Update(h, scanOf("A:CRITICAL", "B:HIGH"), onDay(200)).History.Open).To(HaveEach(HaveField("EarlierStates", "")))
	g.Expect(Update(h, scanOf("A:CRITICAL"), onDay(5)).History.Open[0].EarlierStates).To(BeEmpty(), "the clock was fast")
}

func TestEarlierStatesDisplaceNoID(t *testing.T) {
	filter := policy.Filter{MinRank: findings.High}
	h := Update(nil, scanWith(filter, manyEntries(900, findings.High, "%0250d")), start).History
	h = Update(h, scanWith(filter, manyEntries(900, findings.Critical, "%0250d")), onDay(1)).History
	_, hasState := StateAt(h.Open[0].EntryDates, start)
	NewWithT(t).Expect(hasState).To(BeFalse())
	NewWithT(t).Expect(TruncatedUntil(h)).To(Equal(onDay(1)))
}

func TestTheLongestStatesFitIntoTheirField(t *testing.T) {
	dates := candorv1alpha1.EntryDates{
		Severity: candorv1alpha1.SeverityCritical, Change: candorv1alpha1.ChangeEscalated, Outcome: candorv1alpha1.OutcomeWorkloadGone,
		NoFix: true, Exploited: true, ExploitedDate: "2026-03-01", Suppressed: true, Exception: candorv1alpha1.ExceptionFalsePositive,
	}
	dates.DueTime.Time = start
	for _, field := range times(&dates) {
		field.Time = start
	}

	longest := formatTruncation(start) + strings.Repeat(" 1772366400,"+formatState(dates), maxStates)
	NewWithT(t).Expect(len(longest)).To(BeNumerically("<=", 4608))
}
