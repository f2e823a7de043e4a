// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/obstacle"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// This file has the conditions that depend on other ImageUpdates.

const (
	// idleTime is how long a deployed version can take to get its first Pod. A CronJob or a workload without replicas holds up nothing later.
	idleTime = time.Hour
	// sightTime is how long Candor can take to record a rollout after the vulnerable image has lost its Findings.
	sightTime = 2 * time.Minute
)

// progress is how far an ImageUpdate's latest merge has come.
type progress int

const (
	// settled means that there is no merge, or nothing more to wait for.
	settled progress = iota
	// underWay means that the merge is requested, or does not run yet.
	underWay
	// stalled means that Candor's own merge is not deployed after a day.
	stalled
	// broken means that a workload has an alarm, or that the rollout of Candor's own merge is blocked.
	broken
)

func recordOf(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.PullRequestStatus {
	return cmp.Or(u.Status.PullRequest, &candorv1alpha1.PullRequestStatus{})
}

func readinessOf(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Readiness {
	return cmp.Or(u.Status.Readiness, &candorv1alpha1.Readiness{})
}

// findLatestMerge ignores a merge that was reverted.
func findLatestMerge(u *candorv1alpha1.ImageUpdate) (candorv1alpha1.PullRequestEvent, bool) {
	for _, event := range slices.Backward(u.Status.PullRequestHistory) {
		if event.State == candorv1alpha1.PullRequestMerged || event.State == candorv1alpha1.PullRequestReverted {
			return event, event.State == candorv1alpha1.PullRequestMerged
		}
	}
	return candorv1alpha1.PullRequestEvent{}, false
}

func progressOf(u *candorv1alpha1.ImageUpdate, now time.Time) progress {
	merged, isMerged := findLatestMerge(u)
	request := recordOf(u).AutomaticMerge

	switch problem := rollout.FindProblem(u); {
	case problem != nil && rollout.IsAlarm(problem):
		return broken
	case problem != nil && merged.Automatic, problem != nil && FindMerge(u, problem) != nil: // Candor's own merge is blocked
		return broken
	case request != nil && !request.Confirmed && now.Sub(request.Time.Time) < Patience:
		return underWay
	case request != nil && !request.Confirmed: // the server has been out of reach since
		return stalled
	case problem == nil && isStarting(u, now): // the other images of a release have no merge of their own
		return underWay
	case !isMerged, problem != nil:
		return settled
	}

	rollouts := slices.DeleteFunc(slices.Clone(u.Status.Rollouts), func(r candorv1alpha1.Rollout) bool { return r.Version() != merged.Version })
	hasGoneBack := slices.ContainsFunc(rollouts, func(r candorv1alpha1.Rollout) bool { return !r.EndTime.IsZero() })
	isUndeployed := rollout.AwaitsDeployment(u, merged.Version) && !hasGoneBack

	switch age := now.Sub(merged.Time.Time); {
	case len(rollouts) == 0 && age < sightTime, isUndeployed && age < Patience:
		return underWay
	case isUndeployed && merged.Automatic:
		return stalled
	default:
		return settled
	}
}

func isStarting(u *candorv1alpha1.ImageUpdate, now time.Time) bool {
	return slices.ContainsFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool {
		limit := idleTime
		if !r.ContainerStartTime.IsZero() { // a DaemonSet can take hours to replace its Pods
			limit = Patience
		}
		return r.State == candorv1alpha1.RolloutStarting && r.EndTime.IsZero() && now.Sub(r.StartTime.Time) < limit
	})
}

// hasInNamespace includes the Update itself, whose previous version can have failed.
func hasInNamespace(wanted progress) func(*subject) bool {
	return func(s *subject) bool {
		return progressOf(s.Update, s.Now) == wanted || slices.ContainsFunc(s.Others, func(other *candorv1alpha1.ImageUpdate) bool {
			if other.Namespace != s.Update.Namespace {
				return false
			}

			isAboutToMerge := wanted == underWay && s.yieldsTo(other)
			return isAboutToMerge || progressOf(other, s.Now) == wanted
		})
	}
}

// isNext reports whether u only awaits the last reading before its merge.
func isNext(u *candorv1alpha1.ImageUpdate) bool {
	isChecked := meta.IsStatusConditionTrue(u.Status.Conditions, candorv1alpha1.ConditionPullRequest)
	return isChecked && recordOf(u).Ownership() == candorv1alpha1.OwnPullRequest && recordOf(u).MergePlan.HasReason(candorv1alpha1.MergeConfirming)
}

// yieldsTo lets one update at a time ask for the last reading, because all but one of those readings would be wasted.
func (s *subject) yieldsTo(other *candorv1alpha1.ImageUpdate) bool {
	isFirst := cmp.Or(cmp.Compare(s.Update.Namespace, other.Namespace), cmp.Compare(s.Update.Name, other.Name)) < 0
	hasTurn := s.record.MergePlan.HasReason(candorv1alpha1.MergeDue) || (isFirst && s.record.MergePlan.HasReason(candorv1alpha1.MergeConfirming))
	return isNext(other) && !hasTurn
}

// awaitsCanary also waits a day for a canary that is down with the release, even if nothing shows that the release is the cause.
func (s *subject) awaitsCanary() bool {
	digests := rollout.ListDigests(s.Update, s.candidate)

	return slices.ContainsFunc(s.Others, func(other *candorv1alpha1.ImageUpdate) bool {
		takesRelease := slices.Contains(digests, recordOf(other).Digest) || hasRollout(other, digests, func(candorv1alpha1.Rollout) bool { return true })
		if !takesRelease || !s.LearnsFrom(other.Namespace) {
			return false
		}

		isRollingOut := progressOf(other, s.Now) == underWay && obstacle.Of(other) == nil
		alarm := rollout.FindAlarm(other)
		isDown := alarm != nil && slices.Contains(digests, alarm.Digest) && s.Now.Sub(alarm.StartTime.Time) < Patience
		return isRollingOut || isDown || s.yieldsTo(other)
	})
}

func hasRollout(u *candorv1alpha1.ImageUpdate, digests []string, matches func(candorv1alpha1.Rollout) bool) bool {
	return slices.ContainsFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool { return slices.Contains(digests, r.Digest) && matches(r) })
}

// hasFailedBefore outlasts a recovery, which ends the objection for people. A version that crashes every other day passes a day's trial.
func (s *subject) hasFailedBefore() bool {
	if ptr.Deref(s.candidate.StagingResult, candorv1alpha1.StagingResult{}).Trial.Interrupted || readinessOf(s.Update).TroubleInStaging {
		return true
	}

	digests := rollout.ListDigests(s.Update, s.candidate)
	hasCrashed := func(r candorv1alpha1.Rollout) bool { return !r.FailureTime.IsZero() || r.Trial.Interrupted }
	isInNamespace := func(u *candorv1alpha1.ImageUpdate) bool {
		return hasRollout(u, digests, hasCrashed) && s.LearnsFrom(u.Namespace)
	}
	isInCluster := func(o candorv1alpha1.ClusterOutcome) bool {
		return (o.Trial.Interrupted || o.State == candorv1alpha1.StagingDown) && rollout.HasID(s.Update, s.candidate, o.Release)
	}

	return isInNamespace(s.Update) || slices.ContainsFunc(s.Others, isInNamespace) || slices.ContainsFunc(s.record.OtherOutcomes, isInCluster)
}

// reachesOthers is also true if the other namespace is selected. Each namespace needs its own proof and its own turn.
func (s *subject) reachesOthers() bool {
	if s.record.Risk == candorv1alpha1.RiskOtherNamespaces || ptr.Deref(s.record.OtherEnvironments, true) {
		return true
	}

	return slices.ContainsFunc(s.Others, func(other *candorv1alpha1.ImageUpdate) bool {
		hasSameValue := recordOf(other).PlaceHash == s.record.PlaceHash && len(other.Spec.Containers) > 0
		return hasSameValue && other.Namespace != s.Update.Namespace
	})
}

// isRefused takes the result of a neighbor until the pull request has its own, because the limits must count one that a person merges.
func (s *subject) isRefused() bool {
	barsAll := func(hold candorv1alpha1.MergeHold) bool {
		return hold == candorv1alpha1.HoldQueue || hold == candorv1alpha1.HoldPermission
	}
	if s.checks.Hold != "" {
		return barsAll(s.checks.Hold) || s.checks.Hold == candorv1alpha1.HoldRefused
	}

	return slices.ContainsFunc(s.Others, func(other *candorv1alpha1.ImageUpdate) bool {
		r := recordOf(other)
		return r.RepositoryHash == s.record.RepositoryHash && r.Checks != nil && barsAll(r.Checks.Hold) && s.LearnsFrom(other.Namespace)
	})
}

// AwaitsOthers reports whether a change to another ImageUpdate can end u's wait.
func AwaitsOthers(u *candorv1alpha1.ImageUpdate) bool {
	reasons := []candorv1alpha1.MergeReason{
		candorv1alpha1.MergePaused, candorv1alpha1.MergePrevious, candorv1alpha1.MergeCanary, candorv1alpha1.MergeNotDeployed,
	}
	return slices.ContainsFunc(reasons, recordOf(u).MergePlan.HasReason)
}

// MayEndWait reports whether a change to an ImageUpdate concerns those for which AwaitsOthers is true.
func MayEndWait(before, after *candorv1alpha1.ImageUpdate, now time.Time) bool {
	return progressOf(before, now) != progressOf(after, now) || (isNext(before) && !isNext(after))
}

// isSameOrigin reports whether two ImageUpdates are deployed together, as the images of one release are.
func isSameOrigin(a, b *candorv1alpha1.ImageUpdate) bool {
	return a.Namespace == b.Namespace && imageupdate.OriginKey(a.Status.Origin) == imageupdate.OriginKey(b.Status.Origin)
}
