// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestADifferenceFromAnotherClusterBecomesAConflictAfter15Minutes(t *testing.T) {
	g := NewWithT(t)
	in := newInput(fakeLive{livePipeline("7", "metrics", ownedBy(otherCluster), changeContents)})
	decideAfter := func(elapsed time.Duration) Decision {
		in.Now = in.Now.Add(elapsed)
		d := Decide(in)
		in.Pipeline.Status.ManagedElsewhere, in.Pipeline.Status.ObservedGeneration = d.Elsewhere, in.Pipeline.Generation
		return d
	}
	first := decideAfter(0)
	g.Expect(first).To(And(HaveField("Action", Follow), HaveField("RetryAfter", 30*time.Second)))
	g.Expect(decideAfter(14*time.Minute)).To(Equal(first), "an unchanged status needs no write")
	g.Expect(decideAfter(time.Minute)).To(And(HaveField("Reason", "NameInUse"), HaveField("RetryAfter", BeZero())))

	in.Pipeline.Generation++
	g.Expect(decideAfter(time.Hour).Action).To(Equal(Follow), "each spec has its own 15 minutes")

	in.Live = fakeLive{livePipeline("7", "metrics", ownedBy(otherCluster))}
	matching := decideAfter(time.Hour)
	g.Expect(matching.Action).To(Equal(None))
	g.Expect(matching.Elsewhere).To(And(HaveField("ID", "7"), HaveField("MismatchTime", BeNil())))
}

func TestANewNameThatAnotherClusterAppliedFirstReplacesTheOldPipeline(t *testing.T) {
	g, old := NewWithT(t), livePipeline("1", "old", ownedBy(self))
	d := Decide(newInput(fakeLive{old, livePipeline("7", "metrics", ownedBy(otherCluster))}, withOutdatedSpec("1")))
	g.Expect(d.Reason).To(Equal("ManagedElsewhere"))
	g.Expect(d.Duplicates).To(ConsistOf("1"))

	d = Decide(newInput(fakeLive{old, livePipeline("7", "metrics", ownedBy(otherCluster), changeContents)}, withOutdatedSpec("1")))
	g.Expect(d.Reason).To(Equal("NameInUse"))
	g.Expect(d.Duplicates).To(BeEmpty(), "a different pipeline is no replacement")

	d = Decide(newInput(fakeLive{withOwner(old, self, true), livePipeline("7", "metrics", ownedBy(otherCluster))}, withOutdatedSpec("1")))
	g.Expect(d.Reason).To(Equal("NameInUse"))
	g.Expect(d.Duplicates).To(BeEmpty(), "an adopted pipeline is kept")
}

func TestContentsThatNoClusterSendsAreNotAwaited(t *testing.T) {
	in := newInput(fakeLive{livePipeline("7", "metrics", ownedBy(otherCluster))})
	in.Pipeline.Spec.Contents = "logging { }"
	NewWithT(t).Expect(Decide(in)).To(And(HaveField("Action", Wait), HaveField("Reason", "ValidationError")))
}

// newFollower returns a Pipeline named "metrics" that was in sync with another cluster's adopted pipeline, which has another name now.
func newFollower() Input {
	in := newInput(fakeLive{withOwner(livePipeline("7", "metrics"), otherCluster, true)})
	in.Pipeline.Status.ManagedElsewhere = Decide(in).Elsewhere
	in.Pipeline.Status.SyncedHash = Hash(Desired(in.Pipeline, in.Name))
	in.Live = fakeLive{withOwner(livePipeline("7", "other"), otherCluster, true)}
	return in
}

func TestAFollowerWaits15MinutesForARename(t *testing.T) {
	g := NewWithT(t)
	in := newFollower()
	first := Decide(in)
	g.Expect(first).To(And(HaveField("Action", Follow), HaveField("RetryAfter", MismatchRecheck)))

	in.Pipeline.Status.ManagedElsewhere = first.Elsewhere
	in.Pipeline.Generation++
	in.Now = in.Now.Add(14 * time.Minute)
	g.Expect(Decide(in)).To(Equal(first))

	renamed := in
	renamed.Live = fakeLive{livePipeline("7", "metrics", ownedBy(otherCluster))}
	g.Expect(Decide(renamed)).To(And(HaveField("Action", None), HaveField("Elsewhere.MismatchTime", BeNil())))

	in.Now = in.Now.Add(time.Minute)
	g.Expect(Decide(in)).To(And(HaveField("Action", Create), HaveField("Elsewhere", BeNil())))
}

func TestAFollowerAwaitsNoRenameThatCannotCome(t *testing.T) {
	for name, change := range map[string]func(*Input){
		"a deleted pipeline":   func(in *Input) { in.Live = fakeLive{} },
		"an orphaned pipeline": func(in *Input) { in.Live = fakeLive{livePipeline("7", "other")} },
		"a retired cluster":    func(in *Input) { in.RetiredClusters = []string{otherCluster.Cluster} },
		"never in sync":        func(in *Input) { in.Pipeline.Status.SyncedHash = "" },
	} {
		in := newFollower()
		change(&in)
		NewWithT(t).Expect(Decide(in).Action).To(Equal(Create), name)
	}
}

func TestAPipelineWithoutOwnershipMetadataIsNotReplacedByAnotherClusters(t *testing.T) {
	d := Decide(newInput(fakeLive{livePipeline("1", "old"), livePipeline("7", "metrics", ownedBy(otherCluster))}, withOutdatedSpec("1")))
	NewWithT(t).Expect(d).To(And(HaveField("Reason", "NameInUse"), HaveField("Duplicates", BeEmpty())))
}

func TestAChangeInTheOtherClusterStartsTheWait(t *testing.T) {
	g := NewWithT(t)
	in := newFollower()
	in.Pipeline.Status.ObservedGeneration = in.Pipeline.Generation
	g.Expect(IsAwaitingChange(in.Pipeline.Status.ManagedElsewhere, now)).To(BeFalse())

	in.Live = fakeLive{livePipeline("7", "metrics", ownedBy(otherCluster), changeContents)}
	g.Expect(Decide(in).Action).To(Equal(Follow))
}

func TestAFollowerWithItsOwnPipelineAwaitsNoRename(t *testing.T) {
	in := newFollower()
	in.Live = append(in.Live.(fakeLive), livePipeline("1", "metrics", ownedBy(self)))
	NewWithT(t).Expect(Decide(in).Action).To(Equal(None))
}
