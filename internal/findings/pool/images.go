// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"slices"

	"github.com/candor-dev/candor/internal/findings"
)

// imageIndex holds the reports about each digest.
type imageIndex map[string][]*Report

// count adds a report if sign is positive, and removes it otherwise.
func (x imageIndex) count(r *Report, sign int) {
	for _, digest := range r.digests() {
		if sign > 0 {
			x[digest] = append(x[digest], r)
			continue
		}
		x[digest] = slices.DeleteFunc(x[digest], func(other *Report) bool { return other == r })
		if len(x[digest]) == 0 {
			delete(x, digest)
		}
	}
}

// DescribeImage returns a provider's results for an image in all namespaces. They lack their entries, which would have to be unpacked.
func (p *Pool) DescribeImage(provider, digest string) []findings.Report {
	p.mu.RLock()
	defer p.mu.RUnlock()
	var reports []findings.Report
	for _, r := range p.images[digest] {
		if r.provider == provider {
			reports = append(reports, r.describeImage(digest)...)
		}
	}
	return reports
}

func (r *Report) describeImage(digest string) []findings.Report {
	var reports []findings.Report
	for _, part := range r.parts {
		c := part.content
		if c == nil || c.details.Artifact.Digest != digest {
			continue
		}
		report := c.details
		report.Subject = part.subject
		report.Updated = part.updated
		report.IsPartial = report.IsPartial || c.counts[r.floor] < c.counts[findings.Unknown]
		reports = append(reports, report)
	}
	return reports
}

// Digests returns the digests of the scanned images.
func (r *Report) Digests() []string {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	return r.digests()
}

func (r *Report) digests() []string {
	var digests []string
	for _, part := range r.parts {
		if part.content != nil && part.content.details.Artifact.Digest != "" {
			digests = append(digests, part.content.details.Artifact.Digest)
		}
	}
	slices.Sort(digests)
	return slices.Compact(digests)
}
