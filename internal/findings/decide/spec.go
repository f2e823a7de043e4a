// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// apply builds the Finding that a verdict describes.
func (s *step) apply(v verdict) (Result, error) {
	result := Result{IsUnproven: v.isUnproven && !v.isUnscanned}
	if v.recheck > 0 {
		result.checkAt(s.Now.Add(v.recheck))
	}
	if v.isUnscanned { // No watch reports the end of the last Pod.
		result.checkAt(s.Now.Add(max(s.Grace, LongRecheck)))
	} else if v.isUnproven {
		result.checkAt(s.Now.Add(s.untilProofCheck()))
	}
	if v.action == leave || s.err != nil {
		result.Finding = s.endPolicyGap()
		return result, s.err
	}

	next := s.copyOrNewFinding()
	if v.action == replaceEvidence {
		s.setEvidence(next, v)
		s.trackRenamedIDs(&next.Spec)
		s.trackPackages(&next.Spec, v)
		trackScores(&next.Spec, v)
		s.trackProofs(&next.Spec, v)
		s.trackCheckSet(&next.Spec, v)
		if !v.isUnproven {
			trackFailedBy(&next.Spec, s.Type, s.HasOwnEntries())
		}
	}
	s.trackImageIDs(&next.Spec, v)
	verify.SetObserved(next, v.outcome)
	next.Spec.ObservedReason = v.reason
	next.Spec.Tracking.Unscanned = v.isUnscanned
	if v.reason != "" && s.gap != nil {
		next.Spec.MissingReport = s.gap.MissingReport
	}
	s.recordReplaced(&next.Spec)

	if len(v.unlisted) > 0 { // They are no evidence, but count for the Suppressions, the exploits and the history.
		v.entries.Entries = slices.Concat(v.entries.Entries, v.unlisted)
	}
	suppressed := suppression.ForStoredEntries(s.Rules, next, v.entries.Entries, s.recordedSuppressions(v), s.Now)
	if len(v.entries.Entries) > 0 && next.Spec.Evidence != nil {
		result.checkAt(s.setSuppressed(next, v, suppressed))
		s.setUpgradePlan(&next.Spec, v, suppressed.Remaining)
	}
	if v.action != postpone {
		whole := suppression.ForFinding(s.Rules, next, s.Now)
		if whole != nil {
			result.checkAt(whole.Expiration)
		}
		scan := s.newScan(&next.Spec, v, suppressed.Remaining, whole != nil)
		result.Changes = s.setHistory(next, scan, changeTime(s.current, v.end, s.Now))
		s.trackDigests(&next.Spec, v)
		trackEnd(&next.Spec, s.spec, v.end, whole)
		s.setSuppressedExploits(next, v, suppressed, whole)
		s.recordContext(next, v, suppressed.Matches)
	}
	s.trackRemoval(&next.Spec, v)
	s.trackSystem(next, v)
	if s.err != nil {
		return Result{}, s.err
	}
	result.Finding = next
	return result, nil
}

// checkAt moves NextCheck forward to t, unless t is zero.
func (r *Result) checkAt(t time.Time) {
	if t.IsZero() {
		return
	}
	if r.NextCheck.IsZero() || t.Before(r.NextCheck) {
		r.NextCheck = t
	}
}

// copyOrNewFinding returns a Finding whose fields, labels and evidence can be set. Everything else is shared with the current one.
func (s *step) copyOrNewFinding() *candorv1alpha1.Finding {
	if s.current == nil {
		return &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: s.ID.Namespace, Name: s.ID.FindingName()}}
	}
	return copyForUpdate(s.current)
}

func copyForUpdate(f *candorv1alpha1.Finding) *candorv1alpha1.Finding {
	next := *f
	next.Labels = maps.Clone(next.Labels)
	if next.Spec.Evidence != nil {
		next.Spec.Evidence = new(*next.Spec.Evidence)
	}
	return &next
}

// setEvidence replaces the fields of next that describe the entries.
func (s *step) setEvidence(next *candorv1alpha1.Finding, v verdict) {
	if s.Signal != nil {
		next.Spec = findings.WebhookSpec(s.ID, v.entries.MaxRank, s.Signal.Received.Summary)
		return
	}
	next.Spec = s.specFor(v)
	next.Spec.Replaces, next.Spec.Tracking = s.spec.Replaces, s.spec.Tracking
	next.Spec.Tracking.Repository = ""
	if next.Spec.Evidence.Artifact.Repository == "" {
		next.Spec.Tracking.Repository = cmp.Or(findings.RepositoryOf(s.spec.Evidence), s.spec.Tracking.Repository)
	}
	findings.KeepFingerprint(s.current, &next.Spec)
	findings.KeepUnmergedFingerprint(s.spec, &next.Spec, v.entries.Entries, s.Report.MergedRows, s.Filter.Matches)
	if s.current == nil {
		replaces, err := s.Lookup.Replaces()
		s.lookedUp(err)
		next.Spec.Replaces = replaces
		trackStart(&next.Spec, s.CreationTime())
	}
	if s.spec.History != nil {
		return
	}
	if continued := s.stored(); continued != nil {
		next.Spec.Tracking = continued.Spec.Tracking
	}
}

// specFor returns a spec that has only the verdict's entries and their image.
func (s *step) specFor(v verdict) candorv1alpha1.FindingSpec {
	report := *s.Report
	report.Artifact = s.chooseArtifact(v)
	return findings.Spec(s.Type, s.ID, report, v.entries)
}

// chooseArtifact returns the image that the evidence names. That stays the previous one for as long as it is known to run, or a
// rebuild has not proven its fixes.
func (s *step) chooseArtifact(v verdict) candorv1alpha1.Artifact {
	stored := s.spec.Evidence
	isPreviousRunning := stored != nil && s.isPending() && s.gap != nil && s.gap.IsStillRunning
	mayRunOtherBuild := s.isRebuilt() || s.hasUnknownBuild
	isRebuildUnproven := mayRunOtherBuild && s.gap != nil && v.isUnproven
	switch {
	case !isPreviousRunning && !isRebuildUnproven:
		return s.Report.Artifact
	case s.Report.Artifact.Repository != stored.Artifact.Repository && !v.entries.Matches(stored):
		return candorv1alpha1.Artifact{} // the entries come from two repositories
	default:
		return stored.Artifact
	}
}

// recordedSuppressions returns what the Finding shows about its suppressed entries during a gap, or nil. If the history does not name
// the rules of an ID, its suppression proves nothing once a rule has ended, or if it may stem from a Suppression of the whole Finding.
func (s *step) recordedSuppressions(v verdict) suppression.Recorded {
	if !v.isUnproven || len(v.entries.Entries) == 0 || s.spec.Evidence == nil || s.spec.Evidence.Suppressed == 0 {
		return nil
	}
	evidence, items, hidden := s.spec.Evidence, s.knownIDs(), sets.New[string]()
	for _, item := range items {
		if item.Suppressed {
			hidden.Insert(history.Key(item.ID))
		}
	}
	mayBeWhollySuppressed := len(hidden) == len(items) && evidence.Suppressed < evidence.Total
	stillApply, _ := suppression.StillApply(s.Rules, s.current, s.Now)
	rulesByKey := history.StillApplied(s.storedHistory()).RulesByKey()
	return func(r *suppression.Rule, e findings.Entry) bool {
		key := history.Key(e.ID)
		if named := rulesByKey[key]; named != nil {
			return slices.Contains(named, r.Reference())
		}
		return stillApply && !mayBeWhollySuppressed && hidden.Has(key) && slices.Contains(evidence.SuppressedBy, r.Reference())
	}
}

// setSuppressed records the effect of the Suppressions in next's evidence, and the exploit data of the remaining entries. It returns the time
// when the first of these Suppressions expires, or the zero time.
func (s *step) setSuppressed(next *candorv1alpha1.Finding, v verdict, result suppression.EntryResult) time.Time {
	// Only vulnerabilities can be restored from the history. For other entries, the recorded result stays until one of its Suppressions ends.
	if v.action == keepEvidence && s.Signal == nil && !s.isAboutImage() && s.hasUnlistedEntries() {
		if stillApply, expiration := suppression.StillApply(s.Rules, next, s.Now); stillApply {
			return expiration
		}
	}
	evidence := next.Spec.Evidence
	evidence.Suppressed, evidence.SuppressedBy, evidence.UnsuppressedSeverity = int32(result.Suppressed), result.Names, ""
	if len(v.unlisted) > 0 { // Their number is an estimate, but the count must show whether any entry remains.
		evidence.Suppressed = min(evidence.Suppressed, evidence.Total-1)
		if len(result.Remaining) == 0 {
			evidence.Suppressed = evidence.Total
		}
	}
	if result.Suppressed > 0 && len(result.Remaining) > 0 {
		evidence.UnsuppressedSeverity = s.Filter.Select(result.Remaining).MaxRank.Severity()
	}
	exploits.SetEvidence(evidence, result.Remaining)
	return result.NextExpiration
}

// setUpgradePlan sets the plan for the unsuppressed entries, and lists the most urgent ones. next's evidence must already reflect the
// Suppressions.
func (s *step) setUpgradePlan(next *candorv1alpha1.FindingSpec, v verdict, unsuppressed []findings.Entry) {
	if s.Report == nil {
		return
	}
	// A verdict that keeps the evidence may know only some of the entries, so only a Suppression is a reason to replace the plan.
	if v.action == keepEvidence {
		stored := s.spec.Evidence
		if stored.Suppressed == next.Evidence.Suppressed && slices.Equal(stored.SuppressedBy, next.Evidence.SuppressedBy) {
			return
		}
	}
	if len(v.unlisted) > 0 {
		unsuppressed = slices.DeleteFunc(slices.Clone(unsuppressed), func(e findings.Entry) bool { return e.IsUnlisted })
	}
	in := upgrade.Inputs{Entries: unsuppressed, Evidence: next.Evidence}
	if next.Evidence.Artifact == s.Report.Artifact {
		in.EndOfLifeOS = s.Report.EndOfLifeOS
	} else if s.spec.UpgradePlan != nil { // the Finding names an older image that is still running
		in.EndOfLifeOS = s.spec.UpgradePlan.EndOfLifeOS
	}
	if v.isUnproven {
		in.Entries = withEcosystems(in.Entries, s.reported)
	}
	next.UpgradePlan = upgrade.Update(s.spec.UpgradePlan, in)
	if s.Type.Class == findings.ClassVulnerability {
		next.Evidence.Urgent = urgency.UpdateList(s.spec.Evidence, unsuppressed, next.Evidence.Exploited)
	}
}

// withEcosystems returns a copy of entries. Entries that were read from a Finding have no ecosystem, so they take that of a reported package
// with the same name.
func withEcosystems(entries, reported []findings.Entry) []findings.Entry {
	ecosystems := map[string]findings.Ecosystem{}
	for _, e := range reported {
		ecosystems[e.Package] = e.Ecosystem
	}
	entries = slices.Clone(entries)
	for i, e := range entries {
		if e.Ecosystem == findings.EcosystemUnknown {
			entries[i].Ecosystem = ecosystems[e.Package]
		}
	}
	return entries
}
