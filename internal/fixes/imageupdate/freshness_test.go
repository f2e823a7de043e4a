// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestVerdictsAreCurrentUntilTheFixesChangeOrAScanIsRequested(t *testing.T) {
	checkStatuses(t, HasCurrentVerdicts, []example{
		{true, "scan: {}, proposal: {}"},
		{true, "scan: {}, state: NoCandidates"},
		{false, "scan: {}"},
		{false, "scan: {fixableHash: old}, proposal: {}"},
		{false, awaitsScan + "scan: {}, proposal: {}"},
	})
}

func TestAPullRequestNeedsACurrentScanFromTheLastDay(t *testing.T) {
	const recent = "proposal: {scanTime: '2027-01-02T12:00:01Z'}, "
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) bool { return NeedsRecheck(u, buildTime) }, []example{
		{false, "scan: {}"},
		{false, "proposal: {}"},
		{false, recent + "scan: {}"},
		{false, "proposal: {}, scan: {startTime: '2027-01-03T00:00:00Z'}"},
		{true, "proposal: {scanTime: '2027-01-02T12:00:00Z'}, scan: {}"},
		{true, recent + "scan: {inputsHash: old}"},
		{true, recent + "scan: {}, candidates: [{}]"},
	})
}

func TestAnotherImageOfTheReleaseOutdatesTheScan(t *testing.T) {
	differs := Not(Equal(ScanHash(updateWith(""))))
	checkStatuses(t, ScanHash, []example{
		{differs, "candidates: [{chart: {entriesHash: new}}]"},
		{differs, "registryCheck: {companionsHash: new}"},
	})
}

func TestBuildsAreScannedOnceADay(t *testing.T) {
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) bool { return HasRecentScan(u, buildTime) }, []example{
		{false, ""},
		{false, "scan: {startTime: '2027-01-02T12:00:00Z'}"},
		{true, "scan: {startTime: '2027-01-02T12:00:01Z'}"},
	})
}

func TestASearchIsOutdatedByOtherFixableVulnerabilities(t *testing.T) {
	type update = candorv1alpha1.ImageUpdate
	for name, test := range map[string]struct {
		change func(*update)
		want   bool
	}{
		"a new vulnerability":      {func(*update) {}, true},
		"an unchanged rescan":      {func(u *update) { u.Status.RegistryCheck.FixableHash = SearchedFixes(u) }, false},
		"an offer":                 {func(u *update) { u.Status.Proposal = &candorv1alpha1.Candidate{} }, false},
		"a search of version 0.15": {func(u *update) { u.Status.RegistryCheck.FixableHash = "" }, false},
		"a missing report":         {func(u *update) { u.Spec.FixableHash = "" }, false},
		"nothing to fix":           {func(u *update) { u.Spec.Urgency.Count = 0 }, false},
	} {
		u := &update{}
		u.Spec.FixableHash, u.Spec.Urgency.Count = "later", 1
		u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{FixableHash: "earlier"}
		test.change(u)
		NewWithT(t).Expect(IsSearchOutdated(u)).To(Equal(test.want), name)
	}
}

func TestNewVulnerabilitiesNeedAListFromTheLastFiveMinutes(t *testing.T) {
	now := time.Date(2027, 1, 2, 12, 0, 0, 0, time.UTC)
	check := func(fixable string, overdue time.Duration) *candorv1alpha1.RegistryCheck {
		return &candorv1alpha1.RegistryCheck{FixableHash: fixable, NextTime: metav1.NewTime(now.Add(-overdue))}
	}
	for name, test := range map[string]struct {
		last        *candorv1alpha1.RegistryCheck
		maxAge      time.Duration
		needsRecent bool
	}{
		"the first search":              {nil, 5 * time.Minute, true},
		"a new vulnerability":           {check("earlier", -time.Hour), 5 * time.Minute, true},
		"one while a search is overdue": {check("earlier", time.Hour), 5 * time.Minute, true},
		"one as a minimum age ends":     {check("earlier", time.Minute), time.Minute, true},
		"an overdue search":             {check("current", time.Hour), time.Hour, false},
	} {
		g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
		u.Spec.FixableHash, u.Spec.Urgency.Count, u.Status.RegistryCheck = "current", 1, test.last
		g.Expect(now.Sub(OldestUsableList(u, now))).To(Equal(test.maxAge), name)
		g.Expect(NeedsRecentList(u)).To(Equal(test.needsRecent), name)
	}
}
