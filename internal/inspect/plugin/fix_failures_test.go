// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/match"
)

// addFailing adds a Finding about StatefulSet web whose history has the IDs of the entries.
func (n *scannedNamespace) addFailing(name, provider string, entries []candorv1alpha1.Entry, change ...func(*candorv1alpha1.Finding)) {
	f := newFinding(name, "HIGH")
	f.Spec.Source = candorv1alpha1.Source{Provider: provider, Kind: "StatefulSet", Name: "web"}
	f.Spec.Evidence.Top, f.Spec.History = entries, &candorv1alpha1.History{}
	for _, e := range entries {
		dates := candorv1alpha1.EntryDates{Severity: candorv1alpha1.Severity(e.Severity), FirstSeenTime: metav1.NewTime(noon)}
		f.Spec.History.Open = append(f.Spec.History.Open, candorv1alpha1.EntryGroup{IDs: e.ID, EntryDates: dates})
	}
	for _, c := range change {
		c(&f)
	}
	n.store("Finding", name, &f)
}

func newFailingNamespace(t *testing.T) *scannedNamespace {
	n := newScannedNamespace(t)
	check := func(id, remediation string) any {
		c := builder.Check(id, "HIGH", false, "password: hunter2")
		if id != "KSV109" {
			c["messages"] = []any{"Container proxy fails.", "Container app\nfails."}
		}
		c["title"], c["remediation"] = "Title of "+id, remediation
		return c
	}
	n.items = append(n.items, *builder.CheckReport("ConfigAuditReport", "team-a", "StatefulSet", "web", []any{
		check("AVD-KSV-0014", "Set readOnlyRootFilesystem\n  to true.\x1b"), check("KSV017", "Drop privileges."), check("KSV109", "Use a Secret."),
	}))
	n.addFailing("web-config", "trivy/config", []candorv1alpha1.Entry{
		{ID: "KSV017", Severity: "HIGH", Message: "Accepted."},
		{ID: "KSV014", Severity: "HIGH", Message: "The root is writable."},
		{ID: "KSV109", Severity: "CRITICAL"},
	}, func(f *candorv1alpha1.Finding) {
		f.Spec.History.Open[0].Suppressed, f.Spec.Evidence.Suppressed = true, 1
		f.Spec.Evidence.Top = f.Spec.Evidence.Top[:2] // the evidence of a large Finding omits entries
	})
	return n
}

func TestFixShowsTheRemediationOfEachFailedCheck(t *testing.T) {
	n := newFailingNamespace(t)
	output, messages := n.run(t, "fix", "statefulset/web", "-n=team-a")
	n.Expect(messages).To(BeEmpty())
	n.Expect(output).To(Equal(`StatefulSet/web in namespace team-a (provider trivy/config)

CRITICAL KSV109: Title of KSV109
  To fix: Use a Secret.

HIGH KSV014
  Container app fails.
  Container proxy fails.
  To fix: Set readOnlyRootFilesystem to true.

This list omits the suppressed entries (1).
`))
	output, _ = n.run(t, "fix", "web-config", "-n=team-a", "-o=json")
	n.Expect(output).To(And(ContainSubstring(`"remediation": "Use a Secret."`), Not(ContainSubstring("hunter2"))))
}

func TestFixSaysWhyARemediationIsMissing(t *testing.T) {
	n := newFailingNamespace(t)
	n.forbidden = []string{"ConfigAuditReport"}
	output, messages := n.run(t, "fix", "web-config", "-n=team-a")
	n.Expect(output).To(ContainSubstring("HIGH KSV014: The root is writable."))
	n.Expect(messages).To(ContainSubstring("you cannot list configauditreports"))

	n.forbidden = nil
	n.addFailing("web-rbac", "trivy/rbac", []candorv1alpha1.Entry{{ID: "KSV041", Severity: "HIGH"}})
	_, messages = n.run(t, "fix", "web-rbac", "-n=team-a")
	n.Expect(messages).To(ContainSubstring("No RbacAssessmentReport has KSV041"))
}

func TestFixNamesTheComplianceRemediationOfItsOwnScan(t *testing.T) {
	n := newScannedNamespace(t)
	result := func(scan, rule string, isAutomated bool) unstructured.Unstructured {
		r := builder.CheckResult("team-a", scan, rule, "FAIL", "high")
		r.Object["description"], r.Object["instructions"] = "Title\nDisable the\nlogin.", "token=hunter2"
		if labels := r.GetLabels(); isAutomated {
			labels["compliance.openshift.io/automated-remediation"] = ""
			r.SetLabels(labels)
		}
		return *r
	}
	n.items = append(n.items, result("other", "audit", true), result("web", "audit", true), result("web", "root", false))
	n.addFailing("scan", "compliance", []candorv1alpha1.Entry{{ID: "audit", Severity: "HIGH"}, {ID: "root", Severity: "HIGH"}})
	output, _ := n.run(t, "fix", "scan", "-n=team-a")
	n.Expect(output).To(match.Substrings("ComplianceRemediation web-audit in namespace team-a", "To fix: Disable the login."))
	n.Expect(output).NotTo(ContainSubstring("hunter2"))
}

func TestFixShowsAllFindingsOfAWorkload(t *testing.T) {
	n := newFailingNamespace(t)
	n.addFailing("web-secrets", "trivy/secrets", []candorv1alpha1.Entry{{ID: "stripe-key", Severity: "CRITICAL", Package: "app/.env", Message: "Stripe"}})
	n.addFailing("web-unscanned", coverage.Provider, []candorv1alpha1.Entry{{ID: "NeverScanned", Severity: "HIGH"}})
	output, messages := n.run(t, "fix", "statefulset/web", "-n=team-a")
	n.Expect(output).To(MatchRegexp(`(?s)KSV014.*CRITICAL stripe-key in app/.env: Stripe\n  To fix: Revoke`))
	n.Expect(messages).To(ContainSubstring("is not scanned"))

	n.scan("web", "web", []any{debianVulnerability("CVE-1", "CRITICAL", "libssl3", "1.0-10")})
	output, _ = n.run(t, "fix", "statefulset/web", "-n=team-a")
	n.Expect(output).To(MatchRegexp(`(?s)libssl3.*KSV014.*stripe-key`))
	output, _ = n.run(t, "fix", "statefulset/web", "-n=team-a", "-o=json")
	n.Expect(output).To(And(ContainSubstring("libssl3"), ContainSubstring("omits the workload's Finding web-secrets"), Not(ContainSubstring("failures"))))
}

func TestFixShowsTheMessagesOfTheCurrentRevision(t *testing.T) {
	n := newScannedNamespace(t)
	audit := func(deployment, name string, revision int, containers ...string) {
		n.store("ReplicaSet", name, builder.ReplicaSet(builder.Deployment("team-a", deployment), "team-a", name, revision))
		var checks []any
		for _, container := range containers {
			checks = append(checks, builder.Check("KSV014", "HIGH", false, container+" fails."))
		}
		n.items = append(n.items, *builder.CheckReport("ConfigAuditReport", "team-a", "ReplicaSet", name, checks))
	}
	audit("web", "web-old", 1, "backend", "proxy", "sidecar")
	audit("web", "web-new", 2, "proxy", "sidecar")
	audit("shop", "shop-new", 3, "cart")
	n.addFailing("web", "trivy/config", []candorv1alpha1.Entry{{ID: "KSV014", Severity: "HIGH", Message: "backend fails."}},
		func(f *candorv1alpha1.Finding) { f.Spec.Source.Kind = "Deployment" })

	output, messages := n.run(t, "fix", "web", "-n=team-a")
	n.Expect(messages).To(BeEmpty())
	n.Expect(output).To(And(ContainSubstring("HIGH KSV014\n  proxy fails.\n  sidecar fails.\n"), Not(MatchRegexp("backend|cart"))))

	n.forbidden = []string{"ReplicaSet"}
	output, messages = n.run(t, "fix", "web", "-n=team-a")
	n.Expect(output).To(ContainSubstring("HIGH KSV014 (last known): backend fails."))
	n.Expect(messages).To(ContainSubstring("ReplicaSets could not be listed"))
}

func TestFixShowsEachRemedyOfKyvernoOnceAndInFull(t *testing.T) {
	n := newScannedNamespace(t)
	n.store("Pod", "web-0", builder.Pod("team-a", "web-0", builder.StatefulSet("team-a", "web"), "StatefulSet"))
	n.items = append(n.items, *builder.KyvernoReport("team-a", "StatefulSet", "web", "mode/all=fail broken=error"),
		*builder.KyvernoReport("team-a", "Pod", "web-0", "mode/all=fail probes/all=fail"))
	n.addFailing("web", "policyreport", []candorv1alpha1.Entry{{ID: "mode/all", Severity: "MEDIUM"}, {ID: "probes/all", Severity: "MEDIUM"}})

	output, messages := n.run(t, "fix", "web", "-n=team-a")
	n.Expect(strings.Count(output, builder.KyvernoRemedy)).To(Equal(2))
	n.Expect(output).To(match.Substrings("MEDIUM mode/all: ", "/spec/template/spec/containers/0/", "MEDIUM probes/all in Pod/web-0: "))
	n.Expect(messages).To(ContainSubstring("broken/evaluation could not be evaluated: no such key"))
}

func TestAnUnratedRuleWithALongIDHasOneSeverityAndItsMessage(t *testing.T) {
	n := newScannedNamespace(t)
	n.forbidden = []string{"PolicyReport"}
	id := strings.Repeat("long-", 14) + "policy"
	n.addFailing("web", "policyreport", []candorv1alpha1.Entry{
		{ID: "labels", Severity: "MEDIUM", Message: "Add a label."}, {ID: id, Severity: "HIGH", Message: "Remove the token."},
	}, func(f *candorv1alpha1.Finding) {
		f.Spec.Evidence.Top[1].ID = findings.Truncate(id, 64)
		f.Spec.Evidence.Top[1].Severity = "UNKNOWN"
	})

	output, _ := n.run(t, "fix", "web", "-n=team-a")
	n.Expect(output).To(ContainSubstring("HIGH " + id + ": Remove the token.\n\nMEDIUM labels"))
	output, _ = n.run(t, "top", "-n=team-a")
	n.Expect(output).To(ContainSubstring("1 high, 1 medium; Remove the token."))
}

func TestFixNamesThePodThatAnExceptionOmits(t *testing.T) {
	n := newScannedNamespace(t)
	revision := builder.ReplicaSet(builder.Deployment("team-a", "web"), "team-a", "web-1", 1)
	n.store("ReplicaSet", "web-1", revision)
	n.store("Pod", "web-1-a", builder.Pod("team-a", "web-1-a", revision, "ReplicaSet"))
	n.items = append(n.items, *builder.KyvernoReport("team-a", "Deployment", "web", "mode/all=excepted"),
		*builder.KyvernoReport("team-a", "ReplicaSet", "web-1", "mode/all=fail"), *builder.KyvernoReport("team-a", "Pod", "web-1-a", "mode/all=fail"))
	n.addFailing("web", "policyreport", []candorv1alpha1.Entry{{ID: "mode/all", Severity: "MEDIUM"}},
		func(f *candorv1alpha1.Finding) { f.Spec.Source.Kind = "Deployment" })

	output, _ := n.run(t, "fix", "web", "-n=team-a")
	n.Expect(output).To(ContainSubstring("MEDIUM mode/all in Pod/web-1-a: "))
}
