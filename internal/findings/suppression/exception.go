// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// KindRHACS is the kind of the rules that stand for exceptions in RHACS. No resource defines them: the report marks each entry that an
// exception covers, so these rules select nothing themselves, and have no expiration.
const KindRHACS = "RHACS"

var exceptionRules = []Rule{
	{Kind: KindRHACS, Name: string(candorv1alpha1.ExceptionDeferral), Spec: &candorv1alpha1.SuppressionSpec{
		Category: candorv1alpha1.CategoryAcceptedRisk, Reason: "A deferral was approved in RHACS.",
	}},
	{Kind: KindRHACS, Name: string(candorv1alpha1.ExceptionFalsePositive), Spec: &candorv1alpha1.SuppressionSpec{
		Category: candorv1alpha1.CategoryFalsePositive, Reason: "A false positive was approved in RHACS.",
	}},
}

// RuleOfException returns the rule that stands for an exception, or nil if the exception is empty or unknown.
func RuleOfException(exception candorv1alpha1.ScannerException) *Rule {
	for i := range exceptionRules {
		if exceptionRules[i].Name == string(exception) {
			return &exceptionRules[i]
		}
	}
	return nil
}

// MatchExceptions returns a Match for each entry that has an exception, in the order of the rules.
func MatchExceptions(entries []findings.Entry) []Match {
	var matches []Match
	for r := range exceptionRules {
		rule := &exceptionRules[r]
		for i := range entries {
			if string(entries[i].Exception) == rule.Name {
				matches = append(matches, Match{Entry: i, Rule: rule})
			}
		}
	}
	return matches
}
