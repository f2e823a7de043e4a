// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"flag"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/discovery"

	"github.com/candor-dev/candor/internal/controller/candor/gitaccess"
	"github.com/candor-dev/candor/internal/controller/candor/origins"
	"github.com/candor-dev/candor/internal/controller/candor/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/netguard"
)

// PullRequestOptions contains the options for pull requests.
type PullRequestOptions struct {
	// PollInterval is the time between checks of the Git server for each ImageUpdate.
	PollInterval time.Duration
	// ArgoNamespaces is a comma-separated list of the namespaces in which Argo CD may run.
	ArgoNamespaces string
}

func (o *PullRequestOptions) addFlags(fs *flag.FlagSet) {
	fs.DurationVar(&o.PollInterval, "pull-request-poll-interval", 15*time.Minute,
		"Interval between checks of each open pull request and its base branch. The minimum is 1s.")
	fs.StringVar(&o.ArgoNamespaces, "argocd-namespaces", strings.Join(origins.DefaultArgoNamespaces, ","),
		"Comma-separated list of the namespaces in which Candor looks for the Argo CD Application that deploys a workload.")
}

func (o *PullRequestOptions) validate() error {
	if o.PollInterval < time.Second {
		return fmt.Errorf("--pull-request-poll-interval=%s: must be at least 1s", o.PollInterval)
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

func (b *builder) originReader() *origins.Reader {
	return &origins.Reader{API: b.mgr.GetAPIReader(), ArgoNamespaces: b.options.PullRequests.argoNamespaces()}
}

// kubeVersion returns the version of the API server.
func (b *builder) kubeVersion() (string, error) {
	client, err := discovery.NewDiscoveryClientForConfigAndClient(b.mgr.GetConfig(), b.mgr.GetHTTPClient())
	if err != nil {
		return "", err
	}
	version, err := client.ServerVersion()
	if err != nil {
		return "", err
	}
	return version.GitVersion, nil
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
	metrics := pullrequest.NewMetrics()
	b.git = &gitaccess.Client{
		HTTP: client, Secrets: charts.Secrets, Clock: b.deps.Clock, Origins: b.originReader(), Renderer: b.deps.Renderer, Charts: charts,
		KubeVersion: b.kubeVersion, CountRequest: metrics.CountRequest, PollInterval: b.options.PullRequests.PollInterval,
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
