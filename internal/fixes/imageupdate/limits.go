// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

// These are the default limits on routine pull requests. Fixes for exploited vulnerabilities have higher ones.
const (
	// DefaultNamespaceBudget and DefaultClusterBudget are the numbers of new pull requests in a day.
	DefaultNamespaceBudget, DefaultClusterBudget = 1, 5
	// DefaultMaxOpen is the number of open pull requests for a namespace.
	DefaultMaxOpen = 5
)
