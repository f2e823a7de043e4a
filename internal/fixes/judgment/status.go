// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxCause is the maximum length of a stored judgment's cause.
const maxCause = 400

// Note returns u's status.pullRequest with the judgment on each of its pull requests. updates includes u.
func Note(u *candorv1alpha1.ImageUpdate, updates []*candorv1alpha1.ImageUpdate, now time.Time) candorv1alpha1.PullRequestStatus {
	pr := *u.Status.PullRequest
	pr.Judgments = nil
	pr.Others = slices.Clone(pr.Others)

	for _, url := range ListURLs(&pr) {
		j := Judge(url, updates, now)
		own := j.RowOf(u)
		if own == nil || !own.IsInFiles || url == "" {
			continue
		}

		pr.Judgments = append(pr.Judgments, j.viewOf(own))

		if i := slices.Index(pr.Others, own.Other); i >= 0 && own.scan != "" {
			pr.Others[i].Harmful = own.Effect == Reject || j[0].IsGraverThan(own)
		}
	}
	return pr
}

// viewOf returns what the ImageUpdate of one of j's rows stores. Of another namespace, the result reveals only that it objects,
// and when a wait that both have ends.
func (j Judgment) viewOf(own *Row) candorv1alpha1.PullRequestJudgment {
	local := j[slices.IndexFunc(j, func(r *Row) bool { return r.Update.Namespace == own.Update.Namespace })]
	stored := candorv1alpha1.PullRequestJudgment{
		URL: own.Other.URL, Objection: local.Objection, EndTime: metav1.NewTime(j[0].End),
		Version: own.Other.Version, Digest: own.Other.Digest, ScanObjection: own.scan,
	}

	switch {
	case j[0].IsGraverThan(local) && local.Effect != Reject:
		stored.Objection = candorv1alpha1.ObjectionOtherUpdate
		stored.EndTime = metav1.Time{}
	case local.Compare(own) < 0:
		stored.Cause = fault.OneLine(local.String(), maxCause)
	}
	return stored
}

// Stored returns the judgment that u's status has for a pull request. The result can be empty.
func Stored(u *candorv1alpha1.ImageUpdate, url string) candorv1alpha1.PullRequestJudgment {
	for _, stored := range ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{}).Judgments {
		if stored.URL == url {
			return stored
		}
	}
	return candorv1alpha1.PullRequestJudgment{}
}

// Read returns the stored judgment on one of u's other pull requests.
func Read(u *candorv1alpha1.ImageUpdate, other candorv1alpha1.OtherPullRequest) *Row {
	return rowOfOther(u, other, time.Time{}).read()
}

// ReadRecorded returns the stored judgment on the open pull request that u's status describes. Without such a pull request, the result is
// for the version alone.
func ReadRecorded(u *candorv1alpha1.ImageUpdate) *Row {
	if pr := u.Status.PullRequest; isRecordedOpen(pr) && pr.URL != "" {
		return newRow(u, pr.URL, time.Time{}).read()
	}
	return rowOfCandidate(u, "", findRecorded(u), time.Time{}).decide()
}

// ReadState returns the State under which both status.state and the Event announce u's pull request to programs. It can be empty. It
// ignores conflicts and checks, which the Git server itself shows.
func ReadState(u *candorv1alpha1.ImageUpdate) candorv1alpha1.ImageUpdateState {
	r := ReadRecorded(u)
	whole := r.WithCaveat()
	isUnsafe := whole.IsWarning() || whole.lacksEvidence()
	if r.Effect == Allow && isUnsafe {
		return ""
	}
	return r.State
}

// WithCaveat returns a result of ReadRecorded that also covers the stored caveat and draft flag.
func (r Row) WithCaveat() *Row {
	r.record = ptr.Deref(r.Update.Status.PullRequest, candorv1alpha1.PullRequestStatus{})

	for rank, rule := range rules[:r.rank] {
		if rule.Objection == "" && rule.applies(&r) {
			r.setRule(rank)
			r.Cause = ""
			break
		}
	}
	return &r
}

// At is like WithCaveat, but also requires evidence that is current at the given time. If that time is zero, the manager's last check decides.
func (r Row) At(now time.Time) *Row {
	r.readTime = now
	return r.WithCaveat()
}

// read sets the Rule of the stored objection. Only a current judgment can advise a merge, because a reader does not see the other images.
// Without one, the Rule is a warning. It names any harm that the row's own image does, because a scan can end minutes before the next check.
func (r *Row) read() *Row {
	objection := cmp.Or(r.stored.Objection, candorv1alpha1.ObjectionNone)
	if r.stored.URL == "" && r.Other.Harmful { // versions before 0.10.0 stored only this flag
		objection = candorv1alpha1.ObjectionOtherUpdate
	}
	rank := slices.IndexFunc(rules, func(rule Rule) bool { return rule.Objection == objection })

	isForSameImage := r.stored.Version == r.Other.Version && r.stored.Digest == r.Other.Digest
	r.isOutdated = r.stored.Objection == "" || !isForSameImage || (r.findRank() < rank && !r.hasBadVersion())
	r.hasUnknownObjection = rank < 0

	needsGraverWarning := r.findRank() < rank // the rules read both fields, so the rank can have changed
	if needsGraverWarning || r.hasUnknownObjection {
		return r.decide()
	}

	r.setRule(rank)
	r.Cause = r.stored.Cause
	r.End = r.stored.EndTime.UTC()
	if r.Cause != "" { // programs take the state and the reason as facts about their own image
		r.State = ""
		r.Reason = string(candorv1alpha1.ObjectionOtherUpdate)
	}
	return r
}

// AwaitsJudgment reports whether the only reason for a warning is that the stored judgment is missing or outdated.
func (r *Row) AwaitsJudgment() bool { return r.Objection == "" && r.Effect == Wait }

// IsWarning reports whether the Step starts with "Do not merge".
func (r *Row) IsWarning() bool { return r.Effect.ForbidsMerge() || r.Cause != "" }
