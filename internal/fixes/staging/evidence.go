// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// evidence is what one workload, update or outcome shows about a release.
type evidence struct {
	// state is one of those that an environment can show. A workload that has the version is Running, even before its trial begins.
	state    candorv1alpha1.StagingState
	likeness likeness
	// cluster and url can be empty.
	cluster, url string
	hasOwner     bool

	// deployTime is zero until the version is deployed. failureTime can be set in the states Failed and TakenBack.
	deployTime, failureTime metav1.Time
	trial                   candorv1alpha1.Trial
	// isIdle is true if the workload has yet to want a Pod with the version, and hasLeft if it no longer has the version.
	isIdle, hasLeft bool
	// isCronJob is true if the trial consists of runs. isFromPods is true if no witness keeps the trial.
	isCronJob, isFromPods bool
}

func (e evidence) isDeployed() bool { return !e.deployTime.IsZero() }

func (e evidence) isBad() bool {
	return e.state == candorv1alpha1.StagingFailed || e.state == candorv1alpha1.StagingTakenBack
}

// seenFor returns the length of the trial. It is negative if none is under way, so that not even zero hours are met.
func (e evidence) seenFor() time.Duration {
	if e.state != candorv1alpha1.StagingRunning || e.trial.StartTime.IsZero() {
		return -1
	}
	return e.trial.SeenTime.Sub(e.trial.StartTime.Time)
}

// selectRelevant returns the evidence of one environment that speaks for it.
func selectRelevant(list []evidence) []evidence {
	list = slices.DeleteFunc(slices.Clone(list), func(e evidence) bool { return e.likeness == different })

	// Another build of the tag says nothing once the environment has this one, which may be its correction.
	if slices.ContainsFunc(list, func(e evidence) bool { return e.likeness == same }) {
		list = slices.DeleteFunc(list, func(e evidence) bool { return e.likeness == alike })
		for i := range list {
			list[i].likeness = same
		}
	}

	// The version may never be tried in an idle workload.
	list = omitIfOthers(list, func(e evidence) bool { return e.isIdle })

	// A monthly run must not hold up the server that has the same image. After a failed run, that server's time counts from the next success.
	list = omitIfOthers(list, func(e evidence) bool { return e.isCronJob && e.seenFor() >= 0 && !e.trial.Interrupted })
	for i, run := range list {
		for _, server := range list {
			if run.isCronJob && run.seenFor() >= 0 && !server.isCronJob && list[i].trial.SeenTime.Before(&server.trial.SeenTime) {
				list[i].trial.SeenTime = server.trial.SeenTime
			}
		}
	}
	return list
}

// omitIfOthers returns the list without the minor items, if another one has the version deployed.
func omitIfOthers(list []evidence, isMinor func(evidence) bool) []evidence {
	rest := slices.DeleteFunc(slices.Clone(list), isMinor)
	if slices.ContainsFunc(rest, func(e evidence) bool { return e.isDeployed() && !e.hasLeft }) {
		return rest
	}
	return list
}

// findSlowest returns the evidence that is furthest from a proof. The list must not be empty.
func findSlowest(list []evidence) evidence {
	// A trial that has ended without a crash can never grow, so it yields to one that goes on or has lasted longer.
	hasEnded := func(e evidence) bool { return e.hasLeft && !e.isBad() && !e.trial.Interrupted }
	list = omitIfOthers(list, hasEnded)
	longest := slices.MaxFunc(list, func(a, b evidence) int { return cmp.Compare(a.seenFor(), b.seenFor()) })
	list = slices.DeleteFunc(slices.Clone(list), func(e evidence) bool { return hasEnded(e) && e.seenFor() < longest.seenFor() })

	return slices.MinFunc(list, compareProgress)
}

// findShortestTrial returns the trial of the slowest evidence that isWanted accepts. The boolean is false if there is none.
func findShortestTrial(list []evidence, isWanted func(evidence) bool) (candorv1alpha1.Trial, bool) {
	list = slices.DeleteFunc(slices.Clone(list), func(e evidence) bool { return !isWanted(e) })
	if len(list) == 0 {
		return candorv1alpha1.Trial{}, false
	}
	return findSlowest(list).trial, true
}

// byProgress lists the states that an environment can show. A shared value is not slow, but leaves nothing to wait for.
var byProgress = []candorv1alpha1.StagingState{
	candorv1alpha1.StagingFailed, candorv1alpha1.StagingTakenBack, candorv1alpha1.StagingDeclined, candorv1alpha1.StagingShared,
	candorv1alpha1.StagingDown, candorv1alpha1.StagingMayBeShared, candorv1alpha1.StagingPending, candorv1alpha1.StagingUnknown,
	candorv1alpha1.StagingRunning,
}

// compareProgress is a total order, so that the order of a list cannot change a status.
func compareProgress(a, b evidence) int {
	return cmp.Or(
		cmp.Compare(slices.Index(byProgress, a.state), slices.Index(byProgress, b.state)),
		cmp.Compare(a.seenFor(), b.seenFor()),
		cmp.Compare(b.url, a.url), // one with a link comes first
		cmp.Compare(a.cluster, b.cluster),
		b.trial.StartTime.Compare(a.trial.StartTime.Time),
		a.failureTime.Compare(b.failureTime.Time),
		b.deployTime.Compare(a.deployTime.Time),
	)
}
