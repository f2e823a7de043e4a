// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"

	"github.com/candor-dev/candor/internal/controller/candor/status"
	"github.com/candor-dev/candor/internal/controller/candor/vexsource"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/findings/textfile"
	candorwebhook "github.com/candor-dev/candor/internal/webhook/candor/v1alpha1"
)

// vexWorkers is the minimum number of workers for VEXSources, so that a slow server does not delay the other sources.
const vexWorkers = 4

// addSuppressions adds the controllers for Suppressions, ClusterSuppressions and VEXSources.
func addSuppressions(b *builder, workers int) error {
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	if err != nil {
		return err
	}
	// Allow redirects, because documents are often published as release assets.
	httpClient, err := outbound{profile: netguard.Administrator, maxRedirects: 3}.newHTTPClient(guard, textfile.MaxBytes+1, b.caFiles...)
	if err != nil {
		return err
	}
	c, clock := b.mgr.GetClient(), b.deps.Clock
	sources := &vexsource.Reconciler{
		Client: c, APIReader: b.apiReader, HTTP: httpClient, Cluster: b.cluster, Exploits: b.exploits, Clock: clock,
	}
	return errors.Join(
		(&status.SuppressionReconciler{Client: c, Clock: clock}).SetupWithManager(b.mgr, b.controllerOptions(workers)),
		(&status.ClusterSuppressionReconciler{Client: c, Clock: clock}).SetupWithManager(b.mgr, b.controllerOptions(workers)),
		sources.SetupWithManager(b.mgr, b.controllerOptions(max(workers, vexWorkers))),
	)
}

func serveSuppressions(b *builder) error {
	return candorwebhook.SetupSuppressionWebhooks(b.mgr, b.deps.Clock)
}
