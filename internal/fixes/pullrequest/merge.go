// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// This file connects a check with package merge, which has the conditions.

const (
	// maxHoldMessage is the limit of status.pullRequest.checks.holdMessage, and maxDigests that of automaticMerge.digests.
	maxHoldMessage, maxDigests = 1024, 32
	// minHoldRecheck is how long a server usually takes to compare a pull request with a new commit of its base branch.
	minHoldRecheck = 5 * time.Second
	// maxMergeAttempts ends the requests for a commit that the server neither merges nor refuses for a lasting reason.
	maxMergeAttempts = 8
	adviseRetry      = " To let Candor try again, set the " + candorv1alpha1.AnnotationRetry + " annotation to a new value."
)

func (f Facts) mergeFacts() merge.Facts {
	f.Record = NoteJudgments(f)
	updates := f.listUpdates()

	facts := f.Surroundings
	facts.Update, facts.IsAudit, facts.Now = updates[len(updates)-1], f.IsAudit, f.Now
	return facts
}

// NotePlan returns the Record with the result of Candor's request to merge, and with the plan for its pull request.
func NotePlan(f Facts) Record {
	wasRequested := AwaitsMergeResult(f.Record)
	f.Record.AutomaticMerge = f.settleRequest()
	if isLost := wasRequested && f.Record.AutomaticMerge == nil; isLost && hasUsedAttempts(f.Record) {
		f.Record = ObserveHold(f, candorv1alpha1.HoldRefused, "The server keeps failing to carry out the merge. Check its log."+adviseRetry)
	}

	f.Record.MergePlan = f.plan()
	return f.Record
}

func hasUsedAttempts(r Record) bool {
	return r.Checks != nil && r.Checks.MergeAttempts >= maxMergeAttempts
}

// plan returns nil if there is nothing to merge, or if the policy lacks fixes.merge.
func (f Facts) plan() *candorv1alpha1.MergePlan {
	hasEdit := f.Record.State == "" && f.Record.Tag != ""
	if f.Surroundings.Settings == nil || (!f.Record.IsOpen() && !hasEdit) {
		return nil
	}

	for _, other := range f.Surroundings.Others {
		theirs := other.Status.PullRequest
		if f.Record.Shared && other.Namespace == f.Update.Namespace && HoldsPlace(theirs) && theirs.URL == f.Record.URL {
			return theirs.MergePlan.DeepCopy()
		}
	}
	return merge.Decide(f.mergeFacts())
}

// settleRequest returns the record's automaticMerge, given what the server has shown since the request.
func (f Facts) settleRequest() *candorv1alpha1.AutomaticMerge {
	m := f.Record.AutomaticMerge
	switch {
	case m == nil || m.Confirmed:
		return m
	case m.URL == f.Record.URL && f.Record.State == candorv1alpha1.PullRequestMerged:
		m = m.DeepCopy()
		m.Confirmed = true
		return m
	case m.URL != f.Record.URL, !f.Record.IsOpen():
		return nil
	case f.Pull != nil && f.Now.Sub(m.Time.Time).Abs() >= MergeDelay: // the request was lost, and not only its response
		return nil
	default:
		return m
	}
}

// hasNewPlan ignores most changes for a proposal without a pull request, whose plan matters only to the limits.
func hasNewPlan(f Facts) bool {
	next := NotePlan(f)
	if f.Record.URL == "" {
		return f.Record.MergePlan.IsByCandor() != next.MergePlan.IsByCandor()
	}
	return !IsSamePlan(&f.Record, &next)
}

// IsSamePlan compares the plans of two records, which can be nil.
func IsSamePlan(a, b *Record) bool {
	return equality.Semantic.DeepEqual(ptr.Deref(a, Record{}).MergePlan, ptr.Deref(b, Record{}).MergePlan)
}

// AwaitsMergeResult reports whether a request to merge may have been carried out, so that only the pull request itself is current.
func AwaitsMergeResult(r Record) bool { return r.AutomaticMerge != nil && !r.AutomaticMerge.Confirmed }

// NoteRisk returns the Record with the risk of an edit that an experiment has found. o can be nil.
func NoteRisk(f Facts, o *origin.Origin) Record {
	f.Record.Risk = ""
	if f.Surroundings.Settings == nil {
		return f.Record
	}

	edit := merge.Edit{Result: *f.Edit, Base: f.Base.Name, IsDiffComplete: len(Diff(*f.Edit)) < maxDiff-utf8.UTFMax}
	if o != nil {
		edit.ValuesFiles = listValuesFiles(o)
	}
	f.Record.Risk = merge.RiskOf(f.mergeFacts(), edit)
	return f.Record
}

func listValuesFiles(o *origin.Origin) []string {
	var files []string
	for _, link := range o.Source.Chain {
		if link["kind"] != deployer.KindApplication {
			continue
		}
		for _, source := range deployer.Read[deployer.Application](link).Spec.AllSources() {
			for _, file := range source.Helm.ValueFiles {
				files = append(files, deployer.ValuesPath(source.Path, file))
			}
		}
	}
	return files
}

// nextForMerge is for a check that would keep the pull request open, although its plan is due.
func (f Facts) nextForMerge(keep Decision) Decision {
	switch {
	case !f.IsFresh:
		return Decision{Action: Reread}
	case f.hasNewOutcomes(): // the imageupdate controller must judge them, and then confirm the proof again
		keep.Result.Recheck = merge.ConfirmationLifetime
		return keep
	case f.Edit == nil || f.Edit.Outcome != manifest.Found || f.Fit != Fits:
		return keep
	default:
		return Decision{Action: Merge}
	}
}

// MergeRecheck returns the time until the record's plan can change by itself, or zero.
func MergeRecheck(r Record, now time.Time) time.Duration {
	switch plan := r.MergePlan; {
	case !plan.IsByCandor() || !r.IsOpen():
		return 0
	case plan.Reason == candorv1alpha1.MergeRequested:
		return MergeDelay
	case plan.Reason == candorv1alpha1.MergeServer && r.Checks != nil: // after a poll interval, the next commit would cause the same hold
		return max(now.Sub(r.Checks.HoldTime.Time), minHoldRecheck<<min(r.Checks.MergeAttempts, maxMergeAttempts))
	default:
		return max(plan.EarliestTime.Sub(now), 0)
	}
}

// RequestMerge returns the Record to store before the request. head is the commit in which the edit was found.
func RequestMerge(f Facts, head string) Record {
	f.Record.Checks = f.Record.Checks.DeepCopy()
	f.Record.Checks.MergeAttempts++

	digests := rollout.ListDigests(f.Update, f.own())
	f.Record.AutomaticMerge = &candorv1alpha1.AutomaticMerge{
		URL: f.Record.URL, Version: f.Record.Tag, Digests: slices.Clip(digests[:min(len(digests), maxDigests)]),
		Time: metav1.NewTime(f.Now).Rfc3339Copy(), BaseCommit: head, Diff: Diff(*f.Edit),
	}
	return NotePlan(f)
}

// ObserveRefusal records that the server has certainly not merged the pull request.
func ObserveRefusal(f Facts, err error) Record {
	f.Record.AutomaticMerge = nil
	message := strings.TrimSpace("The server has refused the merge: " + fault.OneLine(err.Error(), 400) + ". " + forge.RemedyOf(err))

	switch hold := forge.HoldOf(err); {
	case hasUsedAttempts(f.Record):
		return ObserveHold(f, candorv1alpha1.HoldRefused, message+adviseRetry)
	case forge.MayPassLater(err):
		return ObserveHold(f, candorv1alpha1.HoldPending, message)
	case hold == forge.HoldApproval, hold == forge.HoldBehind: // the review or the commit causes another attempt
		return ObserveHold(f, candorv1alpha1.MergeHold(hold), message)
	default:
		return ObserveHold(f, candorv1alpha1.HoldRefused, message+adviseRetry)
	}
}

// ObserveHold records what the server's rules mean for the commit whose checks the record has.
func ObserveHold(f Facts, hold candorv1alpha1.MergeHold, message string) Record {
	checks := f.Record.Checks.DeepCopy()
	if checks.Hold != hold {
		checks.HoldTime = metav1.NewTime(f.Now).Rfc3339Copy()
	}
	checks.Hold, checks.HoldMessage = hold, fault.OneLine(message, maxHoldMessage)

	f.Record.Checks = checks
	return f.Record
}

// MustReadHold reports whether the server's rules can have another result. last has the checks before this reading, and can be nil.
func MustReadHold(f Facts, last *candorv1alpha1.PullRequestChecks, hasReadReviews bool) bool {
	settings, checks := f.Surroundings.Settings, f.Record.Checks
	switch {
	case settings == nil || !settings.IsSelected || !f.isOwn(), !checks.PendingTime.IsZero(), checks.Failed != "":
		return false
	case checks.Hold == candorv1alpha1.HoldRefused:
		return f.IsRetry
	case checks.Hold == "", checks.Hold == candorv1alpha1.HoldPending:
		return true
	default:
		return hasReadReviews || !last.PendingTime.IsZero() || last.Failed != "" || last.Passed != checks.Passed
	}
}
