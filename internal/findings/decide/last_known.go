// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// An image does not change, so a Pod that runs it confirms its vulnerabilities without a report. These are the last known IDs. The
// evidence lists the entries of the most severe ones, and the history has enough about the others for the catalog and the Suppressions.

// isAboutImage reports whether the Finding has the vulnerabilities of a container's image.
func (s *step) isAboutImage() bool {
	return s.Type.Class == findings.ClassVulnerability && s.ID.Container != "" && s.spec.Evidence != nil
}

// isProofOverdue reports whether the grace period is over, or the Finding is not simply open. Unlike that period, this outlasts a restart.
func (s *step) isProofOverdue() bool {
	return s.isGraceOver() || s.spec.Tracking.Unscanned || s.observed() != candorv1alpha1.OutcomeStillPresent
}

func (s *step) hasLastKnownIDs() bool { return s.hasOpenIDs() || len(s.lastKnownIDs()) > 0 }

// lastKnownIDs returns the open vulnerabilities, or else those that only a change of the policies has closed.
func (s *step) lastKnownIDs() []history.Item {
	switch {
	case !s.isAboutImage() || !s.isPending():
		return nil
	case s.hasOpenIDs():
		return s.knownIDs()
	case s.observed() != candorv1alpha1.OutcomeOutOfPolicy:
		return nil
	}

	// A scan also closes an ID as OutOfPolicy if it lowers the rating. That ID stays closed, because its record has the earlier rating.
	filter, narrowed := policy.ParseSelection(s.spec.Selection), policy.NarrowingTime(s.spec.Selection)
	return slices.DeleteFunc(slices.Clone(s.knownIDs()), func(item history.Item) bool {
		isRecordSelected := filter != nil && filter.Matches(item.Entry())
		wasClosedByScan := isRecordSelected || item.ClosedTime.Time.Before(narrowed)
		return item.Outcome != candorv1alpha1.OutcomeOutOfPolicy || wasClosedByScan
	})
}

// runsReportedImage reports whether a Pod runs an image in which the last known IDs were reported.
func (s *step) runsReportedImage() bool {
	if !s.isAboutImage() || !s.isPending() || !s.hasLastKnownIDs() {
		return false
	}
	return slices.ContainsFunc(s.recentContainers(), s.hasReportedImage) || s.isInjected(s.lastReportedDigests())
}

// recentContainers returns the workload's containers. A failing scanner affects whole namespaces, so these can share one list of Pods.
func (s *step) recentContainers() []reader.StartedContainer {
	if s.hasReadContainers {
		return s.SelectContainers(s.containers)
	}
	if isScaledToZero := s.HasRevisions() && !s.HasReplicas; isScaledToZero {
		return nil
	}

	containers, err := s.Lookup.StartedContainers(RolloutTime)
	s.lookedUp(err)
	return s.SelectContainers(containers)
}

func (s *step) hasReportedImage(c reader.StartedContainer) bool {
	digests := s.lastReportedDigests()
	if slices.Contains(digests, c.ImageID) || slices.Contains(digests, c.PinnedDigest) {
		return true
	}

	named, recorded := s.spec.Evidence.Artifact, s.spec.Tracking.ImageIDs
	if len(recorded) == 0 { // No Pod ran at the time of the scan, and another digest does not prove another build.
		return named.Tag != "" && c.Tag == named.Tag && c.MayRun(named) && !s.isRebuilt()
	}
	return slices.Contains(recorded, candorv1alpha1.ImageID{ID: c.ImageID, ScannedDigest: named.Digest})
}

// keepOpen returns the verdict for a running image without a report. A slow rescan costs no write, unless the catalog or a Suppression
// changes in the meantime.
func (s *step) keepOpen() verdict {
	v := s.keepLastKnown(candorv1alpha1.OutcomeStillPresent)
	switch {
	case v.outcome != candorv1alpha1.OutcomeStillPresent:
	case s.isProofOverdue():
		v.isUnscanned = true
		v.reason = "A Pod still runs the image, but the scanner has no current report, so newer vulnerabilities can be missing. " +
			"Check that the scanner is running, and can still pull the image."
	default:
		v.reason = s.spec.ObservedReason
	}
	return v
}

// keepLastKnown returns the verdict that has the last known IDs open. The evidence stays, and with it the fingerprint.
func (s *step) keepLastKnown(outcome candorv1alpha1.Outcome) verdict {
	listed := s.Filter.Select(s.listedEntries())
	unlisted := s.unlistedEntries(s.listedEntries())
	if len(listed.Entries)+len(unlisted) == 0 {
		return closeAll(candorv1alpha1.OutcomeOutOfPolicy, "")
	}
	return verdict{action: keepEvidence, outcome: outcome, entries: listed, unlisted: unlisted, isUnproven: true}
}

// unlistedEntries returns a selected entry for each package of a last known ID that neither the reports nor the given entries have.
func (s *step) unlistedEntries(listed []findings.Entry) []findings.Entry {
	byHash, isListed := map[string]findings.Entry{}, sets.New[[2]string]()
	for _, e := range listed {
		byHash[packageOf(e).hash] = e
		isListed.Insert([2]string{history.Key(e.ID), packageOf(e).hash})
	}
	listedIDs, selectedIDs := history.Keys(listed), history.Keys(s.selected.Entries)

	var unlisted []findings.Entry
	for _, item := range s.lastKnownIDs() {
		key, packages := history.Key(item.ID), s.formerPackagesOf(item.ID)
		if selectedIDs.Has(key) {
			continue
		}
		if len(packages) == 0 && !listedIDs.Has(key) {
			unlisted = append(unlisted, item.Entry())
		}

		for _, p := range packages {
			entry := item.Entry()
			if other, isNamed := byHash[p.hash]; isNamed { // Suppressions can select the package by its name.
				entry.Package, entry.Installed = other.Package, other.Installed
			}
			if !isListed.Has([2]string{key, p.hash}) {
				unlisted = append(unlisted, entry)
			}
		}
	}
	return s.Filter.Select(s.Exploits.Annotated(unlisted, s.spec.Evidence)).Entries
}
