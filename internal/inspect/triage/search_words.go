// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// A search without a match proves something only if its text means what the user thinks. A title such as Log4Shell and a mistyped name
// match nothing either, so each word must be an ID, a version, or a name that the searched reports or Findings have.

// IsAdvisoryID reports whether a text is an ID from a well-known database. Any other ID, such as EUVD-2021-34768, is like a name: the
// scanner may never use it.
func IsAdvisoryID(text string) bool {
	return findings.AdvisoryURL(findings.NormalizeID(text)) != ""
}

// ListNames returns the words that may or may not name something. It omits IDs and versions, also the version of a package.
func (q Query) ListNames() []string {
	var names []string
	for _, t := range q.terms {
		if slices.ContainsFunc(t.words, func(w word) bool { return containsID(w.spellings[0]) }) { // ParseQuery has added a term for the ID
			continue
		}

		for _, w := range t.words {
			typed := w.spellings[0]
			isID := IsAdvisoryID(typed) || startOfCVE.MatchString(findings.NormalizeID(typed))
			if isID || versionWord.MatchString(typed) {
				continue
			}

			hasVersion := w.asPackage.Version != "" && strings.ContainsAny(typed, "@.") // the number at the end of an ID is none
			if hasVersion {
				typed = w.asPackage.Name
			}
			names = AddName(names, typed)
		}
	}
	return names
}

// SelectUnknown returns those of the names from ListNames that match no container, entry or Finding of the workloads that includes accepts.
// It requires Prepare.
func (s *Search) SelectUnknown(names []string, includes func(namespace, workload string) bool) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return s.isKnown(ParseQuery(name), includes) })
}

func (s *Search) isKnown(name Query, includes func(namespace, workload string) bool) bool {
	isIn := func(id findings.Identity, image candorv1alpha1.Artifact, entries []findings.Entry) bool {
		return name.In(id, image).IsMatched() || slices.ContainsFunc(entries, func(e findings.Entry) bool { return name.Matches(&e) })
	}

	for i := range s.index.reported {
		t := &s.index.reported[i]
		isInImage := func(image reportedImage) bool { return isIn(t.id, image.artifact, image.entries) }
		if includes(t.id.Namespace, t.workload) && (isInImage(reportedImage{}) || slices.ContainsFunc(t.images, isInImage)) {
			return true
		}
	}

	// An ended Finding still names a package that was fixed, and a history names a vendor's ID.
	for i := range s.index.allFindings {
		f := &s.index.allFindings[i]
		id, evidence := findings.IdentityOf(f), cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{})
		if !includes(id.Namespace, id.Kind+"/"+id.Name) {
			continue
		}
		if isIn(id, evidence.Artifact, findings.StoredEntries(evidence.Top)) {
			return true
		}
		if fixed, _ := name.AddHistory(nil, s.index.allFindings[i:i+1]); len(fixed) > 0 {
			return true
		}
	}
	return false
}

// DescribeUnknownName returns the reason why a search for a name from SelectUnknown proves nothing.
func DescribeUnknownName(name string) string {
	return fmt.Sprintf("%s is not an ID of a well-known database, and the reports name no such package, image or workload. "+
		"Search for the advisory's CVE ID, or for its package with kubectl candor cve --installed.", quoteStart(name))
}
