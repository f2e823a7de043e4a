// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// MaxSharedReasonBytes is how much of its reason a rule for a whole Finding shows to the readers of that Finding.
const MaxSharedReasonBytes = 256

// maxRecentReasons is the limit of status.recentReasons.
const maxRecentReasons = 16

// maxReasonRecordBytes is the room for status.reasonRecords, and reasonRecordOverhead what an item takes besides its reason.
const maxReasonRecordBytes, reasonRecordOverhead = 128 << 10, 40

// Version is what a Finding records about a rule. An edit that changes none of it needs no record.
type Version struct {
	Rule, Reason, ReasonDigest string
	// Expiration is in UTC, so that Versions can be compared.
	Expiration time.Time
}

// VersionOf returns the current Version of a rule. statement is set for a VEXSource. A team can read its Findings but may be unable to
// read cluster-scoped rules, so these get a digest in place of their reason.
func VersionOf(r *Rule, statement *candorv1alpha1.VEXStatement) Version {
	v := Version{Rule: r.Reference(), Expiration: r.Expiration.UTC().Truncate(time.Second)}
	switch {
	case r.Kind == KindSuppression:
		v.Reason = r.Spec.Reason
	case statement != nil:
		v.ReasonDigest = DigestReason(v.Rule, reasonOf(statement))
	case r.SelectsWholeFindings(): // The Suppressed condition shows as much.
		v.Reason = findings.Truncate(r.Spec.Reason, MaxSharedReasonBytes)
		v.ReasonDigest = DigestReason(v.Rule, r.Spec.Reason)
	default:
		v.ReasonDigest = DigestReason(v.Rule, r.Spec.Reason)
	}
	return v
}

func reasonOf(s *candorv1alpha1.VEXStatement) string { return cmp.Or(s.Reason, s.Justification) }

// DigestReason identifies a reason of the rule with the given Reference.
func DigestReason(reference, reason string) string {
	sum := sha256.Sum256([]byte(reference + "\x00" + reason))
	return hex.EncodeToString(sum[:6])
}

// ReasonsByDigest returns the reasons that the cluster-scoped rules have, or are known to have had.
func (rules Rules) ReasonsByDigest(policies []candorv1alpha1.ClusterSignalPolicy) map[string]string {
	reasons := map[string]string{}
	for i := range policies {
		for _, r := range policies[i].Status.ReasonRecords {
			reasons[r.Digest] = r.Reason
		}
	}
	for r := range rules.All() {
		add := func(reason string) { reasons[DigestReason(r.Reference(), reason)] = reason }

		switch r.Kind {
		case KindVEXSource:
			for s := range r.Source.Status.Statements {
				add(reasonOf(&r.Source.Status.Statements[s]))
			}
		case KindClusterSuppression:
			add(r.Spec.Reason)
			for _, reason := range r.recentReasons {
				add(reason)
			}
		}
	}
	return reasons
}

// NextRecentReasons returns the next value of a ClusterSuppression's status.recentReasons.
func NextRecentReasons(recent []string, reason string) []string {
	recent = slices.DeleteFunc(slices.Clone(recent), func(earlier string) bool { return earlier == reason })
	recent = append(recent, reason)
	return recent[max(len(recent)-maxRecentReasons, 0):]
}

// NextReasonRecords returns the next value of a ClusterSignalPolicy's status.reasonRecords. The current reasons come first, so those that
// ended longest ago are the first to lose their room.
func NextReasonRecords(previous []candorv1alpha1.ReasonRecord, current []*candorv1alpha1.ClusterSuppression) []candorv1alpha1.ReasonRecord {
	var all, next []candorv1alpha1.ReasonRecord
	for _, s := range current {
		reference := (&Rule{Kind: KindClusterSuppression, Name: s.Name}).Reference()
		all = append(all, candorv1alpha1.ReasonRecord{Digest: DigestReason(reference, s.Spec.Reason), Reason: s.Spec.Reason})
	}
	slices.SortFunc(all, func(a, b candorv1alpha1.ReasonRecord) int { return cmp.Compare(a.Digest, b.Digest) })

	size, isListed := 0, map[string]bool{}
	for _, r := range append(all, previous...) {
		if isListed[r.Digest] {
			continue
		}
		if size += len(r.Reason) + reasonRecordOverhead; size > maxReasonRecordBytes {
			break
		}
		next, isListed[r.Digest] = append(next, r), true
	}
	return next
}

// UnchangedSince returns the time since which the rule is known to have had its selectors and its Version, or the zero time.
func (r *Rule) UnchangedSince() time.Time {
	if r.IsLimitedByMaxAge() { // The limit may have changed.
		return time.Time{}
	}
	return r.unchangedSince
}
