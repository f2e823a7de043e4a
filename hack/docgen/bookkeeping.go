// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

const bookkeepingMark = "**Bookkeeping.** "

// bookkeepingFields lists, for each kind and shared type, the fields that Candor stores only for its own use. Each path includes the fields
// below it.
var bookkeepingFields = map[string][]string{
	"Candidate":             {"chart.entriesHash"},
	"Explanation":           {"status.lastRetry"},
	"ExternalAttributeSync": {"status.handledFetchNow"},
	"Finding": {
		"spec.earlierDigests", "spec.evidence.canonicalDigest", "spec.evidence.versionlessDigest", "spec.history.bySeverity",
		"spec.history.digest", "spec.history.exploitedStartTime", "spec.history.reopenedAsNew", "spec.missingReport",
		"spec.replacedDigest", "spec.replacedRevisions", "spec.selection", "spec.tracking", "spec.upgradePlan.hash", "spec.wasResolved",
		"status.explanation.inputsHash", "status.notified", "status.notifiedStates", "status.previousOutcome", "status.previousState",
	},
	"ImageUpdate": {
		"spec.entriesHash", "status.notifiedDigests",
		"status.pullRequest.inputsHash", "status.pullRequest.originHash", "status.pullRequest.placeHash",
		"status.pullRequest.repositoryHash", "status.pullRequest.textHash", "status.registryCheck.inputsHash", "status.scan.inputsHash",
	},
	"OperatingPolicy":    {"status.pullRequestAttempts"},
	"Pipeline":           {"status.adoptionBlockedGeneration", "status.syncedHash"},
	"Urgency":            {"exploitsHash"},
	"SignalPolicyStatus": {"sinks[].budgetExhaustedTime", "sinks[].suppressedEventsStartTime"},
}

// markBookkeeping marks the descriptions of the listed fields in each kind's table. It returns an error if a listed field does not exist.
func markBookkeeping(tables map[string]table, fields map[string][]string) error {
	for _, kind := range slices.Sorted(maps.Keys(fields)) {
		for _, path := range fields[kind] {
			if !tables[kind].markField(path) {
				return fmt.Errorf("hack/docgen/bookkeeping.go: %s has no field %s: correct or remove the entry", kind, path)
			}
		}
	}
	return nil
}

// markField marks the rows of a field and of the fields below it, and reports whether there were any.
func (t table) markField(path string) bool {
	found := false
	for _, row := range t {
		field := strings.Trim(row[0], "`")
		if field == path || strings.HasPrefix(field, path+".") || strings.HasPrefix(field, path+"[].") {
			row[len(row)-1] = bookkeepingMark + row[len(row)-1]
			found = true
		}
	}
	return found
}
