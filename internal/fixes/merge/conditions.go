// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/obstacle"
	"github.com/candor-dev/candor/internal/formats/cronspec"
)

const (
	// checksStartTime is how long CI can take to report its first check. No server tells "no CI" from "CI has not started".
	checksStartTime = time.Hour
	// checksSettleTime lets the slower checks appear after a quick one has passed.
	checksSettleTime = 2 * time.Minute
	// Patience is how long Candor waits for a check or a deployment before it leaves the merge to a person.
	Patience = 24 * time.Hour
	// ConfirmationLifetime is how long a reading of staging supports a merge.
	ConfirmationLifetime = 2 * time.Minute
)

// Facts is what Decide needs. It modifies none of them.
type Facts struct {
	// Update has a pull request, or the edit for one.
	Update   *candorv1alpha1.ImageUpdate
	Settings *Settings
	IsAudit  bool
	Now      time.Time
	// Others has the other ImageUpdates of all namespaces.
	Others []*candorv1alpha1.ImageUpdate
	// LearnsFrom reports whether the rollouts of another namespace concern this one.
	LearnsFrom func(namespace string) bool
}

// subject has the Facts, with the parts that many conditions read.
type subject struct {
	Facts
	record    *candorv1alpha1.PullRequestStatus
	candidate *candorv1alpha1.Candidate
	// checks is empty unless they are those of the judged commit.
	checks candorv1alpha1.PullRequestChecks
	// schedule is nil if it is invalid.
	schedule *cronspec.Schedule
}

// condition is a row of the table.
type condition struct {
	reason candorv1alpha1.MergeReason
	// skipsStaging is true if the condition applies only outside staging.
	skipsStaging bool
	isUnmet      func(s *subject) bool
	// clause follows "Merge it yourself, because" or "Candor merges it".
	clause string
}

// handOvers lists the conditions without which a person merges.
var handOvers = []condition{
	{
		reason: candorv1alpha1.MergeNotSelected, clause: "the policy's fixes.merge does not select the namespace",
		isUnmet: func(s *subject) bool { return !s.Settings.IsSelected },
	},
	{
		reason: candorv1alpha1.MergeInvalidSchedule, clause: "the policy's fixes.merge has an invalid schedule or time zone",
		isUnmet: func(s *subject) bool { return s.schedule == nil },
	},
	{
		reason: candorv1alpha1.MergeNotOwn, clause: "Candor merges only an unchanged pull request that it has opened for this namespace",
		isUnmet: func(s *subject) bool { return s.record.Ownership() != candorv1alpha1.OwnPullRequest },
	},
	{
		reason: candorv1alpha1.MergeUnverified, clause: "Candor could not verify the whole effect of the change",
		isUnmet: func(s *subject) bool { return s.record.Risk == "" || s.record.Risk == candorv1alpha1.RiskUnverified },
	},
	{
		reason: candorv1alpha1.MergeOtherEnvironments, clause: "the change can reach other environments too",
		isUnmet: (*subject).reachesOthers,
	},
	{
		reason:  candorv1alpha1.MergeOtherClusters,
		clause:  "neither the file's path nor its branch contains the cluster's name, so another cluster may deploy it too",
		isUnmet: hasRisk(candorv1alpha1.RiskOtherClusters),
	},
	{
		reason: candorv1alpha1.MergeBeyondScope, clause: "the update can be larger than the policy's fixes.merge.scope",
		isUnmet: func(s *subject) bool { return !imageupdate.IsWithin(s.Update, s.candidate, s.Settings.Policy.Scope) },
	},
	{
		// Time is the only defense against a malicious release. A person can weigh that against the exploit.
		reason: candorv1alpha1.MergeTooNew, clause: "Candor has not known the version for the minimum age",
		isUnmet: func(s *subject) bool { return s.isYoung() && imageupdate.FixesExploit(s.candidate) },
	},
	{
		reason: candorv1alpha1.MergeNeedsReview, clause: "the update needs a review",
		isUnmet: func(s *subject) bool { return judgment.NeedsReview(s.Update, s.candidate) },
	},
	{
		reason: candorv1alpha1.MergeFailedBefore, clause: "a workload has crashed or failed with this version before",
		isUnmet: (*subject).hasFailedBefore,
	},
	{
		// The merge would take effect at an unknown time, perhaps outside the schedule.
		reason: candorv1alpha1.MergeObstacle, clause: "Flux or Argo CD would not deploy the change without a person",
		isUnmet: func(s *subject) bool { return obstacle.Of(s.Update) != nil },
	},
	{
		reason: candorv1alpha1.MergeUnproven, skipsStaging: true, clause: "the namespace's own staging has not proven this version",
		isUnmet: func(s *subject) bool { return !s.isProven() && !imageupdate.AwaitsStaging(s.candidate) },
	},
	{
		// A pipeline can also set staging's version without a commit.
		reason: candorv1alpha1.MergeStagingInDoubt, skipsStaging: true, clause: "for a day, Git has not shown that staging keeps this version",
		isUnmet: func(s *subject) bool { return s.isOverdue(readinessOf(s.Update).StagingDoubtTime) },
	},
	{
		reason: candorv1alpha1.MergeVolumeClaim, skipsStaging: true,
		clause:  "a workload has a volume claim, and going back cannot undo a migration of its data",
		isUnmet: hasRisk(candorv1alpha1.RiskVolumeClaim),
	},
	{
		reason: candorv1alpha1.MergeNoProbe, skipsStaging: true,
		clause:  "a workload's manifest has no readiness probe, so a bad version would replace all its Pods",
		isUnmet: hasRisk(candorv1alpha1.RiskNoProbe),
	},
	{
		reason: candorv1alpha1.MergeUnfollowed, skipsStaging: true,
		clause:  "a workload without Findings changes too, and its failure would raise no alarm",
		isUnmet: func(s *subject) bool { return s.record.Risk != candorv1alpha1.RiskNone },
	},
	{
		reason: candorv1alpha1.MergeAlreadyFailing, clause: "a workload fails already, and so cannot show whether the version works",
		isUnmet: func(s *subject) bool { return len(s.Update.Status.FailingWorkloads) > 0 },
	},
	{
		reason: candorv1alpha1.MergeRefused, clause: "the Git server does not let Candor merge it",
		isUnmet: (*subject).isRefused,
	},
	{
		reason: candorv1alpha1.MergeChecksUnknown, clause: "Candor cannot read its checks, or they have not ended within a day",
		isUnmet: (*subject).hasUnknownChecks,
	},
	{
		reason: candorv1alpha1.MergeNotDeployed, clause: "Candor's previous merge in the namespace is not deployed after a day",
		isUnmet: hasInNamespace(stalled),
	},
}

// waits lists the conditions for which Candor waits.
var waits = []condition{
	{
		reason: candorv1alpha1.MergeRequested, clause: "now",
		isUnmet: func(s *subject) bool {
			return s.record.AutomaticMerge != nil && s.record.AutomaticMerge.URL == s.record.URL
		},
	},
	{
		reason: candorv1alpha1.MergeAudit, clause: "once the OperatingPolicy leaves Audit mode",
		isUnmet: func(s *subject) bool { return s.IsAudit },
	},
	{
		reason: candorv1alpha1.MergePaused, clause: "once the namespace has no failed or blocked update",
		isUnmet: hasInNamespace(broken),
	},
	{
		// A proposal can rely on a build date, but the publisher chooses that.
		reason: candorv1alpha1.MergeAge, clause: "once it has known the version for the minimum age",
		isUnmet: (*subject).isYoung,
	},
	{
		reason: candorv1alpha1.MergeChecks, clause: "once its commit is two minutes old and has passed its checks, or after an hour without checks",
		isUnmet: func(s *subject) bool {
			return s.checks.StartTime.IsZero() || s.checks.Failed != "" || !s.checks.PendingTime.IsZero() || s.Now.Before(s.checksTime())
		},
	},
	{
		reason: candorv1alpha1.MergeNotReady, clause: "once it is ready",
		isUnmet: func(s *subject) bool { return !s.isReady() },
	},
	{
		reason: candorv1alpha1.MergeRules, clause: "once it meets the Git server's rules",
		isUnmet: hasHold(candorv1alpha1.HoldApproval, candorv1alpha1.HoldBehind, candorv1alpha1.HoldRule),
	},
	{
		reason: candorv1alpha1.MergeServer, clause: "once the Git server is ready",
		isUnmet: func(s *subject) bool { return s.checks.Hold != candorv1alpha1.HoldNone },
	},
	{
		// People are at work if it fails.
		reason: candorv1alpha1.MergeSchedule, clause: "within the policy's schedule",
		isUnmet: func(s *subject) bool { return s.schedule.FirstMatch(s.Now).After(s.Now) },
	},
	{
		// One change at a time shows which one broke.
		reason: candorv1alpha1.MergePrevious, clause: "once the namespace's previous update runs",
		isUnmet: hasInNamespace(underWay),
	},
	{
		reason: candorv1alpha1.MergeCanary, skipsStaging: true, clause: "once the version works in another namespace, which is deploying it first",
		isUnmet: (*subject).awaitsCanary,
	},
	{
		reason: candorv1alpha1.MergeConfirming, skipsStaging: true, clause: "once it has checked staging and the tag again",
		isUnmet: func(s *subject) bool { return !isConfirmed(s.Update.Status.Readiness, s.Now) },
	},
	{
		reason: candorv1alpha1.MergeDue, clause: "at its next check",
		isUnmet: func(*subject) bool { return true },
	},
}

// Decide returns who merges the pull request that the Update's status describes. The first condition that is not met decides.
func Decide(f Facts) *candorv1alpha1.MergePlan {
	s := newSubject(f)
	isUnmet := func(c condition) bool { return (!c.skipsStaging || !f.Settings.IsStaging) && c.isUnmet(s) }

	if i := slices.IndexFunc(handOvers, isUnmet); i >= 0 {
		return &candorv1alpha1.MergePlan{Merger: candorv1alpha1.MergerPerson, Reason: handOvers[i].reason}
	}
	reason := waits[slices.IndexFunc(waits, isUnmet)].reason
	return &candorv1alpha1.MergePlan{Merger: candorv1alpha1.MergerCandor, Reason: reason, EarliestTime: s.findEarliestTime()}
}

func newSubject(f Facts) *subject {
	s := &subject{Facts: f, record: f.Update.Status.PullRequest}
	s.schedule, _ = ScheduleOf(f.Settings.Policy) // the policy's Ready condition has the error

	s.candidate = imageupdate.FindVersion(f.Update, s.record.Tag)
	if s.candidate == nil {
		s.candidate = &candorv1alpha1.Candidate{Tag: s.record.Tag}
	}

	if checks := s.record.Checks; checks != nil && checks.Commit == s.record.Commit {
		s.checks = *checks
	}
	return s
}

func hasRisk(risk candorv1alpha1.EditRisk) func(*subject) bool {
	return func(s *subject) bool { return s.record.Risk == risk }
}

func hasHold(holds ...candorv1alpha1.MergeHold) func(*subject) bool {
	return func(s *subject) bool { return slices.Contains(holds, s.checks.Hold) }
}

// ageTime returns the time when Candor has known the version for the minimum age.
func (s *subject) ageTime() time.Time {
	return imageupdate.KnownSince(s.Update, s.candidate).Add(s.Settings.MinimumAge)
}

func (s *subject) isYoung() bool { return s.Settings.MinimumAge > 0 && s.Now.Before(s.ageTime()) }

func (s *subject) isProven() bool {
	return imageupdate.StagingStateOf(s.candidate) == candorv1alpha1.StagingProven
}

// isReady asks more than a person's ReadyToMerge, which outlasts one failed check of the tag.
func (s *subject) isReady() bool {
	readiness := s.Update.Status.Readiness
	hasSameTags := readiness != nil && readiness.Message == ""
	isUnopposed := s.record.State == candorv1alpha1.PullRequestOpen && !s.checks.ChangesRequested

	return hasSameTags && isUnopposed && s.record.Digest == s.candidate.Digest && judgment.ReadRecorded(s.Update).At(s.Now).Effect == judgment.Allow
}

func (s *subject) isOverdue(since metav1.Time) bool {
	return !since.IsZero() && s.Now.Sub(since.Time) >= Patience
}

func (s *subject) hasUnknownChecks() bool {
	isUnreported := s.checks.Hold == candorv1alpha1.HoldPending && s.isOverdue(s.checks.HoldTime)
	return s.isOverdue(s.checks.PendingTime) || isUnreported || s.record.Caveat == candorv1alpha1.CaveatChecksUnreadable
}

// checksTime returns the time by which all checks of the commit have appeared.
func (s *subject) checksTime() time.Time {
	if s.checks.Passed || !s.checks.PendingTime.IsZero() {
		return s.checks.StartTime.Add(checksSettleTime)
	}
	return s.checks.StartTime.Add(checksStartTime)
}

// findEarliestTime returns zero if no time holds the merge back. It omits the hour without checks, because one can pass at any time.
func (s *subject) findEarliestTime() metav1.Time {
	limits := []time.Time{s.Now, s.checks.StartTime.Add(checksSettleTime)}
	if s.isYoung() {
		limits = append(limits, s.ageTime())
	}

	earliest := s.schedule.FirstMatch(slices.MaxFunc(limits, time.Time.Compare))
	if !earliest.After(s.Now) {
		return metav1.Time{}
	}
	return metav1.NewTime(earliest.UTC())
}

// NeedsConfirmation reports whether u's merge awaits a reading of staging and of the tag.
func NeedsConfirmation(u *candorv1alpha1.ImageUpdate, now time.Time) bool {
	return recordOf(u).MergePlan.HasReason(candorv1alpha1.MergeConfirming) && !isConfirmed(readinessOf(u), now)
}

func isConfirmed(readiness *candorv1alpha1.Readiness, now time.Time) bool {
	return now.Sub(readiness.StagingCheckTime.Time).Abs() < ConfirmationLifetime
}

// Explain returns the clause for a plan's reason. For a person, it follows "because". For Candor, it follows "Candor merges it".
func Explain(plan *candorv1alpha1.MergePlan) string {
	for _, c := range slices.Concat(handOvers, waits) {
		if c.reason == plan.Reason {
			return c.clause
		}
	}

	if plan.IsByCandor() { // another version of Candor has stored the reason
		return "later"
	}
	return "of the reason in the ImageUpdate's status.pullRequest.mergePlan"
}

// DescribeMerger returns the end of a sentence about the record's merged pull request.
func DescribeMerger(r *candorv1alpha1.PullRequestStatus) string {
	if r.AutomaticMerge != nil && r.AutomaticMerge.URL == r.URL {
		return "was merged by Candor."
	}
	return "was merged."
}

// ExplainHold returns the server's reason and its remedy, if that is what decides the record's plan.
func ExplainHold(r *candorv1alpha1.PullRequestStatus) string {
	if !slices.ContainsFunc([]candorv1alpha1.MergeReason{candorv1alpha1.MergeRefused, candorv1alpha1.MergeRules, candorv1alpha1.MergeServer}, r.MergePlan.HasReason) {
		return ""
	}
	return ptr.Deref(r.Checks, candorv1alpha1.PullRequestChecks{}).HoldMessage
}
