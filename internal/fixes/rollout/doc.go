// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package rollout decides what the cluster shows about a version. A scan cannot show that an image works, but its Pods can.
//
//	ReadPod       reduces a Pod to its image and its health
//	Record        turns the Pods of a container into an ImageUpdate's status.rollouts
//	ApplyResults  gives each candidate the gravest result among the ImageUpdates of the same policy
//
// A record changes only on lasting evidence, so a restart or a flickering probe causes no write. A Pod that is still starting is no
// failure, and neither is a workload that was failing before. A failure ends when that workload runs the version with ready Pods.
package rollout
