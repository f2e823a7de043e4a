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
