// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

func TestAQueryMatchesAnOccurrenceByAnyOfItsFields(t *testing.T) {
	o := Occurrence{Namespace: "shop", Workload: "Deployment/web", Image: "nginx:1.27", ID: xz + "/backdoor", Package: "сжатие", Installed: "5.6.0"}
	for text, want := range map[string]bool{
		" , ": true, xz: true, "back": true, "bac": false, "CVE-2020-0001": false, "shop nginx 5.6": true, "shop redis": false,
		"СЖАТИЕ": true, "pkg:deb/сжатие": true,
	} {
		NewWithT(t).Expect(ParseQuery(text).MatchesOccurrence(o)).To(Equal(want), text)
	}
}

func TestTextsCanMatchAWholeQuery(t *testing.T) {
	for text, want := range map[string]bool{"": true, "overdue": true, xz + " overdue": true, "CVE-2020-0001": false, "overdue fixed": false} {
		NewWithT(t).Expect(ParseQuery(text).InText("Overdue", "exploited: "+xz).IsMatched()).To(Equal(want), text)
	}
}

func TestADetailWithoutEntriesMatchesOnlyByItsID(t *testing.T) {
	g := NewWithT(t)
	g.Expect(ParseQuery("xz").MatchesDetail(&Detail{ID: xz, Entries: []findings.Entry{high(xz)}})).To(BeTrue())
	g.Expect(ParseQuery("xz").MatchesDetail(&Detail{ID: xz})).To(BeFalse())
	g.Expect(ParseQuery(xz).MatchesDetail(&Detail{ID: xz})).To(BeTrue())
}

func TestOnlyTheWordsNextToAnIDBecomeAlternatives(t *testing.T) {
	for text, want := range map[string]bool{"CVE-2020-0001 xz": true, "tar xz": false} {
		g := NewWithT(t)
		g.Expect(ParseQuery(text).WithIDsAsAlternatives().Matches(new(high(xz)))).To(Equal(want), text)
		g.Expect(ParseQuery(text).DescribeNoMatch()).To(ContainSubstring("Every word"))
	}
	NewWithT(t).Expect(ParseQuery("xz").DescribeNoMatch()).NotTo(ContainSubstring("Every word"))
}

func TestOnlyItsWholePolicyOrRuleFindsAFailedCheck(t *testing.T) {
	for text, count := range map[string]int{"baseline": 1, "host-path": 1, "host": 0} {
		NewWithT(t).Expect(ParseQuery(text).filter([]findings.Entry{{ID: "baseline/host-path"}})).To(HaveLen(count), text)
	}
}
