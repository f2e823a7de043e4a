// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package rollout decides what the cluster shows about a version. A scan cannot show that an image works, but its Pods can.
//
//	Observation   reduces a workload, its Pods and its Jobs to their images and their trouble
//	Record        turns an Observation into an ImageUpdate's status.rollouts
//	Sighting      reduces Pods to what continues or interrupts a trial
//	ListAlarms    returns the workloads that have failed with a version, or are down with it
//	ApplyResults  gives each candidate the gravest result among the ImageUpdates that learn from each other
//
// Two questions stay apart: whether a workload needs a person, and whether the version is to blame. Only a container that has started
// says anything about its image.
//
//	The Pods with the version                                        State
//	have started, and none works, or their controller rejects them   Failed
//	cannot start, partly work, or have not replaced the others       Blocked
//	fail, but so do the others, or their analysis could not run      Blocked
//	all work, or a run has succeeded                                 Running
//
// A record changes only on lasting evidence, so a restart or a flickering probe causes no write. The testdata holds what Kubernetes wrote
// for each row, and hack/record-rollouts.sh records it.
package rollout
