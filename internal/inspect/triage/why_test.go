// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

func withCondition(condition string, status metav1.ConditionStatus, reason, message string) findingOption {
	return func(f *candorv1alpha1.Finding) {
		f.Status.Conditions = append(f.Status.Conditions, metav1.Condition{Type: condition, Status: status, Reason: reason, Message: message})
	}
}

func TestEachStepHasAReason(t *testing.T) {
	pending := withCondition(candorv1alpha1.ConditionExplained, metav1.ConditionFalse, candorv1alpha1.ReasonPending, "The LLM has not responded yet.")
	exhausted := builder.Policy("team-a", "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
		p.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionBudgetExhausted, Status: metav1.ConditionTrue, Message: "The budget resets at 13:00."}}
	})
	operatingPolicy := func(conditions ...metav1.Condition) *candorv1alpha1.OperatingPolicy {
		p := &candorv1alpha1.OperatingPolicy{Status: candorv1alpha1.OperatingPolicyStatus{Conditions: conditions}}
		p.Spec.ExploitData = &candorv1alpha1.ExploitData{KEV: &candorv1alpha1.DataSource{File: "kev.json"}}
		return p
	}
	expired := builder.Suppression("team-a", "old", "", func(s *candorv1alpha1.Suppression) {
		s.Spec.Workload = &candorv1alpha1.WorkloadReference{Kind: "Deployment", Name: "web"}
		s.Spec.ExpiresAt = new(daysFromNoon(-3))
	})
	for name, test := range map[string]struct {
		changes      []findingOption
		history      History
		step, result string
	}{
		"seen": {
			changes: []findingOption{withCondition(candorv1alpha1.ConditionVerified, metav1.ConditionTrue, "StillPresent", "Present in the latest VulnerabilityReport.")},
			step:    "Seen", result: "24h ago",
		},
		"exploited": {changes: []findingOption{withExploits(xz)}, step: "Exploited", result: yes},
		"without exploit data": {
			history: History{OperatingPolicy: &candorv1alpha1.OperatingPolicy{}},
			step:    "Exploited", result: unknown,
		},
		"before the first download": {
			history: History{OperatingPolicy: operatingPolicy()}, step: "Exploited", result: unknown,
		},
		"with outdated exploit data": {
			history: History{OperatingPolicy: operatingPolicy(metav1.Condition{Type: candorv1alpha1.ConditionExploitDataAvailable, Status: metav1.ConditionFalse, Message: "The data is 9 days old."})},
			step:    "Exploited", result: unknown,
		},
		"not exploited": {
			history: History{OperatingPolicy: operatingPolicy(metav1.Condition{Type: candorv1alpha1.ConditionExploitDataAvailable, Status: metav1.ConditionTrue})},
			step:    "Exploited", result: no,
		},
		"with a CVE ID in lowercase": {
			changes: []findingOption{func(f *candorv1alpha1.Finding) {
				f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: "cve-2024-1234"}}
			}},
			history: History{OperatingPolicy: operatingPolicy(metav1.Condition{Type: candorv1alpha1.ConditionExploitDataAvailable, Status: metav1.ConditionTrue})},
			step:    "Exploited", result: no,
		},
		"with an advisory ID instead of a CVE ID": {
			changes: []findingOption{func(f *candorv1alpha1.Finding) {
				f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: "SUSE-SU-2023:3794-1"}}
			}},
			history: History{OperatingPolicy: operatingPolicy(metav1.Condition{Type: candorv1alpha1.ConditionExploitDataAvailable, Status: metav1.ConditionTrue})},
			step:    "Exploited", result: unknown,
		},
		"without a readable policy": {history: History{LacksPolicies: true}, step: "Notified", result: unknown},
		"without a policy":          {step: "Notified", result: no},
		"without a sink":            {history: History{Policies: []candorv1alpha1.SignalPolicy{*exhausted}}, step: "Notified", result: no},
		"with an exhausted budget": {
			changes: []findingOption{pending}, history: History{Policies: []candorv1alpha1.SignalPolicy{*exhausted}},
			step: "Explained", result: no,
		},
		"suppressed": {changes: []findingOption{markSuppressed}, step: "Suppressed", result: yes},
		"after a Suppression expired": {
			history: History{Rules: suppression.RulesOf(suppression.RuleOf(expired, 0))},
			step:    "Suppressed", result: no,
		},
		"due":                 {changes: []findingOption{withDeadlineInDays(3)}, step: "Due", result: "in 3d"},
		"overdue":             {changes: []findingOption{withDeadlineInDays(-3)}, step: "Due", result: "3d ago"},
		"without a deadline":  {step: "Due", result: no},
		"with a recent event": {history: History{Events: []corev1.Event{{Reason: "Recurred", Message: "Detected\nagain", LastTimestamp: daysFromNoon(-1)}}}, step: "Event", result: "24h ago"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFinding("web", "HIGH", test.changes...)
			test.history.Finding = &f
			NewWithT(t).Expect(test.history.Steps(noon)).To(ContainElement(And(
				HaveField("Name", test.step), HaveField("Result", test.result), HaveField("Reason", golden.Message(t)),
			)))
		})
	}
}

func TestARowThatWouldSayNothingIsOmitted(t *testing.T) {
	g := NewWithT(t)
	g.Expect((&History{Finding: webFinding()}).Steps(noon)).NotTo(ContainElement(HaveField("Name", "Explained")), "without an LLM")
	g.Expect((&History{Finding: webFinding(withStatus("firstSeenTime: null"))}).Steps(noon)).To(HaveExactElements(HaveField("Name", "Seen")))
}

func TestATeamMemberLearnsWhetherTheClustersPolicyHasNotifiedAnyone(t *testing.T) {
	for states, want := range map[string]string{"{a1: HIGH/0}": yes, "{a1: ''}": no, "{}": unknown} {
		h := History{Finding: webFinding(withStatus("clusterPolicies: [platform], notifiedStates: " + states))}
		NewWithT(t).Expect(h.notifiedSteps(noon)).To(HaveExactElements(
			And(HaveField("Result", want), HaveField("Reason", HavePrefix("ClusterSignalPolicy platform: ")))), states)
	}
}

func TestTheObservedReasonIsShownOnce(t *testing.T) {
	const reason = "Pod web-a still runs the old image."
	for _, message := range []string{reason, "Present in the latest VulnerabilityReport."} {
		f := newFinding("web", "HIGH", withCondition(candorv1alpha1.ConditionVerified, metav1.ConditionTrue, "StillPresent", message))
		f.Spec.ObservedReason = reason
		NewWithT(t).Expect(strings.Count((&History{Finding: &f}).Steps(noon)[0].Reason, reason)).To(Equal(1))
	}
}

func TestAReplacedFindingRefersToItsSuccessor(t *testing.T) {
	g, old, successor := NewWithT(t), newFinding("shop-1", "HIGH"), newFinding("shop", "HIGH")
	old.Spec.Observed, successor.Spec.Replaces = candorv1alpha1.OutcomeReplaced, findings.WorkloadsOf(&old)
	sidecar := *successor.DeepCopy()
	sidecar.Name, sidecar.Spec.Source.Container = "shop-sidecar", "sidecar"
	h := History{Finding: &old, Others: []candorv1alpha1.Finding{old, sidecar, successor}}
	g.Expect(h.Steps(noon)).To(HaveExactElements(HaveField("Name", "Seen"), WhyRow{
		"Replaced", yes, "The history continues in the Finding for Deployment/shop: kubectl candor why shop -n team-a",
	}))
	h.Others = nil
	g.Expect(h.Steps(noon)[1].Reason).To(HaveSuffix("kubectl get findings -n team-a"))
}

func TestExplainedStepNamesAuditModeAndLabelsTheResponse(t *testing.T) {
	g, h := NewWithT(t), History{Finding: &candorv1alpha1.Finding{}, OperatingPolicy: &candorv1alpha1.OperatingPolicy{}}
	h.Finding.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionExplained, Reason: candorv1alpha1.ReasonPending}}
	g.Expect(h.explainedStep().Reason).NotTo(ContainSubstring("Audit"))
	h.OperatingPolicy.Spec.Mode = candorv1alpha1.ModeAudit
	g.Expect(h.explainedStep().Reason).To(ContainSubstring("Audit mode"))
	h.Finding.Status.Conditions[0].Status = metav1.ConditionTrue
	h.Finding.Status.Hypotheses = []candorv1alpha1.Hypothesis{{Cause: "Upgrade to 9.9.9."}}
	g.Expect(h.explainedStep().Reason).To(HaveSuffix("not verified: Upgrade to 9.9.9."))
}

func TestOnlyAnExpiredSuppressionOfTheFindingsEntriesIsCited(t *testing.T) {
	f := newFinding("web", "HIGH", scanned(-9, high("CVE-2026-1")))
	for id, isCited := range map[string]bool{"CVE-2026-1": true, "CVE-2026-2": false} {
		expired := builder.Suppression("team-a", "old", "")
		expired.Spec.VulnerabilityIDs = []string{id}
		expired.Spec.ExpiresAt = new(daysFromNoon(-3))

		h := History{Finding: &f, Rules: suppression.RulesOf(suppression.RuleOf(expired, 0))}
		NewWithT(t).Expect(strings.Contains(h.suppressedStep(noon).Reason, "old expired")).To(Equal(isCited), id)
	}
}

func TestAStepCitesOnlyTheFactsThatApply(t *testing.T) {
	operating := fromYAML[candorv1alpha1.OperatingPolicy]("spec: {exploitData: {kev: {}}}, status: {conditions: [{type: ExploitDataAvailable, status: 'True'}, " +
		"{type: LLMPaused, status: 'True', message: Paused.}, {type: BudgetExhausted, status: 'False', message: Within.}]}")
	explanation := fromYAML[candorv1alpha1.Explanation]("status: {conditions: [{type: Ready, message: Queued.}]}")
	rules := ruleSetOf(newRule("active", -9, 9, wholeWorkload), newRule("other", -9, -1, "workload: {kind: Deployment, name: db}"))
	event := corev1.Event{Reason: "Repeated", Series: &corev1.EventSeries{LastObservedTime: metav1.MicroTime(daysFromNoon(-3))}}
	for name, test := range map[string]struct {
		finding *candorv1alpha1.Finding
		want    string
	}{
		"no status":              {webFinding(withStatus("firstSeenTime: null")), "^Seen unknown"},
		"ransomware":             {webFinding(withEvidence("exploited: [{id: A, ransomware: true}]")), "^Exploited yes.*ransomware attacks.$"},
		"a suppressed exploit":   {webFinding(withEvidence("suppressedExploited: [{id: A, suppressedBy: r}]")), "^Exploited yes.*suppressed by r"},
		"an ended Finding":       {webFinding(markResolved), "^Exploited unknown"},
		"no evidence":            {webFinding(withoutEvidence), "^Exploited no"},
		"unchecked suppressions": {webFinding(withEvidence("suppressed: 1")), "^Exploited unknown"},
		"checked suppressions":   {webFinding(withEvidence("suppressed: 1, suppressedExploitedTotal: 0")), "^Exploited no"},
		"delays":                 {webFinding(withStatus("conditions: [{type: Explained, reason: Pending, message: Pending.}]")), "^Explained no Pending. Paused. Queued.$"},
		"suppressed entries":     {webFinding(withEvidence("suppressed: 1, suppressedBy: [r]")), "^Suppressed no.* 1 of 2 .*: r.$"},
		"no deadline at the end": {webFinding(markResolved), "^Due no Only open"},
		"a missed deadline":      {webFinding(withDeadlineInDays(-3), withStatus("conditions: [{type: Overdue, message: Missed.}]")), "^Due 3d ago Missed.$"},
		"a series of events":     {webFinding(), "^Event 3d ago"},
	} {
		h := History{Finding: test.finding, OperatingPolicy: &operating, Explanation: &explanation, Rules: rules.Rules, Events: []corev1.Event{event}}
		var rows []string
		for _, step := range h.Steps(noon) {
			rows = append(rows, step.Name+" "+step.Result+" "+step.Reason)
		}
		NewWithT(t).Expect(rows).To(ContainElement(MatchRegexp(test.want)), name)
	}
}

func TestScoresAloneAreNoExploitData(t *testing.T) {
	operating := fromYAML[candorv1alpha1.OperatingPolicy]("spec: {exploitData: {epss: {}}}")
	NewWithT(t).Expect(DescribeMissingExploitData(&operating, false)).To(ContainSubstring("spec.exploitData.kev"))
}

func TestANotificationNamesItsClusterPolicyAndTheRefusedRecipients(t *testing.T) {
	platform := fromYAML[candorv1alpha1.ClusterSignalPolicy]("metadata: {name: platform}, spec: {providers: [trivy], sinks: [{name: mail, type: Email}]}, " +
		"status: {sinks: [{name: mail, startTime: '2026-12-01T00:00:00Z', summaryTime: '2026-12-01T00:00:00Z', refusedRecipients: [{address: a@example.com}]}]}")
	f := webFinding(withSpec("severity: HIGH"), withStatus("clusterPolicies: [platform]"))
	h := History{Finding: f, Policies: policy.Set{Cluster: []candorv1alpha1.ClusterSignalPolicy{platform}}.All()}
	NewWithT(t).Expect(h.notifiedSteps(noon)).To(ConsistOf(And(
		HaveField("Result", yes), HaveField("Reason", match.Substrings("ClusterSignalPolicy platform/mail", "a@example.com")))))
}

func TestAnotherScannersFindingIsNoSuccessor(t *testing.T) {
	h := History{Finding: webFinding(withSpec("observed: Replaced")), Others: []candorv1alpha1.Finding{*webFinding(fromProvider("rhacs"))}}
	NewWithT(t).Expect(h.replacedStep().Reason).To(ContainSubstring("kubectl get findings"))
}

func TestOtherTeamsSinksAreMentionedOnlyIfNoSinkSelectsTheOwner(t *testing.T) {
	g := NewWithT(t)
	h := History{Finding: &candorv1alpha1.Finding{}, Policies: make([]candorv1alpha1.SignalPolicy, 1)}
	h.Policies[0].Name = "default"
	h.Policies[0].Spec.Sinks = []candorv1alpha1.Sink{{Name: "payments", Owners: []string{"payments"}}, {Name: "web", Owners: []string{"web"}}}

	h.Finding.Labels = map[string]string{candorv1alpha1.LabelOwner: "web"}
	g.Expect(h.notifiedSteps(time.Time{})).To(ConsistOf(HaveField("Reason", HavePrefix("default/web: "))))

	h.Finding.Labels[candorv1alpha1.LabelOwner] = "search"
	g.Expect(h.notifiedSteps(time.Time{})).To(ConsistOf(HaveField("Reason", HavePrefix("No sink selects the Finding's owner."))))
}

func TestAnImageThatAwaitsAFixHasFinishedItsSearch(t *testing.T) {
	u := &candorv1alpha1.ImageUpdate{}
	NewWithT(t).Expect(isSearching(&nextstep.Update{Step: nextstep.At(u, time.Time{})})).To(BeTrue())

	u.Status.Advice = &candorv1alpha1.Advice{Action: candorv1alpha1.AdviceAwaitFix}
	u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionReady, Reason: candorv1alpha1.ReasonNoCandidates}}
	NewWithT(t).Expect(isSearching(&nextstep.Update{Step: nextstep.At(u, time.Time{})})).To(BeFalse())
}
