// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// News is one type of change to an ID, in one or more Findings.
type News struct {
	ID     string                `json:"id"`
	Change candorv1alpha1.Change `json:"change"`
	// Severity is the highest severity of the ID in the Findings, and Time is the time of the earliest change.
	Severity    candorv1alpha1.Severity `json:"severity"`
	Time        metav1.Time             `json:"time"`
	IsExploited bool                    `json:"exploited"`
	Findings    []ChangedFinding        `json:"findings"`

	urgency urgency.Entry
}

// ChangedFinding is a Finding in which an ID has changed.
type ChangedFinding struct {
	// Cluster is set only if several clusters were read.
	Cluster   string      `json:"cluster,omitempty"`
	Namespace string      `json:"namespace"`
	Finding   string      `json:"finding"`
	Workload  string      `json:"workload"`
	Container string      `json:"container,omitempty"`
	Time      metav1.Time `json:"time"`
	Owner     string      `json:"owner,omitempty"`
}

// newsOrder lists the changes that are news, by importance.
var newsOrder = []candorv1alpha1.Change{
	candorv1alpha1.ChangeNew, candorv1alpha1.ChangeReturned, candorv1alpha1.ChangeEscalated, candorv1alpha1.ChangeFixAvailable,
}

func isNews(c candorv1alpha1.Change) bool { return slices.Contains(newsOrder, c) }

// ListNews returns the rows of `kubectl candor new`: the changes to open, unsuppressed IDs at or after since, by urgency without
// deadlines. It reads only the histories of open Findings, so stale Findings and fixed IDs have no rows. The warnings explain why the
// result may be incomplete.
//
// In each Finding, an ID has at most one change, which history.Item.ChangeSince selects. An ID that appeared and escalated in the
// period is New, and FixAvailable applies only if there is no other change. Escalated refers only to the severity, so an old ID that
// has become exploited gets no row.
func ListNews(list []candorv1alpha1.Finding, since time.Time) (news []News, warnings []string) {
	list = slices.DeleteFunc(slices.Clone(list), func(f candorv1alpha1.Finding) bool {
		return !verify.IsOpen(outcomeOf(&f)) || meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
	})
	slices.SortFunc(list, func(a, b candorv1alpha1.Finding) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	// ChangeSince excludes the time that it gets, but a change at since itself is news.
	justBefore := since.Add(-time.Nanosecond)
	news, index, exploited := []News{}, map[[2]string]int{}, sets.New[string]()
	var truncated []string
	for i := range list {
		f := &list[i]
		for id := range exploitedIDs(f) {
			exploited.Insert(history.Key(id))
		}
		if f.Spec.Evidence.CountOmittedExploits() > 0 {
			truncated = append(truncated, f.Namespace+"/"+f.Name)
		}
		if f.Spec.History == nil {
			continue
		}
		workload := f.Spec.Source.Kind + "/" + f.Spec.Source.Name
		for item := range history.Items(f.Spec.History.Open) {
			change, changed := item.ChangeSince(justBefore, isNews)
			if change == "" || item.Suppressed {
				continue
			}
			key := [2]string{history.Key(item.ID), string(change)}
			if _, isKnown := index[key]; !isKnown {
				index[key], news = len(news), append(news, News{ID: item.ID, Change: change, Time: metav1.NewTime(changed)})
			}
			n := &news[index[key]]
			n.Severity = max(findings.RankOf(string(n.Severity)), item.Rank()).Severity()
			// At the zero time, no ID is overdue.
			n.urgency = urgency.Most(n.urgency, urgency.OfItem(f, item, time.Time{}))
			if changed.Before(n.Time.Time) {
				n.Time.Time = changed
			}
			n.Findings = append(n.Findings, ChangedFinding{"", f.Namespace, f.Name, workload, f.Spec.Source.Container, metav1.NewTime(changed), f.Owner()})
		}
	}
	// An exploit is a fact about the ID, so it also counts if only a Finding without this change lists it.
	for i := range news {
		news[i].IsExploited = exploited.Has(history.Key(news[i].ID))
		news[i].urgency.IsExploited = news[i].IsExploited
	}
	slices.SortFunc(news, compareNews)
	warnings = DescribeHistoryGaps(list...)
	if n := len(truncated); n > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"Not all exploited IDs are marked, because evidence.exploited is truncated in Finding %s%s.", truncated[0], formatOmitted(n-1)))
	}
	return news, warnings
}

// MergeNews combines the results of ListNews for several clusters.
func MergeNews(parts [][]News) []News {
	merged, positions := []News{}, map[[2]string]int{}
	for _, n := range slices.Concat(parts...) {
		key := [2]string{history.Key(n.ID), string(n.Change)}
		i, isListed := positions[key]
		if !isListed {
			positions[key] = len(merged)
			merged = append(merged, n)
			continue
		}
		m := &merged[i]
		m.Severity = max(findings.RankOf(string(m.Severity)), findings.RankOf(string(n.Severity))).Severity()
		m.IsExploited = m.IsExploited || n.IsExploited
		m.urgency = urgency.Most(m.urgency, n.urgency)
		m.Findings = append(m.Findings, n.Findings...)
		if n.Time.Before(&m.Time) {
			m.Time = n.Time
		}
	}
	slices.SortFunc(merged, compareNews)
	return merged
}

// compareNews sorts by urgency and by the type of change. Among equals, the latest change comes first, and then the CVEs of recent years.
func compareNews(a, b News) int {
	return cmp.Or(
		a.urgency.Compare(b.urgency),
		cmp.Compare(slices.Index(newsOrder, a.Change), slices.Index(newsOrder, b.Change)),
		b.Time.Compare(a.Time.Time), cmp.Compare(b.ID, a.ID),
	)
}
