// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"maps"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// A user refuses a version with a commit, which the Pods show only once it is deployed. That takes minutes, or days if the deployer is
// suspended. This file says where to look in Git before an automatic merge, and what counts as a revert there.

// User is a container in a staging namespace that has an image of a release.
type User struct {
	Namespace string
	// Container names the Pod's controller.
	Container candorv1alpha1.AffectedContainer
	Image     rollout.SurveyedImage
}

// ListUsers returns the containers of u's own staging in this cluster that have its candidate.
func (f Facts) ListUsers(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) []User {
	digests := rollout.ListDigests(u, c)

	var users []User
	for _, namespace := range slices.Sorted(maps.Keys(f.Surveys)) {
		survey := f.Surveys[namespace]
		for _, image := range listRelated(u, survey, c.Chart) {
			if !slices.Contains(digests, image.Digest) && compareImage(u, c, image) != same {
				continue
			}
			for _, container := range survey.ListUsers(image) {
				users = append(users, User{namespace, container, image})
			}
		}
	}
	return users
}

// ListPullRequests returns the addresses of the pull requests whose version u's own staging in other clusters claims to run.
func (f Facts) ListPullRequests(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) []string {
	var urls []string
	for _, list := range f.readOutcomes(u, c) {
		for _, e := range list {
			if e.state == candorv1alpha1.StagingRunning && !e.hasLeft {
				urls = append(urls, e.url)
			}
		}
	}

	slices.Sort(urls)
	return slices.Compact(urls)
}

// IsReverted reports whether one of the versions in Git would take staging back from the running one. A later version is no objection,
// and neither is a tag that cannot be compared, such as a variable that Candor does not resolve.
func IsReverted(running manifest.Image, inGit []manifest.Image) bool {
	return slices.ContainsFunc(inGit, func(image manifest.Image) bool {
		if image.Tag == running.Tag {
			return image.Digest != "" && image.Digest != running.Digest
		}
		return imageupdate.IsNewerTag(running.Tag, image.Tag)
	})
}
