// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// listUpdates returns the Siblings and then the ImageUpdate, with the Record as it is now.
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
	if isSame(u, f.Update) {
		return f
	}

	siblings := slices.DeleteFunc(f.listUpdates(), func(sibling *candorv1alpha1.ImageUpdate) bool { return sibling == u })
	return Facts{Update: u, Record: recordOf(u), Settings: &imageupdate.Settings{}, Siblings: siblings, Now: f.Now}
}

// NoteJudgments returns the Record with the judgment on each of its pull requests.
func NoteJudgments(f Facts) Record {
	updates := f.listUpdates()
	r := judgment.Note(updates[len(updates)-1], updates, f.Now)
	for i := range r.Others {
		r.Others[i].ScanHash = hashVerdict(f.Update, r.Others[i])
	}
	return r
}

// hashVerdict stays the same while a scan is repeated. It also changes when the last candidate is judged, for which a comment can be waiting.
func hashVerdict(u *candorv1alpha1.ImageUpdate, other Other) string {
	c := imageupdate.FindVersion(u, other.Version)
	switch {
	case c == nil || c.Verdict == "":
		return other.ScanHash
	case imageupdate.IsJudged(u):
		return Hash(ScanHash(c), c.Verdict, other.Harmful, mustWait(u, c))
	default:
		return cmp.Or(other.ScanHash, Hash(c.Verdict))
	}
}

// HasNewJudgments reports whether a verdict or a judgment has changed since the last check.
func HasNewJudgments(f Facts) bool {
	noted := NoteJudgments(f)
	return !equality.Semantic.DeepEqual(noted.Judgments, f.Record.Judgments) || !slices.Equal(noted.Others, f.Record.Others)
}

// ListUnaware returns the Siblings that an open pull request names, and that have not seen its latest change.
func ListUnaware(f Facts, pull *forge.PullRequest) []*candorv1alpha1.ImageUpdate {
	return slices.DeleteFunc(slices.Clone(f.Siblings), func(u *candorv1alpha1.ImageUpdate) bool {
		_, hasChanged := Track(u, recordOf(u).Others, []*forge.PullRequest{pull}, f.Now)
		return !hasChanged
	})
}

// KeepObjections returns the Record of an image that has lost its Findings. It keeps the pull requests to which the image objects, because
// a group would otherwise lose its warning as soon as a user has merged a safe version instead.
func KeepObjections(f Facts) Record {
	f.Record.Others = slices.DeleteFunc(slices.Clone(f.Record.Others), func(other Other) bool {
		own := f.Judge(other.URL).RowOf(f.Update)
		return own == nil || own.Effect == judgment.Allow
	})
	return NoteJudgments(f)
}
