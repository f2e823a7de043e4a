// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// worth orders the closed Findings of a namespace. At the limit, the lowest are deleted first.
type worth int

const (
	// repeatedRun is the only worth that is deleted below the limit, and whose deletion is no loss.
	repeatedRun worth = iota
	// repeatedWorkload is for a repeat that is not known to be a run.
	repeatedWorkload
	unfixed
	// passesOnDeadlines is for the last Finding of an image repository, while the next run would inherit from it.
	passesOnDeadlines
	fixed
)

// excess holds the Findings to delete now.
type excess struct {
	// repeats leave the record complete, and losses do not.
	repeats, losses []*candorv1alpha1.Finding
	// wait is the time until more can be deleted, or zero.
	wait time.Duration
}

// selectExcess returns the Findings that exceed the limit, and the repeated runs that are older than repeatRetention.
func selectExcess(list []*candorv1alpha1.Finding, limit int, repeatRetention time.Duration, now time.Time) excess {
	byRetention := map[time.Duration][]*candorv1alpha1.Finding{}
	for _, f := range list {
		if retention := minRetention(f); retention > 0 && findings.IsManaged(f) {
			byRetention[retention] = append(byRetention[retention], f)
		}
	}

	var e excess
	for retention, closed := range byRetention {
		worths := rate(closed, now)
		slices.SortFunc(closed, func(a, b *candorv1alpha1.Finding) int {
			return cmp.Or(cmp.Compare(worths[a], worths[b]), compareLastChange(a, b), cmp.Compare(a.Name, b.Name))
		})

		var remaining []*candorv1alpha1.Finding
		for _, f := range closed {
			if worths[f] == repeatedRun {
				left := lastChange(f).Add(repeatRetention).Sub(now)
				e.add(f, repeatedRun, left)
				if left <= 0 {
					continue
				}
			}
			remaining = append(remaining, f)
		}

		for _, f := range remaining[:max(len(remaining)-limit, 0)] {
			e.add(f, worths[f], lastChange(f).Add(retention).Sub(now))
		}
	}
	return e
}

// add adds a Finding, unless it has some time left. No other Finding is deleted in its place.
func (e *excess) add(f *candorv1alpha1.Finding, w worth, left time.Duration) {
	switch {
	case left > 0:
		e.wait = lifecycle.Earliest(e.wait, max(left, limitDelay))
	case w == repeatedRun:
		e.repeats = append(e.repeats, f)
	default:
		e.losses = append(e.losses, f)
	}
}

// first returns up to n of the Findings, and leaves the others to the next check.
func (e excess) first(n int) excess {
	if len(e.repeats)+len(e.losses) <= n {
		return e
	}

	e.repeats = e.repeats[:min(len(e.repeats), n)]
	e.losses = e.losses[:n-len(e.repeats)]
	e.wait = time.Millisecond
	return e
}

func (e excess) all() []*candorv1alpha1.Finding { return slices.Concat(e.repeats, e.losses) }

func rate(closed []*candorv1alpha1.Finding, now time.Time) map[*candorv1alpha1.Finding]worth {
	repeats := findRepeats(closed)
	worths := make(map[*candorv1alpha1.Finding]worth, len(closed))
	passedOn := sets.New[[2]string]()
	for _, f := range slices.Backward(slices.SortedFunc(slices.Values(closed), compareLastChange)) {
		repository := findings.RepositoryOf(f.Spec.Evidence)
		lineage := [2]string{f.Spec.Source.Provider, repository}
		isInheritable := repository != "" && now.Sub(lastChange(f)) <= history.ReturnWindow

		switch {
		case repeats.Has(f) && history.IsRun(&f.Spec):
			worths[f] = repeatedRun
		case repeats.Has(f):
			worths[f] = repeatedWorkload
		case hasFix(f):
			worths[f] = fixed
		case isInheritable && !passedOn.Has(lineage):
			worths[f] = passesOnDeadlines
			passedOn.Insert(lineage)
		default:
			worths[f] = unfixed
		}
	}
	return worths
}

func hasFix(f *candorv1alpha1.Finding) bool {
	if f.Spec.Source.Provider == coverage.Provider { // any run can be scanned late
		return false
	}
	return f.Spec.Observed == candorv1alpha1.OutcomeResolved || !history.LastFixTime(f.Spec.History).IsZero()
}
