// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Detail is one ID of a Record, with the information that a history does not store.
type Detail struct {
	ID string
	*Record
	// Entries has an element for each affected package. It is empty if neither a report nor the Finding's evidence lists the ID.
	Entries []findings.Entry
	// Image is the image that the Finding's container runs now, or ran last.
	Image *candorv1alpha1.Artifact
	// Decisions holds the rules that suppress the ID, without packages. It is empty if the rules have expired or were deleted.
	Decisions []Decision
}

// ListDetails returns a Detail for each ID in records, which must belong to f. Without a report, it uses the entries that f stores.
func (p *Planner) ListDetails(ctx context.Context, f *candorv1alpha1.Finding, records []*Record) ([]Detail, error) {
	entries, image := listStoredEntries(f), &cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{}).Artifact
	isOpen := verify.IsOpen(outcomeOf(f))
	if isOpen && HasPackages(f) {
		view, _, err := p.read(ctx, f)
		if err != nil {
			return nil, err
		}
		if view.Report != nil {
			entries, image = view.Report.Entries, &view.Report.Artifact
		}
	}
	byID := make(map[string][]findings.Entry, len(entries))
	for i, e := range entries {
		if key := history.Key(e.ID); byID[key] == nil {
			byID[key] = entries[i : i+1 : i+1] // most IDs have one entry, which is then not copied
		} else {
			byID[key] = append(byID[key], e)
		}
	}
	count := 0
	for _, r := range records {
		count += len(r.IDs)
	}
	details := slices.Grow([]Detail(nil), count)
	var suppressed []findings.Entry
	var owners []int // the index in details for each element of suppressed
	for _, r := range records {
		for _, id := range r.IDs {
			d := Detail{ID: id, Record: r, Image: image}
			if r.Outcome == "" || !isOpen { // a Finding that has ended keeps its last evidence
				d.Entries = byID[history.Key(id)]
			}
			if r.Suppressed {
				matchable := d.Entries
				if len(matchable) == 0 {
					matchable = []findings.Entry{{ID: id}}
				}
				for _, e := range matchable {
					suppressed, owners = append(suppressed, e), append(owners, len(details))
				}
			}
			details = append(details, d)
		}
	}
	if len(suppressed) == 0 {
		return details, nil
	}
	for i, matches := range p.matchEntries(f, f, suppressed) {
		d := &details[owners[i]]
		for _, m := range matches {
			if decision := newDecision(findings.Entry{}, m); !slices.Contains(d.Decisions, decision) {
				d.Decisions = append(d.Decisions, decision)
			}
		}
	}
	unreadable, _ := listUnreadable(p.rules.In(f.Namespace), f)
	for _, i := range owners {
		if d := &details[i]; len(d.Decisions) == 0 && d.Outcome == "" {
			for _, e := range unreadable {
				d.Decisions = append(d.Decisions, Decision{Source: e.Kind + "/" + e.Name, ExpirationTime: e.ExpirationTime, Reason: e.Reason})
			}
		}
	}
	return details, nil
}

// listStoredEntries returns the entries in f's evidence. Only its upgrade plan stores their ecosystems.
func listStoredEntries(f *candorv1alpha1.Finding) []findings.Entry {
	entries := findings.StoredEntries(cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{}).Top)
	for _, step := range cmp.Or(f.Spec.UpgradePlan, &candorv1alpha1.UpgradePlan{}).Steps {
		for i := range entries {
			if slices.Contains(step.Packages, entries[i].Package) {
				entries[i].Ecosystem = findings.EcosystemOf("pkg:" + step.Ecosystem + "/")
			}
		}
	}
	return entries
}

// ImageName returns the name of the Detail's image, or an empty string.
func (d *Detail) ImageName() string { return formatImage(*d.Image) }

// HasFix reports whether a fixed version is known.
func (d *Detail) HasFix() bool {
	// NoFix is also false if a tool reports no versions.
	evidence := d.Finding.Spec.Evidence
	return !d.NoFix && (evidence != nil && evidence.Fixable > 0 || HasPackages(d.Finding))
}
