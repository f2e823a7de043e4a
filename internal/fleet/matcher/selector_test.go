// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package matcher

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/match"
)

func TestSelectorCombinesIDsAndMatchers(t *testing.T) {
	for name, test := range map[string]struct {
		matchers, ids []string
		id            string
		attributes    map[string]string
		want          bool
	}{
		"all matchers match":                          {[]string{"env=prod", "team!=b"}, nil, "x", map[string]string{"env": "prod"}, true},
		"one matcher does not match":                  {[]string{"env=prod", "team!=b"}, nil, "x", map[string]string{"env": "prod", "team": "b"}, false},
		"a selected ID without matching attributes":   {[]string{"env=prod"}, []string{"x"}, "x", nil, true},
		"another ID, without matchers":                {nil, []string{"x"}, "y", map[string]string{"env": "prod"}, false},
		"another ID with matching attributes":         {[]string{"env=prod"}, []string{"x"}, "y", map[string]string{"env": "prod"}, true},
		"an empty selector":                           {nil, nil, "x", nil, false},
		"a matcher for the collector ID":              {[]string{"collector.ID=~edge-.*"}, nil, "edge-1", nil, true},
		"a matcher for the collector ID in lowercase": {[]string{"collector.id=edge-1"}, nil, "edge-1", nil, true},
		"an attribute named collector.ID":             {[]string{"collector.ID=edge-1"}, nil, "x", map[string]string{"collector.ID": "edge-1"}, false},
		"another reserved attribute":                  {[]string{"collector.os=linux"}, nil, "x", map[string]string{"collector.os": "linux"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s, err := Compile(test.matchers, test.ids)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(s.Matches(test.id, func(key string) string { return test.attributes[key] })).To(Equal(test.want))
		})
	}
}

func TestCompileReportsEveryInvalidItem(t *testing.T) {
	_, err := Compile([]string{"a=b", "a=="}, []string{"x", " "})
	NewWithT(t).Expect(err).To(MatchError(match.Substrings(`matchers[1] "a=="`, "collectorIDs[1]")))
}
