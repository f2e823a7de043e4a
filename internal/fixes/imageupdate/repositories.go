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
		pattern, err := parseEntry(entry)
		if err != nil || !isOnServer(clone, pattern) || !matchesPath(pattern.Path, segments) {
			continue
		}
		last := len(segments) - 1
		repository := s.onServer(pattern)
		repository.Owner = path.Join(segments[:last]...)
		repository.Repo = segments[last]
		if last > 1 && repository.Provider != candorv1alpha1.GitProviderGitLab { // only GitLab has subgroups
			return nil
		}
		return repository
	}
	return nil
}

// GitServer returns the server and the Secret that all of the policy's pull requests use, or nil if the policy names no repository.
func (s *Settings) GitServer() *candorv1alpha1.GitOpsRepo {
	if !s.IsCluster() || len(s.Cluster.Repositories) == 0 {
		return s.GitOpsRepo
	}
	entry, err := parseEntry(s.Cluster.Repositories[0])
	if err != nil {
		return nil
	}
	return s.onServer(entry)
}

func parseEntry(entry string) (*url.URL, error) {
	if !strings.Contains(entry, "://") {
		entry = "https://" + entry
	}
	return url.Parse(entry)
}

// onServer returns the settings that all repositories on the server of a list's entry share.
func (s *Settings) onServer(entry *url.URL) *candorv1alpha1.GitOpsRepo {
	return &candorv1alpha1.GitOpsRepo{
		Provider: cmp.Or(s.Cluster.Provider, publicServers[entry.Host]), Host: entry.Scheme + "://" + entry.Host,
		MaxOpenPullRequests: s.Cluster.MaxOpenPullRequests, OmitVulnerabilities: s.Cluster.OmitVulnerabilities,
		SecretRef: candorv1alpha1.SecretReference{Name: cmp.Or(secretName(s.Cluster.SecretRef), candorv1alpha1.DefaultGitSecret)},
	}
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
