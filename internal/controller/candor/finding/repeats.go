// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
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
}

// runKeyOf returns false if no other Finding can stand for f.
func runKeyOf(f *candorv1alpha1.Finding) (runKey, bool) {
	evidence := f.Spec.Evidence
	end := f.Spec.Tracking.End
	switch {
	case !history.IsRun(&f.Spec), f.Status.VerificationOutcome != f.Spec.Observed:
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
	}, true
}

// generatedName matches a name with a number, or with the suffix that the API server generates.
var generatedName = regexp.MustCompile(`\d|[bcdfghjklmnpqrstvwxz]{5}$`)

// staysBelowLimit reports whether only the limit deletes a repeated run. Earlier versions promised to keep the runs that they ended. A
// workload with a chosen name, such as one of a chart's hooks, can return with a fix.
func staysBelowLimit(run *candorv1alpha1.Finding) bool {
	source := run.Spec.Source
	_, isBuiltIn := findings.WorkloadKinds[source.Kind]
	mayReturn := isBuiltIn && source.Kind != reader.PodKind && !generatedName.MatchString(source.Name)
	return mayReturn || run.Spec.Tracking.End.RunDigest == ""
}

// findRepeats returns the runs that the record does not need. Of equal runs, it needs the first, the last, from which the next run inherits
// its deadlines, and one after each maxRunGap.
func findRepeats(list []*candorv1alpha1.Finding) sets.Set[*candorv1alpha1.Finding] {
	byKey := map[runKey][]*candorv1alpha1.Finding{}
	for _, f := range list {
		if key, isRun := runKeyOf(f); isRun {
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
