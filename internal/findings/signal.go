// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Signal describes a problem independently of the report format.
type Signal struct {
	// Provider is the name used in a SignalPolicy's spec.providers.
	Provider string
	// Severity is the highest severity of the selected entries.
	Severity candorv1alpha1.Severity
	// Namespace, Kind and Name identify the workload.
	Namespace, Kind, Name string
	// Summary describes the problem. It never contains LLM output.
	Summary string
	// RefKind and RefName identify the report.
	RefKind, RefName string
}

// Fingerprint returns a hash of every Signal field except RefKind and RefName.
func Fingerprint(sig Signal) string {
	return hashFields(sig.Provider, sig.Namespace, sig.Kind, sig.Name, string(sig.Severity), sig.Summary)
}

// MatchesFingerprint reports whether the given fingerprint is one of f's Fingerprints.
func MatchesFingerprint(f *candorv1alpha1.Finding, fingerprint string) bool {
	return slices.Contains(Fingerprints(f), fingerprint)
}

// Fingerprints returns the fingerprints that any version of Candor has computed for f's current content, either for f or for a Finding
// that f replaces.
func Fingerprints(f *candorv1alpha1.Finding) []string {
	var fingerprints []string
	sig, respelled := Of(f), otherSpelling.Replace(f.Spec.Summary)
	for _, workload := range WorkloadsOf(f) {
		sig.Kind, sig.Name, sig.Summary = workload.Kind, workload.Name, f.Spec.Summary
		fingerprints = append(fingerprints, Fingerprint(sig))
		if sig.Summary = respelled; respelled != f.Spec.Summary {
			fingerprints = append(fingerprints, Fingerprint(sig))
		}
	}
	return fingerprints
}

// WorkloadsOf returns f's workload, followed by the workloads of the Findings that f replaces.
func WorkloadsOf(f *candorv1alpha1.Finding) []candorv1alpha1.WorkloadReference {
	return append([]candorv1alpha1.WorkloadReference{{Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name}}, f.Spec.Replaces...)
}

// otherSpelling converts between the two spellings of a summary that stored fingerprints are based on.
var otherSpelling = strings.NewReplacer(" more IDs [evidence ", " more ids [evidence ", " more ids [evidence ", " more IDs [evidence ")

// NeedsEnrichment reports whether f lacks hypotheses for its current content. It does not check whether an LLM request is allowed.
func NeedsEnrichment(f *candorv1alpha1.Finding) bool {
	return f.Status.Fingerprint != f.Status.EnrichedFingerprint
}

// Of returns the Signal that a Finding represents.
func Of(f *candorv1alpha1.Finding) Signal {
	return Signal{
		Provider:  f.Spec.Source.Provider,
		Severity:  f.Spec.Severity,
		Namespace: f.Namespace,
		Kind:      f.Spec.Source.Kind,
		Name:      f.Spec.Source.Name,
		Summary:   f.Spec.Summary,
		RefKind:   f.Spec.Source.RefKind,
		RefName:   f.Spec.Source.RefName,
	}
}

// hashBufferBytes is large enough to keep most hash inputs on the stack.
const hashBufferBytes = 2048

// hashFields returns the hex-encoded SHA-256 hash of fields.
func hashFields(fields ...string) string {
	return sha256Hex(appendFields(make([]byte, 0, hashBufferBytes), fields...))
}

// appendFields appends fields to data. Each field is followed by a NUL byte so that different lists have different hashes.
func appendFields(data []byte, fields ...string) []byte {
	for _, field := range fields {
		data = append(append(data, field...), 0)
	}
	return data
}

func sha256Hex(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}
