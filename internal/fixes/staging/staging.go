// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

const (
	// maxWait is how long an update waits for a sign from staging, or beyond the time when a trial could first have ended.
	maxWait = 7 * 24 * time.Hour
	// reportDelay is how long the end of a trial can take to reach another cluster.
	reportDelay = time.Hour
)

// Facts is what is known about the staging of one ImageUpdate.
type Facts struct {
	After *candorv1alpha1.Staging
	Now   time.Time
	// Witnesses has the related ImageUpdates of all staging namespaces.
	Witnesses []*candorv1alpha1.ImageUpdate
	// Surveys maps each staging namespace to its Pods.
	Surveys map[string]*rollout.Survey

	// omitted is the number of Surveys that NarrowTo has removed.
	omitted int
}

// Apply sets the stagingResult of u's candidates and its offer. It returns the next time at which a result can change by itself, or zero.
func (f Facts) Apply(u *candorv1alpha1.ImageUpdate) time.Time {
	candidates := listCandidates(u)
	results := make([]candorv1alpha1.StagingResult, len(candidates))
	var isTryingOne bool
	for i, c := range candidates {
		results[i] = f.judge(u, c)
		isTryingOne = isTryingOne || (isUsable(u, c) && isPromising(results[i]))
	}

	var times []time.Time
	for i, c := range candidates {
		result := f.limitWait(u, c, results[i], isTryingOne)
		c.StagingResult = &result
		times = append(times, result.Time.Time, result.Time.Add(reportDelay), result.ReviewTime.Time)
	}

	times = slices.DeleteFunc(times, func(t time.Time) bool { return !t.After(f.Now) })
	slices.SortFunc(times, time.Time.Compare)
	return cmp.Or(times...)
}

// judge returns what staging shows about u's candidate, however long u has waited.
func (f Facts) judge(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) candorv1alpha1.StagingResult {
	if _, err := metav1.LabelSelectorAsSelector(f.After.NamespaceSelector); err != nil {
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingUnknown, Cause: candorv1alpha1.StagingInvalidSelector}
	}

	previous := resultOf(c)
	list := f.listEvidence(u, c)
	if len(list) == 0 {
		list = append(list, f.recall(u, c))
	}
	slowest := findSlowest(list)
	result := f.weigh(slowest, list)
	result.DeployTime = findFirstDeployment(previous, list)
	result.PodTrial = previous.PodTrial // it must outlast the night
	if trial, hasPods := findShortestTrial(list, func(e evidence) bool { return e.isFromPods }); hasPods {
		result.PodTrial = trial
	}

	isDecided := result.State == candorv1alpha1.StagingProven || result.State == candorv1alpha1.StagingShared || slowest.isBad()
	// The pull request for an exploit can outlast that exploit's week.
	isUrgent := previous.State == candorv1alpha1.StagingUrgent || imageupdate.RemovesNewExploit(c, f.Now)
	if isUrgent && !isDecided {
		result.State = candorv1alpha1.StagingUrgent
	}

	hasOwners := u.Spec.Owner != "" && slowest.hasOwner
	hasSeveral := len(f.Surveys)+f.omitted+len(f.After.Clusters) > 1
	result.MayBeOtherTeam = !hasOwners && hasSeveral && slowest.state != candorv1alpha1.StagingUnknown
	return result
}

// listEvidence returns what speaks for each environment of u's own staging.
func (f Facts) listEvidence(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) []evidence {
	byEnvironment := f.readOutcomes(u, c)
	for _, witness := range f.listOwnWitnesses(u) {
		byEnvironment[witness.Namespace] = append(byEnvironment[witness.Namespace], readWitness(u, c, witness)...)
	}

	for namespace := range f.Surveys {
		byEnvironment[namespace] = append(byEnvironment[namespace], f.readPodsAlone(u, c, namespace))
	}

	var list []evidence
	for _, environment := range slices.Sorted(maps.Keys(byEnvironment)) {
		list = append(list, selectRelevant(byEnvironment[environment])...)
	}
	for i, e := range list {
		list[i].state = applyComparison(u, c, e)
	}
	return list
}

func (f Facts) listOwnWitnesses(u *candorv1alpha1.ImageUpdate) []*candorv1alpha1.ImageUpdate {
	return slices.DeleteFunc(slices.Clone(f.Witnesses), func(witness *candorv1alpha1.ImageUpdate) bool {
		return !isOwn(u.Spec.Owner, witness.Spec.Owner)
	})
}

// recall returns the evidence if staging shows none now. An earlier trial stays true after staging has gone to sleep or has moved on.
func (f Facts) recall(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) evidence {
	previous := resultOf(c)
	if previous.DeployTime.IsZero() {
		return evidence{state: candorv1alpha1.StagingUnknown, likeness: same}
	}

	isAsleep := slices.ContainsFunc(f.listImages(u), func(image rollout.SurveyedImage) bool { return image.Tag == c.Tag })
	e := evidence{
		state: candorv1alpha1.StagingRunning, likeness: same, cluster: previous.Cluster, url: previous.URL,
		deployTime: previous.DeployTime, trial: previous.Trial, hasLeft: !isAsleep, hasOwner: !previous.MayBeOtherTeam,
	}
	if previous.Alike {
		e.likeness = alike
	}
	return e
}

// weigh returns the result that e gives, which is the slowest in the list.
func (f Facts) weigh(e evidence, list []evidence) candorv1alpha1.StagingResult {
	result := candorv1alpha1.StagingResult{State: e.state, Cluster: e.cluster, URL: e.url, Alike: e.likeness != same}
	if imageupdate.EffectOf(e.state) != imageupdate.Refuses { // a refusal must not be recalled as a proof
		result.Trial, _ = findShortestTrial(list, evidence.isDeployed)
	}

	hasLasted := e.seenFor() >= LengthOf(f.After)
	switch {
	case e.state == candorv1alpha1.StagingPending, e.state == candorv1alpha1.StagingMayBeShared:
		result.Cause = candorv1alpha1.StagingNotDeployed
	case e.state == candorv1alpha1.StagingDown:
		result.Cause = candorv1alpha1.StagingCrashes
	case e.state != candorv1alpha1.StagingRunning:
		// The state says it all.
	case hasLasted && slices.ContainsFunc(list, func(e evidence) bool { return e.likeness == same && e.seenFor() >= LengthOf(f.After) }):
		result.State = candorv1alpha1.StagingProven
		result.Alike = false
	case hasLasted:
		result.State = candorv1alpha1.StagingUnproven
		result.Cause = candorv1alpha1.StagingOtherDigest
	case e.hasLeft:
		result.State = candorv1alpha1.StagingUnknown
		result.Cause = candorv1alpha1.StagingLeft
	case e.trial.StartTime.IsZero() && !e.trial.Interrupted:
		result.State = candorv1alpha1.StagingPending
		result.Cause = candorv1alpha1.StagingNotStarted
	default:
		result.State = candorv1alpha1.StagingOnTrial
		result.Time, result.Cause = f.forecast(e.trial)
	}
	return result
}

// forecast returns the earliest end of an unfinished trial, and what has delayed it. Both can be zero.
func (f Facts) forecast(trial candorv1alpha1.Trial) (metav1.Time, candorv1alpha1.StagingCause) {
	end := metav1.NewTime(trial.StartTime.Add(LengthOf(f.After)))
	switch {
	case trial.StartTime.IsZero():
		return metav1.Time{}, candorv1alpha1.StagingCrashes
	case f.Now.Sub(end.Time) >= reportDelay:
		return end, candorv1alpha1.StagingNotSeen
	case trial.Interrupted:
		return end, candorv1alpha1.StagingCrashes
	default:
		return end, ""
	}
}

// findFirstDeployment returns zero if staging has never had the version.
func findFirstDeployment(previous candorv1alpha1.StagingResult, list []evidence) metav1.Time {
	first := previous.DeployTime
	for _, e := range list {
		if e.isDeployed() && (first.IsZero() || e.deployTime.Before(&first)) {
			first = e.deployTime
		}
	}
	return first
}

// limitWait gives a wait its end. isTryingOne is true if staging tries one of u's versions.
func (f Facts) limitWait(
	u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, result candorv1alpha1.StagingResult, isTryingOne bool,
) candorv1alpha1.StagingResult {
	if !imageupdate.EffectOf(result.State).IsWait() || result.Cause == candorv1alpha1.StagingInvalidSelector {
		return result
	}

	// Another cluster's images are unknown.
	isMissing := result.State == candorv1alpha1.StagingUnknown && len(f.After.Clusters) == 0
	images := f.listImages(u)
	willNeverRun := !slices.ContainsFunc(images, func(image rollout.SurveyedImage) bool { return mayUpdate(image, c) })

	switch {
	case isMissing && len(images) == 0 && result.DeployTime.IsZero():
		result.State = candorv1alpha1.StagingAbsent
	case isMissing && len(images) > 0 && willNeverRun && !isTryingOne:
		result.State = candorv1alpha1.StagingUnproven
		result.Cause = cmp.Or(result.Cause, candorv1alpha1.StagingOtherVersions)
	case !result.DeployTime.IsZero():
		// This time passes even while staging tries another version, or frequent releases would never end the wait.
		result.ReviewTime = f.findReviewTime(result.DeployTime, resultOf(c))
	case result.State != candorv1alpha1.StagingUnknown:
		// Staging's update has a step of its own, which a person can take.
	case isTryingOne:
		// A review of this version would overtake the one that staging tries.
	default:
		result.ReviewTime = cmp.Or(resultOf(c).ReviewTime, metav1.NewTime(f.Now.Add(maxWait)).Rfc3339Copy())
	}

	if !result.ReviewTime.IsZero() && !f.Now.Before(result.ReviewTime.Time) {
		result.State = candorv1alpha1.StagingUnproven
	}
	return result
}

// findReviewTime returns the end of the wait for a deployed version. One that loses its proof gets seven days to regain it.
func (f Facts) findReviewTime(deployTime metav1.Time, previous candorv1alpha1.StagingResult) metav1.Time {
	grace := metav1.NewTime(f.Now.Add(maxWait)).Rfc3339Copy()
	if previous.State != candorv1alpha1.StagingProven && previous.ReviewTime.Before(&grace) {
		grace = previous.ReviewTime
	}

	if first := deployTime.Add(LengthOf(f.After) + maxWait); first.After(grace.Time) {
		return metav1.NewTime(first)
	}
	return grace
}

// isUsable reports whether c can become the offer. That includes a candidate that awaits its scan.
func isUsable(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	mayBeGain := c.Verdict.IsGain() || c.Verdict == ""
	return mayBeGain && !c.BeyondScope && !u.Status.PullRequest.Declines(c)
}

// isPromising reports whether staging has run a version, or is about to.
func isPromising(result candorv1alpha1.StagingResult) bool {
	effect := imageupdate.EffectOf(result.State)
	return effect != imageupdate.Refuses && effect != imageupdate.AwaitsSign && result.State != candorv1alpha1.StagingUrgent
}

func resultOf(c *candorv1alpha1.Candidate) candorv1alpha1.StagingResult {
	return ptr.Deref(c.StagingResult, candorv1alpha1.StagingResult{})
}

func listCandidates(u *candorv1alpha1.ImageUpdate) []*candorv1alpha1.Candidate {
	var list []*candorv1alpha1.Candidate
	for i := range u.Status.Candidates {
		if !u.Status.Candidates[i].AdviceOnly {
			list = append(list, &u.Status.Candidates[i])
		}
	}
	if offer := u.Status.Offer(); offer != nil {
		list = append(list, offer)
	}
	return list
}
