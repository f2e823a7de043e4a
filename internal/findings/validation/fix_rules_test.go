// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestRulesForPullRequestsHaveNoEffectInTheModeSuggest(t *testing.T) {
	rules := &candorv1alpha1.FixRules{Ignore: []string{"postgres"}, Labels: []string{"security"}}
	var own candorv1alpha1.SignalPolicy
	own.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest, Rules: rules}
	var shared candorv1alpha1.ClusterSignalPolicy
	shared.Spec.Providers = []string{"trivy"}
	shared.Spec.Fixes = &candorv1alpha1.ClusterFixes{Mode: candorv1alpha1.FixModeSuggest, Rules: rules}
	NewWithT(t).Expect([][]string{FieldsWithoutEffect(&own), ClusterFixesWithoutEffect(&shared)}).
		To(HaveEach(ConsistOf(HavePrefix("spec.fixes.rules.labels "))))
}
