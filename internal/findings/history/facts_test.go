// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

func TestWhichLostFactsAreStillHeldOnDay10(t *testing.T) {
	high := Facts{Rating: findings.High, HasFix: true}

	for fields, want := range map[string]struct {
		facts     Facts
		isPresent bool
		heldUntil int
	}{
		"":                                              {high, true, never},
		"noFix: true, noFixTime: @3":                    {high, true, 10},
		"noFix: true, noFixTime: @2":                    {Facts{Rating: findings.High}, true, never},
		"loweredFrom: CRITICAL, loweredTime: @4":        {Facts{Rating: findings.Critical, HasFix: true}, true, 11},
		"loweredFrom: CRITICAL, loweredTime: @2":        {high, true, never},
		"outcome: Stale, closedTime: @5":                {high, true, 12},
		"outcome: Stale, closedTime: @2":                {high, false, never},
		"outcome: Resolved, closedTime: @5":             {high, false, 12},
		"outcome: Stale, closedTime: @5, noFixTime: @4": {high, true, 11},
		"outcome: Stale, closedTime: @5, noFixTime: @6": {high, true, 12},
	} {
		g := NewWithT(t)
		item := parseItem(t, fields)
		g.Expect(item.Facts(nil, onDay(10))).To(Equal(want.facts), fields)
		g.Expect(item.IsPresent(onDay(10))).To(Equal(want.isPresent), fields)
		g.Expect(dayNumber(item.HeldUntil(onDay(10)))).To(Equal(want.heldUntil), fields)
	}
}

func TestWhichFactsAnIDAlreadyHadOnDay2(t *testing.T) {
	for fields, want := range map[string]Facts{
		"fixAvailableTime: @2, exploitedTime: @2":      {Rating: findings.High, HasFix: true, IsExploited: true},
		"fixAvailableTime: @3, exploitedTime: @3":      {Rating: findings.High},
		"ratingTimes: {high: @3}":                      {Rating: findings.Medium, HasFix: true},
		"ratingTimes: {low: @3, medium: @3, high: @3}": {IsUnrated: true, HasFix: true},
		"unrated: true, rating: LOW":                   {Rating: findings.Low, IsUnrated: true, HasFix: true},
		"unrated: true, ratingTimes: {unrated: @3}":    {HasFix: true},
		"change: Escalated, changeTime: @3":            {Rating: findings.Medium, HasFix: true}, // as earlier versions stored it
	} {
		item := parseItem(t, fields)
		NewWithT(t).Expect(item.FactsAt(item.Facts(nil, onDay(5)), onDay(2))).To(Equal(want), fields)
	}
}

func TestAPolicySelectsAnIDByItsFacts(t *testing.T) {
	filter := policy.Filter{MinRank: findings.High, MinExploitedRank: findings.Low, UnknownRank: findings.High, IgnoreUnfixed: true}

	for facts, want := range map[Facts]bool{
		{Rating: findings.High}:                                 false,
		{Rating: findings.Low, HasFix: true}:                    false,
		{Rating: findings.Low, HasFix: true, IsExploited: true}: true,
		{Rating: findings.Low, HasFix: true, IsUnrated: true}:   true,
	} {
		NewWithT(t).Expect(slices.ContainsFunc(facts.Entries(), filter.Matches)).To(Equal(want), "%+v", facts)
	}
}

func TestWhenAnIDAppearedAndSinceWhenItWasAbsent(t *testing.T) {
	high := scanOf("A:HIGH")

	for name, test := range map[string]struct {
		scans               scansByDay
		appearance, absence int
	}{
		"a new ID":                     {scansByDay{1: high}, 1, never},
		"a quick return":               {scansByDay{0: high, 2: scanOf(), 4: high}, 4, 2},
		"a late return":                {scansByDay{0: high, 2: scanOf(), 20: high}, 20, never},
		"a rating that blinks":         {scansByDay{0: high, 2: scanOf("A:LOW"), 4: high}, 0, never},
		"an escalation after a return": {scansByDay{0: high, 2: scanOf(), 4: high, 6: scanOf("A:CRITICAL")}, 4, 2},
	} {
		g := NewWithT(t)
		item := OpenEntries(replay(test.scans))[0]
		g.Expect(dayNumber(item.AppearanceTime())).To(Equal(test.appearance), name)
		g.Expect(dayNumber(item.AbsenceStart())).To(Equal(test.absence), name)
	}
}
