// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/support/slow"
)

// burst is one release that many teams follow, under the default limits.
type burst struct {
	*Queue
	settings *imageupdate.Settings
	// opened has the index of each ImageUpdate that has got its pull request, and times has when.
	opened []int
	times  []time.Time
}

// newBurst returns teams in the order of their urgency.
func newBurst(teams int, provider candorv1alpha1.GitProvider) *burst {
	b := &burst{Queue: newQueue(), settings: &imageupdate.Settings{
		Mode: candorv1alpha1.FixModePullRequest, GitOpsRepo: &candorv1alpha1.GitOpsRepo{Provider: provider},
	}}
	b.SettingsFor = func(string) *imageupdate.Settings { return b.settings }

	for i := range teams {
		u := withProposal(newUnscanned(fmt.Sprint("team", i), int32(99-i)))
		u.Status.Proposal.Digest = "sha256:sidecar"
		b.Updates = append(b.Updates, u)
	}
	return b
}

func (b *burst) check(g *WithT, i int) {
	u := &b.Updates[i]
	if u.Status.PullRequest.IsOpen() {
		return
	}

	if wait := b.Sort().WaitFor(u, b.settings, u.Namespace); wait != nil {
		g.Expect(wait.Reason).To(Equal(candorv1alpha1.WaitPace))
		u.Status.PullRequest = &Record{PlaceHash: u.Namespace, Wait: wait.Status(recordOf(u), b.Now), NextCheckTime: metav1.NewTime(b.Now)}
		return
	}

	g.Expect(Reserve(b.Operating, b.settings, u, u.Namespace, imageupdate.ProposalPriority(u, b.Now), b.Now)).To(BeNil())
	u.Status.PullRequest = &Record{State: candorv1alpha1.PullRequestOpen}
	b.opened, b.times = append(b.opened, i), append(b.times, b.Now)
}

func TestABurstIsSpreadAndTheMostUrgentThatWaitAreNext(t *testing.T) {
	const teams = 3 * maxPerMinute
	for seed := range slow.Seeds(4) {
		g, random, b := NewWithT(t), rand.New(rand.NewPCG(seed, 0)), newBurst(teams, "")
		for range 5 {
			for _, i := range random.Perm(teams) {
				b.check(g, i)
			}
			b.Now = b.Now.Add(30 * time.Second)
		}

		g.Expect(b.opened).To(HaveLen(teams), "seed %d", seed)
		for i := maxPerMinute; i < teams; i++ {
			g.Expect(b.times[i].Sub(b.times[i-maxPerMinute])).To(BeNumerically(">=", time.Minute), "seed %d", seed)
		}
		second, third := b.opened[maxPerMinute:2*maxPerMinute], b.opened[2*maxPerMinute:]
		g.Expect(slices.Max(second)).To(BeNumerically("<", slices.Min(third)), "seed %d", seed)
	}
}

func TestOnlyGitHubIsPaced(t *testing.T) {
	for provider, want := range map[candorv1alpha1.GitProvider]int{"github": maxPerMinute, "gitlab": 15, "gitea": 15} {
		g, b := NewWithT(t), newBurst(15, provider)
		for i := range b.Updates {
			b.check(g, i)
		}
		g.Expect(b.opened).To(HaveLen(want), string(provider))
	}
}

func TestOnlyThePullRequestsOnTheSameServerCountAgainstThePace(t *testing.T) {
	for name, c := range map[string]struct {
		server *candorv1alpha1.GitOpsRepo
		counts bool
	}{
		"the same address":  {&candorv1alpha1.GitOpsRepo{Host: "https://GitHub.com/"}, true},
		"another Secret":    {&candorv1alpha1.GitOpsRepo{SecretRef: candorv1alpha1.SecretReference{Name: "other"}}, true},
		"an unknown server": {nil, true},
		"GitHub Enterprise": {&candorv1alpha1.GitOpsRepo{Host: "https://git.example.com"}, false},
		"GitLab":            {&candorv1alpha1.GitOpsRepo{Provider: "gitlab"}, false},
	} {
		g, b := NewWithT(t), newBurst(2*maxPerMinute+1, "")
		for i := range 2 * maxPerMinute { // half of them open, and the others wait
			b.check(g, i)
		}

		last := &b.Updates[2*maxPerMinute]
		b.SettingsFor = func(string) *imageupdate.Settings {
			return &imageupdate.Settings{Mode: candorv1alpha1.FixModePullRequest, GitOpsRepo: c.server}
		}
		g.Expect(b.Sort().exceedsPace(b.claimOfProposal(last), b.settings, last.Namespace)).To(Equal(c.counts), name)
	}
}

func TestThePaceStaysWithinGitHubsLimitsAndLeavesRoomForExploits(t *testing.T) {
	const requestsPerPullRequest, perMinute, perHour = 5, 80, 500
	g, now := NewWithT(t), time.Unix(1e9, 0)

	var attempts []candorv1alpha1.PullRequestAttempt
	fill := func(priority imageupdate.Priority) (opened int) {
		for range 20 {
			room := max(paceRoom(attempts, priority, now), 0)
			g.Expect(room * requestsPerPullRequest).To(BeNumerically("<", perMinute))
			attempts = append(attempts, slices.Repeat([]candorv1alpha1.PullRequestAttempt{{Time: metav1.NewTime(now)}}, room)...)
			opened += room
			now = now.Add(time.Minute)
		}
		return opened
	}

	g.Expect(fill(imageupdate.PriorityRoutine)).To(Equal(60))
	g.Expect(fill(imageupdate.PriorityExploited)).To(Equal(15))
	g.Expect(fill(imageupdate.PriorityNewExploit)).To(Equal(15))
	g.Expect(len(attempts) * requestsPerPullRequest).To(BeNumerically("<", perHour))
	g.Expect(paceRoom(attempts, imageupdate.PriorityNewExploit, now)).To(Equal(maxPerMinute), "an hour has passed")
	g.Expect(paceRoom(attempts, imageupdate.PriorityRoutine, now.AddDate(-1, 0, 0))).To(Equal(maxPerMinute), "the clock was fast")
}
