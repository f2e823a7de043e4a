// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"html/template"
	"io"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/triage"
)

// maxSummaryRows is the number of exceptions that fit into the summary of the HTML export.
const maxSummaryRows = 8

// reportRow lists the IDs of a container that have the same dates, state and exceptions.
type reportRow struct {
	detailRow
	IDs []string
}

// policyRow describes a policy. Only Name and Selection are known if the user cannot read the policy.
type policyRow struct{ Name, Providers, Selection, Deadlines string }

// WriteHTML writes a page that needs no other files.
func (e *Export) WriteHTML(ctx context.Context, w io.Writer) error {
	style, err := files.ReadFile("assets/style.css")
	if err != nil {
		return err
	}
	v, atEnd := e.view, *e.view
	atEnd.Now = e.End
	with := func(v view, body any) *view {
		v.Body = body
		return &v
	}
	var vulnerabilities, unscanned, others []*triage.Detail
	for _, d := range e.details {
		switch {
		case d.IsVulnerability:
			vulnerabilities = append(vulnerabilities, d)
		case isUnscanned(d):
			unscanned = append(unscanned, d)
		default:
			others = append(others, d)
		}
	}
	list, err := atEnd.listVulnerabilities(vulnerabilities)
	if err != nil {
		return err
	}
	records, window := recordsOf(vulnerabilities), triage.Window{Start: e.Start, Recent: e.Start, End: e.End}
	exceptions := v.listExceptions()
	first := exceptions
	first.Rows = first.Rows[:min(len(first.Rows), maxSummaryRows)]
	hash := sha256.Sum256(style)
	content, err := render("report", map[string]any{
		"View": v, "Export": e, "Style": template.CSS(style), "StyleHash": base64.StdEncoding.EncodeToString(hash[:]),
		"Overview": with(atEnd, summarize(records, window, "in the period")), "Namespaces": v.listNamespaces(records, window, triage.Basis{}),
		"UnscannedAtEnd": window.Count(recordsOf(unscanned), "open").Containers, "OthersAtEnd": window.Count(recordsOf(others), "open"),
		"Policies": v.listPolicies(), "FirstExceptions": with(*v, first), "Exceptions": with(*v, exceptions), "Todo": with(*v, todoSection{v.listTodo()}),
		"Coverage": v.listCoverage().Rows, "UnscannedNamespaces": v.listNamespaces(nil, window, v.Basis),
		"Owners":          ownerTable{Rows: v.listOwners(records, window, triage.Basis{})},
		"Vulnerabilities": with(atEnd, list), "Images": with(*v, v.listImages(ctx)),
		"Rows": atEnd.listReportRows(vulnerabilities), "Unscanned": atEnd.listReportRows(unscanned), "Others": atEnd.listReportRows(others),
	})
	if err == nil {
		_, err = w.Write(content)
	}
	return err
}

// isUnscanned reports whether the ID is the cause why a container was not scanned.
func isUnscanned(d *triage.Detail) bool { return d.Finding.Spec.Source.Provider == coverage.Provider }

func (v *view) listReportRows(details []*triage.Detail) []reportRow {
	var rows []reportRow
	for i, d := range details {
		if i == 0 || !haveSameRow(details[i-1], d) {
			rows = append(rows, reportRow{detailRow: v.newDetailRow(d)})
		}
		rows[len(rows)-1].IDs = append(rows[len(rows)-1].IDs, d.ID)
	}
	return rows
}

func haveSameRow(a, b *triage.Detail) bool {
	return a.Finding == b.Finding && triage.CompareRecords(a.Record, b.Record) == 0 && a.Outcome == b.Outcome &&
		a.Deadline.Due.Equal(b.Deadline.Due) && slices.Equal(a.Decisions, b.Decisions)
}

// listPolicies returns the policies that apply in the exported namespaces.
func (v *view) listPolicies() []policyRow {
	var rows []policyRow
	for _, x := range v.indexes {
		add := func(row policyRow) {
			row.Name = triage.InCluster(v.clusterOf(x), []string{row.Name})[0]
			if !slices.ContainsFunc(rows, func(other policyRow) bool { return other.Name == row.Name }) {
				rows = append(rows, row)
			}
		}
		policies := x.Policies.All()
		if namespace := cmp.Or(v.Namespace, x.Namespace); namespace != "" {
			policies = x.Policies.For(findings.Identity{Namespace: namespace})
		}
		for i := range policies {
			p := &policies[i]
			add(policyRow{
				policy.Describe(p), strings.Join(p.Spec.Providers, ", "), describeSelection(policy.MinRank(p), p.Spec.IgnoreUnfixed),
				describeDeadlines(policies[i : i+1]),
			})
		}
		for _, f := range v.listOpenFindings(x) {
			filter := policy.ParseSelection(f.Spec.Selection)
			if names := policy.UnreadClusterNames(policies, &f); len(names) > 0 && filter != nil {
				add(policyRow{
					"ClusterSignalPolicy " + strings.Join(names, ", ") + ", as the Findings record it", "",
					describeSelection(filter.MinRank, filter.IgnoreUnfixed), describeDeadlines(deadline.RecordedAt(&f, time.Time{})),
				})
			}
		}
	}
	return rows
}

func describeSelection(rank findings.Rank, ignoresUnfixed bool) string {
	if ignoresUnfixed {
		return severityOf(rank) + " and above, if a fix is available"
	}
	return severityOf(rank) + " and above"
}

func describeDeadlines(policies []candorv1alpha1.SignalPolicy) string {
	return joinEach(policies, func(p candorv1alpha1.SignalPolicy) string {
		d := cmp.Or(p.Spec.Deadlines, &candorv1alpha1.Deadlines{})
		var parts []string
		for i, days := range []int32{d.ExploitedDays, d.CriticalDays, d.HighDays, d.MediumDays, d.LowDays} {
			if days > 0 {
				parts = append(parts, []string{"exploited", "critical", "high", "medium", "low"}[i]+" "+formatCount(days, "day"))
			}
		}
		if d.StartWhen == candorv1alpha1.DeadlineStartFixAvailable {
			parts = append(parts, "from when a fix is available")
		}
		return strings.Join(parts, ", ")
	})
}
