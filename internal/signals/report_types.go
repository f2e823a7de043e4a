// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package signals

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
func (types ReportTypes) AllProviders() []string { return append(types.Providers(), ProviderWebhook) }

// ByProvider returns the report type for the given provider. The boolean is false if there is no such type.
func (types ReportTypes) ByProvider(provider string) (ReportType, bool) {
	for i := range types {
		if types[i].Provider == provider {
			return types[i], true
		}
	}
	return ReportType{}, false
}
