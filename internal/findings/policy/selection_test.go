// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

var firstChange = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)

func TestASelectionStoresEachSettingOfAFilter(t *testing.T) {
	for text, filter := range map[string]Filter{
		"min=HIGH":                           {MinRank: findings.High},
		"exploited=LOW&min=HIGH":             {MinRank: findings.High, MinExploitedRank: findings.Low},
		"min=HIGH&unknown=CRITICAL":          {MinRank: findings.High, UnknownRank: findings.Critical},
		"min=HIGH&unfixed=ignore":            {MinRank: findings.High, IgnoreUnfixed: true},
		"min=LOW&unratedExploit=CRITICAL":    {MinRank: findings.Low, IsUnratedExploitCritical: true},
		"duplicates=a&duplicates=b&min=HIGH": {MinRank: findings.High, DuplicateSources: []string{"a", "b"}},
	} {
		g := NewWithT(t)
		g.Expect(filter.NextSelection("", firstChange)).To(Equal(text))
		g.Expect(ParseSelection(text)).To(Equal(&filter), text)
	}
}

func TestAnInvalidSelectionStandsForNoPolicy(t *testing.T) {
	for _, text := range []string{"", "unfixed=ignore", "min=HIGH&%"} {
		NewWithT(t).Expect(ParseSelection(text)).To(BeNil(), text)
	}
}

func TestASelectionRemembersAWiderFilterForAWeek(t *testing.T) {
	const low, high, critical, none = "min=LOW", "min=HIGH", "min=CRITICAL", ""

	for name, test := range map[string]struct {
		// filters has one filter for each day, from day 0.
		filters []string
		day     int
		want    string
	}{
		"an unchanged policy":              {[]string{high, high}, 1, none},
		"a lower minimum":                  {[]string{high, low}, 1, none},
		"a higher minimum":                 {[]string{low, high}, 1, low},
		"the last day":                     {[]string{low, high}, 8, low},
		"after the last day":               {[]string{low, high}, 9, none},
		"a deleted policy":                 {[]string{high, none, none}, 2, high},
		"a recreated policy":               {[]string{high, none, high}, 2, none},
		"a narrower replacement":           {[]string{high, none, critical}, 2, high},
		"two steps keep the widest filter": {[]string{low, high, critical}, 8, low},
		"a second step adds no time":       {[]string{low, high, critical}, 9, none},
		"exploits are no longer selected":  {[]string{high + "&exploited=LOW", high}, 1, high + "&exploited=LOW"},
		"unrated entries are dropped":      {[]string{high + "&unknown=HIGH", high}, 1, high + "&unknown=HIGH"},
		"unfixed entries are dropped":      {[]string{high, high + "&unfixed=ignore"}, 1, high},
		"unfixed entries were never there": {[]string{high + "&unfixed=ignore", low + "&unfixed=ignore"}, 1, none},
		"copies are dropped":               {[]string{high, high + "&duplicates=a"}, 1, high},
		"neither of two filters is wider":  {[]string{high, low + "&unfixed=ignore", critical}, 2, low + "&unfixed=ignore"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			stored := ""
			for day, text := range test.filters {
				filter := ParseSelection(text)
				stored = cmp.Or(filter, &Filter{}).NextSelection(stored, firstChange.AddDate(0, 0, day))
				g.Expect(ParseSelection(stored)).To(Equal(filter))
			}

			g.Expect(EarlierSelection(stored, firstChange.AddDate(0, 0, test.day))).To(Equal(ParseSelection(test.want)))
		})
	}
}

func TestForgettingAWiderFilterCostsNoWrite(t *testing.T) {
	for name, filter := range map[string]Filter{"a narrower policy": {MinRank: findings.High}, "no policy": {}} {
		stored := filter.NextSelection("min=LOW", firstChange)
		NewWithT(t).Expect(filter.NextSelection(stored, firstChange.AddDate(0, 1, 0))).To(Equal(stored), name)
	}
}
