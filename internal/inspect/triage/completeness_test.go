// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

func TestRecordsStartWithTheOldestHistoryThatIsKept(t *testing.T) {
	var c Completeness
	for _, step := range []struct {
		added *candorv1alpha1.Finding
		want  time.Time
	}{
		{webFinding(), daysFromNoon(-1).Time},
		{webFinding(scanned(-9, high("A"))), daysFromNoon(-9).Time},
		{webFinding(scanned(-5, high("A"))), daysFromNoon(-9).Time},
		{webFinding(scanned(-900, high("A"))), noon.Add(-history.DefaultRetention)},
	} {
		c.AddFinding(step.added, "web", noon)
		NewWithT(t).Expect(c).To(Equal(Completeness{Start: step.want}))
	}
}

func TestDeletedFindingsConcernOnlyThePeriodsThatTheyReach(t *testing.T) {
	g := NewWithT(t)
	var c Completeness
	evict := func(namespace string, day int) {
		f := webFinding()
		f.Status.Retention = &candorv1alpha1.Retention{EvictedUntilTime: daysFromNoon(day), ExpiredUntilTime: daysFromNoon(day - 10)}
		c.AddNamespaceOf(f, namespace, noon)
	}
	evict("a", -2)
	evict("a", -8)
	evict("b", -5)
	evict("c", -6)
	g.Expect(c.ExpiredUntil).To(Equal(daysFromNoon(-12).Time))

	names, until := c.Evicted.Since(daysFromNoon(-5).Time)
	g.Expect(names).To(Equal([]string{"a", "b"}))
	g.Expect(until).To(Equal(daysFromNoon(-2).Time))
}

func TestADayIsUnconfirmedIfItsFindingWasAlreadyStale(t *testing.T) {
	found := scanned(-9, high("A"))
	for name, test := range map[string]struct {
		finding *candorv1alpha1.Finding
		want    bool
	}{
		"open":                      {webFinding(found), false},
		"stale before":              {webFinding(found, staleSince(-5)), true},
		"stale checks":              {webFinding(found, staleSince(-5), fromProvider("trivy/config")), true},
		"stale later":               {webFinding(found, staleSince(-1)), false},
		"IDs that vanished":         {webFinding(found, vanished(-5), staleSince(-1)), true},
		"IDs that vanished later":   {webFinding(found, vanished(-1), staleSince(-1)), false},
		"stale after a fix":         {webFinding(found, scanned(-7), staleSince(-5)), false},
		"stale, and changed since":  {webFinding(found, staleSince(-1), withStatus("conditions: [{type: Verified, status: 'False', lastTransitionTime: '2026-11-25T00:00:00Z'}]")), true},
		"a status that lags behind": {webFinding(found, staleSince(-1), withStatus("conditions: [{type: Verified, status: 'True', lastTransitionTime: '2026-11-25T00:00:00Z'}]")), false},
	} {
		NewWithT(t).Expect(IsUnconfirmedAt(test.finding, daysFromNoon(-3).Time)).To(Equal(test.want), name)
	}
}

func TestOneWarningNamesWhatThePoliciesOmit(t *testing.T) {
	g := NewWithT(t)
	omitting := fromYAML[candorv1alpha1.SignalPolicy]("status: {omitted: [{reason: Limit, count: 2}, {reason: Unrated, count: 1, packages: [xz]}]}")
	g.Expect(DescribeOmissions([]candorv1alpha1.SignalPolicy{{}})).To(BeEmpty())
	g.Expect(DescribeOmissions([]candorv1alpha1.SignalPolicy{{}, omitting, omitting})).To(ConsistOf(MatchRegexp(`\(Limit: 2, Unrated: 1\) and 1 more\.[^:]*: xz\.$`)))
}
