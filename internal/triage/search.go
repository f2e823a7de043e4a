// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Occurrence is a vulnerable package in one of a workload's containers. Reports that several tools share name only the workload.
type Occurrence struct {
	Namespace string `json:"namespace"`
	Workload  string `json:"workload"`
	Container string `json:"container,omitempty"`
	Severity  string `json:"severity"`
	Package   string `json:"package,omitempty"`
	Installed string `json:"installedVersion,omitempty"`
	// Fixed is the package version that fixes the vulnerability. It is empty if no fix is available.
	Fixed string `json:"fixedVersion,omitempty"`
	// FirstSeenTime is zero if no Finding's history lists the vulnerability.
	FirstSeenTime metav1.Time `json:"firstSeenTime,omitzero"`
}

// SearchedReportTypes returns the types of reports that the plugin reads. For other providers, the Findings are searched instead.
func SearchedReportTypes() findings.ReportTypes {
	return slices.DeleteFunc(provider.ReportTypes(), func(t findings.ReportType) bool { return !isSearched(t) })
}

// Search finds the workloads that have one vulnerability. Add all resources in any order, and then call Run once.
type Search struct {
	id        string
	inventory *inventory
	// packageURLs holds the package URLs in the reports, which entries omit.
	packageURLs map[installedPackage]string
	// pods holds the running pods of each workload.
	pods map[key][]corev1.Pod
	// covered holds the identities whose reports describe everything that is running.
	covered     sets.Set[findings.Identity]
	occurrences []Occurrence
	// gaps holds the reason why an identity may have occurrences that were not found.
	gaps map[findings.Identity]string
	// unreadable describes the invalid reports that may refer to any workload. inconclusive names the Findings that may hide the ID.
	unreadable, inconclusive []string
}

// NewSearch returns a Search for a vulnerability ID in any spelling that findings.SameID accepts. Without an ID, it keeps all
// entries.
func NewSearch(id string) *Search {
	return &Search{
		id: id, inventory: newInventory(), pods: map[key][]corev1.Pod{}, covered: sets.New[findings.Identity](),
		occurrences: []Occurrence{}, gaps: map[findings.Identity]string{}, packageURLs: map[installedPackage]string{},
	}
}

// AddObject adds a resource of one of the reader.ObjectKinds.
func (s *Search) AddObject(resource *unstructured.Unstructured) { s.inventory.addObject(resource) }

// AddPod adds a pod.
func (s *Search) AddPod(pod *corev1.Pod) { s.inventory.addPod(pod) }

// MarkUnlisted records that the workloads or reports of a kind could not be listed. The caller must warn about this, because Run does not.
func (s *Search) MarkUnlisted(kind string) { s.inventory.unlisted.Insert(kind) }

// AddReport adds a report of one of the SearchedReportTypes. The valid entries of a partly invalid report are searched too.
func (s *Search) AddReport(reportType findings.ReportType, object *unstructured.Unstructured) {
	s.addPackageURLs(object)
	reports, drop := reportType.Read(object)
	switch {
	case drop == nil || drop.Reason == findings.DropOwnReport:
	case drop.Reason == findings.DropScanJob:
		return
	case len(reports) == 0 || reportType.IsCombined: // in other cases, the reader determines whether the report counts
		s.unreadable = append(s.unreadable, fmt.Sprintf("%s %s/%s (%s)", object.GetKind(), object.GetNamespace(), object.GetName(), drop.Detail))
	}
	for _, report := range reports {
		if !report.IsPartial && s.id != "" { // to the reader, a partial report without entries is unusable
			report.Entries = s.filter(report.Entries)
		}
		s.inventory.addReport(reportType.Provider, report)
	}
}

// Run searches the reports, and those Findings that may have entries that the reports lack. It returns the occurrences, sorted by
// namespace and workload, and the reasons why some may be missing.
func (s *Search) Run(ctx context.Context, findings []candorv1alpha1.Finding) (occurrences []Occurrence, warnings []string, err error) {
	running, err := s.resolveRunning(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, reportType := range SearchedReportTypes() {
		if s.inventory.unlisted.Has(reportType.Kind.Kind) {
			continue
		}
		if err := s.searchReports(ctx, reportType, running, findings); err != nil {
			return nil, nil, err
		}
	}
	for i := range findings {
		s.searchFinding(&findings[i])
	}
	return sortOccurrences(s.occurrences), s.describeGaps(), nil
}

// resolveRunning fills s.pods, and returns the running containers as identities without a provider.
func (s *Search) resolveRunning(ctx context.Context) (sets.Set[findings.Identity], error) {
	running, resources := sets.New[findings.Identity](), s.inventory.listRunning()
	slices.SortFunc(resources, func(a, b key) int { return cmp.Compare(a.Name, b.Name) }) // a Gap names the first matching pod
	for _, resource := range resources {
		workload, exists, err := reader.Reader{Cluster: s.inventory}.Resolve(ctx, resource.namespace, resource.Ref)
		if err != nil {
			return nil, err
		}
		if !exists { // the pod has outlived its controller
			workload = resource.Ref
		}
		if pod, isPod := s.inventory.pods[resource]; isPod {
			s.pods[key{resource.namespace, workload}] = append(s.pods[key{resource.namespace, workload}], pod)
		}
		for _, container := range s.inventory.containers[resource] {
			running.Insert(findings.Identity{Namespace: resource.namespace, Kind: workload.Kind, Name: workload.Name, Container: container})
		}
	}
	return running, nil
}

func (s *Search) searchReports(
	ctx context.Context, reportType findings.ReportType, running sets.Set[findings.Identity], list []candorv1alpha1.Finding,
) error {
	ids, err := s.listReportedIdentities(ctx, reportType)
	if err != nil {
		return err
	}
	// A vulnerability scanner is expected to report on every container. Other tools choose the resources that they report on.
	isExpected := reportType.Class == findings.ClassVulnerability
	previous := map[findings.Identity]candorv1alpha1.Artifact{}
	if isExpected {
		for id := range running {
			id.Provider = reportType.Provider
			ids.Insert(id)
		}
		for i := range list {
			if f := &list[i]; f.Spec.Source.Provider == reportType.Provider && verify.IsOpen(outcomeOf(f)) {
				ids.Insert(findings.IdentityOf(f))
				previous[findings.IdentityOf(f)] = cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{}).Artifact
			}
		}
	}
	for id := range ids {
		view, err := reader.Reader{Cluster: s.inventory}.Read(ctx, reportType, id)
		if err != nil {
			return err
		}
		for _, report := range view.Reports() {
			s.addOccurrences(id, s.filter(report.Entries))
		}
		gap := view.Gap
		if isExpected && gap == nil {
			gap = s.findUnscannedImage(reportType, id, view, previous[id])
		}
		if gap != nil && isExpected {
			s.gaps[id] = gap.Message
		} else if gap == nil && (view.Report != nil || view.IsContainerRemoved) {
			s.covered.Insert(id)
		}
	}
	return nil
}

// listReportedIdentities returns the identities that have a report about an existing resource.
func (s *Search) listReportedIdentities(ctx context.Context, reportType findings.ReportType) (sets.Set[findings.Identity], error) {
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

// findUnscannedImage returns a Gap if id has no report, or if one of its pods runs an image that the reports do not describe. previous is
// the image in id's Finding.
func (s *Search) findUnscannedImage(
	reportType findings.ReportType, id findings.Identity, view reader.View, previous candorv1alpha1.Artifact,
) *reader.Gap {
	if view.Workload != (reader.Ref{}) {
		return nil
	}
	if view.Report == nil && !view.IsContainerRemoved {
		return &reader.Gap{Message: fmt.Sprintf("There is no usable %s. Check that the scanner covers the workload.", reportType.Kind.Kind)}
	}
	// The previous tag would make CheckPods distrust every unchanged multi-platform image on CRI-O.
	pods := s.pods[key{id.Namespace, reader.Ref{Kind: id.Kind, Name: id.Name}}]
	return view.CheckPods(reportType, pods, candorv1alpha1.Artifact{Digest: previous.Digest}, true)
}

// searchFinding searches f, unless the reports have all of its entries.
func (s *Search) searchFinding(f *candorv1alpha1.Finding) {
	id, evidence, outcome := findings.IdentityOf(f), f.Spec.Evidence, outcomeOf(f)
	isStale := outcome == candorv1alpha1.OutcomeStale && !f.Spec.WasResolved
	if !verify.IsOpen(outcome) && !isStale || evidence == nil || s.covered.Has(id) && f.Spec.ObservedReason == "" {
		return
	}
	entries := findings.StoredEntries(evidence.Top)
	found := s.filter(entries)
	if item, isOpen := s.findItem(history.OpenEntries(f.Spec.History)); isOpen && len(found) == 0 {
		found = []findings.Entry{{Rank: item.Rank()}}
	}
	isSearchedID := func(v candorv1alpha1.ExploitedVulnerability) bool { return s.matches(v.ID) }
	if len(found) == 0 && slices.ContainsFunc(evidence.Exploited, isSearchedID) {
		found = []findings.Entry{{Rank: findings.Unknown}}
	}
	reportType, isSearched := SearchedReportTypes().ByProvider(id.Provider)
	hasVulnerabilities := reportType.Class == findings.ClassVulnerability || slices.ContainsFunc(entries, func(e findings.Entry) bool {
		return e.Installed != "" || strings.HasPrefix(findings.NormalizeID(e.ID), "CVE-")
	})
	if f.Spec.ObservedReason != "" && hasVulnerabilities {
		s.gaps[id] = f.Spec.ObservedReason
	}
	switch {
	case len(found) > 0 && isStale:
		s.gaps[id] = fmt.Sprintf("The stale Finding %s lists the vulnerability. Check whether the workload still has it.", f.Name)
	case len(found) > 0:
		s.addOccurrences(id, found)
	case int(evidence.Total) > len(entries) && (isSearched || hasVulnerabilities):
		s.inconclusive = append(s.inconclusive, f.Namespace+"/"+f.Name)
	}
}

// outcomeOf prefers the spec, which Candor writes before the status.
func outcomeOf(f *candorv1alpha1.Finding) candorv1alpha1.Outcome {
	return cmp.Or(f.Spec.Observed, f.Status.VerificationOutcome, candorv1alpha1.OutcomeStillPresent)
}

// matches reports whether id is the searched ID. In a report that several tools share, an ID can have the form POLICY/RULE.
func (s *Search) matches(id string) bool {
	policy, rule, hasRule := strings.Cut(id, "/")
	return findings.SameID(id, s.id) || hasRule && (findings.SameID(policy, s.id) || findings.SameID(rule, s.id))
}

// filter returns the entries with the searched ID in a new slice, so that the other entries can be freed.
func (s *Search) filter(entries []findings.Entry) []findings.Entry {
	var found []findings.Entry
	for _, e := range entries {
		if s.matches(e.ID) {
			found = append(found, e)
		}
	}
	return found
}

func (s *Search) addOccurrences(id findings.Identity, entries []findings.Entry) {
	for _, e := range entries {
		s.occurrences = append(s.occurrences, Occurrence{
			Namespace: id.Namespace, Workload: id.Kind + "/" + id.Name, Container: id.Container, Severity: e.Rank.String(),
			Package: e.Package, Installed: e.Installed, Fixed: e.Fixed,
		})
	}
}

// sortOccurrences sorts occurrences and removes duplicates. An occurrence without a package, such as an adapter's copy of a result, is a
// duplicate of any occurrence with a package in the same container or workload.
func sortOccurrences(all []Occurrence) []Occurrence {
	detailed := sets.New[[3]string]()
	for _, o := range all {
		if o.Package != "" {
			detailed.Insert([3]string{o.Namespace, o.Workload, o.Container}, [3]string{o.Namespace, o.Workload, ""})
		}
	}
	all = slices.DeleteFunc(all, func(o Occurrence) bool {
		return o.Package == "" && detailed.Has([3]string{o.Namespace, o.Workload, o.Container})
	})
	slices.SortFunc(all, func(a, b Occurrence) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Workload, b.Workload), cmp.Compare(a.Container, b.Container),
			cmp.Compare(a.Package, b.Package), cmp.Compare(a.Installed, b.Installed), cmp.Compare(a.Fixed, b.Fixed),
			cmp.Compare(a.Severity, b.Severity))
	})
	return slices.Compact(all)
}

// maxGaps is the maximum number of containers that have their own warning.
const maxGaps = 10

func (s *Search) describeGaps() []string {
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
		warnings = append(warnings[:maxGaps], fmt.Sprintf("%s could not be fully searched.", formatCount(more, "more container")))
	}
	if n := len(s.unreadable); n > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"%s could not be fully read: %s%s.", formatCount(n, "report"), slices.Min(s.unreadable), formatOmitted(n-1)))
	}
	if n := len(s.inconclusive); n > 0 {
		warnings = append(warnings, fmt.Sprintf("%s could not be fully searched because the evidence is truncated: %s%s.",
			formatCount(n, "Finding"), slices.Min(s.inconclusive), formatOmitted(n-1)))
	}
	return warnings
}
