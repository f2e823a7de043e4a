// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Conclusion describes the offer of an ImageUpdate, or explains why it has none. It becomes the Ready condition, which is also True if
// the search has found nothing better, or if a gain waits for the minimum age or for staging.
type Conclusion struct {
	Status          metav1.ConditionStatus
	Reason, Message string
}

func ready(reason, message string) Conclusion {
	return Conclusion{Status: metav1.ConditionTrue, Reason: reason, Message: message}
}

func notReady(reason, message string) Conclusion {
	return Conclusion{Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

// SearchFacts holds the inputs of a Conclusion that are not in the ImageUpdate.
type SearchFacts struct {
	// IsPinned is true if a workload refers to the image by both its tag and a digest. It matters only if IsUnmovedFloatingTag is true.
	IsPinned bool
	// ScanRemedy is the next step if a candidate's scan has failed.
	ScanRemedy string
	// ScanObstacle is set if a scan that only the advice needs cannot start.
	ScanObstacle string
	// StagingWait explains why staging holds back the awaited candidate.
	StagingWait string
}

// Conclude returns the Conclusion for an ImageUpdate that has verdicts on all candidates that can be proposed, and whose offer is
// already set. Only those candidates decide the status and the reason. An offer or a waiting gain takes precedence over a failed search
// or scan.
func Conclude(u *candorv1alpha1.ImageUpdate, facts SearchFacts) Conclusion {
	conclusion := concludeSearch(WithProposable(u), facts)
	conclusion.Message += describeBuilds(u)
	if facts.ScanObstacle != "" {
		conclusion.Message += " Candor could not scan " + nameAdvised(u) + ". " + facts.ScanObstacle
	}
	return conclusion
}

// IsUnmovedFloatingTag reports whether u's tag can move, and the search has found no other image for it, possibly because it failed.
func IsUnmovedFloatingTag(u *candorv1alpha1.ImageUpdate) bool {
	if kind := KindOf(u); kind == candorv1alpha1.SearchNone || kind == candorv1alpha1.SearchChart {
		return false
	}
	return IsFloating(u.Spec.Image) && len(WithProposable(u).Status.Candidates) == 0
}

func concludeSearch(u *candorv1alpha1.ImageUpdate, facts SearchFacts) Conclusion {
	switch awaited := Awaited(&u.Status); {
	case KindOf(u) == candorv1alpha1.SearchNone:
		// No chart sets the image, and its tag can neither be ordered nor move.
		return notReady(candorv1alpha1.ReasonTagNotVersioned, describeUnversioned(u.Spec.Image))
	case IsUnmovedFloatingTag(u) && !facts.IsPinned:
		// Without a version or a digest in the workload, there is nothing to edit. That matters more than a failure of the registry.
		return notReady(candorv1alpha1.ReasonTagNotVersioned, describeUnversioned(u.Spec.Image)+" "+describeUnmovedTag(u))
	case u.Status.TradeOff != nil:
		return ready(candorv1alpha1.ReasonTradeOff, Describe(u))
	case u.Status.Proposal != nil:
		return ready(candorv1alpha1.ReasonProposed, Describe(u))
	case IsHeldByStaging(awaited) && (!isWaiting(awaited) || !AwaitsStaging(awaited)):
		return ready(candorv1alpha1.ReasonStagingFirst, DescribeChange(u, awaited)+" "+facts.StagingWait)
	case awaited != nil:
		return ready(candorv1alpha1.ReasonTooNew, fmt.Sprintf("%s %s The wait ends at %s.",
			DescribeCandidate(u, awaited), DescribeWait(awaited), WaitsUntil(awaited).Format(time.RFC3339)))
	case KindOf(u) == candorv1alpha1.SearchChart:
		// Candor does not watch Helm releases, so a user who has corrected one would otherwise wait for the next search.
		return withRetryHint(explainNoProposal(u, facts, candorv1alpha1.ConditionChartAvailable, "version"))
	default:
		return explainNoProposal(u, facts, candorv1alpha1.ConditionRegistryAvailable, "tag")
	}
}

// explainNoProposal returns the Conclusion if there is no offer. searchCondition is the type of the condition that reports the search, and
// noun is the word for a candidate. The result is ready only if neither the search nor a scan has failed.
func explainNoProposal(u *candorv1alpha1.ImageUpdate, facts SearchFacts, searchCondition, noun string) Conclusion {
	search := meta.FindStatusCondition(u.Status.Conditions, searchCondition)
	candidates := u.Status.Candidates
	message := joinVerdicts(candidates)
	deferred := slices.IndexFunc(candidates, risksDeferral)

	switch {
	case search != nil && search.Status != metav1.ConditionTrue:
		return notReady(search.Reason, search.Message)
	case deferred >= 0:
		return notReady(candorv1alpha1.ReasonDeferralAtRisk, candidates[deferred].Message)
	case slices.ContainsFunc(candidates, HasFailedScan):
		return notReady(candorv1alpha1.ReasonScanIncomplete, message+" "+facts.ScanRemedy)
	case slices.ContainsFunc(candidates, IsUnavailable):
		return notReady(candorv1alpha1.ReasonScanIncomplete, message+" If the registry is a cache, pull the tag through it, "+
			"and otherwise check its policies. Candor retries with the next search.")
	case slices.ContainsFunc(candidates, fixesExploitedLibrary):
		// The libraries were compared, and the advice names that candidate.
	case slices.ContainsFunc(candidates, func(c candorv1alpha1.Candidate) bool { return c.UnsupportedOS }):
		// Later releases will have the same system, so a wait would have no end.
		return notReady(candorv1alpha1.ReasonScanIncomplete, message+" Compare the images yourself.")
	case slices.ContainsFunc(candidates, hasUnusableScan):
		return notReady(candorv1alpha1.ReasonScanIncomplete, message+" Compare the images yourself, or wait for a newer "+noun+".")
	case slices.ContainsFunc(candidates, func(c candorv1alpha1.Candidate) bool { return c.Verdict.IsGain() }):
		// A gain without an offer means that ChooseFor has preferred another version for the whole release.
		message = "The version that is best for the images that are updated together does not change this image."
	}

	if search != nil {
		message = strings.TrimSpace(message + " " + search.Message)
	}
	if len(candidates) == 0 {
		return ready(candorv1alpha1.ReasonNoCandidates, message)
	}
	return ready(candorv1alpha1.ReasonNoBetterImage, message)
}

// joinVerdicts starts with the unavailable candidates, because chat truncates a long message.
func joinVerdicts(candidates []candorv1alpha1.Candidate) string {
	var messages []string
	for _, c := range candidates {
		if IsUnavailable(c) {
			messages = slices.Insert(messages, 0, c.Message)
		} else {
			messages = append(messages, c.Message)
		}
	}
	return strings.Join(slices.Compact(messages), " ")
}

// hasUnusableScan reports whether c's reports could not be compared. It excludes a chart version whose rendering has ruled out a
// scan, for example because it adds a container. No retry would change that, so it is no failure of the search.
func hasUnusableScan(c candorv1alpha1.Candidate) bool {
	return c.Verdict == candorv1alpha1.VerdictUnknown && !IsIncomparableChart(&c)
}

// registryFailures lists the reasons whose messages name the retry annotation themselves.
var registryFailures = []string{
	candorv1alpha1.ReasonRegistryUnauthorized, candorv1alpha1.ReasonRegistryUnavailable, candorv1alpha1.ReasonRegistryRateLimited,
	candorv1alpha1.ReasonRepositoryNotFound, candorv1alpha1.ReasonTooManyTags,
}

func withRetryHint(c Conclusion) Conclusion {
	if !slices.Contains(registryFailures, c.Reason) {
		c.Message += " To check again now, set the " + candorv1alpha1.AnnotationRetry + " annotation to a new value."
	}
	return c
}

func describeUnversioned(image candorv1alpha1.Artifact) string {
	if image.Tag == "" {
		return "The image is referenced only by its digest, so Candor proposes no other image."
	}
	return fmt.Sprintf("The tag %q is not a version, so Candor proposes no other tag.", image.Tag)
}

func describeUnmovedTag(u *candorv1alpha1.ImageUpdate) string {
	if meta.IsStatusConditionFalse(u.Status.Conditions, candorv1alpha1.ConditionRegistryAvailable) {
		return "Candor could not check whether the tag now refers to another image. The RegistryAvailable condition has the cause."
	}
	return "The tag still refers to the running image."
}

// describeBuilds returns the messages of the search for a newer build, and of the builds that no scan has compared. Each starts with a
// space.
func describeBuilds(u *candorv1alpha1.ImageUpdate) string {
	var text string
	if check := u.Status.RegistryCheck; check != nil && check.BuildsMessage != "" {
		text = " " + check.BuildsMessage
	}
	for _, c := range u.Status.Candidates {
		if isCompared := c.Removed != nil; c.AdviceOnly && !isCompared && c.Message != "" {
			text += " " + c.Message
		}
	}
	return text
}

func nameAdvised(u *candorv1alpha1.ImageUpdate) string {
	if slices.ContainsFunc(u.Status.Candidates, IsAdviceOnly) {
		return "the newest build"
	}
	return "a release beyond the scope"
}
