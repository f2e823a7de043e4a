// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"flag"
	"fmt"
	"net/http"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/discovery"

	"github.com/candor-dev/candor/internal/cluster/deployers"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/controller/candor/pullrequest"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/netguard"
)

// PullRequestOptions contains the options for pull requests.
type PullRequestOptions struct {
	// PollInterval is the time between checks of the Git server for each ImageUpdate.
	PollInterval time.Duration
	// ArgoNamespaces is a comma-separated list of the namespaces in which Argo CD may run.
	ArgoNamespaces string
	// HubSecret is the name of the Secret for an Argo CD in another cluster. It is empty if there is none.
	HubSecret string
}

func (o *PullRequestOptions) addFlags(fs *flag.FlagSet) {
	fs.DurationVar(&o.PollInterval, "pull-request-poll-interval", 15*time.Minute,
		"Interval between checks of each open pull request and its base branch. The minimum is 1s.")
	fs.StringVar(&o.ArgoNamespaces, "argocd-namespaces", strings.Join(deployers.DefaultArgoNamespaces, ","),
		"Comma-separated list of the namespaces in which Candor looks for the Argo CD Application that deploys a workload.")
	fs.StringVar(&o.HubSecret, "argocd-hub-secret", "",
		"Name of a Secret in the cluster resource namespace for an Argo CD in another cluster. Its key kubeconfig has a read-only kubeconfig "+
			"for that cluster, and its key destination has the name or URL of this cluster in the Applications.")
}

func (o *PullRequestOptions) validate() error {
	if o.PollInterval < time.Second {
		return fmt.Errorf("--pull-request-poll-interval=%s: must be at least 1s", o.PollInterval)
	}
	if o.HubSecret != "" && len(validation.IsDNS1123Subdomain(o.HubSecret)) > 0 {
		return fmt.Errorf("--argocd-hub-secret: %q is not the name of a Secret", o.HubSecret)
	}
	for _, name := range o.argoNamespaces() {
		if len(validation.IsDNS1123Label(name)) > 0 {
			return fmt.Errorf("--argocd-namespaces: %q is not the name of a namespace", name)
		}
	}
	return nil
}

func (o *PullRequestOptions) argoNamespaces() []string {
	return strings.Fields(strings.ReplaceAll(o.ArgoNamespaces, ",", " "))
}

func (b *builder) originReader() *deployers.Reader {
	reader := &deployers.Reader{API: b.mgr.GetAPIReader(), ArgoNamespaces: b.options.PullRequests.argoNamespaces()}
	if name := b.options.PullRequests.HubSecret; name != "" {
		reader.Hub = &deployers.Hub{
			Secrets: secrets.NewSecrets(b.mgr.GetAPIReader(), b.deps.Clock), NewClient: b.newHubClient, Clock: b.deps.Clock,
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
		Guard: guard, Proxy: http.ProxyFromEnvironment, CABundle: ca, CAFiles: b.caFiles, MaxBody: deployers.MaxHubResponse,
	})
}

// clusterDiscovery returns the Discovery that all controllers share.
func (b *builder) clusterDiscovery() (*deployers.Discovery, error) {
	if b.discovery != nil {
		return b.discovery, nil
	}
	client, err := discovery.NewDiscoveryClientForConfigAndClient(b.mgr.GetConfig(), b.mgr.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	b.discovery = &deployers.Discovery{Client: client, Clock: b.deps.Clock}
	return b.discovery, nil
}

func addPullRequests(b *builder, workers int) error {
	// Private networks are allowed, because the administrator lists each host in the OperatingPolicy.
	out := outbound{prefix: "git", profile: netguard.Administrator, maxRedirects: 3, sameOrigin: true}
	guard, err := netguard.New(out.profile, netguard.Options{})
	if err != nil {
		return err
	}
	client, err := out.newHTTPClient(guard, forge.MaxResponse, b.caFiles...)
	if err != nil {
		return err
	}
	charts, err := b.chartOpener()
	if err != nil {
		return err
	}
	cluster, err := b.clusterDiscovery()
	if err != nil {
		return err
	}
	metrics := pullrequest.NewMetrics()
	b.git = &gitaccess.Client{
		HTTP: client, Secrets: charts.Secrets, Clock: b.deps.Clock, Origins: b.originReader(), Renderer: b.deps.Renderer, Charts: charts,
		Capabilities: cluster.Capabilities, CountRequest: metrics.CountRequest, PollInterval: b.options.PullRequests.PollInterval,
	}
	r := &pullrequest.Reconciler{
		Client: b.mgr.GetClient(), APIReader: b.mgr.GetAPIReader(), Git: b.git, Recorder: b.mgr.GetEventRecorder("candor"), Clock: b.deps.Clock,
		Metrics: metrics, Watchdog: b.watchdog, ClusterNamespace: b.providers.ClusterNamespace, Cluster: b.options.Notify.ClusterName,
		Page: b.options.Notify.UIURL, Process: b.process,
	}
	if err := registerMetrics(b.deps.Registry, r.Metrics.Collectors()); err != nil {
		return err
	}
	return r.SetupWithManager(b.mgr, b.controllerOptions(workers))
}
