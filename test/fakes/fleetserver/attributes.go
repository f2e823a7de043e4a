// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"log/slog"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	"github.com/prometheus/alertmanager/matcher/compat"
	"github.com/prometheus/alertmanager/pkg/labels"
)

// These limits apply to attributes and matchers. Lengths are in characters.
const (
	maxAttributes    = 100
	maxAttributeName = 100
	maxValue         = 150
	maxMatcher       = 200
)

// reserved is the prefix of attributes that only collectors and the server can set.
const reserved = "collector."

// collectorID is the name of the implicit attribute that holds a collector's ID.
const collectorID = "collector.ID"

// attributes holds the collector attributes that matchers are evaluated against.
type attributes struct {
	local, remote map[string]string
	id            string
}

func newAttributes(collector *collectorv1.Collector) attributes {
	return attributes{local: collector.GetLocalAttributes(), remote: collector.GetRemoteAttributes(), id: collector.GetId()}
}

// value returns the value of the named attribute, or an empty string if there is none. Remote attributes take precedence over local ones
// unless the name is reserved.
func (a attributes) value(name string) string {
	if value, found := a.remote[name]; found && !strings.HasPrefix(name, reserved) {
		return value
	}
	if value, found := a.local[name]; found || name != collectorID {
		return value
	}
	return a.id
}

type matchers []*labels.Matcher

// parseMatcher is Alertmanager's parser, which accepts the syntax described in the Fleet Management documentation. Values that contain
// special characters must be quoted.
var parseMatcher = compat.UTF8MatcherParser(slog.New(slog.DiscardHandler))

func parseMatchers(given []string) (matchers, error) {
	parsed := make(matchers, 0, len(given))
	for _, text := range given {
		if utf8.RuneCountInString(text) > maxMatcher {
			return nil, invalidArgument("matcher %q is longer than %d characters", text, maxMatcher)
		}
		matcher, err := parseMatcher(text, "api")
		if err != nil {
			return nil, invalidArgument("matcher %q: %w", text, err)
		}
		parsed = append(parsed, matcher)
	}
	return parsed, nil
}

func (m matchers) matchAll(a attributes) bool {
	for _, matcher := range m {
		if !matcher.Matches(a.value(matcher.Name)) {
			return false
		}
	}
	return true
}

// checkRemote validates a collector's remote attributes.
func checkRemote(remote map[string]string) error {
	if err := checkAttributeCount(remote); err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(remote)) {
		if err := checkName(name); err != nil {
			return err
		}
		if err := checkValue(name, remote[name]); err != nil {
			return err
		}
	}
	return nil
}

func checkAttributeCount(remote map[string]string) error {
	if len(remote) > maxAttributes {
		return invalidArgument("a collector can have at most %d remote attributes", maxAttributes)
	}
	return nil
}

func checkName(name string) error {
	switch {
	case name == "":
		return invalidArgument("an attribute needs a name")
	case strings.HasPrefix(name, reserved):
		return invalidArgument("attribute %q is reserved", name)
	case utf8.RuneCountInString(name) > maxAttributeName:
		return invalidArgument("attribute name %q is longer than %d characters", name, maxAttributeName)
	}
	return nil
}

func checkValue(name, value string) error {
	if utf8.RuneCountInString(value) > maxValue {
		return invalidArgument("the value of attribute %q is longer than %d characters", name, maxValue)
	}
	return nil
}
