// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package verify

import (
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// observeResolved checks that a resolved Finding still has its proof. An ordinary rollout or rescan lacks a report for a while, so the
// grace period applies unless the workload has returned to an image or revision from before the resolution.
func (s Snapshot) observeResolved() Decision {
	if d, hasReturned := s.observeReturn(s.Finding.ReplacedDigest); hasReturned {
		return d
	}
	stale := func(reason string) Decision {
		return Decision{Observed: candorv1alpha1.OutcomeStale, Reason: reason, IsUnproven: true}
	}
	for _, digest := range s.Finding.EarlierDigests {
		if pod := s.findUnscannedPod(digest); pod != "" { // the Finding's entries are those of a later image, so it cannot recur
			return stale(fmt.Sprintf("Pod %s runs the earlier image %s again, which has no report. Deploy the fixed image by digest.",
				pod, digest))
		}
	}
	isRunning := !s.IsContainerRemoved && (s.HasReplicas || len(s.RunningPods) > 0)
	switch isIdle := !s.hasConclusiveReport() && !isRunning; {
	case s.isProven() || isIdle && s.Finding.WasResolved:
		return Decision{Observed: candorv1alpha1.OutcomeResolved}
	case isIdle:
		return Decision{}
	}
	for _, revision := range s.Unreported() {
		if slices.Contains(s.Finding.ReplacedRevisions, revision.Name) {
			return stale(fmt.Sprintf("%s was replaced when the Finding was resolved, and now runs again without a report. "+
				"Deploy the fixed revision, or check the scanner's log.", revision))
		}
	}
	switch {
	case s.UnprovenFor < s.Grace && !s.Finding.WasResolved:
		return Decision{IsUnproven: true}
	case s.Gap != nil:
		return stale(s.Gap.Message)
	default:
		return stale("")
	}
}

// observeDeleted checks whether a deleted workload was recreated with its old pods, as kubectl delete --cascade=orphan allows.
func (s Snapshot) observeDeleted() Decision {
	if !s.canHaveOldPods() {
		return Decision{}
	}
	d, _ := s.observeReturn(s.Finding.Evidence.Artifact.Digest)
	return d
}

func (s Snapshot) canHaveOldPods() bool {
	kind := s.Finding.Source.Kind
	return digestOf(s.Finding) != "" && (s.Report != nil || kind == "StatefulSet" || kind == "DaemonSet")
}

// observeReturn reopens the Finding if a pod runs the image that its entries came from.
func (s Snapshot) observeReturn(digest string) (Decision, bool) {
	pod := s.findUnscannedPod(digest)
	if pod == "" {
		return Decision{}, false
	}
	return Decision{
		Observed: candorv1alpha1.OutcomeStillPresent, KeepsContent: true,
		Reason: fmt.Sprintf("Pod %s runs the image %s again. Deploy the fixed image by digest.", pod, digest),
	}, true
}

func (s Snapshot) findUnscannedPod(digest string) string {
	if digest == "" || s.HasScanned(digest) {
		return ""
	}
	return s.RunningPods[digest]
}

// ReturningDigests returns the images that change the outcome of an ended Finding as soon as a pod runs one of them.
func ReturningDigests(spec *candorv1alpha1.FindingSpec) []string {
	var digests []string
	switch {
	case spec.Observed == candorv1alpha1.OutcomeResolved:
		digests = append([]string{spec.ReplacedDigest}, spec.EarlierDigests...)
	case spec.WasResolved:
		digests = []string{spec.ReplacedDigest}
	case spec.Observed == candorv1alpha1.OutcomeWorkloadGone:
		digests = []string{digestOf(spec)}
	}
	return slices.DeleteFunc(digests, func(digest string) bool { return digest == "" })
}

func (s Snapshot) resolvedNeedsPods() bool {
	return s.Finding.Evidence != nil && (!s.isProven() || s.HasImages() || s.HasPodRevisions)
}

// IsResolved reports whether the existing Finding is resolved, or is stale only because the proof for its resolution is missing.
func (s Snapshot) IsResolved() bool {
	return s.Finding != nil && (s.Finding.Observed == candorv1alpha1.OutcomeResolved || s.Finding.WasResolved)
}

func (s Snapshot) isDeleted() bool {
	return s.Finding != nil && s.Finding.Observed == candorv1alpha1.OutcomeWorkloadGone
}

func (s Snapshot) isProven() bool { return s.hasConclusiveReport() && s.Gap == nil }

func (s Snapshot) hasSelectedEntries() bool {
	return s.Report != nil && slices.ContainsFunc(s.Report.Entries, s.Filter.Matches)
}
