// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAStagingSelectorIsInvalidIfKubernetesWouldRefuseIt(t *testing.T) {
	selecting := func(operator metav1.LabelSelectorOperator, values ...string) *candorv1alpha1.Staging {
		requirement := metav1.LabelSelectorRequirement{Key: "stage", Operator: operator, Values: values}
		return &candorv1alpha1.Staging{NamespaceSelector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{requirement}}}
	}

	for name, c := range map[string]struct {
		after  *candorv1alpha1.Staging
		remedy string
	}{
		"no staging":            {nil, ""},
		"only clusters":         {&candorv1alpha1.Staging{Clusters: []string{"staging"}}, ""},
		"a valid selector":      {selecting("In", "test"), ""},
		"a misspelled operator": {selecting("in", "test"), "use In, NotIn, Exists or DoesNotExist"},
		"missing values":        {selecting("In"), "must be specified"},
		"a value with a space":  {selecting("In", "pre production"), "alphanumeric characters"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			namespaced, cluster := &candorv1alpha1.SignalPolicy{}, &candorv1alpha1.ClusterSignalPolicy{}
			namespaced.Spec.Fixes = &candorv1alpha1.Fixes{After: c.after}
			cluster.Spec.Fixes = &candorv1alpha1.ClusterFixes{After: c.after}

			want := BeEmpty()
			if c.remedy != "" {
				want = ConsistOf(MatchError(And(HavePrefix("spec.fixes.after.namespaceSelector."), ContainSubstring(c.remedy))))
			}
			g.Expect([]field.ErrorList{PolicySelectors(namespaced), ClusterPolicySelectors(cluster)}).To(HaveEach(want))
		})
	}
}

func TestMergeNeedsStagingAndAValidSchedule(t *testing.T) {
	after := &candorv1alpha1.Staging{Clusters: []string{"staging"}}

	for want, fixes := range map[string]candorv1alpha1.Fixes{
		"spec.fixes.after: Required": {Merge: &candorv1alpha1.MergePolicy{}},
		"not a valid cron":           {After: after, Merge: &candorv1alpha1.MergePolicy{Schedule: "Mon-Thu"}},
		"not a known time zone":      {After: after, Merge: &candorv1alpha1.MergePolicy{TimeZone: "Berlin"}},
	} {
		namespaced, cluster := &candorv1alpha1.SignalPolicy{}, &candorv1alpha1.ClusterSignalPolicy{}
		namespaced.Spec.Fixes, cluster.Spec.Fixes = &fixes, &candorv1alpha1.ClusterFixes{After: fixes.After, Merge: fixes.Merge}

		NewWithT(t).Expect([]field.ErrorList{PolicySelectors(namespaced), ClusterPolicySelectors(cluster)}).
			To(HaveEach(HaveExactElements(MatchError(ContainSubstring(want)))))
	}
}
