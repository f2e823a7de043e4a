// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// maxLaterScans is the maximum number of releases beyond the scope that are scanned for an exploit.
const maxLaterScans = 2

// Plan is the next step in judging an ImageUpdate's candidates.
type Plan struct {
	// Candidates replaces status.candidates. Outdated verdicts are removed, and needless candidates are Skipped.
	Candidates []candorv1alpha1.Candidate
	// Due has the indexes of the candidates to scan next. If it is empty, all candidates have verdicts.
	Due []int
}

// PlanScan decides which candidates are worth a scan. The controller calls it again after each scan. The most promising one is scanned
// before the rest, because it usually makes them needless. Without a pull request, that is normally the newest patch of the running
// minor version: see orderByPromise. Those after the first MaxCandidates are spare. They are skipped if one of the first is a gain
// that has no unconfirmed removals, and reaches the minimum age no later.
//
// others holds the other ImageUpdates of the release, because a version that is pinned or declined for one of them is so for u too.
func PlanScan(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate, now time.Time) Plan {
	u = withSharedPullRequest(u, others)
	switch {
	case IsScanCurrent(u):
		// The verdicts stay. Only a pull request that is about to open needs verdicts that are younger than the ProofLifetime.
		return planWithout(u, func(c candorv1alpha1.Candidate) bool {
			return IsRecheckRequested(u) && ageOf(u, c, now) >= ProofLifetime
		})
	case canDeferScan(u, now):
		// Only vulnerabilities without a fix have changed, and no pull request depends on the verdicts, so they can stay for now. If any
		// candidate needs a scan anyway, all are outdated, because its verdict could not be compared with the old ones.
		if plan := planWithout(u, func(candorv1alpha1.Candidate) bool { return false }); len(plan.Due) == 0 {
			return plan
		}
	}
	return planWithout(u, func(candorv1alpha1.Candidate) bool { return true })
}

// planWithout returns the plan after the outdated verdicts have been removed.
func planWithout(u *candorv1alpha1.ImageUpdate, isOutdated func(candorv1alpha1.Candidate) bool) Plan {
	plan := Plan{Candidates: slices.Clone(u.Status.Candidates)}
	for i, c := range plan.Candidates {
		if IsFarOlder(c) && len(Pairs(c)) > 0 {
			plan.Candidates[i] = rejectFarOlder(c)
		}
	}
	first, spare := orderByPromise(&u.Status)
	order := slices.Concat(first, spare)
	otherVersions := OtherVersions(&u.Status)

	// Another pull request's minor or major version makes no scan needless, because a smaller step may do as much.
	mayReplace := func(j int) bool {
		version := plan.Candidates[j].Version()
		return !slices.Contains(otherVersions, version) || distanceOf(u, version) == UpdatePatch
	}
	leader := slices.IndexFunc(order, mayReplace) // the most promising candidate that can make others needless
	for place, i := range order {
		c := &plan.Candidates[i]
		isRenewed := isOutdated(*c) && !c.AdviceOnly // no pull request depends on the scan of a build, so one is enough

		// Each plan decides anew which candidates to skip.
		if c.Verdict == candorv1alpha1.VerdictSkipped || isRenewed {
			*c = WithoutVerdict(*c)
		}
		if c.Verdict != "" {
			continue
		}

		// Each of these is the position of an earlier candidate whose verdict saves c's scan, or -1.
		sufficient := slices.IndexFunc(order[:place], func(j int) bool { return mayReplace(j) && makesNeedless(plan.Candidates[j], *c) })
		failed := slices.IndexFunc(order[:place], func(j int) bool { return makesFutile(plan.Candidates[j], *c) })
		preferred := slices.IndexFunc(first, func(j int) bool { return mayReplace(j) && isPreferred(plan.Candidates[j], *c) })
		isSpare := place >= len(first)
		isLeaderDue := leader >= 0 && slices.Contains(plan.Due, order[leader])
		switch {
		case len(plan.Due) == 0 && failed < 0 && mayBeSmallerStep(u, c, plan.pick(order[:place])):
			// c is of the minor version before the best candidate so far. It is scanned even if that one removes everything, because the
			// nearer version wins a tie. This does not apply to a chart, if the best one is already the offer, or if c's series has ended.
			plan.Due = append(plan.Due, i)
		case sufficient >= 0 && !slices.Contains(otherVersions, c.Version()):
			// The version of another pull request is never skipped, because its readers need a verdict.
			c.Verdict = candorv1alpha1.VerdictSkipped
			c.Message = fmt.Sprintf("%s was not scanned, because %s removes all vulnerabilities that have a fix.",
				nameCandidate(c), plan.Candidates[order[sufficient]].Version())
		case failed >= 0:
			// The scan of the running image would only fail again.
			tried := plan.Candidates[order[failed]]
			c.Verdict, c.Reason, c.Message = tried.Verdict, tried.Reason, tried.Message
		case isSpare && preferred >= 0:
			c.Verdict = candorv1alpha1.VerdictSkipped
			c.Message = fmt.Sprintf("%s was not scanned, because %s is preferred.", nameCandidate(c), plan.Candidates[first[preferred]].Version())
		case isSpare && len(plan.Due) > 0 && slices.Contains(first, plan.Due[0]):
			// A spare candidate waits, because a pending verdict can make it needless.
		case isLeaderDue:
			// The candidates after the leader wait too, because its verdict usually makes them needless.
		default:
			plan.Due = append(plan.Due, i)
		}
	}

	plan.addLaterReleases(u, isOutdated)
	return plan
}

// pick returns the candidates with the given indexes.
func (p *Plan) pick(indexes []int) []candorv1alpha1.Candidate {
	picked := make([]candorv1alpha1.Candidate, len(indexes))
	for i, index := range indexes {
		picked[i] = p.Candidates[index]
	}
	return picked
}

// addLaterReleases plans the releases beyond the scope. They are Skipped unless the image has an exploit with a fix. They are then
// scanned one by one after all others, until any candidate removes the exploits.
func (p *Plan) addLaterReleases(u *candorv1alpha1.ImageUpdate, isOutdated func(candorv1alpha1.Candidate) bool) {
	var worthScanning []int
	maintained := 0 // the number of releases so far whose series has not ended
	for i, c := range p.Candidates {
		if !isOnlyNamed(&u.Status, &c) || len(Pairs(c)) == 0 || IsFarOlder(c) {
			continue
		}

		needsVerdict := c.Verdict == "" || c.Verdict == candorv1alpha1.VerdictSkipped || isOutdated(c)
		if needsVerdict {
			p.Candidates[i] = SkipBeyondScope(c)
		}
		if hasEnded(&p.Candidates[i], p.Candidates) {
			continue // the advice names no series that has ended, so it must not use up one of the scans
		}

		maintained++
		if needsVerdict && maintained <= maxLaterScans {
			worthScanning = append(worthScanning, i)
		}
	}

	// Only an exploit is worth the pulls for a release that Candor cannot propose. Without a report about the running image, no scan helps.
	endsSearch := func(c candorv1alpha1.Candidate) bool {
		return removesExploits(u, &c) || c.Reason == candorv1alpha1.UnknownRunningScanFailed
	}
	if len(p.Due) > 0 || len(worthScanning) == 0 || !u.Spec.Urgency.Exploited || slices.ContainsFunc(p.Candidates, endsSearch) {
		return
	}

	next := worthScanning[0]
	p.Candidates[next] = WithoutVerdict(p.Candidates[next])
	p.Due = []int{next}
}

// SkipBeyondScope returns c with the verdict for a release that Candor only names.
func SkipBeyondScope(c candorv1alpha1.Candidate) candorv1alpha1.Candidate {
	c = WithoutVerdict(c)
	c.Verdict = candorv1alpha1.VerdictSkipped
	c.Message = nameCandidate(&c) + " was not scanned, because it is beyond the policy's scope."
	return c
}

// removesExploits reports whether c removes each exploited vulnerability that has a fix from u's image.
func removesExploits(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	if !c.Verdict.IsGain() || mayKeepExploit(c) || !replacesImage(c, u.Spec.Image) {
		return false
	}
	// The hashes cover the exploits that c removes, and those in the image that have a fix. If they are equal, the rest have no fix.
	return c.RemovesAllFixable || c.Remaining.Exploited == 0 || c.Urgency.ExploitsHash == u.Spec.Urgency.ExploitsHash
}

// orderByPromise returns the indexes of the candidates whose verdicts need a scan: the pinned one first, then those of other pull requests,
// and the declined ones last. Candor's own that do not fit in the first MaxCandidates are spare, except for the newest release, which is
// the most likely to have a recent fix.
//
// Each group keeps the order of status.candidates. For tags, that is normally the order of NewerTags: the newest patch of the running
// minor version, then that of the next minor version if the scope allows it, and then the others from newest to oldest.
func orderByPromise(status *candorv1alpha1.ImageUpdateStatus) (first, spare []int) {
	var pinned, ofOthers, own, declined []int
	for i := range status.Candidates {
		switch c := &status.Candidates[i]; {
		case len(Pairs(*c)) == 0, IsFarOlder(*c), isOnlyNamed(status, c):
			// The first two get their verdicts without a scan, and addLaterReleases plans the third.
		case c.Version() == PinnedTag(status) && !IsRolledBack(c):
			pinned = append(pinned, i)
		case slices.Contains(OtherVersions(status), c.Version()):
			ofOthers = append(ofOthers, i)
		case len(pinned)+len(own)+len(declined) >= MaxCandidates && !followsAll(c, status.Candidates[:i]):
			spare = append(spare, i)
		case status.PullRequest.Declines(c):
			declined = append(declined, i)
		default:
			own = append(own, i)
		}
	}
	return slices.Concat(pinned, ofOthers, own, declined), spare
}

// followsAll reports whether c is a higher version than each of the earlier candidates.
func followsAll(c *candorv1alpha1.Candidate, earlier []candorv1alpha1.Candidate) bool {
	return !slices.ContainsFunc(earlier, func(other candorv1alpha1.Candidate) bool { return !IsSmallerStep(&other, c) })
}

// isPreferred reports whether c is a gain without unconfirmed removals, and is neither younger nor more harmful than a spare candidate.
func isPreferred(c, spare candorv1alpha1.Candidate) bool {
	isSound := c.Verdict.IsGain() && c.Unconfirmed == nil && !HasBadRollout(&c)
	return isSound && !isReleasedLater(c, spare) && !isMoreHarmful(&c, &spare)
}

// makesNeedless reports whether c leaves nothing to gain in the images that other replaces. An exploit that remains in c is
// worth another scan even if it has no fix, because another version may have dropped the package.
func makesNeedless(c, other candorv1alpha1.Candidate) bool {
	isBetter := c.Verdict == candorv1alpha1.VerdictBetter && !HasBadRollout(&c)
	leavesNothing := isBetter && c.RemovesAllFixable && c.Remaining.Exploited == 0
	hasDrawback := isReleasedLater(c, other) || isMoreHarmful(&c, &other)
	return leavesNothing && !hasDrawback && replacedBy(c).IsSuperset(replacedBy(other))
}

// isReleasedLater reports whether c waits for longer than other, for its age or for staging.
func isReleasedLater(c, other candorv1alpha1.Candidate) bool {
	return isYounger(c, other) || effectOfStaging(&c) < effectOfStaging(&other)
}

// makesFutile reports whether c's scan has failed on a running image that other must be compared with too.
func makesFutile(c, other candorv1alpha1.Candidate) bool {
	return c.Reason == candorv1alpha1.UnknownRunningScanFailed && replacedBy(other).IsSuperset(replacedBy(c))
}

// replacedBy identifies the running images that c replaces, by the names that they have in a scan.
func replacedBy(c candorv1alpha1.Candidate) sets.Set[string] {
	containers := sets.New[string]()
	for _, pair := range Pairs(c) {
		containers.Insert(pair.Current)
	}
	return containers
}
