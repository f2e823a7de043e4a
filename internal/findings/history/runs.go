// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/reader"
)

const (
	// maxRunTime is the longest life of a workload that counts as a run. CI often keeps its runs for a week.
	maxRunTime = 8 * 24 * time.Hour
	// maxJoinedAbsence is the longest time for which an ID's earlier states omit the runs of a workload. Every month is longer.
	maxJoinedAbsence = 27 * 24 * time.Hour
)

var (
	// runKind matches Pods, and the kinds that are named for work that runs once, such as a TaskRun or a PyTorchJob. Candor may not read a
	// custom resource, and young Pods do not show that their owner is young: a database replaces its Pods too.
	runKind = regexp.MustCompile(`^(Pod|JobSet|SparkApplication|EphemeralRunner)$|(Job|Run|Build|Workflow)$`)
	// generatedName matches a name with a number, a hash, or the suffix that the API server generates. A few digits in a word, as in
	// s3-backup or build-arm64, are not enough. Neither is a first word without vowels, as in pgsql-migrate.
	generatedName = regexp.MustCompile(`(^|-)\d+(-|$)|\d[a-z]+\d|\d{4}|-[0-9a-f]{7,}(-|$)|.[bcdfghjklmnpqrstvwxz2456789]{5}(-|$)`)
)

// MayBeRun reports whether a workload's kind and name suggest that it runs once, and never returns.
func MayBeRun(workload reader.Ref) bool {
	return runKind.MatchString(workload.Kind) && !reader.StartsFurtherJobs(workload.Kind) && generatedName.MatchString(workload.Name)
}

// IsRun reports whether a Finding is about a workload that has ended, and is known to have been short-lived. It does not need the IDs in the
// history.
func IsRun(spec *candorv1alpha1.FindingSpec) bool {
	start := spec.Tracking.RunStartTime
	return EndedSoon(spec) && !start.IsZero() && spec.History.ChangeTime.Sub(start.Time) <= maxRunTime
}

// EndedSoon reports whether a workload has finished, or has ended soon after its Finding began. That workload can be of any age, so the
// result is no reason to delete a Finding.
func EndedSoon(spec *candorv1alpha1.FindingSpec) bool {
	end := spec.Tracking.End
	switch {
	case spec.Observed != candorv1alpha1.OutcomeWorkloadGone, spec.History == nil, spec.Evidence == nil:
		return false
	case end.Reason == candorv1alpha1.EndContainerRemoved:
		return false
	case end.Late, spec.Source.Kind == "Job":
		return true
	default:
		return spec.History.ChangeTime.Sub(spec.History.StartTime.Time) <= maxRunTime
	}
}

// RunDigest hashes what the history of a run adds to an export, apart from the dates. suppressedBy names the Suppression of the whole
// Finding, if any. The result is empty if the history has a fix, because no other run can stand for that.
func RunDigest(h *candorv1alpha1.History, suppressedBy string) string {
	lines := []string{suppressedBy}
	for _, item := range ClosedEntries(h) {
		if item.IsFixed() {
			return ""
		}
		lines = append(lines, fmt.Sprintln(Key(item.ID), item.Severity, item.Outcome, item.NoFix, item.Suppressed, item.Exploited))
	}

	slices.Sort(lines)
	sum := sha256.Sum256([]byte(strings.Join(lines, "\x00")))
	return hex.EncodeToString(sum[:8])
}

// LastFixTime returns the time of the latest fix of an unsuppressed ID, or the zero time. h can be nil, and does not need its IDs.
func LastFixTime(h *candorv1alpha1.History) time.Time {
	var last time.Time
	if h == nil {
		return last
	}

	for _, s := range h.BySeverity {
		last = latest(last, s.FixedTime.Time)
	}
	return last
}

// omitRepeatedRun makes room in the states of a workload that keeps returning under one name, as a hook does. It joins the two absences that
// are closest together, if nothing has changed between them. The latest absence stays exact, because notifications read it.
func omitRepeatedRun(states []string) []string {
	chosen := -1
	shortest := maxJoinedAbsence
	for i := range len(states) - 2 {
		first, _ := StateAt(candorv1alpha1.EntryDates{EarlierStates: states[i]}, time.Time{})
		second, _ := StateAt(candorv1alpha1.EntryDates{EarlierStates: states[i+1]}, time.Time{})
		second.ClosedTime = first.ClosedTime
		second.Change = first.Change

		isRepeated := first.Outcome == candorv1alpha1.OutcomeWorkloadGone && formatState(first) == formatState(second)
		if joined := endOf(states[i+1]).Sub(first.ClosedTime.Time); isRepeated && joined < shortest {
			chosen = i
			shortest = joined
		}
	}
	if chosen < 0 {
		return states
	}

	_, fields, _ := strings.Cut(states[chosen], ",")
	end, _, _ := strings.Cut(states[chosen+1], ",")
	return slices.Replace(states, chosen, chosen+2, end+","+fields)
}
