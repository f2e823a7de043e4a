// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/findings/verify"
)

const (
	// maxOwners limits the series, because teams choose their own labels.
	maxOwners = 100
	// noOwner and otherOwners are not valid values of a Kubernetes label, so no team can have these names.
	noOwner, otherOwners = "_none", "_other"
)

// ownersCollector counts the cached Findings of each owner on every scrape.
type ownersCollector struct {
	cache                    ctrlcache.Cache
	open, exploited, overdue *prometheus.Desc
}

func newOwnersCollector(c ctrlcache.Cache) *ownersCollector {
	return &ownersCollector{
		cache: c,
		open: prometheus.NewDesc("candor_owner_findings", "Number of open, unsuppressed Findings, by owner and severity. Exported only if "+
			"the OperatingPolicy sets spec.ownerLabel. The 100 owners with the most Findings are named, and the others count as _other. "+
			"Findings without an owner count as _none.", []string{"owner", "severity"}, nil),
		exploited: prometheus.NewDesc("candor_owner_findings_exploited",
			"Number of the Findings in candor_owner_findings that have known exploits, by owner.", []string{"owner"}, nil),
		overdue: prometheus.NewDesc("candor_owner_findings_overdue",
			"Number of the Findings in candor_owner_findings whose deadline has passed, by owner.", []string{"owner"}, nil),
	}
}

// Describe implements prometheus.Collector.
func (c *ownersCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- c.open
	ch <- c.exploited
	ch <- c.overdue
}

// Collect implements prometheus.Collector.
func (c *ownersCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	list, err := cache.ListCachedObjects(ctx, c.cache, &candorv1alpha1.Finding{})
	if err != nil {
		ch <- prometheus.NewInvalidMetric(c.open, err)
		return
	}
	for owner, counts := range countByOwner(list) {
		for severity, n := range counts.open {
			ch <- prometheus.MustNewConstMetric(c.open, prometheus.GaugeValue, float64(n), owner, string(severity))
		}
		ch <- prometheus.MustNewConstMetric(c.exploited, prometheus.GaugeValue, float64(counts.exploited), owner)
		ch <- prometheus.MustNewConstMetric(c.overdue, prometheus.GaugeValue, float64(counts.overdue), owner)
	}
}

type ownerCounts struct {
	open               map[candorv1alpha1.Severity]int
	exploited, overdue int
}

// countByOwner counts the open, unsuppressed Findings that Candor has labeled.
func countByOwner(list []*candorv1alpha1.Finding) map[string]*ownerCounts {
	byOwner := map[string][]*candorv1alpha1.Finding{}
	for _, f := range list {
		isSuppressed := meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
		if f.Labels[candorv1alpha1.LabelSeverity] != "" && verify.IsOpen(f.Status.VerificationOutcome) && !isSuppressed {
			byOwner[f.Owner()] = append(byOwner[f.Owner()], f)
		}
	}
	all := map[string]*ownerCounts{}
	add := func(owner string, findings []*candorv1alpha1.Finding) {
		for _, f := range findings {
			if all[owner] == nil {
				all[owner] = &ownerCounts{open: map[candorv1alpha1.Severity]int{}}
			}
			all[owner].open[f.Status.Severity]++
			if f.Status.ExploitedDate != "" {
				all[owner].exploited++
			}
			if meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionOverdue) {
				all[owner].overdue++
			}
		}
	}
	add(noOwner, byOwner[""])
	delete(byOwner, "")
	for i, owner := range slices.SortedFunc(maps.Keys(byOwner), func(a, b string) int {
		return cmp.Or(len(byOwner[b])-len(byOwner[a]), cmp.Compare(a, b))
	}) {
		if i < maxOwners {
			add(owner, byOwner[owner])
		} else {
			add(otherOwners, byOwner[owner])
		}
	}
	return all
}
