// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Summary counts the open Findings that are relevant to a sink.
type Summary struct {
	// Open is the number of open Findings, excluding suppressed ones.
	Open       int                             `json:"open"`
	BySeverity map[candorv1alpha1.Severity]int `json:"bySeverity"`
	Suppressed int                             `json:"suppressed"`
	// Exploited is the number of open Findings with known exploits. Overdue is the number of open Findings whose deadline has passed.
	Exploited int `json:"exploited,omitempty"`
	Overdue   int `json:"overdue,omitempty"`
}

// Digest contains a Summary and the changes since the previous digest.
type Digest struct {
	Summary
	WindowSeconds int64 `json:"windowSeconds"`
	// StillPresent, Recurred, Resolved and Stale count the unsuppressed Findings by outcome. Resolved includes Findings whose workload was
	// deleted.
	StillPresent int `json:"stillPresent"`
	Recurred     int `json:"recurred"`
	Resolved     int `json:"resolved"`
	Stale        int `json:"stale"`
	// Changes holds the number of changes for each event type.
	Changes map[candorv1alpha1.EventType]int `json:"changes"`
	// Entries counts the IDs in the Findings. It is nil for chat, and if Omitted names it.
	Entries *EntryCounts `json:"entryCounts,omitempty"`
	// Removals lists the unconfirmed removals since the previous digest, and OmittedRemovals counts the rest.
	Removals        []Removal `json:"unconfirmedRemovals,omitempty"`
	OmittedRemovals int       `json:"omittedRemovals,omitempty"`
	// Omitted lists the keys that are missing because Candor could not read the Findings in time.
	Omitted []string `json:"omitted,omitempty"`
	// LLMUsage is the LLM usage in the current budget window. That window can differ from the digest period.
	LLMUsage *candorv1alpha1.BudgetStatus `json:"llmUsage,omitempty"`
}

// EntryCounts counts unsuppressed IDs, such as CVEs. An ID counts once for each Finding, but once for a container
// that two scanners report on.
type EntryCounts struct {
	// New and Fixed cover the time since the previous digest. New includes IDs that have returned.
	New   int `json:"new"`
	Fixed int `json:"fixed"`
	// Overdue is the number of open IDs whose deadline has passed.
	Overdue int `json:"overdue"`
}

// Removal names the IDs that have left one Finding with an unconfirmed removal.
type Removal struct {
	Namespace string `json:"namespace"`
	Finding   string `json:"finding"`
	// IDs lists the most severe of the Total. Both are missing if Candor could not read the Findings in time.
	IDs   []string `json:"ids,omitempty"`
	Total int      `json:"total,omitempty"`
}

// ExhaustedBudget describes the LLM usage of a namespace whose budget is exhausted.
type ExhaustedBudget struct {
	ExhaustedTime time.Time `json:"exhaustedTime"`
	candorv1alpha1.BudgetStatus
}

func (d *Digest) isEmpty() bool { return d.Open == 0 && d.Stale == 0 && !d.hasChanges() }

func (d *Digest) hasChanges() bool {
	hasUsedLLM := d.LLMUsage != nil && d.LLMUsage.Calls > 0
	hasEntries := d.Entries != nil && *d.Entries != EntryCounts{}
	return len(d.Changes) > 0 || hasEntries || len(d.Removals) > 0 || len(d.Omitted) > 0 || hasUsedLLM
}

func (b *ExhaustedBudget) describe() section {
	text := "Findings will not be explained until the budget resets"
	if b.ResetTime != nil {
		text += " at " + b.ResetTime.UTC().Format(time.RFC3339)
	}
	return section{{plain("%s. Usage in this namespace: %s.", text, describeUsage(b.BudgetStatus))}}
}

func describeUsage(b candorv1alpha1.BudgetStatus) string {
	text := fmt.Sprintf("%s, %d tokens", findings.FormatCount(b.Calls, "request"), b.Tokens)
	if b.Cost != "" {
		text += fmt.Sprintf(", cost %s", b.Cost)
	}
	return text
}

// describeOwners returns a section that keeps a sink's summary from reading like the total of all owners.
func describeOwners(sink *candorv1alpha1.Sink) []section {
	owners := slices.Clone(sink.Owners)
	if sink.Unowned {
		owners = append(owners, "no owner")
	}
	if sink.OtherOwners {
		owners = append(owners, "owners without a sink")
	}
	if len(owners) == 0 {
		return nil
	}
	return []section{{{plain("Limited to: "), code(strings.Join(owners, ", "), maxChatSummary)}}}
}
