// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"flag"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/controller/candor/pullrequest"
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
	fs.StringVar(&o.ArgoNamespaces, "argocd-namespaces", strings.Join(origins.DefaultArgoNamespaces, ","),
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

func addPullRequests(b *builder, workers int) error {
	r := &pullrequest.Reconciler{
		Client: b.mgr.GetClient(), APIReader: b.apiReader, Git: b.fixes.git, Recorder: b.mgr.GetEventRecorder("candor"), Clock: b.deps.Clock,
		Metrics: b.fixes.pullRequestMetrics, Watchdog: b.watchdog, ClusterNamespace: b.providers.ClusterNamespace,
		Cluster: b.options.Notify.ClusterName, Page: b.options.Notify.UIURL, Process: b.process,
	}
	if err := registerMetrics(b.deps.Registry, r.Metrics.Collectors()); err != nil {
		return err
	}
	return r.SetupWithManager(b.mgr, b.controllerOptions(workers))
}
