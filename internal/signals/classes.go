// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package signals

// Classes lists the report types that Candor can read.
type Classes []Class

// Providers returns the provider name of each class.
func (c Classes) Providers() []string {
	names := make([]string, len(c))
	for i := range c {
		names[i] = c[i].Provider
	}
	return names
}

// Known returns all valid values for spec.providers.
func (c Classes) Known() []string { return append(c.Providers(), ProviderWebhook) }

// ByProvider returns the class for provider and reports whether it was found.
func (c Classes) ByProvider(provider string) (Class, bool) {
	for i := range c {
		if c[i].Provider == provider {
			return c[i], true
		}
	}
	return Class{}, false
}
