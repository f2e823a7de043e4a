// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import "slices"

// ReportTypes lists the report types that Candor can read.
type ReportTypes []ReportType

// Providers returns the provider name of each report type.
func (types ReportTypes) Providers() []string {
	names := make([]string, len(types))
	for i := range types {
		names[i] = types[i].Provider
	}
	return names
}

// AllProviders returns all valid values for spec.providers.
func (types ReportTypes) AllProviders() []string {
	return append(slices.DeleteFunc(slices.Clone(types), ReportType.IsClusterScoped).Providers(), ProviderWebhook)
}

// ChildrenOf returns the cluster-scoped report types that belong to the given providers.
func (types ReportTypes) ChildrenOf(providers []string) ReportTypes {
	var children ReportTypes
	for i := range types {
		if types[i].IsClusterScoped() && slices.Contains(providers, types[i].Parent) {
			children = append(children, types[i])
		}
	}
	return children
}

// ByProvider returns the report type for the given provider. The boolean is false if there is no such type.
func (types ReportTypes) ByProvider(provider string) (ReportType, bool) {
	for i := range types {
		if types[i].Provider == provider {
			return types[i], true
		}
	}
	return ReportType{}, false
}

// Watched returns the report types whose reports are Kubernetes resources.
func (types ReportTypes) Watched() ReportTypes {
	return slices.DeleteFunc(slices.Clone(types), func(t ReportType) bool { return t.Fetch != nil || t.IsInternal })
}

// Polled returns the report types whose reports are fetched from an API.
func (types ReportTypes) Polled() ReportTypes {
	return slices.DeleteFunc(slices.Clone(types), func(t ReportType) bool { return t.Fetch == nil })
}

// IsScannerJob reports whether a resource is a Job that one of the scanners runs. No report describes such a Job.
func (types ReportTypes) IsScannerJob(kind, name string) bool {
	return kind == "Job" && slices.ContainsFunc(types, func(t ReportType) bool {
		return t.Scanner != nil && t.Scanner.IsOwnJob != nil && t.Scanner.IsOwnJob(name)
	})
}
