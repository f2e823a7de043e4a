// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"regexp"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// earlierComment recognizes the comments of versions 0.7.0 and 0.8.0, so that an upgrade repeats none that is still true. Their markers
// omit some facts, which only their sentences have. Never change the literals in this file.
type earlierComment struct {
	Description
	candidate *candorv1alpha1.Candidate
	standing  standing
	// scan identifies the images and the verdict.
	scan string
	// mayLackScan is true if a warning of version 0.7.0 counts, which names no image.
	mayLackScan bool
}

func (e *earlierComment) isAboutSameScan(comment string) bool {
	isWarning := e.mayLackScan && strings.Contains(comment, "<!-- candor caveat Rejected -->")
	return isWarning || strings.Contains(comment, "<!-- candor scan "+e.scan+" -->")
}

// earlierAlternative matches the pull request that a comment has recommended.
var earlierAlternative = regexp.MustCompile(`(?:Candor's pull request|Pull request) (\S+)`)

func (e *earlierComment) isStillTrue(comment string) bool {
	s, has := e.standing, func(text string) bool { return strings.Contains(comment, text) }
	if named := earlierAlternative.FindStringSubmatch(comment); named != nil && (s.alternative == nil || s.alternative.url != named[1]) {
		return false
	}
	hasOtherProposal := has("Candor's proposal ") && (s.alternative == nil || !has("Candor's proposal "+code(s.alternative.candidate.Version())))
	hasOtherDate := has("Do not merge before") && !has("Do not merge before "+s.objection.Until.Format(time.DateOnly))
	if hasOtherProposal || hasOtherDate {
		return false
	}
	if s.isVetoed {
		return s.objection.Objection.IsRejection() && has("Candor has rejected its version of another image") && e.hasSameScan(comment)
	}
	for sentence, applies := range map[string]bool{
		"Candor has rejected its version of another image": false,
		"Do not merge before":                              s.objection.Objection == imageupdate.ObjectionTooNew,
		"must be deployed together with its CRDs":          s.objection.Objection == imageupdate.ObjectionNeedsCRDs && !s.isDeclined,
		"closed or reverted an earlier pull request":       s.isDeclined,
	} {
		if has(sentence) != applies {
			return false
		}
	}
	return e.hasSameScan(comment)
}

// hasSameScan reports whether a comment states no other running image and no other additions than today's.
func (e *earlierComment) hasSameScan(comment string) bool {
	has := func(text string) bool { return strings.Contains(comment, text) }
	running := e.Update.Spec.Image
	if e.candidate.Chart != nil && len(e.candidate.Chart.Images) > 0 {
		running = e.candidate.Chart.Images[0].From
	}
	namesRunning := has("compared with "+code(imageupdate.DescribeImage(running))) || has("compared with "+code(imageupdate.Reference(running)))
	statesAdditions := has("### Added vulnerabilities")
	switch {
	case has("compared with `") && !namesRunning:
		return false
	case isEmpty(e.candidate.Added):
		return !statesAdditions
	case statesAdditions:
		return has("adds " + e.count(e.candidate.Added) + ".")
	default:
		return !has("no added vulnerabilities") && !has("adds none") && !has("adds only suppressed")
	}
}
