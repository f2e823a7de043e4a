// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package matcher

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Selector selects a collector if its ID is listed or it satisfies all matchers. An empty Selector selects no collectors. A Selector is
// safe for concurrent use.
type Selector struct {
	matchers []Matcher
	ids      map[string]bool
}

// Compile returns a Selector. The error contains the index of each invalid matcher and ID.
func Compile(matchers, ids []string) (Selector, error) {
	parsed, err := ParseAll(matchers)
	selector := Selector{matchers: parsed, ids: make(map[string]bool, len(ids))}
	for i, id := range ids {
		if strings.TrimSpace(id) == "" {
			err = errors.Join(err, fmt.Errorf("collectorIDs[%d]: an ID must not be blank", i))
		}
		selector.ids[id] = true
	}
	if err != nil {
		return Selector{}, err
	}
	return selector, nil
}

// Matches reports whether a collector is selected. attributes must return the value of an attribute, or an empty string if the collector
// does not have it. Matches never calls attributes with CollectorID.
func (s Selector) Matches(id string, attributes func(key string) string) bool {
	if s.ids[id] {
		return true
	}
	for _, m := range s.matchers {
		value := id
		if m.name != CollectorID {
			value = attributes(m.name)
		}
		if !m.Matches(value) {
			return false
		}
	}
	return len(s.matchers) > 0
}

// Keys returns the sorted names of the attributes that a collector must have to match all matchers. If wildcard is true, the selector can
// also select collectors that have none of them, either by ID or because no matcher requires an attribute.
func (s Selector) Keys() (keys []string, wildcard bool) {
	for _, m := range s.matchers {
		if m.name != CollectorID && !m.Matches("") {
			keys = append(keys, m.name)
		}
	}
	slices.Sort(keys)
	keys = slices.Compact(keys)
	return keys, len(s.ids) > 0 || len(keys) == 0 && len(s.matchers) > 0
}
