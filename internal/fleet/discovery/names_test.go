// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package discovery

import (
	"iter"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/validation"
)

func firstName(names iter.Seq[string]) string {
	for name := range names {
		return name
	}
	return ""
}

func TestNames(t *testing.T) {
	hashed := func(raw string) string { return "-" + hash(raw)[:10] }
	for name, c := range map[string]struct{ raw, want string }{
		"keeps a valid name":                                    {"edge-1", "edge-1"},
		"keeps the longest valid name":                          {strings.Repeat("a", 53), strings.Repeat("a", 53)},
		"distinguishes uppercase from lowercase":                {"Edge-1", "edge-1" + hashed("Edge-1")},
		"distinguishes a dot from a dash":                       {"edge.1", "edge-1" + hashed("edge.1")},
		"replaces a sequence of invalid characters with a dash": {"a / b__c", "a-b-c" + hashed("a / b__c")},
		"replaces two dashes with one":                          {"a--b", "a-b" + hashed("a--b")},
		"removes dashes at both ends":                           {"-a-", "a" + hashed("-a-")},
		"replaces non-ASCII letters":                            {"größe", "gr-e" + hashed("größe")},
		"truncates a long name":                                 {strings.Repeat("a", 54), strings.Repeat("a", 53) + hashed(strings.Repeat("a", 54))},
		"removes a trailing dash after truncating":              {strings.Repeat("a", 52) + "-bb", strings.Repeat("a", 52) + hashed(strings.Repeat("a", 52)+"-bb")},
		"uses the prefix if no character is valid":              {"日本", "c" + hashed("日本")},
		"uses the prefix for an empty name":                     {"", "c" + hashed("")},
		"keeps a name that ends like a hash":                    {"a" + hashed("A"), "a" + hashed("A")},
		"distinguishes surrounding whitespace":                  {" a", "a" + hashed(" a")},
		"distinguishes invalid UTF-8":                           {"a\xff", "a" + hashed("a\xff")},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(firstName(Names(c.raw, "c"))).To(Equal(c.want)) })
	}
}

func TestNamesAreStable(t *testing.T) {
	NewWithT(t).Expect(firstName(Names("Edge.1", "c"))).To(Equal("edge-1-gp2vx5eqat"))
}

func TestLabelValue(t *testing.T) {
	g := NewWithT(t)
	long := strings.Repeat("a", 51) + "." + strings.Repeat("b", 60)
	g.Expect(LabelValue("team-a")).To(Equal("team-a"))
	g.Expect(LabelValue(strings.Repeat("a", 63))).To(HaveLen(63))
	for _, name := range []string{long, strings.Repeat("c", 253)} {
		g.Expect(validation.IsValidLabelValue(LabelValue(name))).To(BeEmpty())
	}
	g.Expect(LabelValue(long)).NotTo(Equal(LabelValue(long + "b")))
}

func FuzzNames(f *testing.F) {
	for _, raw := range []string{"", "edge-1", "Edge 1", "a--b", "-", "ß", "K", "a\xffb", strings.Repeat("x", 300), strings.Repeat("ab-", 40)} {
		f.Add(raw)
	}
	f.Fuzz(func(t *testing.T, raw string) {
		g := NewWithT(t)
		names := slices.Collect(Names(raw, "c"))
		g.Expect(len(names)).To(BeNumerically(">=", 8))
		g.Expect(names).To(HaveLen(len(slices.Compact(slices.Sorted(slices.Values(names))))), "the names are unique")
		for i, name := range names {
			g.Expect(validation.IsDNS1123Subdomain(name)).To(BeEmpty())
			g.Expect(len(name)).To(BeNumerically("<=", 106))
			g.Expect(i == 0 || len(name) >= 12).To(BeTrue())
		}
		if names[0] != raw {
			g.Expect(names[0]).To(HaveSuffix("-" + hash(raw)[:10]))
		}
		g.Expect(slices.Collect(Names(raw, "c"))).To(Equal(names), "the order is stable")
	})
}
