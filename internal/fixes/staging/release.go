// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// Clusters exchange these identities through Git, so their hashes must never change.

// likeness says how much a release in staging has in common with a candidate.
type likeness int

const (
	different likeness = iota
	// alike means the same version in a repository of the same name. A copy can have another digest, but so can another build.
	alike
	// part means an image that gets its tag together with the candidate, or one of a chart's images without that chart.
	part
	// same is the only likeness that proves.
	same
)

// compare says whether a release in staging is u's candidate.
func compare(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, theirs candorv1alpha1.ReleaseIdentity) likeness {
	if theirs.Release == rollout.IDOf(c) { // a sidecar has this result in hundreds of namespaces, so it comes before the other hashes
		return same
	}

	own := IdentityOf(u, c)
	// Two indexes can share the image of one platform and differ in another, so one release must contain the other.
	isContained := overlap(own.Release, theirs.ImageHashes) || overlap(theirs.Release, own.ImageHashes)
	isInChart := func(digest string) bool { return theirs.Release == rollout.ReleaseID(digest, c.Chart.Version) }
	isRebuild := c.Chart == nil && c.Tag == u.Spec.Image.Tag

	switch {
	case isContained && c.Chart == nil:
		return same
	case c.Chart != nil && slices.ContainsFunc(rollout.ListDigests(u, c), isInChart):
		return same // the trial of each image covers the whole release
	case rollout.HasID(u, c, theirs.Release):
		return part
	case isRebuild:
		return different // the vulnerable image has that tag too
	case overlap(own.NameHashes, theirs.NameHashes):
		return alike
	default:
		return different
	}
}

// IdentityOf returns the identity of u's candidate.
func IdentityOf(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) candorv1alpha1.ReleaseIdentity {
	if c.Chart != nil {
		return identify(u.Spec.Image.Repository, c.Tag, c.Digest, c.Chart.Version)
	}
	identity := identify(u.Spec.Image.Repository, c.Tag, c.Digest, "")
	identity.ImageHashes = c.ImageHashes
	return identity
}

// identityOfRollout takes the platforms from the candidate, if u still has that.
func identityOfRollout(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) candorv1alpha1.ReleaseIdentity {
	identity := identify(u.Spec.Image.Repository, r.Tag, r.Digest, r.ChartVersion)
	if c := imageupdate.FindVersion(u, r.Tag); c != nil && c.Digest == r.Digest {
		identity.ImageHashes = cmp.Or(identity.ImageHashes, c.ImageHashes)
	}
	return identity
}

func identify(repository, tag, digest, chartVersion string) candorv1alpha1.ReleaseIdentity {
	identity := candorv1alpha1.ReleaseIdentity{Release: rollout.ReleaseID(digest, chartVersion)}
	if chartVersion != "" {
		identity.ImageHashes = HashImages([]string{digest})
	}

	var hashes []string
	for _, name := range listNames(repository) {
		hashes = append(hashes, imageupdate.Hash(name, cmp.Or(chartVersion, tag)))
	}
	identity.NameHashes = strings.Join(hashes, ",")
	return identity
}

// maxImages lets two results of HashImages fit into one field.
const maxImages = 14

// HashImages returns the value for imageHashes.
func HashImages(digests []string) string {
	var hashes []string
	for _, digest := range digests[:min(len(digests), maxImages)] {
		hashes = append(hashes, rollout.ReleaseID(digest, ""))
	}
	return strings.Join(hashes, ",")
}

// overlap reports whether two lists of hashes have one in common.
func overlap(a, b string) bool {
	return a != "" && sets.New(strings.Split(a, ",")...).HasAny(strings.Split(b, ",")...)
}

// listNames returns what a copy keeps of a repository without its registry. Docker's official redis is not shop/redis, but a repository
// that is only called redis can be a copy of either.
func listNames(repository string) []string {
	name := path.Base(repository)
	switch path.Base(path.Dir(repository)) {
	case "library":
		return []string{"library/" + name}
	case ".":
		return []string{"library/" + name, name}
	default:
		return []string{name}
	}
}

func isNamedAlike(a, b string) bool {
	if a == b {
		return true
	}
	return path.Base(a) == path.Base(b) && sets.New(listNames(a)...).HasAny(listNames(b)...)
}

// IsRelated reports whether two ImageUpdates concern versions of one image, or of its copy.
func IsRelated(u, other *candorv1alpha1.ImageUpdate) bool {
	if isNamedAlike(u.Spec.Image.Repository, other.Spec.Image.Repository) {
		return true
	}

	theirs := ListDigests(other)
	return slices.ContainsFunc(ListDigests(u), func(digest string) bool { return slices.Contains(theirs, digest) })
}

// ListDigests returns the digests of u's image, its candidates and its rollouts. They identify a copy that has another name.
func ListDigests(u *candorv1alpha1.ImageUpdate) []string {
	digests := sets.New(u.Spec.Image.Digest)
	for i := range u.Status.Candidates {
		digests.Insert(rollout.ListDigests(u, &u.Status.Candidates[i])...)
	}
	for _, r := range u.Status.Rollouts {
		digests.Insert(r.Digest)
	}
	return sets.List(digests.Delete("", imageupdate.NoDigest))
}
