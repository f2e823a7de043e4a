// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package passage selects the part of an explanation to quote in the plugin and in a pull request.
package passage

import (
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// Label must precede a passage wherever it is shown.
const Label = "Written by an LLM, not verified"

const maxBytes = 300

// version matches 3.0.8, 1.0-4, v1.2 and "to 2.4", but not "TLS 1.3" or "Debian 10.9".
var version = regexp.MustCompile(`(?i)\d\.\d+[a-z]?[.+~-][a-z]*\d|\b(v|to |version )\d+\.\d`)

// IsExplained reports whether f has a current explanation.
func IsExplained(f *candorv1alpha1.Finding) bool {
	return len(f.Status.Hypotheses) > 0 && !findings.NeedsEnrichment(f)
}

// Of returns the cause of f's most urgent hypothesis as one line of untrusted text. The result is empty if f has no current explanation, or
// if the cause names a version, which could contradict an upgrade. f must not come from the cache, which omits the vulnerabilities.
func Of(f *candorv1alpha1.Finding) string {
	if !IsExplained(f) {
		return ""
	}
	h := mostUrgent(f)
	text := h.Cause
	if !strings.Contains(text, " ") { // small models name only the package, and describe the risk in the rationale
		text = h.Rationale
	}
	if hasPackages(f) && version.MatchString(text) {
		return ""
	}
	return findings.Clean(text, maxBytes)
}

func hasPackages(f *candorv1alpha1.Finding) bool {
	e := f.Spec.Evidence
	return e != nil && slices.ContainsFunc(e.Top, func(entry candorv1alpha1.Entry) bool { return entry.InstalledVersion != "" })
}

// mostUrgent returns the hypothesis that names the most urgent unsuppressed vulnerability or its package. If f lists vulnerabilities and
// the model names none of them, the result is empty.
func mostUrgent(f *candorv1alpha1.Finding) candorv1alpha1.Hypothesis {
	hypotheses := withoutSuppressed(f)
	if len(hypotheses) == 0 {
		return candorv1alpha1.Hypothesis{}
	}
	if f.Spec.Evidence == nil || len(f.Spec.Evidence.Urgent) == 0 {
		return hypotheses[0]
	}
	for _, v := range f.Spec.Evidence.Urgent {
		for _, name := range []string{v.ID, v.Package} {
			if i := slices.IndexFunc(hypotheses, func(h candorv1alpha1.Hypothesis) bool { return mentions(h, name) }); i >= 0 {
				return hypotheses[i]
			}
		}
	}
	return candorv1alpha1.Hypothesis{}
}

// withoutSuppressed omits the hypotheses that name only suppressed IDs. A Suppression does not always cause a new explanation.
func withoutSuppressed(f *candorv1alpha1.Finding) []candorv1alpha1.Hypothesis {
	open := history.OpenEntries(f.Spec.History)
	return slices.DeleteFunc(slices.Clone(f.Status.Hypotheses), func(h candorv1alpha1.Hypothesis) bool {
		namesSuppressed := false
		for _, item := range open {
			if !mentions(h, item.ID) {
				continue
			}
			if !item.Suppressed {
				return false
			}
			namesSuppressed = true
		}
		return namesSuppressed
	})
}

func mentions(h candorv1alpha1.Hypothesis, name string) bool {
	isName := func(word string) bool { return strings.EqualFold(strings.Trim(word, ".,:;()[]'\"`"), name) }
	return name != "" && slices.ContainsFunc(strings.Fields(h.Cause+" "+h.Rationale), isName)
}
