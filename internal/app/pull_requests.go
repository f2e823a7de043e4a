// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"flag"
	"fmt"
	"time"

	"github.com/candor-dev/candor/internal/controller/candor/pullrequest"
	"github.com/candor-dev/candor/internal/controller/candor/secrets"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/netguard"
)

// PullRequestOptions contains the options for pull requests.
type PullRequestOptions struct {
	// PollInterval is the time between checks of the Git server for each ImageUpdate.
	PollInterval time.Duration
}

func (o *PullRequestOptions) addFlags(fs *flag.FlagSet) {
	fs.DurationVar(&o.PollInterval, "pull-request-poll-interval", 15*time.Minute,
		"Interval between checks of each open pull request and its base branch. The minimum is 1s.")
}

func (o *PullRequestOptions) validate() error {
	if o.PollInterval < time.Second {
		return fmt.Errorf("--pull-request-poll-interval=%s: must be at least 1s", o.PollInterval)
	}
	return nil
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
	r := &pullrequest.Reconciler{
		Client: b.mgr.GetClient(), APIReader: b.mgr.GetAPIReader(), HTTP: client, Secrets: secrets.NewSecrets(b.mgr.GetAPIReader(), b.deps.Clock),
		Recorder: b.mgr.GetEventRecorder("candor"), Clock: b.deps.Clock, Metrics: pullrequest.NewMetrics(), Watchdog: b.watchdog,
		Cluster: b.options.Notify.ClusterName, PollInterval: b.options.PullRequests.PollInterval,
	}
	if err := registerMetrics(b.deps.Registry, r.Metrics.Collectors()); err != nil {
		return err
	}
	return r.SetupWithManager(b.mgr, b.controllerOptions(workers))
}
