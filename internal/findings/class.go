// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

// Class is the type of problem that a provider reports. General code depends on the class, never on the provider's name.
type Class string

// Classes.
const (
	// ClassVulnerability entries name a package and can have a fixed version.
	ClassVulnerability Class = "vulnerability"
	// ClassSecret entries contain the location of a secret, which must never be sent to an LLM.
	ClassSecret Class = "secret"
	// ClassCheck entries are failed checks or rules.
	ClassCheck Class = "check"
	// ClassEvent entries describe something that happened.
	ClassEvent Class = "event"
	// ClassConfigurationError entries are errors from the programs that load a configuration.
	ClassConfigurationError Class = "configuration error"
)
