// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"net/url"
	"path"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

// publicServers maps the hosts for which a ClusterSignalPolicy needs no provider.
var publicServers = map[string]candorv1alpha1.GitProvider{
	"github.com": candorv1alpha1.GitProviderGitHub, "gitlab.com": candorv1alpha1.GitProviderGitLab, "codeberg.org": candorv1alpha1.GitProviderGitea,
}

// ListedRepository returns the repository with the given clone URL if a ClusterSignalPolicy lists it, or nil. Teams choose the URL, so the
// result has the scheme and the server of the list. Its Secret is in s.Namespace, and its BaseBranch is unset.
func (s *Settings) ListedRepository(cloneURL string) *candorv1alpha1.GitOpsRepo {
	clone, isValid := origin.ParseRepository(cloneURL)
	if !s.IsCluster() || !isValid {
		return nil
	}
	segments := strings.Split(clone.Path, "/")
	for _, entry := range s.Cluster.Repositories {
		if !strings.Contains(entry, "://") {
			entry = "https://" + entry
		}
		pattern, err := url.Parse(entry)
		if err != nil || !isOnServer(clone, pattern) || !matchesPath(pattern.Path, segments) {
			continue
		}
		last := len(segments) - 1
		repository := &candorv1alpha1.GitOpsRepo{
			Provider: cmp.Or(s.Cluster.Provider, publicServers[pattern.Host]), Host: pattern.Scheme + "://" + pattern.Host,
			Owner: path.Join(segments[:last]...), Repo: segments[last],
			MaxOpenPullRequests: s.Cluster.MaxOpenPullRequests, OmitVulnerabilities: s.Cluster.OmitVulnerabilities,
			SecretRef: candorv1alpha1.SecretReference{Name: cmp.Or(secretName(s.Cluster.SecretRef), candorv1alpha1.DefaultGitSecret)},
		}
		if last > 1 && repository.Provider != candorv1alpha1.GitProviderGitLab { // only GitLab has subgroups
			return nil
		}
		return repository
	}
	return nil
}

// isOnServer reports whether a repository is on the server of a list's entry.
func isOnServer(repository origin.Repository, entry *url.URL) bool {
	onServer, isValid := origin.ParseRepository(entry.Scheme + "://" + entry.Host + "/" + repository.Path)
	return isValid && onServer.Is(repository)
}

// matchesPath ignores case, as all three providers do.
func matchesPath(entryPath string, segments []string) bool {
	pattern := strings.Split(strings.TrimSuffix(strings.Trim(strings.ToLower(entryPath), "/"), ".git"), "/")
	if last := len(pattern) - 1; pattern[last] == "**" && len(segments) > last {
		pattern, segments = pattern[:last], segments[:last]
	}
	return slices.EqualFunc(pattern, segments, func(p, segment string) bool {
		isMatch, _ := path.Match(p, strings.ToLower(segment))
		return isMatch
	})
}
