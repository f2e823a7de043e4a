// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Scanners holds the vulnerability scanners that are in use: those that a policy, an open Finding or a stale Finding names. A Search uses
// it to decide which missing reports need a warning. It does not limit which reports are searched. The zero value has none.
type Scanners struct {
	policies policy.Set
	// recorded holds spec.selection of an open or stale Finding. It shows the filter even if the user cannot read the policies.
	recorded map[providerNamespace]string
	// used holds the sorted names of the scanners that are selected in any namespace.
	used []string
	// hasFetchFailed is true if the user has configured a scanner's API, but it was not read.
	hasFetchFailed bool
}

// NewScanners omits the provider that scans Kubernetes itself.
func NewScanners(policies policy.Set, list []candorv1alpha1.Finding) Scanners {
	s := Scanners{policies: policies, recorded: map[providerNamespace]string{}}
	for _, p := range policies.All() {
		for _, name := range p.Spec.Providers {
			s.used = AddName(s.used, name)
		}
	}
	for i := range list {
		if f := &list[i]; verify.IsOpen(outcomeOf(f)) || isStale(f) {
			s.recorded[providerNamespace{f.Spec.Source.Provider, f.Namespace}] = f.Spec.Selection
			s.used = AddName(s.used, f.Spec.Source.Provider)
		}
	}
	s.used = slices.DeleteFunc(s.used, func(name string) bool { return !scansWorkloads(name) })
	return s
}

// scansWorkloads is like isScanner, but false for the provider that scans Kubernetes itself.
func scansWorkloads(name string) bool { return isScanner(name) && !provider.IsClusterScoped(name) }

// Uses reports whether a scanner is selected in any namespace.
func (s Scanners) Uses(name string) bool { return slices.Contains(s.used, name) }

// UsesOnlyOthers reports whether scanners are selected, and the given one is not among them.
func (s Scanners) UsesOnlyOthers(name string) bool { return len(s.used) > 0 && !s.Uses(name) }

// filtersIn returns the filter of each scanner that is selected in a namespace. A Finding's selection takes precedence over the policies.
// An unknown filter is nil.
func (s Scanners) filtersIn(namespace string) map[string]*policy.Filter {
	filters, policies := map[string]*policy.Filter{}, s.policies.For(findings.Identity{Namespace: namespace})
	for _, name := range s.used {
		if selection, isRecorded := s.recorded[providerNamespace{name, namespace}]; isRecorded {
			filters[name] = policy.ParseSelection(selection)
		} else if filter, isSelected := policy.FilterFor(policies, name); isSelected {
			filters[name] = &filter
		}
	}
	return filters
}

// AddFetched adds all reports that a scanner's API has returned. Without them, the scanner's Findings are searched instead.
func (s *Search) AddFetched(reportType findings.ReportType, reports []Part) {
	s.inventory.types = append(s.inventory.types, reportType)
	for _, report := range reports {
		s.Add(report)
	}
}

// FailFetch records that a scanner's API is configured, but was not read. The caller reports the cause.
func (s *Scanners) FailFetch() { s.hasFetchFailed = true }

// fetchRemedy returns the step that lets the plugin read the reports that are not Kubernetes resources, with a leading space. It is empty
// if the user has taken that step.
func (s Scanners) fetchRemedy() string {
	if s.hasFetchFailed {
		return ""
	}
	return " For the full reports, run kubectl candor with ROX_ENDPOINT and ROX_API_TOKEN set."
}

// reads reports whether the inventory is meant to have a provider's reports.
func (c *inventory) reads(name string) bool {
	_, isRead := c.types.ByProvider(name)
	return isRead
}

func (s Scanners) describeUnreadProvider(name string) string {
	if provider.IsClusterScoped(name) {
		return "The plugin cannot read the reports of the " + name + " provider. For the stored entries, see spec.evidence."
	}
	return "The reports of the " + name + " provider were not read." + s.fetchRemedy()
}
