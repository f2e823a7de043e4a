// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

const day = 24 * time.Hour

var today = time.Date(2026, time.June, 1, 12, 0, 0, 0, time.UTC)

type change = func(*candorv1alpha1.Finding)

// newRun returns the Finding of a TaskRun that took ten minutes, and was deleted some time ago.
func newRun(name string, ago time.Duration, changes ...change) *candorv1alpha1.Finding {
	end := metav1.NewTime(today.Add(-ago))
	f := &candorv1alpha1.Finding{
		Spec: candorv1alpha1.FindingSpec{
			Source:   candorv1alpha1.Source{Provider: "trivy", Kind: "TaskRun", Name: name},
			Observed: candorv1alpha1.OutcomeWorkloadGone,
			Evidence: &candorv1alpha1.Evidence{Digest: "entries", Artifact: candorv1alpha1.Artifact{Repository: "ci/git"}},
			History:  &candorv1alpha1.History{StartTime: metav1.NewTime(end.Add(-10 * time.Minute)), ChangeTime: end},
			Tracking: candorv1alpha1.Tracking{
				RunStartTime: metav1.NewTime(end.Add(-10 * time.Minute)),
				End:          candorv1alpha1.WorkloadEnd{Reason: candorv1alpha1.EndNoPods, RunDigest: "history"},
			},
		},
		Status: candorv1alpha1.FindingStatus{VerificationOutcome: candorv1alpha1.OutcomeWorkloadGone, LastChangeTime: end},
	}
	for _, apply := range changes {
		apply(f)
	}
	f.Name = findings.IdentityOf(f).FindingName()
	return f
}

func endedBeforeUpgrade(f *candorv1alpha1.Finding) { f.Spec.Tracking = candorv1alpha1.Tracking{} }

func notKnownAsRun(f *candorv1alpha1.Finding) { f.Spec.Tracking.RunStartTime = metav1.Time{} }

func withFix(f *candorv1alpha1.Finding) {
	f.Spec.Tracking.End.RunDigest = ""
	f.Spec.History.BySeverity = []candorv1alpha1.SeverityHistory{{FixedTime: f.Spec.History.StartTime}}
}

func withOwnImage(f *candorv1alpha1.Finding) {
	f.Spec.Evidence.Artifact.Repository = f.Spec.Source.Name
}

func withOwnEntries(f *candorv1alpha1.Finding) { f.Spec.Evidence.Digest = f.Spec.Source.Name }

func namesOf(list []*candorv1alpha1.Finding) []string {
	names := []string{}
	for _, f := range list {
		names = append(names, f.Spec.Source.Name)
	}
	return names
}

func TestARunIsDeletedBelowTheLimitOnlyIfOthersStandForIt(t *testing.T) {
	deletedWith := func(changes ...change) []string {
		list := []*candorv1alpha1.Finding{newRun("a", 4*day, changes...), newRun("b", 3*day, changes...), newRun("c", 2*day, changes...)}
		return namesOf(selectExcess(list, 1000, repeatRetention, today).all())
	}

	g := NewWithT(t)
	g.Expect(deletedWith()).To(ConsistOf("b"))
	for name, differ := range map[string]change{
		"repository": withOwnImage,
		"entries":    withOwnEntries,
		"fix":        withFix,
		"upgrade":    endedBeforeUpgrade,
		"history":    func(f *candorv1alpha1.Finding) { f.Spec.Tracking.End.RunDigest = f.Spec.Source.Name },
		"owner": func(f *candorv1alpha1.Finding) {
			f.Labels = map[string]string{candorv1alpha1.LabelOwner: f.Spec.Source.Name}
		},
		"Suppression": func(f *candorv1alpha1.Finding) { f.Spec.Evidence.SuppressedBy = []string{f.Spec.Source.Name} },
		"hook":        func(f *candorv1alpha1.Finding) { f.Status.TimesRecurred = 1 },
		"no run":      notKnownAsRun,
		"event":       func(f *candorv1alpha1.Finding) { f.Spec.Evidence.Events = 1 },
		"signal":      func(f *candorv1alpha1.Finding) { f.Spec.Source.Provider = findings.ProviderWebhook },
		"long life":   func(f *candorv1alpha1.Finding) { f.Spec.Tracking.RunStartTime.Time = today.Add(-30 * day) },
		"just ended":  func(f *candorv1alpha1.Finding) { f.Status.LastChangeTime.Time = today.Add(-2 * time.Hour) },
	} {
		g.Expect(deletedWith(differ)).To(BeEmpty(), name)
	}
}

func TestTheLimitDeletesRepeatedRunsFirstAndFixesLast(t *testing.T) {
	list := []*candorv1alpha1.Finding{
		newRun("repeated-run", 3*time.Hour),
		newRun("repeat", 2*day, endedBeforeUpgrade),
		newRun("first-run", 4*day),
		newRun("first", 3*day, endedBeforeUpgrade),
		newRun("different", 2*day, withOwnEntries),
		newRun("last", day, endedBeforeUpgrade),
		newRun("weekly", 6*day, withOwnImage),
		newRun("last-run", 2*time.Hour),
		newRun("old-fix", 90*day, withFix),
		newRun("new-fix", 80*day, withFix),
	}

	g := NewWithT(t)
	for n := range list {
		deleted := selectExcess(list, len(list)-n, repeatRetention, today)
		g.Expect(namesOf(deleted.all())).To(Equal(namesOf(list[:n])))
		g.Expect(lostUntil(deleted, today).Time.IsZero()).To(Equal(n <= 1), "only a repeated run is no loss")
	}
}

func TestAWorkloadThatResemblesARunDoesNotStandForOne(t *testing.T) {
	list := []*candorv1alpha1.Finding{newRun("a", 4*day, notKnownAsRun), newRun("b", 3*day), newRun("c", 2*day, notKnownAsRun)}
	NewWithT(t).Expect(selectExcess(list, 1000, repeatRetention, today).all()).To(BeEmpty())
}

func TestABurstOfRunsEvictsNoFix(t *testing.T) {
	list := []*candorv1alpha1.Finding{newRun("fix", 90*day, withFix)}
	for i := range 20 {
		list = append(list, newRun(fmt.Sprint(i), time.Minute, withOwnEntries))
	}
	NewWithT(t).Expect(selectExcess(list, 5, repeatRetention, today)).To(Equal(excess{wait: 59 * time.Minute}))
}

func TestTheRecordOfAnEvictionOutlastsItsFinding(t *testing.T) {
	f := newRun("carrier", 9*day)
	f.Status.Retention = &candorv1alpha1.Retention{EvictedUntilTime: metav1.NewTime(today.Add(-day))}

	g := NewWithT(t)
	g.Expect(lostUntil(excess{repeats: []*candorv1alpha1.Finding{f}}, today).Time).To(Equal(today.Add(-day)))
	g.Expect(keptSince(f)).To(Equal(today.Add(-day)))
}

func TestEveryWeekWithARunKeepsOne(t *testing.T) {
	g := NewWithT(t)
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 0))
		upTo := func(limits ...time.Duration) time.Duration {
			return time.Duration(random.Int64N(int64(limits[random.IntN(len(limits))])))
		}

		var all, kept []*candorv1alpha1.Finding
		for ago := 125 * day; ago > 0; ago -= upTo(time.Hour, time.Hour, day, day, day, 12*day) {
			f := newRun(fmt.Sprint(len(all)), ago)
			f.Spec.History.StartTime.Time = endOf(f).Add(-upTo(time.Hour, time.Hour, 7*day))
			all = append(all, f)
			kept = append(kept, f)
			kept = slices.DeleteFunc(kept, sets.New(selectExcess(kept, 1000, 0, endOf(f)).repeats...).Has)
		}

		g.Expect(len(kept)).To(BeNumerically("<", 30), "seed %d", seed)
		g.Expect(kept[len(kept)-1]).To(BeIdenticalTo(all[len(all)-1]))
		for since := today.Add(-140 * day); since.Before(today); since = since.Add(6 * time.Hour) {
			ranThen := func(f *candorv1alpha1.Finding) bool {
				return !endOf(f).Before(since) && !startOf(f).After(since.Add(7*day))
			}
			g.Expect(slices.ContainsFunc(kept, ranThen)).To(Equal(slices.ContainsFunc(all, ranThen)), "seed %d, since %s", seed, since)
		}
	}
}
