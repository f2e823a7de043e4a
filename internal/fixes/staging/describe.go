// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Describe returns the sentences about c's stagingResult, or an empty string. If withLink is false, they have no address, which can be
// that of another repository. c can be nil.
func Describe(c *candorv1alpha1.Candidate, withLink bool) string {
	effect := imageupdate.EffectOf(imageupdate.StagingStateOf(c))
	if imageupdate.StagingStateOf(c) == "" {
		return ""
	}

	result := c.StagingResult
	sentences := []string{describeState(result)}
	if effect == imageupdate.Releases {
		return sentences[0]
	}

	switch {
	case result.Alike && effect == imageupdate.Refuses:
		sentences = append(sentences, "The image there has the same tag, but another digest.")
	case result.Alike && result.Cause != candorv1alpha1.StagingOtherDigest:
		sentences = append(sentences, "The image there has another digest, so only a review can follow its trial.")
	}
	if withLink && result.URL != "" {
		sentences = append(sentences, "See "+result.URL+".")
	}

	// An ordinary trial ends long before its limit.
	isDelayed := result.State != candorv1alpha1.StagingOnTrial || result.Cause != ""
	switch {
	case effect == imageupdate.Refuses:
		sentences = append(sentences, "Candor waits for a later release.")
	case effect.IsWait() && isDelayed && !result.ReviewTime.IsZero():
		sentences = append(sentences, "Without a proof, the update needs a review from "+format(result.ReviewTime)+".")
	}

	if result.MayBeOtherTeam && withLink {
		sentences = append(sentences, "If that is another team's staging, give both an owner with the OperatingPolicy's ownerLabel.")
	}
	return strings.Join(sentences, " ")
}

func describeState(result *candorv1alpha1.StagingResult) string {
	place := "staging"
	if result.Cluster != "" {
		place = "cluster " + result.Cluster
	}

	switch result.State {
	case candorv1alpha1.StagingProven:
		return fmt.Sprintf("In %s, all Pods were ready with this version%s.", place, DescribeTrial(result.Trial))
	case candorv1alpha1.StagingDown:
		return fmt.Sprintf("A workload in %s is down with this version, and the update waits until its team has repaired it.", place)
	case candorv1alpha1.StagingDeclined:
		return fmt.Sprintf("A user has declined this version for %s.", place)
	case candorv1alpha1.StagingFailed:
		return fmt.Sprintf("This version has failed in %s.", place)
	case candorv1alpha1.StagingTakenBack:
		return fmt.Sprintf("This version was taken back in %s.", place)
	case candorv1alpha1.StagingAbsent:
		return "The update does not wait for staging, because no staging namespace of its team has this image."
	case candorv1alpha1.StagingShared:
		return "The update does not wait for staging, because one value in Git sets the version for both."
	case candorv1alpha1.StagingUrgent:
		return "The update is too urgent to wait for staging."
	case candorv1alpha1.StagingAwaited:
		return "Other environments wait until this version has run here."
	case candorv1alpha1.StagingUnproven:
		return explainReview(result, place)
	default:
		return explainWait(result, place)
	}
}

func explainWait(result *candorv1alpha1.StagingResult, place string) string {
	isPending := result.State == candorv1alpha1.StagingPending || result.State == candorv1alpha1.StagingMayBeShared
	awaitsUpdate := isPending && result.Cause != candorv1alpha1.StagingNotStarted

	switch {
	case awaitsUpdate && result.URL == "":
		return fmt.Sprintf("The update waits until this version has run in %s, where it has no pull request yet.", place)
	case awaitsUpdate:
		return fmt.Sprintf("The update waits until this version has run in %s.", place)
	case result.Cause == candorv1alpha1.StagingCrashes && !result.Time.IsZero():
		return fmt.Sprintf("The trial in %s began again after crashes or an outage, and the update waits until %s.", place, format(result.Time))
	case result.Cause == candorv1alpha1.StagingInvalidSelector:
		return "The update waits, because the policy's fixes.after.namespaceSelector is invalid. Correct the selector."
	case result.Cause != "":
		return "The update waits, because " + explainCause(result, place) + "."
	case result.State == candorv1alpha1.StagingOnTrial:
		return fmt.Sprintf("This version runs in %s, and the update waits until %s.", place, format(result.Time))
	case result.Cluster != "":
		return fmt.Sprintf("Cluster %s has merged this version, but shows no result.", result.Cluster)
	case result.ReviewTime.IsZero():
		return "Staging has not proven this version, and is trying another one first."
	default:
		return "Staging does not run this version, and no update there is about to deploy it. Deploy it there."
	}
}

func explainReview(result *candorv1alpha1.StagingResult, place string) string {
	if result.Cause == "" {
		return "Staging has not run this version within seven days."
	}
	return "The update does not wait any longer, although " + explainCause(result, place) + "."
}

// explainCause returns a clause.
func explainCause(result *candorv1alpha1.StagingResult, place string) string {
	switch result.Cause {
	case candorv1alpha1.StagingNotDeployed:
		return fmt.Sprintf("a part of %s has not deployed this version", place)
	case candorv1alpha1.StagingNotStarted:
		return fmt.Sprintf("a workload in %s has yet to run this version for two minutes", place)
	case candorv1alpha1.StagingCrashes:
		return fmt.Sprintf("this version keeps restarting in %s, or has had a failed run or an outage there", place)
	case candorv1alpha1.StagingNotSeen:
		return fmt.Sprintf("Candor has not seen this version work in %s since %s", place, format(result.Trial.SeenTime))
	case candorv1alpha1.StagingLeft:
		return fmt.Sprintf("%s has replaced or deleted this version before the end of its trial", place)
	case candorv1alpha1.StagingOtherDigest:
		return fmt.Sprintf("%s has run this version only with another digest", place)
	default:
		return "staging has only other versions of this image, and will not run this one"
	}
}

// DescribeTrial returns a phrase with a leading space, such as " at 2027-01-04 10:00 UTC, and have worked for 26 hours".
func DescribeTrial(trial candorv1alpha1.Trial) string {
	phrase := " at " + format(trial.StartTime)
	switch hours := trial.SeenTime.Sub(trial.StartTime.Time) / time.Hour; {
	case hours < 1:
		return phrase
	case hours == 1:
		return phrase + ", and have worked for an hour"
	default:
		return fmt.Sprintf("%s, and have worked for %d hours", phrase, hours)
	}
}

// DescribeRunning returns what staging and the other namespaces have shown about a candidate that does not wait. The result can be empty,
// and c can be nil.
func DescribeRunning(c *candorv1alpha1.Candidate) string {
	state := imageupdate.StagingStateOf(c)
	switch effect := imageupdate.EffectOf(state); {
	case c == nil:
		return ""
	case state == candorv1alpha1.StagingProven, effect == imageupdate.NeedsReview:
		return Describe(c, false)
	case effect == imageupdate.Refuses && !imageupdate.HasBadRollout(c): // the pull request was open before
		return describeState(c.StagingResult)
	case state == candorv1alpha1.StagingUrgent && !imageupdate.HasBadRollout(c):
		return Describe(c, false) + " " + describeUrgent(c.StagingResult)
	case effect == imageupdate.Releases && state != candorv1alpha1.StagingAwaited:
		return strings.TrimSpace(Describe(c, false) + " " + describeElsewhere(c))
	case effect.IsWait():
		return "" // another namespace's success would read as a reason to go on
	default:
		return describeElsewhere(c)
	}
}

// describeUrgent returns what staging has shown so far.
func describeUrgent(result *candorv1alpha1.StagingResult) string {
	switch {
	case result.Cause == candorv1alpha1.StagingCrashes:
		return "There, this version has had crashes or an outage."
	case result.Trial.StartTime.IsZero() || result.Alike:
		return "Candor has not seen this version run there."
	default:
		return "There, all Pods were ready with this version" + DescribeTrial(result.Trial) + "."
	}
}

func describeElsewhere(c *candorv1alpha1.Candidate) string {
	result := c.RolloutResult
	if result == nil || result.State != candorv1alpha1.RolloutRunning {
		return ""
	}
	return fmt.Sprintf("In %s, all Pods were ready with this version at %s.", imageupdate.NamePlace(result), format(result.Time))
}

func format(t metav1.Time) string { return t.UTC().Format(imageupdate.MinuteLayout) }
