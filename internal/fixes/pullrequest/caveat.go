// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// ScanHash changes with the images and vulnerabilities that a description states. A new hash revises the description, so each optional
// fact counts only if c has it.
func ScanHash(c *candorv1alpha1.Candidate) string {
	values := []any{Identify(c)}
	for _, set := range []*candorv1alpha1.VulnerabilitySet{c.Removed, c.Remaining, c.Added} {
		stated, ids := ptr.Deref(set, candorv1alpha1.VulnerabilitySet{}), sets.New[string]()
		for _, v := range stated.Top {
			ids.Insert(v.ID)
		}
		values = append(values, stated.Total, stated.Exploited, stated.BySeverity, sets.List(ids))
	}
	if imageupdate.IsTradeOff(c) || c.AddedSuppressed != nil {
		values = append(values, c.Verdict, ptr.Deref(c.AddedSuppressed, candorv1alpha1.VulnerabilitySet{}).Total)
	}
	if major := imageupdate.NameMajorChanges(c); major != "" {
		values = append(values, major)
	}
	if c.Unconfirmed != nil {
		values = append(values, c.Unconfirmed.Total)
	}
	if imageupdate.IsHarmful(c) {
		values = append(values, c.Chart.Harms)
	}
	return Hash(values...)
}

// listCandidates returns the result of FindVersion for each version, the proposal first.
func listCandidates(u *candorv1alpha1.ImageUpdate) []*candorv1alpha1.Candidate {
	var list []*candorv1alpha1.Candidate
	if p := Proposal(u); p != nil {
		list = append(list, p)
	}
	for i := range u.Status.Candidates {
		if c := &u.Status.Candidates[i]; imageupdate.FindVersion(u, c.Version()) == c {
			list = append(list, c)
		}
	}
	return list
}

// HasOutdatedText reports whether the latest scan of an open pull request's version differs from its description.
func HasOutdatedText(u *candorv1alpha1.ImageUpdate, r Record) bool {
	own := imageupdate.FindVersion(u, r.Tag)
	switch {
	case !r.IsOpen() || own == nil || !own.Verdict.IsGain():
		return false
	case r.ScanHash == "":
		return r.Digest != own.Digest
	default:
		return r.ScanHash != ScanHash(own)
	}
}

// own returns the candidate of the recorded pull request, or nil.
func (f Facts) own() *candorv1alpha1.Candidate {
	return imageupdate.FindVersion(f.Update, f.Record.Tag)
}

// rule returns the Rule for the recorded pull request's version.
func (f Facts) rule() judgment.Rule { return judgment.RuleFor(f.Update, f.own()) }

// isUnjudged reports whether the scan of the pull request's unchanged image is missing, which shows nothing about that image.
func (f Facts) isUnjudged() bool {
	own := f.own()
	if own == nil || own.Digest != f.Record.Digest {
		return false
	}
	return own.Verdict == "" || own.Verdict == candorv1alpha1.VerdictSkipped || imageupdate.HasFailedScan(*own)
}

// isSupported reports whether the last complete scan of the pull request's image has found it better.
func (f Facts) isSupported() bool {
	return f.isUnjudged() || ptr.Deref(f.own(), candorv1alpha1.Candidate{}).Verdict.IsGain()
}

// describeLostSupport returns the message of the scan that no longer finds the recorded pull request's image better, or an empty string.
func (f Facts) describeLostSupport() string {
	if f.own() == nil || f.isSupported() {
		return ""
	}
	return f.own().Message
}

func (f Facts) isSuperseded() bool {
	proposal := f.proposal()
	switch {
	case proposal == nil || !f.isSupported() || f.Record.Declines(proposal):
		return false
	case f.isUnjudged():
		return f.Record.Caveat == candorv1alpha1.CaveatSuperseded
	default:
		return imageupdate.Supersedes(proposal, f.own())
	}
}

// caveat returns the most serious reason not to merge the open pull request, if there is one.
func (f Facts) caveat() candorv1alpha1.Caveat {
	return cmp.Or(f.scanCaveat(), f.branchCaveat(), f.titleCaveat(), f.checksCaveat())
}

func (f Facts) scanCaveat() candorv1alpha1.Caveat {
	own := f.own()
	isSearched := len(f.Update.Spec.Containers) > 0 && !f.isIgnored()
	switch {
	case own == nil && isSearched:
		return candorv1alpha1.CaveatWithdrawn
	case own == nil:
		return ""
	case f.rule().Caveat != "":
		return f.rule().Caveat
	case f.isUnjudged() && (isAboutChecks(f.Record.Caveat) || isAboutUsersEdit(f.Record.Caveat)):
		return ""
	case f.isUnjudged():
		return f.Record.Caveat
	case imageupdate.IsRefused(own): // it does no harm, but is no fix either
		return candorv1alpha1.CaveatRejected
	case f.isSuperseded(), f.hasSupersedingFix():
		return candorv1alpha1.CaveatSuperseded
	case !own.Verdict.IsGain():
		return candorv1alpha1.CaveatOutdated
	case !isOpenedFor(&f.Record): // the description is not based on this ImageUpdate's scans
		return ""
	case f.Record.Digest != "" && own.Digest != f.Record.Digest:
		return candorv1alpha1.CaveatOutdated
	case HasOutdatedText(f.Update, f.Record) && own.Added != nil && own.Added.Total > 0: // other changes do not speak against a merge
		return candorv1alpha1.CaveatOutdated
	default:
		return ""
	}
}

func (f Facts) branchCaveat() candorv1alpha1.Caveat {
	isUnchecked := f.Fit == NotCompared && !f.isOwn() && !f.isExternal()
	switch {
	case f.Pull != nil && isRetargeted(f.Pull, f.Base.Name):
		return candorv1alpha1.CaveatRetargeted
	case f.isExternal() && f.Pull.MayConflict: // it can change any line, so only the server knows
		return candorv1alpha1.CaveatConflicting
	case f.Fit == Conflicts, f.hasBaseMoved():
		return candorv1alpha1.CaveatConflicting
	case f.Fit == Differs:
		return candorv1alpha1.CaveatOutdated
	case isUnchecked && f.Record.Caveat == candorv1alpha1.CaveatConflicting:
		return candorv1alpha1.CaveatConflicting
	default:
		return ""
	}
}

// titleCaveat ignores the pull requests of other tools, which change their titles themselves. If the original title is unknown, any edit
// counts.
func (f Facts) titleCaveat() candorv1alpha1.Caveat {
	if f.Pull == nil || f.isExternal() || f.isOwn() || TitleOf(f.Pull) == f.Record.Title {
		return ""
	}
	return candorv1alpha1.CaveatRetitled
}

// hasBaseMoved reports whether the base branch no longer has the version that the pull request replaces.
func (f Facts) hasBaseMoved() bool {
	return f.Edit != nil && (f.Edit.Outcome == manifest.NotFound || f.Edit.Outcome == manifest.AlreadyUpdated)
}

// describeAdvantage returns a phrase for the reason why one candidate supersedes another. Both can be nil.
func describeAdvantage(better, worse *candorv1alpha1.Candidate) string {
	switch {
	case worse != nil && worse.Unconfirmed != nil:
		return "has more confirmed fixes"
	case imageupdate.StagingStateOf(better) == candorv1alpha1.StagingProven && imageupdate.StagingStateOf(worse) != candorv1alpha1.StagingProven:
		return "has more proof from staging"
	case imageupdate.IsTradeOff(worse) && !imageupdate.IsTradeOff(better):
		return "adds fewer serious vulnerabilities"
	case imageupdate.IsHarmful(worse) && !imageupdate.IsHarmful(better):
		return "does less harm to the release's resources"
	default:
		return "removes more urgent vulnerabilities"
	}
}

// describeCaveat returns a sentence that names no vulnerability, and the verdict that supports it. The verdict can be empty.
func (f Facts) describeCaveat(caveat candorv1alpha1.Caveat) (summary, verdict string) {
	own := ptr.Deref(f.own(), candorv1alpha1.Candidate{})
	switch caveat {
	case candorv1alpha1.CaveatRejected:
		if rule := f.rule(); rule.Explain != nil {
			return "This version " + rule.Fact + ".", rule.Explain(f.Update, own.Tag)
		}
		return "A later scan has rejected this version.", own.Message
	case candorv1alpha1.CaveatSuperseded:
		if fix, c := f.findSupersedingFix(); fix != nil {
			return "Pull request " + fix.URL + " " + describeAdvantage(c, &own) + " than this version.", c.Message
		}
		better := ptr.Deref(f.proposal(), candorv1alpha1.Candidate{})
		return cmp.Or(plain(better.Version()), "Another version") + " " + describeAdvantage(&better, &own) + " than this version.", better.Message
	case candorv1alpha1.CaveatChecksFailed:
		summary = "A check has failed on the server: " + f.Record.Checks.Failed + ". Correct the cause, or close the pull request to decline this version."
		if proposal := f.proposal(); proposal != nil && proposal.Version() != f.Record.Tag && !f.Record.Declines(proposal) {
			summary += " If you close it, Candor proposes " + plain(proposal.Version()) + "."
		}
		return summary, ""
	case candorv1alpha1.CaveatChangesRequested:
		return "A reviewer has requested changes.", ""
	case candorv1alpha1.CaveatRetargeted:
		return "Candor has judged it only for the base branch " + fault.OneLine(f.Base.Name, maxBranch) + ".", ""
	case candorv1alpha1.CaveatRetitled:
		if f.Record.Title == "" {
			return "Candor cannot confirm that it has its original title.", ""
		}
		return "It is not ready to merge without its original title.", ""
	case candorv1alpha1.CaveatChecksUnreadable:
		return f.describeUnreadableChecks(), ""
	case candorv1alpha1.CaveatConflicting:
		if f.isExternal() {
			return "The server cannot merge it now. Check it for conflicts.", ""
		}
		if f.hasBaseMoved() {
			return "The base branch no longer has the version that it replaces. Close it, which declines its version.", ""
		}
		return "The branch conflicts with the base branch.", ""
	case candorv1alpha1.CaveatWithdrawn:
		return "This version is no longer a candidate. Check that the registry still has it.", ""
	default:
		if f.Fit == Differs {
			return "The branch no longer sets the scanned version.", ""
		}
		return "The description no longer matches the image or its scan.", own.Message
	}
}

func isAboutUsersEdit(caveat candorv1alpha1.Caveat) bool {
	return caveat == candorv1alpha1.CaveatRetargeted || caveat == candorv1alpha1.CaveatRetitled
}

// NeedsComment reports whether a caveat is news to the readers of a pull request that Candor opened for the record's ImageUpdate.
func NeedsComment(r Record) bool {
	isShownByServer := r.Caveat == candorv1alpha1.CaveatConflicting || isAboutChecks(r.Caveat) || isAboutUsersEdit(r.Caveat)
	return isOpenedFor(&r) && !isShownByServer && r.Caveat != r.CommentedCaveat
}

func caveatMarker(caveat candorv1alpha1.Caveat) string {
	return fmt.Sprintf("<!-- candor caveat %s -->", caveat)
}

// Comment returns the comment for the record's caveat. It ends with a marker that is the same in all clusters.
func Comment(f Facts, omitVulnerabilities bool) (text, marker string) {
	summary, verdict := f.describeCaveat(f.Record.Caveat)
	text = "**" + summary + "**\n\n"
	if verdict != "" && !omitVulnerabilities {
		text += code(verdict) + "\n\n"
	}
	if f.Record.Ownership() == candorv1alpha1.TouchedPullRequest {
		text += "Candor does not change or close this pull request. If you close it, you decline this version, and Candor tries the others.\n\n"
	}
	marker = caveatMarker(f.Record.Caveat)
	return text + marker, marker
}
