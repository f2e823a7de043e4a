// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"fmt"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Describe returns the sentences about c's stagingResult, or an empty string. If withLink is false, they have no address, which
// can be that of another repository. c can be nil.
func Describe(c *candorv1alpha1.Candidate, withLink bool) string {
	if imageupdate.StagingStateOf(c) == "" {
		return ""
	}

	result := c.StagingResult
	place, link, when := "staging", "", result.Time.UTC().Format(imageupdate.MinuteLayout)
	if result.Cluster != "" {
		place = "cluster " + result.Cluster
	}
	if withLink && result.URL != "" {
		link = " See " + result.URL + "."
	}
	const untilLater = " Candor waits for a later release."

	switch result.State {
	case candorv1alpha1.StagingProven:
		return fmt.Sprintf("In %s, all Pods were ready with this version at %s.", place, result.Trial.StartTime.UTC().Format(imageupdate.MinuteLayout))
	case candorv1alpha1.StagingOnTrial:
		return fmt.Sprintf("This version runs in %s, and the update waits until %s.%s", place, when, link)
	case candorv1alpha1.StagingDown:
		return fmt.Sprintf("A workload in %s is down with this version, and the update waits until its team has repaired it.%s", place, link)
	case candorv1alpha1.StagingPending, candorv1alpha1.StagingMayBeShared:
		if result.URL == "" {
			return fmt.Sprintf("The update waits until this version has run in %s, where it has no pull request yet, or is being deployed.", place)
		}
		return fmt.Sprintf("The update waits until this version has run in %s.%s", place, link)
	case candorv1alpha1.StagingUnknown:
		return describeUnknown(result, link)
	case candorv1alpha1.StagingUnproven:
		return "Staging has not run this version within seven days."
	case candorv1alpha1.StagingDeclined:
		return fmt.Sprintf("A user has declined this version for %s.%s%s", place, link, untilLater)
	case candorv1alpha1.StagingFailed:
		return fmt.Sprintf("This version has failed in %s.%s%s", place, link, untilLater)
	case candorv1alpha1.StagingTakenBack:
		return fmt.Sprintf("This version was taken back in %s.%s%s", place, link, untilLater)
	case candorv1alpha1.StagingAbsent:
		return "The update does not wait for staging, because no staging namespace has this image."
	case candorv1alpha1.StagingShared:
		return "The update does not wait for staging, because one value in Git sets the version for both."
	case candorv1alpha1.StagingUrgent:
		return "The update is too urgent to wait for staging."
	case candorv1alpha1.StagingAwaited:
		return "Other environments wait until this version has run here."
	default:
		return ""
	}
}

func describeUnknown(result *candorv1alpha1.StagingResult, link string) string {
	review := "the update needs a review from " + result.ReviewTime.UTC().Format(imageupdate.MinuteLayout) + "."
	switch {
	case result.ReviewTime.IsZero():
		return "Staging has not proven this version, and is trying another one first."
	case result.Cluster != "":
		return fmt.Sprintf("Cluster %s has merged this version, but shows no result.%s Unless one follows, %s", result.Cluster, link, review)
	default:
		return "Staging neither runs this version nor has an update to it. Deploy it there, or " + review
	}
}

// DescribeRunning returns why staging lets c continue, and where c has run. The result can be empty, and c can be nil.
func DescribeRunning(c *candorv1alpha1.Candidate) string {
	var text string
	switch imageupdate.StagingStateOf(c) {
	case candorv1alpha1.StagingProven:
		return Describe(c, false)
	case candorv1alpha1.StagingAbsent, candorv1alpha1.StagingShared, candorv1alpha1.StagingUrgent:
		text = Describe(c, false)
	}

	switch {
	case c != nil && c.RolloutResult != nil && c.RolloutResult.State == candorv1alpha1.RolloutRunning:
		return strings.TrimSpace(fmt.Sprintf("%s In %s, all Pods were ready with this version at %s.",
			text, imageupdate.NamePlace(c.RolloutResult), c.RolloutResult.Time.UTC().Format(imageupdate.MinuteLayout)))
	case imageupdate.StagingStateOf(c) == candorv1alpha1.StagingUrgent && !imageupdate.HasBadRollout(c):
		return text + " Candor has not seen this version run there."
	default:
		return text
	}
}
