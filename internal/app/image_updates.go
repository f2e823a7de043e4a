// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"flag"
	"fmt"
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
	// RegistryMirrors is a comma-separated list of SOURCE=MIRROR pairs.
	RegistryMirrors string
}

func (o *FixesOptions) addFlags(fs *flag.FlagSet) {
	fs.StringVar(&o.RegistryAllowCIDRs, "registry-allow-cidrs", "",
		"Comma-separated list of private, link-local or reserved networks in which Candor can list the tags of image registries.")
	fs.StringVar(&o.RegistryMirrors, "registry-mirrors", "",
		"Comma-separated list of registries and the mirrors in which Candor lists their tags, such as docker.io=mirror.example.com/hub.")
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

func (o *FixesOptions) parseMirrors() (registry.Mirrors, error) {
	mirrors, err := registry.ParseMirrors(o.RegistryMirrors)
	if err != nil {
		return nil, fmt.Errorf("--registry-mirrors: %w", err)
	}
	return mirrors, nil
}

func (o *FixesOptions) validate() error {
	_, clientErr := o.newRegistryClient()
	_, mirrorsErr := o.parseMirrors()
	return errors.Join(clientErr, mirrorsErr)
}

func addImageUpdates(b *builder, workers int) error {
	httpClient, clientErr := b.options.Fixes.newRegistryClient(b.caFiles...)
	mirrors, mirrorsErr := b.options.Fixes.parseMirrors()
	if err := errors.Join(clientErr, mirrorsErr); err != nil {
		return err
	}
	c, clock, metrics := b.mgr.GetClient(), b.deps.Clock, update.NewMetrics()
	r := &update.Reconciler{
		Client: c, Cluster: b.cluster, Registry: registry.NewClient(httpClient.Transport, clock, metrics.CountRequest),
		Secrets: secrets.NewSecrets(b.mgr.GetAPIReader(), clock), Exploits: b.exploits, Recorder: b.mgr.GetEventRecorder("candor"),
		Clock: clock, Metrics: metrics,
	}
	r.Registry.Mirrors = mirrors
	return errors.Join(registerMetrics(b.deps.Registry, metrics.Collectors()), r.SetupWithManager(b.mgr, b.controllerOptions(workers)),
		(&update.InventoryReconciler{Client: c}).SetupWithManager(b.mgr, b.controllerOptions(1)))
}
