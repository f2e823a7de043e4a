// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"cmp"
	"fmt"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// checkLimits warns about the limits on pull requests that allow no more than the default for routine updates.
func checkLimits(c *Cluster, check *Check) {
	warnIf := func(isLow bool, s subject, field string) {
		if isLow {
			check.add(Warning, s.name, fmt.Sprintf("Routine updates can use up %s, so the fix for an exploit may have to wait. "+
				"Remove the field, because the default allows further pull requests for exploits.", field))
		}
	}

	operating, s := c.operatingPolicy()
	warnIf(isLowBudget(operating.Spec.PullRequestRateLimit, candorv1alpha1.DefaultClusterPullRequests), s, "spec.pullRequestRateLimit")

	for _, p := range c.ClusterPolicies.Items {
		if fixes := p.Spec.Fixes; fixes != nil && fixes.Mode == candorv1alpha1.FixModePullRequest {
			s := subjectOf(new(policy.FromCluster(&p)))
			warnIf(isLowBudget(fixes.PullRequestBudget, candorv1alpha1.DefaultNamespacePullRequests), s, "spec.fixes.pullRequestBudget")
			warnIf(isLowMaxOpen(fixes.MaxOpenPullRequests), s, "spec.fixes.maxOpenPullRequests")
		}
	}

	for _, p := range c.Policies.Items {
		if fixes := p.Spec.Fixes; fixes != nil && fixes.Mode == candorv1alpha1.FixModePullRequest {
			repo := p.Spec.GitOpsRepo
			warnIf(isLowBudget(p.Spec.PullRequestBudget, candorv1alpha1.DefaultNamespacePullRequests), subjectOf(&p), "spec.pullRequestBudget")
			warnIf(repo != nil && isLowMaxOpen(repo.MaxOpenPullRequests), subjectOf(&p), "spec.gitOpsRepo.maxOpenPullRequests")
		}
	}
}

// isLowBudget compares rates, because a budget can have any window. b can be nil.
func isLowBudget(b *candorv1alpha1.PullRequestBudget, defaultPerDay int64) bool {
	const day = 24 * 60 * 60
	return b.HasLimit() && int64(b.MaxPullRequests)*day <= defaultPerDay*int64(cmp.Or(b.WindowSeconds, day))
}

func isLowMaxOpen(limit int32) bool {
	return limit > 0 && limit <= candorv1alpha1.DefaultOpenPullRequests
}
