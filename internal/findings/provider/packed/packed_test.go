// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packed

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

func TestHeaderAndEntriesRoundTrip(t *testing.T) {
	g := NewWithT(t)
	entries := []findings.Entry{
		{Rank: findings.Low, ID: "b", Message: "m"}, {Rank: findings.Critical, ID: "a", Package: "p", Installed: "1", Fixed: "2"},
	}
	fields, lines, ok := ReadHeader(Header("one\ttab", "", "three\n")+Lines(entries), 3)
	g.Expect(ok).To(BeTrue())
	g.Expect(fields).To(Equal([]string{"one tab", "", "three"}))
	read, ok := Entries(lines)
	g.Expect(ok).To(BeTrue())
	g.Expect(read).To(Equal([]findings.Entry{entries[0], entries[1]}), "in the same order")
	g.Expect(read[0].Rank).To(Equal(findings.Critical))
	_, _, ok = ReadHeader(Header("one"), 2)
	g.Expect(ok).To(BeFalse())
}

func TestItemReportsTheFirstInvalidField(t *testing.T) {
	object := map[string]any{"text": "a\x1b", "number": int64(1), "flag": true, "list": []any{"x", 1}, "null": nil, "empty": ""}
	for name, test := range map[string]struct {
		read    func(Item) any
		want    any
		problem string
	}{
		"a string":                      {func(i Item) any { return i.Text("text") }, "a", ""},
		"a missing string":              {func(i Item) any { return i.Text("none") }, "", ""},
		"null instead of a string":      {func(i Item) any { return i.Text("null") }, "", ""},
		"a number instead of a string":  {func(i Item) any { return i.Text("number") }, "", "number is not a string"},
		"an empty required string":      {func(i Item) any { return i.Required("empty") }, "", "empty is empty"},
		"a boolean":                     {func(i Item) any { return i.Flag("flag") }, true, ""},
		"a string instead of a boolean": {func(i Item) any { return i.Flag("text") }, false, "text is not a boolean"},
		"a list":                        {func(i Item) any { return len(i.List("list")) }, 2, ""},
		"a string instead of a list":    {func(i Item) any { return len(i.List("text")) }, 0, "text is not a list"},
		"the first item of a list":      {func(i Item) any { return i.First("list") }, "x", ""},
		"the first item of a string":    {func(i Item) any { return i.First("text") }, "", ""},
		"two problems":                  {func(i Item) any { i.Text("number"); return i.Flag("text") }, false, "number is not a string"},
	} {
		t.Run(name, func(t *testing.T) {
			item := NewItem(object)
			NewWithT(t).Expect(test.read(item)).To(Equal(test.want))
			NewWithT(t).Expect(item.Problem()).To(Equal(test.problem))
		})
	}
}

func TestTextIsTruncated(t *testing.T) {
	NewWithT(t).Expect(Clean(strings.Repeat("x", 2*FieldBytes))).To(HaveLen(FieldBytes))
}

func TestFlagsRoundTripWithoutMakingALineLonger(t *testing.T) {
	g := NewWithT(t)
	for rank := findings.Unknown; rank <= findings.Critical; rank++ {
		for flags := range 4 {
			entry := findings.Entry{Rank: rank, ID: "a", IsEvent: flags&1 != 0, IsError: flags&2 != 0}
			g.Expect(Line(entry)).To(HaveLen(len("0\ta\t\t\t\t\t\n")))
			read, ok := Entries(Line(entry))
			g.Expect(ok).To(BeTrue())
			g.Expect(read).To(Equal([]findings.Entry{entry}))
		}
	}
	for _, code := range []string{"", "5", "-1", "w", "10"} {
		_, ok := Entry(code + "\ta\t\t\t\t\t")
		g.Expect(ok).To(BeFalse(), code)
	}
}
