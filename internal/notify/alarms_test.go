// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
	"github.com/candor-dev/candor/test/support/match"
)

var allSinkTypes = []candorv1alpha1.SinkType{
	candorv1alpha1.SinkSlack, candorv1alpha1.SinkTeams, candorv1alpha1.SinkEmail,
	candorv1alpha1.SinkWebhook, candorv1alpha1.SinkCloudEvents, candorv1alpha1.SinkAlertmanager,
}

// crashed merges u's pull request, whose version then fails beside the old Pods.
func crashed(u *candorv1alpha1.ImageUpdate) {
	received := u.Status.NotifiedDigests
	*u = merged(*u)
	u.Status.NotifiedDigests = received

	proposal, now := u.Status.Proposal, metav1.NewTime(noon)
	u.Status.PullRequest.Tag = proposal.Tag
	u.Status.Rollouts = []candorv1alpha1.Rollout{{
		Container: candorv1alpha1.AffectedContainer{Kind: "Deployment", Name: "search"}, Tag: proposal.Tag, Digest: proposal.Digest,
		State: candorv1alpha1.RolloutFailed, Cause: candorv1alpha1.FailureCrash, StartTime: now, ContainerStartTime: now, FailureTime: now,
		WorkedBefore: true, Staging: new(false),
	}}
}

func wentDown(r *candorv1alpha1.Rollout) { r.OutageTime = metav1.NewTime(noon) }

// pager is a sink that has yet to receive its summary, and that selects only CRITICAL problems.
type pager struct {
	*scanner
	// firing has the labels of the alerts that Alertmanager would show.
	firing []string
}

func newPager(t *testing.T, sinkType candorv1alpha1.SinkType) *pager {
	p := &pager{scanner: newScanner(t, sinkserver.Slack)}
	p.target.Sink.Type, p.target.Sink.MinSeverity = sinkType, "CRITICAL"
	p.target.Policy.Status.Conditions = nil // no scanner is known, so the summary waits
	p.target.Policy.Status.Sinks[0].SummaryTime = metav1.Time{}
	return p
}

// send returns the messages about alarms that are due now, and records them.
func (p *pager) send() []Message {
	plan := p.target.Plan(p.findings, p.now)
	status := &p.target.Policy.Status.Sinks[0]
	*status = plan.Status

	messages := slices.DeleteFunc(plan.Messages, func(m Message) bool { return len(m.Alarms) == 0 })
	for _, m := range messages {
		m.Record(status)
	}
	return messages
}

// hear returns what a person or a program learns now. Alertmanager notifies only of an alert that starts or stops firing.
func (p *pager) hear() string {
	var texts []string
	for _, m := range p.send() {
		for _, alert := range m.ListAlerts() {
			switch labels := fmt.Sprint(alert.Labels); {
			case !alert.IsFiring():
				p.firing = slices.DeleteFunc(p.firing, func(other string) bool { return other == labels })
			case slices.Contains(p.firing, labels):
				continue
			default:
				p.firing = append(p.firing, labels)
			}
			texts = append(texts, alert.Annotations["description"])
		}

		if m.Kind != sinkformat.KindAlerts {
			request, err := m.Request()
			p.Expect(err).NotTo(HaveOccurred())
			texts = append(texts, string(request.Body))
		}
	}
	return strings.Join(texts, "\n")
}

func TestEachAlarmAndItsEndReachEachSinkAtOnceAndOnce(t *testing.T) {
	type update = candorv1alpha1.ImageUpdate
	type rollout = candorv1alpha1.Rollout

	alarms := map[string]struct {
		change func(*rollout)
		want   []string
	}{
		"a failure beside old Pods": {func(*rollout) {}, []string{"keeps crashing", "old Pods still serve", firstPull}},
		"an outage":                 {wentDown, []string{"is down since 2026-03-01 12:00 UTC", firstPull}},
		"an outage in staging":      {func(r *rollout) { wentDown(r); r.Staging = new(true) }, []string{"is down", firstPull}},
		"an outage without a fault": {func(r *rollout) {
			wentDown(r)
			r.State, r.Cause, r.FailureTime = candorv1alpha1.RolloutBlocked, candorv1alpha1.FailureImagePull, metav1.Time{}
		}, []string{"is down", "cannot pull", firstPull}},
		"an outage of both versions": {func(r *rollout) {
			wentDown(r)
			r.State = candorv1alpha1.RolloutBlocked
		}, []string{"is down", "previous version fails too", firstPull}},
		"an outage during a slow start": {func(r *rollout) {
			wentDown(r)
			r.State, r.Cause = candorv1alpha1.RolloutStarting, ""
		}, []string{"is down", "not become ready yet", firstPull}},
		"a stuck Pod": {func(r *rollout) { r.StuckPod = "search-0" }, []string{"kubectl delete pod search-0"}},
	}
	ends := map[string]struct {
		change func(*update, *rollout)
		want   string
	}{
		"a recovery": {func(_ *update, r *rollout) { r.State = candorv1alpha1.RolloutRunning }, "do not revert"},
		"a rollback": {func(_ *update, r *rollout) { r.EndTime = metav1.NewTime(noon) }, "no longer has"},
		"a revert":   {func(u *update, _ *rollout) { u.Status.PullRequest.State = candorv1alpha1.PullRequestReverted }, "reverted in Git"},
		"a deleted workload": {func(_ *update, r *rollout) {
			r.EndTime, r.DeletionTime = metav1.NewTime(noon), metav1.NewTime(noon)
		}, "was deleted"},
		"a deleted namespace": {func(u *update, _ *rollout) { *u = update{} }, "no longer follows"},
	}

	for _, sinkType := range allSinkTypes {
		for name, alarm := range alarms {
			for endName, end := range ends {
				t.Run(fmt.Sprint(sinkType, " gets ", name, " and ", endName), func(t *testing.T) {
					p := newPager(t, sinkType)
					u := p.propose("search", 7)
					crashed(u)
					r := &u.Status.Rollouts[0]
					alarm.change(r)

					p.Expect(p.hear()).To(And(match.Substrings("team-a/search", "search 1.27.5"), match.Substrings(alarm.want...), Not(ContainSubstring("removes"))))
					stored := p.target.Policy.DeepCopy()
					p.now = p.now.Add(2 * day)
					p.Expect(p.hear()).To(BeEmpty())
					p.Expect(p.target.Policy.Status.Sinks[0].Alarms).To(Equal(stored.Status.Sinks[0].Alarms))

					r.OutageTime, r.StuckPod = metav1.Time{}, ""
					end.change(u, r)
					p.Expect(p.hear()).To(match.Substrings("team-a/search", end.want))
					p.Expect(p.hear()).To(BeEmpty())
					p.Expect(p.firing).To(BeEmpty())
				})
			}
		}
	}
}

func TestAnOutageIsNewsAfterAFailureAndOutlastsTheRevert(t *testing.T) {
	for _, sinkType := range allSinkTypes {
		p := newPager(t, sinkType)
		u := p.propose("search", 7)
		crashed(u)
		p.hear()

		wentDown(&u.Status.Rollouts[0])
		p.Expect(p.hear()).To(ContainSubstring("is down"))
		if sinkType == candorv1alpha1.SinkAlertmanager {
			p.Expect(p.firing).To(HaveExactElements(match.Substrings("down:true", "staging:false", "severity:critical", "resource_name:search")))
		}

		u.Status.PullRequest.State = candorv1alpha1.PullRequestReverted
		p.Expect(p.hear()).To(BeEmpty())
		u.Status.Rollouts[0].EndTime = metav1.NewTime(noon.Add(time.Hour))
		p.Expect(p.hear()).To(BeEmpty())

		u.Status.Rollouts[0].OutageTime = metav1.Time{}
		p.Expect(p.hear()).To(ContainSubstring("its outage has ended"))
	}
}

func TestOnlyAnOutageOutsideStagingIsCritical(t *testing.T) {
	for _, isDown := range []bool{false, true} {
		for _, isStaging := range []bool{false, true} {
			p := newPager(t, candorv1alpha1.SinkAlertmanager)
			u := p.propose("search", 7)
			crashed(u)
			if u.Status.Rollouts[0].Staging = new(isStaging); isDown {
				wentDown(&u.Status.Rollouts[0])
			}

			labels := p.send()[0].ListAlerts()[0].Labels
			p.Expect(labels).To(And(HaveKeyWithValue("down", fmt.Sprint(isDown)), HaveKeyWithValue("staging", fmt.Sprint(isStaging))))
			isCritical := labels["severity"] == "critical"
			p.Expect(isCritical).To(Equal(isDown && !isStaging))
		}
	}
}

func TestAProgramThatKnowsOnlyProposalsFindsNoneInAnAlarm(t *testing.T) {
	p := newPager(t, candorv1alpha1.SinkWebhook)
	u := p.propose("search", 7)
	crashed(u)
	wentDown(&u.Status.Rollouts[0])
	read := func() map[string]any {
		return bodies.DecodeAs[map[string]any](candorv1alpha1.SinkWebhook, p.send()[0].Message)
	}

	alarm := read()
	p.Expect(alarm).To(And(HaveKeyWithValue("kind", "Updates"), HaveKeyWithValue("updates", BeEquivalentTo([]any{}))))
	first := alarm["alarms"].([]any)[0].(map[string]any)
	p.Expect(first).To(And(HaveKeyWithValue("state", "Firing"), HaveKeyWithValue("down", true), HaveKeyWithValue("pullRequest", firstPull)))

	p.target.Updates = nil
	p.Expect(read()).To(HaveKeyWithValue("alarms", HaveExactElements(And(
		HaveKeyWithValue("state", "Ended"), HaveKeyWithValue("id", first["id"]), Not(HaveKeyWithValue("key", first["key"]))))))
}

func TestASinkReceivesAlarmsUnlessItsEventsOmitUpdates(t *testing.T) {
	for event, want := range map[candorv1alpha1.EventType]int{"RolloutFailed": 1, "UpdateProposed": 1, "Created": 0, "Digest": 0} {
		p := newPager(t, candorv1alpha1.SinkSlack)
		p.target.Sink.Events = []candorv1alpha1.EventType{event}
		crashed(p.propose("search", 7))
		p.Expect(p.send()).To(HaveLen(want), string(event))
	}
}

func TestTheDigestRepeatsAnAlarmOnlyWithAnotherRelease(t *testing.T) {
	s := newBusyChannel(t)
	u := s.propose("search", 7)
	s.textAfter(day)

	crashed(u)
	u.Status.Proposal.RolloutResult = &candorv1alpha1.RolloutResult{State: candorv1alpha1.RolloutFailed}
	s.Expect(s.textAfter(time.Minute)).To(HavePrefix("prod: team-a/search still serves, but has failed with search 1.27.5"))
	s.Expect(s.textAfter(time.Minute) + s.textAfter(day)).To(BeEmpty())

	u.Status.Candidates = append(u.Status.Candidates, candorv1alpha1.Candidate{
		Tag: "99.0.0", Verdict: candorv1alpha1.VerdictBetter, Removed: u.Status.Proposal.Removed, Added: &candorv1alpha1.VulnerabilitySet{},
	})
	s.Expect(s.textAfter(time.Minute)).To(BeEmpty())
	s.Expect(s.textAfter(day)).To(match.Substrings("Revert "+firstPull, "99.0.0"))
}

// crashIn adds a copy of the first ImageUpdate in another namespace, whose failure begins now.
func (p *pager) crashIn(namespace string, change func(*candorv1alpha1.Rollout)) {
	u := p.target.Updates[0].DeepCopy()
	u.Namespace, u.UID = namespace, types.UID(namespace)
	crashed(u)
	u.Status.Rollouts[0].FailureTime = p.time()
	change(&u.Status.Rollouts[0])
	p.target.Updates = append(p.target.Updates, *u)
}

func TestOneBadVersionInManyNamespacesCostsAFewMessages(t *testing.T) {
	inStaging := func(r *candorv1alpha1.Rollout) { r.Staging = new(true) }

	for seed := range uint64(4) {
		p, random := newPager(t, candorv1alpha1.SinkSlack), rand.New(rand.NewPCG(seed, 0))
		p.propose("search", 7)

		sent := 0
		for next := 0; next < 300; p.now = p.now.Add(30 * time.Second) {
			for range random.IntN(20) {
				p.crashIn(fmt.Sprint("team-", next), inStaging)
				next++
			}
			sent += len(p.send())
		}
		p.Expect(sent).To(BeNumerically("<=", maxNamedAlarms+1), "seed %d", seed)

		p.crashIn("production", wentDown)
		p.Expect(p.hear()).To(ContainSubstring("production/search is DOWN"), "no crowd hides an outage")

		p.now = p.now.Add(crowdPeriod)
		p.crashIn("latecomer", inStaging)
		p.Expect(p.hear()).To(match.Substrings("latecomer/search", "more updates"))

		p.target.Updates = nil
		p.Expect(p.send()).To(HaveLen(2))
		p.Expect(p.target.Policy.Status.Sinks[0].Alarms).To(BeEmpty())
	}
}

func TestAProgramReceivesEachWorkloadUntilTheStatusIsFull(t *testing.T) {
	p := newPager(t, candorv1alpha1.SinkWebhook)
	p.propose("search", 7)
	for i := range maxAlarms + 90 {
		p.crashIn(fmt.Sprint("team-", i), func(*candorv1alpha1.Rollout) {})
	}

	p.Expect(p.send()).To(HaveLen(3))
	p.Expect(p.target.Policy.Status.Sinks[0].Alarms).To(HaveLen(maxAlarms + 1))
	p.Expect(p.send()).To(BeEmpty())

	p.crashIn("production", wentDown)
	p.Expect(p.hear()).To(ContainSubstring("production/search"))
	p.Expect(p.target.Policy.Status.Sinks[0].Alarms).To(HaveLen(maxAlarms + 2))
}

func TestEachPartOfARejectedMessageRecordsItsAlarms(t *testing.T) {
	p := newPager(t, candorv1alpha1.SinkWebhook)
	p.propose("search", 7)
	p.crashIn("first", wentDown)
	p.crashIn("second", wentDown)

	parts := p.target.Plan(p.findings, p.now).Messages[0].Split()
	p.Expect(parts[1].IsDispensable()).To(BeFalse())
	for _, finished := range parts[0].Finish() {
		finished.Record(&p.target.Policy.Status.Sinks[0])
	}
	p.Expect(p.hear()).To(And(ContainSubstring("second/search"), Not(ContainSubstring("first/search"))))
}

func TestARequestToMergeWaitsForItsLinkAndNamesItsNamespace(t *testing.T) {
	for name, wait := range map[string]*candorv1alpha1.PullRequestWait{
		"a check in Git": nil, "another scan": {Reason: candorv1alpha1.WaitScan}, "a burst": {Reason: candorv1alpha1.WaitPace},
	} {
		t.Run(name, func(t *testing.T) {
			s := newChannel(t, []string{backlog})
			u := s.propose("search", 7)
			opened := u.DeepCopy()

			u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{Wait: wait}
			u.Status.Conditions = []metav1.Condition{
				{Type: candorv1alpha1.ConditionReady, Status: metav1.ConditionTrue, LastTransitionTime: timeAgo(day)},
				{Type: candorv1alpha1.ConditionPullRequest, Status: metav1.ConditionFalse, Reason: candorv1alpha1.ReasonNoProposal},
			}
			s.Expect(s.textAfter(time.Hour)).To(BeEmpty())

			s.Expect(MayCauseMessage(u, opened, s.now)).To(BeTrue())
			*u = *opened
			s.Expect(s.textAfter(time.Minute)).To(match.Substrings("Merge "+firstPull, "1 container in team-a"))
		})
	}
}

func TestAWorkloadThatServesAgainGetsAnotherKeyAndNoMention(t *testing.T) {
	p := newPager(t, candorv1alpha1.SinkSlack)
	p.target.Sink.Mention = "<!here>"
	u := p.propose("search", 7)
	crashed(u)
	first := p.send()[0]
	p.Expect(bodies.Slack(first.Message).Text).To(ContainSubstring("<!here>"))

	wentDown(&u.Status.Rollouts[0])
	p.Expect(p.hear()).To(ContainSubstring("<!here>"))

	u.Status.Rollouts[0].OutageTime = metav1.Time{}
	third := p.send()[0]
	p.Expect(third.Key).NotTo(Equal(first.Key))

	p.crashIn("staging", func(r *candorv1alpha1.Rollout) { r.Staging = new(true) })
	p.Expect(bodies.Slack(third.Message).Text + p.hear()).To(And(ContainSubstring("staging/search"), Not(ContainSubstring("<!here>"))))
}

func TestACrowdThatGoesDownGetsNoAllClear(t *testing.T) {
	p := newPager(t, candorv1alpha1.SinkSlack)
	p.propose("search", 7)
	for i := range 20 {
		p.crashIn(fmt.Sprint("team-", i), func(*candorv1alpha1.Rollout) {})
	}
	p.send()

	for i := range 20 {
		wentDown(&p.target.Updates[1+i].Status.Rollouts[0])
	}
	p.Expect(p.hear()).To(And(ContainSubstring("is DOWN"), Not(ContainSubstring("has ended"))))
}

func TestAnAlarmFromBeforeAnUpgradeWaitsForItsFacts(t *testing.T) {
	p := newPager(t, candorv1alpha1.SinkAlertmanager)
	p.propose("search", 7)
	p.crashIn("production", func(r *candorv1alpha1.Rollout) { r.Staging = nil })
	p.Expect(p.send()).To(BeEmpty())
}

func TestAProgramGetsTheEndOfAnAlarmAfterItsPolicyWasDeleted(t *testing.T) {
	p := newPager(t, candorv1alpha1.SinkWebhook)
	crashed(p.propose("search", 7))
	p.send()

	p.target.Updates = nil
	p.Expect(p.target.PlanEnds(p.now)).To(HaveExactElements(HaveField("Alarms", HaveExactElements(HaveField("End", Not(BeEmpty()))))))
}
