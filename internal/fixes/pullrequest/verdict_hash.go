// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// imageComment has the facts for a comment about one image.
type imageComment struct {
	Description
	row *judgment.Row
	// alternative is the update that Candor recommends for the image. It is nil if that is this pull request, or if there is none.
	alternative *alternative
	// smaller is a lower version that does as much. It can be nil.
	smaller *candorv1alpha1.Candidate
}

func (f Facts) newImageComment(row *judgment.Row, omitVulnerabilities bool) imageComment {
	e := imageComment{Description: Description{Update: row.Update, OmitVulnerabilities: omitVulnerabilities}, row: row}
	if !row.IsGain() {
		return e
	}

	f = f.factsOf(row)
	e.alternative = f.findAlternative(FindOther(f.Record.Others, row.Other.Number), row.Candidate)
	if e.alternative == nil && !row.IsMajor() {
		e.smaller = f.findSmallerStep(row.Candidate)
	}
	return e
}

// hashedObjections has the values under which published comments hash the objections. Never change them. Any other is hashed by its name.
var hashedObjections = map[candorv1alpha1.Objection]any{
	candorv1alpha1.ObjectionNone:        0,
	candorv1alpha1.ObjectionMajorUpdate: 0,
	candorv1alpha1.ObjectionDeclined:    0,
	candorv1alpha1.ObjectionTradeOff:    1,
	candorv1alpha1.ObjectionTooNew:      2,
	candorv1alpha1.ObjectionNeedsCRDs:   3,
	candorv1alpha1.ObjectionOtherDigest: 5,
	candorv1alpha1.ObjectionRejected:    5,
	candorv1alpha1.ObjectionUnpublished: 6,
}

// hash changes with each fact that a person decides on. The text dates the other numbers, which can change with every scan. It has only the
// day when an objection ends, because two clusters can differ in the time when they first saw a version.
func (e imageComment) hash() string {
	if !e.row.IsScanned {
		return Hash("pinned", e.row.Other.Version, e.row.Other.Digest)
	}

	objection := e.row.Objection
	if objection == candorv1alpha1.ObjectionDeclined && imageupdate.IsTradeOff(e.row.Candidate) {
		objection = candorv1alpha1.ObjectionTradeOff
	}
	isDeclined := e.row.IsGain() && e.row.IsDeclined()
	facts := []any{cmp.Or[any](hashedObjections[objection], objection), e.row.End.Format(time.DateOnly), isDeclined}
	if a := e.alternative; a != nil {
		facts = append(facts, a.url, a.candidate.Version(), a.needsPerson)
	}

	added := ptr.Deref(e.row.Candidate.Added, candorv1alpha1.VulnerabilitySet{})
	additions := []any{added.Total > 0, added.Exploited, added.BySeverity.Critical, added.BySeverity.High}
	return Hash(e.row.Other.Version, e.hashScan(), runningVersion(e.row.Update), additions, facts)
}

// hashScan identifies the images and the verdict.
func (e imageComment) hashScan() string {
	c := e.row.Candidate
	digests := sets.New[string]()
	for _, change := range imageupdate.Changes(e.row.Update.Spec.Image, *c) {
		digests.Insert(change.To.Digest)
	}

	if len(digests) == 0 || imageupdate.IsUnpublished(c) {
		return Hash(c.Version(), c.Verdict)
	}
	return Hash(sets.List(digests), c.Verdict)
}

// hashGroup omits the updates to merge instead, and the harmless rows of a group that has an objection. Candor opens a pull request for
// each of those rows, and each opening and merge would repeat the warning.
func hashGroup(rows []*judgment.Row) string {
	var facts []any
	for _, r := range rows {
		if r.Effect != judgment.Allow || rows[0].Effect == judgment.Allow {
			facts = append(facts, r.Name(), r.Objection, imageComment{row: r}.hash())
		}
	}
	return Hash(facts...)
}

// hashReview changes a comment's hash if the comment asks for a review, because of other changes or an earlier decline.
func hashReview(rows []*judgment.Row, hash string) string {
	if needsReview(rows) || findEarlierDecline(rows) != "" {
		return Hash(hash, "review")
	}
	return hash
}
