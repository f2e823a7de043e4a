// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// checkCache implements coverage.Cluster. It reads a pod template or an image's reports once for each check, instead of once for each Pod.
type checkCache struct {
	*reportstore.Cluster
	lacks map[findings.Subject]bool
	// images holds the results of ImageReports.
	images map[imageKey][]findings.Report
}

type imageKey struct{ provider, digest string }

func newCheckCache(cluster *reportstore.Cluster) *checkCache {
	return &checkCache{Cluster: cluster, lacks: map[findings.Subject]bool{}, images: map[imageKey][]findings.Report{}}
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
func (c *checkCache) ImageReports(reportType findings.ReportType, digest string) []findings.Report {
	key := imageKey{reportType.Provider, digest}
	if _, isKnown := c.images[key]; !isKnown {
		c.images[key] = c.Pool.DescribeImage(key.provider, digest)
	}
	return c.images[key]
}

// wantedDigests returns the images that ImageReports was called for.
func (c *checkCache) wantedDigests() sets.Set[string] {
	digests := sets.New[string]()
	for key := range c.images {
		digests.Insert(key.digest)
	}
	return digests
}

// scanTimes returns the times of the reports that ImageReports has found.
func (c *checkCache) scanTimes() []time.Time {
	var times []time.Time
	for _, described := range c.images {
		for _, report := range described {
			times = append(times, report.Updated)
		}
	}
	return times
}
