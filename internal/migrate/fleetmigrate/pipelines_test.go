// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmigrate

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
)

func TestAnUpgradeKeepsAnAppliedSpecApplied(t *testing.T) {
	p := &fleetmanagementv1alpha1.Pipeline{Spec: fleetmanagementv1alpha1.PipelineSpec{
		Contents: "example {}\n", Source: &fleetmanagementv1alpha1.PipelineSource{Type: "Git", Namespace: "repo"},
	}}
	mirrored := pipelines.Desired(p, "metrics")
	mirrored.Source = nil
	for name, applied := range map[string]fleetclient.Pipeline{
		"the spec":        pipelines.Desired(p, "metrics"),
		"a mirror":        mirrored,
		"an earlier name": pipelines.Desired(p, "old"),
	} {
		p.Status = fleetmanagementv1alpha1.PipelineStatus{SyncedName: "old", SyncedHash: pipelines.HashWithContents(applied, "example {}")}
		PipelineStatus(p, "metrics")
		want := fleetmanagementv1alpha1.PipelineStatus{SyncedName: "old", SyncedHash: pipelines.Hash(applied)}
		NewWithT(t).Expect(p.Status).To(Equal(want), name)
	}
}

func TestAnUpgradeKeepsAPendingEditAndRecordsTheSyncedGeneration(t *testing.T) {
	g := NewWithT(t)
	p := &fleetmanagementv1alpha1.Pipeline{Status: fleetmanagementv1alpha1.PipelineStatus{SyncedHash: "another"}}
	p.Status.Conditions = []metav1.Condition{{Type: fleetmanagementv1alpha1.ConditionSynced, ObservedGeneration: 1}}
	PipelineStatus(p, "metrics")
	g.Expect(p.Status.SyncedHash).To(Equal("another"))
	g.Expect(p.Status.AdoptionBlockedGeneration).To(BeEquivalentTo(1))
}
