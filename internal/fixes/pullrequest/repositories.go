// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"net"
	"net/url"
	"path"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

// ListedRepository returns the repository with the given clone URL if a ClusterSignalPolicy lists it, or nil. Teams choose the URL, so the
// result has the scheme and the server of the list. Its Secret is in s.Namespace, and its BaseBranch is unset.
func ListedRepository(s *imageupdate.Settings, cloneURL string) *candorv1alpha1.GitOpsRepo {
	clone, isValid := origin.ParseRepository(cloneURL)
	if !s.IsCluster() || !isValid {
		return nil
	}
	segments := strings.Split(clone.Path, "/")
	for _, entry := range s.Cluster.Repositories {
		pattern, err := parseEntry(entry)
		if err != nil || !isOnServer(clone, pattern) || !imageupdate.MatchesPath(pattern.Path, segments) {
			continue
		}
		last := len(segments) - 1
		repository := onServer(s.Cluster, pattern)
		repository.Owner = path.Join(segments[:last]...)
		repository.Repo = segments[last]
		if last > 1 && !forge.ServerOf(repository.Provider).HasSubgroups {
			return nil
		}
		return repository
	}
	return nil
}

// AdviseOnUnlisted returns the remedy for a repository that a ClusterSignalPolicy does not list.
func AdviseOnUnlisted(fixes *candorv1alpha1.ClusterFixes, repository origin.Repository) string {
	for _, entry := range fixes.Repositories {
		pattern, err := parseEntry(entry)
		if err != nil {
			continue
		}
		isElsewhere := !isOnServer(repository, pattern) // all entries have the same server
		isInSubgroup := strings.HasSuffix(entry, "/*") && imageupdate.MatchesPath(pattern.Path+"*", strings.Split(repository.Path, "/"))
		switch {
		case isElsewhere && repository.IsSSH:
			return "If that is the SSH host of " + pattern.Host + ", deploy from the repository's HTTPS URL instead. " + origin.RemedyGitOpsRepo
		case isElsewhere:
			return "That policy's token is only for " + pattern.Host + ". " + origin.RemedyGitOpsRepo
		case isInSubgroup && forge.ServerOf(onServer(fixes, pattern).Provider).HasSubgroups:
			return "To include subgroups, an administrator can change " + entry + " to " + entry + "* in spec.fixes.repositories."
		}
	}
	return "An administrator can add it to spec.fixes.repositories."
}

// GitServer returns the server and the Secret that all of the policy's pull requests use, or nil if the policy names no repository.
func GitServer(s *imageupdate.Settings) *candorv1alpha1.GitOpsRepo {
	if !s.IsCluster() || len(s.Cluster.Repositories) == 0 {
		return s.GitOpsRepo
	}
	entry, err := parseEntry(s.Cluster.Repositories[0])
	if err != nil {
		return nil
	}
	return onServer(s.Cluster, entry)
}

func parseEntry(entry string) (*url.URL, error) {
	if !strings.Contains(entry, "://") {
		entry = "https://" + entry
	}
	return url.Parse(entry)
}

// onServer returns the settings that all repositories on the server of a list's entry share.
func onServer(fixes *candorv1alpha1.ClusterFixes, entry *url.URL) *candorv1alpha1.GitOpsRepo {
	secret := ptr.Deref(fixes.SecretRef, candorv1alpha1.SecretReference{})
	return &candorv1alpha1.GitOpsRepo{
		Provider: cmp.Or(fixes.Provider, candorv1alpha1.GitProvider(forge.ProviderOf(entry.Host))), Host: entry.Scheme + "://" + entry.Host,
		MaxOpenPullRequests: fixes.MaxOpenPullRequests, OmitVulnerabilities: fixes.OmitVulnerabilities,
		SecretRef: candorv1alpha1.SecretReference{Name: cmp.Or(secret.Name, candorv1alpha1.DefaultGitSecret)},
	}
}

// isOnServer reports whether a repository is on the server of a list's entry.
func isOnServer(repository origin.Repository, entry *url.URL) bool {
	listed, isValid := origin.ParseRepository(entry.Scheme + "://" + entry.Host + "/" + repository.Path)
	return isValid && listed.Is(repository)
}

// IsRepository reports whether an origin's repository is the one that a SignalPolicy names.
func IsRepository(repo *candorv1alpha1.GitOpsRepo, other origin.Repository) bool {
	api, err := forge.APIURL(forge.Provider(repo.Provider), repo.Host)
	if err != nil {
		return false
	}
	prefix := path.Join(api.Path, "../..")
	if other.IsSSH {
		prefix = ""
	}
	named, isValid := origin.ParseRepository(api.Scheme + "://" + path.Join(forge.WebHost(api.Host), prefix, repo.Owner, repo.Repo))
	return isValid && named.Is(other)
}

// IsAllowed reports whether an API's URL is on one of the hosts. A host without a port allows only HTTPS on port 443.
func IsAllowed(api *url.URL, hosts []string) bool {
	address := func(u *url.URL) string {
		host := forge.WebHost(strings.ToLower(u.Hostname()))
		return net.JoinHostPort(host, cmp.Or(u.Port(), map[string]string{"https": "443", "http": "80"}[u.Scheme]))
	}
	return slices.ContainsFunc(hosts, func(host string) bool {
		host = strings.TrimSpace(host)
		allowed, err := parseEntry(host)
		if err != nil || address(allowed) != address(api) {
			return false
		}
		isHostAndPort := !strings.Contains(host, "://") && allowed.Port() != ""
		allowsPlainHTTP := allowed.Scheme == "http" || isHostAndPort
		return api.Scheme == "https" || allowsPlainHTTP
	})
}
