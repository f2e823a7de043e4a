// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

// These are the limits on pull requests that remove no exploited vulnerability, unless a policy sets others. Package pullrequest enforces
// them, and its defaultFactors raises them for each higher Priority.
const (
	// DefaultNamespaceBudget is the number of new pull requests for a namespace in any 24 hours.
	DefaultNamespaceBudget = 1
	// DefaultClusterBudget is the number of new pull requests for the cluster in any 24 hours.
	DefaultClusterBudget = 5
	// DefaultMaxOpen is the number of pull requests that can be open for a namespace at the same time.
	DefaultMaxOpen = 5
)
