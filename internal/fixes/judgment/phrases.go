// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import (
	"cmp"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

const (
	doNotMerge = "Do not merge"
)

// Phrase is a next step without the link to its pull request.
type Phrase struct {
	// Before and After surround the link. Detail ends the sentence, and can contain third-party text.
	Before, After, Detail string
	// Advice is a further sentence. It can be empty.
	Advice string
}

// Step returns what to do about the pull request.
func (r *Row) Step() Phrase {
	switch {
	case r.Cause == "":
		step := r.step(r)
		step.After = r.Format(step.After, "")
		return step
	case r.Effect.ForbidsMerge():
		return Phrase{Before: doNotMerge, After: ", in which", Detail: r.Format("{update} "+r.Fact, r.Cause)}
	default:
		return Phrase{Before: doNotMerge, After: " without a review, because", Detail: r.Format("{update} "+r.Fact, r.Cause)}
	}
}

// Format fills in a text of the row's Rule.
func (r *Row) Format(text, update string) string {
	place := "the cluster"
	if result := r.scanned().RolloutResult; result != nil && result.OtherNamespace {
		place = imageupdate.NamePlace(result)
	}
	return strings.NewReplacer("{update}", update, "{place}", place, "{end}", r.End.UTC().Format(imageupdate.MinuteLayout)).Replace(text)
}

func phrase(before, after string) func(*Row) Phrase {
	return func(*Row) Phrase { return Phrase{Before: before, After: after} }
}

func describeRejection(r *Row) Phrase {
	c := r.scanned()
	if c.Added == nil || len(c.Added.Top) == 0 {
		return Phrase{Before: doNotMerge, After: ", whose version Candor has rejected", Advice: c.Message}
	}
	return Phrase{Before: doNotMerge, After: ", which adds", Detail: imageupdate.NameWorst(c.Added)}
}

func describeOtherUpdate(*Row) Phrase {
	return Phrase{
		Before: doNotMerge, After: ", because another update in it is not ready to merge",
		Advice: "If that lasts, look for the reason in the pull request's comments.",
	}
}

func describeFailedChecks(r *Row) Phrase {
	if r.record.Checks == nil { // another ImageUpdate of the release has the names
		return Phrase{Before: "Correct the failed checks of"}
	}
	return Phrase{Before: "Correct the failed checks of", After: ":", Detail: r.record.Checks.Failed}
}

func describeRollback(r *Row) Phrase {
	step := Phrase{Before: "Candor does not recommend", After: ", because", Detail: "a workload went back from that version"}
	if imageupdate.IsRolledBack(r.Candidate) { // the stored judgment can outlast the rollback
		step.Detail = imageupdate.DescribeRollback(r.Candidate.Rollback)
	}
	return step
}

func describeBadRollout(r *Row) Phrase {
	var result *candorv1alpha1.RolloutResult
	if imageupdate.HasBadRollout(r.Candidate) { // the stored judgment can outlast the result
		result = r.Candidate.RolloutResult
	}
	return Phrase{Before: "Review", After: " before you merge it, because " + imageupdate.DescribeBadResult(result)}
}

// describeOutdated cannot advise a review, because the pull request may have another image that is harmful.
func describeOutdated(r *Row) Phrase {
	switch {
	case imageupdate.IsRolledBack(r.Candidate):
		return Phrase{Before: doNotMerge, After: ", because a workload has run this version, and has gone back"}
	case imageupdate.HasBadRollout(r.Candidate):
		return Phrase{Before: doNotMerge, After: ", because " + imageupdate.DescribeBadResult(r.Candidate.RolloutResult)}
	default:
		return Phrase{Before: doNotMerge, After: " before Candor has checked it again"}
	}
}

func describeStagingFirst(r *Row) Phrase {
	return Phrase{Before: doNotMerge, After: " yet, because staging comes first", Advice: staging.Describe(r.Candidate, true)}
}

func describeEarlierDecline(r *Row) Phrase {
	d, isDeclined := imageupdate.FindObjectingDecline(r.Update, &r.record, r.Other.Version)
	if !isDeclined {
		rollback := imageupdate.FindLatestRollback(r.Update)
		return Phrase{Before: "Review", After: " before you merge it, because", Detail: imageupdate.DescribeRollback(rollback)}
	}

	return Phrase{
		Before: "Review", After: " before you merge it, because a user has closed or reverted an earlier update",
		Advice: imageupdate.DescribeEarlierDecline(d),
	}
}

func describeRetitled(r *Row) Phrase {
	if r.record.Title == "" {
		return Phrase{Before: "Review", After: ", whose text a user may have edited"}
	}
	return Phrase{Before: "Review", After: ", whose text a user has edited"}
}

func describeTradeOff(r *Row) Phrase {
	advice := "If you accept the added vulnerabilities, merge it."
	if r.record.Draft {
		advice = "If you accept the added vulnerabilities, mark the draft as ready and merge it."
	}
	return Phrase{Before: "Review", After: ", which adds", Detail: imageupdate.NameWorst(r.scanned().Added), Advice: advice}
}

func describeMajorUpdate(r *Row) Phrase {
	detail := imageupdate.DescribeEffect(r.scanned())
	if images := imageupdate.NameMajorChanges(r.Candidate); images != "" {
		detail = "takes " + images + ", " + detail
	}

	return Phrase{
		Before: "Review the major update", After: ", which", Detail: detail,
		Advice: "Read the release notes before you merge it.",
	}
}

func describeUnreadableChecks(*Row) Phrase {
	return Phrase{
		Before: "Look at the checks of", After: " before you merge it",
		Advice: "Candor cannot read the checks, and kubectl candor check names the permission.",
	}
}

func describeUnconfirmed(r *Row) Phrase {
	return Phrase{
		Before: doNotMerge, After: " before Candor has checked its image again",
		Advice: cmp.Or(r.readiness().Message, "If that takes more than a few minutes, run kubectl candor check."),
	}
}

func describeMerge(r *Row) Phrase {
	switch {
	case r.record.URL == "" && r.Other.IsGroup():
		return Phrase{Before: "Pull request", After: " is open too, but its other changes need a review"}
	case r.record.URL == "": // it is not the step to take
		return Phrase{Before: "Pull request", After: " is open too, and", Detail: imageupdate.DescribeEffect(r.scanned())}
	case r.record.External:
		return Phrase{Before: "Review and merge", After: ", which a user or another tool opened"}
	default:
		return Phrase{Before: "Merge"}
	}
}
