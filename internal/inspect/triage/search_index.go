// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// searchIndex holds what every search looks at. It does not depend on the query.
type searchIndex struct {
	// reported is sorted like the occurrences.
	reported []containerReports
	// byIdentity holds the open and the stale Findings.
	byIdentity map[findings.Identity]*candorv1alpha1.Finding
	// findings holds the Findings that may have entries which the reports lack.
	findings []*candorv1alpha1.Finding
	// allFindings also holds the ended ones.
	allFindings []candorv1alpha1.Finding
	// withdrawn holds the stale Findings whose IDs have all left complete reports without a fix, as when an advisory is withdrawn. The reports
	// are complete, so these Findings cause no warning that a match may be missing.
	withdrawn sets.Set[*candorv1alpha1.Finding]
	// dropped holds the IDs that have recently left each container's reports without a fix.
	dropped map[findings.Identity]droppedIDs
	// previousImages maps each image to the Findings whose workloads have left it.
	previousImages map[imageKey][]*candorv1alpha1.Finding
	// unread holds the workloads whose scanner's reports were not read.
	unread []unreadWorkload
	// exploited holds the IDs that any Finding knows to be exploited.
	exploited sets.Set[string]
}

// containerReports is a container that has a report or should have one.
type containerReports struct {
	id findings.Identity
	// workload is KIND/NAME.
	workload string
	// reports holds the container's own reports. images also holds what other reports show about the same digests.
	reports []findings.Report
	images  []reportedImage
	// gap is the reason why the images may lack entries.
	gap string
	// vendorAdvisory is the ID of one of the images' advisories that stand for unnamed CVEs, or empty.
	vendorAdvisory string
}

type reportedImage struct {
	name     string
	artifact candorv1alpha1.Artifact
	entries  []findings.Entry
}

// preparation is the state of a call of Prepare. Its identities have no provider, except for those in covered.
type preparation struct {
	searchIndex
	inventory  *inventory
	containers map[findings.Identity]*coverage.Container
	// idle holds the containers of the workloads without pods.
	idle sets.Set[findings.Identity]
	// covered holds the identities whose reports describe everything that is running.
	covered sets.Set[findings.Identity]
	// newest holds the results of findNewestScan.
	newest   map[imageKey]findings.Report
	now      time.Time
	scanners Scanners
	// filters holds the results of filtersIn.
	filters map[string]map[string]*policy.Filter
}

// Prepare finds the reports and the Findings that Run must search. An open or stale Finding is searched in addition to the reports, unless
// these describe its container without a gap and it has no spec.observedReason. Ended Findings are not searched.
//
// Prepare must follow the last Add, and precede Run. It can be concurrent with the inventory's other calls only after Basis has run, which
// fills the inventory's caches.
func (s *Search) Prepare(ctx context.Context, list []candorv1alpha1.Finding, now time.Time) error {
	containers, err := s.inventory.checkCoverage(ctx, list, s.Scanners, now)
	if err != nil {
		return err
	}
	p := &preparation{
		inventory: s.inventory, containers: map[findings.Identity]*coverage.Container{}, covered: sets.New[findings.Identity](),
		newest: map[imageKey]findings.Report{}, now: now, scanners: s.Scanners, filters: map[string]map[string]*policy.Filter{},
	}
	p.dropped = indexDroppedIDs(list, now)
	p.previousImages = indexPreviousImages(list)
	p.exploited = collectExploitedIDs(list)
	p.allFindings = list
	for i := range containers {
		p.containers[containers[i].Identity("")] = &containers[i]
	}
	running, err := p.resolveRunning(ctx)
	if err != nil {
		return err
	}
	if p.idle, err = s.inventory.listIdle(ctx, running); err != nil {
		return err
	}
	// expected holds the containers that should have a report, outside the platform's namespaces that no scanner reports on.
	expected := running.Union(p.idle)
	maps.DeleteFunc(expected, func(id findings.Identity, _ sets.Empty) bool { return s.inventory.skipped.Has(id.Namespace) })
	for _, reportType := range s.inventory.types {
		if err := p.addReports(ctx, reportType, expected, list); err != nil {
			return err
		}
	}
	slices.SortFunc(p.reported, func(a, b containerReports) int {
		return cmp.Or(cmp.Compare(a.id.Namespace, b.id.Namespace), cmp.Compare(a.workload, b.workload), cmp.Compare(a.id.Container, b.id.Container))
	})
	p.byIdentity = map[findings.Identity]*candorv1alpha1.Finding{}
	p.withdrawn = sets.New[*candorv1alpha1.Finding]()
	for i := range list {
		f := &list[i]
		isCurrent := verify.IsOpen(outcomeOf(f)) || isStale(f)
		hasEntries := f.Spec.Evidence != nil && isCurrent
		if hasEntries {
			p.byIdentity[findings.IdentityOf(f)] = f
		}

		// A Finding with a spec.observedReason can have entries that the reports lack, such as those of an old image that a Pod still runs.
		isCovered := p.covered.Has(findings.IdentityOf(f))
		isInReports := isCovered && f.Spec.ObservedReason == ""
		if hasEntries && !isInReports {
			p.findings = append(p.findings, f)
		}
		if isCovered && isStale(f) && f.Spec.History != nil && f.Spec.History.Total == 0 {
			p.withdrawn.Insert(f)
		}
	}
	p.addUnread(expected)
	s.index = new(p.searchIndex)
	return nil
}

// resolveRunning returns the running containers as identities without a provider.
func (s *preparation) resolveRunning(ctx context.Context) (sets.Set[findings.Identity], error) {
	running := sets.New[findings.Identity]()
	for _, resource := range s.inventory.listRunning() {
		if s.inventory.belongsToScanner(resource) {
			continue
		}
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

// addReports adds an element to reported for each identity that has or should have a report of one type, and marks the covered ones.
func (s *preparation) addReports(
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
			if s.expects(reportType, id.Namespace) {
				ids.Insert(id)
			}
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
		view, err := s.inventory.read(ctx, reportType, id)
		if err != nil {
			return err
		}
		t := containerReports{id: id, workload: id.Kind + "/" + id.Name, reports: view.Reports()}
		for _, report := range view.Reports() {
			t.images = append(t.images, reportedImage{formatImage(report.Artifact), report.Artifact, report.Entries})
		}
		isUnscanned := false
		if isExpected {
			t.images = append(t.images, s.listSharedImages(reportType, id, view)...)
			s.addLaterScans(&t, reportType)
			t.vendorAdvisory = findVendorAdvisory(t.images)
			t.gap, isUnscanned = s.findGap(reportType, id, view)
		}
		hasGap := t.gap != "" || isUnscanned || view.Gap != nil
		isDescribed := view.Report != nil || view.IsContainerRemoved
		if isDescribed && !hasGap {
			s.covered.Insert(id)
		}
		s.reported = append(s.reported, t)
	}
	return nil
}

func (s *preparation) filtersIn(namespace string) map[string]*policy.Filter {
	if s.filters[namespace] == nil {
		s.filters[namespace] = s.scanners.filtersIn(namespace)
	}
	return s.filters[namespace]
}

// expects reports whether a scanner should report on a namespace. Where no scanner is selected, all that are in use should. If none is in
// use anywhere, every scanner should.
func (s *preparation) expects(reportType findings.ReportType, namespace string) bool {
	filters := s.filtersIn(namespace)
	if len(filters) == 0 {
		return !s.scanners.UsesOnlyOthers(reportType.Provider)
	}
	_, isSelected := filters[reportType.Provider]
	return isSelected
}

// containerOf returns the zero Container if id's container is not running.
func (s *preparation) containerOf(id findings.Identity) *coverage.Container {
	id.Provider = ""
	return cmp.Or(s.containers[id], &coverage.Container{})
}

// listSharedImages returns the reports about other containers that have the same image as id's.
func (s *preparation) listSharedImages(reportType findings.ReportType, id findings.Identity, view *reader.View) []reportedImage {
	var images []reportedImage
	for _, digest := range s.containerOf(id).SharedDigests {
		reports := s.inventory.ImageReports(reportType, digest)
		if len(reports) == 0 {
			continue
		}
		image := reports[0].Artifact // one name for all reports, so that their occurrences are duplicates
		if i := slices.IndexFunc(view.Reports(), func(r findings.Report) bool { return r.Artifact.Digest == digest }); i >= 0 {
			image = view.Reports()[i].Artifact
		}
		for _, report := range reports {
			images = append(images, reportedImage{formatImage(image), image, report.Entries})
		}
	}
	return images
}

// listReportedIdentities returns the identities that have a report about an existing resource.
func (s *preparation) listReportedIdentities(ctx context.Context, reportType findings.ReportType) (sets.Set[findings.Identity], error) {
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

// findGap returns the reason why a scanner's reports may lack a container's entries. If the Basis counts the container as not scanned, it
// returns true instead. A workload without pods only needs a report.
func (s *preparation) findGap(reportType findings.ReportType, id findings.Identity, view *reader.View) (gap string, isUnscanned bool) {
	c := s.containerOf(id)
	id.Provider = ""
	switch {
	case view.Workload != (reader.Ref{}):
		// The identity names a Pod or a revision of another workload, which is searched under its own name.
		return "", false
	case c.Cause != "":
		return "", true
	case view.Gap != nil:
		return view.Gap.Message, false
	case len(c.SharedDigests) > 0:
		// The container is covered by a report about the same image in another container, and listSharedImages has added that report.
		return "", false
	case s.idle.Has(id) && slices.ContainsFunc(view.Reports(), func(r findings.Report) bool { return r.IsOSUnsupported }):
		// The Basis rates only the containers of Pods, so this case and the next two repeat its checks for an idle workload.
		return coverage.UnsupportedOS.Describe(), false
	case s.idle.Has(id) && view.Latest != nil && coverage.IsOutdated(view.Latest.Updated, view.Latest.Lifetime, s.now):
		return coverage.ReportOutdated.Describe(), false
	case s.idle.Has(id) && view.Report != nil && !view.Describes(s.inventory.templateImage(id)):
		return "The workload is idle, and its report is about another image. Check its image before it starts.", false
	case view.Report != nil || view.IsContainerRemoved:
		return "", false
	case s.idle.Has(id):
		return fmt.Sprintf("The workload is idle and has no %s. Check its image before it starts.", reportType.Kind.Kind), false
	default:
		return fmt.Sprintf("There is no usable %s. Check that the scanner covers the workload.", reportType.Kind.Kind), false
	}
}
