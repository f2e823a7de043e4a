// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const (
	// maxTimelineIDs is the number of IDs that an element of the timeline names.
	maxTimelineIDs = 3
	// suppressionDays is the suggested duration of a Suppression.
	suppressionDays = 90
	// remediationTimeout limits the time that a page waits for the scanner's reports.
	remediationTimeout = 5 * time.Second
)

type findingPage struct {
	problemRow
	// Alarm is nil unless the workload has failed with an update.
	Alarm       *alarm
	Finding     *candorv1alpha1.Finding
	ScanTime    time.Time
	Steps       []triage.WhyRow
	UpdateSteps []triage.UpdateStep
	// Timeline starts with the latest change.
	Timeline              []timelineRow
	Plan                  plan
	Update                *update
	Failures              []triage.Failure
	FailureWarnings       []string
	Entries               paged[detailRow]
	IsExplanationOutdated bool
	// HasVanished is true if an ID on the page is Stale although the Finding is not.
	HasVanished bool
	// Removal explains the unconfirmed removals on the page, unless Ending does.
	Removal string
	// Command suppresses SuppressID. Both are empty unless the Finding has open, unsuppressed IDs.
	SuppressID, Command string
}

type timelineRow struct {
	triage.TimelineEntry
	Named  []string
	Others int
}

// detailRow is one ID in one Finding.
type detailRow struct {
	*triage.Detail
	Link     link
	Location location
	State    triage.RecordState
	Now      time.Time
	// SuppressURL is empty unless the ID is open and unsuppressed.
	SuppressURL string
}

func buildFinding(ctx context.Context, v *view) (any, error) {
	if s, problem := findFinding(v.query, v.states); problem != nil {
		p := v.describeFinding(ctx, s.index, problem)
		if a := triage.FindAlarm(s.index.Updates, p.Finding); a != nil {
			p.Alarm = &alarm{Alarm: *a}
		}
		p.Failures, p.FailureWarnings = listFailures(ctx, s, p.Finding)
		if len(p.Failures) > 0 { // the stored messages can contradict the current ones
			p.problemRow = v.newProblemRow(inCluster[*triage.Problem]{s.index, problem.WithoutMessages()})
			p.removeRepeatedMessages()
		}
		return p, nil
	}

	name, cause := v.query.Get("name"), "Candor may have deleted it."
	if !strings.Contains(name, "/") {
		cause = "The name must have the form NAMESPACE/NAME."
	} else if v.IsShared() && !v.HasAllNamespaces() {
		cause = "Either you cannot list Findings in its namespace, or Candor has deleted it."
	}
	return nil, &pageError{http.StatusNotFound, fmt.Sprintf("The Finding %s was not found. %s", name, cause)}
}

// withoutForeignScope removes the limits that exclude the Finding in an address, because its page shows it anyway.
func withoutForeignScope(query url.Values, states []clusterState) url.Values {
	s, problem := findFinding(query, states)
	if problem == nil {
		return query
	}

	query = maps.Clone(query)
	if query.Get("cluster") != s.context && len(states) > 1 {
		query.Del("cluster")
	}
	if query.Get("namespace") != problem.Namespace {
		query.Del("namespace")
	}
	if !triage.OwnerOf(problem.Resource()).MayBe(query.Get("owner")) {
		query.Del("owner")
	}
	return query
}

// findFinding returns a nil Problem if no cluster has the Finding in an address.
func findFinding(query url.Values, states []clusterState) (clusterState, *triage.Problem) {
	name, in := query.Get("name"), query.Get("in")
	for _, s := range states {
		if s.index != nil && (in == "" || in == s.context) && s.index.findings[name] != nil {
			return s, s.index.findings[name]
		}
	}
	return clusterState{}, nil
}

// removeRepeatedMessages removes the messages from the rows that the Failures describe.
func (p *findingPage) removeRepeatedMessages() {
	for i, row := range p.Entries.Rows {
		if !slices.ContainsFunc(p.Failures, func(f triage.Failure) bool { return findings.SameID(f.ID, row.ID) }) {
			continue
		}

		detail := *row.Detail // other pages share the original
		detail.Entries = slices.Clone(detail.Entries)
		for j := range detail.Entries {
			detail.Entries[j].Message = ""
		}
		p.Entries.Rows[i].Detail = &detail
	}
}

// listFailures is the only part of a page that waits for the cluster. The reports of checks are too many to keep in memory.
func listFailures(ctx context.Context, s clusterState, f *candorv1alpha1.Finding) (failures []triage.Failure, warnings []string) {
	if !triage.HasFailures(f) {
		return nil, nil
	}
	plan, err := s.index.planner.Plan(ctx, f)
	if err != nil { // the Finding has ended
		return nil, nil
	}
	if s.reports != nil {
		ctx, cancel := context.WithTimeout(ctx, remediationTimeout)
		defer cancel()
		s.index.planner.CompleteFailures(ctx, &plan, f, s.reports)
	}
	return plan.Failures, plan.Warnings
}

func (v *view) describeFinding(ctx context.Context, x *index, problem *triage.Problem) findingPage {
	f := problem.Resource()
	v.Title = problem.Workload
	p := findingPage{
		problemRow: v.newProblemRow(inCluster[*triage.Problem]{x, problem}), Finding: f,
		Plan: newPlan(ctx, x, f), Update: v.findUpdate(x, f),
		IsExplanationOutdated: f.Status.EnrichedFingerprint != f.Status.Fingerprint,
	}
	unexplained := *f // the page shows the LLM's text only where it is marked as such
	unexplained.Status.Hypotheses = nil
	history := triage.History{
		Finding: &unexplained, Policies: x.Policies.For(findings.IdentityOf(f)), OperatingPolicy: x.OperatingPolicy,
		Rules: x.Rules.In(f.Namespace), LacksPolicies: x.LacksPolicies(), LacksOperatingPolicy: x.LacksOperatingPolicy,
	}
	if f.Spec.Observed == candorv1alpha1.OutcomeReplaced {
		history.Others = slices.DeleteFunc(slices.Clone(x.Findings), func(other candorv1alpha1.Finding) bool { return other.Namespace != f.Namespace })
	}
	p.Steps = history.Steps(v.Now)
	p.UpdateSteps = triage.ListUpdateSteps(f, x.Updates, v.Now)
	for _, e := range slices.Backward(triage.Timeline(f)) {
		named := min(len(e.IDs), maxTimelineIDs)
		p.Timeline = append(p.Timeline, timelineRow{e, e.IDs[:named], len(e.IDs) - named})
	}
	var details []*triage.Detail
	if i := slices.IndexFunc(x.details, func(details []*triage.Detail) bool { return details[0].Finding == f }); i >= 0 {
		details = slices.Clone(x.details[i])
		p.ScanTime = details[0].Image.ScanTime
		chosen := details[max(slices.IndexFunc(details, func(d *triage.Detail) bool { return d.ID == v.query.Get("suppress") }), 0)]
		if chosen.IsOpenAt(v.Now) {
			p.SuppressID, p.Command = chosen.ID, formatSuppressCommand(x.context, chosen)
		}
	}
	matches := v.matchEntries()
	details = slices.DeleteFunc(details, func(d *triage.Detail) bool { return !matches(d) })
	p.Entries = paginateList(v, "entries", details, pageSize, v.newDetailRow)
	p.HasVanished = p.Ending == nil && slices.ContainsFunc(p.Entries.Rows, func(row detailRow) bool {
		return row.Outcome == candorv1alpha1.OutcomeStale && !row.IsLastKnown && !row.IsUnconfirmed
	})
	isExplained := p.Ending != nil && p.Ending.IsUnconfirmed
	if !isExplained && slices.ContainsFunc(p.Entries.Rows, func(row detailRow) bool { return row.IsUnconfirmed }) {
		p.Removal = "A Stale ID has left with its image. " + findings.UnconfirmedRemoval
	}
	return p
}

func (v *view) newDetailRow(d *triage.Detail) detailRow {
	row := detailRow{Detail: d, Link: link{Text: d.ID}, Location: v.locate(v.indexOf(d.Record), d.Finding), State: d.State(v.Now), Now: v.Now}
	if d.IsVulnerability {
		row.Link = v.LinkToID(d.ID)
	}
	if d.IsOpenAt(v.Now) && !v.IsStatic {
		row.SuppressURL = row.Location.URL + "&suppress=" + url.QueryEscape(d.ID) + "#suppress"
	}
	return row
}

func formatSuppressCommand(context string, d *triage.Detail) string {
	command := fmt.Sprintf("kubectl candor suppress %s -n %s", quoteForShell(workloadOf(d.Finding)), d.Finding.Namespace)
	if context != UnnamedContext && context != SharedContext { // the current context can have a workload with the same name
		command += " --context=" + quoteForShell(context)
	}
	return fmt.Sprintf("%s --id=%s --until=%dd --reason='REASON'", command, quoteForShell(d.ID), suppressionDays)
}

func quoteForShell(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
