// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Git has too many ways to go back for Candor to recognize them all, so package decide detects a rollback in the cluster. The Finding
// records it, because an ImageUpdate is deleted when its image stops running. From is the image that the workload has left.
//
// A candidate with a rollback counts as declined. It keeps its verdict and can still be the offer, but Candor opens no pull request for
// it. Package pullrequest separately records the reverts that it finds in Git.

// maxRollbacks is the maximum length of an ImageUpdate's spec.rollbacks.
const maxRollbacks = 16

// listRollbacks returns the value for spec.rollbacks: the latest rollback from each image of the running repository, newest first. It
// omits a version that the running one has overtaken.
func listRollbacks(running candorv1alpha1.Artifact, group []*candorv1alpha1.Finding) []candorv1alpha1.WorkloadRollback {
	var all []candorv1alpha1.WorkloadRollback
	for _, f := range group {
		for _, r := range f.Spec.Tracking.Rollbacks {
			if isSameRepository(r.From, running) && !IsNewerTag(running.Tag, r.From.Tag) {
				all = append(all, candorv1alpha1.WorkloadRollback{Workload: f.Spec.Source.Kind + "/" + f.Spec.Source.Name, Rollback: r})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b candorv1alpha1.WorkloadRollback) int { return b.Time.Compare(a.Time.Time) })

	var distinct []candorv1alpha1.WorkloadRollback
	for _, r := range all {
		isListed := slices.ContainsFunc(distinct, func(listed candorv1alpha1.WorkloadRollback) bool { return listed.From == r.From })
		if !isListed && len(distinct) < maxRollbacks {
			distinct = append(distinct, r)
		}
	}
	return distinct
}

func isSameRepository(a, b candorv1alpha1.Artifact) bool {
	return a.Registry == b.Registry && a.Repository == b.Repository
}

// ApplyRollbacks sets the rollback field in u's candidates and its offer. others is as for ChooseFor, because a release goes back as a whole.
func ApplyRollbacks(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate) {
	rollbacks := u.Spec.Rollbacks
	for _, other := range others {
		rollbacks = slices.Concat(rollbacks, other.Spec.Rollbacks)
	}

	for i := range u.Status.Candidates {
		c := &u.Status.Candidates[i]
		c.Rollback = FindRollback(rollbacks, u.Spec.Image, c)
	}
	if offer := u.Status.Offer(); offer != nil {
		offer.Rollback = FindRollback(rollbacks, u.Spec.Image, offer)
	}
}

// FindRollback returns the first rollback from an image that c would deploy, or nil. A release that sets a later version of any image
// with a rollback is another release than the one that ran, so the images that it keeps do not decline it.
func FindRollback(
	rollbacks []candorv1alpha1.WorkloadRollback, running candorv1alpha1.Artifact, c *candorv1alpha1.Candidate,
) *candorv1alpha1.WorkloadRollback {
	changes := Changes(running, *c)
	if slices.ContainsFunc(changes, func(change candorv1alpha1.ImageChange) bool { return followsRollback(change, rollbacks) }) {
		return nil
	}

	for _, r := range rollbacks {
		if slices.ContainsFunc(changes, func(change candorv1alpha1.ImageChange) bool { return deploysAgain(change, r) }) {
			return &r
		}
	}
	return nil
}

// deploysAgain reports whether a change sets the image that a workload has left. The same digest always matches. The same tag matches
// only if it is a version and the change moves to it, because otherwise a user has rolled back only one of its builds.
func deploysAgain(change candorv1alpha1.ImageChange, r candorv1alpha1.WorkloadRollback) bool {
	isSameBuild := r.From.Digest != "" && r.From.Digest == change.To.Digest
	isSameVersion := IsVersioned(r.From.Tag) && r.From.Tag == change.To.Tag && change.To.Tag != change.From.Tag
	isSameImage := isSameBuild || isSameVersion
	return isSameImage && isSameRepository(r.From, change.From)
}

// followsRollback reports whether a change sets a later version than one that a workload has left, and has no rollback itself.
func followsRollback(change candorv1alpha1.ImageChange, rollbacks []candorv1alpha1.WorkloadRollback) bool {
	isEarlier := func(r candorv1alpha1.WorkloadRollback) bool {
		return isSameRepository(r.From, change.From) && IsNewerTag(change.To.Tag, r.From.Tag)
	}
	isSame := func(r candorv1alpha1.WorkloadRollback) bool { return deploysAgain(change, r) }
	return slices.ContainsFunc(rollbacks, isEarlier) && !slices.ContainsFunc(rollbacks, isSame)
}

// IsRolledBack reports whether a workload has gone back from c. c can be nil.
func IsRolledBack(c *candorv1alpha1.Candidate) bool { return c != nil && c.Rollback != nil }

// FindLatestRollback returns a rollback that makes any further update need a review, or nil. Other versions still get pull requests,
// with a warning. The latest rollback from a higher version of u's image comes first. Any other counts only while it matches a
// candidate, because an image without a version can also be older than the running one.
func FindLatestRollback(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.WorkloadRollback {
	for _, r := range u.Spec.Rollbacks {
		if IsNewerTag(r.From.Tag, u.Spec.Image.Tag) {
			return &r
		}
	}
	for _, c := range u.Status.Candidates {
		if c.Rollback != nil {
			return c.Rollback
		}
	}
	return nil
}

// DescribeRollback returns a clause such as "Deployment/web went back from web 1.0.1 on 2027-01-04".
func DescribeRollback(r *candorv1alpha1.WorkloadRollback) string {
	image := path.Base(r.From.Repository) + " " + cmp.Or(r.From.Tag, r.From.Digest)
	if r.From.Tag != "" && !IsVersioned(r.From.Tag) { // such a tag can name many builds
		image = "a build of " + image
	}
	return fmt.Sprintf("%s went back from %s on %s", r.Workload, image, r.Time.UTC().Format(time.DateOnly))
}
