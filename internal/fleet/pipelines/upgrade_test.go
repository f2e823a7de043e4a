// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

func TestAnUpgradeKeepsAnAppliedSpecApplied(t *testing.T) {
	p := newInput(nil, withSource("Git", "repo")).Pipeline
	mirrored := Desired(p, "metrics")
	mirrored.Source = nil
	for name, applied := range map[string]fleetclient.Pipeline{
		"the spec":        Desired(p, "metrics"),
		"a mirror":        mirrored,
		"an earlier name": Desired(p, "old"),
	} {
		p.Status = fleetmanagementv1alpha1.PipelineStatus{SyncedName: "old", SyncedHash: hashWithContents(applied, "example {}")}
		UpgradeStatus(p, "metrics")
		NewWithT(t).Expect(p.Status).To(Equal(fleetmanagementv1alpha1.PipelineStatus{SyncedName: "old", SyncedHash: Hash(applied)}), name)
	}
}

func TestAnUpgradeKeepsAPendingEditAndRecordsTheSyncedGeneration(t *testing.T) {
	g := NewWithT(t)
	p := newInput(nil, withOutdatedSpec("1")).Pipeline
	p.Status.Conditions = []metav1.Condition{{Type: fleetmanagementv1alpha1.ConditionSynced, ObservedGeneration: 1}}
	UpgradeStatus(p, "metrics")
	g.Expect(p.Status.SyncedHash).To(Equal("another"))
	g.Expect(p.Status.AdoptionBlockedGeneration).To(BeEquivalentTo(1))
}

func TestAnEarlierVersionsDefaultOverwritesNoForeignPipeline(t *testing.T) {
	different := fakeLive{livePipeline("7", "metrics", changeContents)}
	abandoned := fakeLive{livePipeline("7", "metrics", changeContents, ownedBy(other))}
	sameName := func(in *Input) { in.Pipeline.Status.SyncedName = "metrics" }
	for name, test := range map[string]struct {
		in   Input
		want Action
	}{
		"no pipeline":                      {newInput(nil), Create},
		"an identical pipeline":            {newInput(fakeLive{livePipeline("7", "metrics")}), Update},
		"a different pipeline":             {newInput(different), Wait},
		"a spec that has changed since":    {newInput(different, func(in *Input) { in.Pipeline.Generation++ }), Update},
		"an import that was never applied": {newInput(different, withPipelineID("7"), withDriftPolicy("Correct")), Wait},
		"its own pipeline":                 {newInput(different, withOutdatedSpec("7")), Update},
		"its ID with another owner":        {newInput(abandoned, withAppliedSpec("7")), Wait},
		"a recreated pipeline":             {newInput(different, withAppliedSpec("1"), sameName), Update},
		"recreated, with policy Warn":      {newInput(different, withAppliedSpec("1"), sameName, withDriftPolicy("Warn")), Wait},
		"recreated by another Pipeline":    {newInput(abandoned, withAppliedSpec("1"), sameName), Wait},
		"a name that was never synced":     {newInput(different, withAppliedSpec("1")), Wait},
		"a synced name without an ID":      {newInput(different, sameName), Wait},
	} {
		test.in.Pipeline.Spec.AdoptionPolicy = "IfUnmanaged"
		test.in.Pipeline.Status.AdoptionBlockedGeneration = 2
		NewWithT(t).Expect(Decide(test.in).Action).To(Equal(test.want), name)
	}
}
