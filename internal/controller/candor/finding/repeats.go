// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// maxRunGap is the longest time for which the remaining Findings omit repeated runs. Any longer period in which such a run took place
// therefore still has one.
const maxRunGap = 7 * 24 * time.Hour

// runKey is the same for the runs that add the same rows to an export, apart from their names and dates.
type runKey struct {
	provider, repository, owner string
	entries, history            string
	suppressedBy                string
	isSuppressed                bool
	// isRun keeps the runs apart from the workloads that only resemble them, and can return.
	isRun bool
}

// runKeyOf returns false if no other Finding can stand for f.
func runKeyOf(f *candorv1alpha1.Finding) (runKey, bool) {
	evidence := f.Spec.Evidence
	end := f.Spec.Tracking.End
	switch {
	case !history.EndedSoon(&f.Spec), f.Status.VerificationOutcome != f.Spec.Observed:
		return runKey{}, false
	case f.Status.TimesRecurred > 0: // a hook returns under the same name, and needs its own record
		return runKey{}, false
	case evidence.Events > 0, f.Spec.Source.Provider == findings.ProviderWebhook: // each event is a problem of its own
		return runKey{}, false
	case end.RunDigest == "" && end.Reason != "":
		return runKey{}, false
	case end.RunDigest == "" && len(f.Spec.History.BySeverity) > 0: // the history has IDs that the evidence lacks
		return runKey{}, false
	}

	return runKey{
		provider:     f.Spec.Source.Provider,
		repository:   cmp.Or(findings.RepositoryOf(evidence), f.Spec.Tracking.Repository),
		owner:        f.Owner(),
		entries:      cmp.Or(evidence.VersionlessDigest, evidence.Digest),
		history:      end.RunDigest,
		suppressedBy: strings.Join(evidence.SuppressedBy, " "),
		isSuppressed: meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed),
		isRun:        history.IsRun(&f.Spec),
	}, true
}

// findRepeats returns the Findings that add only a name and dates to an export. Of equal ones, the record needs the first, the last, from
// which the next run inherits its deadlines, and one after each maxRunGap.
func findRepeats(list []*candorv1alpha1.Finding) sets.Set[*candorv1alpha1.Finding] {
	byKey := map[runKey][]*candorv1alpha1.Finding{}
	for _, f := range list {
		if key, canRepeat := runKeyOf(f); canRepeat {
			byKey[key] = append(byKey[key], f)
		}
	}

	repeats := sets.New[*candorv1alpha1.Finding]()
	for _, runs := range byKey {
		slices.SortFunc(runs, func(a, b *candorv1alpha1.Finding) int {
			return cmp.Or(startOf(a).Compare(startOf(b)), cmp.Compare(a.Name, b.Name))
		})
		repeats.Insert(runs...)
		for len(runs) > 0 {
			repeats.Delete(runs[0])
			runs = skipRepeats(runs[1:], endOf(runs[0]))
		}
	}
	return repeats
}

// skipRepeats returns the runs from the next one that is needed, if the needed ones so far last until a time. That is the run that ends last
// among those that start within maxRunGap. The runs must be sorted by their start.
func skipRepeats(runs []*candorv1alpha1.Finding, until time.Time) []*candorv1alpha1.Finding {
	var rest []*candorv1alpha1.Finding
	lastEnd := until
	for i, f := range runs {
		if rest != nil && startOf(f).Sub(until) > maxRunGap {
			break
		}
		if endOf(f).After(lastEnd) {
			rest = runs[i:]
			lastEnd = endOf(f)
		}
	}
	return rest
}

func startOf(run *candorv1alpha1.Finding) time.Time { return run.Spec.History.StartTime.Time }

func endOf(run *candorv1alpha1.Finding) time.Time { return run.Spec.History.ChangeTime.Time }
