// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package matcher

import (
	"errors"
	"fmt"
	"strings"
)

// Selector selects collectors that either have one of the listed IDs or satisfy all of the matchers. An empty Selector selects no
// collectors. A Selector is safe for concurrent use.
type Selector struct {
	matchers []Matcher
	ids      map[string]bool
}

// Compile builds a Selector from matchers and ids. If any entries are invalid, the error lists their indexes.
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

// Matches reports whether s selects the collector with the given ID. The attributes function looks up the collector's attributes and must
// return an empty string for a missing key. That function is never called with CollectorID.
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
