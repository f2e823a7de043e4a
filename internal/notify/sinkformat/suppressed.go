// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"cmp"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// Limits of a Suppressed event. The lengths are in bytes.
const (
	maxSuppressedIDs, maxChatSuppressedIDs = 25, 5
	maxSuppressions, maxChatSuppressions   = 5, 2
	maxReason, maxChatID                   = 256, 64
)

// SuppressedEntries describes the IDs that a team's Suppressions have begun to hide in a Finding. Its JSON encoding is part of the Webhook
// and CloudEvents formats.
type SuppressedEntries struct {
	// IDs lists the most severe IDs, and Total counts all of them.
	IDs   []string `json:"ids"`
	Total int      `json:"total"`
	// WholeFinding is true if a Suppression selects the Finding instead of individual entries.
	WholeFinding bool          `json:"wholeFinding,omitempty"`
	Suppressions []Suppression `json:"suppressions"`
	// Exploited lists the IDs with known exploits. Only the text for people shows them.
	Exploited []string `json:"-"`
}

// Suppression describes a Suppression in the Finding's namespace.
type Suppression struct {
	Name           string                             `json:"name"`
	Reason         string                             `json:"reason"`
	Category       candorv1alpha1.SuppressionCategory `json:"category,omitempty"`
	ExpirationTime time.Time                          `json:"expirationTime,omitzero"`
}

// Add adds an ID and the rules that hide it.
func (s *SuppressedEntries) Add(id string, isExploited bool, rules []*suppression.Rule) {
	s.Total++
	if isExploited {
		s.Exploited = append(s.Exploited, findings.Clean(id, findings.MaxName))
	}
	if len(s.IDs) < maxSuppressedIDs {
		s.IDs = append(s.IDs, findings.Clean(id, findings.MaxName))
	}
	for _, r := range rules {
		isListed := slices.ContainsFunc(s.Suppressions, func(listed Suppression) bool { return listed.Name == r.Name })
		if !isListed && len(s.Suppressions) < maxSuppressions {
			s.Suppressions = append(s.Suppressions, Suppression{r.Name, findings.Clean(r.Spec.Reason, maxReason), r.Spec.Category, r.Expiration.UTC()})
		}
	}
}

// describeSuppressedIDs names the first of a total number of IDs.
func describeSuppressedIDs(ids []string, total int) line {
	listed := ids[:min(len(ids), maxChatSuppressedIDs)]
	text := line{code(strings.Join(listed, ", "), maxChatSuppressedIDs*maxChatID)}
	if more := total - len(listed); more > 0 {
		text = append(text, plain(" and %d more", more))
	}
	return text
}

// describe returns the lines for the IDs, and one for each of the first Suppressions.
func (s *SuppressedEntries) describe() []line {
	var lines []line
	if len(s.Exploited) < s.Total {
		lines = append(lines, describeSuppressedIDs(s.IDs, s.Total))
	}
	if len(s.Exploited) > 0 {
		lines = append(lines, append(line{plain("Known to be exploited: ")}, describeSuppressedIDs(s.Exploited, len(s.Exploited))...))
	}

	for _, r := range s.Suppressions[:min(len(s.Suppressions), maxChatSuppressions)] {
		until := cmp.Or(suppression.FormatUntil(r.ExpirationTime), " without expiration")
		lines = append(lines, line{plain("Suppression "), code(r.Name, maxChatName), plain("%s: ", until), code(r.Reason, maxReason)})
	}
	if len(s.Suppressions) > maxChatSuppressions {
		lines = append(lines, line{plain("Other Suppressions also match.")})
	}
	return lines
}
