// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

func TestTheRenamedPipelineIsTheFirstSuccessor(t *testing.T) {
	waiting := func(namespace, name string, age time.Duration, isEdited bool) fleetmanagementv1alpha1.Pipeline {
		p := *newInput(nil).Pipeline
		p.Namespace, p.Name, p.CreationTimestamp = namespace, name, metav1.NewTime(now.Add(-age))
		if isEdited {
			p.Spec.Matchers = []string{"team=b"}
		}
		return p
	}
	preview, managing := waiting("team-a", "preview", 0, false), waiting("team-a", "managing", 0, false)
	preview.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationDryRun: "true"}
	managing.Status.ID = "2"
	named := []fleetmanagementv1alpha1.Pipeline{
		preview, managing, waiting("team-b", "stranger", 0, true), waiting("team-a", "forgotten", time.Hour, true),
		waiting("team-a", "edited", time.Second, true), waiting("team-c", "moved", time.Minute, false),
	}
	successors := func(policy fleetmanagementv1alpha1.DeletionPolicy) (names []string) {
		in := newInput(nil, withAppliedSpec("1"))
		in.Pipeline.Spec.DeletionPolicy = policy
		for _, p := range Successors(in, livePipeline("1", "metrics", ownedBy(self)), named) {
			names = append(names, p.Name)
		}
		return names
	}
	g := NewWithT(t)
	g.Expect(successors("Delete")).To(Equal([]string{"moved", "edited", "forgotten", "stranger"}))
	g.Expect(successors("Orphan")).To(Equal([]string{"edited", "forgotten"}))
}

func TestOnlyAPipelineThatWouldWriteIsASuccessor(t *testing.T) {
	dryRun := withAnnotation(fleetmanagementv1alpha1.AnnotationDryRun, "true")
	for name, test := range map[string]struct {
		deleted, waiting Input
		want             int
	}{
		"a copy":                {newInput(nil), newInput(nil), 1},
		"two dry runs":          {newInput(nil, dryRun), newInput(nil, dryRun), 1},
		"a mirror":              {newInput(nil), newInput(nil, withSource("Grafana", "")), 0},
		"a deleted copy":        {newInput(nil), newInput(nil, func(in *Input) { in.Pipeline.DeletionTimestamp = &metav1.Time{Time: now} }), 0},
		"an unfinished rename":  {newInput(nil, func(in *Input) { in.Name = "new" }), newInput(nil), 0},
		"an invalid annotation": {newInput(nil, withAnnotation(fleetmanagementv1alpha1.AnnotationDryRun, "True")), newInput(nil), 0},
	} {
		successors := Successors(test.deleted, livePipeline("1", "metrics", ownedBy(self)), []fleetmanagementv1alpha1.Pipeline{*test.waiting.Pipeline})
		NewWithT(t).Expect(successors).To(HaveLen(test.want), name)
	}
}

func TestAHandoverKeepsTheMarkOfAnAdoptedPipeline(t *testing.T) {
	successor := &fleetmanagementv1alpha1.Pipeline{ObjectMeta: metav1.ObjectMeta{Namespace: other.Namespace, Name: other.Name}}
	live := livePipeline("1", "metrics")
	for _, isAdopted := range []bool{true, false} {
		NewWithT(t).Expect(HandOver(newInput(nil), withOwner(live, self, isAdopted), successor)).To(Equal(withOwner(live, other, isAdopted)))
	}
}
