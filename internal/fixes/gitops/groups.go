// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// listUpdates returns the Siblings and the ImageUpdate, with the Record as it is now.
func (f Facts) listUpdates() []*candorv1alpha1.ImageUpdate {
	own := *f.Update
	own.Status.PullRequest = &f.Record
	return append(slices.Clip(f.Siblings), &own)
}

// Judge returns the judgment on a pull request.
func (f Facts) Judge(url string) judgment.Judgment {
	return judgment.Judge(url, f.listUpdates(), f.Now)
}

// factsOf returns what is known about the ImageUpdate of a row.
func (f Facts) factsOf(row *judgment.Row) Facts {
	u := row.Update
	if u.Namespace == f.Update.Namespace && u.Name == f.Update.Name {
		return f
	}

	siblings := slices.DeleteFunc(f.listUpdates(), func(sibling *candorv1alpha1.ImageUpdate) bool { return sibling == u })
	return Facts{Update: u, Record: recordOf(u), Settings: &imageupdate.Settings{}, Siblings: siblings, Now: f.Now}
}

// NoteJudgments returns the Record with the judgment on each of its pull requests.
func NoteJudgments(f Facts) Record {
	r := f.Record
	r.Judgments = nil
	r.Others = slices.Clone(r.Others)

	for _, url := range judgment.ListURLs(&r) {
		j := f.Judge(url)
		own := j.RowOf(f.Update)
		if own == nil || !own.IsInFiles || url == "" {
			continue
		}

		r.Judgments = append(r.Judgments, j.For(own))
		if other := FindOther(r.Others, own.Other.Number); other != nil {
			other.Harmful = own.Effect == judgment.Reject || j[0].IsGraverThan(own)
		}
	}
	for i := range r.Others {
		r.Others[i].ScanHash = f.hashVerdict(r.Others[i])
	}
	return r
}

// hashVerdict stays the same while a scan is repeated. It also changes when the last candidate is judged, for which a comment can be waiting.
func (f Facts) hashVerdict(other Other) string {
	c := imageupdate.FindVersion(f.Update, other.Version)
	switch {
	case c == nil || c.Verdict == "":
		return other.ScanHash
	case isJudged(f.Update):
		return Hash(ScanHash(c), c.Verdict, other.Harmful, f.isTooNew(c))
	default:
		return cmp.Or(other.ScanHash, Hash(c.Verdict))
	}
}

// HasNewJudgments reports whether a verdict or a judgment has changed since the last check. Missing judgments are no change, because an
// outdated CRD drops them.
func HasNewJudgments(f Facts) bool {
	noted := NoteJudgments(f)
	hasOtherJudgments := len(f.Record.Judgments) > 0 && !equality.Semantic.DeepEqual(noted.Judgments, f.Record.Judgments)
	return hasOtherJudgments || !slices.Equal(noted.Others, f.Record.Others)
}

// ListUnaware returns the Siblings that an open pull request names, and that have not seen its latest change.
func ListUnaware(f Facts, pull *forge.PullRequest) []*candorv1alpha1.ImageUpdate {
	return slices.DeleteFunc(slices.Clone(f.Siblings), func(u *candorv1alpha1.ImageUpdate) bool {
		_, hasChanged := Track(u, recordOf(u).Others, []*forge.PullRequest{pull}, f.Now)
		return !hasChanged
	})
}

// KeepObjections returns the Record of an image that has lost its Findings. It keeps the pull requests to which the image objects, because
// a group would otherwise be ready to merge as soon as a user has merged a safe version instead.
func KeepObjections(f Facts) Record {
	f.Record.Others = slices.DeleteFunc(slices.Clone(f.Record.Others), func(other Other) bool {
		own := f.Judge(other.URL).RowOf(f.Update)
		return own == nil || own.Effect == judgment.Allow
	})
	return NoteJudgments(f)
}

// isHeldUp reports whether another ImageUpdate has a graver objection to a pull request. The images of one release have the same objection.
func (f Facts) isHeldUp(other *Other) bool {
	j := f.Judge(other.URL)
	own := j.RowOf(f.Update)
	return own == nil || j[0].IsGraverThan(own)
}

// needsOwnPullRequest reports whether the judgment on another pull request is worth one from Candor.
func (f Facts) needsOwnPullRequest(other *Other) bool {
	j := f.Judge(other.URL)
	own := j.RowOf(f.Update)

	switch {
	case own == nil, own.Effect == judgment.Forbid, own.Effect == judgment.Reject, own.IsMajor():
		return true
	case !j[0].IsGraverThan(own):
		return false
	case j[0].Objection == candorv1alpha1.ObjectionScanPending: // until the verdict, Candor neither opens nor gives up a pull request
		return HoldsPlace(&f.Record)
	case j[0].String() != own.String():
		return true
	default: // Candor would make the same edit, or has only seen the version a little later in another namespace
		return j[0].Other.PlaceHash != other.PlaceHash && j[0].End.IsZero()
	}
}
