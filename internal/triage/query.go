// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// Query is a search for IDs, packages, images and workloads. It matches if one of its terms does.
type Query struct {
	// ids holds all terms, normalized. texts holds those that are not the ID of a vulnerability, in lowercase.
	ids, texts []string
	// packages holds the terms of texts, parsed like the packages of a Suppression.
	packages []candorv1alpha1.VEXPackage
}

// ParseQuery parses terms that are separated by commas, or by spaces next to the ID of a vulnerability. An ID can have any spelling that
// findings.SameID accepts, and any kind of dash.
func ParseQuery(text string) Query {
	var q Query
	for term := range strings.SplitSeq(looseCVE.ReplaceAllString(text, "CVE-$1-$2"), ",") {
		if plain := dashes.ReplaceAllString(term, "-"); plain != term {
			q.ids = append(q.ids, findings.NormalizeID(term)) // the ID of a rule can have such dashes
			term = plain
		}
		words := strings.Fields(term)
		if len(words) < 2 || !slices.ContainsFunc(words, isAdvisoryID) {
			q.add(term)
			continue
		}
		q.ids = append(q.ids, findings.NormalizeID(term)) // the ID of a rule can have spaces
		for _, word := range words {
			q.add(word)
		}
	}
	return q
}

func (q *Query) add(term string) {
	id := findings.NormalizeID(term)
	if id == "" {
		return
	}
	q.ids = append(q.ids, id)
	if !isAdvisoryID(term) {
		text := strings.ToLower(strings.TrimSpace(term))
		q.texts, q.packages = append(q.texts, listSpellings(text)...), append(q.packages, suppression.ParsePackage(text))
	}
}

func isAdvisoryID(term string) bool {
	id := findings.NormalizeID(term)
	return strings.HasPrefix(id, "CVE-") || AdvisoryURL(id) != ""
}

// IsEmpty reports whether the Query has no terms.
func (q Query) IsEmpty() bool { return len(q.ids) == 0 }

// HasOnlyIDs reports whether the Query has terms, and all are IDs of vulnerabilities.
func (q Query) HasOnlyIDs() bool { return !q.IsEmpty() && len(q.texts) == 0 }

// WithRenamedIDs returns a Query that also finds the IDs which have replaced the searched ones, such as the CVE for a GHSA.
func (q Query) WithRenamedIDs(list []candorv1alpha1.Finding) Query {
	for i := range list {
		for _, renamed := range list[i].Spec.Tracking.RenamedIDs {
			if q.matchesID(renamed.FormerID) && !q.matchesID(renamed.ID) {
				q.ids = append(slices.Clip(q.ids), findings.NormalizeID(renamed.ID))
			}
		}
	}
	return q
}

// matchesID also accepts the form POLICY/RULE, which IDs can have in a report that several tools share.
func (q Query) matchesID(id string) bool {
	has := func(id string) bool { return slices.Contains(q.ids, findings.NormalizeID(id)) }
	policy, rule, hasRule := strings.Cut(id, "/")
	return has(id) || hasRule && (has(policy) || has(rule))
}

// MatchesText reports whether a term is part of one of the texts, in any letter case.
func (q Query) MatchesText(texts ...string) bool {
	for _, term := range q.texts {
		if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(strings.ToLower(text), term) }) {
			return true
		}
	}
	return false
}

// minDigestLength is the length from which a term can be the start of a digest. Shorter terms, such as "db", would match by chance.
const minDigestLength = 12

// matchesPlace reports whether a term matches a workload, or the name or the digest of its image.
func (q Query) matchesPlace(id findings.Identity, image candorv1alpha1.Artifact) bool {
	if slices.Contains(q.texts, strings.ToLower(id.Namespace+"/"+id.Kind+"/"+id.Name)) {
		return true
	}
	_, hash, _ := strings.Cut(image.Digest, ":")
	return q.MatchesText(id.Kind+"/"+id.Name, formatImage(image)) || slices.ContainsFunc(q.texts, func(term string) bool {
		digest := term[strings.LastIndex(term, "@")+1:]
		return len(digest) >= minDigestLength && (strings.HasPrefix(image.Digest, digest) || strings.HasPrefix(hash, digest))
	})
}

// filter returns the matching entries in a new slice, so that the other entries can be freed. If isPlace is true, all vulnerabilities match.
func (q Query) filter(entries []findings.Entry, isPlace bool) []findings.Entry {
	var found []findings.Entry
	for _, e := range entries {
		if q.matchesID(e.ID) || isVulnerability(e) && (isPlace || q.matchesPackage(e)) {
			found = append(found, e)
		}
	}
	return found
}

func (q Query) matchesPackage(e findings.Entry) bool {
	return q.MatchesText(e.Package) || slices.ContainsFunc(q.packages, func(p candorv1alpha1.VEXPackage) bool { return isPackage(p, e) })
}

func isVulnerability(e findings.Entry) bool {
	return e.Installed != "" || strings.HasPrefix(findings.NormalizeID(e.ID), "CVE-")
}

// DescribeNoMatch explains what an empty result does not prove. It returns an empty string if there is nothing to add.
func (q Query) DescribeNoMatch() string {
	if q.HasOnlyIDs() {
		return ""
	}
	return "Reports list only packages that have vulnerabilities, so a package can be installed although the search does not find it."
}
