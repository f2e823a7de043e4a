// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// Where a tool reports passes, only a pass fixes a check. A result is also missing while a new Pod awaits its report, and after a policy was
// deleted.

// maxFailureOnlyRules is the number of hashes that fit into spec.tracking.failureOnlyRules. Further rules end without a fix.
const maxFailureOnlyRules = 900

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
		for _, passedID := range s.Report.Passed {
			s.results[history.Key(passedID)] = passed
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

// needsPass reports whether the ID is from a tool that reports passes.
func (s *step) needsPass(id string) bool {
	if failureOnly := s.spec.Tracking.FailureOnlyRules; failureOnly != "" {
		return !strings.Contains(failureOnly, hashRule(id))
	}
	return s.reportsPasses()
}

func (s *step) lacksResult(id string) bool { return s.needsPass(id) && !s.hasResult(id) }

// findMissingResult returns a gap if one of the Finding's checks lacks its result.
func (s *step) findMissingResult() *reader.Gap {
	if !s.Type.IsCombined {
		return nil
	}

	for _, item := range s.knownIDs() {
		if s.lacksResult(item.ID) {
			return &reader.Gap{Message: s.explainMissingResult(item.ID)}
		}
	}
	return nil
}

func (s *step) explainMissingResult(id string) string {
	if s.hasPolicyRules() {
		return fmt.Sprintf("The rule %s has neither passed nor failed. Its policy may have been removed, or the rule may apply only to Pods.", id)
	}
	return fmt.Sprintf("The check %s has neither passed nor failed. Check the scan's results.", id)
}

// awaitResult keeps the IDs open while a result is missing. With a rule for Pods, that happens in each run of a CronJob, and explaining it
// at once would cost two writes.
func (s *step) awaitResult(gap *reader.Gap) verdict {
	v := s.addOnly(gap)
	if s.hasPolicyRules() && s.UnprovenFor < RolloutTime && s.spec.ObservedReason == "" {
		v.reason = ""
		v.recheck = RolloutTime - s.UnprovenFor
	}
	return v
}

// trackFailureOnlyRules sets next.Tracking.FailureOnlyRules. Once a result is missing, the reports no longer show which tool wrote it.
func (s *step) trackFailureOnlyRules(next *candorv1alpha1.FindingSpec, v verdict) {
	if !s.hasPolicyRules() {
		return
	}

	hashes := sets.New[string]()
	if v.closeAs == nil { // the IDs that the reports lack stay open
		hashes.Insert(strings.Fields(next.Tracking.FailureOnlyRules)...)
	}
	if s.reportsPasses() || len(hashes) > 0 {
		for _, e := range s.selected.Entries {
			if !e.IsEvent && !slices.Contains(s.Report.SourcesWithPasses, e.Source) {
				hashes.Insert(hashRule(e.ID))
			}
		}
	}

	next.Tracking.FailureOnlyRules = strings.Join(sets.List(hashes)[:min(len(hashes), maxFailureOnlyRules)], " ")
}

func hashRule(id string) string {
	sum := sha256.Sum256([]byte(history.Key(id)))
	return base64.RawURLEncoding.EncodeToString(sum[:6])
}
