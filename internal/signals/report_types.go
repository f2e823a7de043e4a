// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package signals

// ReportTypes lists the report types that Candor can read.
type ReportTypes []ReportType

// Providers returns the provider name of each report type.
func (c ReportTypes) Providers() []string {
	names := make([]string, len(c))
	for i := range c {
		names[i] = c[i].Provider
	}
	return names
}

// AllProviders returns all valid values for spec.providers.
func (c ReportTypes) AllProviders() []string { return append(c.Providers(), ProviderWebhook) }

// ByProvider returns the report type for provider and reports whether it was found.
func (c ReportTypes) ByProvider(provider string) (ReportType, bool) {
	for i := range c {
		if c[i].Provider == provider {
			return c[i], true
		}
	}
	return ReportType{}, false
}
