// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func scannedAgo(age time.Duration) change {
	return func(u *update) { candidate(u).ScanTime = metav1.NewTime(noon.Add(-age)) }
}

func checked(ago time.Duration, check TagCheck) change {
	return func(u *update) {
		u.Status.Readiness = NewReadiness(u, candidate(u), check, noon.Add(-ago))
	}
}

func withCaveat(caveat candorv1alpha1.Caveat) change {
	return func(u *update) { u.Status.PullRequest.Caveat = caveat }
}

func afterDecline(version string, isReverted bool) change {
	return func(u *update) {
		u.Status.PullRequest.DeclinedTags = []string{version}
		u.Status.PullRequest.DeclinedPullRequests = []candorv1alpha1.DeclinedPullRequest{{Version: version, URL: url + "0", Reverted: isReverted}}
	}
}

func TestReadyIsADatedClaim(t *testing.T) {
	const ready, unconfirmed = "", ReasonUnconfirmed
	fresh, confirmed := scannedAgo(time.Hour), checked(time.Minute, TagCheck{})
	outage := TagCheck{Err: errors.New("the registry is down")}
	pushedAgain := func(u *update) { candidate(u).Digest = "b" }

	for name, test := range map[string]struct {
		changes []change
		// atNoon is the reason for a reader with a clock, and inMessage for one without.
		atNoon, inMessage string
	}{
		"a recent scan and check":      {[]change{fresh, confirmed}, ready, ready},
		"no check yet":                 {[]change{fresh}, unconfirmed, ready},
		"a stopped manager":            {[]change{fresh, checked(TagCheckLifetime, TagCheck{})}, unconfirmed, ready},
		"a scan that is nearly old":    {[]change{scannedAgo(ScanLifetime - time.Second), confirmed}, ready, ready},
		"a scan that has become old":   {[]change{scannedAgo(ScanLifetime), confirmed}, unconfirmed, ready},
		"an old scan":                  {[]change{scannedAgo(ScanLifetime + time.Hour), confirmed}, unconfirmed, unconfirmed},
		"a scan without a date":        {[]change{confirmed}, unconfirmed, unconfirmed},
		"an old shared response":       {[]change{fresh, checked(11*time.Minute, TagCheck{Age: 4 * time.Minute})}, unconfirmed, ready},
		"a moved tag":                  {[]change{fresh, confirmed, checked(0, TagCheck{HasMoved: true})}, unconfirmed, unconfirmed},
		"a check of another image":     {[]change{fresh, confirmed, pushedAgain}, unconfirmed, ready},
		"a brief outage":               {[]change{fresh, confirmed, checked(0, outage)}, ready, ready},
		"a long outage":                {[]change{fresh, checked(20*time.Minute, TagCheck{}), checked(0, outage)}, unconfirmed, unconfirmed},
		"an outage with another image": {[]change{fresh, confirmed, pushedAgain, checked(0, outage)}, unconfirmed, unconfirmed},

		"a closed update":         {[]change{fresh, confirmed, afterDecline("1.3.0", false)}, ReasonEarlierDecline, ReasonEarlierDecline},
		"a reverted update":       {[]change{fresh, confirmed, afterDecline("1.1.0", true)}, ReasonEarlierDecline, ReasonEarlierDecline},
		"a closed major update":   {[]change{fresh, confirmed, afterDecline("2.0.0", false)}, ready, ready},
		"a reverted major update": {[]change{fresh, confirmed, afterDecline("2.0.0", true)}, ReasonEarlierDecline, ReasonEarlierDecline},
		"another base branch":     {[]change{fresh, confirmed, withCaveat(candorv1alpha1.CaveatRetargeted)}, "Retargeted", "Retargeted"},
		"another title":           {[]change{fresh, confirmed, withCaveat(candorv1alpha1.CaveatRetitled)}, "Retitled", "Retitled"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			u := newUpdate("shop/web", append([]change{fromCandor, stored}, test.changes...)...)

			row := ReadRecorded(u).At(noon)
			g.Expect(row.Reason).To(Equal(test.atNoon))
			mayMerge := row.Effect == Allow
			g.Expect(mayMerge).To(Equal(test.atNoon == ready))

			g.Expect(ReadRecorded(u).At(time.Time{}).Reason).To(Equal(test.inMessage))
			isAnnounced := ReadState(u) == candorv1alpha1.UpdatePullRequestOpen
			g.Expect(isAnnounced).To(Equal(test.inMessage == ready))

			isWorthRenewing := test.atNoon == ready || test.atNoon == unconfirmed
			g.Expect(FindClaimed(u) != nil).To(Equal(isWorthRenewing))
		})
	}
}

func TestATagIsCheckedOncePerIntervalAndAfterEachScan(t *testing.T) {
	g := NewWithT(t)
	u := newUpdate("shop/web", fromCandor, stored, scannedAgo(time.Hour))
	g.Expect(IsTagCheckDue(u, candidate(u), noon)).To(BeTrue())

	checked(0, TagCheck{HasMoved: true})(u)
	for after, isDue := range map[time.Duration]bool{0: false, TagCheckInterval - time.Second: false, TagCheckInterval: true, -time.Hour: true} {
		g.Expect(IsTagCheckDue(u, candidate(u), noon.Add(after))).To(Equal(isDue), "after %s", after)
	}

	scannedAgo(0)(u)
	g.Expect(IsTagCheckDue(u, candidate(u), noon)).To(BeTrue())
}

func TestAnOfferIsNotReadyOnceItsCandidateHasAnotherResult(t *testing.T) {
	replaced := func(u *update) { candidate(u).Digest = "b" }
	for name, test := range map[string]struct {
		change  change
		isReady bool
	}{
		"a running scan": {unscanned, true},
		"a failed scan":  {failed, true},
		"a rejection":    {rejected, false},
		"a trade-off":    {tradeOff, false},
		"another image":  {replaced, false},
	} {
		g := NewWithT(t)
		u := newUpdate("shop/web", fromCandor, stored, scannedAgo(time.Hour), checked(0, TagCheck{}))
		u.Status.SetOffer(candidate(u).DeepCopy())

		test.change(u)
		g.Expect(IsTagCheckDue(u, FindClaimed(u), noon)).To(Equal(!test.isReady), name)

		u.Status.Readiness = NewReadiness(u, FindClaimed(u), TagCheck{}, noon)
		mayMerge := ReadRecorded(u).At(noon).Effect == Allow
		g.Expect(mayMerge).To(Equal(test.isReady), name)
		g.Expect(IsTagCheckDue(u, FindClaimed(u), noon)).To(BeFalse(), name)
	}
}

func TestAChartIsNotReadyBeforeItsResourcesAreCompared(t *testing.T) {
	g := NewWithT(t)
	ofChart := func(u *update) {
		candidate(u).Chart = &candorv1alpha1.ChartUpdate{Name: "web", CurrentVersion: "1.0.0", Version: "1.2.0"}
	}
	u := newUpdate("shop/web", fromCandor, ofChart, stored, scannedAgo(time.Hour), checked(0, TagCheck{}))
	g.Expect(ReadRecorded(u).At(noon).Reason).To(Equal(ReasonUnconfirmed))
	g.Expect(IsTagCheckDue(u, candidate(u), noon)).To(BeFalse())

	candidate(u).Chart.ResourcesCompared = true
	g.Expect(IsTagCheckDue(u, candidate(u), noon)).To(BeTrue())
	checked(0, TagCheck{})(u)
	g.Expect(ReadRecorded(u).At(noon).Effect).To(Equal(Allow))
}
