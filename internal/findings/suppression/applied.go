// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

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
	Expiration        time.Time
	UntilFixAvailable bool
}

// VersionOf returns the current Version of a rule. statement is set for a VEXSource. A team can read its Findings but may be unable to
// read cluster-scoped rules, so these get a digest in place of their reason.
func VersionOf(r *Rule, statement *candorv1alpha1.VEXStatement) Version {
	v := Version{Rule: r.Reference(), Expiration: r.Expiration.UTC().Truncate(time.Second), UntilFixAvailable: r.Spec.UntilFixAvailable}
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

// justifications lists the reasons that OpenVEX defines.
var justifications = []string{
	"component_not_present", "vulnerable_code_not_present", "vulnerable_code_not_in_execute_path",
	"vulnerable_code_cannot_be_controlled_by_adversary", "inline_mitigations_already_exist",
}

// FindJustification returns the justification that has a digest, or "". Such a reason needs neither its rule nor a record.
func FindJustification(reference, digest string) string {
	for _, justification := range justifications {
		if DigestReason(reference, justification) == digest {
			return justification
		}
	}
	return ""
}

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

// NextReasonRecords returns the next value of a ClusterSignalPolicy's status.reasonRecords. The reasons of the current ClusterSuppressions
// come first, so those that ended longest ago are the first to lose their room. applied has the digests of the VEX statements that apply to a
// Finding, which follow with up to half of the room. A VEXSource can have thousands of other reasons, which get only the room that is left.
func NextReasonRecords(
	previous []candorv1alpha1.ReasonRecord, current []*candorv1alpha1.ClusterSuppression, sources []*candorv1alpha1.VEXSource,
	applied sets.Set[string],
) []candorv1alpha1.ReasonRecord {
	var ofSuppressions, ofStatements []candorv1alpha1.ReasonRecord
	for _, s := range current {
		ofSuppressions = append(ofSuppressions, newReasonRecord(KindClusterSuppression, s.Name, s.Spec.Reason))
	}
	for _, source := range sources {
		reasons := sets.New[string]()
		for i := range source.Status.Statements {
			reasons.Insert(source.Status.Statements[i].Reason)
		}
		for reason := range reasons.Delete("") {
			ofStatements = append(ofStatements, newReasonRecord(KindVEXSource, source.Name, reason))
		}
	}
	byDigest := func(a, b candorv1alpha1.ReasonRecord) int { return cmp.Compare(a.Digest, b.Digest) }
	slices.SortFunc(ofSuppressions, byDigest)
	slices.SortFunc(ofStatements, byDigest)

	inUse := slices.DeleteFunc(slices.Clone(ofStatements), func(r candorv1alpha1.ReasonRecord) bool { return !applied.Has(r.Digest) })
	inUse = fitReasonRecords(inUse, maxReasonRecordBytes/2)
	return fitReasonRecords(slices.Concat(ofSuppressions, inUse, previous, ofStatements), maxReasonRecordBytes)
}

// fitReasonRecords returns the first distinct records that fit into a number of bytes.
func fitReasonRecords(records []candorv1alpha1.ReasonRecord, room int) []candorv1alpha1.ReasonRecord {
	var next []candorv1alpha1.ReasonRecord
	size, isListed := 0, map[string]bool{}
	for _, r := range records {
		if isListed[r.Digest] {
			continue
		}
		if size += len(r.Reason) + reasonRecordOverhead; size > room {
			break
		}
		next, isListed[r.Digest] = append(next, r), true
	}
	return next
}

func newReasonRecord(kind, name, reason string) candorv1alpha1.ReasonRecord {
	reference := (&Rule{Kind: kind, Name: name}).Reference()
	return candorv1alpha1.ReasonRecord{Digest: DigestReason(reference, reason), Reason: reason}
}

// UnchangedSince returns the time since which the rule is known to have had its selectors and its Version, or the zero time.
func (r *Rule) UnchangedSince() time.Time {
	if r.IsLimitedByMaxAge() { // The limit may have changed.
		return time.Time{}
	}
	return r.unchangedSince
}
