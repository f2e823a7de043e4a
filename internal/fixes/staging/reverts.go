// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"cmp"
	"maps"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// A user refuses a version with a commit, which the Pods show only once it is deployed. That takes minutes, or days if the deployer is
// suspended. This file says where to look in Git before an automatic merge, and what counts as a revert there.

// User is a container in a staging namespace that has an image of a release, or has moved on from it.
type User struct {
	Namespace string
	// Container names a workload, or a Pod's controller.
	Container candorv1alpha1.AffectedContainer
	// Image is the one that the container has last had, and Proven is the release's version of it.
	Image  candorv1alpha1.Artifact
	Proven manifest.Image
}

// ListUsers returns the containers of u's own staging in this cluster that speak for its candidate. A workload can be listed twice.
func (f Facts) ListUsers(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) []User {
	var users []User
	for _, namespace := range slices.Sorted(maps.Keys(f.Surveys)) {
		survey := f.Surveys[namespace]
		for _, image := range listRelated(u, survey, c.Chart) {
			user := User{Namespace: namespace, Image: image.Artifact()}
			for _, user.Container = range survey.ListUsers(image) {
				users = append(users, user)
			}
		}
	}

	for _, witness := range f.listOwnWitnesses(u) { // a workload can have neither Pods nor reports now
		for _, r := range witness.Status.Rollouts {
			user := User{Namespace: witness.Namespace, Container: r.Container, Image: witness.Spec.Image}
			user.Image.Tag, user.Image.Digest = r.Tag, r.Digest
			users = append(users, user)
		}
	}

	for i := range users {
		users[i].Proven = findProven(u, c, users[i].Image)
	}
	return slices.DeleteFunc(users, func(user User) bool { return user.Proven == manifest.Image{} })
}

// findProven returns the version that u's candidate has of an image, or the zero value unless the image is that version or a later one.
func findProven(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, image candorv1alpha1.Artifact) manifest.Image {
	for _, change := range imageupdate.Changes(u.Spec.Image, *c) {
		isRelated := isNamedAlike(image.Repository, change.To.Repository)
		switch {
		case image.Digest == change.To.Digest, isRelated && image.Tag == change.To.Tag:
			return manifest.Image{Tag: cmp.Or(image.Tag, change.To.Tag), Digest: image.Digest} // a webhook can remove a Pod's tag
		case isRelated && imageupdate.IsNewerTag(image.Tag, change.To.Tag):
			return manifest.Image{Tag: change.To.Tag, Digest: change.To.Digest}
		}
	}
	return manifest.Image{}
}

// ListPullRequests returns the addresses of the pull requests with which u's own staging in other clusters has run its candidate.
func (f Facts) ListPullRequests(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) []string {
	var urls []string
	for _, list := range f.readOutcomes(u, c) {
		for _, e := range list {
			if e.state == candorv1alpha1.StagingRunning {
				urls = append(urls, e.url)
			}
		}
	}

	slices.Sort(urls)
	return slices.Compact(urls)
}

// IsReverted reports whether one of the versions in Git would take staging back from the proven one. A later version is no objection,
// and neither is a tag that cannot be compared, such as a variable that Candor does not resolve.
func IsReverted(proven manifest.Image, inGit []manifest.Image) bool {
	return slices.ContainsFunc(inGit, func(image manifest.Image) bool {
		if image.Tag == proven.Tag || image.Tag == "" {
			return image.Digest != "" && image.Digest != proven.Digest
		}
		return imageupdate.IsNewerTag(proven.Tag, image.Tag)
	})
}
