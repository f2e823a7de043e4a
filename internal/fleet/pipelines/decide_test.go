// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

var (
	now = time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	// self identifies the Pipeline that newInput creates.
	self         = Owner{Cluster: "c1", Namespace: "team-a", Name: "one"}
	other        = Owner{Cluster: "c1", Namespace: "team-b", Name: "two"}
	otherCluster = Owner{Cluster: "c2", Namespace: "team-a", Name: "one"}
)

type fakeLive []fleetclient.Pipeline

func (f fakeLive) find(match func(fleetclient.Pipeline) bool) (found []fleetclient.Pipeline) {
	for _, p := range f {
		if match(p) {
			found = append(found, p)
		}
	}
	return found
}

func (f fakeLive) Get(id string) (fleetclient.Pipeline, bool) {
	found := f.find(func(p fleetclient.Pipeline) bool { return p.ID == id })
	if len(found) == 0 {
		return fleetclient.Pipeline{}, false
	}
	return found[0], true
}

func (f fakeLive) Named(name string) []fleetclient.Pipeline {
	return f.find(func(p fleetclient.Pipeline) bool { return p.Name == name })
}

func (f fakeLive) OwnedBy(owner string) []fleetclient.Pipeline {
	return f.find(func(p fleetclient.Pipeline) bool {
		o, owned := OwnerOf(p)
		return owned && o.String() == owner
	})
}

// livePipeline returns a live pipeline with the given ID and name. Its other fields match the spec built by newInput.
func livePipeline(id, name string, change ...func(*fleetclient.Pipeline)) fleetclient.Pipeline {
	p := fleetclient.Pipeline{
		ID: id, Name: name, Contents: "example { }", Matchers: []string{`env="prod"`}, Enabled: true, ConfigType: fleetmanagementv1alpha1.ConfigTypeAlloy,
	}
	for _, c := range change {
		c(&p)
	}
	return p
}

func ownedBy(owner Owner) func(*fleetclient.Pipeline) {
	return func(p *fleetclient.Pipeline) { *p = withOwner(*p, owner, false) }
}

func changeContents(p *fleetclient.Pipeline) { p.Contents = "loki.echo \"a\" { }" }

// newInput returns the input for a Pipeline that uses the name "metrics" and has never been applied.
func newInput(live fakeLive, change ...func(*Input)) Input {
	in := Input{
		Pipeline: &fleetmanagementv1alpha1.Pipeline{
			ObjectMeta: metav1.ObjectMeta{Namespace: self.Namespace, Name: self.Name, Generation: 2},
			Spec:       fleetmanagementv1alpha1.PipelineSpec{Contents: "example {}\n", Matchers: []string{"env=prod"}},
		},
		Name: "metrics", Cluster: self.Cluster, CheckInterval: 5 * time.Minute, Now: now, Live: live,
		ManagerOf: func(fleetclient.Pipeline) string { return "" },
	}
	for _, c := range change {
		c(&in)
	}
	return in
}

// withAppliedSpec sets the status as if the current spec had been applied to the pipeline with the given ID.
func withAppliedSpec(id string) func(*Input) {
	return func(in *Input) {
		in.Pipeline.Status = fleetmanagementv1alpha1.PipelineStatus{ID: id, SyncedHash: Hash(Desired(in.Pipeline, in.Name)), ObservedGeneration: 2}
	}
}

// withOutdatedSpec sets the status as if an earlier spec had been applied to the pipeline with the given ID.
func withOutdatedSpec(id string) func(*Input) {
	return func(in *Input) {
		in.Pipeline.Status = fleetmanagementv1alpha1.PipelineStatus{ID: id, SyncedHash: "another", ObservedGeneration: 1}
	}
}

// withLegacyStatus sets the status as if fleet-management-operator had applied the given generation. That operator does not store a hash.
func withLegacyStatus(id string, generation int64) func(*Input) {
	return func(in *Input) {
		in.Pipeline.Status = fleetmanagementv1alpha1.PipelineStatus{ID: id, ObservedGeneration: generation}
		InheritMigrated(in.Pipeline, in.Name)
	}
}

func withAdoptionPolicy(policy fleetmanagementv1alpha1.AdoptionPolicy) func(*Input) {
	return func(in *Input) { in.Pipeline.Spec.AdoptionPolicy = policy }
}

func withDriftPolicy(policy fleetmanagementv1alpha1.DriftPolicy) func(*Input) {
	return func(in *Input) { in.Pipeline.Spec.DriftPolicy = policy }
}

func withPipelineID(id string) func(*Input) {
	return func(in *Input) {
		in.Pipeline.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationPipelineID: id}
	}
}

// withManager makes ManagerOf report the given Pipeline as the manager of every live pipeline.
func withManager(by string) func(*Input) {
	return func(in *Input) { in.ManagerOf = func(fleetclient.Pipeline) string { return by } }
}

func TestDecide(t *testing.T) {
	type result struct {
		Action       Action
		Reason, ID   string
		ExistsBefore bool
	}
	inSync := result{}
	for name, test := range map[string]struct {
		in   Input
		want result
	}{
		"creates a missing pipeline":                               {newInput(nil), result{Create, "Created", "", false}},
		"keeps a pipeline that is in sync":                         {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self))}, withAppliedSpec("1")), inSync},
		"finds its pipeline after a crash between create and save": {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self))}), inSync},
		"finds its pipeline by ID if the metadata is lost":         {newInput(fakeLive{livePipeline("1", "metrics")}, withAppliedSpec("1")), inSync},
		"updates a pipeline after a change to the spec":            {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withOutdatedSpec("1")), result{Update, "Updated", "1", false}},
		"updates a pipeline regardless of the drift policy":        {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withOutdatedSpec("1"), withDriftPolicy("Warn")), result{Update, "Updated", "1", false}},
		"renames a pipeline in place":                              {newInput(fakeLive{livePipeline("1", "old", ownedBy(self))}, withOutdatedSpec("1")), result{Update, "Renamed", "1", false}},

		"restores changed contents":                  {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withAppliedSpec("1")), result{Update, "DriftCorrected", "1", false}},
		"restores a changed name":                    {newInput(fakeLive{livePipeline("1", "theirs", ownedBy(self))}, withAppliedSpec("1")), result{Update, "DriftCorrected", "1", false}},
		"recreates a deleted pipeline":               {newInput(nil, withAppliedSpec("1")), result{Create, "Recreated", "", false}},
		"waits for a discovery to delete a Pipeline": {newInput(nil, withAppliedSpec("1"), func(in *Input) { in.DeletedBy = "team-a/all" }), result{Wait, "RemoteDeleted", "", false}},
		"applies a changed spec with policy Ignore":  {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withOutdatedSpec("1"), withDriftPolicy("Ignore")), result{Update, "Updated", "1", false}},
		"restores a discovered pipeline":             {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withAppliedSpec("1"), func(in *Input) { in.DeletedBy = "team-a/all" }), result{Update, "DriftCorrected", "1", false}},
		"creates a pipeline that it only followed":   {newInput(nil, withAppliedSpec(""), withDriftPolicy("Warn")), result{Create, "Created", "", false}},
		"reports a changed source with policy Warn":  {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self))}, withSource("Git", "repo"), withAppliedSpec("1"), withDriftPolicy("Warn")), result{None, "RemoteModified", "", false}},
		"keeps a source that the spec omits":         {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), fromSource("Git"))}, withAppliedSpec("1")), inSync},
		"keeps the source in the spec":               {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), fromSource("Git"))}, withSource("Git", "default"), withAppliedSpec("1")), inSync},
		"clears a source for a changed spec":         {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), fromSource("Git"))}, withSource("Unspecified", ""), withOutdatedSpec("1")), result{Update, "Updated", "1", false}},
		"reports changes with policy Warn":           {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withAppliedSpec("1"), withDriftPolicy("Warn")), result{None, "RemoteModified", "", false}},
		"reports a deletion with policy Warn":        {newInput(nil, withAppliedSpec("1"), withDriftPolicy("Warn")), result{Wait, "RemoteDeleted", "", false}},
		"keeps changes with policy Ignore":           {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withAppliedSpec("1"), withDriftPolicy("Ignore")), inSync},
		"does not recreate with policy Ignore":       {newInput(nil, withAppliedSpec("1"), withDriftPolicy("Ignore")), result{Wait, "RemoteDeleted", "", false}},
		"creates a pipeline for a changed spec":      {newInput(nil, withOutdatedSpec("1"), withDriftPolicy("Warn")), result{Create, "Created", "", false}},

		"adopts an identical unmanaged pipeline":              {newInput(fakeLive{livePipeline("7", "metrics")}), result{Update, "Adopted", "7", true}},
		"does not adopt a different pipeline by default":      {newInput(fakeLive{livePipeline("7", "metrics", changeContents)}), result{Wait, "NameInUse", "", false}},
		"adopts a different pipeline with IfUnmanaged":        {newInput(fakeLive{livePipeline("7", "metrics", changeContents)}, withAdoptionPolicy("IfUnmanaged")), result{Update, "Adopted", "7", true}},
		"overwrites no pipeline under a respelled name":       {newInput(fakeLive{livePipeline("7", "metrics", changeContents)}, withAdoptionPolicy("IfUnmanaged"), func(in *Input) { in.Pipeline.Status.RefusedName = "a.b" }), result{Wait, "NameInUse", "", false}},
		"adopts an identical pipeline under a respelled name": {newInput(fakeLive{livePipeline("7", "metrics")}, func(in *Input) { in.Pipeline.Status.RefusedName = "a.b" }), result{Update, "Adopted", "7", true}},
		"adopts an orphan whose source Candor has set":        {newInput(fakeLive{livePipeline("7", "metrics", ownedBy(other), fromSource("Git"))}), result{Update, "Adopted", "7", false}},
		"applies a spec whose first write has failed":         {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withLegacyStatus("", 2), withDriftPolicy("Warn")), result{Update, "Updated", "1", false}},
		"adopts no pipeline with policy Never":                {newInput(fakeLive{livePipeline("7", "metrics")}, withAdoptionPolicy("Never")), result{Wait, "NameInUse", "", false}},
		"does not adopt a different, recreated pipeline":      {newInput(fakeLive{livePipeline("2", "metrics", changeContents)}, withAppliedSpec("1")), result{Wait, "NameInUse", "", false}},
		"adopts the pipeline of a deleted Pipeline":           {newInput(fakeLive{livePipeline("7", "metrics", ownedBy(other))}), result{Update, "Adopted", "7", false}},
		"overwrites an orphan with policy IfUnmanaged":        {newInput(fakeLive{livePipeline("7", "metrics", ownedBy(other), changeContents)}, withAdoptionPolicy("IfUnmanaged")), result{Update, "Adopted", "7", false}},
		"never adopts another Pipeline's pipeline":            {newInput(fakeLive{livePipeline("7", "metrics", ownedBy(other))}, withAdoptionPolicy("IfUnmanaged"), withManager("team-b/two")), result{Wait, "NameInUse", "", false}},
		"never adopts another cluster's pipeline":             {newInput(fakeLive{livePipeline("7", "metrics", ownedBy(otherCluster), changeContents)}, withAdoptionPolicy("IfUnmanaged")), result{Follow, "ManagedElsewhere", "", false}},
		"accepts another cluster's identical pipeline":        {newInput(fakeLive{livePipeline("7", "metrics", ownedBy(otherCluster))}), result{None, "ManagedElsewhere", "", false}},
		"adopts a retired cluster's pipeline":                 {newInput(fakeLive{livePipeline("7", "metrics", ownedBy(otherCluster))}, func(in *Input) { in.RetiredClusters = []string{"c2"} }), result{Update, "Adopted", "7", false}},
		"keeps an imported pipeline that is in sync":          {newInput(fakeLive{livePipeline("7", "metrics")}, withPipelineID("7")), inSync},
		"updates an imported pipeline":                        {newInput(fakeLive{livePipeline("7", "metrics", changeContents)}, withPipelineID("7"), withOutdatedSpec("7")), result{Update, "Updated", "7", true}},
		"does not import another Pipeline's pipeline":         {newInput(fakeLive{livePipeline("7", "theirs")}, withPipelineID("7"), withManager("team-b/two")), result{Create, "Created", "", false}},
		"does not reclaim a pipeline from another cluster":    {newInput(fakeLive{livePipeline("1", "metrics", ownedBy(otherCluster), changeContents)}, withAppliedSpec("1")), result{Follow, "ManagedElsewhere", "", false}},
		"does not rename to a managed pipeline's name":        {newInput(fakeLive{livePipeline("1", "old", ownedBy(self)), livePipeline("7", "metrics", ownedBy(other))}, withOutdatedSpec("1"), withManager("team-b/two")), result{Wait, "NameInUse", "", false}},
		"does not rename to an unmanaged pipeline's name":     {newInput(fakeLive{livePipeline("1", "old", ownedBy(self)), livePipeline("7", "metrics")}, withOutdatedSpec("1"), withAdoptionPolicy("IfUnmanaged")), result{Wait, "NameInUse", "", false}},
		"keeps a pipeline from the previous operator":         {newInput(fakeLive{livePipeline("1", "metrics")}, withLegacyStatus("1", 2)), inSync},
		"applies a spec that the previous operator did not":   {newInput(fakeLive{livePipeline("1", "metrics", changeContents)}, withLegacyStatus("1", 1), withDriftPolicy("Warn")), result{Update, "Updated", "1", false}},
		"reports changes since the previous operator's write": {newInput(fakeLive{livePipeline("1", "metrics", changeContents)}, withLegacyStatus("1", 2), withDriftPolicy("Warn")), result{None, "RemoteModified", "", false}},
	} {
		t.Run(name, func(t *testing.T) {
			d := Decide(test.in)
			NewWithT(t).Expect(result{d.Action, d.Reason, d.Write.ID, IsAdopted(d.Write)}).To(Equal(test.want), d.Message)
		})
	}
}

func TestIgnoredChangesAreNotReportedAsDrift(t *testing.T) {
	live := fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}
	NewWithT(t).Expect(Decide(newInput(live, withAppliedSpec("1"), withDriftPolicy("Ignore"))).Drifted).To(BeEmpty())
}

func TestAConflictNamesTheOwnerInAnotherCluster(t *testing.T) {
	g := NewWithT(t)
	owner := Owner{Cluster: "other-cluster", Namespace: "team-z", Name: "web"}
	in := newInput(fakeLive{livePipeline("7", "metrics", ownedBy(owner), changeContents)}, withAdoptionPolicy("IfUnmanaged"))
	g.Expect(Decide(in).Message).To(And(ContainSubstring("other-cluster"), ContainSubstring("team-z/web")))
	g.Expect(Managed(in)).To(BeEmpty(), "deleting the Pipeline would delete every managed pipeline")
}

func TestWritesKeepMetadataSetByOtherClients(t *testing.T) {
	g := NewWithT(t)
	live := livePipeline("1", "metrics", ownedBy(self), changeContents, func(p *fleetclient.Pipeline) { p.Metadata["team"] = "sre" })
	d := Decide(newInput(fakeLive{live}, withOutdatedSpec("1")))
	g.Expect(d.Write.Metadata).To(Equal(map[string]any{
		"team": "sre", "k8s.managed-by": "candor", "k8s.cluster": "c1", "k8s.namespace": "team-a", "k8s.name": "one",
	}))
	g.Expect(WithoutOwner(d.Write).Metadata).To(Equal(map[string]any{"team": "sre"}))
	g.Expect(live.Metadata).To(HaveLen(5), "the input is not changed")
}

func TestAdoptedPipelinesStayMarked(t *testing.T) {
	g := NewWithT(t)
	live := withOwner(livePipeline("1", "metrics", changeContents), self, true)
	g.Expect(IsAdopted(Decide(newInput(fakeLive{live})).Write)).To(BeTrue(), "the mark survives a lost status")
	g.Expect(IsAdopted(Decide(newInput(nil, withAppliedSpec("1"), func(in *Input) { in.Pipeline.Status.Adopted = true })).Write)).To(BeFalse(), "a recreated pipeline is not marked")
}

func TestDuplicatesFromAnInterruptedRenameAreDeleted(t *testing.T) {
	g := NewWithT(t)
	d := Decide(newInput(fakeLive{livePipeline("1", "old", ownedBy(self)), livePipeline("2", "metrics", ownedBy(self))}, withOutdatedSpec("1")))
	g.Expect(d.Action).To(Equal(None))
	g.Expect(d.Live.ID).To(Equal("2"))
	g.Expect(d.Duplicates).To(Equal([]string{"1"}))
}

// In this test, the Pipeline manages pipeline "1", but the Pipeline's annotation selects a different pipeline.
func TestOnlyCreatedPipelinesAreDuplicates(t *testing.T) {
	adopted := func(p *fleetclient.Pipeline) { *p = withOwner(*p, self, true) }
	for name, test := range map[string]struct {
		live fakeLive
		// wantID is the ID of the pipeline that the Pipeline is expected to manage.
		wantID     string
		duplicates []string
	}{
		"spec.name is unchanged":                 {fakeLive{livePipeline("1", "metrics", ownedBy(self)), livePipeline("7", "theirs")}, "1", nil},
		"spec.name matches 7, and 1 was created": {fakeLive{livePipeline("1", "old", ownedBy(self)), livePipeline("7", "metrics")}, "7", []string{"1"}},
		"spec.name matches 7, and 1 was adopted": {fakeLive{livePipeline("1", "old", adopted), livePipeline("7", "metrics")}, "7", nil},
		"spec.name matches neither pipeline":     {fakeLive{livePipeline("1", "old", ownedBy(self)), livePipeline("7", "theirs")}, "1", nil},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := newInput(test.live, withOutdatedSpec("1"), withPipelineID("7"))
			d := Decide(in)
			g.Expect(d.Live.ID).To(Equal(test.wantID))
			g.Expect(d.Duplicates).To(Equal(test.duplicates))
			if test.wantID == "1" {
				g.Expect(Managed(in)).To(HaveLen(1), "deleting the Pipeline would delete every managed pipeline")
			}
		})
	}
}

func TestShouldOrphan(t *testing.T) {
	deletion := func(policy fleetmanagementv1alpha1.DeletionPolicy) func(*Input) {
		return func(in *Input) { in.Pipeline.Spec.DeletionPolicy = policy }
	}
	mode := func(value string) func(*Input) {
		return func(in *Input) {
			in.Pipeline.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: value}
		}
	}
	created, existing := livePipeline("1", "metrics", ownedBy(self)), withOwner(livePipeline("1", "metrics"), self, true)
	for name, test := range map[string]struct {
		live fleetclient.Pipeline
		in   Input
		want bool
	}{
		"a created pipeline":                      {created, newInput(nil, withAppliedSpec("1")), false},
		"a created pipeline, with policy Orphan":  {created, newInput(nil, withAppliedSpec("1"), deletion("Orphan")), true},
		"an adopted pipeline":                     {existing, newInput(nil, withAppliedSpec("1")), true},
		"an adopted pipeline, with policy Delete": {existing, newInput(nil, withAppliedSpec("1"), deletion("Delete")), false},
		"an imported pipeline":                    {livePipeline("1", "metrics"), newInput(nil, withAppliedSpec("1"), withPipelineID("1")), true},
		"a pipeline from the previous operator":   {livePipeline("1", "metrics"), newInput(nil, withLegacyStatus("1", 2)), false},
		"a mirror, with policy Delete":            {created, newInput(nil, withAppliedSpec("1"), deletion("Delete"), mode("read-only")), true},
		"an invalid import mode":                  {created, newInput(nil, withAppliedSpec("1"), deletion("Delete"), mode("ReadOnly")), true},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(ShouldOrphan(test.in, test.live)).To(Equal(test.want)) })
	}
}

// In this test, another tool overwrites the pipeline after every check.
func TestCorrectionsPauseRegardlessOfTheCheckInterval(t *testing.T) {
	for _, interval := range []time.Duration{time.Second, time.Minute, 5 * time.Minute, time.Hour} {
		t.Run(interval.String(), func(t *testing.T) {
			g := NewWithT(t)
			in := newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withAppliedSpec("1"))
			in.CheckInterval = interval
			corrections := 0
			check := func() Decision {
				d := Decide(in)
				if d.Action == Update {
					corrections++
				}
				in.Pipeline.Status.Drift = d.Drift
				return d
			}
			for range maxUndoneCorrections {
				g.Expect(check().Reason).To(Equal("DriftCorrected"))
				in.Now = in.Now.Add(interval)
			}
			paused := check()
			g.Expect(paused.Reason).To(Equal("Contended"))
			g.Expect(paused.RetryAfter).To(Equal(max(15*time.Minute, 3*interval)))

			in.Now = in.Now.Add(paused.RetryAfter - time.Second)
			still := check()
			g.Expect(still.Drift).To(Equal(paused.Drift), "an unchanged status needs no write")
			g.Expect(still.Message).To(Equal(paused.Message))

			in.Now = in.Now.Add(time.Second)
			g.Expect(check().Reason).To(Equal("DriftCorrected"), "one attempt after the pause")
			in.Now = in.Now.Add(interval)
			g.Expect(check().Reason).To(Equal("Contended"))
			g.Expect(corrections).To(Equal(maxUndoneCorrections + 1))
		})
	}
}

func TestRareChangesAreAlwaysCorrected(t *testing.T) {
	in := newInput(fakeLive{livePipeline("1", "metrics", ownedBy(self), changeContents)}, withAppliedSpec("1"))
	for range 10 {
		d := Decide(in)
		NewWithT(t).Expect(d.Reason).To(Equal("DriftCorrected"))
		in.Pipeline.Status.Drift = d.Drift
		in.Now = in.Now.Add(time.Hour)
	}
}

func fromSource(tool fleetmanagementv1alpha1.SourceType) func(*fleetclient.Pipeline) {
	return func(p *fleetclient.Pipeline) { p.Source = &fleetclient.Source{Type: tool, Namespace: "default"} }
}

func withSource(tool fleetmanagementv1alpha1.SourceType, namespace string) func(*Input) {
	return func(in *Input) {
		in.Pipeline.Spec.Source = &fleetmanagementv1alpha1.PipelineSource{Type: tool, Namespace: namespace}
	}
}

func TestGrafanasPipelinesAreNeverWritten(t *testing.T) {
	same, different := livePipeline("7", "metrics", fromSource("Grafana")), livePipeline("7", "metrics", fromSource("Grafana"), changeContents)
	for name, in := range map[string]Input{
		"an identical pipeline":   newInput(fakeLive{same}),
		"with IfUnmanaged":        newInput(fakeLive{different}, withAdoptionPolicy("IfUnmanaged")),
		"selected by ID":          newInput(fakeLive{different}, withPipelineID("7")),
		"a former mirror":         newInput(fakeLive{different}, withOutdatedSpec("7")),
		"with ownership metadata": newInput(fakeLive{withOwner(different, self, false)}, withAppliedSpec("7")),
	} {
		g, d := NewWithT(t), Decide(in)
		g.Expect(d.Action).To(Equal(Wait), name)
		g.Expect(d.Message).To(HavePrefix("Grafana manages"), name)
		g.Expect(Managed(in)).To(BeEmpty(), "%s: deleting the Pipeline would delete every managed pipeline", name)
	}
}

func TestAnotherToolsPipelineIsAdoptedOnlyOnRequest(t *testing.T) {
	terraform := livePipeline("7", "metrics", fromSource("Terraform"))
	storedByDefault := func(in *Input) { in.Pipeline.Status.AdoptionBlockedGeneration = in.Pipeline.Generation }
	for name, test := range map[string]struct {
		in      Input
		adopted bool
	}{
		"by default":                            {newInput(fakeLive{terraform}), false},
		"with another source":                   {newInput(fakeLive{terraform}, withSource("Terraform", "other")), false},
		"with an earlier version's IfUnmanaged": {newInput(fakeLive{terraform}, withAdoptionPolicy("IfUnmanaged"), storedByDefault), false},
		"with IfUnmanaged":                      {newInput(fakeLive{terraform}, withAdoptionPolicy("IfUnmanaged")), true},
		"with the same source":                  {newInput(fakeLive{terraform}, withSource("Terraform", "default")), true},
		"selected by ID":                        {newInput(fakeLive{livePipeline("7", "metrics", fromSource("Terraform"), changeContents)}, withPipelineID("7"), withDriftPolicy("Correct")), true},
	} {
		g, d := NewWithT(t), Decide(test.in)
		g.Expect(d.Message).To(ContainSubstring("Terraform"), name)
		g.Expect(d.IsShared).To(Equal(test.adopted), name)
		if test.adopted {
			g.Expect(d.Write.Source).To(Equal(terraform.Source), name)
		} else {
			g.Expect(d.Action).To(Equal(Wait), name)
		}
	}
}

func TestUpdatesKeepTheSourceOfAnAdoptedPipeline(t *testing.T) {
	g, live := NewWithT(t), livePipeline("7", "metrics", fromSource("Git"), changeContents)
	adopted := fakeLive{withOwner(live, self, true)}
	d := Decide(newInput(adopted, withOutdatedSpec("7")))
	g.Expect(d.Write.Source).To(Equal(live.Source))
	g.Expect(d.IsShared).To(BeFalse(), "only the adoption causes a warning")
	g.Expect(Decide(newInput(adopted, withOutdatedSpec("7"), withSource("Unspecified", ""))).Write.Source).To(BeNil())
	g.Expect(Decide(newInput(fakeLive{withOwner(live, self, false)}, withOutdatedSpec("7"))).Write.Source).To(BeNil(), "Candor set the source")
}

func TestASourceIsClearedWithoutAnotherChange(t *testing.T) {
	live := withOwner(livePipeline("7", "metrics", fromSource("Git")), self, true)
	edited := withOwner(livePipeline("7", "metrics", fromSource("Git"), changeContents), self, true)
	recorded := &fleetmanagementv1alpha1.ObservedSource{Type: "Git"}
	for name, test := range map[string]struct {
		live     fleetclient.Pipeline
		recorded *fleetmanagementv1alpha1.ObservedSource
		action   Action
		reason   string
	}{
		"the source of an adopted pipeline":     {live, recorded, Update, "Updated"},
		"an edit that the drift policy keeps":   {edited, recorded, None, "RemoteModified"},
		"a source that is back":                 {live, nil, Update, "DriftCorrected"},
		"a pipeline that already has no source": {livePipeline("7", "metrics", ownedBy(self)), nil, None, ""},
	} {
		g := NewWithT(t)
		in := newInput(fakeLive{test.live}, withAppliedSpec("7"), withSource("Unspecified", ""), withDriftPolicy("Warn"))
		in.Pipeline.Status.Source = test.recorded
		d := Decide(in)
		g.Expect(d.Action).To(Equal(test.action), name)
		g.Expect(d.Reason).To(Equal(test.reason), name)
		g.Expect(d.Write.Source).To(BeNil(), name)
	}
}

func withAnnotation(key, value string) func(*Input) {
	return func(in *Input) { in.Pipeline.Annotations = map[string]string{key: value} }
}

func TestManagedListsEachPipelineOnceAndTheOneToKeepFirst(t *testing.T) {
	for name, test := range map[string]struct {
		in   Input
		want string
	}{
		"imported and applied":        {newInput(fakeLive{livePipeline("7", "metrics")}, withAppliedSpec("7"), withPipelineID("7")), "7"},
		"imported and owned":          {newInput(fakeLive{livePipeline("7", "metrics", ownedBy(self))}, withPipelineID("7")), "7"},
		"the ID of another cluster's": {newInput(fakeLive{livePipeline("7", "metrics", ownedBy(otherCluster))}, withPipelineID("7")), ""},
		"two with other names":        {newInput(fakeLive{livePipeline("1", "a", ownedBy(self)), livePipeline("2", "b", ownedBy(self))}, withAppliedSpec("2")), "2 1"},
	} {
		var ids []string
		for _, p := range Managed(test.in) {
			ids = append(ids, p.ID)
		}
		NewWithT(t).Expect(strings.Join(ids, " ")).To(Equal(test.want), name)
	}
}

func TestTheStatusMarksOnlyItsOwnPipelineAsAdopted(t *testing.T) {
	g := NewWithT(t)
	in := newInput(nil, withAppliedSpec("1"))
	in.Pipeline.Status.Adopted = true
	g.Expect(ShouldOrphan(in, livePipeline("1", "metrics"))).To(BeTrue())
	g.Expect(ShouldOrphan(in, livePipeline("2", "metrics", ownedBy(self)))).To(BeFalse())
}

func TestTheSourceInTheSpecReplacesThatOfAnAdoptedPipeline(t *testing.T) {
	live := withOwner(livePipeline("7", "metrics", fromSource("Terraform")), self, true)
	d := Decide(newInput(fakeLive{live}, withOutdatedSpec("7"), withSource("Git", "repo")))
	NewWithT(t).Expect(d.Write.Source).To(Equal(&fleetclient.Source{Type: "Git", Namespace: "repo"}))
}

func TestASourceWithoutATypeIsCalledAnotherTool(t *testing.T) {
	d := Decide(newInput(fakeLive{livePipeline("7", "metrics", fromSource("Unspecified"))}))
	NewWithT(t).Expect(d.Message).To(HavePrefix("Another tool"))
}

func TestACopiedAnnotationSelectsNoPipelineWithAnotherName(t *testing.T) {
	g, original := NewWithT(t), livePipeline("7", "original")
	in := newInput(fakeLive{original}, withPipelineID("7"), withDriftPolicy("Correct"))
	in.Pipeline.Spec.DeletionPolicy = fleetmanagementv1alpha1.DeletionDelete
	g.Expect(Decide(in).Action).To(Equal(Create))
	g.Expect(Managed(in)).To(BeEmpty(), "deleting the Pipeline would delete every managed pipeline")

	withAppliedSpec("7")(&in)
	g.Expect(ShouldOrphan(in, original)).To(BeFalse(), "a pipeline that has matched the spec, and was renamed later")
	in.Pipeline.Status.Inherited = true
	g.Expect(ShouldOrphan(in, original)).To(BeTrue(), "the status that an earlier version has stored for a copy")
}
