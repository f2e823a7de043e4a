// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const url = "https://git.test/1"

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

type (
	update = candorv1alpha1.ImageUpdate
	change func(*update)
)

// newUpdate takes a name such as "shop/web". Since yesterday, another tool's pull request updates that image to the better 1.2.0.
func newUpdate(name string, changes ...change) *update {
	u := &update{}
	u.Namespace, u.Name, _ = strings.Cut(name, "/")
	u.Spec.Image = candorv1alpha1.Artifact{Repository: "library/" + u.Name, Tag: "1.0.0"}
	u.Spec.Containers = make([]candorv1alpha1.AffectedContainer, 1)
	u.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "1.2.0", Digest: "a", Verdict: candorv1alpha1.VerdictBetter}}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{Others: []candorv1alpha1.OtherPullRequest{
		{Number: 1, URL: url, Version: "1.2.0", PlaceHash: u.Name, Commit: "read", SingleUpdate: true, FirstSeenTime: metav1.NewTime(noon.AddDate(0, 0, -1))},
	}}
	for _, apply := range changes {
		apply(u)
	}
	return u
}

func candidate(u *update) *candorv1alpha1.Candidate    { return &u.Status.Candidates[0] }
func other(u *update) *candorv1alpha1.OtherPullRequest { return &u.Status.PullRequest.Others[0] }

func better(u *update)      { candidate(u).Verdict = candorv1alpha1.VerdictBetter }
func rejected(u *update)    { candidate(u).Verdict = candorv1alpha1.VerdictRejected }
func tradeOff(u *update)    { candidate(u).Verdict = candorv1alpha1.VerdictTradeOff }
func failed(u *update)      { candidate(u).Verdict = candorv1alpha1.VerdictUnknown }
func unscanned(u *update)   { candidate(u).Verdict = "" }
func endOfLife(u *update)   { candidate(u).Reason = candorv1alpha1.UnknownEndOfLife }
func removesNone(u *update) { candidate(u).Removed = &candorv1alpha1.VulnerabilitySet{} }
func addsOne(u *update)     { candidate(u).Added = &candorv1alpha1.VulnerabilitySet{Total: 1} }
func inStaging(state candorv1alpha1.StagingState) func(*update) {
	return func(u *update) { candidate(u).StagingResult = &candorv1alpha1.StagingResult{State: state} }
}

func urgent(u *update) {
	candidate(u).Removed = &candorv1alpha1.VulnerabilitySet{Total: 1, Exploited: 1}
}

func unconfirmed(u *update) { candidate(u).Unconfirmed = &candorv1alpha1.VulnerabilitySet{Total: 1} }

func rolledBack(u *update) {
	candidate(u).Rollback = &candorv1alpha1.WorkloadRollback{Workload: "Deployment/web"}
}
func unpublished(u *update) { *candidate(u) = imageupdate.Unpublished("1.2.0") }
func withCRDs(u *update)    { u.Status.Coupling = &candorv1alpha1.Coupling{CRDs: "widgets.example.com"} }
func declined(u *update)    { u.Status.PullRequest.DeclinedTags = []string{"1.2.0"} }
func major(u *update)       { u.Spec.Image.Tag = "0.9.0" }
func obsolete(u *update)    { u.Spec.Containers = nil }
func pinned(u *update)      { other(u).Digest = "b" }
func unread(u *update)      { other(u).PlaceHash = "" }
func elsewhere(u *update)   { other(u).PlaceHash = "other" }
func createdNow(u *update)  { u.CreationTimestamp = metav1.NewTime(noon) }
func movedOn(u *update)     { other(u).Version = "1.2.1" }

func rolledOut(state candorv1alpha1.RolloutState) change {
	return func(u *update) {
		candidate(u).RolloutResult = &candorv1alpha1.RolloutResult{State: state, OtherNamespace: true}
	}
}

func young(hours time.Duration) change {
	return func(u *update) { candidate(u).MinimumAgeTime = metav1.NewTime(noon.Add(hours * time.Hour)) }
}

func seen(minutes time.Duration) change {
	return func(u *update) { other(u).FirstSeenTime = metav1.NewTime(noon.Add(-minutes * time.Minute)) }
}

func fromCandor(u *update) {
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, URL: url, Tag: "1.2.0"}
}

func stored(u *update) { storeWith(u) }

func storeWith(u *update, siblings ...*update) {
	*u.Status.PullRequest = Note(u, append(siblings, u), noon)
}

// cases has the situations for each objection.
type cases map[candorv1alpha1.Objection][][]change

func TestObjectionToACandidate(t *testing.T) {
	g := NewWithT(t)
	for want, situations := range (cases{
		"Unpublished": {{unpublished, withCRDs}},
		"Rejected":    {{rejected, withCRDs}, {rejected, removesNone, addsOne}, {rejected, urgent}, {failed, endOfLife}},
		"NeedsCRDs":   {{withCRDs, young(1)}, {withCRDs, unscanned}},
		"TooNew":      {{young(1), tradeOff}, {young(-1)}, {young(1), unscanned}},
		"TradeOff":    {{tradeOff}},
		"None":        {{}, {addsOne}, {rejected, removesNone}, {young(1), urgent}, {unscanned}, {failed}, {major}, {declined}},
	}) {
		for i, changes := range situations {
			u := newUpdate("shop/web", changes...)
			g.Expect(RuleFor(u, candidate(u)).Objection).To(Equal(want), "situation %d", i)
		}
	}
	g.Expect(RuleFor(&update{}, nil).Objection).To(Equal(candorv1alpha1.ObjectionNone))
}

func TestTheFirstRuleThatAppliesDecides(t *testing.T) {
	all := cases{
		"Unpublished": {{unpublished, pinned}},
		"Rejected": {
			{rejected, young(1)},
			{rejected, obsolete},
			{rejected, fromCandor},
			{rejected, stored, unscanned},
			{rejected, stored, failed},
			{rejected, stored, unread},
			{rejected, stored, pinned},
		},
		"OtherDigest": {{pinned, seen(15)}},
		"Downgrade":   {{runsDigestOf("1.3.0")}, {runsDigestOf("1.3.0"), fromCandor}, {runsDigestOf("1.3.0"), unscanned, seen(0)}},
		"ScanPending": {
			{unscanned, seen(59), withCRDs},
			{unread, seen(0)},
			{stored, pinned, seen(14)},
			{failed, pinned, seen(0)},
			{rejected, stored, movedOn, seen(0)},
			{failed, func(u *update) { other(u).Harmful = true }, stored},
		},
		"NeedsCRDs":   {{withCRDs, young(1)}},
		"TooNew":      {{young(1), declined}, {young(1), failed}, {young(1), obsolete}, {young(1), stored, unscanned}, {stored, young(1)}},
		"RolledBack":  {{rolledBack, declined}, {rolledBack, fromCandor}, {rolledBack, unscanned}},
		"Declined":    {{declined, tradeOff}, {declined, obsolete}},
		"TradeOff":    {{tradeOff, major}, {tradeOff, stored, unscanned}, {tradeOff, young(0), obsolete}},
		"MajorUpdate": {{major}, {major, failed}},
		"DataLoss":    {{harms("Deleted")}, {harms("Unmounted"), fromCandor}, {harms("Deleted"), unconfirmed}, {harms("Deleted"), failed}},

		"RolloutFailed":  {{rolledOut("Failed"), tradeOff}, {rolledOut("Failed"), fromCandor}, {rolledOut("Failed"), unscanned}},
		"TakenBack":      {{rolledOut("TakenBack"), major}},
		"StagingFirst":   {{inStaging("Pending"), tradeOff}, {inStaging("Down"), fromCandor}, {inStaging("Unknown"), major}},
		"Unproven":       {{inStaging("Unproven"), tradeOff}, {inStaging("Declined")}},
		"ImmutableField": {{harms("Refused")}},
		"UnknownVersion": {{newDigestOf("latest")}},
		"UnconfirmedRemovals": {
			{unconfirmed, major},
			{unconfirmed, fromCandor},
			{unconfirmed, stored, unscanned},
		},
		"None": {
			{},
			{runsDigestOf("1.1.0")},
			{rolledOut("Running")},
			{newDigestOf("17-alpine")},
			{unscanned, seen(60)},
			{rejected, stored, obsolete, movedOn, seen(0)},
			{failed, seen(0)},
			{seen(0), stored, unscanned},
			{rejected, major, declined, unread},
			{rejected, stored, better},
			{rejected, removesNone, addsOne, func(u *update) { candidate(u).AddsOnlyUnselected = true }},
			{rejected, removesNone, func(u *update) { candidate(u).Added = &candorv1alpha1.VulnerabilitySet{} }},
			{tradeOff, stored, movedOn},
			{pinned, failed, func(u *update) { candidate(u).Digest, candidate(u).Reason = "none", "Unavailable" }},
			{young(1), urgent, stored, unscanned},
		},
	}

	g := NewWithT(t)
	for _, rule := range rules {
		if rule.Objection == "" || rule.Objection == candorv1alpha1.ObjectionOtherUpdate {
			continue
		}
		g.Expect(all).To(HaveKey(rule.Objection), "add a situation for the new rule")
		for i, changes := range all[rule.Objection] {
			j := Judge(url, []*update{newUpdate("shop/web", changes...)}, noon)
			g.Expect(j[0].Objection).To(Equal(rule.Objection), "situation %d", i)
		}
	}
}

func TestAnImageStoresTheGravestObjectionThatItsNamespaceMayKnow(t *testing.T) {
	for i, test := range []struct {
		own      change
		siblings []*update
		want     string
	}{
		{better, []*update{newUpdate("shop/db")}, "None"},
		{better, []*update{newUpdate("shop/api", major), newUpdate("shop/db", rejected)}, "Rejected db 1.2.0"},
		{better, []*update{newUpdate("shop/db", major), newUpdate("shop/api", major)}, "MajorUpdate api 1.2.0"},
		{tradeOff, []*update{newUpdate("shop/db", tradeOff)}, "TradeOff"},
		{young(1), []*update{newUpdate("shop/db", young(2))}, "TooNew db 1.2.0 2h0m0s"},
		{young(2), []*update{newUpdate("shop/db", young(1))}, "TooNew 2h0m0s"},
		{better, []*update{newUpdate("bank/db", young(1))}, "OtherUpdate"},
		{young(1), []*update{newUpdate("bank/db", young(2))}, "TooNew 2h0m0s"},
		{young(1), []*update{newUpdate("bank/db", rejected)}, "OtherUpdate"},
		{rejected, []*update{newUpdate("bank/db", unpublished)}, "Rejected"},
		{better, []*update{newUpdate("bank/api", major), newUpdate("shop/db", major)}, "MajorUpdate db 1.2.0"},
		{fromCandor, []*update{newUpdate("bank/web", fromCandor, rejected)}, "OtherUpdate"},
		{better, []*update{{}, newUpdate("shop/db", rejected, func(u *update) { other(u).URL += "0" })}, "None"},

		// Only a comparison with the namespace's next image ends the objection of an obsolete one.
		{better, []*update{newUpdate("shop/db", rejected, obsolete), newUpdate("shop/db", elsewhere)}, "Rejected db 1.2.0"},
		{better, []*update{newUpdate("shop/db", rejected, stored, unread, obsolete), newUpdate("shop/db")}, "Rejected db 1.2.0"},
		{better, []*update{newUpdate("shop/db", rejected, stored, unread, obsolete), newUpdate("shop/db", createdNow)}, "None"},
		{better, []*update{newUpdate("shop/db", rejected, stored, unread, obsolete), newUpdate("shop/api", createdNow)}, "Rejected db 1.2.0"},
		{better, []*update{newUpdate("shop/db", rejected, obsolete), newUpdate("shop/db")}, "None"},
		{better, []*update{newUpdate("shop/db", rejected, obsolete), newUpdate("shop/db", unscanned)}, "Rejected db 1.2.0"},
		{better, []*update{newUpdate("shop/db", rejected, obsolete), newUpdate("bank/db")}, "Rejected db 1.2.0"},
		{better, []*update{newUpdate("shop/db", rejected), newUpdate("shop/db")}, "Rejected db 1.2.0"},
	} {
		u := newUpdate("shop/web", test.own)
		storeWith(u, test.siblings...)

		got := Stored(u, url)
		text := strings.TrimSpace(string(got.Objection) + " " + got.Cause)
		if !got.EndTime.IsZero() {
			text += " " + got.EndTime.Sub(noon).String()
		}
		NewWithT(t).Expect(text).To(Equal(test.want), "row %d", i)
	}
}

func TestAReaderGetsTheStoredJudgmentUnlessItsOwnImageIsWorse(t *testing.T) {
	g := NewWithT(t)
	u := newUpdate("shop/web", unscanned, seen(0))
	g.Expect(Read(u, *other(u)).Effect).To(Equal(Wait))

	other(u).Harmful = true
	g.Expect(Read(u, *other(u)).Objection).To(Equal(candorv1alpha1.ObjectionOtherUpdate), "a status from version 0.9.0")

	better(u)
	storeWith(u, newUpdate("shop/db", young(1)))
	g.Expect(Read(u, *other(u))).To(And(HaveField("Cause", "db 1.2.0"), HaveField("End", noon.Add(time.Hour)), HaveField("State", BeEmpty())))

	u.Status.PullRequest.Judgments[0].Objection = "FromALaterVersion"
	g.Expect(Read(u, *other(u)).Effect).To(Equal(Forbid))

	rejected(u)
	g.Expect(Read(u, *other(u))).To(And(HaveField("Effect", Reject), HaveField("Cause", "")))
}

func TestOnlyACurrentJudgmentAdvisesAMerge(t *testing.T) {
	for name, changes := range map[string][]change{
		"none is stored":          {},
		"none for a trade-off":    {tradeOff},
		"none for a major update": {major},
		"none for Candor's own":   {fromCandor},
		"none for a release":      {fromCandor, following},
		"another version":         {stored, movedOn},
		"another digest":          {stored, func(u *update) { other(u).Digest = "a" }},
		"a later trade-off":       {stored, tradeOff},
		"a later decline":         {stored, declined},
	} {
		g := NewWithT(t)
		u := newUpdate("shop/web", changes...)
		read := func() *Row {
			if u.Status.PullRequest.URL == url {
				return ReadRecorded(u).WithCaveat()
			}
			return Read(u, *other(u))
		}
		g.Expect(read()).To(And(HaveField("AwaitsJudgment()", true), HaveField("Step().Before", doNotMerge), HaveField("State", BeEmpty())), name)

		stored(u)
		g.Expect(read().IsWarning()).To(BeFalse(), name)
	}
}

func TestAnImageThatFollowsItsReleaseStoresTheJudgmentToo(t *testing.T) {
	u := newUpdate("shop/web", fromCandor)
	u.Status.PullRequest.State = ""
	storeWith(u, newUpdate("bank/web", fromCandor, rejected))

	NewWithT(t).Expect(ReadRecorded(u).Objection).To(Equal(candorv1alpha1.ObjectionOtherUpdate))
}

func TestProgramsAreNotOfferedAPullRequestWhoseCaveatForbidsTheMerge(t *testing.T) {
	for caveat, want := range map[candorv1alpha1.Caveat]candorv1alpha1.ImageUpdateState{
		"": "PullRequestOpen", "Conflicting": "PullRequestOpen", "ChecksFailed": "PullRequestOpen", "Outdated": "", "Superseded": "",
	} {
		u := newUpdate("shop/web", fromCandor, stored)
		u.Status.PullRequest.Caveat = caveat
		NewWithT(t).Expect(ReadState(u)).To(Equal(want), "caveat %s", caveat)
	}
}

func TestOnlyAChangedRowConcernsTheOtherImages(t *testing.T) {
	g := NewWithT(t)
	before := newUpdate("shop/web")
	for _, after := range []*update{{}, newUpdate("shop/web", rejected), newUpdate("shop/web", movedOn)} {
		g.Expect(ListChangedRows(before, after, noon)).To(HaveEach(url))
	}
	g.Expect(ListChangedRows(&update{}, newUpdate("shop/web", fromCandor), noon)).To(HaveEach(url))
	g.Expect(ListChangedRows(before, newUpdate("shop/web", stored, addsOne), noon)).To(BeEmpty())
}

func TestWhatAnObjectionMeansForCandorsOwnPullRequest(t *testing.T) {
	for i, test := range []struct {
		own     change
		sibling *update
		// opens and keeps are the results without and with an open pull request from Candor.
		isHarmful, opens, keeps bool
	}{
		{better, newUpdate("shop/db"), false, false, false},
		{tradeOff, newUpdate("shop/db", tradeOff), false, false, false},
		{rejected, &update{}, true, true, true},
		{withCRDs, &update{}, false, true, true},
		{major, &update{}, false, true, true},
		{better, newUpdate("shop/db", young(1)), true, true, true},
		{better, newUpdate("shop/db", unscanned, seen(0)), true, false, true},
		{better, newUpdate("bank/web", rejected), true, false, false},
		{better, newUpdate("bank/web", rejected, elsewhere), true, true, true},
		{better, newUpdate("bank/web", young(1), elsewhere), true, false, false},
	} {
		u := newUpdate("shop/web", test.own)
		storeWith(u, test.sibling)
		j := Judge(url, []*update{u, test.sibling}, noon)

		got := []bool{other(u).Harmful, j.IsNoFixFor(u, false), j.IsNoFixFor(u, true)}
		NewWithT(t).Expect(got).To(HaveExactElements(test.isHarmful, test.opens, test.keeps), "row %d", i)
	}
}
