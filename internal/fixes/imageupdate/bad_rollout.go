// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"

// HasBadRollout reports whether c has failed in the cluster, or another namespace has taken it back. Such a version saves no other
// scan, because the user needs an alternative. c can be nil.
func HasBadRollout(c *candorv1alpha1.Candidate) bool {
	return c != nil && c.RolloutResult != nil && c.RolloutResult.State != candorv1alpha1.RolloutRunning
}

// DescribeBadResult returns a clause such as "this version has failed in another namespace". The result can be nil, because a stored
// judgment can outlast it.
func DescribeBadResult(result *candorv1alpha1.RolloutResult) string {
	switch {
	case result == nil:
		return "this version has failed or was taken back in the cluster"
	case result.State == candorv1alpha1.RolloutTakenBack:
		return "another namespace has reverted this version, or has rolled it back"
	case result.OtherNamespace:
		return "this version has failed in another namespace"
	default:
		return "this version has failed in this namespace"
	}
}

// describeAdvised is like DescribeEffect for advice, which no judgment accompanies.
func describeAdvised(c *candorv1alpha1.Candidate) string {
	if HasBadRollout(c) {
		return DescribeEffect(c) + ", but " + DescribeBadResult(c.RolloutResult)
	}
	return DescribeEffect(c)
}
