// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// publicServers maps the hosts for which a ClusterSignalPolicy needs no provider.
var publicServers = map[string]candorv1alpha1.GitProvider{
	"github.com": candorv1alpha1.GitProviderGitHub, "gitlab.com": candorv1alpha1.GitProviderGitLab, "codeberg.org": candorv1alpha1.GitProviderGitea,
}

var (
	// scpAddress matches an address such as git@github.com:shop/deploy.git.
	scpAddress = regexp.MustCompile(`^(?:[^@/:]+@)?([^@/:]+):([^/].*)$`)
	// pathSegment excludes the characters with which a name could refer to another path of the server's API.
	pathSegment = regexp.MustCompile(`^\.?[A-Za-z0-9_-][A-Za-z0-9_.-]*$`)
)

// ListedRepository returns the repository with the given clone URL if a ClusterSignalPolicy lists it, or nil. Teams choose the URL, so the
// result has the scheme and the server of the list. Its Secret is in s.Namespace, and its BaseBranch is unset.
func (s *Settings) ListedRepository(cloneURL string) *candorv1alpha1.GitOpsRepo {
	clone, err := url.Parse(scpAddress.ReplaceAllString(cloneURL, "ssh://$1/$2"))
	if !s.IsCluster() || err != nil {
		return nil
	}
	segments := splitRepository(clone.Path)
	if len(segments) < 2 || slices.ContainsFunc(segments, func(segment string) bool { return !pathSegment.MatchString(segment) }) {
		return nil
	}
	for _, entry := range s.Cluster.Repositories {
		if !strings.Contains(entry, "://") {
			entry = "https://" + entry
		}
		pattern, err := url.Parse(entry)
		if err != nil || !isSameServer(pattern, clone) || !matchesRepository(splitRepository(pattern.Path), segments) {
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

func splitRepository(urlPath string) []string {
	return strings.Split(strings.TrimSuffix(strings.Trim(urlPath, "/"), ".git"), "/")
}

// isSameServer ignores the port of SSH, which differs from that of the API.
func isSameServer(pattern, clone *url.URL) bool {
	port := func(u *url.URL) string {
		if u.Port() == "80" && u.Scheme == "http" || u.Port() == "443" && u.Scheme == "https" {
			return ""
		}
		return u.Port()
	}
	if !strings.EqualFold(pattern.Hostname(), clone.Hostname()) {
		return false
	}
	return clone.Scheme == "ssh" || port(pattern) == port(clone)
}

// matchesRepository ignores case, as all three providers do.
func matchesRepository(pattern, segments []string) bool {
	if last := len(pattern) - 1; pattern[last] == "**" && len(segments) > last {
		pattern, segments = pattern[:last], segments[:last]
	}
	return slices.EqualFunc(pattern, segments, func(p, segment string) bool {
		isMatch, _ := path.Match(strings.ToLower(p), strings.ToLower(segment))
		return isMatch
	})
}
