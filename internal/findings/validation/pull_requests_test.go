// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAPullRequestWindowOfMoreThan31DaysCausesAWarning(t *testing.T) {
	g, p := NewWithT(t), &candorv1alpha1.SignalPolicy{}
	p.Spec.PullRequestBudget = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 1, WindowSeconds: 31 * 86400}
	g.Expect(SignalPolicy(nil, p, nil)).NotTo(ContainElement(ContainSubstring("31 days")))
	p.Spec.PullRequestBudget.WindowSeconds++
	g.Expect(SignalPolicy(nil, p, nil)).To(ContainElement(ContainSubstring("31 days")))
}
