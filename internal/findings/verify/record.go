// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package verify

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// The limits of spec.earlierDigests and spec.replacedRevisions. By default, a Deployment keeps 10 old ReplicaSets.
const (
	maxEarlierDigests    = 5
	maxReplacedRevisions = 10
)

// RecordReplaced sets the fields of spec that reveal a later rollback. The other fields must already have their new values. An ordinary
// rollout changes the recorded fields only together with another field, so they cost no write of their own.
func (s Snapshot) RecordReplaced(spec *candorv1alpha1.FindingSpec) {
	if s.Finding == nil {
		return
	}
	spec.WasResolved = s.IsResolved() && spec.Observed == candorv1alpha1.OutcomeStale
	spec.ReplacedDigest, spec.ReplacedRevisions = "", nil
	digests := s.listEarlierDigests(spec)
	if spec.Observed == candorv1alpha1.OutcomeResolved || spec.WasResolved {
		replaced, revisions := digestOf(s.Finding), s.IdleRevisions
		if s.IsResolved() {
			replaced, revisions = s.Finding.ReplacedDigest, s.Finding.ReplacedRevisions
		}
		// A clean report outweighs the record, because an advisory can be withdrawn.
		if !s.HasScanned(replaced) {
			spec.ReplacedDigest = replaced
		}
		digests = slices.DeleteFunc(digests, s.HasScanned)
		revisions = slices.DeleteFunc(slices.Clone(revisions), func(name string) bool {
			return slices.ContainsFunc(s.Reports(), func(r findings.Report) bool { return r.Subject.Name == name })
		})
		spec.ReplacedRevisions = firstOrNil(revisions, maxReplacedRevisions)
	}
	spec.EarlierDigests = firstOrNil(digests, maxEarlierDigests)
}

// listEarlierDigests returns the images that are known to have had selected entries, except the one in spec's evidence.
func (s Snapshot) listEarlierDigests(spec *candorv1alpha1.FindingSpec) []string {
	var digests []string
	add := func(digest string) {
		if digest != "" && digest != digestOf(spec) && !slices.Contains(digests, digest) {
			digests = append(digests, digest)
		}
	}
	if spec.ObservedReason != "" || spec.Summary != s.Finding.Summary {
		for _, report := range slices.Backward(s.Reports()) {
			if slices.ContainsFunc(report.Entries, s.Filter.Matches) {
				add(report.Artifact.Digest)
			}
		}
	}
	if wasScannedClean := s.IsResolved() && s.Finding.ReplacedDigest == ""; !wasScannedClean {
		add(digestOf(s.Finding))
	}
	for _, digest := range s.Finding.EarlierDigests {
		add(digest)
	}
	return digests
}

func digestOf(spec *candorv1alpha1.FindingSpec) string {
	if spec.Evidence == nil {
		return ""
	}
	return spec.Evidence.Artifact.Digest
}

// firstOrNil returns up to n items. The result is nil instead of empty, so that it equals a field that the API server has returned.
func firstOrNil(items []string, n int) []string {
	if len(items) == 0 {
		return nil
	}
	return items[:min(n, len(items))]
}
