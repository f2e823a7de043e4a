// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// maxSummaryIDs is the maximum number of IDs to list in a summary.
const maxSummaryIDs = 3

// SourceOf returns the spec.source of a Finding that is built from report.
func SourceOf(reportType ReportType, id Identity, report Report) candorv1alpha1.Source {
	refName := report.Name
	if report.Subject.Kind != id.Kind || report.Subject.Name != id.Name || reportType.Scan != nil {
		refName = id.Name
	}
	return candorv1alpha1.Source{
		Provider: id.Provider, Kind: id.Kind, Name: id.Name, Container: id.Container,
		ClusterScoped: reportType.IsClusterScoped(), RefKind: reportType.SourceKind().Kind, RefName: refName,
	}
}

// Spec builds a Finding's spec from a report's evidence.
func Spec(reportType ReportType, id Identity, report Report, evidence Evidence) candorv1alpha1.FindingSpec {
	hash := evidence.Digest()
	spec := candorv1alpha1.FindingSpec{
		Source:   SourceOf(reportType, id, report),
		Severity: evidence.MaxRank.Severity(),
		Summary:  cmp.Or(report.Summary, buildSummary(reportType, report.Artifact.Repository, id.Container, evidence, hash)),
		Observed: candorv1alpha1.OutcomeStillPresent,
		Evidence: &candorv1alpha1.Evidence{
			Digest: hash, CanonicalDigest: evidence.canonicalDigest(), Total: evidence.Total(), Fixable: evidence.Fixable(),
			Events: evidence.countEvents(), BySeverity: evidence.Counts(), Artifact: report.Artifact,
		},
	}
	spec.Evidence.Top = evidence.topEntries(report.Subject.Name, id.Name, maxSpecBytes-jsonBytes(spec))
	spec.Evidence.VersionlessDigest = evidence.versionlessDigest() // set last, because the number of top entries affects LLM requests
	return spec
}

// KeepFingerprint copies the hashed fields from current, which may be nil, to desired if their entries differ only in spelling or in the
// installed versions. The Finding then keeps its explanation and its Suppressions.
func KeepFingerprint(current *candorv1alpha1.Finding, desired *candorv1alpha1.FindingSpec) {
	if current == nil || current.Spec.Evidence == nil || current.Spec.Summary == desired.Summary {
		return
	}
	stored, latest := current.Spec.Evidence, desired.Evidence
	canonical := cmp.Or(latest.CanonicalDigest, latest.Digest)
	isRespelled := canonical == cmp.Or(stored.CanonicalDigest, stored.Digest)
	hasSameProblems := isRespelled || latest.VersionlessDigest != "" && latest.VersionlessDigest == stored.VersionlessDigest
	isKept := hasSameProblems && stored.Digest != latest.Digest && stored.BySeverity == latest.BySeverity &&
		current.Spec.Severity == desired.Severity && stored.Artifact.Repository == latest.Artifact.Repository
	if isKept {
		if latest.Digest, latest.CanonicalDigest = stored.Digest, canonical; canonical == stored.Digest {
			latest.CanonicalDigest = ""
		}
		if isRespelled {
			latest.Top = stored.Top
		}
	}
	if isKept || otherSpelling.Replace(current.Spec.Summary) == desired.Summary {
		desired.Summary = current.Spec.Summary
	}
}

func jsonBytes(spec candorv1alpha1.FindingSpec) int {
	text, _ := json.Marshal(spec)
	return len(text)
}

// buildSummary describes the evidence. Never change the wording: the result is part of the fingerprint, which Suppressions store.
func buildSummary(reportType ReportType, repository, container string, evidence Evidence, hash string) string {
	var b strings.Builder
	noun := reportType.Many
	if len(evidence.Entries) == 1 {
		noun = reportType.One
	}
	fmt.Fprintf(&b, "%s %s", formatCounts(evidence.Counts(), strings.ToUpper), noun)
	if repository != "" {
		fmt.Fprintf(&b, " in %s", Truncate(repository, 256))
	}
	if container != "" {
		fmt.Fprintf(&b, " (container %s)", container)
	}
	if n := evidence.Fixable(); n > 0 {
		fmt.Fprintf(&b, ", %d fixable", n)
	}
	ids := distinctIDs(evidence.Entries)
	fmt.Fprintf(&b, ": %s", strings.Join(ids[:min(maxSummaryIDs, len(ids))], ", "))
	if more := len(ids) - maxSummaryIDs; more > 0 {
		fmt.Fprintf(&b, " and %d more IDs", more)
	}
	fmt.Fprintf(&b, " [evidence %s]", hash[:16])
	return b.String()
}

// evidenceHash matches the end of a summary. The hash makes the fingerprint depend on all entries, and means nothing to a person.
var evidenceHash = regexp.MustCompile(` \[evidence [0-9a-f]+\]`)

// WithoutEvidenceHash returns a Finding's summary, or a text that quotes it, for people.
func WithoutEvidenceHash(text string) string { return evidenceHash.ReplaceAllString(text, "") }

// distinctIDs returns the unique IDs in entries. A vulnerability has one entry per affected package, so IDs can repeat.
func distinctIDs(entries []Entry) []string {
	var ids []string
	seen := map[string]bool{}
	for _, entry := range entries {
		if !seen[entry.ID] {
			seen[entry.ID] = true
			ids = append(ids, Truncate(entry.ID, 64))
		}
	}
	return ids
}

// Brief formats the entry counts by severity, for example "2 critical, 3 high".
func Brief(evidence *candorv1alpha1.Evidence) string {
	if evidence == nil {
		return ""
	}
	return formatCounts(evidence.BySeverity, strings.ToLower)
}

func formatCounts(counts candorv1alpha1.SeverityCounts, style func(string) string) string {
	var parts []string
	for _, level := range []struct {
		rank  Rank
		count int32
	}{{Critical, counts.Critical}, {High, counts.High}, {Medium, counts.Medium}, {Low, counts.Low}, {Unknown, counts.Unknown}} {
		if level.count > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", level.count, style(level.rank.String())))
		}
	}
	return strings.Join(parts, ", ")
}
