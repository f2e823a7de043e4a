// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// Occurrence is a vulnerable package in one of a workload's containers. Reports that several tools share name only the workload.
type Occurrence struct {
	// Cluster is set only if several clusters were searched.
	Cluster   string `json:"cluster,omitempty"`
	Namespace string `json:"namespace"`
	Workload  string `json:"workload"`
	Owner     string `json:"owner,omitempty"`
	Container string `json:"container,omitempty"`
	Image     string `json:"image,omitempty"`
	ID        string `json:"id"`
	Severity  string `json:"severity"`
	Package   string `json:"package,omitempty"`
	Installed string `json:"installedVersion,omitempty"`
	// Fixed is the package version that fixes the vulnerability. It is empty if no fix is available.
	Fixed string `json:"fixedVersion,omitempty"`
	// Update is the version of the image or chart that a scan has proven to lack the vulnerability. It is empty if none is known.
	Update string `json:"update,omitempty"`
	// File is the path of a library in the image, if the report has it. Several paths are separated by ", ".
	File string `json:"file,omitempty"`
	// FirstSeenTime and IsSuppressed are set by Query.AddHistory, not by Search.Run. FirstSeenTime is zero unless the history of one of
	// the container's Findings lists the ID as open.
	FirstSeenTime metav1.Time `json:"firstSeenTime,omitzero"`
	// IsSuppressed is true if a Finding records the vulnerability as suppressed.
	IsSuppressed bool `json:"suppressed,omitempty"`
	// IsExploited is true if a Finding knows the vulnerability to be exploited. False proves nothing.
	IsExploited bool `json:"exploited,omitempty"`
	// IsLastKnown is true if only a stale Finding lists the vulnerability.
	IsLastKnown bool `json:"lastKnown,omitempty"`
}

// IsInSameContainer reports whether two Occurrences have the same location.
func (o Occurrence) IsInSameContainer(other Occurrence) bool {
	return o.Cluster == other.Cluster && o.Namespace == other.Namespace && o.Workload == other.Workload && o.Container == other.Container
}

// SearchedReportTypes returns the types of reports that the plugin reads from the API server.
func SearchedReportTypes() findings.ReportTypes {
	return slices.DeleteFunc(provider.ReportTypes(), func(t findings.ReportType) bool { return !isSearched(t) })
}

// Search holds the workloads and the reports of a cluster. Add all resources in any order before calling its other methods.
type Search struct {
	// Keep, if set, reduces the entries of each report to those that are needed.
	Keep func([]findings.Entry) []findings.Entry
	// UnknownCoverage is the reason why the pods or the vulnerability reports are incomplete. It is empty if they are complete.
	UnknownCoverage string
	// PartialCoverage is the reason why the pods of some namespaces are missing. The other namespaces are complete.
	PartialCoverage string
	// Scanners holds the scanners that are in use. Only their missing reports cause warnings.
	Scanners Scanners
	// MaxOccurrences, if set, is the number of matches in the reports above which Run refuses a search.
	MaxOccurrences int
	// OtherAliases holds those of the Findings that the user can read, but has not selected. Run does not add them to its Query.
	OtherAliases Aliases

	inventory *inventory
	// index is nil until Prepare has run.
	index *searchIndex
}

// NewSearch returns an empty Search.
func NewSearch() *Search { return &Search{inventory: newInventory()} }

// HasReports reports whether any report was added.
func (s *Search) HasReports() bool { return len(s.inventory.reports) > 0 }

// IsListedIn reports whether the workloads or reports of a kind could be listed in a namespace.
func (s *Search) IsListedIn(kind, namespace string) bool {
	return !s.inventory.isUnlisted(namespace, kind)
}

// MarkListedIn records where the workloads or reports of a kind could be listed. The caller must warn about the others, because Run does not.
func (s *Search) MarkListedIn(kind string, isListed func(namespace string) bool) {
	s.inventory.listedIn[kind] = isListed
}

// Result is the result of a search.
type Result struct {
	// Occurrences is sorted by namespace, workload and container.
	Occurrences []Occurrence
	// Warnings lists the reasons why occurrences may be missing, except for the containers that the Basis counts as not scanned.
	Warnings []string
	// Searched is the number of reported images and Findings that were searched.
	Searched int
	// IsRefused is true if the search has more matches than Search.MaxOccurrences. The other fields are then empty.
	IsRefused bool
}

// run is the state of one call of Search.Run.
type run struct {
	query       Query
	occurrences []Occurrence
	// gaps holds the reason why an identity may have occurrences that were not found.
	gaps map[findings.Identity]string
	// inconclusive names the Findings that may hide a match.
	inconclusive []string
	// vendorAdvisories has an example ID for each container that has no match, but has advisories such as RHSA in place of CVE IDs.
	vendorAdvisories []string
	searched         int
	// departed caches, for each image, the searched IDs that other workloads had until they stopped running that image.
	departed map[imageKey][]history.Item
}

// Run searches the reports, and those Findings that may have entries that the reports lack. It searches only the workloads that includes
// accepts. It applies no policy and no Suppression to the reports, so it also finds entries that are suppressed or in no Finding.
// `kubectl candor cve` and the pages call it, after Prepare.
func (s *Search) Run(q Query, includes func(namespace, workload string) bool) Result {
	count := s.countMatches(q, includes)
	if s.MaxOccurrences > 0 && count > s.MaxOccurrences {
		return Result{IsRefused: true}
	}

	r := &run{query: q, gaps: map[findings.Identity]string{}, departed: map[imageKey][]history.Item{}}
	r.occurrences = make([]Occurrence, 0, count) // growing in steps would need more than twice the memory
	var found []findings.Entry
	for i := range s.index.reported {
		t := &s.index.reported[i]
		if !includes(t.id.Namespace, t.workload) {
			continue
		}
		before := len(r.occurrences)
		for _, image := range t.images {
			found = q.In(t.id, image.artifact).appendMatches(found[:0], image.entries)
			r.add(t.id, image.name, withRecordedRanks(found, s.index.byIdentity[t.id]), false)
		}
		if len(r.occurrences) == before {
			// The reports have no match, but that proves nothing if the ID has recently vanished without a fix, if another workload had it with the
			// same image and this report is older, or if the reports name a vendor's advisories instead of CVEs.
			r.checkDropped(t, s.index.dropped[t.id])
			r.checkRescans(t, s.index.previousImages)
			if t.vendorAdvisory != "" {
				r.vendorAdvisories = append(r.vendorAdvisories, t.vendorAdvisory)
			}
		}
		if t.gap != "" {
			r.gaps[t.id] = t.gap
		}
	}
	for _, f := range s.index.findings {
		if includes(f.Namespace, f.Spec.Source.Kind+"/"+f.Spec.Source.Name) {
			r.searchFinding(f, s.index.withdrawn.Has(f), s.inventory.reads(f.Spec.Source.Provider))
		}
	}
	for i, o := range r.occurrences {
		r.occurrences[i].IsExploited = s.index.exploited.Has(history.Key(o.ID))
	}
	warnings := slices.Concat(r.describeUnread(s.index.unread, includes), r.describeAliases(), r.describeGaps(s.inventory.unreadable))
	return Result{Occurrences: sortOccurrences(r.occurrences), Warnings: warnings, Searched: r.searched}
}

// countMatches returns at least the number of occurrences that Run finds in the reports.
func (s *Search) countMatches(q Query, includes func(namespace, workload string) bool) (count int) {
	for i := range s.index.reported {
		t := &s.index.reported[i]
		if !includes(t.id.Namespace, t.workload) {
			continue
		}

		for _, image := range t.images {
			left := q.In(t.id, image.artifact)
			for n := range image.entries {
				if left.Matches(&image.entries[n]) {
					count++
				}
			}
		}
	}
	return count
}

// searchFinding searches the entries and the history that f stores. isWithdrawn is true if f is stale because all of its IDs have left
// complete reports without a fix. Those reports were searched, so f needs no warning. areReportsRead is false for an unread provider.
func (s *run) searchFinding(f *candorv1alpha1.Finding, isWithdrawn, areReportsRead bool) {
	id, evidence := findings.IdentityOf(f), f.Spec.Evidence
	q, entries := s.query.In(id, evidence.Artifact), findings.StoredEntries(evidence.Top)
	isFromScanner := isScanner(id.Provider)
	hasVulnerabilities := isFromScanner || slices.ContainsFunc(entries, isVulnerability)
	isTruncated := int(evidence.Total) > len(entries)

	found := q.filter(entries)
	// addID adds a matching ID that the evidence's entries omit. Such a match has no package.
	addID := func(e findings.Entry) {
		isListed := slices.ContainsFunc(entries, func(listed findings.Entry) bool { return listed.ID == e.ID })
		// As in Query.filter, only its whole ID finds a failed check.
		mayMatchInPart := isFromScanner || isVulnerability(e)
		isPartialMatch := mayMatchInPart && q.Matches(&e)
		isMatch := isPartialMatch || q.matchesID(e.ID)
		if isMatch && !isListed {
			found, entries = append(found, e), append(entries, e)
		}
	}
	for _, r := range ListRecords(f, nil) {
		for i := 0; r.IsCurrent() && i < len(r.IDs); i++ {
			addID(findings.Entry{ID: r.IDs[i], Rank: r.Rank})
		}
	}
	for _, v := range evidence.Exploited {
		addID(findings.Entry{ID: v.ID})
	}
	found = withoutFixed(found, f)
	s.add(id, ImageOf(f), withRecordedRanks(found, f), isStale(f))
	if isWithdrawn {
		return
	}

	if f.Spec.ObservedReason != "" && hasVulnerabilities {
		s.gaps[id] = f.Spec.ObservedReason
	}

	if h := f.Spec.History; scansWorkloads(id.Provider) && !areReportsRead && h != nil && h.Omitted == 0 {
		return // the history has all selected IDs, and describeUnread names the rest
	}

	// The evidence omits some entries. They do not matter if the only searched ID was found, or if they cannot be vulnerabilities.
	isAnswered := len(found) > 0 && q.hasOneID()
	mayHideVulnerabilities := areReportsRead || hasVulnerabilities
	if isTruncated && !isAnswered && mayHideVulnerabilities {
		s.inconclusive = append(s.inconclusive, f.Namespace+"/"+f.Name)
	}
}

// withoutFixed omits the entries that were fixed before a Finding became stale. Its evidence still lists them.
func withoutFixed(entries []findings.Entry, f *candorv1alpha1.Finding) []findings.Entry {
	if len(entries) == 0 || !isStale(f) {
		return entries
	}
	fixed := sets.New[string]()
	for _, item := range history.ClosedEntries(f.Spec.History) {
		if item.Outcome == candorv1alpha1.OutcomeResolved {
			fixed.Insert(history.Key(item.ID))
		}
	}
	for _, item := range history.Latest(&f.Spec) {
		if !item.IsFixed() { // the ID has returned after its fix
			fixed.Delete(history.Key(item.ID))
		}
	}
	return slices.DeleteFunc(entries, func(e findings.Entry) bool { return fixed.Has(history.Key(e.ID)) })
}

// outcomeOf prefers the spec, which Candor writes before the status.
func outcomeOf(f *candorv1alpha1.Finding) candorv1alpha1.Outcome {
	return cmp.Or(f.Spec.Observed, f.Status.VerificationOutcome, candorv1alpha1.OutcomeStillPresent)
}

func (s *run) add(id findings.Identity, image string, entries []findings.Entry, isLastKnown bool) {
	s.searched++
	workload := id.Kind + "/" + id.Name
	for _, e := range entries {
		s.occurrences = append(s.occurrences, Occurrence{
			Namespace: id.Namespace, Workload: workload, Container: id.Container, Severity: e.Rank.String(),
			Image: image, ID: e.ID, Package: e.Package, Installed: e.Installed, Fixed: e.Fixed, File: e.File, IsLastKnown: isLastKnown,
		})
	}
}

// sortOccurrences sorts occurrences and removes duplicates. An occurrence without a package, such as an adapter's copy of a result, is a
// duplicate of one with a package and the same ID in the same container, or in the same workload if it names no container.
func sortOccurrences(all []Occurrence) []Occurrence {
	if slices.ContainsFunc(all, func(o Occurrence) bool { return o.Package == "" }) {
		all = removeCopies(all)
	}
	if slices.ContainsFunc(all, func(o Occurrence) bool { return o.IsLastKnown }) {
		all = removeConfirmed(all)
	}
	slices.SortFunc(all, compareOccurrences)
	return slices.CompactFunc(all, func(a, b Occurrence) bool {
		a.File = b.File // a Finding's entries have no files
		return a == b
	})
}

// removeConfirmed removes the last known occurrences that a report lists too, such as one about another container with the same image.
func removeConfirmed(all []Occurrence) []Occurrence {
	keyOf := func(o Occurrence) [4]string { return [4]string{o.Namespace, o.Workload, o.Container, o.ID} }
	confirmed := sets.New[[4]string]()
	for _, o := range all {
		if !o.IsLastKnown {
			confirmed.Insert(keyOf(o))
		}
	}
	return slices.DeleteFunc(all, func(o Occurrence) bool { return o.IsLastKnown && confirmed.Has(keyOf(o)) })
}

// removeCopies removes the occurrences without a package that repeat one with a package. A report that several tools share names no
// container, and its IDs can have the form POLICY/RULE.
func removeCopies(all []Occurrence) []Occurrence {
	detailed := sets.New[[4]string]()
	for _, o := range all {
		if o.Package != "" {
			id := findings.NormalizeID(o.ID)
			detailed.Insert([4]string{o.Namespace, o.Workload, o.Container, id}, [4]string{o.Namespace, o.Workload, "", id})
		}
	}
	return slices.DeleteFunc(all, func(o Occurrence) bool {
		return o.Package == "" && slices.ContainsFunc(strings.Split(o.ID, "/"), func(id string) bool {
			return detailed.Has([4]string{o.Namespace, o.Workload, o.Container, findings.NormalizeID(id)})
		})
	})
}

func compareOccurrences(a, b Occurrence) int {
	if order := cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Workload, b.Workload), cmp.Compare(a.Container, b.Container)); order != 0 {
		return order
	}
	return cmp.Or(cmp.Compare(a.Package, b.Package), cmp.Compare(a.Installed, b.Installed), cmp.Compare(a.Fixed, b.Fixed),
		cmp.Compare(a.Severity, b.Severity), cmp.Compare(a.ID, b.ID), cmp.Compare(a.Image, b.Image), cmp.Compare(b.File, a.File))
}

// maxGaps is the maximum number of containers that have their own warning.
const maxGaps = 10

func (s *run) describeGaps(unreadable []string) []string {
	var warnings []string
	for id, message := range s.gaps {
		name := fmt.Sprintf("%s/%s in namespace %s", id.Kind, id.Name, id.Namespace)
		if id.Container != "" {
			name += ", container " + id.Container
		}
		warnings = append(warnings, name+": "+message)
	}
	slices.Sort(warnings)
	if more := len(warnings) - maxGaps; more > 0 {
		warnings = append(warnings[:maxGaps], fmt.Sprintf("%s could not be fully searched.", findings.FormatCount(more, "more container")))
	}
	if n := len(unreadable); n > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"%s could not be fully read: %s%s.", findings.FormatCount(n, "report"), slices.Min(unreadable), formatOmitted(n-1)))
	}
	if n := len(s.inconclusive); n > 0 {
		warnings = append(warnings, fmt.Sprintf("%s could not be fully searched because the evidence is truncated: %s%s.",
			findings.FormatCount(n, "Finding"), slices.Min(s.inconclusive), formatOmitted(n-1)))
	}
	return warnings
}

// IsOnlyInOtherReports reports whether Run finds an ID in a container only because other containers' reports about the same image list
// it. Findings never use those reports. The container's Provider is ignored.
func (s *Search) IsOnlyInOtherReports(container findings.Identity, id string) bool {
	hasID := func(e findings.Entry) bool { return e.ID == id }

	isFound := false
	for i := range s.index.reported {
		t := &s.index.reported[i]
		if container.Provider = t.id.Provider; t.id != container {
			continue
		}
		if slices.ContainsFunc(t.reports, func(r findings.Report) bool { return slices.ContainsFunc(r.Entries, hasID) }) {
			return false
		}
		isFound = isFound || slices.ContainsFunc(t.images, func(image reportedImage) bool { return slices.ContainsFunc(image.entries, hasID) })
	}
	return isFound
}
