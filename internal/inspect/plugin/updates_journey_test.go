// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
	"github.com/candor-dev/candor/test/support/match"
	"github.com/candor-dev/candor/test/support/scans"
)

// journey is a namespace with two exploited vulnerabilities. The one in legacy is more severe, and nobody rebuilds that image. The one in
// web goes through the stages of the test.
type journey struct {
	*testing.T
	now      time.Time
	findings []*candorv1alpha1.Finding
	// sinks holds a Slack channel and a mailbox. They share the ImageUpdates.
	sinks []notify.Target
}

func newJourney(t *testing.T) *journey {
	j := &journey{T: t, now: noon.AddDate(0, -1, 0)}

	var updates []candorv1alpha1.ImageUpdate
	for _, running := range []struct {
		name, id string
		rank     findings.Rank
	}{{"web", "CVE-2026-1001", findings.High}, {"legacy", "CVE-2026-1002", findings.Critical}} {
		f := new(newFinding(running.name, running.rank.Severity()))
		f.UID, f.Spec.Summary = types.UID(f.Name), "1 vulnerability: "+running.id+" [evidence 0123456789abcdef]"
		f.Spec.Evidence = &candorv1alpha1.Evidence{
			Artifact:  candorv1alpha1.Artifact{Repository: f.Name, Tag: "v1", Digest: "running"},
			Exploited: []candorv1alpha1.ExploitedVulnerability{{ID: running.id, DateAdded: "2020-01-01"}},
		}
		f.Status.FirstSeenTime = metav1.NewTime(j.now)
		j.scan(f, candorv1alpha1.OutcomeStillPresent, findings.Entry{ID: running.id, Rank: running.rank, Package: "xz", Fixed: "2"})

		u := candorv1alpha1.ImageUpdate{ObjectMeta: f.ObjectMeta}
		u.Spec.Image = f.Spec.Evidence.Artifact
		u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Kind: "Deployment", Name: f.Name, Container: "app", Finding: f.Name}}
		j.findings, updates = append(j.findings, f), append(updates, u)
	}

	for _, sinkType := range []candorv1alpha1.SinkType{candorv1alpha1.SinkSlack, candorv1alpha1.SinkEmail} {
		p := &candorv1alpha1.SignalPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "default"}}
		p.Spec.Providers, p.Spec.Sinks = []string{"trivy"}, []candorv1alpha1.Sink{{Name: string(sinkType), Type: sinkType}}
		p.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionProviderAvailable, Status: metav1.ConditionTrue}}

		j.sinks = append(j.sinks, notify.Target{
			Policy: p, Sink: p.Spec.Sinks[0], DigestInterval: 24 * time.Hour, Updates: updates,
			Read:                func(f *candorv1alpha1.Finding) (notify.Details, bool) { return notify.Details{Finding: f}, true },
			ReadFinding:         func(f *candorv1alpha1.Finding) (*candorv1alpha1.Finding, bool) { return f, true },
			AwaitedRescans:      func(*candorv1alpha1.Finding, history.Item) ([]findings.Identity, bool) { return nil, true },
			FindVulnerabilities: func(sets.Set[string]) (map[string][]findings.Identity, bool) { return nil, true },
		})
	}
	return j
}

// scan changes a Finding as the report and finding controllers do. A missing ID is fixed by the image web:v3.
func (j *journey) scan(f *candorv1alpha1.Finding, outcome candorv1alpha1.Outcome, entries ...findings.Entry) {
	filter := policy.Filter{MinRank: findings.High}
	scan := history.Scan{
		Entries: entries, Unsuppressed: entries, Filter: filter, PreviousFilter: &filter, HasVersions: true,
		Close: scans.CloseAs(outcome), FixedBy: "web:v3",
	}
	f.Spec.History, f.Spec.Observed = history.Update(f.Spec.History, scan, j.now).History, outcome

	f.Status.PreviousState, f.Status.LastChangeTime = notify.StateOf(&f.Status), metav1.NewTime(j.now)
	f.Status.VerificationOutcome, f.Status.Fingerprint = outcome, findings.Fingerprint(findings.Of(f))
}

// setUpdate replaces the status of web's ImageUpdate, apart from the field that the notification controller owns.
func (j *journey) setUpdate(status string) {
	u := &j.sinks[0].Updates[0]
	u.Status = candorv1alpha1.ImageUpdateStatus{NotifiedDigests: u.Status.NotifiedDigests}
	NewWithT(j).Expect(yaml.UnmarshalStrict([]byte("{"+status+"}"), &u.Status)).To(Succeed())
	addJudgments(u)
}

// passDay returns what each sink receives within the next day.
func (j *journey) passDay() map[string]string {
	received := map[string]string{}
	for range 2 {
		j.now = j.now.Add(12 * time.Hour)
		for _, sink := range j.sinks {
			received[sink.Sink.Name] += j.deliver(sink)
		}
	}
	return received
}

func (j *journey) deliver(sink notify.Target) (text string) {
	plan := sink.Plan(j.findings, j.now)
	states := plan.States

	for _, m := range plan.Messages {
		if sink.Sink.Type == candorv1alpha1.SinkEmail {
			text += readHTML(m.Email().HTML).text
		} else {
			text += sinkserver.WithoutMarkup(bodies.Slack(m.Message).Text)
		}

		m.Record(&plan.Status)
		states = append(states, m.StatesAfterDelivery()...)
		for _, update := range m.Updates {
			setKey(&sink.Updates[0].Status.NotifiedDigests, notify.StateKey(sink.Policy, sink.Sink.Name), notify.DeliveryKey(update))
		}
	}

	notify.SetSinkStatus(sink.Policy, plan.Status)
	for _, state := range states {
		for _, f := range j.findings {
			if f.UID == state.UID {
				setKey(&f.Status.NotifiedStates, state.Key, state.State)
			}
		}
	}
	return text
}

func setKey[V any](m *map[string]V, key string, value V) {
	if *m == nil {
		*m = map[string]V{}
	}
	(*m)[key] = value
}

// runCommands returns the output of each command that a reader of the messages would try.
func (j *journey) runCommands(commands ...string) map[string]string {
	s := &storedResources{}
	for i, f := range j.findings {
		s.put(j.T, load.Findings, f)
		s.put(j.T, load.Updates, &j.sinks[0].Updates[i])
	}

	outputs := map[string]string{}
	for _, command := range commands {
		output, messages := s.run(j.T, strings.Fields(command+" -n team-a")...)
		outputs[command] = strings.Join(strings.Fields(output+messages), " ")
	}
	return outputs
}

func TestEachOutputFollowsAVulnerabilityThroughEveryEnding(t *testing.T) {
	const (
		removed   = "removed: {total: 1, exploited: 1, bySeverity: {high: 1}, top: [{id: CVE-2026-1001, severity: HIGH, exploited: true}]}"
		second    = "{tag: v2, digest: second, verdict: Better, " + removed + "}"
		third     = "{tag: v3, digest: third, verdict: Better, " + removed + "}"
		rejected  = "{tag: v2, digest: second, verdict: Rejected, message: v2 adds CVE-2024-3094., " + removed + "}"
		offersTwo = "proposal: " + second + ", candidates: [" + second + "], "
		offersNew = "proposal: " + third + ", candidates: [" + third + ", " + rejected + "], "
	)
	pull := func(number int) string { return fmt.Sprint("https://git.example.com/shop/pull/", number) }
	withPull := func(number int, fields, reason string) string {
		return "pullRequest: {url: '" + pull(number) + "', " + fields + "}, " + withCondition("PullRequest", "True", reason)
	}

	g, j := NewWithT(t), newJourney(t)
	j.now = j.now.Add(time.Hour)
	g.Expect(j.passDay()).To(HaveEach(ContainSubstring("1. legacy:v1")))

	for _, stage := range []struct {
		name, status string
		// want is in every output, and sent is also in the messages.
		want, sent []string
		// searched replaces want for the command cve, which names only the updates that remove the vulnerability.
		searched []string
	}{
		{name: "ready", status: offersTwo + withPull(1, "state: Open", "PullRequestOpen"), want: []string{"Merge " + pull(1)}},
		{
			name: "a failed check", want: []string{pull(1), "e2e-tests"}, sent: []string{"1. legacy:v1"},
			status: offersTwo + withPull(1, "state: Open, caveat: ChecksFailed, checks: {failed: e2e-tests}", "PullRequestOpen"),
		},
		{
			name: "a conflict", want: []string{"Resolve the conflicts of " + pull(1)}, sent: []string{"1. legacy:v1"},
			status: offersTwo + withPull(1, "state: Open, caveat: Conflicting, leftAlone: true", "PullRequestLeftAlone"),
		},
		{
			name: "a replacement", want: []string{"Merge " + pull(2)}, sent: []string{"1. legacy:v1"},
			status: offersTwo + withPull(2, "state: Open", "PullRequestOpen"),
		},
		{
			name: "a decline", want: []string{"reopen " + pull(2)}, sent: []string{"1. legacy:v1"},
			status: offersTwo + withPull(2, "state: Declined, tag: v2, declinedTags: [v2]", "PullRequestDeclined"),
		},
		{
			name: "a rejection", want: []string{"CVE-2024-3094"}, sent: []string{"1. legacy:v1", "Do not deploy web v2"},
			searched: []string{"No update is known to remove CVE-2026-1001"},
			status: "candidates: [" + rejected + "], " +
				"conditions: [{type: Ready, status: 'True', reason: NoBetterImage, message: v2 adds CVE-2024-3094.}]",
		},
		{name: "another version", status: offersNew + withPull(3, "state: Open", "PullRequestOpen"), want: []string{"Merge " + pull(3)}},
		{
			name: "a merge that is not deployed", want: []string{pull(3), "argocd app sync"}, sent: []string{"1. legacy:v1"},
			status: offersNew + withManualSync + withPull(3, "state: Merged, tag: v3", "PullRequestMerged"),
		},
	} {
		j.setUpdate(stage.status)

		for sink, text := range j.passDay() {
			g.Expect(text).To(match.Substrings(append(stage.want, stage.sent...)...), "%s after %s", sink, stage.name)
		}
		for command, output := range j.runCommands("updates", "fix deployment/web", "cve CVE-2026-1001") {
			want := stage.want
			if strings.HasPrefix(command, "cve") && stage.searched != nil {
				want = stage.searched
			}
			g.Expect(output).To(match.Substrings(want...), "%s after %s", command, stage.name)
		}
		g.Expect(j.passDay()).To(HaveEach(BeEmpty()), "the second day after %s", stage.name)
	}

	j.now = noon.Add(-time.Hour)
	j.setUpdate("state: Obsolete, " + withCondition("Ready", "False", "Obsolete"))
	j.scan(j.findings[0], candorv1alpha1.OutcomeResolved)

	isSuccess := And(MatchRegexp("(?i)fixed"), ContainSubstring("web:v3"), Not(MatchRegexp(`error|evidence 0123|/pull/`)))
	g.Expect(j.runCommands("updates", "fix web", "cve CVE-2026-1001", "why web")).To(HaveEach(isSuccess))
	g.Expect(j.passDay()).To(HaveEach(And(isSuccess, ContainSubstring("CVE-2026-1001 is no longer found"))))
}
