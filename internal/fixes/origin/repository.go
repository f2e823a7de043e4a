// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin

import (
	"cmp"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// RemedyGitOpsRepo is the next step if an origin does not lead to Git.
const RemedyGitOpsRepo = "To name the repository yourself, set gitOpsRepo in a SignalPolicy of this namespace."

var (
	scpURL      = regexp.MustCompile(`^([^/:]+@)?([^/:@]+):/?([^/].*)$`)
	pathSegment = regexp.MustCompile(`^[\w.-]*[\w-][\w.-]*$`)
	azureURL    = regexp.MustCompile(`[@/.](dev\.azure|visualstudio)\.com[:/]|/_git/`)
	// bitbucketURL matches the cloud service, and the path for HTTPS and the default port for SSH of Bitbucket Data Center.
	bitbucketURL = regexp.MustCompile(`[@/.]bitbucket\.org[:/]|^https?://[^/]+(/bitbucket)?/scm/[^/]+/[^/]+/?$|^ssh://[^/]+:7999/`)
	// sshHosts maps the hosts that offer SSH on port 443 to their servers.
	sshHosts = map[string]string{"ssh.github.com": "github.com", "altssh.gitlab.com": "gitlab.com"}
)

// Repository is the normalized URL of a Git repository. It has no credentials.
type Repository struct {
	// Host is in lowercase. It has a port only if the URL uses HTTP or HTTPS on another port than the default.
	Host string
	// Path has at least two segments, and no .git suffix.
	Path string
	// IsSSH is true if the URL says nothing about the port of the server's API.
	IsSSH bool
}

// ParseRepository parses an HTTP, HTTPS, SSH or scp-style URL. The boolean is false if the text is not the URL of a repository.
func ParseRepository(address string) (Repository, bool) {
	if match := scpURL.FindStringSubmatch(address); match != nil && !strings.Contains(address, "://") {
		address = "ssh://" + match[2] + "/" + match[3]
	}
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" || !slices.Contains([]string{"http", "https", "ssh"}, u.Scheme) {
		return Repository{}, false
	}
	r := Repository{Host: hostOf(u), Path: strings.TrimSuffix(strings.Trim(u.Path, "/"), ".git"), IsSSH: u.Scheme == "ssh"}
	if r.IsSSH {
		r.Host = withoutPort(r.Host)
		r.Host = cmp.Or(sshHosts[r.Host], r.Host)
	}
	segments := strings.Split(r.Path, "/")
	if len(segments) < 2 || slices.ContainsFunc(segments, func(s string) bool { return !pathSegment.MatchString(s) }) {
		return Repository{}, false
	}
	return r, true
}

func hostOf(u *url.URL) string {
	return strings.TrimSuffix(strings.ToLower(u.Host), map[string]string{"https": ":443", "http": ":80"}[u.Scheme])
}

func withoutPort(host string) string {
	return strings.TrimSuffix(host, ":"+(&url.URL{Host: host}).Port())
}

// repositoryOf does not repeat the address in its error, because the address can contain a password.
func repositoryOf(source Ref, address string) (Repository, error) {
	r, isValid := ParseRepository(address)
	if server := findUnsupportedServer(address); server != "" {
		return r, problemf(candorv1alpha1.ReasonOriginNotSupported,
			"The URL in %s names a repository on %s, where Candor cannot open pull requests. Make the proposed change yourself.", source, server)
	}
	if !isValid {
		return r, problemf(candorv1alpha1.ReasonOriginNotSupported,
			"The URL in %s does not name a repository on GitHub, GitLab or Gitea. %s", source, RemedyGitOpsRepo)
	}
	return r, nil
}

// findUnsupportedServer returns the name of the product that has a repository, or "".
func findUnsupportedServer(address string) string {
	address = strings.ToLower(address)
	switch {
	case azureURL.MatchString(address):
		return "Azure DevOps"
	// A group on GitLab can be named scm.
	case bitbucketURL.MatchString(address) && !strings.Contains(address, "gitlab"):
		return "Bitbucket"
	}
	return ""
}

// String returns the host and the path, such as "github.com/shop/deploy".
func (r Repository) String() string { return path.Join(r.Host, r.Path) }

// Is reports whether two URLs name the same repository.
func (r Repository) Is(other Repository) bool {
	if r.IsSSH || other.IsSSH {
		r.Host, other.Host = withoutPort(r.Host), withoutPort(other.Host)
	}
	return r.Host == other.Host && strings.EqualFold(r.Path, other.Path)
}

// URL returns a clone URL.
func (r Repository) URL() string {
	if r.IsSSH {
		return "ssh://" + r.String()
	}
	return "https://" + r.String()
}

func (g Git) isOnBranchOf(other Git) bool {
	return g.Repository.Is(other.Repository) && g.Branch == other.Branch
}

// Pinned returns the problem of a source whose field selects something other than a branch.
func Pinned(source Ref, field, value string) *Problem {
	return problemf(candorv1alpha1.ReasonSourcePinned, "%s is pinned to %q in %s, so a merged pull request would not be deployed. "+
		"Set that field to a revision with the new image, or deploy a branch.", source, value, field)
}
