// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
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
	// FirstSeenTime is zero if no Finding's history lists the vulnerability.
	FirstSeenTime metav1.Time `json:"firstSeenTime,omitzero"`
}

// IsInSameContainer reports whether two Occurrences have the same location.
func (o Occurrence) IsInSameContainer(other Occurrence) bool {
	return o.Cluster == other.Cluster && o.Namespace == other.Namespace && o.Workload == other.Workload && o.Container == other.Container
}

// SearchedReportTypes returns the types of reports that the plugin reads. For other providers, the Findings are searched instead.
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

	inventory *inventory
}

// NewSearch returns an empty Search. If q has only IDs, the Search keeps only their entries.
func NewSearch(q Query) *Search {
	s := &Search{inventory: newInventory()}
	if q.HasOnlyIDs() {
		s.Keep = func(entries []findings.Entry) []findings.Entry { return q.filter(entries, false) }
	}
	return s
}

// run is the state of one call of Search.Run.
type run struct {
	query     Query
	inventory *inventory
	// containers holds the coverage of the running containers, by their identity without a provider.
	containers map[findings.Identity]coverage.Container
	// idle holds the containers of the workloads without pods, as identities without a provider.
	idle sets.Set[findings.Identity]
	// covered holds the identities whose reports describe everything that is running.
	covered     sets.Set[findings.Identity]
	occurrences []Occurrence
	// gaps holds the reason why an identity may have occurrences that were not found.
	gaps map[findings.Identity]string
	// inconclusive names the Findings that may hide a match.
	inconclusive []string
}

// AddObject adds a resource of one of the WorkloadKinds.
func (s *Search) AddObject(resource *unstructured.Unstructured) { s.Add(NewObjectPart(resource)) }

// AddPod adds a pod.
func (s *Search) AddPod(pod *corev1.Pod) { s.Add(NewPodPart(pod)) }

// MarkUnlisted records that the workloads or reports of a kind could not be listed. The caller must warn about this, because Run does not.
func (s *Search) MarkUnlisted(kind string) { s.MarkListedIn(kind, func(string) bool { return false }) }

// MarkListedIn is like MarkUnlisted for a kind that could be listed in some namespaces.
func (s *Search) MarkListedIn(kind string, isListed func(namespace string) bool) {
	s.inventory.listedIn[kind] = isListed
}

// AddReport adds a report of one of the SearchedReportTypes. The valid entries of a partly invalid report are searched too.
func (s *Search) AddReport(reportType findings.ReportType, object *unstructured.Unstructured) {
	s.Add(newReportPart(reportType, object))
}

// Run searches the reports, and those Findings that may have entries that the reports lack. It returns the occurrences, sorted by
// namespace and workload, and the reasons why some may be missing.
func (s *Search) Run(
	ctx context.Context, q Query, list []candorv1alpha1.Finding, now time.Time,
) (occurrences []Occurrence, warnings []string, err error) {
	containers, err := s.inventory.checkCoverage(ctx, list, now)
	if err != nil {
		return nil, nil, err
	}
	r := &run{
		query: q, inventory: s.inventory, containers: map[findings.Identity]coverage.Container{}, covered: sets.New[findings.Identity](),
		occurrences: []Occurrence{}, gaps: map[findings.Identity]string{},
	}
	for _, c := range containers {
		r.containers[c.Identity("")] = c
	}
	return r.search(ctx, list)
}

func (s *run) search(ctx context.Context, list []candorv1alpha1.Finding) ([]Occurrence, []string, error) {
	running, err := s.resolveRunning(ctx)
	if err != nil {
		return nil, nil, err
	}
	if s.idle, err = s.inventory.listIdle(ctx, running); err != nil {
		return nil, nil, err
	}
	expected := running.Union(s.idle)
	maps.DeleteFunc(expected, func(id findings.Identity, _ sets.Empty) bool { return s.inventory.skipped.Has(id.Namespace) })
	for _, reportType := range SearchedReportTypes() {
		if err := s.searchReports(ctx, reportType, expected, list); err != nil {
			return nil, nil, err
		}
	}
	for i := range list {
		s.searchFinding(&list[i])
	}
	return sortOccurrences(s.occurrences), s.describeGaps(), nil
}

// resolveRunning returns the running containers as identities without a provider.
func (s *run) resolveRunning(ctx context.Context) (sets.Set[findings.Identity], error) {
	running := sets.New[findings.Identity]()
	for _, resource := range s.inventory.listRunning() {
		workload, exists, err := reader.Reader{Cluster: s.inventory}.Resolve(ctx, resource.namespace, resource.Ref)
		if err != nil {
			return nil, err
		}
		if !exists { // the pod has outlived its controller
			workload = resource.Ref
		}
		for _, container := range s.inventory.containers[resource] {
			running.Insert(findings.Identity{Namespace: resource.namespace, Kind: workload.Kind, Name: workload.Name, Container: container})
		}
	}
	return running, nil
}

func (s *run) searchReports(
	ctx context.Context, reportType findings.ReportType, expected sets.Set[findings.Identity], list []candorv1alpha1.Finding,
) error {
	ids, err := s.listReportedIdentities(ctx, reportType)
	if err != nil {
		return err
	}
	// A vulnerability scanner is expected to report on every container. Other tools choose the resources that they report on.
	isExpected := reportType.Class == findings.ClassVulnerability
	if isExpected {
		for id := range expected {
			id.Provider = reportType.Provider
			ids.Insert(id)
		}
		for i := range list {
			if f := &list[i]; f.Spec.Source.Provider == reportType.Provider && verify.IsOpen(outcomeOf(f)) {
				ids.Insert(findings.IdentityOf(f))
			}
		}
	}
	for id := range ids {
		if s.inventory.isUnlisted(id.Namespace, reportType.Kind.Kind) {
			continue
		}
		view, err := reader.Reader{Cluster: s.inventory}.Read(ctx, reportType, id)
		if err != nil {
			return err
		}
		for _, report := range view.Reports() {
			s.addOccurrences(id, formatImage(report.Artifact), s.query.filter(report.Entries, s.query.matchesPlace(id, report.Artifact)))
		}
		if isExpected {
			s.searchSharedReports(reportType, id, view)
		}
		gap := view.Gap
		if isExpected && gap == nil {
			gap = s.findUncovered(reportType, id, view)
		}
		if gap != nil && isExpected {
			s.gaps[id] = gap.Message
		} else if gap == nil && (view.Report != nil || view.IsContainerRemoved) {
			s.covered.Insert(id)
		}
	}
	return nil
}

// searchSharedReports searches the reports about other containers that have the same image as id's.
func (s *run) searchSharedReports(reportType findings.ReportType, id findings.Identity, view reader.View) {
	container := id
	container.Provider = ""
	for _, digest := range s.containers[container].SharedDigests {
		reports := s.inventory.ImageReports(reportType, digest)
		if len(reports) == 0 {
			continue
		}
		image := reports[0].Artifact // one name for all reports, so that their occurrences are duplicates
		if i := slices.IndexFunc(view.Reports(), func(r findings.Report) bool { return r.Artifact.Digest == digest }); i >= 0 {
			image = view.Reports()[i].Artifact
		}
		for _, report := range reports {
			s.addOccurrences(id, formatImage(image), s.query.filter(report.Entries, s.query.matchesPlace(id, image)))
		}
	}
}

// listReportedIdentities returns the identities that have a report about an existing resource.
func (s *run) listReportedIdentities(ctx context.Context, reportType findings.ReportType) (sets.Set[findings.Identity], error) {
	ids := sets.New[findings.Identity]()
	for in, subjects := range s.inventory.reports {
		if in.provider != reportType.Provider {
			continue
		}
		for subject, reports := range subjects {
			workload, exists, err := reader.Reader{Cluster: s.inventory}.Resolve(ctx, in.namespace, subject)
			if err != nil {
				return nil, err
			}
			for i := 0; exists && i < len(reports); i++ {
				ids.Insert(findings.Identity{
					Provider: in.provider, Namespace: in.namespace, Kind: workload.Kind, Name: workload.Name, Container: reports[i].Subject.Container,
				})
			}
		}
	}
	return ids, nil
}

// findUncovered returns a Gap if a container is not covered. A workload without pods only needs a report.
func (s *run) findUncovered(reportType findings.ReportType, id findings.Identity, view reader.View) *reader.Gap {
	id.Provider = ""
	switch c := s.containers[id]; {
	case view.Workload != (reader.Ref{}):
		return nil
	case c.Cause != "":
		return &reader.Gap{Message: c.Cause.Describe()}
	case len(c.SharedDigests) > 0:
		return nil
	case s.idle.Has(id) && slices.ContainsFunc(view.Reports(), func(r findings.Report) bool { return r.IsOSUnsupported }):
		return &reader.Gap{Message: coverage.UnsupportedOS.Describe()}
	case view.Report != nil || view.IsContainerRemoved:
		return nil
	case s.idle.Has(id):
		return &reader.Gap{Message: fmt.Sprintf("The workload is idle and has no %s. Check its image before it starts.", reportType.Kind.Kind)}
	default:
		return &reader.Gap{Message: fmt.Sprintf("There is no usable %s. Check that the scanner covers the workload.", reportType.Kind.Kind)}
	}
}

// searchFinding searches f, unless the reports have all of its entries.
func (s *run) searchFinding(f *candorv1alpha1.Finding) {
	id, evidence, outcome := findings.IdentityOf(f), f.Spec.Evidence, outcomeOf(f)
	isStale := outcome == candorv1alpha1.OutcomeStale && !f.Spec.WasResolved
	if !verify.IsOpen(outcome) && !isStale || evidence == nil || s.covered.Has(id) && f.Spec.ObservedReason == "" {
		return
	}
	entries := findings.StoredEntries(evidence.Top)
	found := s.query.filter(entries, s.query.matchesPlace(id, evidence.Artifact))
	if item, isOpen := s.query.findItem(history.OpenEntries(f.Spec.History)); isOpen && len(found) == 0 {
		found = []findings.Entry{{ID: item.ID, Rank: item.Rank()}}
	}
	isSearchedID := func(v candorv1alpha1.ExploitedVulnerability) bool { return s.query.matchesID(v.ID) }
	if i := slices.IndexFunc(evidence.Exploited, isSearchedID); len(found) == 0 && i >= 0 {
		found = []findings.Entry{{ID: evidence.Exploited[i].ID}}
	}
	reportType, isSearched := SearchedReportTypes().ByProvider(id.Provider)
	hasVulnerabilities := reportType.Class == findings.ClassVulnerability || slices.ContainsFunc(entries, isVulnerability)
	if f.Spec.ObservedReason != "" && hasVulnerabilities {
		s.gaps[id] = f.Spec.ObservedReason
	}
	switch {
	case len(found) > 0 && isStale:
		s.gaps[id] = fmt.Sprintf("The stale Finding %s lists the vulnerability. Check whether the workload still has it.", f.Name)
	case len(found) > 0:
		s.addOccurrences(id, ImageOf(f), found)
	}
	isAnswered := len(found) > 0 && s.query.HasOnlyIDs() && len(s.query.ids) == 1
	if isTruncated := int(evidence.Total) > len(entries); isTruncated && !isAnswered && (isSearched || hasVulnerabilities) {
		s.inconclusive = append(s.inconclusive, f.Namespace+"/"+f.Name)
	}
}

// outcomeOf prefers the spec, which Candor writes before the status.
func outcomeOf(f *candorv1alpha1.Finding) candorv1alpha1.Outcome {
	return cmp.Or(f.Spec.Observed, f.Status.VerificationOutcome, candorv1alpha1.OutcomeStillPresent)
}

func (s *run) addOccurrences(id findings.Identity, image string, entries []findings.Entry) {
	for _, e := range entries {
		s.occurrences = append(s.occurrences, Occurrence{
			Namespace: id.Namespace, Workload: id.Kind + "/" + id.Name, Container: id.Container, Severity: e.Rank.String(),
			Image: image, ID: e.ID, Package: e.Package, Installed: e.Installed, Fixed: e.Fixed,
		})
	}
}

// sortOccurrences sorts occurrences and removes duplicates. An occurrence without a package, such as an adapter's copy of a result, is a
// duplicate of any occurrence with a package in the same container or workload.
func sortOccurrences(all []Occurrence) []Occurrence {
	detailed := sets.New[[4]string]()
	for _, o := range all {
		if o.Package != "" {
			id := findings.NormalizeID(o.ID)
			detailed.Insert([4]string{o.Namespace, o.Workload, o.Container, id}, [4]string{o.Namespace, o.Workload, "", id})
		}
	}
	all = slices.DeleteFunc(all, func(o Occurrence) bool {
		return o.Package == "" && slices.ContainsFunc(strings.Split(o.ID, "/"), func(id string) bool {
			return detailed.Has([4]string{o.Namespace, o.Workload, o.Container, findings.NormalizeID(id)})
		})
	})
	slices.SortFunc(all, func(a, b Occurrence) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Workload, b.Workload), cmp.Compare(a.Container, b.Container),
			cmp.Compare(a.Package, b.Package), cmp.Compare(a.Installed, b.Installed), cmp.Compare(a.Fixed, b.Fixed),
			cmp.Compare(a.Severity, b.Severity), cmp.Compare(a.ID, b.ID), cmp.Compare(a.Image, b.Image))
	})
	return slices.Compact(all)
}

// maxGaps is the maximum number of containers that have their own warning.
const maxGaps = 10

func (s *run) describeGaps() []string {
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
	if n := len(s.inventory.unreadable); n > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"%s could not be fully read: %s%s.", findings.FormatCount(n, "report"), slices.Min(s.inventory.unreadable), formatOmitted(n-1)))
	}
	if n := len(s.inconclusive); n > 0 {
		warnings = append(warnings, fmt.Sprintf("%s could not be fully searched because the evidence is truncated: %s%s.",
			findings.FormatCount(n, "Finding"), slices.Min(s.inconclusive), formatOmitted(n-1)))
	}
	return warnings
}
