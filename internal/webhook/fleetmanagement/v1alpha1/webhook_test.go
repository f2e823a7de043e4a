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
	"github.com/candor-dev/candor/test/golden"
	"github.com/candor-dev/candor/test/match"
)

// fakeLookup is a fake Names or CollectorIDs that returns the same result for every object.
type fakeLookup[T any] struct {
	duplicate string
	err       error
}

func (l fakeLookup[T]) FindDuplicate(context.Context, T) (string, error) { return l.duplicate, l.err }

type (
	names = fakeLookup[*fleetmanagementv1alpha1.Pipeline]
	ids   = fakeLookup[*fleetmanagementv1alpha1.Collector]
)

func pipelineWithContents(contents string) *fleetmanagementv1alpha1.Pipeline {
	return &fleetmanagementv1alpha1.Pipeline{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "logs"},
		Spec:       fleetmanagementv1alpha1.PipelineSpec{Contents: contents, Matchers: []string{"env=prod"}},
	}
}

func TestPipelineNamesMustBeUnique(t *testing.T) {
	mirror := pipelineWithContents("loki.echo \"a\" { }")
	mirror.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}
	for name, test := range map[string]struct {
		names    Names
		pipeline *fleetmanagementv1alpha1.Pipeline
		want     string
	}{
		"unique name":       {names: names{}, pipeline: pipelineWithContents("loki.echo \"a\" { }")},
		"name in use":       {names: names{duplicate: "team-b/logs"}, pipeline: pipelineWithContents("loki.echo \"a\" { }"), want: `spec.name: Invalid value: "logs"`},
		"unavailable cache": {names: names{duplicate: "team-b/logs", err: errors.New("the cache is not ready")}, pipeline: pipelineWithContents("loki.echo \"a\" { }")},
		"mirror":            {names: names{duplicate: "team-b/logs"}, pipeline: mirror},
		"disabled check":    {pipeline: pipelineWithContents("loki.echo \"a\" { }")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			_, err := pipelineValidator(Options{Names: test.names}).ValidateCreate(t.Context(), test.pipeline)
			if test.want == "" {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(match.Substrings(test.want, "team-b/logs")))
			g.Expect(apierrors.IsInvalid(err)).To(BeTrue())
		})
	}
	t.Run("rejects a rename to a name in use", func(t *testing.T) {
		g := NewWithT(t)
		v, before, after := pipelineValidator(Options{Names: names{duplicate: "team-b/logs"}}), pipelineWithContents("loki.echo \"a\" { }"), pipelineWithContents("loki.echo \"a\" { }")
		warnings, err := v.ValidateUpdate(t.Context(), before, after)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(warnings).To(BeEmpty(), "the name did not change")
		after.Spec.Name = "other"
		_, err = v.ValidateUpdate(t.Context(), before, after)
		g.Expect(err).To(MatchError(ContainSubstring("team-b/logs")))
	})
	t.Run("rejects a mirror that becomes managed while another Pipeline manages the pipeline", func(t *testing.T) {
		v, managed := pipelineValidator(Options{Names: names{duplicate: "team-b/logs"}}), pipelineWithContents("loki.echo \"a\" { }")
		_, err := v.ValidateUpdate(t.Context(), mirror, managed)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("team-b/logs")))
	})
}

func TestDuplicateCollectorIDsCauseAWarning(t *testing.T) {
	c := &fleetmanagementv1alpha1.Collector{Spec: fleetmanagementv1alpha1.CollectorSpec{ID: "edge-1"}}
	for name, test := range map[string]struct {
		ids   CollectorIDs
		warns bool
	}{
		"unique ID":         {ids: ids{}},
		"duplicate ID":      {ids: ids{duplicate: "team-b/edge"}, warns: true},
		"unavailable cache": {ids: ids{duplicate: "team-b/edge", err: errors.New("the cache is not ready")}},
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
			g.Expect(warnings).To(ConsistOf(match.Substrings("spec.id:", "team-b/edge")))
		})
	}
}

func TestDisabledControllersCauseAWarning(t *testing.T) {
	g := NewWithT(t)
	v := pipelineValidator(Options{DisabledBy: "--enable-pipeline-controller=false"})
	warnings, err := v.ValidateCreate(t.Context(), pipelineWithContents("loki.echo \"a\" { }"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(warnings).To(ConsistOf(golden.Message(t, "valid")))
	warnings, err = v.ValidateCreate(t.Context(), pipelineWithContents("{{{"))
	g.Expect(apierrors.IsInvalid(err)).To(BeTrue(), "the Pipeline is validated")
	g.Expect(warnings).To(ConsistOf(golden.Message(t, "invalid")))
	deleted := pipelineWithContents("{{{")
	deleted.DeletionTimestamp = &metav1.Time{}
	warnings, err = v.ValidateUpdate(t.Context(), pipelineWithContents("{{{"), deleted)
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
