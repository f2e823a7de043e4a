// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package vex

import (
	"encoding/json"
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// fits reports whether the statements can be stored in a resource's status.
func fits(statements []candorv1alpha1.VEXStatement) bool {
	stored, err := json.Marshal(statements)
	isTooLong := func(s candorv1alpha1.VEXStatement) bool { return len(s.Products) > maxItems }
	return err == nil && len(stored) <= maxStoredBytes && !slices.ContainsFunc(statements, isTooLong)
}

// mergeStatements combines the statements that differ only in their products and times. Generated documents repeat a statement for each
// version of a package. It skips vulnerabilities with several statuses, because there the times decide which status applies.
func mergeStatements(statements []candorv1alpha1.VEXStatement) []candorv1alpha1.VEXStatement {
	lastStatus, hasSeveral := map[string]candorv1alpha1.VEXStatus{}, map[string]bool{}
	for _, s := range statements {
		for _, id := range s.VulnerabilityIDs {
			id = findings.NormalizeID(id)
			if status, isKnown := lastStatus[id]; isKnown && status != s.Status {
				hasSeveral[id] = true
			}
			lastStatus[id] = s.Status
		}
	}
	var merged []candorv1alpha1.VEXStatement
	positions := map[string]int{}
	for _, s := range statements {
		// Whether "fixed" suppresses depends on the product, so its time matters too.
		needsTime := s.Status == candorv1alpha1.VEXFixed ||
			slices.ContainsFunc(s.VulnerabilityIDs, func(id string) bool { return hasSeveral[findings.NormalizeID(id)] })
		key := fmt.Sprintf("%q %q %q %q", s.VulnerabilityIDs, s.Status, s.Justification, s.Reason)
		position, isRepeated := positions[key]
		if needsTime || !isRepeated {
			positions[key], merged = len(merged), append(merged, s)
			continue
		}
		first := &merged[position]
		first.Products = append(first.Products, s.Products...)
		if first.Time.Before(&s.Time) {
			first.Time = s.Time
		}
	}
	return merged
}
