// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Rank is a sortable severity level. The zero value means that the scanner did not report a severity.
type Rank int

// Ranks, in ascending order.
const (
	Unknown Rank = iota
	Low
	Medium
	High
	Critical
)

var rankNames = [...]string{"UNKNOWN", "LOW", "MEDIUM", "HIGH", "CRITICAL"}

// RankOf returns the rank of severity, or Unknown if severity is not recognized.
func RankOf(severity string) Rank {
	for rank, name := range rankNames {
		if severity == name {
			return Rank(rank)
		}
	}
	return Unknown
}

// RankOfCheck is like RankOf for the severity that the author of a rule has written. It ignores case, and counts "info" as Low.
func RankOfCheck(severity string) Rank {
	if strings.EqualFold(severity, "info") {
		return Low
	}
	return Rank(max(0, slices.IndexFunc(rankNames[:], func(name string) bool { return strings.EqualFold(name, severity) })))
}

// String returns the severity in uppercase, such as "HIGH".
func (r Rank) String() string { return rankNames[r] }

// Severity returns the rank as an API value. The rank must not be Unknown.
func (r Rank) Severity() candorv1alpha1.Severity { return candorv1alpha1.Severity(r.String()) }
