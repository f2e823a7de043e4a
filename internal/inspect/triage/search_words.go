// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// A search without a match proves something only if its text means what the user thinks. A title such as Log4Shell and a mistyped name
// match nothing either, so each word must be an ID, a version, or a name that the searched reports or Findings have.

// vendorID matches the normalized IDs of the advisories for which Candor has no address, such as ALAS2-2024-2612.
var vendorID = regexp.MustCompile(`^[A-Z][A-Z\d-]*-\d{4,}[-:][A-Z\d:-]+$`)

// IsAdvisoryID reports whether a text has the form of an ID that scanners report.
func IsAdvisoryID(text string) bool {
	id := findings.NormalizeID(text)
	isOfVendor := vendorID.MatchString(id) && !meantAsCVE.MatchString(id) && !malwareID.MatchString(strings.ToLower(id))
	return isOfVendor || findings.AdvisoryURL(id) != ""
}

// ListNames returns the words that may or may not name something. It omits IDs, versions, and packages with a version or a type.
func (q Query) ListNames() []string {
	var names []string
	for _, t := range q.terms {
		if slices.ContainsFunc(t.words, func(w word) bool { return containsID(w.spellings[0]) }) { // ParseQuery has added a term for the ID
			continue
		}

		for _, w := range t.words {
			typed := w.spellings[0]
			hasVersion := w.asPackage.Version != "" && strings.ContainsAny(typed, "@.") // the number at the end of an ID is none
			isPackage := hasVersion || w.asPackage.Type != ""
			isID := IsAdvisoryID(typed) || startOfCVE.MatchString(findings.NormalizeID(typed))
			if !isPackage && !isID && !versionWord.MatchString(typed) {
				names = AddName(names, typed)
			}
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

	// An ended Finding still names a package that was fixed.
	for i := range s.index.allFindings {
		f := &s.index.allFindings[i]
		id, evidence := findings.IdentityOf(f), cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{})
		if includes(id.Namespace, id.Kind+"/"+id.Name) && isIn(id, evidence.Artifact, findings.StoredEntries(evidence.Top)) {
			return true
		}
	}
	return false
}

// DescribeUnknownName returns the reason why a search for a name from SelectUnknown proves nothing.
func DescribeUnknownName(name string) string {
	return fmt.Sprintf("%s is not an ID, and the reports name no such package, image or workload. "+
		"Search for the advisory's ID, or for its package with a version, as in xz@5.6.0.", quoteStart(name))
}
