// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Detail is one ID of a Record, with the information that a history does not store.
type Detail struct {
	ID string
	*Record
	// Entries has an element for each affected package, even a suppressed or unselected one, which SelectedEntries omits. It is empty for
	// a closed ID of an open Finding, and if the ID is missing from the source that readEntries uses.
	Entries []findings.Entry
	// Image is the image that the Finding's container runs now, or ran last. If only an earlier image has an open ID, it is that one.
	Image *ScannedImage
	*decided
}

// decided explains why an ID is suppressed. It is separate, because a page has a Detail for each ID in each Finding.
type decided struct {
	// Decisions holds the rules that suppressed the ID at the time that the Record describes, or when the ID was closed. They have no IDs
	// or packages.
	Decisions []Decision
	// MayLackDecisions is true for a suppressed ID whose rules were not recorded, or may have exceeded the history's size limit.
	MayLackDecisions bool
}

// undecided is shared by all Details that are not suppressed.
var undecided decided

// ScannedImage is the image of a Finding's container.
type ScannedImage struct {
	candorv1alpha1.Artifact
	Name        string
	EndOfLifeOS string
	// ScanTime is zero if no report was read.
	ScanTime time.Time

	// isReported is false if the entries are from the Finding.
	isReported bool
	// succeedsFinding is true if the Finding still names an image that the reports no longer describe.
	succeedsFinding bool
	// revisions holds the reports about each image during a rollout. It is empty if there is only one report.
	revisions []findings.Report
	// ignored holds the packages of an ID that are suppressed or not selected, although other packages of that ID may be open.
	ignored sets.Set[entryKey]
}

func imageOfReport(r *findings.Report) *ScannedImage {
	return &ScannedImage{Artifact: r.Artifact, Name: formatImage(r.Artifact), EndOfLifeOS: r.EndOfLifeOS, ScanTime: r.Updated}
}

// readEntries returns f's entries and image from its current reports if f is an open Finding of a scanner and has a usable report.
// Otherwise it returns those in f's evidence, which has only the first entries.
func (p *Planner) readEntries(ctx context.Context, f *candorv1alpha1.Finding) ([]findings.Entry, *ScannedImage, error) {
	if reportType := reportTypeOf(f); verify.IsOpen(outcomeOf(f)) && HasPackages(f) && p.Search.inventory.reads(reportType.Provider) {
		view, err := p.Search.inventory.read(ctx, reportType, findings.IdentityOf(f))
		if err != nil {
			return nil, nil, err
		}
		if view.Report != nil {
			image := imageOfReport(view.Report)
			image.isReported, image.succeedsFinding = true, namesUnreportedImage(f, view)
			if len(view.Reports()) > 1 {
				image.revisions = view.Reports()
			}
			return view.Report.Entries, image, nil
		}
	}
	return listStoredEntries(f), imageOfFinding(f), nil
}

func imageOfFinding(f *candorv1alpha1.Finding) *ScannedImage {
	return imageOfReport(&findings.Report{
		Artifact:    cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{}).Artifact,
		EndOfLifeOS: cmp.Or(f.Spec.UpgradePlan, &candorv1alpha1.UpgradePlan{}).EndOfLifeOS,
	})
}

// ListAllDetails returns the Details of each Finding that has any, sorted by container, and within a Finding by CompareRecords and ID.
// recordsOf alone selects the IDs and their states. Reports add only packages and the image, and never an ID.
func (p *Planner) ListAllDetails(
	ctx context.Context, list []candorv1alpha1.Finding, recordsOf func(*candorv1alpha1.Finding) []*Record,
) ([][]*Detail, error) {
	sorted := make([]*candorv1alpha1.Finding, len(list))
	for i := range list {
		sorted[i] = &list[i]
	}
	slices.SortFunc(sorted, func(a, b *candorv1alpha1.Finding) int {
		return cmp.Or(CompareContainers(a, b), cmp.Compare(a.Name, b.Name))
	})
	byFinding, byID := make([][]*Detail, len(sorted)), entryIndex{}
	for n, f := range sorted {
		// There are fewer Records than IDs, and IDs that are almost in order need few comparisons.
		records := slices.Clone(recordsOf(f))
		slices.SortFunc(records, CompareRecords)
		details, err := p.listDetails(ctx, f, records, byID)
		if err != nil {
			return nil, err
		}
		byFinding[n] = make([]*Detail, len(details))
		for i := range details {
			byFinding[n][i] = &details[i]
		}
		slices.SortStableFunc(byFinding[n], compareDetails)
	}
	return slices.DeleteFunc(byFinding, func(details []*Detail) bool { return len(details) == 0 }), nil
}

func compareDetails(a, b *Detail) int {
	return cmp.Or(CompareRecords(a.Record, b.Record), cmp.Compare(a.ID, b.ID))
}

// listDetails returns a Detail for each ID in records, which must belong to f. Without a report, it uses the entries that f stores. It
// overwrites byID, which many Findings can therefore use in turn.
func (p *Planner) listDetails(ctx context.Context, f *candorv1alpha1.Finding, records []*Record, byID entryIndex) ([]Detail, error) {
	entries, image, err := p.readEntries(ctx, f)
	if err != nil {
		return nil, err
	}
	isOpen := verify.IsOpen(outcomeOf(f))
	byID.reset(entries)
	image.ignored = p.findIgnored(f, image.Artifact, byID)

	// A Finding keeps the IDs of its image until a successor works. The successor's report must not get them.
	var earlier *ScannedImage
	var earlierByID entryIndex
	if image.succeedsFinding {
		earlier, earlierByID = imageOfFinding(f), entryIndex{}
		earlierByID.reset(listStoredEntries(f))
	}

	count := 0
	for _, r := range records {
		count += len(r.IDs)
	}
	details := slices.Grow([]Detail(nil), count)
	for _, r := range records {
		first := len(details)
		for _, id := range r.IDs {
			d := Detail{ID: id, Record: r, Image: image, decided: &undecided}
			// The entries of an open Finding describe the present, so they do not apply to its closed IDs. A Finding that is not open keeps
			// its last evidence, which describes the IDs that it had last.
			if r.Outcome == "" || !isOpen {
				d.Entries = byID[history.Key(id)]
			}
			if earlier != nil && r.Outcome == "" && len(d.Entries) == 0 {
				d.Image, d.Entries = earlier, earlierByID[history.Key(id)]
			}
			details = append(details, d)
		}
		if r.Suppressed {
			p.addDecisions(r, details[first:])
		}
	}
	return details, nil
}

// entryIndex groups entries by the history.Key of their ID.
type entryIndex map[string][]findings.Entry

func (byID entryIndex) reset(entries []findings.Entry) {
	clear(byID)
	for i := range entries {
		if key := history.Key(entries[i].ID); byID[key] == nil {
			byID[key] = entries[i : i+1 : i+1] // most IDs have one entry, which is then not copied
		} else {
			byID[key] = append(byID[key], entries[i])
		}
	}
}

// listStoredEntries returns the entries in f's evidence. Only its upgrade plan stores their ecosystems.
func listStoredEntries(f *candorv1alpha1.Finding) []findings.Entry {
	entries := findings.StoredEntries(cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{}).Top)
	history.RestoreExceptions(entries, &f.Spec)
	for _, step := range cmp.Or(f.Spec.UpgradePlan, &candorv1alpha1.UpgradePlan{}).Steps {
		for i := range entries {
			if slices.Contains(step.Packages, entries[i].Package) {
				entries[i].Ecosystem = findings.EcosystemOf("pkg:" + step.Ecosystem + "/")
			}
		}
	}
	return entries
}

// HasFix reports whether a fixed version is known.
func (d *Detail) HasFix() bool {
	// NoFix is also false if a tool reports no versions. It therefore proves a fix only for a scanner, or if the evidence counts a fix.
	evidence := d.Finding.Spec.Evidence
	namesAnyFix := evidence != nil && evidence.Fixable > 0
	reportsVersions := namesAnyFix || HasPackages(d.Finding)
	return !d.NoFix && reportsVersions
}
