// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// The scanner rescans each workload on its own schedule, so two reports about one image can differ in age. A vulnerability that the newer
// scan has found is in all containers that run the image. If the newer report still exists, Search.Prepare adds its further IDs to
// the other containers, where they become ordinary occurrences. If it is gone, Search.Run only warns, and only about a searched ID.

// addLaterScans adds the newest report about each of t's images, if it is newer than t's own. It contributes only further IDs, so an
// ID that only the older report lists is still found.
func (s *preparation) addLaterScans(t *containerReports, reportType findings.ReportType) {
	for _, own := range t.reports {
		newest := s.findNewestScan(reportType, own.Artifact.Digest)
		if !newest.Updated.After(own.Updated) || slices.EqualFunc(newest.Entries, own.Entries, haveSameID) {
			continue
		}
		known := history.Keys(own.Entries)
		image := reportedImage{name: formatImage(own.Artifact), artifact: own.Artifact}
		for _, e := range newest.Entries {
			if !known.Has(history.Key(e.ID)) {
				image.entries = append(image.entries, e)
			}
		}
		t.images = append(t.images, image)
	}
}

func haveSameID(a, b findings.Entry) bool { return a.ID == b.ID }

// findNewestScan returns the zero Report if there is none.
func (s *preparation) findNewestScan(reportType findings.ReportType, digest string) findings.Report {
	image := imageKey{reportType.Provider, digest}
	if _, isKnown := s.newest[image]; !isKnown {
		for _, report := range s.inventory.ImageReports(reportType, digest) {
			if report.Updated.After(s.newest[image].Updated) {
				s.newest[image] = report
			}
		}
	}
	return s.newest[image]
}

// indexPreviousImages maps each image to the Findings whose workloads have left it.
func indexPreviousImages(list []candorv1alpha1.Finding) map[imageKey][]*candorv1alpha1.Finding {
	previousImages := map[imageKey][]*candorv1alpha1.Finding{}
	for i := range list {
		for _, digest := range history.FormerDigests(&list[i]) {
			image := imageKey{list[i].Spec.Source.Provider, digest}
			previousImages[image] = append(previousImages[image], &list[i])
		}
	}
	return previousImages
}

// checkRescans records a gap if another workload had a searched ID while it ran one of t's images, and t's report is too old to show that
// ID. The other workload has since left the image, so no newer report exists.
func (s *run) checkRescans(t *containerReports, previousImages map[imageKey][]*candorv1alpha1.Finding) {
	for _, report := range t.reports {
		image := imageKey{t.id.Provider, report.Artifact.Digest}
		if _, isKnown := s.departed[image]; !isKnown {
			s.departed[image] = s.query.findDeparted(previousImages[image])
		}
		for _, item := range s.departed[image] {
			if history.AwaitsRescan(report, item) {
				s.gaps[t.id] = fmt.Sprintf("%s was found in another workload that ran this image, and the report is older. "+
					"Wait for the rescan, or delete the report %s to start one.", item.ID, report.Name)
			}
		}
	}
}

// findDeparted returns the searched IDs that were fixed in the Findings or deleted with their workloads, each with its first sighting.
func (q Query) findDeparted(list []*candorv1alpha1.Finding) []history.Item {
	var items []history.Item
	for _, f := range list {
		for _, item := range history.ClosedEntries(f.Spec.History) {
			if verify.HasEnded(item.Outcome) && q.matchesID(item.ID) {
				items = append(items, item)
			}
		}
	}
	slices.SortFunc(items, func(a, b history.Item) int {
		return cmp.Or(cmp.Compare(a.ID, b.ID), a.FirstSeenTime.Compare(b.FirstSeenTime.Time))
	})
	return slices.CompactFunc(items, func(a, b history.Item) bool { return a.ID == b.ID })
}
