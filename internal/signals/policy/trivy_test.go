// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/signals"
)

func TestFilter_IgnoresCopiesOfTrivyResults(t *testing.T) {
	deleted := newPolicy(withDefaults, "trivy")
	deleted.DeletionTimestamp = &metav1.Time{Time: metav1.Unix(1, 0).Time}
	for name, test := range map[string]struct {
		policies  []candorv1alpha1.SignalPolicy
		isIgnored bool
	}{
		"no policy for Trivy":                           {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "openreports")}, false},
		"the same policy selects Trivy":                 {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "openreports", "trivy")}, true},
		"another policy selects Trivy":                  {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "openreports"), newPolicy(withDefaults, "trivy")}, true},
		"another policy selects another Trivy provider": {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "trivy/config"), newPolicy(withDefaults, "openreports")}, true},
		"a policy that is being deleted selects Trivy":  {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "openreports"), deleted}, false},
		"a provider whose name starts with trivy":       {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "openreports", "trivyish")}, false},
		"a provider for PolicyReports":                  {[]candorv1alpha1.SignalPolicy{newPolicy(withDefaults, "openreports", "policyreport")}, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			filter, selected := FilterFor(test.policies, "openreports")
			g.Expect(selected).To(BeTrue())
			g.Expect(filter.IgnoreTrivy).To(Equal(test.isIgnored))
			for _, source := range []string{"Trivy Vulnerability", "trivy", "TRIVY ConfigAudit"} {
				g.Expect(filter.Matches(signals.Entry{Rank: signals.High, ID: "a", Source: source})).To(Equal(!test.isIgnored), source)
			}
			for _, source := range []string{"", "kyverno", "not Trivy"} {
				g.Expect(filter.Matches(signals.Entry{Rank: signals.High, ID: "a", Source: source})).To(BeTrue(), source)
			}
		})
	}
}
