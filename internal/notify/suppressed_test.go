// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
	"github.com/candor-dev/candor/test/support/match"
)

// newClusterTimeline returns a timeline for a ClusterSignalPolicy. The team has a Suppression for the package zlib and one for the Job
// migrate. A ClusterSuppression hides the package curl.
func newClusterTimeline(t *testing.T, format sinkserver.Format, events ...candorv1alpha1.EventType) *timeline {
	t.Helper()
	l := newTimeline(t, format, withEvents(events...), asClusterPolicy)
	rules := suppression.RulesOf([]suppression.Rule{
		{Kind: suppression.KindSuppression, Name: "zlib", Expiration: noon.AddDate(0, 1, 0), Spec: &candorv1alpha1.SuppressionSpec{
			Packages: []string{"zlib"}, Reason: "Not loaded <!channel>", Category: candorv1alpha1.CategoryAcceptedRisk,
		}},
		{Kind: suppression.KindSuppression, Name: "hook", Spec: &candorv1alpha1.SuppressionSpec{
			Workload: &candorv1alpha1.WorkloadReference{Kind: "Job", Name: "migrate"}, Reason: "Runs offline",
		}},
		{Kind: suppression.KindClusterSuppression, Name: "curl", Spec: &candorv1alpha1.SuppressionSpec{Packages: []string{"curl"}}},
	}...)
	l.target.Rules = func(string) (suppression.Rules, bool) { return rules, true }
	l.entries = []findings.Entry{{ID: "CVE-2026-1", Package: "zlib"}, {ID: "CVE-2026-2", Package: "zlib"}, {ID: "CVE-2026-3", Package: "curl"}}
	return l
}

func (l *timeline) suppressed(item history.Item) history.Item {
	item.Suppressed, item.SuppressionTime = true, l.time()
	return item
}

func partlySuppressed(f *candorv1alpha1.Finding) {
	f.Spec.Evidence.SuppressedBy = []string{"zlib", "ClusterSuppression/curl"}
}

func TestEveryFormatAnnouncesASuppression(t *testing.T) {
	server := sinkserver.Start(sinkserver.Options{})
	defer server.Close()
	chat := []string{"team-a/Job/web", "CVE-2026-1", "zlib", "until 2026-04-01T12:00:00Z", "Not loaded"}
	payload := []string{
		`"kind":"FindingSuppressed"`, `"severity":"CRITICAL"`, `"suppressed":{"ids":["CVE-2026-1"],"total":1,"suppressions":[{"name":"zlib",` +
			`"reason":"Not loaded <!channel>","category":"AcceptedRisk","expirationTime":"2026-04-01T12:00:00Z"}]}`,
	}
	const title = "CVE-2026-1 (CRITICAL) suppressed in the cluster"
	for format, want := range map[sinkserver.Format][]string{
		sinkserver.Slack: append([]string{title}, chat...), sinkserver.Teams: append([]string{title}, chat...),
		sinkserver.Alertmanager: append([]string{"CandorSuppressed", "1 suppressed in the cluster"}, chat...),
		sinkserver.Webhook:      payload, sinkserver.CloudEvents: append([]string{"dev.candor.finding.suppressed.v1"}, payload...),
	} {
		t.Run(string(format), func(t *testing.T) {
			l := newClusterTimeline(t, format, candorv1alpha1.EventSuppressed)
			l.deliver()
			l.create("web", partlySuppressed, l.withIDs(l.newID("CVE-2026-9", "HIGH"), l.suppressed(l.newID("CVE-2026-1", "CRITICAL"))))
			messages := l.target.Plan(l.findings, l.now.Add(time.Minute)).Messages
			l.Expect(bodies.Post(t, server, format, messages)).To(BeEmpty())
			l.Expect(l.deliver()).To(Equal([]string{"web Suppressed"}))
			l.Expect(l.bodies).To(HaveExactElements(match.Substrings(want...)))
			reads, writes := l.reads, l.writes
			l.Expect(l.deliver()).To(BeEmpty())
			l.Expect([]int{l.reads, l.writes}).To(Equal([]int{reads, writes}), "the second run costs nothing")
		})
	}
}

func TestOnlyChatSinksOfAClusterPolicyReceiveSuppressedByDefault(t *testing.T) {
	team := newClusterTimeline(t, sinkserver.Slack, candorv1alpha1.EventSuppressed)
	team.target.Policy = newTarget().Policy
	for l, isSent := range map[*timeline]bool{
		newClusterTimeline(t, sinkserver.Slack): true, newClusterTimeline(t, sinkserver.Teams): true,
		newClusterTimeline(t, sinkserver.Webhook): false, newClusterTimeline(t, sinkserver.CloudEvents): false,
		newClusterTimeline(t, sinkserver.Alertmanager): false, team: false,
	} {
		l.deliver()
		l.create("migrate", whollySuppressed, l.withIDs(l.suppressed(l.newID("CVE-2026-1", "HIGH"))))
		isDelivered := len(l.deliver()) > 0
		l.Expect(isDelivered).To(Equal(isSent), string(l.target.Sink.Type))
	}
}

func TestOnlyNewlyHiddenIDsAreAnnounced(t *testing.T) {
	l := newClusterTimeline(t, sinkserver.Slack)
	open, existing := l.newID("CVE-2026-9", "HIGH"), l.suppressed(l.newID("CVE-2026-1", "HIGH"))
	f := l.create("web", partlySuppressed, l.withIDs(open, existing))
	l.Expect(l.deliver()).To(Equal([]string{"CVE-2026-9 New"}), "the Suppression is older than the upgrade")

	byCluster, low := l.suppressed(l.newID("CVE-2026-3", "CRITICAL")), l.suppressed(l.newID("CVE-2026-2", "LOW"))
	l.change(f, l.withIDs(open, existing, byCluster, low))
	l.Expect(l.deliver()).To(BeEmpty())

	low.Severity, low.Change, low.ChangeTime = "CRITICAL", candorv1alpha1.ChangeEscalated, l.time()
	l.change(f, l.withIDs(open, l.newID("CVE-2026-8", "HIGH"), existing, byCluster, low))
	l.Expect(l.deliver()).To(Equal([]string{"CVE-2026-8 New", "web Suppressed"}))
	l.Expect(l.bodies[len(l.bodies)-1]).To(And(ContainSubstring("CVE-2026-2"), Not(MatchRegexp("CVE-2026-[13]"))))

	policies := []candorv1alpha1.SignalPolicy{*l.target.Policy}
	l.Expect(f.Status.NotifiedStates).To(HaveLen(2))
	l.Expect(StateKeysToRemove(policies, f, "default/other")).To(BeEmpty())
	l.Expect(StateKeysToRemove(nil, f, "default/other")).To(HaveLen(2))
}

func TestAHiddenExploitIsAnnouncedWhileItsReportIsMissing(t *testing.T) {
	l := newClusterTimeline(t, sinkserver.Webhook, candorv1alpha1.EventSuppressed)
	l.target.Policy.Spec.ExploitedMinSeverity, l.entries = "LOW", nil
	l.deliver()
	l.create("web", partlySuppressed, l.withIDs(l.newID("CVE-2026-9", "HIGH"), l.suppressed(l.newID("CVE-2026-1", "LOW"))), func(f *candorv1alpha1.Finding) {
		f.Spec.Evidence.SuppressedExploited = []candorv1alpha1.SuppressedExploit{{ExploitedVulnerability: candorv1alpha1.ExploitedVulnerability{ID: "CVE-2026-1"}}}
	})
	l.Expect(l.deliver()).To(Equal([]string{"web Suppressed"}))
}

func TestASuppressedJobIsAnnouncedOnce(t *testing.T) {
	l := newClusterTimeline(t, sinkserver.Slack)
	l.deliver()
	id := l.suppressed(l.newID("CVE-2026-1", "HIGH"))
	f := l.create("migrate", whollySuppressed, l.withIDs(id))
	l.Expect(l.deliver()).To(Equal([]string{"migrate Suppressed"}))
	l.Expect(l.bodies[0]).To(match.Substrings("without expiration", "Runs offline"))
	for _, pause := range []time.Duration{time.Hour, 2 * history.ReturnWindow} {
		closed := closedAs(id, candorv1alpha1.OutcomeWorkloadGone)
		l.change(f, gone, l.withIDs(closed))
		l.Expect(l.deliver()).To(BeEmpty())
		l.now = l.now.Add(pause)
		if pause > history.ReturnWindow {
			id = l.suppressed(l.newID(id.ID, id.Severity))
		}
		id.Change, id.ChangeTime = candorv1alpha1.ChangeReturned, l.time()
		l.change(f, recurs, l.withIDs(id, closed))
		l.Expect(l.deliver()).To(BeEmpty())
	}
	l.create("next-run", inherited, partlySuppressed, whollySuppressed, l.withIDs(id))
	l.Expect(l.deliver()).To(BeEmpty())
}

func TestAHistoryFromAnUpgradeAnnouncesNoSuppression(t *testing.T) {
	l := newClusterTimeline(t, sinkserver.Slack, candorv1alpha1.EventSuppressed)
	l.deliver()
	existing := l.suppressed(knownID("CVE-2026-1", "HIGH"))
	f := l.create("web", partlySuppressed, l.withIDs(existing))
	f.Spec.History.ChangeTime = metav1.Time{}
	l.Expect(l.deliver()).To(BeEmpty())
	l.change(f, l.withIDs(l.newID("CVE-2026-9", "HIGH"), existing))
	l.Expect(l.deliver()).To(BeEmpty())
}

func TestATimeInTheFutureMutesNoSuppression(t *testing.T) {
	l := newClusterTimeline(t, sinkserver.Slack)
	l.target.Policy.Status.Sinks[0].SuppressedEventsStartTime = metav1.NewTime(noon.AddDate(10, 0, 0))
	l.deliver()
	f := l.create("migrate", whollySuppressed, l.withIDs(l.suppressed(l.newID("CVE-2026-1", "HIGH"))))
	f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{suppressedKey(l.target.Policy, "hook"): "2036-03-01T12:00:00Z"}
	l.Expect(l.deliver()).To(Equal([]string{"migrate Suppressed"}))
}

func TestASuppressionOfAnIDThatIsAlreadyHiddenIsAnnounced(t *testing.T) {
	for name, spec := range map[string]*candorv1alpha1.SuppressionSpec{
		"an entry":    {VulnerabilityIDs: []string{"CVE-2026-3"}},
		"the Finding": {Workload: &candorv1alpha1.WorkloadReference{Kind: "Job", Name: "web"}},
	} {
		t.Run(name, func(t *testing.T) {
			l := newClusterTimeline(t, sinkserver.Webhook, candorv1alpha1.EventSuppressed)
			l.deliver()
			f := l.create("web", whollySuppressed, l.withIDs(l.suppressed(l.newID("CVE-2026-3", "HIGH"))))
			f.Spec.Evidence.SuppressedBy = []string{"ClusterSuppression/curl"}
			l.Expect(l.deliver()).To(BeEmpty())

			rules, _ := l.target.Rules("")
			l.target.Rules = func(string) (suppression.Rules, bool) { return rules, true }
			rule := suppression.RuleOf(&candorv1alpha1.Suppression{ObjectMeta: metav1.ObjectMeta{Name: "forever", CreationTimestamp: l.time()}, Spec: *spec}, 0)
			rules = suppression.Join(rules, suppression.RulesOf(rule))
			before := f.DeepCopy()
			l.Expect(HaveSameSuppressions(before, f)).To(BeTrue())
			if rule.SelectsWholeFindings() {
				f.Status.Conditions[0].Message = "Suppressed by forever"
			} else {
				f.Spec.Evidence.SuppressedBy = []string{"forever", "ClusterSuppression/curl"}
			}
			l.Expect(HaveSameSuppressions(before, f)).To(BeFalse())
			l.Expect(l.deliver()).To(Equal([]string{"web Suppressed"}))
			l.Expect(l.bodies).To(HaveExactElements(match.Substrings("CVE-2026-3", "forever")))
			reads, writes := l.reads, l.writes
			l.Expect(l.deliver()).To(BeEmpty())
			l.Expect([]int{l.reads, l.writes}).To(Equal([]int{reads, writes}), "the second run costs nothing")
		})
	}
}

func TestAMessageAboutASuppressionNamesTheExploitedIDs(t *testing.T) {
	l := newClusterTimeline(t, sinkserver.Slack, candorv1alpha1.EventSuppressed)
	l.entries[0].Exploit = &candorv1alpha1.ExploitedVulnerability{ID: "CVE-2026-1"}
	l.deliver()

	l.create("web", partlySuppressed, l.withIDs(l.suppressed(l.newID("CVE-2026-1", "HIGH")), l.suppressed(l.newID("CVE-2026-2", "HIGH"))))
	l.Expect(l.deliver()).To(Equal([]string{"web Suppressed"}))
	l.Expect(l.bodies).To(HaveExactElements(match.Substrings("CVE-2026-2", "exploited: `CVE-2026-1`")))
}
