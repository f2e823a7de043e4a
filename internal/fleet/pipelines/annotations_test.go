// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/support/match"
)

func annotatedPipeline(key, value string) *fleetmanagementv1alpha1.Pipeline {
	return &fleetmanagementv1alpha1.Pipeline{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{key: value}}}
}

func TestInvalidModeAnnotationsAreRejected(t *testing.T) {
	for key, test := range map[string]struct {
		invalid string
		allowed []string
	}{
		fleetmanagementv1alpha1.AnnotationDryRun:     {"True", []string{"true", "false"}},
		fleetmanagementv1alpha1.AnnotationImportMode: {"ReadOnly", []string{"read-only", "adopt"}},
	} {
		t.Run(key, func(t *testing.T) {
			g := NewWithT(t)
			err := CheckModeAnnotations(annotatedPipeline(key, test.invalid))
			g.Expect(err).To(MatchError(match.Substrings("metadata.annotations["+key+"]", `"`+test.invalid+`"`)))
			g.Expect(err).To(MatchError(match.Substrings(test.allowed...)))
			for _, value := range test.allowed {
				g.Expect(CheckModeAnnotations(annotatedPipeline(key, value))).To(Succeed())
			}
		})
	}
}

func TestOnlyFalseOrNoAnnotationAllowsARemoteDeletion(t *testing.T) {
	g := NewWithT(t)
	g.Expect(SkipsRemoteDelete(&fleetmanagementv1alpha1.Pipeline{})).To(BeFalse())
	for value, skips := range map[string]bool{"false": false, "true": true, "Yes": true, "": true} {
		g.Expect(SkipsRemoteDelete(annotatedPipeline(fleetmanagementv1alpha1.AnnotationSkipRemoteDelete, value))).To(Equal(skips), value)
	}
}
