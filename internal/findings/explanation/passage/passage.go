// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package passage selects the part of an explanation to show next to an upgrade that Candor has computed.
package passage

import (
	"regexp"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Label must precede a passage wherever it is shown.
const Label = "Written by an LLM, not verified"

const maxBytes = 300

// version matches 3.0.8, 1.0-4, v1.2 and "to 2.4", but not "TLS 1.3" or "Debian 10.9".
var version = regexp.MustCompile(`(?i)\d\.\d+[a-z]?[.+~-][a-z]*\d|\b(v|to |version )\d+\.\d`)

// Of returns the cause of f's first hypothesis as one line of untrusted text. The result is empty if f has no current explanation, or if
// the cause names a version, which could contradict the upgrade.
func Of(f *candorv1alpha1.Finding) string {
	if len(f.Status.Hypotheses) == 0 || findings.NeedsEnrichment(f) {
		return ""
	}
	cause := f.Status.Hypotheses[0].Cause
	if !strings.Contains(cause, " ") { // small models name only the package, and describe the risk in the rationale
		cause = f.Status.Hypotheses[0].Rationale
	}
	if version.MatchString(cause) {
		return ""
	}
	return findings.Clean(cause, maxBytes)
}
