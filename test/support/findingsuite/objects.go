// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findingsuite

import (
	"context"
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

// ParseManifest parses one resource from YAML.
func ParseManifest(manifest string) *unstructured.Unstructured {
	GinkgoHelper()
	u := &unstructured.Unstructured{}
	Expect(yaml.Unmarshal([]byte(manifest), &u.Object)).To(Succeed())
	return u
}

// ReadManifest parses a file below the config directory.
func ReadManifest(path string, into any) {
	GinkgoHelper()
	content, err := os.ReadFile(filepath.Join(Cluster.Root(), "config", path))
	Expect(err).NotTo(HaveOccurred())
	Expect(yaml.Unmarshal(content, into)).To(Succeed())
}

// Create creates a resource and deletes it at the end of the spec.
func Create(ctx context.Context, o client.Object) {
	GinkgoHelper()
	Expect(Cluster.Client.Create(ctx, o)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) { Expect(Cluster.Client.Delete(ctx, o)).To(Succeed()) })
}

// isNotFound reports whether err is a NotFound error. Any other error fails the spec.
func isNotFound(err error) bool {
	GinkgoHelper()
	Expect(client.IgnoreNotFound(err)).To(Succeed())
	return err != nil
}

// Outcome returns a function that reads status.verificationOutcome.
func Outcome(finding func() *candorv1alpha1.Finding) func() candorv1alpha1.Outcome {
	return func() candorv1alpha1.Outcome {
		if f := finding(); f != nil {
			return f.Status.VerificationOutcome
		}
		return ""
	}
}

// Condition returns a function that reads a condition from the given object and formats it as STATUS/REASON.
func Condition(ctx context.Context, object client.Object, conditionType string) func() string {
	return func() string {
		if err := Cluster.Client.Get(ctx, client.ObjectKeyFromObject(object), object); isNotFound(err) {
			return ""
		}
		return FormatCondition(object, conditionType)
	}
}

// FormatCondition returns STATUS/REASON, or "" if the object lacks the condition.
func FormatCondition(object client.Object, conditionType string) string {
	withConditions, ok := object.(interface{ StatusConditions() *[]metav1.Condition })
	if !ok {
		return ""
	}
	c := meta.FindStatusCondition(*withConditions.StatusConditions(), conditionType)
	if c == nil {
		return ""
	}
	return string(c.Status) + "/" + c.Reason
}

// WithoutExplanations disables a policy's explanations.
func WithoutExplanations(p *candorv1alpha1.SignalPolicy) {
	p.Spec.Explanations = &candorv1alpha1.ExplanationPolicy{Mode: candorv1alpha1.ExplanationModeDisabled}
}

// CreateClusterScoped creates a resource, and deletes it after the spec.
func CreateClusterScoped(ctx context.Context, o client.Object) {
	GinkgoHelper()
	Cluster.Create(ctx, o)
	DeferCleanup(func(ctx SpecContext) { Expect(client.IgnoreNotFound(Cluster.Client.Delete(ctx, o))).To(Succeed()) })
}

// NewClusterSuppression returns a ClusterSuppression with a reason.
func NewClusterSuppression(name string, spec candorv1alpha1.SuppressionSpec) *candorv1alpha1.ClusterSuppression {
	spec.Reason = "Reviewed by the platform team."
	return &candorv1alpha1.ClusterSuppression{
		ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: candorv1alpha1.ClusterSuppressionSpec{SuppressionSpec: spec},
	}
}

// ReadyMessage returns the message of the Ready condition, which must exist.
func ReadyMessage(o interface{ StatusConditions() *[]metav1.Condition }) string {
	return meta.FindStatusCondition(*o.StatusConditions(), candorv1alpha1.ConditionReady).Message
}

// NewVEXSource returns a VEXSource for nginx that has no document yet.
func NewVEXSource(name string) *candorv1alpha1.VEXSource {
	return &candorv1alpha1.VEXSource{
		ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: candorv1alpha1.VEXSourceSpec{ImageRepositories: []string{"library/nginx"}},
	}
}

// NewVulnerabilities returns a report's entries for the package openssl.
func NewVulnerabilities(severity string, ids ...string) []any {
	entries := make([]any, len(ids))
	for i, id := range ids {
		entries[i] = builder.Vulnerability(id, "openssl", severity)
	}
	return entries
}
