// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"github.com/candor-dev/candor/internal/cluster/chartsource"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/controller/candor/update"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/chartupdate"
)

// chartOpener returns the Opener that all controllers share. Tenants choose chart repositories, so the guard for registries applies.
func (b *builder) chartOpener() (*chartsource.Opener, error) {
	if b.charts != nil {
		return b.charts, nil
	}
	out := b.options.Fixes.outbound()
	guard, err := out.newGuard()
	if err != nil {
		return nil, err
	}
	httpClient, err := out.newHTTPClient(guard, charts.MaxIndexBytes, b.caFiles...)
	if err != nil {
		return nil, err
	}
	registries, err := b.registryClient()
	if err != nil {
		return nil, err
	}
	b.charts = &chartsource.Opener{
		Charts: charts.NewClient(httpClient, registries, b.deps.Clock), Secrets: secrets.NewSecrets(b.mgr.GetAPIReader(), b.deps.Clock),
	}
	return b.charts, nil
}

// newChartSearch must be called after the pullrequest controller has been added, whose connection to Git it shares.
func (b *builder) newChartSearch() (update.Charts, error) {
	opener, err := b.chartOpener()
	if err != nil {
		return update.Charts{}, err
	}
	cluster, err := b.clusterDiscovery()
	if err != nil {
		return update.Charts{}, err
	}
	return update.Charts{
		Finder: chartupdate.NewFinder(opener.Charts, b.deps.Renderer), Opener: opener, Capabilities: cluster.Capabilities, Git: b.git,
	}, nil
}
