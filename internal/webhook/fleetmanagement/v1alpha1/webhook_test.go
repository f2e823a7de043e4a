// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/match"
)

// lookup is a fake Names or CollectorIDs that returns the same result for every object.
type lookup[T any] struct {
	by  string
	err error
}

func (l lookup[T]) Taken(context.Context, T) (string, error) { return l.by, l.err }

type (
	names = lookup[*fleetmanagementv1alpha1.Pipeline]
	ids   = lookup[*fleetmanagementv1alpha1.Collector]
)

func pipeline(contents string) *fleetmanagementv1alpha1.Pipeline {
	return &fleetmanagementv1alpha1.Pipeline{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "logs"},
		Spec:       fleetmanagementv1alpha1.PipelineSpec{Contents: contents},
	}
}

func TestPipelineNamesMustBeUnique(t *testing.T) {
	mirror := pipeline("loki.echo \"a\" { }")
	mirror.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}
	for name, test := range map[string]struct {
		names    Names
		pipeline *fleetmanagementv1alpha1.Pipeline
		want     string
	}{
		"unique name":       {names: names{}, pipeline: pipeline("loki.echo \"a\" { }")},
		"name in use":       {names: names{by: "team-b/logs"}, pipeline: pipeline("loki.echo \"a\" { }"), want: `spec.name: Invalid value: "logs": Pipeline team-b/logs`},
		"unavailable cache": {names: names{by: "team-b/logs", err: errors.New("the cache is not ready")}, pipeline: pipeline("loki.echo \"a\" { }")},
		"mirror":            {names: names{by: "team-b/logs"}, pipeline: mirror},
		"disabled check":    {pipeline: pipeline("loki.echo \"a\" { }")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			_, err := pipelineValidator(Options{Names: test.names}).ValidateCreate(t.Context(), test.pipeline)
			if test.want == "" {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(ContainSubstring(test.want)))
			g.Expect(apierrors.IsInvalid(err)).To(BeTrue())
		})
	}
	t.Run("rejects a rename to a name in use", func(t *testing.T) {
		g := NewWithT(t)
		v, before, after := pipelineValidator(Options{Names: names{by: "team-b/logs"}}), pipeline("loki.echo \"a\" { }"), pipeline("loki.echo \"a\" { }")
		warnings, err := v.ValidateUpdate(t.Context(), before, after)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(warnings).To(BeEmpty(), "the name did not change")
		after.Spec.Name = "other"
		_, err = v.ValidateUpdate(t.Context(), before, after)
		g.Expect(err).To(MatchError(ContainSubstring("Pipeline team-b/logs")))
	})
	t.Run("rejects a mirror that becomes managed while another Pipeline manages the pipeline", func(t *testing.T) {
		v, managed := pipelineValidator(Options{Names: names{by: "team-b/logs"}}), pipeline("loki.echo \"a\" { }")
		_, err := v.ValidateUpdate(t.Context(), mirror, managed)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("Pipeline team-b/logs")))
	})
}

func TestDuplicateCollectorIDsCauseAWarning(t *testing.T) {
	c := &fleetmanagementv1alpha1.Collector{Spec: fleetmanagementv1alpha1.CollectorSpec{ID: "edge-1"}}
	for name, test := range map[string]struct {
		ids   CollectorIDs
		warns bool
	}{
		"unique ID":         {ids: ids{}},
		"duplicate ID":      {ids: ids{by: "team-b/edge"}, warns: true},
		"unavailable cache": {ids: ids{by: "team-b/edge", err: errors.New("the cache is not ready")}},
		"disabled check":    {},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			warnings, err := collectorValidator(Options{CollectorIDs: test.ids}).ValidateCreate(t.Context(), c)
			g.Expect(err).NotTo(HaveOccurred())
			if !test.warns {
				g.Expect(warnings).To(BeEmpty())
				return
			}
			g.Expect(warnings).To(ConsistOf(match.Substrings("spec.id:", "Collector team-b/edge")))
		})
	}
}

func TestDisabledControllersCauseAWarning(t *testing.T) {
	g := NewWithT(t)
	v := pipelineValidator(Options{ControllerOff: true})
	warnings, err := v.ValidateCreate(t.Context(), pipeline("loki.echo \"a\" { }"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(warnings).To(ConsistOf(match.Substrings("controller", "disabled")))
	warnings, err = v.ValidateCreate(t.Context(), pipeline("{{{"))
	g.Expect(apierrors.IsInvalid(err)).To(BeTrue(), "the Pipeline is validated")
	g.Expect(warnings).To(ConsistOf(match.Substrings("controller", "disabled")))
	deleted := pipeline("{{{")
	deleted.DeletionTimestamp = &metav1.Time{}
	warnings, err = v.ValidateUpdate(t.Context(), pipeline("{{{"), deleted)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(warnings).To(BeEmpty(), "the Pipeline is being deleted")
	warnings, err = v.ValidateDelete(t.Context(), deleted)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(warnings).To(BeEmpty())
}

func TestRemoteAttributePolicyIsValidated(t *testing.T) {
	_, err := remoteAttributePolicyValidator(Options{}).ValidateCreate(t.Context(), &fleetmanagementv1alpha1.RemoteAttributePolicy{})
	g := NewWithT(t)
	g.Expect(apierrors.IsInvalid(err)).To(BeTrue())
	g.Expect(err).To(MatchError(And(ContainSubstring("spec.attributes"), ContainSubstring("spec.selector"))))
}
