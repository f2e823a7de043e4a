// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	day = 24 * time.Hour
	// leavesExploit lists the entries of a candidate that removes all but the exploited vulnerability of newBaseline.
	leavesExploit = "KEV1/HIGH/curl"
)

// publisher takes an ImageUpdate through the controller's steps, with a minimum age of three days.
type publisher struct {
	*candorv1alpha1.ImageUpdate
	settings *Settings
	now      time.Time
	// tags lists the registry's tags, the newest first.
	tags    []publishedTag
	others  []candorv1alpha1.ImageUpdate
	scanned []string
	serial  int
	// running has the entries of the running image. If it is empty, they are those of newBaseline.
	running string
}

type publishedTag struct {
	tag, digest, entries string
	built                time.Time
}

func newPublisher(running string) *publisher {
	return &publisher{
		ImageUpdate: &candorv1alpha1.ImageUpdate{}, now: time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC), running: running,
		settings: &Settings{Rules: &candorv1alpha1.FixRules{MinimumAgeHours: new(int32(72))}},
	}
}

// push adds or replaces a tag whose image claims to have the given age.
func (p *publisher) push(tag string, claimedAge time.Duration, entries string) {
	p.serial++
	pushed := publishedTag{tag, fmt.Sprint("sha256:", p.serial), entries, p.now.Add(-claimedAge)}
	if i := slices.IndexFunc(p.tags, func(t publishedTag) bool { return t.tag == tag }); i >= 0 {
		p.tags[i] = pushed
		return
	}
	p.tags = slices.Insert(p.tags, 0, pushed)
}

// after returns the tag that is on offer after a search at a later time, or an empty string.
func (p *publisher) after(d time.Duration) string {
	p.now = p.now.Add(d)
	earlier, kept := p.Status.Candidates, p.settings.KeptVersion(&p.Status)
	tags := KeepWithin(p.tags, MaxTags, func(t publishedTag) bool { return t.tag == kept })
	p.Status.Candidates = nil
	for _, t := range tags[:min(len(tags), MaxTags)] {
		c := candorv1alpha1.Candidate{Tag: t.tag, Digest: t.digest}
		if known := findSameBuild(earlier, &c); known != nil {
			c = *known
		}
		p.Status.Candidates = append(p.Status.Candidates, c)
	}
	Sighting{Time: p.now, Scope: p.settings.Scope, Earlier: earlier, Others: p.others}.Record(p.ImageUpdate)
	p.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{NextTime: metav1.NewTime(p.now.Add(6 * time.Hour))}
	for {
		p.settings.ApplyMinimumAge(&p.Status, p.now)
		plan := PlanScan(p.ImageUpdate, nil, p.now)
		p.Status.Candidates = plan.Candidates
		if len(plan.Due) == 0 {
			break
		}
		for _, i := range plan.Due {
			p.scan(&p.Status.Candidates[i], tags[i])
		}
	}
	p.Status.SetOffer(Choose(&p.Status))
	if p.Status.Offer() == nil {
		return ""
	}
	return p.Status.Offer().Tag
}

func (p *publisher) scan(c *candorv1alpha1.Candidate, t publishedTag) {
	c.BuildDates = NewBuildDates([]ImageDates{{Running: time.Date(2026, 10, 1, 1, 0, 0, 0, time.UTC), Offered: t.built}}, p.now)
	p.Status.Scan = &candorv1alpha1.CandidateScan{InputsHash: ScanHash(p.ImageUpdate)}
	if IsFarOlder(*c) {
		return
	}
	baseline := newBaseline("alpine")
	if p.running != "" {
		baseline.Report = newReport("alpine", p.running)
	}
	*c = baseline.Judge(*c, newReport("alpine", t.entries))
	p.scanned = append(p.scanned, t.tag)
}

const unexploited = "A/CRITICAL/ssl B/HIGH/zlib"

func TestTheFirstSearchTrustsTheBuildDate(t *testing.T) {
	for claimed, want := range map[time.Duration]string{30 * day: "1", 3 * day: "1", 3*day - time.Minute: "", -time.Hour: ""} {
		p := newPublisher(unexploited)
		p.push("1", claimed, "")
		NewWithT(t).Expect(p.after(0)).To(Equal(want), claimed.String())
	}
}

// reproducible is the age of an image that states a date in 1970.
const reproducible = 56 * 365 * day

func TestAnImageWithoutACredibleDateWaitsFromItsFirstSight(t *testing.T) {
	for _, claimed := range []time.Duration{reproducible, -30 * day} {
		g, p := NewWithT(t), newPublisher(unexploited)
		p.push("1", claimed, "")
		p.push("2", claimed, "")

		g.Expect(p.after(0)).To(BeEmpty())
		g.Expect(p.after(3*day - time.Second)).To(BeEmpty())
		g.Expect(p.after(time.Second)).To(Equal("2"))
		g.Expect(p.scanned).To(HaveExactElements("2"), "1 is no way around the wait")
	}
}

func TestAFixForAnExploitDoesNotWaitWithoutADate(t *testing.T) {
	g, p := NewWithT(t), newPublisher("")
	p.push("1", reproducible, "")

	g.Expect(p.after(0)).To(Equal("1"))
	g.Expect(IsProposedEarly(p.Status.Offer())).To(BeTrue())
}

func TestAnOfferWithoutADateIsAsOldAsItsImageUpdate(t *testing.T) {
	for age, want := range map[time.Duration]string{day: "", 3 * day: "1"} {
		g, p := NewWithT(t), newPublisher(unexploited)
		rules := p.settings.Rules
		p.settings.Rules = nil
		p.Status.Conditions = []metav1.Condition{{LastTransitionTime: metav1.NewTime(p.now)}}
		p.push("1", reproducible, "")
		g.Expect(p.after(0)).To(Equal("1"))

		p.settings.Rules = rules
		g.Expect(p.after(age)).To(Equal(want), age.String())
	}
}

func TestALaterDigestIsAsOldAsItsFirstSight(t *testing.T) {
	for _, claimed := range []time.Duration{0, 30 * day, reproducible, -30 * day} {
		g, p := NewWithT(t), newPublisher(unexploited)
		p.after(0)
		for range 2 { // the second push moves the tag
			p.push("1", claimed, "")
			g.Expect(p.after(time.Hour)).To(BeEmpty())
			end := p.now.Add(3 * day)
			g.Expect(p.after(3*day - time.Hour)).To(BeEmpty())
			g.Expect(WaitsUntil(Awaited(&p.Status))).To(Equal(end))
			g.Expect(p.Status.RegistryCheck.NextTime.Time).To(Equal(end), "the tag may be deleted in the last hour")
			g.Expect(p.after(time.Hour)).To(Equal("1"))
		}
		g.Expect(p.scanned).To(HaveLen(2), "the end of a wait needs no scan")
	}
}

func TestAWiderScopeIsAFirstSearchOnlyOnce(t *testing.T) {
	g, p := NewWithT(t), newPublisher(unexploited)
	p.after(0)
	p.push("1", 30*day, "")
	p.after(time.Hour)
	p.settings.Scope = candorv1alpha1.UpdateScopeMinor
	p.push("2", 30*day, "B/HIGH/zlib")
	g.Expect(p.after(time.Hour)).To(Equal("2"), "1 still waits")
	p.settings.Scope = ""
	p.after(time.Hour)
	p.settings.Scope = candorv1alpha1.UpdateScopeMinor
	p.push("3", 30*day, "")
	g.Expect(p.after(time.Hour)).To(Equal("2"))
}

func TestANewImageUpdateContinuesTheWaitThatAnotherBegan(t *testing.T) {
	g, p := NewWithT(t), newPublisher(unexploited)
	p.after(0)
	p.push("1", 30*day, "")
	p.after(0)
	p.others, p.ImageUpdate = []candorv1alpha1.ImageUpdate{*p.ImageUpdate}, &candorv1alpha1.ImageUpdate{}
	g.Expect(p.after(day)).To(BeEmpty())
	g.Expect(p.after(2 * day)).To(Equal("1"))
}

func TestAnOlderCandidateIsProposedWhileANewOneWaits(t *testing.T) {
	for name, test := range map[string]struct {
		running, older, want string
		isEarly              bool
	}{
		"as good":                  {unexploited, "", "older", false},
		"weaker":                   {unexploited, "B/HIGH/zlib", "older", false},
		"useless":                  {unexploited, unexploited, "", false},
		"with the exploit":         {"", leavesExploit, "new", true},
		"weaker, but no exploit":   {"", "A/CRITICAL/ssl", "older", false},
		"a trade-off for the same": {"", "N/CRITICAL/x", "new", true},
	} {
		g, p := NewWithT(t), newPublisher(test.running)
		p.push("older", 30*day, test.older)
		p.push("new", time.Minute, "")
		g.Expect(p.after(0)).To(Equal(test.want), name)
		g.Expect(IsProposedEarly(p.Status.Offer())).To(Equal(test.isEarly), name)
	}
}

func TestOpeningThePullRequestForAChoiceDoesNotChangeIt(t *testing.T) {
	for seed := range uint64(2000) {
		random, status := rand.New(rand.NewPCG(seed, 0)), &candorv1alpha1.ImageUpdateStatus{}
		for i := range 3 {
			c := candorv1alpha1.Candidate{
				Tag: fmt.Sprint(i), Verdict: candorv1alpha1.VerdictBetter, Added: &candorv1alpha1.VulnerabilitySet{},
				Removed: &candorv1alpha1.VulnerabilitySet{Exploited: random.Int32N(2)},
			}
			c.Removed.BySeverity = candorv1alpha1.SeverityCounts{Critical: random.Int32N(4), High: random.Int32N(4)}
			if random.IntN(2) == 0 {
				c.Verdict, c.Added.BySeverity.Critical = candorv1alpha1.VerdictTradeOff, random.Int32N(3)
			}
			if random.IntN(2) == 0 {
				c.MinimumAgeTime = metav1.Unix(1e9, 0)
			}
			status.Candidates = append(status.Candidates, c)
		}
		if chosen := Choose(status); chosen != nil {
			status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Tag: chosen.Tag}
			NewWithT(t).Expect(Choose(status)).To(Equal(chosen), "seed %d", seed)
		}
	}
}

func TestADeclinedCandidateDoesNotHideAWait(t *testing.T) {
	p := newPublisher(unexploited)
	p.push("older", 30*day, "")
	p.push("new", time.Minute, "")
	p.Status.PullRequest = &candorv1alpha1.PullRequestStatus{DeclinedTags: []string{"older"}}
	NewWithT(t).Expect(p.after(0)).To(BeEmpty())
	NewWithT(t).Expect(Awaited(&p.Status).Tag).To(Equal("new"))
}

func TestANewRuleWithdrawsAnOfferUnlessItWasMerged(t *testing.T) {
	for state, isKept := range map[candorv1alpha1.PullRequestState]bool{"Open": false, "Merged": true} {
		g, p := NewWithT(t), newPublisher(unexploited)
		rules := p.settings.Rules
		p.settings.Rules = nil
		p.push("1", time.Minute, "")
		g.Expect(p.after(0)).To(Equal("1"))
		p.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: state, Tag: "1", Digest: p.tags[0].digest}
		p.settings.Rules = rules
		p.settings.ApplyMinimumAge(&p.Status, p.now)
		g.Expect(p.Status.Offer() != nil).To(Equal(isKept), "before any search or scan")
		p.after(0)
		g.Expect(p.Status.Offer() != nil).To(Equal(isKept))
	}
}

func TestFrequentReleasesDoNotProlongAWait(t *testing.T) {
	g, p := NewWithT(t), newPublisher(unexploited)
	p.after(0)
	for i := range 24 {
		p.push(fmt.Sprint(i), 0, "")
		isOffered := p.after(6*time.Hour) != ""
		g.Expect(isOffered).To(Equal(i >= 12), "release %d", i)
	}
}

func TestNothingIsOfferedThatWasPushedTooRecently(t *testing.T) {
	g, offers := NewWithT(t), 0
	for seed := range uint64(100) {
		random, p := rand.New(rand.NewPCG(seed, 0)), newPublisher(unexploited)
		pushed := map[string]time.Time{}
		p.after(0)
		for range 60 {
			switch event := random.IntN(6); {
			case event == 0 && len(p.tags) > 0:
				i := random.IntN(len(p.tags))
				p.tags = slices.Delete(p.tags, i, i+1)
			case event <= 2:
				entries := []string{"", "B/HIGH/zlib", unexploited}[random.IntN(3)]
				p.push(fmt.Sprint(random.IntN(12)), time.Duration(random.IntN(10))*day, entries)
				pushed[fmt.Sprint("sha256:", p.serial)] = p.now
			}
			if p.after(time.Duration(random.IntN(12))*time.Hour) != "" {
				offers++
				g.Expect(p.now.Sub(pushed[p.Status.Offer().Digest])).To(BeNumerically(">=", 3*day), "seed %d", seed)
			}
		}
	}
	g.Expect(offers).To(BeNumerically(">", 1000))
}

func TestUselessCandidatesMakeRoom(t *testing.T) {
	type tag struct {
		age     time.Duration
		entries string
	}
	useless, clean, stray, weak := tag{9 * day, unexploited}, tag{9 * day, ""}, tag{900 * day, ""}, tag{9 * day, "B/HIGH/zlib"}
	for name, test := range map[string]struct {
		tags           []tag
		scanned, offer string
	}{
		"an update among the first three": {[]tag{useless, weak, useless, clean}, "012", "1"},
		"none among them":                 {[]tag{useless, useless, useless, useless, clean}, "01234", "4"},
		"beyond the limit":                {[]tag{useless, useless, useless, useless, useless, useless, clean}, "012345", ""},
		"far older builds":                {[]tag{stray, stray, stray, clean, clean}, "3", "3"},
		"new builds":                      {[]tag{{0, ""}, {day, ""}, {2 * day, ""}, clean}, "0123", "3"},
	} {
		g, p := NewWithT(t), newPublisher(unexploited)
		for i, tag := range slices.Backward(test.tags) {
			p.push(fmt.Sprint(i), tag.age, tag.entries)
		}
		for range 2 {
			g.Expect(p.after(time.Hour)).To(Equal(test.offer), name)
			g.Expect(strings.Join(p.scanned, "")).To(Equal(test.scanned), name)
			g.Expect(p.Status.Candidates).To(HaveEach(HaveField("Message", Not(BeEmpty()))), name)
		}
	}
}

func TestOnlyCredibleDatesMakeABuildFarOlder(t *testing.T) {
	now := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	for dates, want := range map[string]bool{
		"2026-10-01 2024-06-01": true,
		"2026-10-01 2026-04-03": true,
		"2026-10-01 2026-04-04": false,
		"2024-06-01 2026-10-01": false,
		"2026-10-01 0001-01-01": false,
		"2026-10-01 1970-01-01": false,
		"2026-10-01 1985-10-26": false,
		"2026-10-01 2020-01-01": false,
		"2099-05-01 2026-10-01": false,
		"1970-01-01 2024-06-01": false,
	} {
		running, _ := time.Parse(time.DateOnly, dates[:10])
		offered, _ := time.Parse(time.DateOnly, dates[11:])
		c := candorv1alpha1.Candidate{BuildDates: NewBuildDates([]ImageDates{{running, offered}}, now)}
		NewWithT(t).Expect(IsFarOlder(c)).To(Equal(want), dates)
	}
	shared := now.Add(-time.Hour)
	NewWithT(t).Expect(*NewBuildDates([]ImageDates{{shared, shared}}, now)).To(BeZero())
}

func TestAChartVersionIsNewIfItOrOneOfItsImagesIs(t *testing.T) {
	version := func(version, digest string) []candorv1alpha1.Candidate {
		images := []candorv1alpha1.ImageChange{{To: candorv1alpha1.Artifact{Repository: "worker", Tag: digest, Digest: digest}}}
		return []candorv1alpha1.Candidate{{Digest: "own", Chart: &candorv1alpha1.ChartUpdate{Version: version, Images: images}}}
	}
	for _, test := range []struct {
		version, digest string
		isNew           bool
	}{{"1.0.1", "a", false}, {"1.0.2", "a", true}, {"1.0.1", "b", true}} {
		u := &candorv1alpha1.ImageUpdate{}
		u.Status.SearchedScope, u.Status.Candidates = "Patch", version(test.version, test.digest)
		Sighting{Time: time.Unix(1e9, 0), Earlier: version("1.0.1", "a")}.Record(u)
		NewWithT(t).Expect(!u.Status.Candidates[0].FirstSeenTime.IsZero()).To(Equal(test.isNew), "%+v", test)
	}
}

func TestOnlyAGainThatCandorCanProposeIsAwaitedOrProposedEarly(t *testing.T) {
	g := NewWithT(t)
	u := updateWith("candidates: [{" + waitsForAge + "verdict: Rejected, removed: {exploited: 1}}, {" + waitsForAge + removesOne + "tag: 2.0.0, beyondScope: true}]")
	g.Expect(IsProposedEarly(&u.Status.Candidates[0])).To(BeFalse())
	g.Expect(Awaited(&u.Status)).To(BeNil())
}

func TestWithoutAMinimumAgeASearchKeepsNoVersion(t *testing.T) {
	NewWithT(t).Expect((&Settings{}).KeptVersion(&updateWith("proposal: {tag: 1.0.1}").Status)).To(BeEmpty())
}

func TestAReleaseIsAsYoungAsItsYoungestImage(t *testing.T) {
	dates := NewBuildDates([]ImageDates{{Offered: buildTime}, {Offered: buildTime.Add(-day)}}, buildTime)
	NewWithT(t).Expect(dates.CandidateTime.Time).To(BeTemporally("==", buildTime))

	dates = NewBuildDates([]ImageDates{{Offered: time.Unix(0, 0)}, {Offered: buildTime}}, buildTime)
	NewWithT(t).Expect(dates.CandidateTime).To(BeZero(), "the image without a date can be the youngest")
}
