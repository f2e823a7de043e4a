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
