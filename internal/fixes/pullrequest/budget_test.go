// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestABudgetWithOnlyItsWindowKeepsTheDefaultLimits(t *testing.T) {
	onlyWindow := &candorv1alpha1.PullRequestBudget{WindowSeconds: 86400}
	for priority := range defaultFactors {
		NewWithT(t).Expect(newNamespaceBudget(onlyWindow, priority)).To(Equal(newNamespaceBudget(nil, priority)))
	}
}
