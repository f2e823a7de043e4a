// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet

import "strings"

// causes lists phrases from the errors of Alloy and the OpenTelemetry Collector, the more specific ones first.
var causes = []struct{ phrase, cause string }{
	{"does not exist or is out of scope", "it refers to an undefined component"},
	{"which is not configured", "it refers to an undefined component"},
	{"cannot find the definition of component", "it uses an unknown type of component"},
	{"unknown type", "it uses an unknown type of component"},
	{"already declared", "it defines a component twice"},
	{"not allowed inside a module", "it has a block that belongs in the local configuration"},
	{"stability level", "a component is below their stability level"},
	{"unrecognized attribute name", "it has an unknown setting"},
	{"unrecognized block name", "it has an unknown setting"},
	{"has invalid keys", "it has an unknown setting"},
	{"missing required", "it lacks a required setting"},
	{"address already in use", "a port is already in use"},
	{"no such file or directory", "a file is missing"},
	{"permission denied", "they lack a permission"},
	{"Failed to build component", "a component cannot start"},
}

// Cause describes the error in an entry's message or a Finding's summary. Errors can quote secrets, so the result is one of a few fixed
// sentences and contains nothing from text.
func Cause(text string) string {
	sentence := "Collectors reject the pipeline"
	if strings.Contains(text, suspectNote) {
		sentence = "This pipeline is one of several suspects. Collectors reject one of them"
	}

	for _, known := range causes {
		if strings.Contains(text, known.phrase) {
			return sentence + " because " + known.cause + "."
		}
	}
	return sentence + "."
}
