// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

func TestALimitThatLeavesNoRoomForExploitsIsAWarning(t *testing.T) {
	operating := func(c *Cluster) any { return &c.OperatingPolicies.Items[0].Spec }
	cluster := func(c *Cluster) any { return &addItem(&c.ClusterPolicies).Spec }
	team := func(c *Cluster) any { return &addItem(&c.Policies).Spec }

	for _, test := range []struct {
		policy      func(*Cluster) any
		spec, field string
	}{
		{operating, "pullRequestRateLimit: {maxPullRequests: 5}", "spec.pullRequestRateLimit"},
		{operating, "pullRequestRateLimit: {maxPullRequests: 6}", ""},
		{operating, "pullRequestRateLimit: {maxPullRequests: 5, windowSeconds: 3600}", ""},
		{operating, "pullRequestRateLimit: {maxPullRequests: 20, windowSeconds: 604800}", "spec.pullRequestRateLimit"},
		{cluster, "fixes: {mode: PullRequest, pullRequestBudget: {maxPullRequests: 1}}", "spec.fixes.pullRequestBudget"},
		{cluster, "fixes: {mode: PullRequest, maxOpenPullRequests: 5}", "spec.fixes.maxOpenPullRequests"},
		{cluster, "fixes: {mode: PullRequest, maxOpenPullRequests: 6, pullRequestBudget: {maxPullRequests: 2}}", ""},
		{cluster, "fixes: {mode: PullRequest, pullRequestBudget: {windowSeconds: 86400}}", ""},
		{cluster, "fixes: {mode: Suggest, pullRequestBudget: {maxPullRequests: 1}}", ""},
		{team, "fixes: {mode: PullRequest}, pullRequestBudget: {maxPullRequests: 1}", "spec.pullRequestBudget"},
		{team, "fixes: {mode: PullRequest}, gitOpsRepo: {maxOpenPullRequests: 1}", "spec.gitOpsRepo.maxOpenPullRequests"},
		{team, "fixes: {mode: PullRequest}, gitOpsRepo: {}", ""},
	} {
		g := NewWithT(t)
		c := newFixture().Cluster
		g.Expect(yaml.UnmarshalStrict([]byte("{"+test.spec+"}"), test.policy(c))).To(Succeed())

		check := runRule(c, "Git", checkGit)
		if test.field == "" {
			g.Expect(check.Status).To(Equal(OK), test.spec)
			continue
		}
		g.Expect(check.Status).To(Equal(Warning), test.spec)
		g.Expect(check.Details[0].Message).To(ContainSubstring(test.field), test.spec)
	}
}
