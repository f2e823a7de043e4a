// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llmserver

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// identifiers matches the IDs of vulnerabilities and configuration checks in a request.
var identifiers = regexp.MustCompile(`\b(CVE-\d{4}-\d{4,7}|GHSA(?:-[0-9a-z]{4}){3}|(?:AVD-)?KSV-?\d{3,4})\b`)

type hypothesis struct {
	Cause             string `json:"cause"`
	Rationale         string `json:"rationale"`
	Confidence        int    `json:"confidence"`
	RecommendedAction string `json:"recommendedAction"`
}

// vulnerabilityHypotheses holds hypotheses about vulnerabilities. %s is replaced with the vulnerability IDs.
var vulnerabilityHypotheses = []hypothesis{
	{"The container's base image is out of date", "%s are in the distribution's packages, and fixed versions are available. Rebuild the image with the current base image.", 78, "ProposePullRequest"},
	{"A dependency is pinned to a version from before the fix", "%s are fixed in later patch releases. The installed version is older, for example because of an outdated lock file.", 71, "ProposePullRequest"},
	{"The image contains packages that the workload does not need", "%s are in tools that a server rarely uses. A minimal image does not contain them.", 54, "Notify"},
	{"No fix is available for the most severe entries", "The evidence contains no fixed version for %s. Check whether the affected code is reachable.", 46, "Notify"},
	{"The image is not rebuilt regularly", "%s were published after the installed versions. Regular rebuilds would include the fixes.", 63, "ProposePullRequest"},
}

// checkHypotheses holds hypotheses about failed configuration checks.
var checkHypotheses = []hypothesis{
	{"The workload has no security context", "%s usually fail together if no security context is set.", 74, "ProposePullRequest"},
	{"The workload has more privileges than it needs", "%s allow more than a container of this type usually needs.", 52, "Notify"},
	{"The namespace enforces no Pod Security Standard", "%s violate the restricted profile, which would reject the pod.", 58, "Notify"},
}

// Hypotheses returns the JSON that the Good behavior sends. It contains between one and three hypotheses, in order of decreasing
// likelihood. The result depends only on the request body.
func Hypotheses(call *Call) string {
	found := identifiers.FindAllString(call.User, -1)
	slices.Sort(found)
	found = slices.Compact(found)
	candidates := vulnerabilityHypotheses
	if len(found) > 0 && strings.Contains(found[0], "KSV") {
		candidates = checkHypotheses
	}
	seed := int(call.Key[0]) + int(call.Key[1])<<8
	chosen := make([]hypothesis, 0, 3)
	for i := range 1 + seed%3 {
		candidate := candidates[(seed/3+i)%len(candidates)]
		candidate.Rationale = fmt.Sprintf(candidate.Rationale, formatIDs(found))
		candidate.Confidence -= seed % 7
		chosen = append(chosen, candidate)
	}
	slices.SortStableFunc(chosen, func(a, b hypothesis) int { return b.Confidence - a.Confidence })
	text, err := json.Marshal(map[string]any{"hypotheses": chosen})
	if err != nil {
		panic(err) // all values can be encoded
	}
	return string(text)
}

func formatIDs(found []string) string {
	switch len(found) {
	case 0:
		return "The entries"
	case 1, 2, 3:
		return strings.Join(found, ", ")
	default:
		return fmt.Sprintf("%s and %d more", strings.Join(found[:2], ", "), len(found)-2)
	}
}
