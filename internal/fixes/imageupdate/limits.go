// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

// These are the default limits on routine pull requests. Fixes for exploited vulnerabilities have higher ones.
const (
	// DefaultNamespaceBudget is the number of new pull requests for a namespace in a day.
	DefaultNamespaceBudget = 1
	// DefaultClusterBudget is the number of new pull requests for the cluster in a day.
	DefaultClusterBudget = 5
	// DefaultMaxOpen is the number of open pull requests for a namespace.
	DefaultMaxOpen = 5
)
