// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// Where a tool reports passes, only a pass fixes a check. A result is also missing while a new Pod awaits its report, and after a policy was
// deleted.

// checkResult is what the reports show about one check. If they differ, the highest value counts.
type checkResult int

const (
	noResult checkResult = iota
	passed
	notEvaluated
	failed
)

func (s *step) resultOf(id string) checkResult {
	if s.results == nil {
		s.results = map[string]checkResult{}
		for _, report := range s.Reports() {
			for _, passedID := range report.Passed {
				if report.Subject.Kind == reader.PodKind || s.proofOf(passedID) != passOfPod {
					s.results[history.Key(passedID)] = passed
				}
			}
		}
		for _, e := range s.reported {
			result := failed
			if e.IsError {
				result = notEvaluated
			}
			key := history.Key(e.ID)
			s.results[key] = max(s.results[key], result)
		}
	}
	return s.results[history.Key(id)]
}

// hasResult reports whether a check has passed, has failed in any form, or is excepted.
func (s *step) hasResult(id string) bool {
	result := s.resultOf(id)
	return result == passed || result == failed || s.isExcepted(id) || s.successorOf(id) != ""
}

// reportsPasses reports whether one of the current reports is from a tool that reports passes.
func (s *step) reportsPasses() bool {
	if s.Report == nil {
		return false
	}
	return s.Type.Scan != nil || len(s.Report.SourcesWithPasses) > 0
}

// hasBrokenPolicy reports whether a rule's policy could not be evaluated. An evaluation error does not always name the rule.
func (s *step) hasBrokenPolicy(id string) bool {
	return slices.ContainsFunc(s.reported, func(e findings.Entry) bool { return e.IsError && policyOf(e.ID) == policyOf(id) })
}

// policyOf returns the policy in an ID of the form POLICY/RULE.
func policyOf(id string) string {
	name, _, _ := strings.Cut(id, "/")
	return name
}

// lacksResult reports whether a check has no result, and its absence is no fix.
func (s *step) lacksResult(id string) bool {
	if !s.Type.IsCombined || s.hasResult(id) {
		return false
	}
	return s.proofOf(id) != absence || s.hasBrokenPolicy(id)
}

// listMissingResults returns the last known entry for each of the Finding's checks that lacks its result.
func (s *step) listMissingResults() []findings.Entry {
	if !s.Type.IsCombined {
		return nil
	}

	listed := s.listedEntries()
	var missing []findings.Entry
	for _, item := range s.knownIDs() {
		if !s.lacksResult(item.ID) {
			continue
		}

		entry := findings.Entry{ID: item.ID, Rank: item.Rank()}
		if i := slices.IndexFunc(listed, func(e findings.Entry) bool { return findings.SameID(e.ID, item.ID) }); i >= 0 {
			entry = listed[i]
		} else if item.Unrated {
			entry.Rank = findings.Unknown
		}
		missing = append(missing, entry)
	}
	return missing
}

// isStoredError reports whether a stored entry is an evaluation error, which earlier versions treated as a violation.
func (s *step) isStoredError(stored findings.Entry) bool {
	isSame := func(e findings.Entry) bool { return e.IsError && e.ID == stored.ID && e.Message == stored.Message }
	return stored.Rank == findings.Unknown && slices.ContainsFunc(s.reported, isSame)
}

func (s *step) explainMissingResult(id string) string {
	switch {
	case s.hasBrokenPolicy(id):
		return fmt.Sprintf("The policy %s could not be evaluated. Check the report's message.", policyOf(id))
	case !s.hasPolicyRules():
		return fmt.Sprintf("The check %s has neither passed nor failed. Check the scan's results.", id)
	case s.proofOf(id) == passOfPod:
		return fmt.Sprintf("The rule %s failed for a Pod, and no Pod has a result for it now.", id)
	default:
		return fmt.Sprintf("The rule %s has neither passed nor failed. Its policy may have been removed or replaced.", id)
	}
}

// awaitResults keeps the entries that lack their results. The other IDs do not wait for them.
func (s *step) awaitResults(awaited []findings.Entry) verdict {
	entries := s.Filter.Select(findings.MergeEntries(s.selected.Entries, awaited))
	v := verdict{
		action: replaceEvidence, outcome: candorv1alpha1.OutcomeStillPresent, entries: entries, closeAs: s.outcomeOfID, isUnproven: true,
		reason: s.explainMissingResult(awaited[0].ID),
	}
	if entries.Matches(s.spec.Evidence) {
		v.action = keepEvidence
	}

	// A rule for Pods lacks its result in each run of a CronJob, and explaining that at once would cost two writes.
	if s.hasPolicyRules() && s.UnprovenFor < RolloutTime && s.spec.ObservedReason == "" {
		v.reason = ""
		v.recheck = RolloutTime - s.UnprovenFor
	}
	return v
}
