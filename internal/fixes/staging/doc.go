// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package staging decides whether staging has proven a version, so that an update elsewhere can continue. In each function, u is the
// ImageUpdate that waits, and c is one of its candidates.
//
// Three rules decide:
//
//	compare      says whether two releases are the same. Only the same digest proves.
//	isOwn        says whether an environment is the team's own staging. Another team neither vouches nor vetoes.
//	findSlowest  picks the evidence that decides. Proof is time that was seen, as package rollout records it in a trial.
//
// [Facts.Apply] turns that evidence into a stagingResult, and package imageupdate withdraws an offer that must wait. [DueOutcomes] returns
// what a named cluster owes to its merged pull requests, which package pullrequest writes and reads.
//
// # Terms
//
//   - An environment is a namespace, or a directory in Git that another cluster deploys.
//   - A witness is an ImageUpdate in a staging namespace.
//   - Evidence is what one workload, update or outcome shows about a release.
package staging
