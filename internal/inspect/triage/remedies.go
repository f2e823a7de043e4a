// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// Remedies collects the updates of one cluster that remove the vulnerabilities which a user has looked up, with `kubectl candor cve`
// or on the page of a vulnerability.
type Remedies struct {
	index    nextstep.Index
	findings sets.Set[*candorv1alpha1.Finding]
	updates  sets.Set[*candorv1alpha1.ImageUpdate]
	// later holds the ImageUpdates whose step leaves a vulnerability that a later release removes. Candor does not propose that release,
	// for example because it is outside the range of versions that the policy allows.
	later sets.Set[*candorv1alpha1.ImageUpdate]
	// searching holds the Findings for whose images Candor has no result yet.
	searching sets.Set[*candorv1alpha1.Finding]
}

// NewRemedies returns an empty collection.
func NewRemedies(index nextstep.Index) *Remedies {
	return &Remedies{
		index: index, findings: sets.New[*candorv1alpha1.Finding](), searching: sets.New[*candorv1alpha1.Finding](),
		updates: sets.New[*candorv1alpha1.ImageUpdate](), later: sets.New[*candorv1alpha1.ImageUpdate](),
	}
}

// Add collects the update that removes a vulnerability from a Finding's container, and returns its version. The result is empty unless a
// scan has proven the removal. The offered or advised version takes precedence, even if it was declined, and a later release is the
// fallback. hasFix matters only if the ImageUpdate does not store all removed IDs.
func (r *Remedies) Add(f *candorv1alpha1.Finding, id string, hasFix bool) string {
	u := r.index.For(f)
	if version := u.VersionWithout(id, hasFix); version != "" {
		r.findings.Insert(f)
		r.updates.Insert(u.Resource)
		return version
	}

	version := u.LaterVersionWithout(id)
	if version != "" {
		r.findings.Insert(f)
		r.later.Insert(u.Resource)
	} else if isSearching(u) {
		r.searching.Insert(f)
	}
	return version
}

// isSearching reports whether the search for a better image is running or blocked. u can be nil.
func isSearching(u *nextstep.Update) bool {
	if u == nil || u.Candidate != nil || u.IsAdvice() {
		return false
	}
	return u.State == nextstep.Waiting || u.State == nextstep.Blocked
}

// CountSearching returns the number of containers that have no update because Candor's search is running or blocked.
func (r *Remedies) CountSearching() int { return r.searching.Len() }

// Rows returns the collected updates, most urgent first. Each row has only the Findings for which Add has returned a version.
func (r *Remedies) Rows(now time.Time) []*UpdateRow {
	steps := map[[2]string]nextstep.Step{}
	for _, u := range r.index {
		steps[[2]string{u.Namespace, u.Resource.Name}] = u.Step
	}
	stepOf := func(u *candorv1alpha1.ImageUpdate) nextstep.Step { return steps[[2]string{u.Namespace, u.Name}] }

	selected := r.findings.UnsortedList()
	rows := slices.Concat(
		listUpdates(copyUpdates(r.updates), selected, stepOf, now),
		listUpdates(copyUpdates(r.later), selected, nextstep.OfLaterRelease, now),
	)
	slices.SortStableFunc(rows, CompareUpdates)
	return rows
}

func copyUpdates(set sets.Set[*candorv1alpha1.ImageUpdate]) []candorv1alpha1.ImageUpdate {
	var updates []candorv1alpha1.ImageUpdate
	for u := range set {
		updates = append(updates, *u)
	}
	return updates
}

// AddOccurrences calls Add for each occurrence whose container has one of the Findings, and sets its Update.
func (r *Remedies) AddOccurrences(occurrences []Occurrence, list []candorv1alpha1.Finding) {
	byLocation := map[location]*candorv1alpha1.Finding{}
	for i := range list {
		if f := &list[i]; r.index.For(f) != nil {
			byLocation[location{f.Namespace, f.Spec.Source.Kind + "/" + f.Spec.Source.Name, f.Spec.Source.Container}] = f
		}
	}

	for i, o := range occurrences {
		if f := byLocation[location{o.Namespace, o.Workload, o.Container}]; f != nil {
			occurrences[i].Update = r.Add(f, o.ID, o.Fixed != "")
		}
	}
}
