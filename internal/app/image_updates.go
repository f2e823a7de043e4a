// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"flag"
	"net/http"

	"github.com/candor-dev/candor/internal/controller/candor/secrets"
	"github.com/candor-dev/candor/internal/controller/candor/update"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/netguard"
)

// FixesOptions contains the options for image updates.
type FixesOptions struct {
	// RegistryAllowCIDRs is a comma-separated list of private networks in which Candor can contact registries.
	RegistryAllowCIDRs string
}

func (o *FixesOptions) addFlags(fs *flag.FlagSet) {
	fs.StringVar(&o.RegistryAllowCIDRs, "registry-allow-cidrs", "",
		"Comma-separated list of private, link-local or reserved networks in which Candor can list the tags of image registries.")
}

// newRegistryClient uses the guard for tenants, because they choose the images of their workloads. Registries redirect to blob storage.
func (o *FixesOptions) newRegistryClient(shared ...*egress.CAFile) (*http.Client, error) {
	out := outbound{prefix: "registry", profile: netguard.Tenant, allow: o.RegistryAllowCIDRs, maxRedirects: 3}
	guard, err := out.newGuard()
	if err != nil {
		return nil, err
	}
	return out.newHTTPClient(guard, registry.MaxResponseBytes, shared...)
}

func (o *FixesOptions) validate() error {
	_, err := o.newRegistryClient()
	return err
}

func addImageUpdates(b *builder, workers int) error {
	httpClient, err := b.options.Fixes.newRegistryClient(b.caFiles...)
	if err != nil {
		return err
	}
	c, clock, metrics := b.mgr.GetClient(), b.deps.Clock, update.NewMetrics()
	r := &update.Reconciler{
		Client: c, Cluster: b.cluster, Registry: registry.NewClient(httpClient.Transport, clock, metrics.CountRequest),
		Secrets: secrets.NewSecrets(b.mgr.GetAPIReader(), clock), Exploits: b.exploits, Recorder: b.mgr.GetEventRecorder("candor"),
		Clock: clock, Metrics: metrics,
	}
	return errors.Join(registerMetrics(b.deps.Registry, metrics.Collectors()), r.SetupWithManager(b.mgr, b.controllerOptions(workers)),
		(&update.InventoryReconciler{Client: c}).SetupWithManager(b.mgr, b.controllerOptions(1)))
}
