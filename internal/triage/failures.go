// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// maxRemediationBytes is the maximum length of a scanner's remediation.
const maxRemediationBytes = 1000

// secretRemediation stands in for the remediation that no scanner has for a secret.
const secretRemediation = "Revoke the secret, because everyone who can pull the image can read it. " +
	"Then rebuild the image without it. For a test key or another publisher's image, create a Suppression instead."

// Failure is a failed check, an exposed secret or an error in a configuration.
type Failure struct {
	ID       string `json:"id"`
	Severity string `json:"severity"`
	// File is the file in the image that contains a secret.
	File string `json:"file,omitempty"`
	// Message describes what failed. It is the message that the Finding stores, or else the check's title.
	Message     string      `json:"message,omitempty"`
	Remediation string      `json:"remediation,omitempty"`
	DueTime     metav1.Time `json:"dueTime,omitzero"`
}

// HasFailures reports whether a Finding has entries other than vulnerable packages and missing scans.
func HasFailures(f *candorv1alpha1.Finding) bool {
	t := reportTypeOf(f)
	hasReports := t.Provider != "" && t.Provider != coverage.Provider
	return hasReports && t.Class != findings.ClassVulnerability && f.Spec.Evidence != nil
}

// listFailures returns f's open, unsuppressed entries, most severe first. The history has the IDs that the evidence omits.
func (p *Planner) listFailures(f *candorv1alpha1.Finding) []Failure {
	stored, byID := findings.StoredEntries(f.Spec.Evidence.Top), entryIndex{}
	byID.reset(stored)
	failures := []Failure{}
	add := func(entries []findings.Entry, due metav1.Time) {
		for _, e := range suppression.ForEntries(p.rules.In(f.Namespace), f, entries, p.now).Remaining {
			failures = append(failures, Failure{ID: e.ID, Severity: e.Rank.String(), File: e.Package, Message: e.Message, DueTime: due})
		}
	}
	if f.Spec.History == nil {
		add(stored, metav1.Time{})
	}
	for _, r := range ListGovernedRecords(f, p.policies, p.now) {
		isLastKnown := isStale(f) && r.Outcome == candorv1alpha1.OutcomeStale
		if isPresent := r.IsCurrent() || isLastKnown; !isPresent || r.Suppressed {
			continue
		}
		for _, id := range r.IDs {
			entries := byID[history.Key(id)]
			if len(entries) == 0 {
				entries = []findings.Entry{{ID: id, Rank: r.Rank}}
			}
			add(entries, metav1.NewTime(r.Deadline.Due))
		}
	}
	slices.SortFunc(failures, func(a, b Failure) int {
		return cmp.Or(cmp.Compare(findings.RankOf(b.Severity), findings.RankOf(a.Severity)), cmp.Compare(a.ID, b.ID), cmp.Compare(a.File, b.File))
	})
	if reportTypeOf(f).Class == findings.ClassSecret {
		for i := range failures {
			failures[i].Remediation = secretRemediation
		}
	}
	return failures
}

// ReportLister reads reports with the user's permissions.
type ReportLister interface {
	// ListReports returns one page of a type's reports. namespace is empty for a cluster-scoped type, and token for the first page.
	ListReports(ctx context.Context, t findings.ReportType, namespace string, selector labels.Selector, token string) (*unstructured.UnstructuredList, error)
}

// AddRemediations completes the plan for f with the scanner's remediations, which no Finding stores. If the reports cannot be read, it adds
// a warning instead.
func (plan *FindingPlan) AddRemediations(ctx context.Context, f *candorv1alpha1.Finding, lister ReportLister) {
	t := reportTypeOf(f)
	if len(plan.Failures) == 0 || t.Describe == nil {
		return
	}
	missing := sets.New[string]()
	for _, failure := range plan.Failures {
		missing.Insert(history.Key(failure.ID))
	}
	found, err := findDescriptions(ctx, lister, f, missing)
	switch {
	case apierrors.IsForbidden(err):
		plan.Warnings = append(plan.Warnings, fmt.Sprintf("The scanner's remediations are missing, because you cannot list %s.", t.CRD))
	case err != nil:
		plan.Warnings = append(plan.Warnings, fmt.Sprintf("The scanner's remediations are missing, because listing %s failed: %v.", t.CRD, err))
	case len(missing) > 0:
		plan.Warnings = append(plan.Warnings, fmt.Sprintf("No %s has %s now, so its remediation is missing.",
			t.Kind.Kind, FormatNames(listUndescribed(plan.Failures, missing))))
	}
	for i, failure := range plan.Failures {
		d := found[history.Key(failure.ID)]
		plan.Failures[i].Message = cmp.Or(failure.Message, findings.Clean(d.Title, maxTitleBytes))
		plan.Failures[i].Remediation = findings.Clean(strings.Join(strings.Fields(d.Remediation), " "), maxRemediationBytes)
	}
}

func listUndescribed(failures []Failure, missing sets.Set[string]) []string {
	var ids []string
	for _, failure := range failures {
		if missing.Has(history.Key(failure.ID)) {
			ids = AddName(ids, failure.ID)
		}
	}
	return ids
}

// findDescriptions reads reports until it has found the missing keys, and removes those that it finds. A report's name can change with each
// rollout, and a check has the same remediation for all workloads, so any report in the namespace will do.
func findDescriptions(
	ctx context.Context, lister ReportLister, f *candorv1alpha1.Finding, missing sets.Set[string],
) (map[string]findings.Description, error) {
	t, namespace := reportTypeOf(f), f.Namespace
	if t.IsClusterScoped() {
		namespace = metav1.NamespaceAll
	}
	found := map[string]findings.Description{}
	selector := labels.Everything()
	if t.Scan != nil { // each scan has its own remediations
		selector = labels.SelectorFromSet(labels.Set{t.Scan.Label: f.Spec.Source.Name})
	}
	for token := ""; ; {
		page, err := lister.ListReports(ctx, t, namespace, selector, token)
		if err != nil {
			return found, err
		}
		for i := range page.Items {
			for d := range t.Describe(&page.Items[i]) {
				if key := history.Key(d.ID); missing.Has(key) {
					found[key] = d
					missing.Delete(key)
				}
			}
		}
		token = page.GetContinue()
		if token == "" || len(missing) == 0 {
			return found, nil
		}
	}
}
