// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestFilter_ExcludesOnlyCopiesOfReportsThatAProviderReads(t *testing.T) {
	const vulnerability, config, rbac, secret = "Trivy Vulnerability", "Trivy ConfigAudit", "Trivy RbacAssessment", "Trivy ExposedSecrets"
	selecting := func(providers ...string) candorv1alpha1.SignalPolicy { return newPolicy(withDefaults, providers...) }
	deleted := selecting("trivy")
	deleted.DeletionTimestamp = &metav1.Time{Time: metav1.Unix(1, 0).Time}
	type policies = []candorv1alpha1.SignalPolicy
	for name, test := range map[string]struct {
		policies policies
		excluded []string
	}{
		"no policy for Trivy":                     {policies{selecting("openreports", "policyreport", "trivyish")}, nil},
		"the same policy selects vulnerabilities": {policies{selecting("openreports", "trivy")}, []string{vulnerability}},
		"another policy selects checks":           {policies{selecting("trivy/config"), selecting("openreports")}, []string{config}},
		"a policy that is being deleted":          {policies{selecting("openreports"), deleted}, nil},
		"all providers for Trivy": {
			policies{selecting("openreports", "trivy/secrets", "trivy/rbac"), selecting("trivy", "trivy/config")},
			[]string{vulnerability, config, rbac, secret},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			filter, selected := FilterFor(test.policies, "openreports")
			g.Expect(selected).To(BeTrue())
			var excluded []string
			for _, source := range []string{vulnerability, config, rbac, secret, "Trivy InfraAssessment", "Trivy", "kyverno", ""} {
				if !filter.Matches(findings.Entry{Rank: findings.High, ID: "a", Source: source}) {
					excluded = append(excluded, source)
				}
			}
			g.Expect(excluded).To(Equal(test.excluded))
		})
	}
}
