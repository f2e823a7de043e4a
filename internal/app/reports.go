// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/client-go/metadata"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/controller/candor/coveragecheck"
	"github.com/candor-dev/candor/internal/controller/candor/report"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/unscanned"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// addSources adds the gate or poller of each provider, and connects them to the report controller.
func (b *builder) addSources(r *report.Reconciler) error {
	metadataClient, err := metadata.NewForConfigAndClient(b.mgr.GetConfig(), b.mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("creating a metadata client: %w", err)
	}
	b.providers.Sources = map[string]reportstore.Source{}
	selection := report.SelectionReconciler{Client: b.mgr.GetClient(), Gates: map[string]*crdgate.Gate{}}
	for _, reportType := range b.providers.ReportTypes.Watched() {
		gate := &crdgate.Gate{
			CRD: reportType.CRD, Kind: reportType.Kind, Metadata: metadataClient, Live: b.apiReader, Log: b.mgr.GetLogger().WithName("gate"),
			NewInformer: func(ctx context.Context, onError func(error)) (toolscache.SharedIndexInformer, error) {
				return b.providers.NewInformer(b.mgr, reportType, func(c reportstore.ReportChange) { r.HandleReportChange(ctx, reportType, c) }, onError)
			},
			Deactivate: func() { b.providers.Pool.ReleaseAll(reportType.Provider) },
		}
		gate.SetIdle(true)
		b.providers.Sources[reportType.Provider], selection.Gates[reportType.Provider] = gate, gate
		if err := b.mgr.Add(gate); err != nil {
			return fmt.Errorf("adding the gate for %s: %w", reportType.CRD, err)
		}
	}
	ctx := context.Background() // neither use waits for a request
	b.providers.Pool.IsSelected = func(namespace string) bool {
		policies, err := cache.LoadPolicies(ctx, b.mgr.GetCache(), namespace, client.DisableReadYourWritesConsistency)
		return err != nil || namespace == "" || len(policies.For(findings.Identity{Namespace: namespace})) > 0
	}
	return errors.Join(selection.SetupWithManager(b.mgr, b.controllerOptions(1)), b.addPollers(r), b.providers.CountOldRevisions(ctx, b.mgr.GetCache()))
}

// addCoverage adds the source of the coverage provider. Call it after addSources.
func (b *builder) addCoverage(r *report.Reconciler) error {
	reportType := unscanned.Containers()
	b.coverage = &coveragecheck.Reconciler{
		Client: b.mgr.GetClient(), Cluster: b.cluster, Clock: b.deps.Clock, Metrics: b.metrics, Grace: r.Grace,
		OnChange: func(ctx context.Context, change reportstore.ReportChange) {
			r.HandleReportChange(ctx, reportType, change)
		},
	}
	b.providers.Sources[reportType.Provider], r.OnPodChange = b.coverage, b.coverage.HandleChange
	return b.coverage.SetupWithManager(b.mgr, b.controllerOptions(1))
}
