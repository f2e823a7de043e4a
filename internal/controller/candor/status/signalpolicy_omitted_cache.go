// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"reflect"
	"sync"
	"weak"

	"k8s.io/utils/lru"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/pool"
)

const maxCachedOmissions = 16384

// omissionCache holds the omissions in each provider's reports in each namespace. The zero value is ready for concurrent use.
type omissionCache struct {
	once    sync.Once
	results *lru.Cache
}

// omissionInputs identifies everything that omissions depend on.
type omissionInputs struct {
	reports int
	// versions is the sum of the reports' versions.
	versions uint64
	filter   policy.Filter
	catalog  weak.Pointer[exploits.Dataset]
}

type cachedOmissions struct {
	inputs    omissionInputs
	omissions policy.Omissions
}

// count returns the omissions in all reports of one type in one namespace. It reads their entries only if an input has changed. The caller
// must not modify the result.
func (c *omissionCache) count(reportType findings.ReportType, reports []*pool.Report, filter policy.Filter, data exploits.Data) policy.Omissions {
	if len(reports) == 0 {
		return nil
	}
	c.once.Do(func() { c.results = lru.New(maxCachedOmissions) })
	key := [2]string{reportType.Provider, reports[0].GetNamespace()}
	inputs := omissionInputs{reports: len(reports), filter: filter, catalog: weak.Make(data.KEV)}
	for _, report := range reports {
		inputs.versions += report.Version()
	}
	if cached, isCached := c.results.Get(key); isCached && reflect.DeepEqual(cached.(cachedOmissions).inputs, inputs) {
		return cached.(cachedOmissions).omissions
	}
	omissions := policy.Omissions{}
	for _, report := range reports {
		omissions.AddReport(reportType, report, filter, func(entries []findings.Entry) { data.AnnotateEntries(entries, nil) })
	}
	c.results.Add(key, cachedOmissions{inputs, omissions})
	return omissions
}
