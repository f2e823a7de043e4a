// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"context"
	"errors"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestAPlanListsEachOpenFailureOnce(t *testing.T) {
	checks := fromProvider("trivy/config")
	stored := withEvidence("top: [{id: A, severity: HIGH, message: root}, {id: A, severity: HIGH, message: root}]")
	a := Failure{ID: "A", Severity: "HIGH", Message: "root", Messages: []string{"root"}}
	for name, test := range map[string]struct {
		finding *candorv1alpha1.Finding
		want    []Failure
	}{
		"no history":           {webFinding(checks, stored), []Failure{a}},
		"an unlisted ID":       {webFinding(checks, stored, scanned(-2, high("A"), critical("B"))), []Failure{{ID: "B", Severity: "CRITICAL"}, a}},
		"stale after a fix":    {webFinding(checks, stored, scanned(-3, high("A"), high("B")), scanned(-2, high("A")), staleSince(-1)), []Failure{a}},
		"a suppressed ID":      {webFinding(checks, stored, suppressed(-2, high("A"))), []Failure{}},
		"a suppressed Finding": {webFinding(checks, stored, hiddenByPlatform), []Failure{}},
		"a secret in two files": {
			webFinding(fromProvider("trivy/secrets"), withEvidence("top: [{id: key, severity: HIGH, package: b}, {id: key, severity: HIGH, package: a}]")),
			[]Failure{{ID: "key", Severity: "HIGH", File: "a", Remediation: secretRemediation}, {ID: "key", Severity: "HIGH", File: "b", Remediation: secretRemediation}},
		},
	} {
		NewWithT(t).Expect(planFor(t, newFilledPlanner(RuleSet{}), test.finding).Failures).To(Equal(test.want), name)
	}
}

// pagedReports is a ReportLister with one report on each page.
type pagedReports struct {
	reports []*unstructured.Unstructured
	err     error
}

func (p pagedReports) ListReports(
	_ context.Context, _ findings.ReportType, namespace string, selector labels.Selector, token string,
) (*unstructured.UnstructuredList, error) {
	page := &unstructured.UnstructuredList{}
	if len(token) == len(p.reports) {
		return page, p.err
	}
	if r := p.reports[len(token)]; r.GetNamespace() == namespace && selector.Matches(labels.Set(r.GetLabels())) {
		page.Items = append(page.Items, *r)
	}
	page.SetContinue(token + "+")
	return page, nil
}

func reportsOf(reports ...*unstructured.Unstructured) pagedReports {
	return pagedReports{reports: reports}
}

// resultsFor returns a PolicyReport. Each result has the form POLICY=OUTCOME, and that text and the resource's name as its message.
func resultsFor(resource string, results ...string) *unstructured.Unstructured {
	kind, name, _ := strings.Cut(resource, "/")
	var items []any
	for _, text := range results {
		id, outcome, _ := strings.Cut(text, "=")
		item := builder.Result("checker", id, "", outcome, "high")
		item["message"] = text + " in " + name
		items = append(items, item)
	}
	return builder.PolicyReport("team-a", name, items, builder.Scope(kind, name))
}

func TestAFailureGetsTheMessagesOfTheResourceThatAUserEdits(t *testing.T) {
	const workload, revision, pod = "Deployment/web", "ReplicaSet/web-1", "Pod/web-1-a"
	ofCluster := resultsFor("ClusterRole/web", "a=fail")
	builder.ClusterScoped(ofCluster)
	builder.Scope("ClusterRole", "web")(ofCluster)
	invalid := resultsFor(workload, "b=fail")
	invalid.Object["results"] = append(invalid.Object["results"].([]any), "a=fail")
	for name, test := range map[string]struct {
		lister                           pagedReports
		unlisted                         unlisted
		spec, message, resource, warning string
	}{
		"the workload":        {lister: reportsOf(resultsFor(pod, "a=fail"), resultsFor(workload, "a=fail", "a=fail", "b=fail"), resultsFor(revision, "a=fail")), message: "a=fail in web"},
		"a revision":          {lister: reportsOf(resultsFor(workload, "b=fail"), resultsFor(revision, "a=fail"), resultsFor(pod, "a=fail")), message: "a=fail in web-1", resource: revision},
		"a Pod":               {lister: reportsOf(resultsFor(pod, "a=fail")), message: "a=fail in web-1-a", resource: pod},
		"a Pod without owner": {lister: reportsOf(resultsFor("Pod/debug", "a=fail")), spec: "source: {kind: Pod, name: debug}", message: "a=fail in debug"},
		"a cluster resource":  {lister: reportsOf(ofCluster), spec: "source: {kind: ClusterRole, provider: policyreport/cluster}", message: "a=fail in web"},
		"an error":            {lister: reportsOf(resultsFor(workload, "a=fail", "b=error"), resultsFor(pod, "b=error")), message: "a=fail in web", warning: "b=error in web"},
		"another workload":    {lister: reportsOf(resultsFor("Deployment/db", "a=fail")), message: "stored", warning: "No PolicyReport has a"},
		"an invalid item":     {lister: reportsOf(invalid), message: "stored", warning: "has an invalid item"},
		"a known gap":         {spec: "observedReason: no results", message: "stored", warning: "no results"},
		"unlisted Pods":       {unlisted: "Pod", message: "stored", warning: "Pods could not be listed"},
		"no permission":       {lister: pagedReports{err: apierrors.NewForbidden(schema.GroupResource{}, "", nil)}, message: "stored", warning: "you cannot list"},
		"an outage":           {lister: pagedReports{err: errors.New("timeout")}, message: "stored", warning: "timeout"},
		"a secret":            {lister: pagedReports{err: errors.New("timeout")}, spec: "source: {provider: trivy/secrets}", message: "stored"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := webFinding(withSpec("source: {provider: policyreport, container: ''}, evidence: {top: [{id: a, message: stored}]}"), withSpec(test.spec))
			p := newFilledPlanner(RuleSet{}, test.unlisted, newRevision("ReplicaSet", "web-1", workload, 1), newPod("web-1-a", revision, "a"), newPod("debug", "", "a"))
			plan := planFor(t, p, f)

			p.CompleteFailures(t.Context(), &plan, f, test.lister)
			g.Expect(plan.Failures).To(ConsistOf(And(HaveField("Messages", ConsistOf(test.message)), HaveField("Resource", test.resource))))
			g.Expect(plan.Warnings).To(mention(test.warning))
			g.Expect(NeedsRevisions(f)).To(Equal(f.Spec.Source.Provider == "policyreport"))
		})
	}
}

func TestAComplianceCheckIsDescribedByItsOwnScan(t *testing.T) {
	own := builder.CheckResult("team-a", "cis", "audit", "FAIL", "high")
	other := builder.CheckResult("team-a", "stig", "audit", "FAIL", "high")
	other.Object["description"] = "Another title"
	f := webFinding(withSpec("source: {provider: compliance, kind: ComplianceScan, name: cis, container: ''}, evidence: {top: [{id: audit}]}"))
	p := newFilledPlanner(RuleSet{})
	plan := planFor(t, p, f)

	p.CompleteFailures(t.Context(), &plan, f, reportsOf(own, other))
	NewWithT(t).Expect(plan.Failures).To(ConsistOf(HaveField("Message", "Title of audit")))
}
