// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// ReportLister reads reports with the user's permissions.
type ReportLister interface {
	// ListReports returns one page of a type's reports. namespace is empty for a cluster-scoped type, and token for the first page.
	ListReports(ctx context.Context, t findings.ReportType, namespace string, selector labels.Selector, token string) (*unstructured.UnstructuredList, error)
}

// NeedsRevisions reports whether the Planner's Search must have the Pods and revisions of f's namespace before a call of
// CompleteFailures. They show which workload a message about a Pod or a revision belongs to. A cluster-scoped resource has neither.
func NeedsRevisions(f *candorv1alpha1.Finding) bool {
	t := reportTypeOf(f)
	hasMessagesPerResource := t.ListMessages != nil
	return hasMessagesPerResource && !t.IsClusterScoped()
}

// CompleteFailures adds the scanner's current messages and its remediations to the plan for f, for `kubectl candor fix` and the page of
// a Finding. A Finding stores no remediation, and only the start of one message from the time of its last change. If the reports cannot
// be read, CompleteFailures adds a warning instead.
//
// It applies only to failed checks, and never adds or removes a Failure. A Failure gets the current messages if there are any.
// Otherwise it keeps its stored message, or gets the check's title if it has none.
func (p *Planner) CompleteFailures(ctx context.Context, plan *FindingPlan, f *candorv1alpha1.Finding, lister ReportLister) {
	t := reportTypeOf(f)
	if len(plan.Failures) == 0 || t.Class != findings.ClassCheck {
		return
	}

	reports := newCheckReports(f, p.Search.inventory)
	view, err := reports.read(ctx, lister)
	const effect = "The scanner's current messages and remediations are missing"
	switch {
	case apierrors.IsForbidden(err):
		plan.Warnings = append(plan.Warnings, fmt.Sprintf("%s, because you cannot list %s.", effect, t.CRD))
	case err != nil:
		plan.Warnings = append(plan.Warnings, fmt.Sprintf("%s, because listing %s failed: %v.", effect, t.CRD, err))
	default:
		reports.addMessages(plan, view)
	}

	for i := range plan.Failures {
		failure := &plan.Failures[i]
		d := reports.descriptions[history.Key(failure.ID)]
		failure.Remediation = findings.Clean(strings.Join(strings.Fields(d.Remediation), " "), maxRemediationBytes)
		if failure.Message == "" {
			failure.setMessages(findings.Clean(d.Title, maxTitleBytes))
		}
	}
}

// checkReports holds the current reports for one Finding about failed checks.
type checkReports struct {
	reportType findings.ReportType
	id         findings.Identity
	// hasObservedReason is true if the Finding has a spec.observedReason. Planner.Plan has already added that sentence as a warning.
	hasObservedReason bool
	// hasInvalidItem is true if a part of a report about the workload could not be read.
	hasInvalidItem bool
	// cluster has the namespace's revisions and Pods, and only the reports about the Finding's workload.
	cluster  *inventory
	messages map[reader.Ref][]findings.Message
	// descriptions is indexed by history.Key. A check has the same description for all workloads.
	descriptions map[string]findings.Description
}

func newCheckReports(f *candorv1alpha1.Finding, workloads *inventory) *checkReports {
	cluster := newInventory()
	cluster.objects = workloads.objects
	cluster.owned = workloads.owned
	cluster.pods = workloads.pods
	cluster.listedIn = workloads.listedIn

	// A report about a cluster-scoped resource has no namespace, so WithClusterNamespace assigns it to that of the Finding.
	return &checkReports{
		reportType: reportTypeOf(f).WithClusterNamespace(f.Namespace), id: findings.IdentityOf(f), cluster: cluster,
		messages: map[reader.Ref][]findings.Message{}, descriptions: map[string]findings.Description{},
		hasObservedReason: f.Spec.ObservedReason != "",
	}
}

// read returns the view for the Finding. A report's name does not show its workload, so read has to list the reports of all workloads in
// the namespace, and add drops those about the others.
func (c *checkReports) read(ctx context.Context, lister ReportLister) (*reader.View, error) {
	namespace := c.id.Namespace
	if c.reportType.IsClusterScoped() {
		namespace = metav1.NamespaceAll
	}
	selector := labels.Everything()
	// A Finding of the Compliance Operator is about a ComplianceScan instead of a workload. Two scans can describe the same check differently,
	// so only the reports with the label of this scan are read.
	if scan := c.reportType.Scan; scan != nil {
		selector = labels.SelectorFromSet(labels.Set{scan.Label: c.id.Name})
	}

	for token := ""; ; {
		page, err := lister.ListReports(ctx, c.reportType, namespace, selector, token)
		if err != nil {
			return nil, err
		}
		for i := range page.Items {
			c.add(ctx, &page.Items[i])
		}

		token = page.GetContinue()
		if token == "" {
			return c.cluster.read(ctx, c.reportType, c.id)
		}
	}
}

func (c *checkReports) add(ctx context.Context, object *unstructured.Unstructured) {
	if c.reportType.Describe != nil {
		for d := range c.reportType.Describe(object) {
			c.descriptions[history.Key(d.ID)] = d
		}
	}

	reports, drop := c.reportType.Read(object)
	reports = slices.DeleteFunc(reports, func(r findings.Report) bool { return !c.isOwn(ctx, r.Subject) })
	for _, report := range reports {
		c.cluster.addReport(c.id.Provider, report)
		c.hasInvalidItem = c.hasInvalidItem || drop != nil
	}
	if len(reports) == 0 || c.reportType.ListMessages == nil {
		return
	}

	for _, m := range c.reportType.ListMessages(object) {
		c.messages[refOf(m.Subject)] = append(c.messages[refOf(m.Subject)], m)
	}
}

// isOwn reports whether a subject is the Finding's workload, or one of its revisions or Pods.
func (c *checkReports) isOwn(ctx context.Context, subject findings.Subject) bool {
	r := reader.Reader{Cluster: c.cluster}
	workload, exists, _ := r.Resolve(ctx, c.id.Namespace, refOf(subject)) // an inventory returns no errors
	// A report can outlive its Pod. Only the Pod's name then shows its workload.
	if !exists && subject.Kind == reader.PodKind {
		workload, _ = r.ResolveDeletedPod(ctx, c.id.Namespace, subject.Name)
	}
	return workload == c.workload()
}

func (c *checkReports) workload() reader.Ref { return reader.Ref{Kind: c.id.Kind, Name: c.id.Name} }

func refOf(subject findings.Subject) reader.Ref {
	return reader.Ref{Kind: subject.Kind, Name: subject.Name}
}

// addMessages gives each failure the messages about one resource: the first in the order of sortByRelevance that fails the check. A
// tool repeats them for each revision and Pod, with other paths. If that resource has no texts, setMessages keeps the stored message.
func (c *checkReports) addMessages(plan *FindingPlan, view *reader.View) {
	// These exceptions are those of a tool such as Kyverno, not Candor's rules. If a tool exempts the workload from a check, the failures of
	// its revisions do not count either.
	reports := c.sortByRelevance(findings.ApplyExceptions(c.id, view.Reports()))
	var unreported []string
	for i := range plan.Failures {
		failure := &plan.Failures[i]
		key := history.Key(failure.ID)
		isFailure := func(e findings.Entry) bool { return !e.IsError && history.Key(e.ID) == key }
		first := slices.IndexFunc(reports, func(r findings.Report) bool { return slices.ContainsFunc(r.Entries, isFailure) })
		if first < 0 {
			// The Finding lists the failure, but no current report does. The failure stays in the plan with its stored message.
			unreported = AddName(unreported, failure.ID)
			failure.IsLastKnown = true
			continue
		}

		resource := refOf(reports[first].Subject)
		failure.setMessages(c.listTexts(resource, key)...)
		// The output names the resource only if it is not the one that the user edits. That one has the first report, unless only Pods have
		// reports. A Pod can fail alone, for example because of an injected sidecar.
		isPodOfWorkload := resource.Kind == reader.PodKind && resource != c.workload()
		isOtherThanTemplate := resource != refOf(reports[0].Subject)
		if isPodOfWorkload || isOtherThanTemplate {
			failure.Resource = resource.Kind + "/" + resource.Name
		}
	}

	if len(unreported) > 0 {
		plan.Warnings = append(plan.Warnings, c.describeUnreported(unreported)...)
	}
	plan.Warnings = append(plan.Warnings, c.describeEvaluationErrors(reports)...)
}

// sortByRelevance starts with the resource that a user edits: the workload, then its revisions from new to old, then the Pods.
func (c *checkReports) sortByRelevance(oldestFirst []findings.Report) []findings.Report {
	var workload, revisions, pods []findings.Report
	for _, report := range slices.Backward(oldestFirst) {
		switch {
		case refOf(report.Subject) == c.workload():
			workload = append(workload, report)
		case report.Subject.Kind == reader.PodKind:
			pods = append(pods, report)
		default:
			revisions = append(revisions, report)
		}
	}
	return slices.Concat(workload, revisions, pods)
}

func (c *checkReports) listTexts(resource reader.Ref, key string) []string {
	var texts []string
	for _, m := range c.messages[resource] {
		if !m.IsError && history.Key(m.ID) == key {
			texts = append(texts, m.Text)
		}
	}
	slices.Sort(texts) // Trivy's order differs between scans
	return texts
}

// describeUnreported returns the warning about the failures that no current report lists. Without the revisions and Pods, their reports
// cannot be assigned to the workload. Otherwise, the Finding's own warning is enough, if there is one.
func (c *checkReports) describeUnreported(ids []string) []string {
	for _, kind := range []string{"ReplicaSet", "Job", reader.PodKind} {
		if c.cluster.isUnlisted(c.id.Namespace, kind) {
			return []string{fmt.Sprintf("The current messages for %s may be missing, because the %ss could not be listed.", FormatNames(ids), kind)}
		}
	}
	if c.hasObservedReason {
		return nil
	}
	if c.hasInvalidItem {
		return []string{fmt.Sprintf("The current messages for %s may be missing, because a %s has an invalid item.", FormatNames(ids), c.reportType.Kind.Kind)}
	}
	return []string{fmt.Sprintf("No %s has %s as a failure of this resource now.", c.reportType.Kind.Kind, FormatNames(ids))}
}

// describeEvaluationErrors returns one warning for each check.
func (c *checkReports) describeEvaluationErrors(reports []findings.Report) []string {
	var ids, warnings []string
	for _, report := range reports {
		for _, m := range c.messages[refOf(report.Subject)] {
			if m.IsError && !slices.Contains(ids, m.ID) {
				ids = append(ids, m.ID)
				warnings = append(warnings, fmt.Sprintf("The check %s could not be evaluated: %s", m.ID, findings.Clean(m.Text, maxMessageBytes)))
			}
		}
	}
	return warnings
}
