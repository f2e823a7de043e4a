// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// asFormerMirror sets the status as if the Pipeline had been an unedited read-only copy of pipeline "1".
func asFormerMirror(in *Input) {
	copied := Desired(in.Pipeline, in.Name)
	copied.Source = nil
	in.Pipeline.Status = fleetmanagementv1alpha1.PipelineStatus{ID: "1", SyncedHash: Hash(copied), Adopted: true}
	InheritMirrored(in.Pipeline, in.Name)
}

func TestAnInheritedDifferenceIsOverwrittenOnlyOnRequest(t *testing.T) {
	type changes = []func(*Input)
	edited := fakeLive{livePipeline("1", "metrics", changeContents)}
	disabled := fakeLive{livePipeline("1", "metrics", func(p *fleetclient.Pipeline) { p.Enabled = false })}
	fromGit := fakeLive{livePipeline("1", "metrics", fromSource("Git"))}
	migrated := withLegacyStatus("1", 2)
	withDefault := func(policy fleetmanagementv1alpha1.DriftPolicy) func(*Input) {
		return func(in *Input) { in.DriftPolicy = policy }
	}
	editSpec := func(in *Input) { in.Pipeline.Spec.Contents = "other { }" }
	editDeletionPolicy := func(in *Input) {
		in.Pipeline.Spec.DeletionPolicy = fleetmanagementv1alpha1.DeletionDelete
		in.Pipeline.Generation++
	}

	for name, test := range map[string]struct {
		live    fakeLive
		changes changes
		action  Action
		reason  string
	}{
		"an edit before a migration":        {edited, changes{migrated}, None, "RemoteModified"},
		"a disabled pipeline":               {disabled, changes{migrated}, None, "RemoteModified"},
		"a deleted pipeline":                {nil, changes{migrated}, Wait, "RemoteDeleted"},
		"a source that the spec lacks":      {fromGit, changes{withSource("Unspecified", ""), migrated}, None, "RemoteModified"},
		"an edit before a copy is adopted":  {edited, changes{asFormerMirror}, None, "RemoteModified"},
		"the same, with a source":           {edited, changes{withSource("Git", "default"), asFormerMirror}, None, "RemoteModified"},
		"an edit before an adoption by ID":  {edited, changes{withPipelineID("1"), withAdoptionPolicy("IfUnmanaged")}, None, "RemoteModified"},
		"the flag is Correct":               {edited, changes{migrated, withDefault("Correct")}, None, "RemoteModified"},
		"the flag is Ignore":                {edited, changes{migrated, withDefault("Ignore")}, None, "RemoteModified"},
		"a field that is not sent changes":  {edited, changes{migrated, editDeletionPolicy}, None, "RemoteModified"},
		"the spec sets Warn":                {edited, changes{migrated, withDriftPolicy("Warn")}, None, "RemoteModified"},
		"the spec sets Correct":             {edited, changes{migrated, withDriftPolicy("Correct")}, Update, "DriftCorrected"},
		"it sets Correct after a deletion":  {nil, changes{migrated, withDriftPolicy("Correct")}, Create, "Recreated"},
		"the contents change":               {edited, changes{migrated, editSpec}, Update, "Updated"},
		"they changed before the migration": {edited, changes{withLegacyStatus("1", 1)}, Update, "Updated"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			d := Decide(newInput(test.live, test.changes...))
			g.Expect(d.Action).To(Equal(test.action))
			g.Expect(d.Reason).To(Equal(test.reason))
			g.Expect(d.IsInherited).To(Equal(d.Action == None || d.Action == Wait))
		})
	}
}

func TestAnInheritedDifferenceNamesBothWaysOut(t *testing.T) {
	d := Decide(newInput(fakeLive{livePipeline("1", "metrics", changeContents)}, withLegacyStatus("1", 2)))
	NewWithT(t).Expect(d.Message).To(And(ContainSubstring("contents"), ContainSubstring("Copy"), ContainSubstring("spec.driftPolicy")))
}

func TestOnlyAnInheritedPipelineHasAFirstMatch(t *testing.T) {
	g := NewWithT(t)
	live := fakeLive{livePipeline("1", "metrics")}
	for _, inherit := range []func(*Input){withLegacyStatus("1", 2), asFormerMirror, withPipelineID("1")} {
		g.Expect(Decide(newInput(live, inherit)).IsFirstMatch).To(BeTrue())
	}
	g.Expect(Decide(newInput(live, withAppliedSpec("1"), withPipelineID("1"))).IsFirstMatch).To(BeFalse())
}

func TestAnInheritedPipelineThatMatchesHasNoDifference(t *testing.T) {
	g := NewWithT(t)
	same, edited := fakeLive{livePipeline("1", "metrics")}, fakeLive{livePipeline("1", "metrics", changeContents)}
	for _, inherit := range []func(*Input){withLegacyStatus("1", 2), asFormerMirror} {
		g.Expect(HasInheritedDifference(newInput(same, inherit))).To(BeFalse())
		g.Expect(HasInheritedDifference(newInput(edited, inherit))).To(BeTrue())
		g.Expect(HasInheritedDifference(newInput(fakeLive{}, inherit))).To(BeTrue())
	}
	g.Expect(HasInheritedDifference(newInput(edited, withAppliedSpec("1")))).To(BeFalse(), "later drift")
}

func TestAStoredCopyIsNotAdvisedToOverwriteTheOriginal(t *testing.T) {
	g, original := NewWithT(t), livePipeline("7", "original")
	in := newInput(fakeLive{original}, withPipelineID("7"), withAppliedSpec("7"))
	in.Pipeline.Status.Inherited = true
	d := Decide(in)
	g.Expect(d.Action).To(Equal(None))
	g.Expect(d.Message).To(And(ContainSubstring("create it again"), Not(ContainSubstring("driftPolicy"))))

	g.Expect(ShouldOrphan(in, original)).To(BeTrue())
	g.Expect(Decide(newInput(fakeLive{original}, withPipelineID("7"))).Action).To(Equal(Create))
}

func TestAChangedSpecIsNotInherited(t *testing.T) {
	g := NewWithT(t)

	// A rejected write also updates the observed generation.
	p := newInput(nil, withLegacyStatus("1", 1)).Pipeline
	p.Status.ObservedGeneration = p.Generation
	InheritMigrated(p, "metrics")
	g.Expect(p.Status.Inherited).To(BeFalse(), "a migrated Pipeline")

	p = newInput(nil, withOutdatedSpec("1")).Pipeline
	InheritMirrored(p, "metrics")
	g.Expect(p.Status.Inherited).To(BeFalse(), "an edited copy")
}
