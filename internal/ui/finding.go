// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/triage"
)

const (
	// maxTimelineIDs is the number of IDs that an element of the timeline names.
	maxTimelineIDs = 3
	// suppressionDays is the suggested duration of a Suppression.
	suppressionDays = 90
)

type findingPage struct {
	problemRow
	Finding *candorv1alpha1.Finding
	Image   string
	Steps   []triage.Step
	// Timeline starts with the latest change.
	Timeline              []timelineRow
	Plan                  plan
	Update                *update
	Entries               paged[detailRow]
	IsExplanationOutdated bool
	// SuppressID is the entry that Manifest suppresses. Command suppresses the whole Finding. All three are empty unless the Finding is open.
	SuppressID, Manifest, Command string
}

type timelineRow struct {
	triage.TimelineEntry
	Named  []string
	Others int
}

// detailRow is one ID in one Finding.
type detailRow struct {
	triage.Detail
	Link     link
	Location location
	State    triage.RecordState
	Now      time.Time
	// SuppressURL is empty unless the ID is open and unsuppressed.
	SuppressURL string
}

func buildFinding(ctx context.Context, v *view) (any, error) {
	name, in := v.query.Get("name"), v.query.Get("in")
	for _, s := range v.states {
		if s.index != nil && (in == "" || in == s.context) && s.index.findings[name] != nil {
			return v.describeFinding(ctx, s.index, s.index.findings[name])
		}
	}
	return nil, &pageError{http.StatusNotFound, fmt.Sprintf("The Finding %s was not found. Candor may have deleted it.", name)}
}

func (v *view) describeFinding(ctx context.Context, x *index, problem *triage.Problem) (findingPage, error) {
	f := problem.Resource()
	v.Title = problem.Workload
	p := findingPage{
		problemRow: v.newProblemRow(inCluster[*triage.Problem]{x, problem}), Finding: f, Image: triage.ImageOf(f),
		Plan: newPlan(ctx, x, f), Update: newUpdate(x.updates[keyOf(f)]),
		IsExplanationOutdated: f.Status.EnrichedFingerprint != f.Status.Fingerprint,
	}
	unexplained := *f // the page shows the LLM's text only where it is marked as such
	unexplained.Status.Hypotheses = nil
	history := triage.History{
		Finding: &unexplained, Policies: x.Policies.For(findings.IdentityOf(f)), OperatingPolicy: x.OperatingPolicy,
		Rules: x.Rules.In(f.Namespace),
	}
	if f.Spec.Observed == candorv1alpha1.OutcomeReplaced {
		history.Others = x.listOpen(f.Namespace)
	}
	p.Steps = history.Steps(v.Now)
	for _, e := range slices.Backward(triage.Timeline(f)) {
		named := min(len(e.IDs), maxTimelineIDs)
		p.Timeline = append(p.Timeline, timelineRow{e, e.IDs[:named], len(e.IDs) - named})
	}
	records := triage.ListRecords(f, history.Policies)
	slices.SortStableFunc(records, triage.CompareRecords)
	details, err := x.planner.ListDetails(ctx, f, records)
	if err != nil {
		return p, err
	}
	if problem.State() == candorv1alpha1.FindingOpen {
		p.Command = fmt.Sprintf("kubectl candor suppress %s -n %s", f.Name, f.Namespace)
		if x.context != UnnamedContext { // the current context can have a Finding with the same name
			p.Command += " --context=" + quoteForShell(x.context)
		}
		p.Command += fmt.Sprintf(" --until=%dd --reason='REASON'", suppressionDays)
		if len(details) > 0 {
			chosen := slices.IndexFunc(details, func(d triage.Detail) bool { return d.ID == v.query.Get("suppress") })
			p.SuppressID = details[max(chosen, 0)].ID
			p.Manifest, err = formatSuppression(f, p.SuppressID, v.Now)
		}
	}
	details = slices.DeleteFunc(details, func(d triage.Detail) bool {
		return !v.matches(d.ID, describePackages(d.Entries), string(d.State(v.Now)))
	})
	p.Entries = paginate(v, details, pageSize, func(d triage.Detail) detailRow {
		row := v.newDetailRow(x, d)
		if p.Command != "" && d.IsOpenAt(v.Now) {
			row.SuppressURL = v.With("suppress", d.ID) + "#suppress"
		}
		return row
	})
	return p, err
}

func (v *view) newDetailRow(x *index, d triage.Detail) detailRow {
	row := detailRow{Detail: d, Link: link{Text: d.ID}, Location: v.locate(x, d.Finding), State: d.State(v.Now), Now: v.Now}
	if d.IsVulnerability {
		row.Link = v.LinkToID(d.ID)
	}
	return row
}

// Hidden returns the parameters that the form for searching the entries must keep.
func (v *view) Hidden() map[string]string {
	hidden := map[string]string{}
	for _, name := range []string{"name", "in", "cluster", "namespace"} {
		if value := v.query.Get(name); value != "" {
			hidden[name] = value
		}
	}
	return hidden
}

var notInName = regexp.MustCompile(`[^a-z0-9]+`)

// formatSuppression returns the manifest of a Suppression for one ID in a Finding's workload.
func formatSuppression(f *candorv1alpha1.Finding, id string, now time.Time) (string, error) {
	name := notInName.ReplaceAllString(strings.ToLower(f.Spec.Source.Kind+"-"+f.Spec.Source.Name+"-"+id), "-")
	name = strings.Trim(name[max(0, len(name)-findings.MaxName):], "-")
	manifest, err := yaml.Marshal(candorv1alpha1.Suppression{
		TypeMeta:   metav1.TypeMeta{APIVersion: candorv1alpha1.GroupVersion.String(), Kind: "Suppression"},
		ObjectMeta: metav1.ObjectMeta{Namespace: f.Namespace, Name: cmp.Or(name, f.Name)},
		Spec: candorv1alpha1.SuppressionSpec{
			VulnerabilityIDs: []string{id}, Workload: &candorv1alpha1.WorkloadReference{Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name},
			Reason: "REASON", ExpiresAt: new(metav1.NewTime(now.Add(suppressionDays * day).Truncate(day))),
		},
	})
	return string(manifest), err
}

func quoteForShell(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
