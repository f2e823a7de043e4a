// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/test/support/builder"
)

// newKyvernoWorkload returns Deployment web with the ReplicaSet and the Pod web-1.
func newKyvernoWorkload(t *testing.T) *fakeCluster {
	c := newCluster(t)
	c.container = ""
	c.reportType = openreports.PolicyReports()
	c.policies[0].Spec.MinSeverity = "MEDIUM"
	c.policies[0].Spec.UnknownSeverity = "HIGH"
	c.deploy(1)
	c.runPod(1, "1")
	return c
}

func onDeployment(results string) *unstructured.Unstructured {
	return builder.KyvernoReport("", "Deployment", "web", results)
}

func onRevision(kind, results string) *unstructured.Unstructured {
	return builder.KyvernoReport("", kind, "web-1", results)
}

// fromLinter returns the report of another tool about the Deployment.
func fromLinter(results string) *unstructured.Unstructured {
	items := []any{}
	for text := range strings.FieldsSeq(results) {
		id, outcome, _ := strings.Cut(text, "=")
		items = append(items, builder.Result("linter", id, "", outcome, "medium"))
	}
	return builder.PolicyReport("", "linter", items, builder.Scope("Deployment", "web"))
}

// write replaces all policy reports a minute later.
func (c *fakeCluster) write(objects ...*unstructured.Unstructured) {
	c.t.Helper()
	c.advance(time.Minute)
	c.results = nil
	for _, object := range objects {
		reports, _ := c.reportType.Read(object)
		c.results = append(c.results, reports...)
	}
	c.reconcile()
}

// states returns the Finding's outcome, followed by that of each ID.
func (c *fakeCluster) states() string {
	var states []string
	for _, item := range slices.Concat(history.OpenEntries(c.finding.Spec.History), history.ClosedEntries(c.finding.Spec.History)) {
		states = append(states, item.ID+"="+cmp.Or(string(item.Outcome), "open"))
	}
	slices.Sort(states)
	return string(c.finding.Spec.Observed) + " " + strings.Join(states, " ")
}

func TestOnlyAPassFixesARuleOfKyverno(t *testing.T) {
	// afterGrace is empty if the grace period changes nothing.
	for name, test := range map[string]struct{ before, after, atOnce, afterGrace string }{
		"a pass":                      {"a/r=fail", "a/r=pass", "Resolved a/r=Resolved", ""},
		"the rule no longer applies":  {"a/r=fail", "a/r=skip", "Resolved a/r=Resolved", ""},
		"a deleted policy":            {"a/r=fail b=pass", "b=pass", "StillPresent a/r=open", "Stale a/r=Stale"},
		"no results":                  {"a=fail", "", "StillPresent a=open", "Stale a=Stale"},
		"all other rules fail":        {"a=fail b=fail", "b=fail", "StillPresent a=open b=open", "StillPresent a=Stale b=open"},
		"a deletion and a fix":        {"a=fail b=fail", "b=pass", "StillPresent a=open b=Resolved", "Stale a=Stale b=Resolved"},
		"a deletion and a new rule":   {"a=fail", "b=fail", "StillPresent a=open b=open", "StillPresent a=Stale b=open"},
		"only the other kind passes":  {"a/r=fail", "a=pass", "StillPresent a/r=open", "Stale a/r=Stale"},
		"an exception":                {"a=fail", "a=excepted", "OutOfPolicy a=OutOfPolicy", ""},
		"an exception as a pass":      {"a=fail", "a=excepted-pass", "OutOfPolicy a=OutOfPolicy", ""},
		"the other kind is excepted":  {"a/r=fail", "a=excepted", "OutOfPolicy a/r=OutOfPolicy", ""},
		"an error":                    {"a=fail", "a=error", "StillPresent a=open", "Stale a=Stale"},
		"an error of an unrated rule": {"a/r=unrated", "a/r=error", "StillPresent a/r=open", "Stale a/r=Stale"},
		"an error of another policy":  {"a=fail b=pass", "a=fail b=error", "StillPresent a=open", ""},
		"an error of another rule":    {"a/r=fail", "a/r=pass a/s=error", "Resolved a/r=Resolved", ""},
		"an error and a fix": {
			"a/r=fail b=fail c=fail", "a/r=error b=pass c=fail", "StillPresent a/r=open b=Resolved c=open", "StillPresent a/r=Stale b=Resolved c=open",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := newKyvernoWorkload(t)
			c.write(onDeployment(test.before))
			c.write(onDeployment(test.after))
			g.Expect(c.states()).To(Equal(test.atOnce))

			c.advance(grace)
			g.Expect(c.states()).To(Equal(cmp.Or(test.afterGrace, test.atOnce)))
			g.Expect(c.finding.Spec.Tracking.RuleProofs).To(BeEmpty())
			g.Expect(c.writesDuring(c.restart)).To(BeZero())
		})
	}
}

func TestAPodThatAwaitsItsReportCostsNoWrite(t *testing.T) {
	g := NewWithT(t)
	c := newKyvernoWorkload(t)
	workload := onDeployment("a=pass")
	c.write(workload, onRevision("Pod", "probes/all=fail"))
	g.Expect(c.writesDuring(func() {
		c.write(workload)
		c.write(workload, onRevision("Pod", "probes/all=fail"))
	})).To(BeZero())

	c.write(workload)
	c.advance(RolloutTime)
	g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("rule probes/all"))
	g.Expect(c.writesDuring(c.restart)).To(BeZero())
	c.advance(grace)
	g.Expect(c.finding.Spec).To(And(HaveField("Observed", isStale), HaveField("ObservedReason", ContainSubstring("rule probes/all"))))
}

func TestAnEndedRuleStaysEndedWithoutAResult(t *testing.T) {
	c := newKyvernoWorkload(t)
	c.write(onDeployment("a=fail"))
	c.write(onDeployment("a=excepted"))
	c.write(onDeployment("b=pass"))
	c.advance(grace)
	NewWithT(t).Expect(c.states()).To(Equal("OutOfPolicy a=OutOfPolicy"))

	c.write(onDeployment("b=fail"))
	NewWithT(t).Expect(c.states()).To(Equal("StillPresent a=OutOfPolicy b=open"))
}

func TestAnUpgradeOfThePoliciesKeepsTheDates(t *testing.T) {
	for name, between := range map[string]string{
		"neither kind has results": "c=pass",
		"one policy comes first":   "a=fail",
		"both kinds have results":  "a/r=fail b/r=fail a=fail b=fail",
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := newKyvernoWorkload(t)
			c.write(onDeployment("a/r=fail b/r=fail"))
			since := c.item("a/r").FirstSeenTime

			c.write(onDeployment(between))
			g.Expect(int(c.finding.Spec.History.Total)).To(Equal(max(2, len(strings.Fields(between)))))
			c.write(onDeployment("a=fail b=fail"))
			g.Expect(c.states()).NotTo(ContainSubstring("Resolved"))
			g.Expect(history.OpenEntries(c.finding.Spec.History)).To(And(HaveLen(2), HaveEach(HaveField("FirstSeenTime", since))))
		})
	}
}

func TestAnotherRuleOfAPolicyHasItsOwnDates(t *testing.T) {
	for _, results := range []string{"a/r=fail a/a=fail", "a/r=pass a=fail", "a/r=fail b=fail"} {
		c := newKyvernoWorkload(t)
		c.write(onDeployment("a/r=fail"))
		c.write(onDeployment(results))
		NewWithT(t).Expect(history.OpenEntries(c.finding.Spec.History)).To(
			ContainElement(HaveField("FirstSeenTime.Time", BeTemporally("==", c.now))), results)
	}
}

func TestTheResultsOfAllResourcesDecideARule(t *testing.T) {
	for name, test := range map[string]struct{ deployment, replicaSet, pod, want string }{
		"the usual exception":        {"excepted", "fail", "excepted", "OutOfPolicy a/r=OutOfPolicy"},
		"the Pod is not excepted":    {"excepted", "fail", "fail", "StillPresent a/r=open"},
		"only the Pod is excepted":   {"pass", "fail", "excepted", "StillPresent a/r=open"},
		"an error next to a pass":    {"pass", "pass", "error", "Stale a/r=Stale"},
		"an error next to a failure": {"error", "error", "unrated", "StillPresent a/r=open"},
	} {
		c := newKyvernoWorkload(t)
		c.write(onDeployment("a/r=fail"))
		c.write(onDeployment("a/r="+test.deployment), onRevision("ReplicaSet", "a/r="+test.replicaSet), onRevision("Pod", "a/r="+test.pod))
		c.advance(grace)
		NewWithT(t).Expect(c.states()).To(Equal(test.want), name)
	}
}

func TestAPassProvesNothingNextToAnInvalidReport(t *testing.T) {
	c := newKyvernoWorkload(t)
	c.write(onDeployment("a=fail b=fail"))
	c.write(onDeployment("a=pass b=fail"), onRevision("Pod", "=fail"))
	c.advance(grace)
	NewWithT(t).Expect(c.states()).To(Equal("StillPresent a=Stale b=open"))
}

func TestAnotherToolNeedsAPassOnlyIfItReportsPasses(t *testing.T) {
	for other, want := range map[string]string{"": "Resolved x=Resolved", "y=skip": "Resolved x=Resolved", "y=pass": "StillPresent x=open"} {
		c := newKyvernoWorkload(t)
		c.write(fromLinter("x=fail " + other))
		NewWithT(t).Expect(c.finding.Spec.Tracking.RuleProofs).To(BeEmpty())
		c.write(fromLinter(other))
		NewWithT(t).Expect(c.states()).To(Equal(want), other)
	}
}

func TestEachToolInAFindingKeepsItsOwnProof(t *testing.T) {
	g := NewWithT(t)
	c := newKyvernoWorkload(t)
	c.write(onRevision("Pod", "a=fail"), fromLinter("x=fail y=fail"))
	c.write(onRevision("Pod", "a=fail"), fromLinter("y=fail"))
	g.Expect(c.states()).To(Equal("StillPresent a=open x=Resolved y=open"))

	c.write(fromLinter("z=fail"))
	c.write(fromLinter(""))
	c.advance(grace)
	g.Expect(c.states()).To(Equal("Stale a=Stale x=Resolved y=Resolved z=Resolved"))
}

func TestLongIDsKeepTheirRecordsAndSuppressionsWithoutAResult(t *testing.T) {
	g := NewWithT(t)
	c := newKyvernoWorkload(t)
	policy := strings.Repeat("long-", 14) + "policy"
	c.write(onDeployment(policy + "/a=fail " + policy + "/b=fail"))
	c.suppress(candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{policy + "/b"}})
	g.Expect(c.finding.Spec.Evidence.Suppressed).To(BeEquivalentTo(1))
	g.Expect(c.writesDuring(func() { c.write(onDeployment("c=pass")) })).To(BeZero())
	g.Expect(c.writesDuring(func() { c.write(onDeployment(policy + "/a=fail")) })).To(BeZero())
}

func TestAnIDCanBeSuppressedAsEachOutputShowsIt(t *testing.T) {
	id := strings.Repeat("long-", 60) + "policy"
	for shown, want := range map[string]bool{
		id[:61] + "…": true, id[:67] + "…": true, id[:253] + "…": true, id[:61]: false, "long-…": false, id[1:62] + "…": false,
	} {
		c := newKyvernoWorkload(t)
		c.write(onDeployment(id + "=fail"))
		c.suppress(candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{shown}})
		isSuppressed := c.finding.Spec.Evidence.Suppressed == 1
		NewWithT(t).Expect(isSuppressed).To(Equal(want), shown)
	}
}

func TestARuleThatNeverPassesIsNeverFixed(t *testing.T) {
	outcomes := []string{"fail", "fail", "unrated", "error", "excepted", "excepted-pass"}
	for seed := range uint64(40) {
		g := NewWithT(t)
		random := rand.New(rand.NewPCG(seed, 0))
		draw := func() string {
			results := "other=pass"
			for _, id := range []string{"a", "a/r", "b/r", "b/s"} {
				if random.IntN(3) == 0 {
					results += " " + id + "=" + outcomes[random.IntN(len(outcomes))]
				}
			}
			return results
		}

		c := newKyvernoWorkload(t)
		c.write(onDeployment("a/r=fail"))
		for range 12 {
			c.write(onDeployment(draw()), onRevision("Pod", draw()))
			c.advance(time.Duration(random.IntN(2)) * grace)
			g.Expect(c.states()).NotTo(ContainSubstring("Resolved"), "seed %d", seed)
		}

		c.write(onDeployment("other=pass"))
		c.advance(grace)
		g.Expect(c.states()).NotTo(MatchRegexp("Resolved|open"), "seed %d", seed)
	}
}

func TestOnlyAPodFixesARuleThatOnlyPodsFail(t *testing.T) {
	for name, other := range map[string]*unstructured.Unstructured{"the workload passes": onDeployment("a=pass"), "another tool": fromLinter("")} {
		g := NewWithT(t)
		c := newKyvernoWorkload(t)
		c.write(other, onRevision("Pod", "a=fail"))
		g.Expect(c.writesDuring(func() { c.write(other) })).To(BeZero(), name)
		g.Expect(c.writesDuring(c.restart)).To(BeZero(), name)

		c.write(other, onRevision("Pod", "a=pass"))
		g.Expect(c.states()).To(Equal("Resolved a=Resolved"), name)
	}
}

func TestARuleForPodsKeepsItsProofWhenAnotherRuleIsFixed(t *testing.T) {
	c := newKyvernoWorkload(t)
	c.write(onDeployment("a=pass b=fail"), onRevision("Pod", "a=fail b=fail"))
	c.write(onDeployment("a=pass b=pass"))
	NewWithT(t).Expect(c.states()).To(Equal("StillPresent a=open b=Resolved"))
	c.advance(grace)
	NewWithT(t).Expect(c.states()).To(Equal("Stale a=Stale b=Resolved"))
}

func TestAnErrorOfAToolWithoutPassesIsNoFix(t *testing.T) {
	c := newKyvernoWorkload(t)
	c.write(fromLinter("x/r=fail y=fail"))
	c.write(fromLinter("x=error y=fail"))
	NewWithT(t).Expect(c.states()).To(Equal("StillPresent x/r=open y=open"))
}

func TestAStaleFindingIsNotReopenedToAwaitAResult(t *testing.T) {
	c := newKyvernoWorkload(t)
	c.write(onDeployment("a=fail"))
	c.write()
	c.advance(grace)
	c.restart()
	c.write(onDeployment("b=pass"))
	NewWithT(t).Expect(c.states()).To(Equal("Stale a=open"))
}

func TestAnErrorThatAnEarlierVersionStoredEndsWithoutAFix(t *testing.T) {
	c := newKyvernoWorkload(t)
	report := onDeployment("a/r=error b=fail")
	c.results, _ = c.reportType.Read(report)
	c.results[0].Entries[1].IsError = false
	c.reconcile()

	c.write(report)
	c.write(onDeployment("a/r=pass b=fail"))
	NewWithT(t).Expect(c.states()).To(Equal("StillPresent a/r=Stale b=open"))
}

func TestAnExceptionOutlastsTheReportOfItsWorkload(t *testing.T) {
	g := NewWithT(t)
	c := newKyvernoWorkload(t)
	replicaSet := onRevision("ReplicaSet", "a/r=fail")
	pod := onRevision("Pod", "a/r=excepted")
	c.write(onDeployment("a/r=fail"), replicaSet)
	c.write(onDeployment("a/r=excepted"), replicaSet, pod)

	g.Expect(c.writesDuring(func() {
		c.write(replicaSet, pod)
		c.advance(grace)
		c.write(fromLinter(""), replicaSet, pod)
	})).To(BeZero())
	g.Expect(c.states()).To(Equal("OutOfPolicy a/r=OutOfPolicy"))

	c.write(onDeployment("a/r=fail"), replicaSet, pod)
	g.Expect(c.states()).To(Equal("StillPresent a/r=open"))
}
