// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// parseItem returns the item A with the given fields, in YAML's flow style. @N stands for the time on day N.
func parseItem(t *testing.T, fields string) Item {
	for day := 30; day >= 0; day-- {
		fields = strings.ReplaceAll(fields, fmt.Sprint("@", day), "'"+onDay(day).Format(time.RFC3339)+"'")
	}

	dates := candorv1alpha1.EntryDates{Severity: "HIGH", FirstSeenTime: metav1.NewTime(start)}
	NewWithT(t).Expect(yaml.UnmarshalStrict([]byte("{"+fields+"}"), &dates)).To(Succeed())
	return NewItem("A", inUTC(dates))
}

// never is the result of dayNumber for the zero time.
const never = -1

func dayNumber(t time.Time) int {
	if t.IsZero() {
		return never
	}
	return int(t.Sub(start) / (24 * time.Hour))
}

func TestTheMostImportantChangeSinceDay2(t *testing.T) {
	for _, test := range []struct {
		item           string
		unwanted, want candorv1alpha1.Change
	}{
		{"outcome: Resolved, closedTime: @3", "", "Fixed"},
		{"outcome: Resolved, closedTime: @3", "Fixed", ""},
		{"outcome: Resolved, closedTime: @2", "", ""},
		{"outcome: Stale, closedTime: @4, change: New, changeTime: @3", "", ""},
		{"change: Escalated, changeTime: @4", "", "Escalated"},
		{"change: Escalated, changeTime: @4, firstSeenTime: @3", "", "New"},
		{"change: Escalated, changeTime: @4, firstSeenTime: @3", "New", "Escalated"},
		{"change: Returned, changeTime: @3, firstSeenTime: @3", "", "Returned"},
		{"change: New, changeTime: @2", "", ""},
		{"change: New, changeTime: @3, fixAvailableTime: @4", "", "New"},
		{"change: New, changeTime: @3, fixAvailableTime: @4", "New", "FixAvailable"},
		{"fixAvailableTime: @3", "FixAvailable", ""},
		{"fixAvailableTime: @3, noFix: true", "", ""},
	} {
		change, _ := parseItem(t, test.item).ChangeSince(onDay(2), func(c candorv1alpha1.Change) bool { return c != test.unwanted })
		NewWithT(t).Expect(change).To(Equal(test.want), "%+v", test)
	}
}

func TestTheDaysOnWhichAnIDsDeadlinesStart(t *testing.T) {
	type starts struct{ general, fix, exploit int }
	catalog := []candorv1alpha1.ExploitedVulnerability{{ID: "B", DateAdded: "2026-03-21"}, {ID: "A", DateAdded: "2026-03-04"}}

	for fields, want := range map[string]starts{
		"":                     {0, 0, 2},
		"noFix: true":          {0, never, 2},
		"fixAvailableTime: @5": {0, 5, 2},
		"deadlineStartTime: @4, suppressionTime: @6": {4, 4, 6},
	} {
		g := NewWithT(t)
		i := parseItem(t, fields)
		got := starts{dayNumber(i.DeadlineStart()), dayNumber(i.FixDeadlineStart()), dayNumber(i.ExploitedStart(catalog))}
		g.Expect(got).To(Equal(want), fields)
		g.Expect(i.IsExploited(catalog)).To(BeTrue())
		g.Expect(i.Facts(catalog, start).IsExploited).To(BeTrue())
	}
}

func TestTheTimeToFixOmitsASuppression(t *testing.T) {
	for fields, days := range map[string]time.Duration{
		"closedTime: @9":                                        9,
		"closedTime: @9, deadlineStartTime: @2":                 7,
		"closedTime: @9, suppressed: true, suppressionTime: @3": 3,
	} {
		NewWithT(t).Expect(parseItem(t, fields).TimeToFix()).To(Equal(days*24*time.Hour), fields)
	}
}

func TestAFindingStandsForItsOpenIDsOrThoseThatClosedLast(t *testing.T) {
	for name, test := range map[string]struct {
		spec candorv1alpha1.FindingSpec
		want []string
	}{
		"an open ID": {candorv1alpha1.FindingSpec{History: replay(scansByDay{0: scanOf("A:HIGH"), 1: scanOf("B:HIGH")})}, []string{"B"}},
		"only closed IDs": {
			candorv1alpha1.FindingSpec{History: replay(scansByDay{0: scanOf("A:HIGH"), 1: scanOf("B:HIGH"), 2: scanOf()})}, []string{"B"},
		},
		"no history":  {candorv1alpha1.FindingSpec{Evidence: &candorv1alpha1.Evidence{Top: []candorv1alpha1.Entry{{ID: "C"}}}}, []string{"C"}},
		"no evidence": {},
	} {
		var ids []string
		for _, item := range Latest(&test.spec) {
			ids = append(ids, item.ID)
		}
		NewWithT(t).Expect(ids).To(Equal(test.want), name)
	}
}
