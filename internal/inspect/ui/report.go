// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"html/template"
	"io"
	"math"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// maxReportImages is the length of the report's list of images.
const maxReportImages = 50

// policyRow describes a policy. Only Name and Selection are known if the user cannot read the policy.
type policyRow struct{ Name, Providers, Selection, Deadlines string }

// unscannedGroup lists the containers that are not scanned for one cause.
type unscannedGroup struct {
	Cause      coverage.Cause
	Remedy     string
	Containers []location
}

// WriteHTML writes a page that needs no other files. Everything that it shows about the period is built from the rows of the CSV file.
func (e *Export) WriteHTML(w io.Writer) error {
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

	details := e.listDetails()
	var vulnerabilities, unscanned, others []*triage.Detail
	for _, d := range details {
		switch {
		case d.IsVulnerability:
			vulnerabilities = append(vulnerabilities, d)
		case !isUnscanned(d):
			others = append(others, d)
		case d.IsCurrent(): // a Suppression does not scan a container
			unscanned = append(unscanned, d)
		}
	}
	records, window := recordsOf(vulnerabilities), triage.Window{Start: e.Start, Recent: e.Start, End: e.End}
	names := periodNames{Recent: "in the period", Whole: "in the period"}
	tables := v.listTotalsTables(records, window, names)
	for i := range tables {
		tables[i].IsToday = e.hasEnded
	}

	hash := sha256.Sum256(style)
	data := map[string]any{
		"View": v, "Export": e, "ID": e.id(), "Style": template.CSS(style), "StyleHash": base64.StdEncoding.EncodeToString(hash[:]),
		"Overview":       with(atEnd, summarize(records, window, names)),
		"States":         e.countStates(vulnerabilities),
		"Tables":         tables,
		"UnscannedAtEnd": len(v.locateDetails(unscanned)),
		"OthersAtEnd":    window.Count(recordsOf(others), triage.StateOpen),
		"Entries":        e.listEntries(details),
		"Unrecorded":     e.unrecorded,
		"Rules":          e.listAppliedRules(details),
		"Policies":       v.listPolicies(),
		"Unscanned":      e.groupUnscanned(),
	}
	if e.id() == "" { // These sections are about all IDs.
		data["Exceptions"] = with(*v, v.listExceptions(math.MaxInt32))
		data["Todo"] = with(*v, todoSection{v.listTodo()})
		data["Images"] = paginate(v, triage.ListImages(v.listOpen(), v.Now), maxReportImages, func(i *triage.Image) *triage.Image { return i })
	}

	content, err := render("report", data)
	if err == nil {
		_, err = w.Write(content)
	}
	return err
}

// groupUnscanned returns all containers that are not scanned at the time of the export, because the CSV file has room for only some.
func (e *Export) groupUnscanned() []unscannedGroup {
	var groups []unscannedGroup
	for _, c := range e.Basis.Unscanned() {
		i := slices.IndexFunc(groups, func(g unscannedGroup) bool { return g.Cause == c.Cause && g.Remedy == c.Remedy })
		if i < 0 {
			i, groups = len(groups), append(groups, unscannedGroup{Cause: c.Cause, Remedy: c.Remedy})
		}
		groups[i].Containers = append(groups[i].Containers, location{link{Text: c.Workload()}, c.Cluster, c.Namespace, c.Container.Container, c.Owner.Name()})
	}
	return groups
}

// isUnscanned reports whether the ID is the cause why a container was not scanned.
func isUnscanned(d *triage.Detail) bool { return d.Finding.Spec.Source.Provider == coverage.Provider }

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
		if namespaces := v.namespacesIn(x); len(namespaces) == 1 {
			policies = x.Policies.For(findings.Identity{Namespace: namespaces[0]})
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
