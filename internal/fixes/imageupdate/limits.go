// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

// These are the default limits for a pull request with PriorityRoutine. Package pullrequest enforces them. PriorityExploited gets twice
// each limit. PriorityNewExploit gets four times each limit, and has no namespace budget. All pull requests share the same counts.
// A limit that a policy sets replaces the default, is never multiplied, and applies to exploits too.
const (
	// DefaultNamespaceBudget is the number of new pull requests for a namespace in any 24 hours.
	DefaultNamespaceBudget = 1
	// DefaultClusterBudget is the number of new pull requests for the cluster in any 24 hours. One namespace can use half of the
	// cluster's budget, rounded up, whatever the priority.
	DefaultClusterBudget = 5
	// DefaultMaxOpen is the number of pull requests that can be open for a namespace at the same time.
	DefaultMaxOpen = 5
)
