// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"context"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/controller/candor/reports"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// checkCache implements coverage.Cluster. It reads a pod template or an image's reports once for each check, instead of once for each Pod.
type checkCache struct {
	*reports.Cluster
	lacks map[findings.Subject]bool
	// byDigest indexes each provider's reports. An index in the informer would use memory even if all containers have their own report.
	byDigest map[string]map[string][]*pool.Report
	images   map[imageKey][]findings.Report
	// wantedDigests holds the images that ImageReports was called for, and sharedReports the reports that it found.
	wantedDigests sets.Set[string]
	sharedReports []*pool.Report
}

type imageKey struct{ provider, digest string }

func newCheckCache(cluster *reports.Cluster) *checkCache {
	return &checkCache{
		Cluster: cluster, lacks: map[findings.Subject]bool{}, byDigest: map[string]map[string][]*pool.Report{},
		images: map[imageKey][]findings.Report{}, wantedDigests: sets.New[string](),
	}
}

// LacksContainer implements reader.Cluster.
func (c *checkCache) LacksContainer(ctx context.Context, namespace string, resource reader.Ref, container string) (bool, error) {
	key := findings.Subject{Namespace: namespace, Kind: resource.Kind, Name: resource.Name, Container: container}
	if lacks, isKnown := c.lacks[key]; isKnown {
		return lacks, nil
	}
	lacks, err := c.Cluster.LacksContainer(ctx, namespace, resource, container)
	c.lacks[key] = lacks
	return lacks, err
}

// ImageReports implements coverage.Cluster.
func (c *checkCache) ImageReports(ctx context.Context, reportType findings.ReportType, digest string) ([]findings.Report, error) {
	key := imageKey{reportType.Provider, digest}
	if described, isKnown := c.images[key]; isKnown {
		return described, nil
	}
	index, err := c.indexByDigest(ctx, reportType)
	var described []findings.Report
	for _, report := range index[digest] {
		described = append(described, report.DescribeImage(digest)...)
	}
	c.images[key] = described
	c.wantedDigests.Insert(digest)
	c.sharedReports = append(c.sharedReports, index[digest]...)
	return described, err
}

func (c *checkCache) indexByDigest(ctx context.Context, reportType findings.ReportType) (map[string][]*pool.Report, error) {
	if index, exists := c.byDigest[reportType.Provider]; exists {
		return index, nil
	}
	all, err := c.ListAll(ctx, reportType)
	index := map[string][]*pool.Report{}
	for _, report := range all {
		for digest := range report.Digests {
			index[digest] = append(index[digest], report)
		}
	}
	c.byDigest[reportType.Provider] = index
	return index, err
}
