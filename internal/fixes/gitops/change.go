// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package gitops decides which pull request an ImageUpdate needs, what it says, and whether the budgets allow it.
package gitops

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// maxListedPlaces is the maximum number of places in a message.
const maxListedPlaces = 10

var unsafeInBranch = regexp.MustCompile(`[^\w.-]+|\.{2,}`)

// Hash returns a short hash of values that can be encoded as JSON.
func Hash(values ...any) string {
	encoded, _ := json.Marshal(values)
	return fmt.Sprintf("%x", sha256.Sum256(encoded))[:24]
}

// IsAllowed reports whether an API's URL is on one of the hosts. A host without a port allows only HTTPS on port 443.
func IsAllowed(api *url.URL, hosts []string) bool {
	address := func(u *url.URL) string {
		host := strings.ToLower(u.Hostname())
		if host == "api.github.com" || strings.HasSuffix(host, ".ghe.com") {
			host = strings.TrimPrefix(host, "api.")
		}
		return net.JoinHostPort(host, cmp.Or(u.Port(), map[string]string{"https": "443", "http": "80"}[u.Scheme]))
	}
	return slices.ContainsFunc(hosts, func(host string) bool {
		host = strings.TrimSpace(host)
		hasScheme := strings.Contains(host, "://")
		if !hasScheme {
			host = "https://" + host
		}
		allowed, err := url.Parse(host)
		return err == nil && address(allowed) == address(api) &&
			(api.Scheme == "https" || allowed.Scheme == "http" || !hasScheme && allowed.Port() != "")
	})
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

// IsSearched reports whether a file in a listed directory is searched.
func IsSearched(file forge.File) bool {
	return path.Ext(file.Path) == ".yaml" || path.Ext(file.Path) == ".yml" || path.Base(file.Path) == "Kustomization"
}

// Proposal returns the proposal of an ImageUpdate, or nil if it has none that a common scan of both images has proven.
func Proposal(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	if p := u.Status.Proposal; p != nil && p.Verdict == candorv1alpha1.VerdictBetter && p.RunningIn == "" && len(u.Spec.Containers) > 0 {
		return p
	}
	return nil
}

// IsOutdated reports whether the latest search in the registry no longer found the proposed image. The proposal stays until the next scan
// ends, but its tag may have been deleted or may refer to an image that was never scanned.
func IsOutdated(u *candorv1alpha1.ImageUpdate) bool {
	return len(u.Status.Candidates) > 0 && !slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return c.Tag == u.Status.Proposal.Tag && c.Digest == u.Status.Proposal.Digest
	})
}

// NewQuery returns the search for an ImageUpdate that has a proposal.
func NewQuery(u *candorv1alpha1.ImageUpdate, repo *candorv1alpha1.GitOpsRepo) manifest.Query {
	name := path.Join(u.Spec.Image.Registry, u.Spec.Image.Repository)
	q := manifest.Query{
		Current:   manifest.Image{Repository: name, Tag: u.Spec.Image.Tag, Digest: u.Spec.Image.Digest},
		Proposed:  manifest.Image{Repository: name, Tag: u.Status.Proposal.Tag, Digest: u.Status.Proposal.Digest},
		Namespace: u.Namespace, File: cleanPath(repo.Path), YAMLPath: repo.YAMLPath,
	}
	for _, c := range u.Spec.Containers {
		q.Containers = append(q.Containers, manifest.Container{Kind: c.Kind, Workload: c.Name, Name: c.Container})
	}
	return q
}

// PlaceHash identifies a place in a repository, even if its line number changes.
func PlaceHash(repositoryHash string, p manifest.Place) string {
	return Hash(repositoryHash, p.File, p.Resource, p.YAMLPath)
}

// Branch returns the branch for an edit. It depends only on the change, so that all clusters choose the same branch. Changing this
// function would repeat all open and declined pull requests.
func Branch(base string, found manifest.Result) string {
	p, to := found.Places[0], found.Edit.Image
	name := unsafeInBranch.ReplaceAllString(strings.Trim(path.Base(p.Image.Repository)+"-"+to.Tag, ".-"), "-")
	return fmt.Sprintf("candor/%.80s-%.10s", name, Hash(base, p.File, p.Resource, p.YAMLPath, p.Image.Version(), to.Version()))
}

// Explain returns the reason and the message for a search that found no place to edit.
func Explain(q manifest.Query, result manifest.Result) (reason, message string) {
	var list []string
	for _, p := range result.Places[:min(len(result.Places), maxListedPlaces)] {
		list = append(list, fault.OneLine(p.String(), 400))
	}
	if more := len(result.Places) - len(list); more > 0 {
		list = append(list, fmt.Sprint(more, " more"))
	}
	places, image := strings.Join(list, ", "), q.Current.Repository+":"+cmp.Or(q.Current.Tag, q.Current.Digest)
	switch result.Outcome {
	case manifest.Ambiguous:
		return candorv1alpha1.ReasonImageAmbiguous,
			fmt.Sprintf("Several places set %s: %s. Select one with gitOpsRepo.paths, or with path and yamlPath.", image, places)
	case manifest.NotEditable:
		return candorv1alpha1.ReasonImageNotEditable, fmt.Sprintf("Candor cannot edit %s. Change the tag to %s yourself.", places, q.Proposed.Tag)
	case manifest.AlreadyUpdated:
		return candorv1alpha1.ReasonRolloutPending, fmt.Sprintf("Git already sets the proposed image in %s. Deploy that commit.", places)
	case manifest.NotPinned:
		return candorv1alpha1.ReasonRolloutPending,
			fmt.Sprintf("The tag in %s was pushed again, so Git needs no change. Restart the workload with imagePullPolicy Always.", places)
	}
	if places != "" {
		image += "; Candor found only " + places
	}
	return candorv1alpha1.ReasonImageNotInGit,
		fmt.Sprintf("No file sets %s. Check gitOpsRepo.paths, and that a file has both the repository and the tag.", image)
}
