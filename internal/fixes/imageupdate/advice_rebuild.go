// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"slices"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Situation holds the facts about an image without an offer that its ImageUpdate lacks.
type Situation struct {
	// Needs is nil if no report describes the running image, as during a rescan, or after its tag was pushed again.
	Needs *Needs
	// Owner is nil if the workload has none, or if a chart sets the image.
	Owner *Owner
	// MissingTag is a result of FindMissingTag.
	MissingTag string
	// IsSearched is false if the search for a better image has failed or has not ended.
	IsSearched bool
}

// AdviseWithoutOffer returns the advice for an image that has neither a proposal nor a trade-off, or nil if nothing is known to do. A
// better build comes first, then the first case that applies, so a rebuild is the last resort. The controller prefers
// AdviseInstallation. Unless there is an owner, it gives no advice while a scan or the wait for the minimum age can still end in an
// offer.
func AdviseWithoutOffer(u *candorv1alpha1.ImageUpdate, s Situation) *candorv1alpha1.Advice {
	previous := ptr.Deref(u.Status.Advice, candorv1alpha1.Advice{})
	if advice := adviseBuild(u, s); advice != nil {
		return advice
	}
	// Without a report, the needs from the previous advice still apply.
	needs := previous.Needs
	if s.Needs != nil {
		needs = s.Needs.String()
	}
	companions := AdviseCompanions(u)
	later := LaterRelease(u)
	switch {
	case s.Owner != nil:
		return withNeeds(AdviseOwner(*s.Owner), needs)
	case s.IsSearched && s.MissingTag != "":
		return withNeeds(adviseCopy(u, s.MissingTag), needs)
	case later != nil && IsJudged(u) && isWorthTrying(later, needs):
		// IsJudged ensures that no pending scan can still lead to an offer within the scope.
		return withCacheHint(u, withNearerVariant(u, AdviseLaterRelease(u, later, needs), later))
	case s.IsSearched && KindOf(u) == candorv1alpha1.SearchChart:
		return withNeeds(adviseValues(u), needs)
	case s.IsSearched && companions != nil:
		return withNeeds(companions, needs)
	case s.Needs == nil && previous.Digest != "":
		// The previous advice was to run a build or a release that is no longer a candidate.
		return nil
	case s.Needs == nil:
		// The advice stays during a rescan, so that the outputs do not change.
		return u.Status.Advice
	case len(s.Needs.Entries) == 0:
		// The report has nothing left to fix, so the Findings are about to end.
		return nil
	default:
		return adviseRebuild(u, *s.Needs, s.IsSearched)
	}
}

// isWorthTrying is false for an unscanned tag if needs is empty, which means that no package has a fix that the tag could contain.
func isWorthTrying(later *candorv1alpha1.Candidate, needs string) bool {
	return needs != "" || later.Verdict.IsGain() || later.Chart != nil
}

// adviseRebuild covers a team's own image and a third party's, because a report does not show who builds the image. Instead of a
// rebuild, it advises waiting if there is nothing to upgrade, or trying a newer tag of another variant if the search has found one.
func adviseRebuild(u *candorv1alpha1.ImageUpdate, needs Needs, isSearched bool) *candorv1alpha1.Advice {
	upgrades := needs.listUpgrades()
	if len(upgrades) == 0 && needs.EndOfLifeOS == "" {
		return adviseAwaitFix(needs.Entries)
	}
	if check := u.Status.RegistryCheck; isSearched && check != nil && check.VariantTag != "" {
		return withCacheHint(u, withNeeds(adviseVariant(u, check.VariantTag), needs.String()))
	}
	// Until a search has ended, a better tag may exist, so an update remains possible.
	step, note := "Update or rebuild the image to get", ""
	if isSearched {
		step, note = "Rebuild the image with", describeAlternative(u, needs)
	}
	var advice *candorv1alpha1.Advice
	switch {
	case needs.EndOfLifeOS != "" && len(upgrades) > 0:
		advice = newAdvice(candorv1alpha1.AdviceChangeBaseImage, "%s a supported base image, because %s has reached its end of life. "+
			"The image also needs %s. %s", step, needs.EndOfLifeOS, nameUpgrades(upgrades), note)
	case needs.EndOfLifeOS != "":
		advice = newAdvice(candorv1alpha1.AdviceChangeBaseImage, "%s a supported base image, because %s has reached its end of life. %s",
			step, needs.EndOfLifeOS, note)
	default:
		advice = newAdvice(candorv1alpha1.AdviceRebuild, "%s %s. %s", step, needs, note)
	}
	advice.Needs = findings.Clean(needs.String(), maxNeeds)

	if isSearched {
		return withCacheHint(u, advice)
	}
	return advice
}

// describeAlternative returns one sentence about a newer image that Candor has rejected or may have missed, or an empty string.
func describeAlternative(u *candorv1alpha1.ImageUpdate, needs Needs) string {
	rejected := cmp.Or(describeRejectedBuild(u, needs), describeRejectedRelease(u))

	switch {
	case rejected != "":
		return rejected
	case !IsVersioned(u.Spec.Image.Tag) && !slices.Contains(newestTags, u.Spec.Image.Tag):
		return "If you do not build the image, look for a newer tag, because Candor can order only tags that are versions."
	default:
		return ""
	}
}

// hasPartialList reports whether the registry's list of tags looks incomplete, like that of a pull-through cache.
func hasPartialList(u *candorv1alpha1.ImageUpdate) bool {
	return u.Status.RegistryCheck != nil && u.Status.RegistryCheck.PartialList
}

// withCacheHint completes the advice that follows from a list of tags. A cache can hide a smaller step than the one that the advice names.
func withCacheHint(u *candorv1alpha1.ImageUpdate, advice *candorv1alpha1.Advice) *candorv1alpha1.Advice {
	const hint = "If the registry is a cache, it can hide a fixed tag, so set --registry-mirrors=CACHE/PATH=ORIGINAL to search the original."
	if !hasPartialList(u) {
		return advice
	}

	completed := *advice
	completed.Message = findings.Clean(advice.Message+" "+hint, maxAdvice)
	return &completed
}

// adviseVariant takes a result of NewerVariant.
func adviseVariant(u *candorv1alpha1.ImageUpdate, tag string) *candorv1alpha1.Advice {
	step := "Try the newer tag " + tag
	if typeOfChange(Changes(u.Spec.Image, candorv1alpha1.Candidate{Tag: tag})[0]) == UpdateMajor {
		step = "Read the release notes of the major update " + tag + ", and then try that tag"
	}

	running, _ := parseRelative(u.Spec.Image.Tag)
	newer, _ := parseRelative(tag)
	cause := "Its suffix can select another base image or runtime"
	if newer.name != "" && slices.Equal(newer.components, running.components) {
		cause = "It is spelled differently from the running tag"
	}
	return newAdvice(candorv1alpha1.AdviceChangeTag, "%s. %s, so Candor has not scanned it.", step, cause)
}

// withNearerVariant completes the advice to take a later release, if a tag in another spelling is a smaller step.
func withNearerVariant(u *candorv1alpha1.ImageUpdate, advice *candorv1alpha1.Advice, later *candorv1alpha1.Candidate) *candorv1alpha1.Advice {
	check := u.Status.RegistryCheck
	if check == nil || !isNearerVariant(check.VariantTag, later.Tag) {
		return advice
	}

	completed := *advice
	completed.Message = findings.Clean(advice.Message+" The tag "+check.VariantTag+" is a smaller step, but Candor has not scanned it.", maxAdvice)
	return &completed
}

func adviseAwaitFix(entries []findings.Entry) *candorv1alpha1.Advice {
	var packages []string
	for _, e := range slices.SortedFunc(slices.Values(entries), compareUrgency) {
		if name := findings.TruncateEntry(e).Package; !slices.Contains(packages, name) {
			packages = append(packages, name)
		}
	}
	if slices.ContainsFunc(entries, func(e findings.Entry) bool { return e.Exploit != nil }) {
		return newAdvice(candorv1alpha1.AdviceMitigate,
			"Mitigate the exploit, for example by removing a package that you do not need. No fix exists yet for %s.", nameFirst(packages))
	}
	return newAdvice(candorv1alpha1.AdviceAwaitFix,
		"No fix exists yet for %s. Candor names the next step once a scan reports one.", nameFirst(packages))
}

// LacksFix reports whether advice is about an image in which no vulnerability has a fix.
func LacksFix(action candorv1alpha1.AdviceAction) bool {
	return action == candorv1alpha1.AdviceAwaitFix || action == candorv1alpha1.AdviceMitigate
}
