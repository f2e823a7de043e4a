// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestRules_ApplyInTheSelectedNamespaces(t *testing.T) {
	g := NewWithT(t)
	shared := func(name string, selector *metav1.LabelSelector) candorv1alpha1.ClusterSuppression {
		s := candorv1alpha1.ClusterSuppression{ObjectMeta: metav1.ObjectMeta{Name: name}}
		s.Spec.NamespaceSelector, s.Spec.Packages = selector, []string{"zlib"}
		return s
	}
	own := newSuppression("own", func(s *candorv1alpha1.SuppressionSpec) { s.Packages = []string{"zlib"} })
	own.Namespace = "a"
	rules := NewRules(Resources{Suppressions: []candorv1alpha1.Suppression{own}, ClusterSuppressions: []candorv1alpha1.ClusterSuppression{
		shared("test", &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "test"}}), shared("all", nil),
		shared("invalid", &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "tier", Operator: "Unlike"}}}),
	}}, 0)
	names := func(namespace string, set labels.Set) []string {
		return ForEntries(rules.In(namespace, set), newFinding(), []findings.Entry{zlib}, now).Names
	}
	g.Expect(names("a", labels.Set{"tier": "test"})).To(Equal([]string{"own", "ClusterSuppression/all", "ClusterSuppression/test"}))
	g.Expect(names("b", nil)).To(Equal([]string{"ClusterSuppression/all"}))

	clusterScoped := newFinding()
	clusterScoped.Spec.Source.ClusterScoped = true
	g.Expect(ForEntries(rules.In("a", labels.Set{"tier": "test"}), clusterScoped, []findings.Entry{zlib}, now).Names).
		To(Equal([]string{"own", "ClusterSuppression/all"}))
}

func TestRuleOf_MaxAgeLimitsBothSuppressionKindsOnly(t *testing.T) {
	g, created := NewWithT(t), metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(now)}
	g.Expect(RuleOf(&candorv1alpha1.ClusterSuppression{ObjectMeta: created}, time.Hour).Expiration).To(Equal(now.Add(time.Hour)))
	g.Expect(RuleOf(&candorv1alpha1.VEXSource{ObjectMeta: created}, time.Hour).Expiration).To(BeZero())
}

func TestUntilFixAvailable_SelectsOnlyUnfixedVulnerabilities(t *testing.T) {
	g, fixed := NewWithT(t), openssl
	fixed.Fixed = "3.0.2"
	rules := rulesOf(newSuppression("unfixed", func(s *candorv1alpha1.SuppressionSpec) {
		s.Workload, s.UntilFixAvailable = &candorv1alpha1.WorkloadReference{Kind: "Deployment", Name: "web"}, true
	}))
	g.Expect(ForFinding(rules, newFinding(), now)).To(BeNil())
	g.Expect(ForEntries(rules, newFinding(), []findings.Entry{zlib, fixed, check}, now).Remaining).To(Equal([]findings.Entry{fixed, check}))
}

func TestForEntries_LimitsTheNames(t *testing.T) {
	for length, want := range map[int]int{10: 32, 253: 5} {
		var all []candorv1alpha1.Suppression
		for i := range 40 {
			name := fmt.Sprintf("%02d%s", i, strings.Repeat("x", length-2))
			all = append(all, newSuppression(name, func(s *candorv1alpha1.SuppressionSpec) { s.Packages = []string{"zlib"} }))
		}
		NewWithT(t).Expect(ForEntries(rulesOf(all...), newFinding(), []findings.Entry{zlib}, now).Names).To(HaveLen(want))
	}
}
