// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package pullrequest decides which pull request an ImageUpdate needs, what it says, and whether the budgets allow it.
package pullrequest

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

var unsafeInBranch = regexp.MustCompile(`[^\w.-]+|\.{2,}`)

// Hash returns a short hash of values that can be encoded as JSON.
func Hash(values ...any) string {
	encoded, _ := json.Marshal(values)
	return fmt.Sprintf("%x", sha256.Sum256(encoded))[:24]
}

func cleanPath(name string) string { return path.Clean("/" + strings.ReplaceAll(name, `\`, "/"))[1:] }

// Paths returns the files and directories to search. The root is "".
func Paths(repo *candorv1alpha1.GitOpsRepo) []string {
	var paths []string
	for _, name := range repo.Paths {
		paths = append(paths, cleanPath(name))
	}
	if repo.Path != "" || len(paths) == 0 {
		paths = append(paths, cleanPath(repo.Path))
	}
	return paths
}

// IsInPaths reports whether a file is at or below one of the results of Paths.
func IsInPaths(paths []string, file string) bool {
	return slices.ContainsFunc(paths, func(p string) bool { return p == "" || strings.HasPrefix(file+"/", p+"/") })
}

// Proposal returns the proposal or trade-off of an ImageUpdate, or nil if it has none that a common scan of both images has proven.
func Proposal(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	if p := u.Status.Offer(); p != nil && p.Verdict.IsGain() && p.RunningIn == "" && len(u.Spec.Containers) > 0 {
		return p
	}
	return nil
}

// IsOutdated reports whether the latest search in the registry no longer found the proposed image. The proposal stays until the next scan
// ends, but its tag may have been deleted or may refer to an image that was never scanned.
func IsOutdated(u *candorv1alpha1.ImageUpdate) bool {
	return len(u.Status.Candidates) > 0 && !slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return Identify(&c) == Identify(u.Status.Offer())
	})
}

// NewQuery returns the experiment for an ImageUpdate that has a Subject, without its containers and sources.
func NewQuery(u *candorv1alpha1.ImageUpdate, repo *candorv1alpha1.GitOpsRepo) manifest.Query {
	current, proposed := images(u)
	return manifest.Query{
		Current: current, Proposed: proposed, Namespace: u.Namespace, Paths: Paths(repo), File: cleanPath(repo.Path), YAMLPath: repo.YAMLPath,
	}
}

// ImageOf returns an image as a manifest names it.
func ImageOf(a candorv1alpha1.Artifact) manifest.Image {
	return manifest.Image{Repository: path.Join(a.Registry, a.Repository), Tag: a.Tag, Digest: a.Digest}
}

func images(u *candorv1alpha1.ImageUpdate) (current, proposed manifest.Image) {
	current = ImageOf(u.Spec.Image)
	proposed = manifest.Image{Repository: current.Repository, Tag: Subject(u).Tag, Digest: Subject(u).Digest}
	if imageupdate.IsUnpublished(Subject(u)) {
		proposed.Digest = manifest.UnknownDigest
	}
	return current, proposed
}

// PlaceHash identifies a place in a repository, even if its line number changes.
func PlaceHash(repositoryHash string, p manifest.Place) string {
	return Hash(repositoryHash, p.File, p.Resource, p.YAMLPath)
}

// reasonsByOutcome has the reason of the condition for an experiment that found no edit, unless the image is not in Git.
var reasonsByOutcome = map[manifest.Outcome]string{
	manifest.Ambiguous:      candorv1alpha1.ReasonImageAmbiguous,
	manifest.NotEditable:    candorv1alpha1.ReasonImageNotEditable,
	manifest.NotPinned:      candorv1alpha1.ReasonRestartRequired,
	manifest.AlreadyUpdated: candorv1alpha1.ReasonRolloutPending,
	manifest.InvalidPaths:   candorv1alpha1.ReasonGitMisconfigured,
	manifest.NotRendered:    candorv1alpha1.ReasonRenderFailed,
}
