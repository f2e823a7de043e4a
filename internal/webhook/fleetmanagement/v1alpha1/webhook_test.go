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
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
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

func TestDuplicatePipelineNamesCauseAWarning(t *testing.T) {
	pipeline := func(name string, annotations map[string]string) *fleetmanagementv1alpha1.Pipeline {
		p := pipelineWithContents(`loki.echo "a" { }`)
		p.Spec.Name, p.Annotations = name, annotations
		return p
	}
	logs, inUse := pipeline("logs", nil), names{duplicate: "team-b/logs"}
	mirror := pipeline("logs", map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly})
	for name, test := range map[string]struct {
		names    Names
		old, obj *fleetmanagementv1alpha1.Pipeline
		warns    bool
	}{
		"unique name":                   {names: names{}, obj: logs},
		"name in use":                   {names: inUse, obj: logs, warns: true},
		"unavailable cache":             {names: names{duplicate: "team-b/logs", err: errors.New("the cache is not ready")}, obj: logs},
		"mirror":                        {names: inUse, obj: mirror},
		"dry run":                       {names: inUse, obj: pipeline("logs", map[string]string{fleetmanagementv1alpha1.AnnotationDryRun: "true"})},
		"disabled check":                {obj: logs},
		"unchanged name":                {names: inUse, old: logs, obj: logs},
		"changed name":                  {names: inUse, old: pipeline("other", nil), obj: logs, warns: true},
		"mirror that becomes a manager": {names: inUse, old: mirror, obj: logs, warns: true},
	} {
		t.Run(name, func(t *testing.T) {
			g, v := NewWithT(t), pipelineValidator(Options{Names: test.names})
			warnings, err := v.ValidateCreate(t.Context(), test.obj)
			if test.old != nil {
				warnings, err = v.ValidateUpdate(t.Context(), test.old, test.obj)
			}
			g.Expect(err).NotTo(HaveOccurred())
			if !test.warns {
				g.Expect(warnings).To(BeEmpty())
				return
			}
			g.Expect(warnings).To(ConsistOf(match.Substrings("spec.name:", "team-b/logs")))
		})
	}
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
