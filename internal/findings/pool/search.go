// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
)

// FindSubjects returns the subjects of a provider's reports that have a wanted ID, as an entry of any severity or as an excepted rule.
// The order is undefined. It unpacks no entries, and searches each list once.
func (p *Pool) FindSubjects(provider string, isWanted func(id string) bool) []findings.Subject {
	p.mu.RLock()
	defer p.mu.RUnlock()
	hasWantedID := func(e entry) bool {
		id, _, _ := strings.Cut(e.id.value, separator)
		return isWanted(id)
	}
	matches := map[*content]bool{nil: false}
	var subjects []findings.Subject
	for _, n := range p.namespaces {
		for _, r := range n.reports {
			if r.provider != provider {
				continue
			}
			for _, part := range r.parts {
				if _, isSearched := matches[part.content]; !isSearched {
					matches[part.content] = slices.ContainsFunc(part.content.entries, hasWantedID) ||
						slices.ContainsFunc(part.content.details.Excepted, isWanted)
				}
				if matches[part.content] {
					subjects = append(subjects, part.subject)
				}
			}
		}
	}
	return subjects
}
