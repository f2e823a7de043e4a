// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// CountScans counts a provider's reports in the namespaces that includes accepts.
func (p *Providers) CountScans(provider string, includes func(namespace string) bool, now time.Time) coverage.Scans {
	var scans coverage.Scans
	indexer := p.indexer(provider)
	if indexer == nil {
		return scans
	}
	undated := 0
	for _, item := range indexer.List() {
		report := item.(*pool.Report)
		if !includes(report.GetNamespace()) {
			continue
		}
		scanned := report.Updated()
		if coverage.IsOutdated(scanned, report.Lifetime(), now) {
			scans.Outdated++
		} else {
			scans.Current++
		}
		if scanned.IsZero() { // RHACS has not scanned the image
			undated++
			continue
		}
		if scans.Earliest.IsZero() || scanned.Before(scans.Earliest) {
			scans.Earliest = scanned
		}
		if scanned.After(scans.Latest) {
			scans.Latest = scanned
		}
	}
	if scans.Outdated > 0 && scans.Current == undated { // those do not show that the scanner works
		scans.Current = 0
	}
	return scans
}

// StoresByName returns IsStoredByName for a provider. All reports about an image have the same value, so the result does not depend on a
// usable report about a particular one.
func (p *Providers) StoresByName(provider string) bool {
	indexer := p.indexer(provider)
	if indexer == nil {
		return false
	}
	for _, item := range indexer.List() {
		for _, digest := range item.(*pool.Report).Digests() {
			if described := p.Pool.DescribeImage(provider, digest); len(described) > 0 {
				return described[0].IsStoredByName
			}
		}
	}
	return false
}

// AwaitedRescans returns the containers, in any namespace and order, that may still have an ID which f has closed. They run one of f's
// history.FormerDigests, and history.AwaitsRescan is true for their report.
func (c *Cluster) AwaitedRescans(ctx context.Context, f *candorv1alpha1.Finding, item history.Item) ([]findings.Identity, error) {
	reportType, _ := c.ReportTypes.ByProvider(f.Spec.Source.Provider)
	awaited := sets.New[findings.Identity]()
	for _, digest := range history.FormerDigests(f) {
		awaits := func(r findings.Report) bool { return r.Artifact.Digest == digest && history.AwaitsRescan(r, item) }
		for _, described := range c.Pool.DescribeImage(reportType.Provider, digest) {
			if !awaits(described) {
				continue
			}
			id, view, err := c.readWorkload(ctx, reportType, described.Subject)
			if err != nil {
				return nil, err
			}
			if slices.ContainsFunc(view.Reports(), awaits) { // only the view has the entries, and omits idle revisions
				awaited.Insert(id)
			}
		}
	}
	return awaited.UnsortedList(), nil
}

// readWorkload returns what the reports show about the workload that a subject belongs to. The results are empty if there is none, or
// if it finished long ago.
func (c *Cluster) readWorkload(ctx context.Context, reportType findings.ReportType, s findings.Subject) (findings.Identity, reader.View, error) {
	r := reader.Reader{Cluster: c}
	workload, exists, err := r.Resolve(ctx, s.Namespace, reader.Ref{Kind: s.Kind, Name: s.Name})
	if !exists {
		return findings.Identity{}, reader.View{}, err
	}
	id := findings.Identity{Provider: reportType.Provider, Namespace: s.Namespace, Kind: workload.Kind, Name: workload.Name, Container: s.Container}
	view, err := r.Read(ctx, reportType, id)
	if view.IsOver(c.clock.Now()) {
		return findings.Identity{}, reader.View{}, err
	}
	return id, view, err
}
