// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

const (
	// maxRepeated is the length in bytes of the longest cause that a list repeats. A reference would be hardly shorter.
	maxRepeated = 70
)

// Sentences returns all that a user needs to know about the step, apart from its State and Summary. It is the only place that puts a step
// together.
func (s Step) Sentences(now time.Time) Sentences {
	return slices.Concat(
		s.describeAlarm(),
		s.lead,
		s.describeWait(now),
		s.describeAction(),
		s.body,
		s.declinedFix,
		s.describeOpen(),
		s.notes,
		s.describeScanDate(now),
		s.cause,
		s.later,
		describeOthers(s.Others, s.Rival()),
	)
}

// Describe returns all Sentences as plain text.
func (s Step) Describe(now time.Time) string { return s.Sentences(now).String() }

// Key is equal for the steps that differ at most in their Cause.
func (s Step) Key() string {
	s.cause = nil
	return s.Describe(time.Time{})
}

// withTexts sets the fields that programs read.
func (s Step) withTexts() Step {
	s.Message = slices.Concat(s.describeAlarm(), s.lead, s.body, s.declinedFix).String()
	s.Cause = s.cause.String()
	s.Later = s.later.String()
	return s
}

func (s Step) describeAlarm() Sentences {
	if s.Alarm == nil {
		return nil
	}
	return describeWorkload(*s.Alarm)
}

func (s Step) describeWait(now time.Time) Sentences {
	if s.statesTime || !s.WaitUntil.After(now) {
		return nil
	}
	return say(RoleAction, own("The update waits at least until "+s.WaitUntil.Format(imageupdate.MinuteLayout)+"."))
}

// describeScanDate returns a warning if the Candidate's scan is old. A vulnerability can have been published for that image since.
func (s Step) describeScanDate(now time.Time) Sentences {
	if s.Candidate == nil || s.Candidate.ScanTime.IsZero() || s.State == Declined {
		return nil
	}
	if now.Sub(s.Candidate.ScanTime.Time) < imageupdate.RenewalAge {
		return nil
	}
	return say(RoleWarning, own("The scan is from "+s.Candidate.ScanTime.UTC().Format(time.DateOnly)), own(", and misses later advisories."))
}

// describeOpen links the open pull request, unless the step already does.
func (s Step) describeOpen() Sentences {
	link := linkTo(s.PullRequest)
	isLinked := s.lead != nil || s.body.hasPart(func(p Part) bool { return p == link })
	if s.PullRequest == "" || isLinked {
		return nil
	}
	return say(RoleAction, own("Pull request "), link, own(" is open."))
}

// listNotes returns what else a user should know about the version that the step is about.
func listNotes(u *candorv1alpha1.ImageUpdate, s Step) Sentences {
	if s.Candidate == nil {
		return slices.Concat(describeProven(u, s.proven), describeUncompared(s.proven), describeUncompared(imageupdate.Advised(u)))
	}

	return slices.Concat(
		listWarnings(u, s),
		describeChartEdit(s, u.Status.Origin),
		describeFurtherAdvice(u, s),
		describeEarlierRollback(u, s),
		describeStronger(u, s),
		describeRunning(s),
		describeAge(s),
		describeLeft(s.Candidate),
		describeUncompared(s.Candidate),
		say(RoleDetail, quote(imageupdate.DescribeUnavailable(&u.Status))),
	)
}

// describeProven returns nothing if c is nil.
func describeProven(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) Sentences {
	if c == nil {
		return nil
	}

	fix := say(RoleFix, own("So far, the scans show that "), quote(imageupdate.DescribeTarget(c)+" "+imageupdate.DescribeEffect(c)), own("."))
	return slices.Concat(fix, warnAbout(u, c), describeLeft(c))
}

// describeFurtherAdvice returns the advice for the offer if the step is something else. It is a way around a failure to edit Git.
func describeFurtherAdvice(u *candorv1alpha1.ImageUpdate, s Step) Sentences {
	advice := u.Status.Advice
	if advice == nil || s.IsAdvice() || s.Candidate != u.Status.Offer() {
		return nil
	}

	switch {
	case s.isUnderWay() && advice.Action == candorv1alpha1.AdviceChangeResource: // the pull request makes that change
		return nil
	case s.needsUser() && !s.isUnderWay():
		return say(RoleAction, quote(advice.Message))
	default:
		return say(RoleDetail, quote(advice.Message))
	}
}

// describeEarlierRollback returns a warning for an update that follows a rollback. The judgment on a pull request has its own.
func describeEarlierRollback(u *candorv1alpha1.ImageUpdate, s Step) Sentences {
	rollback := imageupdate.FindLatestRollback(u)
	isStated := imageupdate.IsRolledBack(s.Candidate) || s.Reason == judgment.ReasonEarlierDecline
	if rollback == nil || isStated || s.AwaitsRollout {
		return nil
	}
	return say(RoleWarning, own("Review the update"), own(", because "), quote(imageupdate.DescribeRollback(rollback)), own("."))
}

// describeLeft returns a warning if c leaves an exploited or CRITICAL vulnerability.
func describeLeft(c *candorv1alpha1.Candidate) Sentences {
	left := c.Remaining
	if left == nil {
		return nil
	}
	if left.Exploited == 0 && left.BySeverity.Critical == 0 {
		return nil
	}
	return say(RoleWarning, own("The update leaves"), own(" "), quote(imageupdate.NameWorst(left)), own("."))
}

// describeUncompared returns a warning if the scan does not cover all of c's images. c can be nil.
func describeUncompared(c *candorv1alpha1.Candidate) Sentences {
	if c == nil || imageupdate.NotCompared(c) == "" {
		return nil
	}
	return say(RoleWarning, own("Not compared:"), own(" "), quote(imageupdate.NotCompared(c)), own("."))
}

// Causes lets a list state a common cause only once. It maps each message to the name of the first item that has it.
type Causes map[string]string

// Shorten returns the step of the named item. If an earlier item is held up by the same long cause, the step refers to that item.
func (c Causes) Shorten(s Step, name string) Step {
	message := s.body.String()
	isHeldUp := s.State == Waiting || s.State == Blocked
	isAboutPullRequest := s.lead != nil || s.body.hasPart(Part.IsLink)

	switch first, isStated := c[message]; {
	case !isHeldUp, isAboutPullRequest, len(message) <= maxRepeated:
	case isStated:
		s.body = say(RoleAction, own("The cause is the same as for "), quote(first), own("."))
	default:
		c[message] = name
	}
	return s
}
