// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package merge decides whether Candor merges a pull request itself, and when.
//
//	Decide    applies the table in conditions.go, and returns the plan that the status stores
//	Explain   puts a stored plan into words, which the rows, chat and the description share
//	RiskOf    reduces the renderings to the one fact that the table needs from them
//	Restore   computes the files for the pull request that goes back after a failure
//
// The absence of an objection meets no condition. Decide reads only stored facts, so its result Due is no permission: the caller must read
// the Git server again, and may merge if the result is still Due then.
//
// # Terms
//
//   - A hold is a rule of the Git server that does not let Candor merge.
//   - A canary is the namespace outside staging that is taking a release. The others wait until the release runs there.
//   - A revert is the pull request that restores the previous version. Only a person merges it, because a version can change its data.
package merge
