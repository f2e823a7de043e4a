// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/triage"
)

const (
	week = 7 * day
	// maxProblems is the number of problems in the overview.
	maxProblems = 5
)

type overview struct {
	triage.Summary
	// Recently says when the changes happened, such as "this week".
	Recently     string
	Problems     []problemRow
	Chart        *chart
	FixTimes     []fixTimeRow
	HasDeadlines bool
}

type problemRow struct {
	*triage.Problem
	Location location
	Reasons  []reason
	// Action is the first step of the upgrade plan.
	Action string
}

// reason is a part of Problem.Reason.
type reason struct {
	Text     string
	IsUrgent bool
}

type fixTimeRow struct {
	triage.FixTime
	// Bar and Mark are the positions of the median and of the shortest deadline.
	Bar, Mark     string
	OnTimePercent int
}

func buildOverview(_ context.Context, v *view) (any, error) {
	return v.summarize(triage.Window{Start: v.Now.Add(-history.Retention), Recent: v.Now.Add(-week), End: v.Now}, "this week"), nil
}

func (v *view) summarize(w triage.Window, recently string) overview {
	var records []*triage.Record
	var problems []inCluster[*triage.Problem]
	o := overview{Recently: recently}
	for _, x := range v.indexes {
		records = append(records, v.selectRecords(x, func(*triage.Record) bool { return true })...)
		ranked := x.problems
		if v.Namespace != "" {
			ranked = triage.RankProblems(x.listOpen(v.Namespace), x.Time)
		}
		for i := range min(len(ranked), maxProblems) {
			problems = append(problems, inCluster[*triage.Problem]{x, &ranked[i]})
		}
	}
	slices.SortStableFunc(problems, compareUrgency)
	for _, p := range problems[:min(len(problems), maxProblems)] {
		o.Problems = append(o.Problems, v.newProblemRow(p))
	}
	o.Summary = triage.Summarize(records, w)
	o.Chart = newChart(o.Days)
	for _, t := range o.Summary.FixTimes {
		scale := max(t.Median, t.MinDeadline, time.Hour) * 5 / 4
		o.HasDeadlines = o.HasDeadlines || t.MinDeadline > 0 || t.WithDeadline > 0
		o.FixTimes = append(o.FixTimes, fixTimeRow{
			FixTime: t, Bar: formatPercent(t.Median, scale), Mark: formatPercent(t.MinDeadline, scale),
			OnTimePercent: 100 * t.OnTime / max(t.WithDeadline, 1),
		})
	}
	return o
}

func compareUrgency(a, b inCluster[*triage.Problem]) int {
	return triage.CompareUrgency(a.item, b.item)
}

func (v *view) newProblemRow(p inCluster[*triage.Problem]) problemRow {
	f := p.item.Resource()
	row := problemRow{Problem: p.item, Location: v.locate(p.index, f)}
	urgent := 0 // the urgent reasons come first
	for _, applies := range []bool{len(p.item.Exploited) > 0, p.item.IsOverdue} {
		if applies && p.item.Reason != f.Spec.Summary {
			urgent++
		}
	}
	for i, text := range strings.Split(p.item.Reason, "; ") {
		row.Reasons = append(row.Reasons, reason{text, i < urgent})
	}
	if plan := f.Spec.UpgradePlan; plan != nil && len(plan.Steps) > 0 {
		row.Action = upgrade.Describe(plan.Steps[0])
	}
	return row
}
