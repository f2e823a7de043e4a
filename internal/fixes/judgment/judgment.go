// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package judgment decides whether a pull request should be merged. A tool can group the updates of several images and namespaces, and a
// person merges all of them or none.
//
//	Judge  applies the table in rules.go to each ImageUpdate that lists a pull request
//	Note   puts the part that one ImageUpdate may know into its status
//	Read   returns the stored part with its Rule, which has all that an output prints
//
// The absence of an objection is no evidence. Ready is advice to a person, and one dated claim: the JudgedCommit, merged into the
// judged branch, deploys the digests that a recent scan has found better. The imageupdate controller renews that claim in
// status.readiness, and a reader compares it with its own clock, so a stopped manager leaves nothing ready. A person's objection to
// updating the value outranks the claim.
//
// To add an objection, add its name to the API and a rule to the table. A reason to review a version also needs a row in imageupdate's
// doubtRules, from which the steps, the advice and the comments take their warnings.
package judgment

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Judgment has a row for each ImageUpdate that lists a pull request. The first row has the gravest objection.
type Judgment []*Row

// Judge returns the judgment on the pull request at url. The order of the updates does not matter.
func Judge(url string, updates []*candorv1alpha1.ImageUpdate, now time.Time) Judgment {
	var rows Judgment
	for _, u := range updates {
		if row := newRow(u, url, now); row != nil {
			rows = append(rows, row.decide())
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
		isSameValue := r.Other.PlaceHash == old.Other.PlaceHash
		if !old.Other.IsConfirmed() { // a rebase during the rollout has made the place unknown
			isSameValue = !r.Update.CreationTimestamp.Before(&old.Other.FirstSeenTime)
		}
		return isSameValue && r.Update.Namespace == old.Update.Namespace && r.String() == old.String() && r.IsScanned && !r.IsObsolete()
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

// ListURLs returns the addresses of the open pull requests that a status lists. r can be nil.
func ListURLs(r *candorv1alpha1.PullRequestStatus) []string {
	var urls []string
	for _, other := range ptr.Deref(r, candorv1alpha1.PullRequestStatus{}).Others {
		urls = append(urls, other.URL)
	}

	if isRecordedOpen(r) && r.URL != "" && !slices.Contains(urls, r.URL) {
		return slices.Insert(urls, 0, r.URL)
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

// IsNoFixFor reports whether the objection is worth a pull request from Candor for u's image. hasOwn is true if that one is already open.
func (j Judgment) IsNoFixFor(u *candorv1alpha1.ImageUpdate, hasOwn bool) bool {
	own := j.RowOf(u)
	switch {
	case own == nil, own.Effect == Forbid, own.Effect == Reject, own.IsMajor():
		return true
	case !j[0].IsGraverThan(own):
		return false
	case j[0].Objection == candorv1alpha1.ObjectionScanPending: // until the verdict, Candor neither opens nor gives up a pull request
		return hasOwn
	case j[0].String() != own.String():
		return true
	default: // Candor would make the same edit, or has only seen the version a little later in another namespace
		return j[0].Other.PlaceHash != own.Other.PlaceHash && j[0].End.IsZero()
	}
}

// IsHeldUp reports whether another ImageUpdate has a graver objection than u. The images of one release have the same objection.
func (j Judgment) IsHeldUp(u *candorv1alpha1.ImageUpdate) bool {
	own := j.RowOf(u)
	return own == nil || j[0].IsGraverThan(own)
}

// RuleFor returns the first rule that applies to one of u's candidates, apart from any pull request. c can be nil.
func RuleFor(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) Rule {
	return rowOfCandidate(u, "", c, time.Time{}).decide().Rule
}
