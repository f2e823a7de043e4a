// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"fmt"
	"net/http"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"

	"github.com/candor-dev/candor/internal/cluster/chartsource"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/controller/candor/imageupdate"
	"github.com/candor-dev/candor/internal/controller/candor/pullrequest"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/fixes/scan/apiscan"
)

// fixClients holds the clients of the imageupdate and pullrequest controllers. Each exists once, so that its rate limit, its pauses and its
// metric cover the requests of both.
type fixClients struct {
	registries *registry.Client
	charts     *chartsource.Opener
	origins    *origins.Reader
	discovery  *origins.Discovery
	scanAPIs   map[string]*apiscan.Runner
	// git is nil if the pullrequest controller is disabled.
	git *gitaccess.Client

	updateMetrics      *imageupdate.Metrics
	pullRequestMetrics *pullrequest.Metrics
}

// newFixClients returns only the scanAPIs, which a policy's status needs, if both controllers are disabled.
func (b *builder) newFixClients() (fixClients, error) {
	if !b.options.isEnabled("imageupdate") && !b.options.isEnabled("pullrequest") {
		return fixClients{scanAPIs: b.newScanAPIs()}, nil
	}
	apis, err := discovery.NewDiscoveryClientForConfigAndClient(b.mgr.GetConfig(), b.mgr.GetHTTPClient())
	if err != nil {
		return fixClients{}, fmt.Errorf("creating the discovery client: %w", err)
	}
	c := fixClients{
		scanAPIs:           b.newScanAPIs(),
		origins:            b.newOriginReader(),
		discovery:          &origins.Discovery{Client: apis, Clock: b.deps.Clock},
		updateMetrics:      imageupdate.NewMetrics(),
		pullRequestMetrics: pullrequest.NewMetrics(),
	}
	c.registries, err = b.options.Fixes.newRegistry(b.deps.Clock, c.updateMetrics.CountRequest, b.caFiles...)
	if err != nil {
		return fixClients{}, err
	}
	c.charts, err = b.newChartOpener(c.registries)
	if err != nil {
		return fixClients{}, err
	}
	if b.options.isEnabled("pullrequest") {
		c.git, err = b.newGitClient(c)
		if err != nil {
			return fixClients{}, err
		}
	}
	return c, registerMetrics(b.deps.Registry, c.updateMetrics.Collectors())
}

// newChartOpener uses the guard for registries, because tenants choose chart repositories.
func (b *builder) newChartOpener(registries *registry.Client) (*chartsource.Opener, error) {
	out := b.options.Fixes.outbound()
	guard, err := out.newGuard()
	if err != nil {
		return nil, err
	}
	httpClient, err := out.newHTTPClient(guard, charts.MaxIndexBytes, b.caFiles...)
	if err != nil {
		return nil, err
	}
	return &chartsource.Opener{Charts: charts.NewClient(httpClient, registries, b.deps.Clock), Secrets: b.secrets}, nil
}

// newGitClient allows private networks, because the administrator lists each host in the OperatingPolicy.
func (b *builder) newGitClient(c fixClients) (*gitaccess.Client, error) {
	out := outbound{prefix: "git", profile: netguard.Administrator, maxRedirects: 3, sameOrigin: true}
	guard, err := netguard.New(out.profile, netguard.Options{})
	if err != nil {
		return nil, err
	}
	httpClient, err := out.newHTTPClient(guard, forge.MaxResponse, b.caFiles...)
	if err != nil {
		return nil, err
	}
	return &gitaccess.Client{
		HTTP: httpClient, Secrets: b.secrets, Clock: b.deps.Clock, Origins: c.origins, Renderer: b.deps.Renderer, Charts: c.charts,
		Capabilities: c.discovery.Capabilities, CountRequest: c.pullRequestMetrics.CountRequest,
		PollInterval: b.options.PullRequests.PollInterval,
	}, nil
}

func (b *builder) newOriginReader() *origins.Reader {
	reader := &origins.Reader{
		API: b.apiReader, Cache: b.mgr.GetCache(), Clock: b.deps.Clock, ArgoNamespaces: b.options.PullRequests.argoNamespaces(),
	}
	if name := b.options.PullRequests.HubSecret; name != "" {
		reader.Hub = &origins.Hub{
			Secrets: b.secrets, NewClient: b.newHubClient, Clock: b.deps.Clock,
			Secret: types.NamespacedName{Namespace: b.providers.ClusterNamespace, Name: name},
		}
	}
	return reader
}

// newHubClient allows private networks, because the administrator writes the kubeconfig.
func (b *builder) newHubClient(ca []byte) (*http.Client, error) {
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	if err != nil {
		return nil, err
	}
	return egress.NewClient(egress.Options{
		Guard: guard, Proxy: http.ProxyFromEnvironment, CABundle: ca, CAFiles: b.caFiles, MaxBody: origins.MaxHubResponse,
	})
}
