// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
)

// Provider is the name of a type of Git server in a policy.
type Provider string

// The supported types of Git server. Forgejo has the same API as Gitea.
const (
	GitHub Provider = "github"
	GitLab Provider = "gitlab"
	Gitea  Provider = "gitea"
)

var servers = map[Provider]*Server{GitHub: &gitHubServer, GitLab: &gitLabServer, Gitea: &giteaServer}

// Server is what differs between the types of Git server. Each type has one file, with its Server and its Repository.
type Server struct {
	// HasSubgroups is true if a repository's owner can have several segments.
	HasSubgroups bool
	// ChecksAccess is a sentence that names the permissions for reading checks. It is empty if they need none of their own.
	ChecksAccess string

	// publicHost is the host for which a policy needs no provider.
	publicHost string
	// defaultURL applies if a policy names no host. It can be empty.
	defaultURL string
	// apiPath is the path of the API below the server's URL.
	apiPath string
	// hasAPIHost, if set, reports whether a server's API is on the host api.HOST instead.
	hasAPIHost func(host string) bool
	// acceptsApp is true if Options.App can replace the token.
	acceptsApp bool

	// connect returns a client that sends all requests through t.
	connect func(t *transport) (Repository, error)
	// checkCredentials implements CheckCredentials.
	checkCredentials func(ctx context.Context, t *transport) error
	// advise returns the remedy that follows from a failed request, or "" if none does.
	advise func(f failure) string
}

// ServerOf returns the type of server for a provider, which defaults to GitHub. The result is empty for an unknown provider.
func ServerOf[P ~string](provider P) *Server {
	return cmp.Or(servers[cmp.Or(Provider(provider), GitHub)], &Server{})
}

// ProviderOf returns the provider of a public host, such as gitlab.com, or "".
func ProviderOf(host string) Provider {
	for provider, server := range servers {
		if server.publicHost == host {
			return provider
		}
	}
	return ""
}

// WebHost returns the host of the repositories whose API is on a host.
func WebHost(apiHost string) string {
	host := strings.TrimPrefix(apiHost, "api.")
	for _, server := range servers {
		if server.hasAPIHost != nil && server.hasAPIHost(host) {
			return host
		}
	}
	return apiHost
}

func isServerURL(u *url.URL) bool {
	isHTTP := u.Scheme == "https" || u.Scheme == "http"
	hasExtras := u.User != nil || u.RawQuery != "" || u.Fragment != ""
	return isHTTP && u.Hostname() != "" && !hasExtras
}

// APIURL returns the base URL of a server's API, which ends with a slash. The provider defaults to GitHub.
func APIURL(provider Provider, host string) (*url.URL, error) {
	provider = cmp.Or(provider, GitHub)
	server, isKnown := servers[provider]
	if !isKnown {
		return nil, fmt.Errorf("provider %q must be one of %q", provider, slices.Sorted(maps.Keys(servers)))
	}
	u, err := url.Parse(cmp.Or(host, server.defaultURL))
	if err != nil || !isServerURL(u) {
		return nil, fmt.Errorf("host must be the %s server's URL without credentials, such as https://git.example.com", provider)
	}
	u.Host = strings.TrimSuffix(strings.ToLower(u.Host), map[string]string{"https": ":443", "http": ":80"}[u.Scheme])
	if web := WebHost(u.Host); server.hasAPIHost != nil && server.hasAPIHost(web) {
		return &url.URL{Scheme: "https", Host: "api." + web, Path: "/"}, nil
	}
	root := strings.TrimSuffix(strings.TrimRight(u.Path, "/"), server.apiPath)
	return &url.URL{Scheme: u.Scheme, Host: u.Host, Path: root + server.apiPath + "/"}, nil
}

// CheckCredentials reports whether the server accepts the credentials, with one read that needs no repository. It returns a *DeniedError
// if the response shows that they cannot write.
func CheckCredentials(ctx context.Context, o Options) error {
	t, err := newTransport(o)
	if err != nil {
		return err
	}
	return t.server.checkCredentials(ctx, t)
}
