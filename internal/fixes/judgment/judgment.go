// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package judgment decides whether a pull request should be merged. A tool can group the updates of several images and namespaces, and a
// person merges all of them or none.
//
//	Judge         applies the table in rules.go to each ImageUpdate that lists a pull request
//	Judgment.For  returns the part that one ImageUpdate stores
//	Read          returns the stored part with its Rule, which has all that an output prints
//
// To add an objection, add its name to the API and a rule to the table.
package judgment

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxCause is the maximum length of a stored judgment's cause.
const maxCause = 400

// Judgment has a row for each ImageUpdate that lists a pull request. The first row has the gravest objection.
type Judgment []*Row

// Judge returns the judgment on the pull request at url. The order of the updates does not matter.
func Judge(url string, updates []*candorv1alpha1.ImageUpdate, now time.Time) Judgment {
	var rows Judgment
	for _, u := range updates {
		if row := newRow(u, url, now); row != nil {
			rows = append(rows, row.decide(candorv1alpha1.ObjectionNone))
		}
	}

	slices.SortFunc(rows, func(a, b *Row) int {
		return cmp.Or(
			a.Compare(b), cmp.Compare(a.Name(), b.Name()),
			cmp.Compare(a.Update.Namespace, b.Update.Namespace), cmp.Compare(a.Update.Name, b.Update.Name),
		)
	})
	return slices.DeleteFunc(slices.Clone(rows), rows.hasSuccessor)
}

// hasSuccessor reports whether an obsolete row's version has been compared with the image that runs now.
func (j Judgment) hasSuccessor(old *Row) bool {
	return old.IsObsolete() && slices.ContainsFunc(j, func(r *Row) bool {
		return r.Update.Namespace == old.Update.Namespace && r.String() == old.String() && r.IsScanned && !r.IsObsolete()
	})
}

// RowOf returns u's row, or nil.
func (j Judgment) RowOf(u *candorv1alpha1.ImageUpdate) *Row {
	for _, r := range j {
		if r.Update.Namespace == u.Namespace && r.Update.Name == u.Name {
			return r
		}
	}
	return nil
}

// For returns what the ImageUpdate of one of j's rows stores. Of another namespace, the result reveals only that it objects.
func (j Judgment) For(own *Row) candorv1alpha1.PullRequestJudgment {
	stored := candorv1alpha1.PullRequestJudgment{
		URL: own.Other.URL, Objection: own.Objection, EndTime: metav1.NewTime(own.End),
		Version: own.Other.Version, Digest: own.Other.Digest, ScanObjection: own.scan,
	}
	local := j[slices.IndexFunc(j, func(r *Row) bool { return r.Update.Namespace == own.Update.Namespace })]

	switch {
	case j[0].IsGraverThan(local) && local.Effect != Reject:
		stored.Objection = candorv1alpha1.ObjectionOtherUpdate
		stored.EndTime = metav1.Time{}
	case local.Compare(own) < 0:
		stored.Objection = local.Objection
		stored.EndTime = metav1.NewTime(local.End)
		stored.Cause = fault.OneLine(local.String(), maxCause)
	}
	return stored
}

// ListURLs returns the addresses of the open pull requests that a status lists. r can be nil.
func ListURLs(r *candorv1alpha1.PullRequestStatus) []string {
	var urls []string
	if r.IsOpen() && !r.External && r.URL != "" {
		urls = append(urls, r.URL)
	}
	for _, other := range ptr.Deref(r, candorv1alpha1.PullRequestStatus{}).Others {
		urls = append(urls, other.URL)
	}
	return urls
}

// ListChangedRows returns the URLs of the pull requests whose judgment a change to an ImageUpdate can affect.
func ListChangedRows(before, after *candorv1alpha1.ImageUpdate, now time.Time) []string {
	urls := slices.Concat(ListURLs(before.Status.PullRequest), ListURLs(after.Status.PullRequest))
	return slices.DeleteFunc(urls, func(url string) bool {
		rows := Judge(url, []*candorv1alpha1.ImageUpdate{before, after}, now)
		isUnchanged := len(rows) == 2 && rows[0].Compare(rows[1]) == 0 && rows[0].String() == rows[1].String()
		return len(rows) == 0 || isUnchanged
	})
}

// ObjectionTo returns the gravest objection to one of u's candidates, apart from any pull request. c can be nil.
func ObjectionTo(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) candorv1alpha1.Objection {
	return rowOfCandidate(u, "", c, time.Time{}).decide(candorv1alpha1.ObjectionNone).Objection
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

// ReadRecorded returns the stored judgment on the pull request that u's status describes. Without one, the result is for u's offer.
func ReadRecorded(u *candorv1alpha1.ImageUpdate) *Row {
	pr := ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{})
	if pr.Tag == "" {
		return rowOfCandidate(u, pr.URL, u.Status.Offer(), time.Time{}).read()
	}
	return cmp.Or(newRow(u, pr.URL, time.Time{}), rowOfCandidate(u, pr.URL, imageupdate.FindVersion(u, pr.Tag), time.Time{})).read()
}

// WithCaveat returns a result of ReadRecorded that also covers the pull request's caveat and draft flag.
func (r Row) WithCaveat() *Row {
	r.record = *r.Update.Status.PullRequest
	r.Cause = ""
	return r.read()
}

// read sets the Rule of the stored objection. A graver rule for the row's own image comes first, because a scan can end minutes before the
// next judgment is stored.
func (r *Row) read() *Row {
	if r.stored.URL == "" && r.Other.Harmful { // versions before 0.10.0 stored only this flag
		r.stored.Objection = candorv1alpha1.ObjectionOtherUpdate
	}

	r.decide(cmp.Or(r.stored.Objection, candorv1alpha1.ObjectionNone))
	if r.Objection == r.stored.Objection {
		r.Cause = r.stored.Cause
		r.End = r.stored.EndTime.UTC()
	}
	if r.Cause != "" { // programs take the state and the reason as facts about their own image
		r.State = ""
		r.Reason = string(candorv1alpha1.ObjectionOtherUpdate)
	}
	return r
}

// IsWarning reports whether the Step starts with "Do not merge".
func (r *Row) IsWarning() bool { return r.Effect.ForbidsMerge() || r.Cause != "" }
