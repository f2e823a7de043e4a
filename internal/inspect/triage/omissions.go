// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// DescribeOmissions returns one warning if any policy's status.omitted counts reported problems that are in no Finding, and otherwise
// nil. The warning has the counts and packages of the first such policy, and only the number of the other policies.
func DescribeOmissions(policies []candorv1alpha1.SignalPolicy) []string {
	affected := slices.DeleteFunc(slices.Clone(policies), func(p candorv1alpha1.SignalPolicy) bool { return len(p.Status.Omitted) == 0 })
	if len(affected) == 0 {
		return nil
	}
	first := &affected[0]
	var counts []string
	for _, omission := range first.Status.Omitted {
		counts = append(counts, fmt.Sprintf("%s: %d", omission.Reason, omission.Count))
	}
	warning := fmt.Sprintf("Some reported problems are not in any Finding. See status.omitted in %s (%s)%s.",
		policy.Describe(first), strings.Join(counts, ", "), formatOmitted(len(affected)-1))
	for _, omission := range first.Status.Omitted {
		if len(omission.Packages) > 0 {
			warning += " In the named policy, these packages have only unrated vulnerabilities: " + strings.Join(omission.Packages, ", ") + "."
		}
	}
	return []string{warning}
}
